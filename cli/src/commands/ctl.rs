//! `sim ctl`: sends commands to the cluster of `sim serve --kafka`, and prints their output.

use std::io::{self, Read, Write};
use std::net::TcpStream;
use std::thread;
use std::time::Duration;

use scenarios::diagnosis::answer::Exit;
use sim_core::words::joined;
use sim_text::input::diagnostic::Kind;
use sim_text::input::quote::quoted;

use super::Call;
use crate::args::Ctl;
use crate::exit::{CallError, CommandResult};
use crate::input;
use crate::process::interrupt;

/// Maximum size of the commands in bytes.
const COMMANDS_BYTES_MAX: u64 = 1 << 20;
/// The interval at which a command that waits looks for Ctrl-C.
const PATIENCE: Duration = Duration::from_millis(100);
/// The number of such intervals for which a server may be starting.
const CONNECTS_MAX: usize = 20;

/// Runs the command. Ends with 1 if it fails.
pub fn run(call: &mut Call<'_>, args: &Ctl) -> CommandResult {
    call.text_only("sim ctl")?;
    let lines = match &args.command[..] {
        [one] if one == "-" => input::text(one, Kind::Io, COMMANDS_BYTES_MAX)?,
        [one] => one.clone(),
        words => joined(words.iter().map(|word| quoted(word)), " "),
    };
    let refused = |why: &dyn std::fmt::Display| {
        let refusal = CallError::io(format!("no cluster for real clients at port {}: {why}", args.port));
        refusal.help("start one with `sim serve --kafka 9092`, or name the port of its page with --port")
    };
    let Some(response) = post(args.port, &lines).map_err(|why| refused(&why.kind()))? else {
        return Ok(Exit::Interrupted);
    };
    let (head, body) = response.split_once("\r\n\r\n").unwrap_or((&response, ""));
    let exit = match head.split(' ').nth(1) {
        Some("200") => Exit::Expected,
        Some("422") => Exit::Unexpected,
        _ => return Err(refused(&"another server responds there")),
    };
    call.out.verbatim(body.to_owned());
    // The output stays empty, so that a script can test it.
    if body.is_empty() && lines.trim() == ".lost" {
        call.out.hint("consumers can read all acknowledged records");
    }
    Ok(exit)
}

/// Connects to the server. A script may have started it just before.
fn connect(port: u16) -> io::Result<TcpStream> {
    for _ in 0..CONNECTS_MAX {
        match TcpStream::connect(("127.0.0.1", port)) {
            Err(why) if why.kind() == io::ErrorKind::ConnectionRefused && !interrupt::is_requested() => {
                thread::park_timeout(PATIENCE);
            }
            result => return result,
        }
    }
    Err(io::ErrorKind::ConnectionRefused.into())
}

/// Sends the commands, and returns the whole response. Returns `None` after Ctrl-C.
fn post(port: u16, lines: &str) -> io::Result<Option<String>> {
    let mut stream = connect(port)?;
    let length = lines.len();
    stream.write_all(
        format!("POST /ctl HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nContent-Length: {length}\r\n\r\n{lines}").as_bytes(),
    )?;
    stream.set_read_timeout(Some(PATIENCE))?;
    let mut response = Vec::new();
    while !interrupt::is_requested() {
        match stream.read_to_end(&mut response) {
            Ok(_) => return Ok(Some(String::from_utf8_lossy(&response).into_owned())),
            Err(why) if matches!(why.kind(), io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut) => {}
            Err(why) => return Err(why),
        }
    }
    Ok(None)
}
