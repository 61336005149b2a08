//! Arguments of the commands for pasted tables.

use clap::{Args, ValueEnum};
use sim_advisor::audit::{FaultKind, Limits};
use sim_text::input::time_span::TimeSpan;

use crate::args::live::Live;
use crate::args::{FailOn, RackWord};

/// `sim audit`
#[derive(Args, Debug)]
#[command(after_long_help = "\
The audit says what each usual failure, and a rolling restart, does to writes and to acknowledged records. The input is `tour`, or the \
output of `kafka-topics --describe` for your cluster. Partitions in the same condition are tried once.

Examples:
  $ kafka-topics.sh --bootstrap-server HOST:PORT --describe | sim audit -
  $ sim audit tour --release 3.9 --set replication.factor=4 --racks 2
  $ sim audit tour --racks 1=a,2=b,3=c
  $ sim audit tour --fixes

That output does not name the release, so give it with --release. Otherwise the audit guesses it from the columns, and assumes \
neither KRaft nor eligible leader replicas (ELR) unless they show it. --release means a new cluster, so add --features for an \
upgraded one.

With -v, --fixes, --faults or --max-faults, a second table has the fewest faults in a row for each outcome. \
Its column `hard` counts the faults that destroy data, which are power and wipe. The row for planned stops counts only the \
unplanned faults. The cluster settles after each fault, so the audit does not find races between faults. `sim explore` does, \
and with a script it also tests groups and transactions.

A Compose file, a Strimzi resource and a running cluster show their settings. The audit then also counts the internal topics \
that do not exist yet, and a topic with the defaults if there is no other. Storage that does not survive a pod or a container \
makes the verdict INCONCLUSIVE. So do an unknown image, voters that nobody can reach, and a mounted file that \
was not read.

`--racks 3` spreads the brokers and the controllers in turn. With `--racks 2`, the controllers have a third site. A rack needs no broker, so you can try a third site by naming it only \
in --voters. A node that is both a broker and a controller has the same id in --racks and --voters. ZooKeeper servers have \
their own numbers, as in `--voters 1=a,2=b,3=c`. Brokers do not report the racks of separate controllers, so \
--bootstrap-server needs --voters for those, too.

--fixes lists what each change gains and costs, and which bugs of Kafka it can trigger.

The exit code is 1 if the failure of one broker or rack can lose records (LOST), if an outage has begun (OUTAGE), or if a \
reassignment cannot work (NOT SAFE). The rows for lagging followers, for several failures and for a blackout do not change it.")]
pub struct Audit {
    /// Output of `kafka-topics --describe`, a Compose or Strimzi file, files as for `sim autopsy`, a scenario, or -.
    #[arg(default_value = "-", conflicts_with = "bootstrap_server")]
    pub layout: String,
    /// A running cluster.
    #[command(flatten)]
    pub live: Live,
    /// The `min.insync.replicas` of all topics, if the table does not show it.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..), hide_short_help = true)]
    pub min_isr: Option<u16>,
    /// Output of `kafka-features describe`, unless it is beside the table. An upgraded cluster may have no ELR.
    #[arg(
        long,
        value_name = "FILE",
        conflicts_with = "bootstrap_server",
        hide_short_help = true
    )]
    pub features: Option<String>,
    /// Maximum number of faults in a row.
    #[arg(long, value_name = "N", default_value = "3", value_parser = clap::value_parser!(u16).range(1..=6), hide_short_help = true)]
    pub max_faults: u16,
    /// Kinds of faults to try in a row.
    #[arg(
        long,
        value_name = "KIND,..",
        value_enum,
        value_delimiter = ',',
        default_value = "stop,crash,power,wipe",
        hide_short_help = true
    )]
    pub faults: Vec<Failure>,
    /// Try changes of the topic as well, such as another min.insync.replicas.
    #[arg(long)]
    pub fixes: bool,
    /// Number of racks or zones, or the rack of each node.
    #[arg(long, value_name = "N|ID=RACK,..", value_delimiter = ',')]
    pub racks: Vec<RackWord>,
    /// JSON of `kafka-reassign-partitions`, to find the partitions that it puts at risk.
    #[arg(long, value_name = "FILE")]
    pub reassignment: Option<String>,
    /// The controllers that vote, or with ZooKeeper its servers, each with its rack. A table does not show them.
    #[arg(long, value_name = "ID[=RACK],..", value_delimiter = ',', value_parser = voter)]
    pub voters: Vec<(u32, Option<String>)>,
    /// The losses that give exit code 1 (default: any).
    #[arg(long, value_name = "CAUSE", value_enum)]
    pub fail_on: Option<FailOn>,
    /// Folder for traces (default: out).
    #[arg(long, value_name = "DIR", hide_short_help = true)]
    pub out: Option<String>,
}

