//! Parses the wrappers of a host: `ssh`, `sudo`, `su`, `timeout`, `watch` and their like.

use sim_tools::command::program_name;

use super::call::{Destination, Wrapped, line};
use super::options::Options;

/// Programs that run the command behind them, each with its options that have no value.
const PREFIXES: [(&str, &str); 13] = [
    ("sudo", "-E -H -i -s -n -S -b -k --login --preserve-env"),
    ("nohup", ""),
    ("time", "-p -v"),
    ("exec", ""),
    ("winpty", ""),
    ("call", ""),
    ("env", "-i"),
    ("command", "-p"),
    ("nice", ""),
    ("stdbuf", ""),
    ("setsid", "-f"),
    (
        "watch",
        "-d -t -x -c -e -g -p -b --differences --color --no-title --exec",
    ),
    ("timeout", "-v --foreground --preserve-status"),
];
/// The options of `ssh` without a value.
const SSH_SWITCHES: &str = "-t -T -n -q -v -A -X -Y -f -C -4 -6";

/// Returns the command behind a wrapper of a host. Returns `None` for other programs.
pub(super) fn unwrap(program: &str, args: &[String]) -> Option<Result<Wrapped, String>> {
    let here = |words: &[String]| Some(Ok(Wrapped::new(Destination::Same, words)));
    match program {
        "ssh" => return Some(ssh(args)),
        "su" => return here(&shell(args.iter().skip_while(|word| *word != "-c").nth(1).cloned())),
        _ => {}
    }
    let (_, switches) = PREFIXES.iter().find(|(name, _)| *name == program)?;
    match (program, Options::default().read(args, switches)) {
        ("sudo", []) if args.iter().any(|word| word == "-i" || word == "-s") => here(&shell(None)),
        (_, []) => None,
        ("timeout", [time, words @ ..]) => here(&with_timeout(time, words)),
        // `watch` passes its words to a shell.
        ("watch", [command]) => here(&shell(Some(command.clone()))),
        (_, words) => here(words),
    }
}

/// Returns the words of a shell that runs a command, or else reads commands.
fn shell(command: Option<String>) -> Vec<String> {
    command.map_or_else(|| line(&["sh"]), |command| line(&["sh", "-c", &command]))
}

/// `ssh user@kafka2 COMMAND` runs a command on a host. Without a command, it opens a shell there.
fn ssh(args: &[String]) -> Result<Wrapped, String> {
    let behind = Options::default().read(args, SSH_SWITCHES);
    let (login, command) = behind.split_first().ok_or("ssh names no host")?;
    let host = login.rsplit('@').next().unwrap_or(login);
    let command = (!command.is_empty()).then(|| command.join(" "));
    Ok(Wrapped::new(Destination::Host(host.to_owned()), &shell(command)))
}

/// Returns the command behind `timeout TIME`. The time limits a console consumer, because other tools end by themselves.
fn with_timeout(time: &str, words: &[String]) -> Vec<String> {
    let seconds = match time.strip_suffix('m') {
        Some(minutes) => minutes.parse().map(|minutes: u64| minutes.saturating_mul(60)),
        None => time.trim_end_matches('s').parse(),
    };
    let is_consumer = words.iter().any(|word| program_name(word) == "kafka-console-consumer");
    let has_limit = words
        .iter()
        .any(|word| word == "--timeout-ms" || word == "--max-messages");
    match seconds.ok().filter(|_| is_consumer && !has_limit) {
        Some(seconds) => [
            words,
            &line(&["--timeout-ms", &seconds.saturating_mul(1_000).to_string()]),
        ]
        .concat(),
        None => words.to_vec(),
    }
}
