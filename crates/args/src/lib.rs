//! The command line: one struct for each command, with the texts of `--help`.

mod autopsy;
mod bugs;
mod format;
mod kafka;
mod layout;
mod live;
mod page;
pub mod parse;
mod plan;
mod real;
mod search;
mod serve;
mod shell;
mod support;
mod test;
mod trace;

use clap::{ArgAction, Args, CommandFactory, Parser, Subcommand, ValueEnum};

pub use self::real::{Confirm, Record};
pub use autopsy::Autopsy;
pub use bugs::{Matrix, Mutants, New, NewKind};
pub use format::OnOff;
pub use format::{ColorMode, Format};
pub use kafka::Ctl;
pub use layout::{Audit, Lag, Whence};
pub use live::Live;
pub use page::Page;
pub use plan::{Plan, PlanVerb, Recover, Restart};
pub use search::{Check, Expect, Explore, Graph, GraphFormat, Merge, Order, Reduce, ReduceQuorum, Spec, Sweep};
pub use serve::Serve;
pub use shell::Shell;
pub use support::{Completions, Conform, Lab, LabVerb, List, ListKind, Man, Selfcheck, Validate};
pub use test::Test;
pub use trace::{
    Branch, Compare, Continuation, ControlPlane, Describe, Explain, Export, Replay, Report, Run, Shrink, Target,
    WindowFlags,
};

/// Width of help texts in pipes and files.
const WIDTH: usize = 80;
/// Maximum width of help texts on terminals.
const WIDTH_MAX: usize = 100;

/// A deterministic simulator and model checker for Kafka's replication.
#[derive(Parser, Debug)]
#[command(name = "sim", version, override_usage = "sim [OPTIONS] [COMMAND]")]
pub struct Cli {
    /// Flags of all commands.
    #[command(flatten)]
    pub global: Global,
    /// The command.
    #[command(subcommand)]
    pub verb: Option<Verb>,
}

/// Flags of all commands.
#[derive(Args, Debug, Clone, Default)]
#[command(next_help_heading = "Global flags")]
pub struct Global {
    /// Output format.
    #[arg(long, global = true, hide_short_help = true, value_enum, value_name = "FORM")]
    pub format: Option<Format>,
    /// When to use colours.
    #[arg(long, global = true, hide_short_help = true, value_enum, value_name = "WHEN")]
    pub color: Option<ColorMode>,
    /// Use ASCII characters instead of box drawing and arrows.
    #[arg(long, global = true, hide_short_help = true)]
    pub ascii: bool,
    /// Language of pages, `sim lab` and `sim list`. All other commands print English only.
    #[arg(long, global = true, hide_short_help = true, value_enum)]
    pub lang: Option<Lang>,
    /// Preset to use instead of the scenario's own.
    #[arg(long, global = true, hide_short_help = true, value_name = "NAME")]
    pub preset: Option<String>,
    /// Set a topic setting, a broker setting, a switch, or a field such as `faults.kill`; repeatable.
    #[arg(long, global = true, hide_short_help = true, value_name = "KEY=VALUE")]
    pub set: Vec<String>,
    /// Print only errors and warnings to stderr.
    #[arg(short, long, global = true, hide_short_help = true, conflicts_with = "verbose")]
    pub quiet: bool,
    /// Print more to stderr; `-vv` prints all details.
    #[arg(short, long, global = true, hide_short_help = true, action = ArgAction::Count)]
    pub verbose: u8,
    /// Print elapsed times, which differ between runs.
    #[arg(long, global = true, hide_short_help = true)]
    pub timing: bool,
    /// Ignore `sim.ron` and the `SIM_*` variables.
    #[arg(long, global = true, hide_short_help = true)]
    pub no_config: bool,
}

/// The line that replaces the global flags in the short help.
const GLOBAL: &str =
    "Global flags (see --help): --format --color --ascii --lang --preset --set --quiet --verbose --timing --no-config";

/// Languages of labs and lists.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum Lang {
    /// English.
    En,
    /// Korean.
    Ko,
    /// Korean if `LC_ALL`, `LC_MESSAGES` or `LANG` selects it, else English.
    Auto,
}

