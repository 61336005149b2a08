//! The inputs of a simulated cluster. A server and the replay of its session apply them in the same way.

use models::message::Relayed;
use models::terms::ids::{BrokerId, Partition, RecordId};
use serde::{Deserialize, Serialize};
use sim_cluster::Cluster;
use sim_cluster::admin::Admin;
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::ToolOutput;

/// A change of a cluster from outside.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Input {
    /// The request of a client for one partition.
    Relay(BrokerId, Partition, Relayed),
    Admin(Admin),
    /// A single command in the words of the shell.
    Command(String),
    /// Only the time has passed.
    Time,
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
