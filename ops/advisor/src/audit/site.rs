//! Simulates the failure of a node or a site on a cluster with one partition and with all voters of the real control plane.

use std::collections::BTreeSet;

use models::state::slots::Value;
use sim_cluster::play::Played;
use sim_cluster::view::{Seen, View};
use sim_formats::build::Refusal;
use sim_formats::scenario::event::{Disk, Event, StopKind};
use sim_formats::scenario::schema::{Acks, Control, Scenario};
use sim_tools::ids::NodeId;

use super::faults::FaultKind;
use super::trial::{Availability, Trial, TrialResult, settle, start, stop, world_at};
use super::voters::Voters;

/// The racks of the simulated cluster: the site with the fault, one that was cut off from it, the voters that were down, and the rest.
const HIT: &str = "hit";
const APART: &str = "apart";
const DOWN: &str = "down";
const REST: &str = "rest";

/// Something that happens to all processes of a site.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum SiteFault {
    Ends(FaultKind),
    /// Its processes run, but have no link to the others.
    CutOff,
}

/// A node or a site, as one partition sees it.
#[derive(Clone, Default)]
pub(crate) struct Site<'s> {
    /// Its brokers with an in-sync replica.
    pub(crate) brokers: Vec<u32>,
    /// The ids of its running voters.
    pub(crate) own_voters: Vec<u32>,
    /// Without them, the trial has a controller that never fails.
    pub(crate) voters: Option<&'s Voters>,
    /// The brokers and voters of another site, which loses its link to this one before the fault.
    pub(crate) apart: Vec<u32>,
    pub(crate) apart_voters: Vec<u32>,
    /// The followers that lose their link to the leader before the fault, one after the other.
    pub(crate) lagging: Vec<u32>,
}

