//! Arguments of the commands for recordings, lists, labs, files and shells.

use clap::{Args, Subcommand, ValueEnum};

use crate::args::parse;

/// `sim conform`
#[derive(Args, Debug)]
#[command(after_long_help = "\
`conform` repeats the commands of a recording on the model, and compares all output field by field.

Examples:
  $ sim conform elr-kraft-4.3 --only change

The output calls a field a cell. Its `choices` are outcomes that are random in Kafka, such as the order in which brokers \
register, and the model takes them from the recording. Generated ids and timestamps are not compared.

The exit code is 1 if a field differs, or if a line cannot be parsed.")]
pub struct Conform {
    /// Recording files, or names of built-in recordings (see `sim list recordings`).
    #[arg(required = true)]
    pub files: Vec<String>,
    /// Compare only these kinds of output: table, tool, answer, change, log, metadata, znode, quorum, group, cut.
    #[arg(long, value_name = "KIND,..")]
    pub only: Option<String>,
    /// Print the first difference of each file with its context.
    #[arg(long)]
    pub explain: bool,
    /// Number of threads (default: one per core).
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::jobs)]
    pub jobs: Option<usize>,
}

/// `sim list`
#[derive(Args, Debug)]
#[command(after_long_help = "\
Examples:
  $ sim list releases
  $ sim list properties no-committed-loss
  $ sim list settings
  $ sim list settings --release kraft-3.9")]
pub struct List {
    /// Name of the list (default: all lists).
    #[arg(value_enum)]
    pub what: Option<ListKind>,
    /// Print all details of this item.
    pub name: Option<String>,
}

/// The lists.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum ListKind {
    /// Lessons on Kafka's replication, by concept.
    Lessons,
    /// Built-in scenarios.
    Scenarios,
    /// Built-in recordings of real clusters.
    Recordings,
    /// Kafka releases, and single KIPs.
    #[value(name = "releases")]
    Presets,
    /// Feature flags of the protocol.
    Switches,
    /// Safety and liveness properties.
    Properties,
    /// Coverage goals: situations that a search should reach.
    Witnesses,
    /// Faults that a search can inject.
    Faults,
    /// Events of a script, with examples.
    Events,
    /// Sentences of a steps file, with their forms.
    Sentences,
    /// Sampling strategies.
    Samplers,
    /// Settings of sim, or with --release those of Kafka.
    Settings,
    /// Published specifications and quorum models.
    Specs,
    /// Kafka's bugs and the risks that it accepts, by name or ticket.
    Bugs,
    /// Those among them that each search goes on past.
    #[value(hide = true)]
    Findings,
}

/// `sim lab`
#[derive(Args, Debug)]
#[command(after_long_help = "\
A lab has a story, steps, questions, and the tables that the cluster prints.

Examples:
  $ sim lab list --lang ko
  $ sim lab show 7
  $ sim lab check --all")]
pub struct Lab {
    /// The subcommand.
    #[command(subcommand)]
    pub verb: LabVerb,
}

/// The subcommands of `sim lab`.
#[derive(Subcommand, Debug)]
pub enum LabVerb {
    /// List all labs.
    #[command(after_long_help = "Examples:\n  $ sim lab list")]
    List,
    /// Print a lab with its tables and answers.
    #[command(after_long_help = "Examples:\n  $ sim lab show 7 --lang ko")]
    Show {
        /// Number of the lab, or a folder with your own.
        lab: String,
    },
    /// Take a lab: predict each result before you see it.
    #[command(
        after_long_help = "Examples:\n  $ sim lab play 7\n\nWith --answers, the exit code is 1 if an answer is wrong or missing."
    )]
    Play {
        /// Number of the lab, or a folder with your own.
        lab: String,
        /// File with one answer in each line, in place of a terminal.
        #[arg(long, value_name = "FILE")]
        answers: Option<String>,
        /// Begin at the first step, and store no progress.
        #[arg(long)]
        no_progress: bool,
        /// Number the options in the order of `lab.ron`, for answers to builds that did not shuffle them.
        #[arg(long, requires = "answers")]
        old_numbers: bool,
    },
    /// Count the right answers in files with one answer in each line.
    #[command(after_long_help = "Examples:\n  $ sim lab grade 7 anna.txt ben.txt")]
    Grade {
        /// Number of the lab, or a folder with your own.
        lab: String,
        /// Files with answers.
        #[arg(required = true, value_name = "FILE")]
        sheets: Vec<String>,
        /// Number the options in the order of `lab.ron`, for answers to builds that did not shuffle them.
        #[arg(long)]
        old_numbers: bool,
    },
    /// Run labs, and compare their tables with the expected ones.
    #[command(
        after_long_help = "Examples:\n  $ sim lab check 7\n\nThe exit code is 1 if a field differs.",
        group(clap::ArgGroup::new("which").required(true).args(["labs", "all"]))
    )]
    Check {
        /// Numbers of the labs, or folders with your own.
        labs: Vec<String>,
        /// Check all built-in labs.
        #[arg(long)]
        all: bool,
        /// Store the tables of your own labs as the expected ones.
        #[arg(long, conflicts_with = "all")]
        write: bool,
    },
    /// Create a folder with a lab of your own.
    #[command(after_long_help = "Examples:\n  $ sim lab new my-lab\n  $ sim lab play my-lab")]
    New {
        /// The new folder.
        folder: String,
    },
}

/// `sim validate`
#[derive(Args, Debug)]
#[command(after_long_help = "\
`validate` accepts the files that `sim` writes, such as scenarios, traces, steps, procedures and labs, the files of an \
incident or a cluster, and tables of Kafka's tools. The exit code is 5 if the only problem is a trace that this build does not reproduce.

Examples:
  $ sim validate out/zk-0.10-7.trace.ron")]
pub struct Validate {
    /// Files to check.
    #[arg(required = true)]
    pub files: Vec<String>,
}

/// `sim selfcheck`
#[derive(Args, Debug)]
#[command(after_long_help = "\
Each seed runs twice in order, once in reverse order, and once on several threads. The fingerprint of a release is \
the same on all machines.

Examples:
  $ sim selfcheck --seeds 5")]
pub struct Selfcheck {
    /// Number of seeds for each release.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::count, default_value = "20")]
    pub seeds: u64,
    /// Number of threads of the parallel pass (default: one per core).
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::jobs)]
    pub jobs: Option<usize>,
    /// Fail on purpose, to show the report of a difference.
    #[arg(long, hide_short_help = true)]
    pub break_a_rule: bool,
}

/// `sim completions`
#[derive(Args, Debug)]
#[command(after_long_help = "\
Load the script at the start of the shell, for example in ~/.bashrc:
  source <(sim completions bash)

Examples:
  $ sim completions bash
  $ sim completions zsh")]
pub struct Completions {
    /// Shell to complete for.
    #[arg(value_enum)]
    pub shell: clap_complete::Shell,
}

/// `sim man`
#[derive(Args, Debug)]
#[command(after_long_help = "\
The page is in the format of `man`. To read it, write it to a file: sim man explore > sim-explore.1; man ./sim-explore.1

Examples:
  $ sim man
  $ sim man explore")]
pub struct Man {
    /// Command to describe (default: sim itself).
    pub command: Option<String>,
}
