//! Prints the overview of all commands, for `sim` without arguments and for `sim --help`.

use clap::CommandFactory;
use sim_args::Cli;

use crate::exit::Exit;
use crate::output;

/// Commands by purpose.
const GROUPS: [(&str, &[&str]); 7] = [
    ("Start here", &["explore", "check", "page", "lab", "list"]),
    (
        "Look at a trace",
        &["replay", "explain", "report", "shrink", "branch", "compare", "export"],
    ),
    (
        "Clusters and tables",
        &[
            "run", "shell", "serve", "ctl", "test", "autopsy", "audit", "plan", "lag", "whence", "describe", "graph",
        ],
    ),
    ("With real Kafka", &["confirm", "record"]),
    ("Your files", &["new", "validate"]),
    ("Set up", &["completions", "man", "help"]),
    (
        "For makers of the checker",
        &["sweep", "mutants", "matrix", "spec", "conform", "selfcheck", "merge"],
    ),
];

/// Returns the parser of the command line, with this overview in its help.
pub fn command() -> clap::Command {
    sim_args::command(&groups(), output::width(&std::io::stdout()))
}

/// Renders the overview.
pub fn text() -> String {
    let about = Cli::command().get_about().map(ToString::to_string).unwrap_or_default();
    let mut text = format!("{about}\n\n{}\n", groups());
    text.push_str("Try `sim explore --seed 7`, and `sim help COMMAND` for flags and examples.\n\nExit codes:\n");
    for (exit, meaning) in Exit::TABLE {
        text.push_str(&format!("  {:>3}  {meaning}\n", exit.code()));
    }
    text
}

/// Renders the commands by purpose.
pub fn groups() -> String {
    let command = Cli::command();
    let about = |name: &str| match name {
        "help" => "Print the help of a command".to_owned(),
        name => {
            let verb = command.find_subcommand(name);
            let verb = verb.expect("groups name only commands that exist");
            verb.get_about().map(ToString::to_string).unwrap_or_default()
        }
    };
    let mut text = String::new();
    for (group, names) in GROUPS {
        text.push_str(&format!("{group}:\n"));
        for name in names {
            text.push_str(&format!("  {name:<13}{}\n", about(name)));
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_overview_has_every_command_once() {
        let command = Cli::command();
        let mut all: Vec<&str> = command.get_subcommands().map(clap::Command::get_name).collect();
        let mut grouped: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| names.iter().copied()).collect();
        all.push("help");
        all.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(all, grouped);
    }
}