impl Site<'_> {
    /// Whether the other voters have a majority.
    pub(crate) fn leaves_majority(&self) -> bool {
        self.voters.is_none_or(|voters| voters.survives(self.own_voters.len()))
    }

    /// Returns the number of its voters, and how many of them have a replica.
    pub(crate) fn voter_counts(&self) -> (usize, usize) {
        let running = self.voters.into_iter().flat_map(Voters::running);
        let with_replica = running.filter(|voter| voter.is_broker && self.brokers.contains(&voter.id));
        (self.own_voters.len(), with_replica.count())
    }

    /// Simulates the fault. Afterwards the voters return, and then the brokers in this order.
    pub(crate) fn run(&self, trial: &Trial<'_>, fault: SiteFault, returning: &[u32]) -> Result<TrialResult, Refusal> {
        let cuts = self.cuts(trial).len();
        TrialResult::of(&self.scenario(trial, fault, returning), |played, index, values| {
            if index < cuts {
                self.stage_after_cut(trial, played, values)
            } else {
                self.stage(trial, fault, played, values)
            }
        })
    }

    pub(crate) fn scenario(&self, trial: &Trial<'_>, fault: SiteFault, returning: &[u32]) -> Scenario {
        let mut scenario = trial.undisturbed();
        for id in &scenario.brokers {
            scenario
                .racks
                .insert(*id, rack(id.0, &self.brokers, &self.apart).to_owned());
        }
        let separate = self.voters.map(|voters| self.add_voters(voters, trial, &mut scenario));
        let faults = self.faults(trial, &scenario, fault);
        scenario.script.extend(faults);
        scenario.script.push(settle(Some("after".to_owned())));
        if fault != SiteFault::CutOff && self.leaves_majority() && self.cuts(trial).is_empty() {
            let in_sync = trial.condition.in_sync - self.brokers.len();
            scenario
                .script
                .extend(trial.write(in_sync, "after-the-fault".to_owned()));
        }
        scenario.script.push(run(".heal"));
        scenario.script.extend(separate.into_iter().flatten());
        for broker in returning {
            let disk = match fault {
                SiteFault::CutOff if self.brokers.contains(broker) => continue,
                SiteFault::Ends(FaultKind::Wipe) if self.brokers.contains(broker) => Disk::Wiped,
                SiteFault::CutOff | SiteFault::Ends(_) => Disk::Kept,
            };
            scenario.script.extend([start(*broker, disk), settle(None)]);
        }
        scenario
    }

    /// Returns the cuts before the fault, each with the number of replicas that the leader still reaches.
    fn cuts(&self, trial: &Trial<'_>) -> Vec<(Event, usize)> {
        let condition = trial.condition;
        if !self.apart.is_empty() {
            return vec![(
                run(&format!(".cut {HIT} {APART}")),
                condition.in_sync - self.apart.len(),
            )];
        }
        let cuts = self.lagging.iter().map(|id| cut(condition.replicas[0], *id));
        cuts.zip((1..condition.in_sync).rev()).collect()
    }

    /// Replaces the ideal control plane. Returns the events that start the voters again that are not brokers here.
    fn add_voters(&self, quorum: &Voters, trial: &Trial<'_>, scenario: &mut Scenario) -> Vec<Event> {
        // The voters get other numbers here, and the commands call them by these.
        scenario.deployment.clear();
        // The first controller and the last ZooKeeper server lead at the start, and the failure of the leader is the worst case.
        let mut voters: Vec<_> = quorum.all.iter().collect();
        voters.sort_by_key(|voter| self.own_voters.contains(&voter.id) == quorum.is_zookeeper);
        let mut unused = (1..).map(NodeId).filter(|id| !trial.condition.replicas.contains(&id.0));
        let (mut controllers, mut starts) = (Vec::new(), Vec::new());
        for (number, voter) in (1..).zip(voters) {
            let rack = if voter.is_down {
                DOWN
            } else {
                rack(voter.id, &self.own_voters, &self.apart_voters)
            };
            let fails = [HIT, DOWN].contains(&rack);
            if quorum.is_zookeeper {
                scenario.zookeeper_racks.insert(number, rack.to_owned());
                starts.extend(fails.then(|| run(&format!("docker start zookeeper{number}"))));
            } else if voter.is_broker && trial.condition.live().contains(&voter.id) {
                controllers.push(NodeId(voter.id));
            } else {
                // For this partition, a combined node without an in-sync replica is only a controller.
                let id = unused.next().expect("there are more ids than nodes");
                controllers.push(id);
                scenario.racks.insert(id, rack.to_owned());
                starts.extend(fails.then(|| start(id.0, Disk::Kept)));
            }
        }
        match &mut scenario.control {
            Control::ZooKeeper { ensemble, .. } => *ensemble = quorum.all.len() as u32,
            control => *control = Control::Kraft { controllers },
        }
        starts.push(settle(None));
        starts
    }

    fn faults(&self, trial: &Trial<'_>, scenario: &Scenario, fault: SiteFault) -> Vec<Event> {
        let mut script = Vec::new();
        if self
            .voters
            .iter()
            .flat_map(|voters| &voters.all)
            .any(|voter| voter.is_down)
        {
            script.extend([run(&format!("docker kill {DOWN}")), settle(None)]);
        }
        for (cut, in_sync) in self.cuts(trial) {
            // A follower that has all records does not lag, so the first write makes the ISR shrink, and may time out meanwhile.
            // Below `min.insync.replicas`, only a write without `acks=all` does that, and none with `acks=0` counts as lost.
            let acks = if trial.accepts_writes(in_sync + 1) {
                Acks::All
            } else {
                Acks::None
            };
            let stalled = trial.produce(format!("stalled-{in_sync}"), acks);
            script.extend([cut, stalled, settle(Some(format!("cut-{in_sync}")))]);
            script.extend(trial.write(in_sync, format!("on-{in_sync}-replicas")));
        }
        let mut ends = Vec::new();
        if fault == SiteFault::Ends(FaultKind::Stop) {
            // An operator stops the plain brokers first, because a controlled shutdown needs the quorum.
            let votes = |id: u32| matches!(&scenario.control, Control::Kraft { controllers } if controllers.contains(&NodeId(id)));
            let own = trial.condition.live().iter().filter(|id| self.brokers.contains(id));
            let plain = own.filter(|id| !votes(**id));
            ends.extend(plain.flat_map(|id| [stop(*id, StopKind::Clean), settle(None)]));
        }
        let program = match fault {
            SiteFault::Ends(FaultKind::Stop) => "docker stop",
            SiteFault::Ends(FaultKind::Kill | FaultKind::Wipe) => "docker kill",
            SiteFault::Ends(FaultKind::Power) => ".power",
            SiteFault::CutOff => ".cut",
        };
        ends.push(run(&format!("{program} {HIT}")));
        script.extend(trial.during_write(ends));
        script
    }

    /// A leader that cannot reach its controller keeps the followers behind the cut in its ISR, and waits for them.
    fn stage_after_cut(&self, trial: &Trial<'_>, played: &Played, values: &[Value]) -> Availability {
        let world = world_at(played, values);
        let view = View::new(&played.built, &world, Seen::ByController);
        let is_stalled = view.partitions().any(|(_, state)| {
            state.leader.is_some_and(|id| self.brokers.contains(&id.0))
                && state.isr.iter().any(|id| self.apart.contains(&id.0))
        });
        let stage = trial.stage(played, values);
        Availability {
            accepts_writes: stage.accepts_writes && !is_stalled,
            ..stage
        }
    }

    /// Judges the committed metadata. Without a majority it is frozen, and may list brokers that the leader cannot reach.
    fn stage(&self, trial: &Trial<'_>, fault: SiteFault, played: &Played, values: &[Value]) -> Availability {
        let world = world_at(played, values);
        let view = View::new(&played.built, &world, Seen::ByController);
        let state = view.partitions().next().map(|(_, state)| state);
        let leader = state.and_then(|state| state.leader).map(|id| id.0);
        let own = self.own_voters.len();
        // Only the side with the majority serves. If neither has one, the leader continues on its side.
        let serves_inside = fault == SiteFault::CutOff
            && !self.leaves_majority()
            && (self.voters.is_some_and(|voters| voters.is_majority(own))
                || leader.is_some_and(|id| self.brokers.contains(&id)));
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

fn rack(id: u32, hit: &[u32], apart: &[u32]) -> &'static str {
    if hit.contains(&id) {
        HIT
    } else if apart.contains(&id) {
        APART
    } else {
        REST
    }
}

pub(crate) fn cut(one: u32, other: u32) -> Event {
    Event::Cut {
        between: (NodeId(one), NodeId(other)),
        at: None,
    }
}

pub(crate) fn run(command: &str) -> Event {
    Event::Run {
        command: command.to_owned(),
        at: None,
    }
}
