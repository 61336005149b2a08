//! Finds the parts of the state that an action has changed.

use std::collections::BTreeMap;

use models::World;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Partition};
use models::world::authority;

use crate::steps::{self, LogState, SlotState};
use crate::stream::availability::{self, Writes};
use crate::stream::scope::Scope;
use crate::stream::step::{Change, ControlPlane, Decision, Log, Member, Party, RECORDS_MAX, State};
use crate::stream::{disks, tiers, versions};

/// The states that the stream has reported so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct States {
    slots: BTreeMap<Slot, SlotState>,
    partitions: BTreeMap<Partition, (Option<Decision>, Writes)>,
    control: Option<ControlPlane>,
    cuts: BTreeMap<Party, Vec<Party>>,
    quorum: Option<State>,
    /// The states of tiered storage and of upgrades, by node and partition.
    optional: BTreeMap<(Party, Option<Partition>), State>,
    /// The flaws of logs and the directories of brokers, from their first fault on.
    disks: BTreeMap<(Party, Option<Partition>), State>,
}

impl States {
    /// Returns the changes since the last call. Only these slots have been written.
    pub(crate) fn changes(&mut self, scope: Scope<'_, '_>, written: &[Slot]) -> Vec<Change> {
        let mut changes = Vec::new();
        for slot in written {
            match slot {
                Slot::Replica(_, partition) | Slot::Log(_, partition) if !scope.has(*partition) => {}
                Slot::Life(broker) | Slot::Replica(broker, _) | Slot::Log(broker, _) => {
                    changes.extend(self.of_slot(scope, *broker, *slot));
                }
                Slot::Links => self.of_links(scope, &mut changes),
                _ => {}
            }
        }
        let may_have_decided = |slot: &Slot| {
            let is_metadata = matches!(
                slot,
                Slot::Controller | Slot::ZooKeeper | Slot::Committed | Slot::MigrationStatus
            );
            is_metadata || matches!(slot, Slot::RaftManager(_) | Slot::ZkServer(_) | Slot::Links)
        };
        if !changes.is_empty() || written.iter().any(may_have_decided) {
            self.of_control_plane(scope, &mut changes);
        }
        self.of_optional(scope, written, &mut changes);
        self.of_disks(scope, written, &mut changes);
        changes
    }

    fn of_disks(&mut self, scope: Scope<'_, '_>, written: &[Slot], changes: &mut Vec<Change>) {
        for (key, state, is_healthy) in written.iter().filter_map(|slot| disks::of_slot(scope, *slot)) {
            if self.disks.get(&key).map_or(!is_healthy, |known| *known != state) {
                self.disks.insert(key.clone(), state.clone());
                changes.push(scope.change(key.0, key.1, state));
            }
        }
    }

    fn of_optional(&mut self, scope: Scope<'_, '_>, written: &[Slot], changes: &mut Vec<Change>) {
        let tiers = written.iter().filter_map(|slot| tiers::of_slot(scope, *slot));
        let tiers = tiers.map(|(node, partition, state)| (node, Some(partition), state));
        let versions = versions::of(scope.world).map(|now| (Party::Controller, None, State::Versions(now)));
        for (node, partition, state) in tiers.chain(versions) {
            if self.optional.insert((node.clone(), partition), state.clone()).as_ref() != Some(&state) {
                changes.push(scope.change(node, partition, state));
            }
        }
    }

    fn of_slot(&mut self, scope: Scope<'_, '_>, broker: BrokerId, slot: Slot) -> Option<Change> {
        let after = SlotState::of(scope.world.get(slot), RECORDS_MAX as u32)?;
        let state = match (self.slots.insert(slot, after.clone()), after) {
            (None, SlotState::Process(process)) => State::Process(process),
            (None, SlotState::Replica(replica)) => State::Replica(replica),
            (None, SlotState::Log(log)) => State::Log(log_since(scope, &LogState::default(), &log)),
            (Some(before), after) => match steps::Change::between(slot, before, after)? {
                steps::Change::Process { after, .. } => State::Process(after),
                steps::Change::Replica { after, .. } => State::Replica(after),
                steps::Change::Log { mut before, after, .. } => {
                    // The stream does not report the checkpoint file.
                    before.checkpoint = after.checkpoint;
                    if before == after {
                        return None;
                    }
                    State::Log(log_since(scope, &before, &after))
                }
            },
        };
        Some(scope.change(Party::Broker(broker), partition_of(slot), state))
    }

