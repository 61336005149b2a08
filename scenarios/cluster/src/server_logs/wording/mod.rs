//! The lines of each event. They follow real logs of Kafka 3.9 and 4.4; those of groups and of other releases are not recorded.

mod brokers;
mod groups;
mod kraft;
mod replicas;
mod server;
mod writer;
mod zookeeper;

use sim_tools::command::logs::LogName;

use crate::server_logs::event::{Entry, Event};
pub use writer::Deployment;
use writer::Writer;

/// Returns the lines of an entry in one file, or in all.
pub(crate) fn lines(entry: &Entry, cluster: &Deployment<'_>, file: Option<LogName>) -> Vec<String> {
    let mut writer = Writer {
        cluster,
        node: entry.node,
        time: entry.time,
        file,
        lines: Vec::new(),
    };
    match &entry.event {
        Event::Broker(event) => writer.broker(event),
        Event::Replica(partition, event) => writer.replica(*partition, event),
        Event::Kraft(event) => writer.kraft(event),
        Event::ZooKeeper(epoch, event) => writer.zookeeper(*epoch, event),
        Event::Server(event) => writer.server(event),
        Event::Group(home, name, event) => writer.group(*home, name, event),
    }
    writer.lines
}
