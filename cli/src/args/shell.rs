//! Arguments of `sim shell`.

use clap::Args;

use crate::args::parse;

/// `sim shell`
#[derive(Args, Debug)]
#[command(after_long_help = "\
Type commands as in your notes: kafka-topics, kafka-configs, kafka-leader-election, kafka-reassign-partitions, \
docker stop, kill -9, sleep. `.help` lists the commands of the simulator.

Examples:
  $ sim shell
  $ sim shell tour --seed 3
  $ sim shell --release zk-2.5 --brokers 0,1,2

If standard input is no terminal, `sim shell` reads all commands from it and prints each with its output.")]
pub struct Shell {
    /// Scenario file, or name of a built-in scenario. Default: a cluster without topics.
    pub scenario: Option<String>,
    /// Brokers of the cluster: a number, or ids such as 0,1,2. Default: 3.
    #[arg(long, value_name = "N", value_parser = parse::brokers)]
    pub brokers: Option<parse::Brokers>,
    /// Take the cluster from a compose file, properties files, manifests, a folder with these, or a scenario; repeatable.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["scenario", "brokers"])]
    pub from: Vec<String>,
    /// Seed of the run.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::seed, default_value = "0")]
    pub seed: u64,
    /// Do not wait after each command until the cluster has settled.
    #[arg(long)]
    pub no_wait: bool,
    /// Start before the script of the scenario, and do not play it.
    #[arg(long, requires = "scenario")]
    pub no_script: bool,
}
