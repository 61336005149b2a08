//! Reads how long the outages of a script have lasted, which `servers/Durations.java` measures.

use std::time::Duration;

use serde::Deserialize;
use serde_json::json;
use sim_tools::ids::NodeId;

use crate::Error;
use crate::cluster::simulation::Simulation;

/// The outages of one run. The first and the last duration are accurate to 10 ms.
#[derive(Clone, Debug, Default)]
pub struct Durations {
    /// The longest time in which a user's partition had no leader in the controller's metadata, or one that was down, paused
    /// or had not yet taken up its role. It is `None` if we cannot read the metadata of this release.
    pub without_leader: Option<Duration>,
    /// The longest time in which a producer had a record for a partition, and got no acknowledgement from that partition.
    /// It is `None` if the scenario's `clients` have written nothing.
    pub without_writes: Option<Duration>,
    /// The time from the script's last fault or repair until all replicas were in sync for good, if they ever were.
    pub until_in_sync: Option<Duration>,
    /// The active controller when the script began.
    pub first_controller: Option<NodeId>,
    /// The changes of controllers, leaders and ISRs, and the stalls of producers, each with its time in the script.
    pub timeline: Vec<(Duration, String)>,
}

/// A measurement that is under way.
pub(super) struct Stopwatch {
    simulation: Simulation,
    began: Duration,
    first_controller: Option<NodeId>,
    last_fault: Duration,
}

/// The response of the JVM, with the times of the cluster's clock.
#[derive(Deserialize)]
struct Measured {
    without_leader_ns: Option<u64>,
    without_writes_ns: Option<u64>,
    in_sync_since_ns: Option<u64>,
    timeline: Vec<(u64, String)>,
}

impl Stopwatch {
    /// Lets the JVM follow the roles of the servers. Call it before they start.
    pub(super) fn prepare(simulation: &Simulation) {
        simulation.order(&json!({"op": "prepare durations"}));
    }

    pub(super) fn start(simulation: &Simulation) -> Result<Self, Error> {
        simulation.order(&json!({"op": "begin durations"}));
        let controller = simulation.call(json!({"op": "controller"}))?;
        Ok(Self {
            simulation: simulation.clone(),
            began: simulation.now(),
            first_controller: controller.as_str().and_then(|id| id.parse().ok()).map(NodeId),
            last_fault: simulation.now(),
        })
    }

    /// Notes that the script has just caused or repaired a fault.
    pub(super) fn note_fault(&mut self) {
        self.last_fault = self.simulation.now();
    }

    pub(super) fn stop(self) -> Result<Durations, Error> {
        let response = self.simulation.call(json!({"op": "durations"}))?;
        let measured = Measured::deserialize(response).expect("the JVM has the same fields");

        let since = |start: Duration, ns: u64| Duration::from_nanos(ns).saturating_sub(start);
        let timeline = measured.timeline.into_iter();
        Ok(Durations {
            without_leader: measured.without_leader_ns.map(Duration::from_nanos),
            without_writes: measured.without_writes_ns.map(Duration::from_nanos),
            until_in_sync: measured.in_sync_since_ns.map(|ns| since(self.last_fault, ns)),
            first_controller: self.first_controller,
            timeline: timeline.map(|(ns, text)| (since(self.began, ns), text)).collect(),
        })
    }
}