    fn of_links(&mut self, scope: Scope<'_, '_>, changes: &mut Vec<Change>) {
        let Value::Links(links) = scope.world.get(Slot::Links) else {
            return;
        };
        let mut cuts: BTreeMap<Party, Vec<Party>> = self.cuts.keys().map(|from| (from.clone(), Vec::new())).collect();
        for (from, to) in links.cut() {
            let (others, to) = (cuts.entry(scope.party(*from)).or_default(), scope.party(*to));
            if !others.contains(&to) {
                others.push(to);
            }
        }
        let changed = cuts.iter().filter(|(from, others)| self.cuts.get(from) != Some(others));
        changes.extend(changed.map(|(from, others)| scope.change(from.clone(), None, State::CutFrom(others.clone()))));
        self.cuts = cuts;
    }

    fn of_control_plane(&mut self, scope: Scope<'_, '_>, changes: &mut Vec<Change>) {
        let mut report = |partition: Option<Partition>, state: State| {
            changes.push(scope.change(Party::Controller, partition, state));
        };
        let quorum = crate::stream::quorum::of(scope.world).map(State::Quorum);
        if let Some(state) = quorum.filter(|state| self.quorum.as_ref() != Some(state)) {
            report(None, self.quorum.insert(state).clone());
        }
        let control = control_plane(scope.world);
        if self.control.as_ref() != Some(&control) {
            self.control = Some(control.clone());
            report(None, State::Control(control));
        }
        for partition in scope.partitions {
            let decision = decision(scope.world, *partition);
            let writes = availability::writes(scope.world, *partition);
            let before = self.partitions.insert(*partition, (decision.clone(), writes));
            if before.as_ref().is_none_or(|(before, _)| *before != decision) {
                report(Some(*partition), State::Decision(decision));
            }
            if before.is_none_or(|(_, before)| before != writes) {
                report(Some(*partition), State::Writes(writes));
            }
        }
    }
}

fn partition_of(slot: Slot) -> Option<Partition> {
    match slot {
        Slot::Replica(_, partition) | Slot::Log(_, partition) => Some(partition),
        _ => None,
    }
}

pub(crate) fn log_since(scope: Scope<'_, '_>, before: &LogState, after: &LogState) -> Log {
    let appended = after.records_since(before).iter();
    Log {
        start: after.start,
        end: after.end,
        high_watermark: after.high_watermark,
        flushed: after.flushed,
        appended: appended.map(|stored| scope.record(stored)).collect(),
    }
}

pub(crate) fn decision(world: &World<'_>, partition: Partition) -> Option<Decision> {
    let (config, metadata) = (world.config(), authority(world));
    let state = metadata.partition(partition)?;
    Some(Decision {
        leader: state.leader,
        leader_epoch: state.leader_epoch,
        replicas: state.replicas.to_vec(),
        isr: state.isr.to_vec(),
        elr: state.elr.to_vec(),
        min_isr: metadata.min_isr(
            config,
            metadata.controller_rules(config),
            partition,
            Some(state.replicas.len()),
        ),
    })
}

pub(crate) fn control_plane(world: &World<'_>) -> ControlPlane {
    let config = world.config();
    let mut active = match config.has_zookeeper().then(|| world.get(Slot::ZooKeeper)) {
        // The claim of a KRaft controller outlasts its process.
        Some(Value::ZooKeeper(tree)) => tree
            .controller
            .filter(|id| !config.is_migration_controller(*id))
            .map(|id| id.0),
        Some(_) | None => None,
    };
    let mut members = Vec::new();
    let mut newest_epoch = None;
    for (member, id) in config.quorum.iter().flat_map(|roster| roster.controllers()) {
        let is_up = availability::is_working(world, member);
        members.push(Member { id: id.0, is_up });
        // A leader that was cut off may not have learned of its successor yet.
        if let Value::RaftManager(manager) = world.get(Slot::RaftManager(member))
            && is_up
            && manager.member.leads()
            && Some(manager.member.epoch()) > newest_epoch
        {
            (active, newest_epoch) = (Some(id.0), Some(manager.member.epoch()));
        }
    }
    let kraft = versions::kraft_controller(world);
    ControlPlane {
        has_zookeeper: config.has_zookeeper(),
        is_migrated: kraft.is_some(),
        active: kraft.or(active),
        has_majority: availability::has_majority(world),
        members,
        live: config.broker_ids().filter(|id| authority(world).is_live(*id)).collect(),
    }
}
