//! The inputs of a simulated cluster. A server and the replay of its session apply them in the same way.

use models::message::Relayed;
use models::state::slots::Value;
use models::terms::ids::{BrokerId, Partition, RecordId};
use serde::{Deserialize, Serialize};
use sim_cluster::Cluster;
use sim_cluster::admin::Admin;
use sim_cluster::external::ExternalRequest;
use sim_core::{Digest, Instant, Span};
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::output::ToolOutput;

use crate::judge::history::Event;

/// A change of a cluster from outside.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Input {
    /// A read, or in format 1 also a write.
    Relay(BrokerId, Partition, Relayed),
    /// A write, or a request to a coordinator.
    Request(BrokerId, Partition, Box<ExternalRequest>),
    /// The time of day of the clients in microseconds.
    Clock(u64),
    /// A broker gives a producer without transactions its id.
    ProducerId(BrokerId),
    Admin(Admin),
    /// A single command in the words of the shell.
    Command(String),
    /// Only the time has passed.
    Time,
    /// An event in the history of a client. It changes nothing in the cluster.
    Client(Box<Event>),
    /// The [`digest`] that the cluster has at this point.
    Digest(String),
    /// The server has ended the session.
    End,
}

impl Input {
    /// Returns the partition, the first record and the number of records of a write.
    pub(crate) fn written(&self) -> Option<(Partition, RecordId, u32)> {
        match self {
            Self::Relay(_, partition, Relayed::Produce { first, count, .. }) => Some((*partition, *first, *count)),
            Self::Request(_, partition, request) => match &**request {
                ExternalRequest::Produce(batch, _) => Some((*partition, batch.first, batch.count)),
                _ => None,
            },
            _ => None,
        }
    }

    pub(crate) fn command(&self) -> Option<&String> {
        if let Self::Command(text) = self {
            Some(text)
        } else {
            None
        }
    }
}

/// The blocks of producer ids that each cluster at the same ports has.
const PRODUCER_BLOCKS: u32 = 10_000;

/// Lets a cluster serve the groups and the producers of real clients. `generation` counts the earlier clusters at its ports.
pub(crate) fn serve_clients(cluster: &mut Cluster<'static>, generation: u64) {
    cluster.serve_external_clients((generation as u32).wrapping_mul(PRODUCER_BLOCKS));
}

pub(crate) fn set_clock(cluster: &mut Cluster<'static>, time_us: u64) {
    cluster.set_client_clock(Instant::ZERO + Span::from_us(time_us));
}

/// Lets the coordinators follow a command at once, so that the order of steps does not depend on the pauses between inputs.
pub(crate) fn finish_command(cluster: &mut Cluster<'static>) {
    cluster.wait(Span::ZERO);
}

/// Returns a digest of the leaders, the ISRs and the ends of all logs.
pub(crate) fn digest(cluster: &Cluster<'static>) -> String {
    let mut numbers: Vec<u32> = Vec::new();
    for (_, state) in models::world::authority(cluster.world()).partitions() {
        numbers.push(state.leader_epoch.0);
        numbers.extend(state.leader.iter().chain(&state.isr).map(|id| id.0));
    }
    for value in cluster.world().values() {
        if let Value::Log(log) = value {
            let last = log.batches().last().and_then(|batch| batch.records.last());
            numbers.extend([
                log.start().0,
                log.high_watermark().0,
                log.end().0,
                last.map_or(0, |last| last.0),
            ]);
        }
    }
    let bytes: Vec<u8> = numbers.into_iter().flat_map(u32::to_le_bytes).collect();
    format!("{:016x}", Digest::of_bytes(&bytes).0)
}

/// Opens the cluster of a scenario with a relay. Returns it with the first id for records of real clients.
pub(crate) fn open_cluster(scenario: &Scenario, seed: u64) -> Result<(Cluster<'static>, RecordId), String> {
    let mut cluster = Cluster::owning(scenario.clone(), seed).map_err(|problem| problem.message.to_string())?;
    let first = cluster.admit_outside().ok_or("the scenario has no relay")?;
    Ok((cluster, first))
}

/// Executes a single command of the shell.
pub(crate) fn execute(cluster: &mut Cluster<'static>, text: &str) -> Result<ToolOutput, String> {
    cluster.execute(&text.parse()?).map_err(|why| why.0)
}
