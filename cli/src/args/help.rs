//! Renders the help of `sim` and of each command: one screen by default, and everything with `--all`.

use clap::builder::PossibleValue;
use clap::{Arg, Command, ValueEnum};
use sim_text::input::wrap;

/// How much a help text shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Extent {
    /// The main commands, or the first examples and the flags without `hide_short_help`.
    Screen,
    /// All commands, or all examples, flags and paragraphs.
    All,
}

/// The first screen: each use of `sim` with its commands and an example.
const USES: [(&str, &[&str], &str); 4] = [
    (
        "Find a loss",
        &["explore", "check"],
        "explore --release 4.4 --set acks=1 --faults crash=1",
    ),
    (
        "Keep it as a test",
        &["export", "test"],
        "explore --release 4.4 --faults crash=1",
    ),
    ("Reproduce a bug", &["replay", "explain", "run"], "replay kip-101"),
    ("Learn", &["serve", "lab"], "help what is a leader epoch for"),
];

/// All commands by use, with those for contributors last.
pub const GROUPS: [(&str, &[&str]); 8] = [
    ("Find a loss", &["explore", "check", "compare", "merge"]),
    ("Keep it as a test", &["export", "test", "ctl"]),
    (
        "Reproduce a bug",
        &["replay", "explain", "run", "report", "describe", "shrink", "branch"],
    ),
    ("Learn", &["serve", "lab", "shell", "page"]),
    ("Examine your cluster", &["audit", "plan", "autopsy", "lag", "whence"]),
    ("Compare with real Kafka", &["confirm", "record", "conform"]),
    ("Files and setup", &["list", "new", "validate", "completions", "man"]),
    (
        "For contributors",
        &["sweep", "mutants", "matrix", "spec", "graph", "selfcheck"],
    ),
];

/// The words that a user needs. The glossary begins with the same ones.
pub const WORDS: [(&str, &str); 8] = [
    (
        "scenario",
        "A cluster, with a script or with the faults that may happen",
    ),
    (
        "release",
        "The Kafka that is simulated, such as 3.9. `--release` selects it",
    ),
    ("fault", "A crash, a power loss, a cut link or the like"),
    ("property", "A promise that is checked, such as `no-committed-loss`"),
    ("trace", "The saved steps of one run, which anyone can replay"),
    ("bug", "A mistake in Kafka that violates a property"),
    ("lesson", "A guided story in the web UI"),
    ("recording", "The commands and results of an experiment on real Kafka"),
];

/// What most questions need of `--set`.
pub const USUAL_SETTINGS: &str = "acks, min.insync.replicas, replication.factor, flush.messages, unclean.leader.election.enable, brokers, controllers, ...";

/// Maximum number of examples on the first screen.
const EXAMPLES_MAX: usize = 3;
/// Maximum width of the column of flags. A longer flag has a line of its own.
const LABEL_MAX: usize = 22;

/// Renders the help of `sim` itself.
pub fn overview(sim: &Command, extent: Extent, width: usize) -> String {
    let listed = |names: &[&str]| {
        let verbs = names.iter().filter_map(|name| sim.find_subcommand(name));
        verbs.map(command_row).collect::<Vec<_>>()
    };
    let mut parts = vec![paragraph(&about(sim), width)];
    match extent {
        Extent::Screen => {
            for (purpose, names, example) in USES {
                parts.push(table(&format!("{purpose}:"), &listed(names), width) + &format!("  $ sim {example}\n"));
            }
            let more = "`sim help explore` describes a command, and `sim list` has faults and bugs.\n\
                        `sim help --all` has all commands, such as `audit`, and the exit codes.";
            parts.push(paragraph(more, width));
        }
        Extent::All => {
            parts.push("Usage: sim [OPTIONS] [COMMAND]\n".to_owned());
            parts.extend(GROUPS.map(|(group, names)| table(&format!("{group}:"), &listed(names), width)));
            let words = WORDS.map(|(word, meaning)| (word.to_owned(), meaning.to_owned()));
            parts.push(table("Words:", &words, width));
            let mut flags: Vec<_> = sim.get_arguments().map(|flag| argument_row(flag, extent)).collect();
            flags.push(("-h, --help".to_owned(), "Print the help of a command".to_owned()));
            flags.push(("-V, --version".to_owned(), "Print the version".to_owned()));
            parts.push(table("Global flags:", &flags, width));
        }
    }
    parts.join("\n")
}