fn voter(text: &str) -> Result<(u32, Option<String>), &'static str> {
    let (id, rack) = text
        .split_once('=')
        .map_or((text, None), |(id, rack)| (id, Some(rack.trim())));
    match (id.trim().parse(), rack) {
        (Err(_), _) => Err("the number of a voter, such as 101 or 101=a"),
        (Ok(_), Some("")) => Err("a rack after `=`"),
        (Ok(id), rack) => Ok((id, rack.map(str::to_owned))),
    }
}

/// The kinds of faults that `sim audit` tries.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum Failure {
    /// An operator stops the broker.
    Stop,
    /// The process ends.
    #[value(name = "crash", alias = "kill")]
    Kill,
    /// The machine loses power, and records that were not flushed.
    Power,
    /// The disk is lost.
    Wipe,
}

impl Audit {
    /// Returns the limits of the faults in a row.
    pub fn limits(&self) -> Limits {
        Limits {
            faults_max: usize::from(self.max_faults),
            kinds: self.kinds(),
        }
    }

    /// Returns the kinds to try, the mildest first.
    fn kinds(&self) -> Vec<FaultKind> {
        let kinds = [
            (Failure::Stop, FaultKind::Stop),
            (Failure::Kill, FaultKind::Kill),
            (Failure::Power, FaultKind::Power),
            (Failure::Wipe, FaultKind::Wipe),
        ];
        let chosen = kinds.into_iter().filter(|(failure, _)| self.faults.contains(failure));
        chosen.map(|(_, kind)| kind).collect()
    }
}

/// `sim lag`
#[derive(Args, Debug)]
#[command(after_long_help = "\
The input has several tables of `kafka-consumer-groups --describe`, one after the other in one or several files, or is a \
scenario with labels. The rules are those of Burrow \
(https://github.com/linkedin/Burrow/wiki/Consumer-Lag-Evaluation-Rules). A file may have up to 128 MiB, such as the tables of \
a day with 300 partitions, one a minute.

Examples:
  $ while sleep 60; do kafka-consumer-groups.sh --bootstrap-server HOST:PORT --describe --all-groups; done > lag.txt
  $ sim lag lag.txt
  $ sim lag noon.txt one-minute-later.txt
  $ sim lag 05-lag

The exit code is 1 if a consumer has stopped, stalls, or has gone back.")]
pub struct Lag {
    /// Files with tables in the order of time, a scenario, or - for standard input.
    #[arg(default_value = "-")]
    pub tables: Vec<String>,
    /// Time between two tables.
    #[arg(long, value_name = "TIME", default_value = "60s", value_parser = time)]
    pub every: TimeSpan,
}

fn time(text: &str) -> Result<TimeSpan, &'static str> {
    text.parse().map_err(|_| "a time such as 60s")
}

/// `sim whence`
#[derive(Args, Debug)]
#[command(after_long_help = "\
The tables are output of `kafka-topics --describe`. The cluster settles after each event: one or several brokers stop, lose \
power or start, or an operator elects leaders or moves partitions. Each sequence that is printed explains all rows of both tables.

Examples:
  $ sim whence before.txt after.txt

The exit code is 1 if no sequence does this, and 3 if the search reaches its limit before it has tried all of them.")]
pub struct Whence {
    /// The first table, or files of a cluster as for `sim autopsy`.
    pub before: String,
    /// The second table. Default for files of a cluster: the state at their end, after the state before their trouble.
    pub after: Option<String>,
    /// Maximum number of events.
    #[arg(long, value_name = "N", default_value = "4", value_parser = clap::value_parser!(u16).range(1..=8))]
    pub max_events: u16,
}
