//! The command line: one struct for each command, with the texts of `--help`.

mod autopsy;
mod bugs;
mod format;
pub mod help;
mod kafka;
mod layout;
mod live;
mod page;
pub mod parse;
mod plan;
mod racks;
mod real;
mod search;
mod serve;
mod shell;
mod size;
mod support;
mod test;
mod trace;

use clap::{ArgAction, ArgMatches, Args, CommandFactory, FromArgMatches, Parser, Subcommand, ValueEnum};

pub use self::real::{Confirm, Record};
pub use autopsy::Autopsy;
pub use bugs::{Matrix, Mutants, New, NewKind};
pub use format::OnOff;
pub use format::{ColorMode, Format};
pub use kafka::Ctl;
pub use layout::{Audit, Lag, Whence};
pub use live::Live;
pub use page::Page;
pub use plan::{ClusterFiles, Migration, Plan, PlanVerb, Recover, Restart, Upgrade};
pub use racks::RackWord;
pub use search::{
    Check, ComparedPart, Expect, Explore, FailOn, Graph, GraphFormat, Merge, Order, Reduce, ReduceQuorum, Spec, Sweep,
};
pub use serve::Serve;
pub use shell::Shell;
pub use support::{Completions, Conform, Lab, LabVerb, List, ListKind, Man, Selfcheck, Validate};
pub use test::Test;
pub use trace::{
    Branch, Compare, Continuation, ControlPlane, Describe, Explain, Export, Replay, Report, Run, Shrink, Target,
    WindowFlags,
};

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
    #[arg(long, global = true, value_enum, value_name = "FORM")]
    pub format: Option<Format>,
    /// When to use colours.
    #[arg(long, global = true, value_enum, value_name = "WHEN")]
    pub color: Option<ColorMode>,
    /// Use ASCII characters instead of box drawing and arrows.
    #[arg(long, global = true)]
    pub ascii: bool,
    /// Language of the lessons, the web UI and `sim list`. All other output is English.
    #[arg(long, global = true, value_enum)]
    pub lang: Option<Lang>,
    /// Release of Kafka, such as 3.9, zk-3.9, kraft or zookeeper: see `sim list releases`.
    #[arg(long = "release", global = true, value_name = "NAME")]
    pub preset: Option<String>,
    /// Set a topic, broker or producer setting, a switch, or a field such as `faults.crash`; repeatable.
    #[arg(long, global = true, value_name = "KEY=VALUE")]
    pub set: Vec<String>,
    /// Memory limit, such as 512MiB (default: 2GiB for a search; half of the machine's for `check` and `spec`).
    #[arg(long, global = true, value_name = "SIZE", value_parser = parse::memory)]
    pub max_mem: Option<u64>,
    /// Print only errors and warnings to stderr.
    #[arg(short, long, global = true, conflicts_with = "verbose")]
    pub quiet: bool,
    /// Print the details of an answer, and more messages on stderr.
    #[arg(short, long, global = true, action = ArgAction::Count)]
    pub verbose: u8,
    /// Print elapsed times, which differ between runs.
    #[arg(long, global = true)]
    pub timing: bool,
    /// Ignore `sim.ron` and the `SIM_*` variables.
    #[arg(long, global = true)]
    pub no_config: bool,
}

/// Languages of lessons and lists.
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
    /// Search for data loss in random runs with faults.
    Explore(Explore),
    /// Combine the parts of a command that ran on several machines.
    Merge(Merge),
    /// Check every order of messages and faults in a small cluster.
    Check(Check),
    /// Find what a change of the protocol fixes and what it breaks.
    Sweep(Sweep),
    /// Run a scenario, a steps file or Kafka commands once.
    Run(Run),
    /// Type the commands of Kafka's tools into a simulated cluster.
    Shell(Shell),
    /// Write the web UI as one HTML file.
    Page(Page),
    /// Open lessons in your browser, or a cluster for real clients.
    Serve(Serve),
    /// Inject a fault into a cluster that serves real clients.
    Ctl(Ctl),
    /// Test your own producer or consumer under faults.
    Test(Test),
    /// Replay a known bug or a saved trace step by step.
    Replay(Replay),
    /// Explain why a trace loses a record or violates a property.
    Explain(Explain),
    /// Write a trace as an HTML page with a diagram.
    Report(Report),
    /// Try a different action at one step of a trace.
    Branch(Branch),
    /// Convert a trace to a diagram, a picture, a script or a test.
    Export(Export),
    /// Remove steps that a violation does not need.
    Shrink(Shrink),
    /// Compare a trace or scenario across releases or settings.
    Compare(Compare),
    /// Print the cluster state as Kafka's tools do.
    Describe(Describe),
    /// Explain an outage from the files of a real cluster.
    Autopsy(Autopsy),
    /// Show what each failure does to your writes and your records.
    Audit(Audit),
    /// Plan a restart, a recovery, an upgrade or a migration.
    Plan(Plan),
    /// Find consumers that have stopped or fall behind.
    Lag(Lag),
    /// Infer the events between two outputs of kafka-topics --describe.
    Whence(Whence),
    /// Compare the model with a recording of a real cluster.
    Conform(Conform),
    /// Reproduce a trace on a real Kafka cluster.
    Confirm(Confirm),
    /// Record commands on a real Kafka cluster, or compare releases.
    Record(Record),
    /// Draw the state space of a scenario.
    Graph(Graph),
    /// List the lessons, faults, releases, bugs and settings.
    List(List),
    /// Do a lab exercise in a terminal, or write your own.
    Lab(Lab),
    /// Test that the checker finds each bug of the catalogue.
    Mutants(Mutants),
    /// Show which release has which bug.
    Matrix(Matrix),
    /// Check a published specification, or a model of Raft or Zab.
    Spec(Spec),
    /// Create a scenario from your files, or a bug entry from a trace.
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

/// Returns the parser of the command line. [`help::attach`] adds the help texts to it.
pub fn command() -> clap::Command {
    Cli::command().mut_subcommands(size::add_flags)
}

/// Returns the call that [`command`] has parsed.
///
/// # Errors
/// If the matches come from another parser.
pub fn call_of(matches: &ArgMatches) -> Result<Cli, clap::Error> {
    let mut cli = Cli::from_arg_matches(matches)?;
    cli.global.set.splice(0..0, size::settings(matches));
    Ok(cli)
}

#[cfg(test)]
mod tests {
    use super::*;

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
        check(&command());
    }
}