/// Rewrites `sim help faults` to `sim list faults`, and `sim help leader epoch` to `sim list lessons 'leader epoch'`.
/// Returns `None` without `help`, and for a wrong word after a command, whose own error says more.
pub fn as_list(typed: &[String]) -> Option<Vec<String>> {
    let help = typed.iter().position(|word| word == "help");
    let (before, after) = typed.split_at(help.filter(|at| *at == 0 || typed[0].starts_with('-'))?);
    let (words, flags) = after[1..].split_at(after[1..].iter().take_while(|word| !word.starts_with("--")).count());
    let verb = super::command().find_subcommand(words.first()?).cloned();
    if verb.is_some_and(|verb| words.len() <= 1 + usize::from(verb.has_subcommands())) {
        return None;
    }
    let list = match super::ListKind::from_str(&words.join(" "), false) {
        Ok(_) => vec!["list".into(), words.join(" ")],
        Err(_) => vec!["list".into(), "lessons".into(), words.join(" ")],
    };
    Some([&["sim".to_owned()][..], before, &list, flags].concat())
}

/// Gives each command below this one its help text. `path` has the words behind `sim` that lead to it, each behind a space.
pub fn attach(command: Command, path: &str, extent: Extent, width: usize) -> Command {
    command.mut_subcommands(|verb| {
        let path = format!("{path} {}", verb.get_name());
        let text = of_command(&verb, &path, extent, width);
        attach(verb.override_help(text), &path, extent, width)
    })
}

fn of_command(command: &Command, path: &str, extent: Extent, width: usize) -> String {
    let (all_examples, details) = examples_and_details(command);
    let examples: Vec<&String> = match extent {
        Extent::Screen => {
            let short = all_examples.iter().filter(|line| line.len() <= width);
            short.take(EXAMPLES_MAX).collect()
        }
        Extent::All => all_examples.iter().collect(),
    };
    let is_shown = |arg: &&Arg| extent == Extent::All || !arg.is_hide_short_help_set();
    let (shown, omitted): (Vec<&Arg>, Vec<&Arg>) = arguments(command).partition(is_shown);
    let mut rows: Vec<_> = command.get_subcommands().map(command_row).collect();
    let (positionals, flags): (Vec<&Arg>, Vec<&Arg>) = shown.into_iter().partition(|arg| arg.is_positional());
    rows.extend(positionals.iter().map(|arg| argument_row(arg, extent)));
    // `--release` is a global flag, but a reader looks here for each flag of the examples.
    if examples.iter().any(|line| line.contains(" --release ")) {
        rows.push((
            "--release NAME".to_owned(),
            "Release of Kafka, such as 3.9 or zk-3.9".to_owned(),
        ));
    }
    if all_examples.iter().any(|line| line.contains(" --set ")) {
        rows.push(("--set KEY=VALUE".to_owned(), USUAL_SETTINGS.to_owned()));
    }
    rows.extend(flags.iter().map(|arg| argument_row(arg, extent)));

    let mut parts = vec![paragraph(&about(command), width)];
    let lines: String = examples.iter().map(|line| format!("{line}\n")).collect();
    parts.extend((!lines.is_empty()).then(|| format!("Examples:\n{lines}")));
    parts.push(table(&format!("Usage: {}", usage(command, path)), &rows, width));
    let more = |what: &str| paragraph(&format!("`sim help{path} --all` has {what}."), width);
    match (extent, omitted.len()) {
        (Extent::All, _) => parts.extend(details.iter().map(|text| paragraph(text, width))),
        (Extent::Screen, 0) if details.is_empty() && examples.len() == all_examples.len() => {}
        (Extent::Screen, 0) => parts.push(more("the details")),
        (Extent::Screen, _) => parts.push(more("more flags, and the details")),
    }
    parts.join("\n")
}

/// Returns the summary of a command, without a full stop.
pub fn about(command: &Command) -> String {
    command.get_about().map(ToString::to_string).unwrap_or_default()
}

