//! The voters of a cluster's control plane, and where they run.

use std::collections::{BTreeMap, BTreeSet};

use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::ids::NodeId;
use sim_tools::tools::view::TopicView;

/// A KRaft controller with a vote, or a ZooKeeper server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Voter {
    /// The node id, or the number of the server.
    pub id: u32,
    /// Whether the same process is a broker.
    pub is_broker: bool,
    /// Its rack, if the input shows it.
    pub rack: Option<String>,
    /// Whether it is down before any fault.
    pub is_down: bool,
}

/// All voters of a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Voters {
    /// True for ZooKeeper servers.
    pub is_zookeeper: bool,
    pub all: Vec<Voter>,
}

impl Voters {
    /// Returns the voters of a scenario. `racks` has the racks of brokers and controllers.
    pub fn of(scenario: &Scenario, racks: &BTreeMap<u32, String>) -> Self {
        let ids = match &scenario.control {
            Control::Kraft { controllers: ids } | Control::KraftCombined { nodes: ids } => ids,
            Control::ZooKeeper { ensemble, .. } => {
                let server = |id| Voter {
                    id,
                    is_broker: false,
                    rack: scenario.zookeeper_racks.get(&id).cloned(),
                    is_down: false,
                };
                let all = (1..=*ensemble).map(server).collect();
                return Self {
                    is_zookeeper: true,
                    all,
                };
            }
        };
        let (initial, state) = (&scenario.initial_controllers, &scenario.state);
        let voter = |id: &NodeId| Voter {
            id: id.0,
            is_broker: scenario.brokers.contains(id),
            rack: racks.get(&id.0).cloned(),
            is_down: state.down.contains(id) || state.stopped.contains(id),
        };
        let all = if initial.is_empty() { ids } else { initial }
            .iter()
            .map(voter)
            .collect();
        Self {
            is_zookeeper: false,
            all,
        }
    }

    /// Returns the voters that a user names, each with its rack or without. A controller with the id of a broker is that broker.
    ///
    /// A broker of a table counts as down if it has replicas and none of them is in sync.
    ///
    /// # Errors
    /// If a voter is named twice, or has another rack in `racks`.
    pub fn named(
        base: &Scenario,
        named: &[(u32, Option<String>)],
        topics: &[TopicView],
        racks: &BTreeMap<u32, String>,
    ) -> Result<Self, String> {
        let is_zookeeper = matches!(base.control, Control::ZooKeeper { .. });
        let partitions = || topics.iter().flat_map(|topic| &topic.partitions);
        let brokers: BTreeSet<u32> = partitions().flat_map(|one| &one.replicas).map(|id| id.0).collect();
        let led = partitions().filter(|one| one.leader.is_some());
        let serving: BTreeSet<u32> = led.flat_map(|one| &one.isr).map(|id| id.0).collect();
        let mut all: Vec<Voter> = Vec::new();
        for (id, rack) in named {
            let known = racks.get(id).filter(|_| !is_zookeeper);
            if all.iter().any(|voter| voter.id == *id) {
                return Err(format!("voter {id} is named twice"));
            }
            if let Some((rack, known)) = rack.as_ref().zip(known).filter(|(rack, known)| rack != known) {
                return Err(format!("voter {id} is in two racks, {known} and {rack}"));
            }
            let is_broker = !is_zookeeper && brokers.contains(id);
            all.push(Voter {
                id: *id,
                is_broker,
                rack: rack.as_ref().or(known).cloned(),
                is_down: is_broker && !serving.contains(id),
            });
        }
        Ok(Self { is_zookeeper, all })
    }

    /// Returns the voters that run before any fault.
    pub(crate) fn running(&self) -> impl Iterator<Item = &Voter> {
        self.all.iter().filter(|voter| !voter.is_down)
    }

    /// Returns true if so many voters are a majority.
    pub(crate) fn is_majority(&self, count: usize) -> bool {
        2 * count > self.all.len()
    }

    /// Returns true if a majority is left after so many running voters have failed.
    pub fn survives(&self, failed: usize) -> bool {
        self.is_majority(self.running().count().saturating_sub(failed))
    }

    /// Returns the word for one voter that is not a broker.
    pub(crate) fn noun(&self) -> &'static str {
        if self.is_zookeeper {
            "ZooKeeper server"
        } else {
            "controller"
        }
    }

    /// Returns the running voters without a rack.
    pub fn unplaced(&self) -> Vec<u32> {
        let unplaced = self.running().filter(|voter| voter.rack.is_none());
        unplaced.map(|voter| voter.id).collect()
    }
}
