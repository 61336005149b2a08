//! Arguments of `sim serve --kafka` and of `sim ctl`.

use clap::Args;

use crate::args::parse;

/// The flags of `sim serve` for real clients.
#[derive(Args, Debug)]
#[command(next_help_heading = "Real clients")]
pub struct Kafka {
    /// Let Kafka's clients connect, to the first broker at this port; 0 is any. Or listeners: A://:9092,B://:29092.
    #[arg(id = "kafka", long = "kafka", value_name = "PORT", allow_negative_numbers = true)]
    pub listeners: Option<String>,
    /// The advertised.listeners, such as PLAINTEXT://kafka{id}:{port}; with 2= before them only of broker 2. Repeatable.
    #[arg(long, value_name = "LIST", requires = "kafka", hide_short_help = true)]
    pub advertise: Vec<String>,
    /// Virtual seconds per second, while that affects no client. Default: 1.
    #[arg(long, value_name = "N", requires = "kafka", value_parser = clap::value_parser!(u32).range(1..=1_000), hide_short_help = true)]
    pub speed: Option<u32>,
    /// Check the properties after each step, and check the clients at the end.
    #[arg(long, requires = "kafka")]
    pub check: bool,
    /// With --check: each record of IN must lead to one in OUT; with :once to exactly one. Repeatable.
    #[arg(long, value_name = "IN:OUT", requires = "check", hide_short_help = true)]
    pub flow: Vec<String>,
    /// With --check: a file with each value that the program has promised to store, one in each line.
    #[arg(long, value_name = "FILE", requires = "check", hide_short_help = true)]
    pub confirmed: Option<String>,
    /// With --check: name records by the first 48 characters of their values.
    #[arg(long, requires = "check", hide_short_help = true)]
    pub show_values: bool,
    /// Address of the Kafka ports, such as 0.0.0.0 for containers. They have no authentication. Default: 127.0.0.1.
    #[arg(long, value_name = "ADDRESS", requires = "kafka", hide_short_help = true)]
    pub listen: Option<std::net::Ipv4Addr>,
    /// File with a virtual time and a command in each line: 10s docker kill kafka1.
    #[arg(long, value_name = "FILE", requires = "kafka", hide_short_help = true)]
    pub plan: Option<String>,
    /// Cause random faults, one at a time, from this seed.
    #[arg(long, value_name = "SEED", requires = "kafka", allow_negative_numbers = true, value_parser = parse::seed)]
    pub chaos: Option<u64>,
    /// Save the session in this file, for replay, explain, report and shrink.
    #[arg(long, value_name = "FILE", requires = "kafka")]
    pub session: Option<String>,
    /// Memory for records in MiB; beyond it the oldest ones are deleted. Default: 512.
    #[arg(long, value_name = "MIB", requires = "kafka", value_parser = clap::value_parser!(u32).range(1..=65_536), hide_short_help = true)]
    pub memory: Option<u32>,
}

/// `sim ctl`
#[derive(Args, Debug)]
#[command(after_long_help = "\
Runs commands of `sim shell` on the cluster of `sim serve --kafka`. `sim ctl .help` lists faults and conditions.

Examples:
  $ sim ctl \"docker kill kafka1\"
  $ sim ctl .wait until orders-0 has another leader
  $ sim ctl --port 8080 .lost")]
pub struct Ctl {
    /// Port of the server's web UI. With --kafka 9092 it is 9091.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::port, default_value = "9091")]
    pub port: u16,
    /// The command, or - for lines on standard input.
    #[arg(required = true, trailing_var_arg = true)]
    pub command: Vec<String>,
}
