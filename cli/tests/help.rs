//! Tests that the help and the first outputs are short, and that the rest is one flag away.

use sim_cli::args::help::{GROUPS, arguments};

use crate::folder::Folder;

/// The size of one screen.
const LINES_MAX: usize = 32;
const COLUMNS_MAX: usize = 80;

/// Returns each command with the words that call it, such as `lab play`.
pub fn commands() -> Vec<(String, clap::Command)> {
    let sim = sim_cli::args::command();
    let mut all = Vec::new();
    for verb in sim.get_subcommands() {
        all.push((verb.get_name().to_owned(), verb.clone()));
        let nested = verb.get_subcommands();
        all.extend(nested.map(|inner| (format!("{} {}", verb.get_name(), inner.get_name()), inner.clone())));
    }
    all
}

fn fits(help: &str) -> bool {
    help.lines().count() <= LINES_MAX && help.lines().all(|line| line.chars().count() <= COLUMNS_MAX)
}

#[test]
fn the_first_screen_has_nine_commands_and_all_has_each_once() {
    let folder = Folder::new();
    let (first, all) = (folder.line("--help").stdout, folder.line("help --all").stdout);
    for same in ["", "-h", "help"] {
        assert_eq!(folder.line(same).stdout, first, "sim {same}");
    }
    assert!(fits(&first), "{first}");
    let sim = sim_cli::args::command();
    let rows = |help: &str, verb: &clap::Command| help.matches(&format!("\n  {}  ", verb.get_name())).count();
    assert_eq!(sim.get_subcommands().map(|verb| rows(&first, verb)).sum::<usize>(), 9);
    for verb in sim.get_subcommands() {
        assert_eq!(rows(&all, verb), 1, "{}\n{all}", verb.get_name());
    }
    let grouped: usize = GROUPS.iter().map(|(_, names)| names.len()).sum();
    assert_eq!(grouped, sim.get_subcommands().count());
    assert!(all.contains("--no-config") && all.contains("Exit codes"), "{all}");
}

#[test]
fn the_help_of_a_command_fits_one_screen_and_begins_with_an_example() {
    let folder = Folder::new();
    let mut wrong = String::new();
    for (words, command) in commands() {
        let help = folder.line(&format!("{words} --help")).stdout;
        assert_eq!(folder.line(&format!("help {words}")).stdout, help);
        let has_example = help.lines().nth(2) == Some("Examples:");
        if !fits(&help) || !has_example || help.contains("--no-config") {
            wrong += &format!("sim {words} --help\n{help}\n");
        }
        let all = folder.line(&format!("help {words} --all")).stdout;
        for flag in arguments(&command).filter_map(clap::Arg::get_long) {
            assert!(all.contains(&format!("\n  --{flag}")), "--{flag}\n{all}");
        }
    }
    assert!(
        wrong.is_empty(),
        "`hide_short_help` moves a flag behind --all:\n{wrong}"
    );
}

#[test]
fn statistics_need_verbose_and_the_default_scenarios_cause_no_warning() {
    let folder = Folder::new();
    for (line, statistics) in [
        ("explore --release hw-truncation", &["switches read", "witnesses"][..]),
        ("check", &["diagram", "transitions", "witnesses"]),
        ("check --max-depth 3", &["frontier", "reductions", "fingerprints"]),
    ] {
        let (plain, verbose) = (folder.line(line), folder.line(&format!("{line} -v")));
        assert!(!plain.stderr.contains("warning"), "sim {line}\n{}", plain.stderr);
        for word in statistics {
            assert!(!plain.stdout.contains(word), "sim {line}\n{}", plain.stdout);
            assert!(verbose.stdout.contains(word), "sim {line} -v\n{}", verbose.stdout);
        }
    }
}

#[test]
fn each_command_takes_the_name_of_a_finding() {
    let folder = Folder::new();
    for line in [
        "explore NAME --runs 10 --faults kill=1",
        "list bugs NAME",
        "check NAME --small --max-depth 2",
        "mutants NAME --seeds 1 --events 100 --check-max-states 10 --control-events 10",
    ] {
        let [finding, older] = ["min-isr", "cleared-elr"].map(|name| folder.line(&line.replace("NAME", name)));
        assert!(!finding.stdout.is_empty(), "sim {line}\n{}", finding.stderr);
        assert_eq!(finding.stdout.lines().next(), older.stdout.lines().next());
        assert!(!finding.stdout.contains("cleared-elr"), "{}", finding.stdout);
    }
    let refused = folder.line("explore raised-min-isr").stderr;
    assert!(refused.contains("`sim replay raised-min-isr"), "{refused}");
}

#[test]
fn the_list_of_presets_has_the_releases_of_each() {
    let list = Folder::new().line("list releases").stdout;
    let list = list.split_whitespace().collect::<Vec<_>>().join(" ");
    for row in [
        "zk-0.10 0.8.2 to 0.10 ",
        "zk-0.11 0.11 to 1.0 ",
        "zk-3.9 3.0 to 3.9 ",
        "kraft-3.3 2.8 to 3.4 ",
        "kraft-4.1 4.1 K",
        "hw-truncation - ",
    ] {
        assert!(list.contains(row), "{row} in {list}");
    }
}