/// Returns the form of a call, such as `sim explore [OPTIONS] [SCENARIO]`.
pub fn usage(command: &Command, path: &str) -> String {
    let mut alone = command.clone().bin_name(format!("sim{path}")).disable_help_flag(true);
    alone.render_usage().to_string().replacen("Usage: ", "", 1)
}

/// Splits the `after_long_help` of a command into the lines below the heading `Examples:`, and the other paragraphs.
pub fn examples_and_details(command: &Command) -> (Vec<String>, Vec<String>) {
    let text = command.get_after_long_help().map(ToString::to_string);
    let (mut examples, mut details) = (Vec::new(), Vec::new());
    for part in text.iter().flat_map(|text| text.split("\n\n")) {
        match part.strip_prefix("Examples:\n") {
            Some(lines) => examples.extend(lines.lines().map(str::to_owned)),
            None => details.push(part.to_owned()),
        }
    }
    (examples, details)
}

/// Returns the positional arguments of a command, and then its flags.
pub fn arguments(command: &Command) -> impl Iterator<Item = &Arg> {
    let flags = command.get_arguments().filter(|arg| !arg.is_positional());
    command.get_positionals().chain(flags).filter(|arg| !arg.is_hide_set())
}

fn command_row(command: &Command) -> (String, String) {
    (command.get_name().to_owned(), about(command))
}

/// Returns an argument as it is typed, such as `--seed N`, and its description with its values and its default.
pub fn argument_row(arg: &Arg, extent: Extent) -> (String, String) {
    let takes_value = arg.get_action().takes_values();
    let value = match arg.get_value_names() {
        Some([name, ..]) => name.to_string(),
        _ => arg.get_id().as_str().to_uppercase(),
    };
    let short = arg.get_short().map(|letter| format!("-{letter}, ")).unwrap_or_default();
    let label = match arg.get_long() {
        Some(long) if takes_value => format!("{short}--{long} {value}"),
        Some(long) => format!("{short}--{long}"),
        None => value,
    };
    let long_help = arg.get_long_help().filter(|_| extent == Extent::All);
    let help = long_help
        .or(arg.get_help())
        .map(ToString::to_string)
        .unwrap_or_default();
    let mut text = help.replace("\n\n", " ").trim_end_matches('.').to_owned();
    if takes_value {
        text += &values(arg, extent);
        let defaults: Vec<_> = arg
            .get_default_values()
            .iter()
            .map(|value| value.to_string_lossy())
            .collect();
        // A description that names the default itself is more exact.
        if !defaults.is_empty() && !text.to_lowercase().contains("default") {
            text += &format!(" (default: {})", defaults.join(","));
        }
    }
    (label, text)
}

/// Lists the values that an argument accepts, as the continuation of its description.
fn values(arg: &Arg, extent: Extent) -> String {
    let all = arg.get_possible_values();
    let shown = all.iter().filter(|value| !value.is_hide_set());
    let described = |value: &PossibleValue| {
        let (name, help) = (value.get_name(), value.get_help().map(ToString::to_string));
        match help.filter(|help| extent == Extent::All && !help.eq_ignore_ascii_case(name)) {
            Some(help) => format!("{name} ({help})"),
            None => name.to_owned(),
        }
    };
    let words: Vec<String> = shown.map(described).collect();
    if words.is_empty() {
        String::new()
    } else {
        format!(". One of: {}", words.join(", "))
    }
}

/// Renders labels with their descriptions below a heading.
fn table(heading: &str, rows: &[(String, String)], width: usize) -> String {
    let lengths = rows.iter().map(|(label, _)| label.len());
    let column = lengths.filter(|length| *length <= LABEL_MAX).max().unwrap_or(0);
    let mut text = format!("{heading}\n");
    for (label, description) in rows {
        let mut label = label.as_str();
        if label.len() > column {
            text += &format!("  {}\n", std::mem::take(&mut label));
        }
        for line in wrap::lines(description, width.saturating_sub(column + 4)) {
            text += &format!("  {:column$}  {line}\n", std::mem::take(&mut label));
        }
    }
    text
}

/// Wraps prose. An indented line is a command, and stays whole.
fn paragraph(text: &str, width: usize) -> String {
    let lines = text.lines().flat_map(|line| {
        if line.starts_with(' ') {
            vec![line.to_owned()]
        } else {
            wrap::lines(line, width)
        }
    });
    lines.map(|line| line + "\n").collect()
}
