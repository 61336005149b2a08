//! `--workers` and `--process`: the processes that share a search.

use std::net::SocketAddr;
use std::time::Duration;

use sim_search::engine::Processes;
use sim_text::input::diagnostic::Kind;

use crate::args::Check;
use crate::exit::CallError;
use crate::input;

/// Maximum number of processes.
const MAX: usize = 16;
/// Maximum size of the file in bytes.
const BYTES_MAX: u64 = 1 << 16;
/// Maximum time until all processes have started.
const STARTUP_TIMEOUT: Duration = Duration::from_secs(60);
/// Maximum time without a heartbeat of another process.
const SILENCE_MAX: Duration = Duration::from_secs(30);
/// The fewest states of a level that the processes share.
const SHARED_MIN: u64 = 1 << 15;

/// Returns the processes of a search. `search` describes the search.
pub fn processes(args: &Check, search: String) -> Result<Option<Processes>, CallError> {
    let (Some(file), Some(own)) = (&args.workers, args.process) else {
        return Ok(None);
    };
    if args.exact || args.save_graph.is_some() {
        let flag = if args.exact { "--exact" } else { "--save-graph" };
        return Err(CallError::usage(format!(
            "{flag} needs a search of one process, without --workers"
        )));
    }
    let addresses = addresses(file, &input::text(file, Kind::Io, BYTES_MAX)?)?;
    if let Some(outside) = addresses.iter().find(|address| !is_loopback(address))
        && args.password_file.is_none()
    {
        let refusal = CallError::usage(format!(
            "{file} has {outside}, which is no loopback address, so the search needs --password-file"
        ));
        return Err(refusal.help("give all processes the same file: `openssl rand -hex 16 > password.txt`"));
    }
    if own >= addresses.len() {
        let last = addresses.len() - 1;
        let refusal = CallError::usage(format!("{file} has no process {own}: the last one is {last}"));
        return Err(refusal.help("its first address is that of process 0"));
    }
    Ok(Some(Processes {
        addresses,
        own,
        search,
        password: args.password_file.as_deref().map_or(Ok(String::new()), password)?,
        patience: STARTUP_TIMEOUT,
        silence_max: SILENCE_MAX,
        shared_min: SHARED_MIN,
    }))
}

/// Returns true if only the processes of this machine can reach an address. Any name but `localhost` may lead elsewhere.
fn is_loopback(address: &str) -> bool {
    let is_local = address
        .parse::<SocketAddr>()
        .is_ok_and(|address| address.ip().is_loopback());
    is_local || address.rsplit_once(':').is_some_and(|(host, _)| host == "localhost")
}

/// Reads a password, without the white space around it.
fn password(file: &str) -> Result<String, CallError> {
    match input::text(file, Kind::Io, BYTES_MAX)?.trim() {
        "" => Err(CallError::usage(format!("{file} has no password: it is empty"))),
        password => Ok(password.to_owned()),
    }
}

/// Reads the addresses. Empty lines and those that start with `#` are comments.
fn addresses(file: &str, text: &str) -> Result<Vec<String>, CallError> {
    let mut addresses: Vec<String> = Vec::new();
    let lines = text.lines().map(str::trim).zip(1..);
    for (line, number) in lines.filter(|(line, _)| !line.is_empty() && !line.starts_with('#')) {
        let port = line.rsplit_once(':').and_then(|(_, port)| port.parse::<u16>().ok());
        if port.is_none_or(|port| port == 0) {
            // The line is not quoted, because the user may have given the file of the password here.
            let refusal = CallError::usage(format!("{file}, line {number}: this is no address"));
            return Err(refusal.help("write host and port, such as 10.0.0.2:7000"));
        }
        if addresses.iter().any(|known| known == line) {
            return Err(CallError::usage(format!(
                "{file}, line {number}: {line} is listed twice"
            )));
        }
        addresses.push(line.to_owned());
    }
    match addresses.len() {
        0 | 1 => {
            let refusal = CallError::usage(format!("{file} has too few addresses: a shared search needs two"));
            Err(refusal.help("--jobs uses the cores of one machine"))
        }
        2..=MAX => Ok(addresses),
        more => Err(CallError::usage(format!(
            "{file} has {more} addresses: at most {MAX} processes share a search"
        ))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, expected: Result<&[&str], &str>) {
        let found = addresses("hosts", text).map_err(|refusal| refusal.0[0].message.to_string());
        let expected = expected.map(|list| list.iter().map(|one| (*one).to_owned()).collect());
        assert_eq!(found, expected.map_err(str::to_owned), "{text}");
    }

    #[test]
    fn only_loopback_addresses_need_no_password() {
        assert!(
            ["127.0.0.1:1", "127.0.0.2:1", "[::1]:1", "localhost:1"]
                .into_iter()
                .all(is_loopback)
        );
        let others = [
            "0.0.0.0:1",
            "10.0.0.2:1",
            "[::]:1",
            "a:1",
            "localhost.example:1",
            "127.0.0.1.example:1",
        ];
        assert!(!others.into_iter().any(is_loopback));
    }

    #[test]
    fn a_file_has_an_address_in_each_line() {
        check("a:7000\nb:7000\n", Ok(&["a:7000", "b:7000"]));
        check(
            "# hosts\r\n\r\n  [::1]:1 \r\n10.0.0.2:2",
            Ok(&["[::1]:1", "10.0.0.2:2"]),
        );
        check("a:1\na:1\n", Err("hosts, line 2: a:1 is listed twice"));
        check("a\nb:1\n", Err("hosts, line 1: this is no address"));
        check("a:0\nb:1\n", Err("hosts, line 1: this is no address"));
        check("a:99999\nb:1\n", Err("hosts, line 1: this is no address"));
        check("a:1\n", Err("hosts has too few addresses: a shared search needs two"));
        check("", Err("hosts has too few addresses: a shared search needs two"));
        let many: String = (1..=17).map(|port| format!("a:{port}\n")).collect();
        check(
            &many,
            Err("hosts has 17 addresses: at most 16 processes share a search"),
        );
    }
}
