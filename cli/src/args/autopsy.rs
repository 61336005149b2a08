//! Arguments of `sim autopsy`.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;

use clap::Args;

use crate::args::live::Live;

/// `sim autopsy`
#[derive(Args, Debug)]
#[command(after_long_help = "\
Give any of these, in any mixture and under any name: the folder __cluster_metadata-0 of a controller or its dump, server.log, \
state-change.log, controller.log, checkpoint files, and the outputs of `kafka-topics --describe` and `kafka-metadata-quorum`. \
Files may be gzipped, or in zip and tar archives. Keep the files of each broker in a folder of its own.

Examples:
  $ sim autopsy example-outage
  $ sim autopsy describe.txt
  sim autopsy incident/ --save saved --anonymous
  sim autopsy /var/lib/kafka/data/__cluster_metadata-0 --watch --metrics 9404

`example-outage` names the built-in files of an outage on Kafka 4.4.0, which the command then writes to the folder out.

The metadata log is in metadata.log.dir, or else in the first of log.dirs. It also contains ACLs and credentials, so share \
only the report and the folder of --save.

More files make the report more exact. meta.properties shows a replaced disk. replication-offset-checkpoint and \
leader-epoch-checkpoint show how far the log of a crashed broker reaches at least, and its last segment, or the \
`kafka-dump-log` output of that segment, shows the exact end. Leave the files of a partition in the folder of that partition. \
The logs of the controllers and their copies of the metadata log show which voters are down, and which has the longest log.

The exit code is 1 if a partition or the quorum is in trouble, and 3 if the files show no problem but cannot rule one out. \
The verdict `healthy` needs a current metadata log, both logs of each broker, and tool output that shows a working quorum. \
Tool output alone can give `healthy-now`, which says nothing about the past.

--watch can warn of the bugs moved-elr, min-isr and replaced-target before they do harm, because those begin with a \
decision of the controller. It cannot warn of a bug inside a broker.")]
pub struct Autopsy {
    /// Files, folders or archives of one cluster, or - for standard input.
    #[arg(required_unless_present = "bootstrap_server", value_name = "FILE")]
    pub paths: Vec<PathBuf>,
    /// A running cluster.
    #[command(flatten)]
    pub live: Live,
    /// Print all partitions and all advice, not only the first 20 lines of each part.
    #[arg(long, conflicts_with = "watch")]
    pub all: bool,
    /// Hide the names of topics and files. The output never has names of hosts.
    #[arg(long)]
    pub anonymous: bool,
    /// Write the incident to this folder, as scenarios and as a trace.
    #[arg(long, value_name = "DIR", conflicts_with = "watch")]
    pub save: Option<String>,
    /// Partition to save, such as orders-0. Default: the one in the worst trouble.
    #[arg(long, value_name = "NAME", requires = "save", hide_short_help = true)]
    pub partition: Option<String>,
    /// Follow a growing metadata log, and print a line for each new danger.
    #[arg(long, conflicts_with = "bootstrap_server")]
    pub watch: bool,
    /// Serve Prometheus metrics at this port of 127.0.0.1, or at this address.
    #[arg(long, value_name = "[ADDRESS:]PORT", requires = "watch", value_parser = address, hide_short_help = true)]
    pub metrics: Option<SocketAddr>,
}

fn address(text: &str) -> Result<SocketAddr, &'static str> {
    let local = text.parse::<u16>().map(|port| (Ipv4Addr::LOCALHOST, port).into());
    local
        .or_else(|_| text.parse())
        .map_err(|_| "a port such as 9404, or an address such as 0.0.0.0:9404")
}