/// The commands.
#[derive(Subcommand, Debug)]
pub enum Verb {
    /// Search random runs for a violation, and shrink the first one.
    Explore(Explore),
    /// Combine the parts of a command that ran on several machines.
    Merge(Merge),
    /// Search all interleavings within bounds.
    Check(Check),
    /// Find what a changed switch cures and what it breaks.
    Sweep(Sweep),
    /// Run a scenario once and print what changed.
    Run(Run),
    /// Run the commands of Kafka's tools on a simulated cluster.
    Shell(Shell),
    /// Write one HTML file with a cluster that visitors can break.
    Page(Page),
    /// Open a simulated cluster as a page, or for real clients.
    Serve(Serve),
    /// Cause a fault in a cluster with real clients, or wait.
    Ctl(Ctl),
    /// Run your program under aimed faults, and judge it.
    Test(Test),
    /// Replay a trace step by step.
    Replay(Replay),
    /// Explain the causes of a violation, a value or a step.
    Explain(Explain),
    /// Write a trace as an HTML page with a diagram.
    Report(Report),
    /// Do something else at a step of a trace.
    Branch(Branch),
    /// Print a trace for another tool.
    Export(Export),
    /// Remove steps that a violation does not need.
    Shrink(Shrink),
    /// Compare the same trace or scenario under several sets of rules.
    Compare(Compare),
    /// Print the cluster state as Kafka's tools do.
    Describe(Describe),
    /// Explain an outage from the files of a real cluster.
    Autopsy(Autopsy),
    /// Find the fewest faults that stop a cluster or lose its records.
    Audit(Audit),
    /// Plan the restart of brokers.
    Plan(Plan),
    /// Find consumers that have stopped or fall behind.
    Lag(Lag),
    /// Find the events that lead from one table to another.
    Whence(Whence),
    /// Compare the model with a recording of a real cluster.
    Conform(Conform),
    /// Play a counterexample on a real Kafka cluster.
    Confirm(Confirm),
    /// Record commands on a real Kafka cluster, or compare releases.
    Record(Record),
    /// Draw the state space of a scenario.
    Graph(Graph),
    /// List scenarios, presets, properties, settings and more.
    List(List),
    /// Play, show and check the lessons.
    Lab(Lab),
    /// Test the checker with a catalogue of real bugs.
    Mutants(Mutants),
    /// Show which release has which bug.
    Matrix(Matrix),
    /// Check a published specification or a quorum model.
    Spec(Spec),
    /// Create a scenario from files of a cluster, or a bug from a trace.
    New(New),
    /// Check files for errors.
    Validate(Validate),
    /// Check that this build is deterministic.
    Selfcheck(Selfcheck),
    /// Print a completion script for a shell.
    Completions(Completions),
    /// Print a manual page.
    Man(Man),
}

/// Returns the parser of the command line, with the parts of the help texts that all commands share.
/// `groups` lists the commands, and `terminal` is the width of the terminal.
pub fn command(groups: &str, terminal: Option<usize>) -> clap::Command {
    let width = terminal.map_or(WIDTH, |width| width.min(WIDTH_MAX));
    Cli::command()
        .term_width(width)
        .help_template(format!(
            "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{groups}\nOptions:\n{{options}}{{after-help}}"
        ))
        .after_help(GLOBAL)
        .after_long_help("`sim` without a command also lists the exit codes.")
        .mut_subcommands(with_global_flags)
}

fn with_global_flags(command: clap::Command) -> clap::Command {
    command.after_help(GLOBAL).mut_subcommands(with_global_flags)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_short_help_names_all_global_flags() {
        let command = Cli::command();
        for flag in command.get_arguments().filter(|flag| flag.is_global_set()) {
            let name = flag.get_long().expect("each of them has a long name");
            assert!(GLOBAL.contains(&format!(" --{name}")), "{name}");
        }
    }

    #[test]
    fn each_help_text_is_one_short_sentence() {
        fn check(command: &clap::Command) {
            let abouts = command.get_about().into_iter().map(ToString::to_string);
            let helps = command
                .get_arguments()
                .filter_map(|arg| Some(arg.get_help()?.to_string()));
            for text in abouts.chain(helps) {
                assert!(text.split_whitespace().count() <= 20, "{}: {text}", command.get_name());
                let first = text.split_whitespace().next().unwrap_or_default().to_lowercase();
                let riddle = ["who", "whose", "what", "which", "that", "nobody"].contains(&first.as_str());
                assert!(!riddle, "{}: {text}", command.get_name());
            }
            command.get_subcommands().for_each(check);
        }
        check(&command("", None));
    }
}
