//! `--brokers N` and `--partitions N`, which are short for `--set brokers=N` and `--set partitions=N`.

use clap::{Arg, ArgMatches, Command};

/// The commands that apply `--set` to a scenario.
const COMMANDS: [&str; 20] = [
    "explore", "check", "sweep", "graph", "compare", "audit", "run", "shell", "serve", "page", "test", "lag", "new",
    "replay", "explain", "report", "describe", "branch", "export", "shrink",
];

/// The key of `--set`, the id of its flag, and the help text.
const FLAGS: [(&str, &str, &str); 2] = [
    (
        "brokers",
        "broker_count",
        "Number of brokers, as with `--set brokers=N`",
    ),
    (
        "partitions",
        "partition_count",
        "Number of partitions of each topic, as with `--set partitions=N`",
    ),
];

/// Adds the flags to each of these commands, unless it has a flag with that name.
pub(super) fn add_flags(mut command: Command) -> Command {
    for (key, id, help) in FLAGS {
        let is_taken = command.get_arguments().any(|arg| arg.get_long() == Some(key));
        if COMMANDS.contains(&command.get_name()) && !is_taken {
            command = command.arg(Arg::new(id).long(key).value_name("N").help(help).hide_short_help(true));
        }
    }
    command
}

/// Returns the flags of a command as words of `--set`.
pub(super) fn settings(matches: &ArgMatches) -> impl Iterator<Item = String> {
    FLAGS.into_iter().filter_map(|(key, id, _)| {
        let count: &String = matches.subcommand()?.1.try_get_one(id).ok()??;
        Some(format!("{key}={count}"))
    })
}
