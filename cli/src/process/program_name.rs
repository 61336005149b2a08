//! The command with which this process was called, so that suggested commands work as printed, also before `sim` is installed.

use std::borrow::Cow;
use std::path::Path;
use std::sync::OnceLock;

use clap::CommandFactory;
use sim_text::input::quote::quoted;

use crate::args::Cli;

/// The name of the installed program.
const NAME: &str = "sim";

/// Returns the command: `sim` if the system found the program by its name, the command of cargo, or the path.
pub fn program() -> &'static str {
    static PROGRAM: OnceLock<String> = OnceLock::new();
    PROGRAM.get_or_init(|| of(&called_path(), std::env::var_os("CARGO").is_some()))
}

/// Returns true for the build of a plain `cargo run`. That of a plain `cargo test` has the same folder, but also assertions.
pub fn is_unoptimised() -> bool {
    profile_folder(&called_path()) == Some("debug") && !cfg!(debug_assertions)
}

fn called_path() -> String {
    std::env::args().next().unwrap_or_default()
}

/// Cargo does not tell a program its profile, but it builds each profile in a folder of that name, and `dev` in `debug`.
fn profile_folder(path: &str) -> Option<&str> {
    Path::new(path).parent()?.file_name()?.to_str()
}

/// Returns the name for a path. `is_from_cargo`: cargo has set its variable, as for each program that it runs.
fn of(path: &str, is_from_cargo: bool) -> String {
    if !path.contains(['/', '\\']) {
        return NAME.to_owned();
    }
    match profile_folder(path) {
        Some("debug") if is_from_cargo => "cargo run --".to_owned(),
        Some("release") if is_from_cargo => "cargo run --release --".to_owned(),
        Some(profile @ ("dist" | "edit")) if is_from_cargo => format!("cargo run --profile {profile} --"),
        _ => quoted(path).to_string(),
    }
}

/// Replaces `sim` in the commands of a text: in backticks, behind `$`, and in a column of their own.
pub fn as_called(text: &str) -> Cow<'_, str> {
    match program() {
        NAME => Cow::Borrowed(text),
        program => replaced(text, program),
    }
}

fn replaced<'t>(text: &'t str, program: &str) -> Cow<'t, str> {
    let mut out = String::new();
    let mut done = 0;
    for (at, _) in text.match_indices(NAME) {
        let (before, after) = (&text[..at], &text[at + NAME.len()..]);
        let begins = ["`", "$ ", "  "].iter().any(|sign| before.ends_with(sign));
        if begins && (after.starts_with('`') || is_command(after)) {
            out.push_str(&text[done..at]);
            out.push_str(program);
            done = at + NAME.len();
        }
    }
    match done {
        0 => Cow::Borrowed(text),
        _ => Cow::Owned(out + &text[done..]),
    }
}

/// Returns true if a text begins with a space and the name of a command.
fn is_command(text: &str) -> bool {
    static COMMANDS: OnceLock<Vec<String>> = OnceLock::new();
    let commands = COMMANDS.get_or_init(|| {
        let command = Cli::command();
        let names = command.get_subcommands().map(clap::Command::get_name);
        names.chain(["help", "COMMAND"]).map(str::to_owned).collect()
    });
    let word = text
        .strip_prefix(' ')
        .and_then(|rest| rest.split([' ', '`', '\n']).next());
    word.is_some_and(|word| commands.iter().any(|command| command == word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_program_is_named_as_it_was_called() {
        for (path, is_from_cargo, expected) in [
            ("sim", false, "sim"),
            ("sim", true, "sim"),
            ("target/debug/sim", true, "cargo run --"),
            ("target/release/sim", true, "cargo run --release --"),
            ("/builds/dist/sim", true, "cargo run --profile dist --"),
            ("/usr/local/bin/sim", true, "/usr/local/bin/sim"),
            ("target/release/sim", false, "target/release/sim"),
            ("/my tools/sim", false, "'/my tools/sim'"),
        ] {
            assert_eq!(of(path, is_from_cargo), expected, "{path}");
        }
    }

    #[test]
    fn only_commands_are_replaced() {
        for (text, expected) in [
            ("  see it      sim run a.ron", "  see it      ./sim run a.ron"),
            (
                "Try `sim explore --seed 7`, and `sim help COMMAND`.",
                "Try `./sim explore --seed 7`, and `./sim help COMMAND`.",
            ),
            ("`sim` lists all commands", "`./sim` lists all commands"),
            ("  $ sim run tour", "  $ ./sim run tour"),
            ("a sim run, and sim.ron", "a sim run, and sim.ron"),
        ] {
            assert_eq!(replaced(text, "./sim"), expected);
        }
    }
}
