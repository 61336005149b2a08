//! Arguments of the commands for the catalogue of bugs: `mutants`, `matrix`, `new`.

use clap::{Args, ValueEnum};

use crate::args::parse;

/// `sim mutants`
#[derive(Args, Debug)]
#[command(after_long_help = "\
For each bug, `mutants` checks that random runs find it, that an exhaustive search finds it, and that the same \
scenario has no violation with the safeguard on. A trial, which the output calls a series, is a sequence of random runs up to the first violation, \
or up to the limit of events. The median counts trials without a violation as the longest.

Examples:
  $ sim mutants kip-101 --seeds 2 --check-max-states 9999 --control-events 9999
  $ sim mutants kip-101 kip-497 --samplers swarm,pct --seeds 3 --events 20000

The exit code is 1 if neither search finds a bug, or if a control run has a violation. Risks that Kafka accepts \
are listed separately and do not change the exit code.")]
pub struct Mutants {
    /// Names of bugs (default: all, see `sim list bugs`).
    pub names: Vec<String>,
    /// Test only bugs of this layer.
    #[arg(long, value_name = "LAYER")]
    pub layer: Option<String>,
    /// Number of trials for each bug.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::count, default_value = "100")]
    pub seeds: u64,
    /// Maximum number of events in a trial.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::count, default_value = "200000")]
    pub events: u64,
    /// Maximum number of steps in a run.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::count, default_value = "1000", hide_short_help = true)]
    pub steps: u64,
    /// Sampling strategy: see `sim list samplers` (default: pct, or the one in bug.ron).
    #[arg(long, value_name = "NAME")]
    pub sampler: Option<String>,
    /// Compare these sampling strategies, separated by commas, or all; without exhaustive searches.
    #[arg(long, value_name = "NAME,..", value_delimiter = ',', conflicts_with = "sampler")]
    pub samplers: Vec<String>,
    /// Maximum number of states of a search; the current round is completed.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::count, default_value = "3000000", hide_short_help = true)]
    pub check_max_states: u64,
    /// Number of events in a control run, with the safeguard on.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::count, default_value = "1000000", hide_short_help = true)]
    pub control_events: u64,
    /// Try only part I of N: `--shard 0/8`.
    #[arg(long, value_name = "I/N", value_parser = parse::shard, hide_short_help = true)]
    pub shard: Option<(u64, u64)>,
    /// Save the results in this file for `sim merge`.
    #[arg(long, value_name = "FILE", conflicts_with = "samplers", hide_short_help = true)]
    pub save: Option<String>,
    /// Folder of another catalogue.
    #[arg(long, value_name = "DIR", hide_short_help = true)]
    pub folder: Option<String>,
    /// Number of threads (default: one per core).
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::jobs, hide_short_help = true)]
    pub jobs: Option<usize>,
}

/// `sim new`
#[derive(Args, Debug)]
#[command(after_long_help = "\
The folder contains the scenario of the trace, the shrunk trace, and drafts of bug.ron and story.md. \
See docs/changing-the-protocol.md#add-a-bug.

Examples:
  $ sim new scenario orders --from server.properties --from describe.txt
  $ sim new bug my-bug --from out/zk-0.10-7.trace.ron --folder bugs
  $ sim new bug named-bug --from out/zk-0.10-7.trace.ron --folder bugs --layer Replication --safeguard truncation=end-of-epoch

Files of a cluster: server.properties, compose files, manifests of Kubernetes and Strimzi, environment files, Dockerfiles, \
scripts with docker run, JSON files for kafka-reassign-partitions, settings of clients, and output of docker inspect, \
kafka-topics --describe, kafka-configs --describe or kafka-metadata-quorum describe. Also a folder with the files for `sim autopsy`.

Without --layer and --safeguard, bug.ron has the ones that fit the trace. The output lists others that also fit.")]
pub struct New {
    /// Kind of the new files.
    #[arg(value_enum)]
    pub what: NewKind,
    /// Name: lower-case letters, digits and hyphens.
    pub name: String,
    /// Trace of the bug, or a file of the cluster; repeatable for a scenario.
    #[arg(long, value_name = "FILE", required = true)]
    pub from: Vec<String>,
    /// Folder of the catalogue (default: scenarios/bugs), or of the scenario (default: the current one).
    #[arg(long, value_name = "DIR")]
    pub folder: Option<String>,
    /// Layer of Kafka with the bug. Its fault budget applies.
    #[arg(long, value_name = "LAYER")]
    pub layer: Option<String>,
    /// Switch or topic setting that prevents the bug. Can be repeated.
    #[arg(long, value_name = "KEY=VALUE", value_delimiter = ',')]
    pub safeguard: Vec<String>,
    /// Maximum number of candidates for a smaller trace.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::count)]
    pub max_tries: Option<u64>,
}

/// The kinds of files that `sim new` creates.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum NewKind {
    /// Folder of a bug in the catalogue.
    Bug,
    /// Scenario of a real cluster.
    Scenario,
}

/// `sim matrix`
#[derive(Args, Debug)]
#[command(after_long_help = "\
The scenario of each bug runs under each release, without its own switches. The result is compared \
with the releases that its bug.ron names: `x` means that a named release has the bug, `!` that another \
release has it, and `?` that it was not found in a named release.

Examples:
  $ sim matrix kip-497 --seeds 2 --events 5000 --check-max-states 2000")]
pub struct Matrix {
    /// Names of bugs (default: all, see `sim list bugs`).
    pub names: Vec<String>,
    /// Test only bugs of this layer.
    #[arg(long, value_name = "LAYER")]
    pub layer: Option<String>,
    /// Number of trials for each bug and release.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::count, default_value = "10")]
    pub seeds: u64,
    /// Maximum number of events in a trial.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::count, default_value = "100000")]
    pub events: u64,
    /// Maximum number of states of the search that follows trials without a violation.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::count, default_value = "1000000")]
    pub check_max_states: u64,
    /// Try only part I of N: `--shard 0/8`.
    #[arg(long, value_name = "I/N", value_parser = parse::shard, hide_short_help = true)]
    pub shard: Option<(u64, u64)>,
    /// Save the results in this file for `sim merge`.
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    pub save: Option<String>,
    /// Folder of another catalogue.
    #[arg(long, value_name = "DIR", hide_short_help = true)]
    pub folder: Option<String>,
    /// Number of threads (default: one per core).
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::jobs)]
    pub jobs: Option<usize>,
}
