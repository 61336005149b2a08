//! Simulates the failure of a node or a site on a cluster with one partition and with all voters of the real control plane.

use std::collections::BTreeSet;

use models::World;
use models::state::slots::Value;
use sim_cluster::play::Played;
use sim_cluster::view::{Seen, View};
use sim_formats::build::Refusal;
use sim_formats::scenario::event::{Disk, Event, StopKind};
use sim_formats::scenario::schema::{Control, NodeId, Scenario};

use super::faults::FaultKind;
use super::trial::{Availability, FaultSpacing, Plan, Trial, TrialResult, settle, start, stop};
use super::voters::Voters;

/// The racks of the simulated cluster: the site with the fault, the voters that were down before, and the rest.
const HIT: &str = "hit";
const DOWN: &str = "down";
const REST: &str = "rest";

/// Something that happens to all processes of a site.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum SiteFault {
    Ends(FaultKind),
    /// Its processes run, but have no link to the others.
    CutOff,
}

/// A node or a site, as one partition sees it.
pub(super) struct Site<'s> {
    /// Its brokers with an in-sync replica.
    pub(super) brokers: Vec<u32>,
    /// The ids of its running voters.
    pub(super) own_voters: &'s [u32],
    pub(super) voters: &'s Voters,
}

impl Site<'_> {
    /// Simulates the fault. Afterwards the voters return, and then the brokers in this order.
    pub(super) fn run(&self, trial: &Trial<'_>, fault: SiteFault, returning: &[u32]) -> Result<TrialResult, Refusal> {
        let mut scenario = trial.scenario(&Plan {
            faults: Vec::new(),
            pace: FaultSpacing::Together,
            returning: Vec::new(),
        });
        let separate = self.add_voters(trial, &mut scenario);
        let faults = self.faults(trial, &scenario, fault);
        scenario.script.extend(faults);
        scenario.script.push(settle(Some("after".to_owned())));
        if fault != SiteFault::CutOff && self.voters.survives(self.own_voters.len()) {
            let in_sync = trial.condition.in_sync - self.brokers.len();
            scenario
                .script
                .extend(trial.write(in_sync, "after-the-fault".to_owned()));
        }
        scenario.script.push(run(".heal"));
        scenario.script.extend(separate);
        for broker in returning {
            if fault != SiteFault::CutOff || !self.brokers.contains(broker) {
                scenario.script.extend([start(*broker, Disk::Kept), settle(None)]);
            }
        }
        TrialResult::of(&scenario, |played, values| self.stage(trial, fault, played, values))
    }

    /// Replaces the ideal control plane. Returns the events that start the voters again that are not brokers here.
    fn add_voters(&self, trial: &Trial<'_>, scenario: &mut Scenario) -> Vec<Event> {
        for id in &scenario.brokers {
            let rack = if self.brokers.contains(&id.0) { HIT } else { REST };
            scenario.racks.insert(*id, rack.to_owned());
        }
        // The voters get other numbers here, and the commands call them by these.
        scenario.deployment.clear();
        // The first controller and the last ZooKeeper server lead at the start, and the failure of the leader is the worst case.
        let mut voters: Vec<_> = self.voters.all.iter().collect();
        voters.sort_by_key(|voter| self.own_voters.contains(&voter.id) == self.voters.is_zookeeper);
        let mut unused = (1..).map(NodeId).filter(|id| !trial.condition.replicas.contains(&id.0));
        let (mut controllers, mut starts) = (Vec::new(), Vec::new());
        for (number, voter) in (1..).zip(voters) {
            let rack = match (voter.is_down, self.own_voters.contains(&voter.id)) {
                (true, _) => DOWN,
                (false, true) => HIT,
                (false, false) => REST,
            };
            if self.voters.is_zookeeper {
                scenario.zookeeper_racks.insert(number, rack.to_owned());
                starts.extend((rack != REST).then(|| run(&format!("docker start zookeeper{number}"))));
            } else if voter.is_broker && trial.condition.live().contains(&voter.id) {
                controllers.push(NodeId(voter.id));
            } else {
                // For this partition, a combined node without an in-sync replica is only a controller.
                let id = unused.next().expect("there are more ids than nodes");
                controllers.push(id);
                scenario.racks.insert(id, rack.to_owned());
                starts.extend((rack != REST).then(|| start(id.0, Disk::Kept)));
            }
        }
        match &mut scenario.control {
            Control::ZooKeeper { ensemble, .. } => *ensemble = self.voters.all.len() as u32,
            control => *control = Control::Kraft { controllers },
        }
        starts.push(settle(None));
        starts
    }

    fn faults(&self, trial: &Trial<'_>, scenario: &Scenario, fault: SiteFault) -> Vec<Event> {
        let mut script = Vec::new();
        if self.voters.all.iter().any(|voter| voter.is_down) {
            script.extend([run(&format!("docker kill {DOWN}")), settle(None)]);
        }
        if fault == SiteFault::Ends(FaultKind::Stop) {
            // An operator stops the plain brokers first, because a controlled shutdown needs the quorum.
            let votes = |id: u32| matches!(&scenario.control, Control::Kraft { controllers } if controllers.contains(&NodeId(id)));
            let own = trial.condition.live().iter().filter(|id| self.brokers.contains(id));
            let plain = own.filter(|id| !votes(**id));
            script.extend(plain.flat_map(|id| [stop(*id, StopKind::Clean), settle(None)]));
        }
        let program = match fault {
            SiteFault::Ends(FaultKind::Stop) => "docker stop",
            SiteFault::Ends(FaultKind::Kill | FaultKind::Wipe) => "docker kill",
            SiteFault::Ends(FaultKind::Power) => ".power",
            SiteFault::CutOff => ".cut",
        };
        script.push(run(&format!("{program} {HIT}")));
        script
    }

    /// Judges the committed metadata. Without a majority it is frozen, and may list brokers that the leader cannot reach.
    fn stage(&self, trial: &Trial<'_>, fault: SiteFault, played: &Played, values: &[Value]) -> Availability {
        let mut world = World::new(&played.built.config);
        world.set_values(values.to_vec());
        let view = View::new(&played.built, &world, Seen::ByController);
        let state = view.partitions().next().map(|(_, state)| state);
        let leader = state.and_then(|state| state.leader).map(|id| id.0);
        let own = self.own_voters.len();
        // Only the side with the majority serves. If neither has one, the leader continues on its side.
        let serves_inside = fault == SiteFault::CutOff
            && !self.voters.survives(own)
            && (self.voters.is_majority(own) || leader.is_some_and(|id| self.brokers.contains(&id)));
        let live = trial.condition.live().iter().copied();
        let reachable: BTreeSet<u32> = live.filter(|id| self.brokers.contains(id) == serves_inside).collect();
        let isr = state.map_or(&[][..], |state| &state.isr);
        let has_leader = leader.is_some_and(|id| reachable.contains(&id));
        let is_complete = isr.iter().all(|id| reachable.contains(&id.0));
        Availability {
            has_leader,
            accepts_writes: has_leader && is_complete && trial.accepts_writes(isr.len()),
        }
    }
}

fn run(command: &str) -> Event {
    Event::Run {
        command: command.to_owned(),
        at: None,
    }
}
