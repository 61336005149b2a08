//! The active controller: registrations, sessions, ISR changes, and elections. Each decision is a batch of metadata records. Kafka:
//! `ReplicationControlManager`, `ClusterControlManager`, `BrokerHeartbeatManager`.

use alloc::boxed::Box;
use alloc::vec::Vec;

use sim_core::{Arrival, Since, Span};

use crate::config::{Balance, Config, TimeModel};
use crate::decisions::isr::Candidate;
use crate::decisions::partition_change::{PartitionChangeBuilder, default_election, without};
use crate::decisions::reassignment::difference;
use crate::fact::{Fact, Moved};
use crate::levels::Levels;
use crate::message::upgrade::RegisterBroker;
use crate::message::{AlterPartition, Altered, Msg, Standing};
use crate::metadata::{
    Assignment, BrokerState, DirectoryRecord, LogRecord, PartitionChange, PartitionState, Record, Recovery,
    Registration,
};
use crate::rules::{Rules, Switch, UncleanShutdown};
use crate::state::kraft::Controller;
use crate::state::slots::{Slot, Value};
use crate::terms::ids::{BrokerEpoch, BrokerId, Brokers, Directory, Node, Partition, PartitionEpoch};
use crate::terms::{Choice, Code, Election, Moment, Timer};
use crate::{Context, Kafka};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// The single controller.
    pub struct ControllerSide() {
        controller: write Controller(),
    }
}

/// A batch of records under construction.
pub(crate) struct Batch {
    pub(crate) log: Vec<LogRecord>,
    records: Vec<Record>,
}

impl Batch {
    pub(crate) fn new() -> Self {
        Self {
            log: Vec::new(),
            records: Vec::new(),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.log.is_empty() && self.records.is_empty()
    }
}

/// Registers a broker with a new epoch (KIP-631, KIP-966). Kafka: `ClusterControlManager.registerBroker`.
pub fn on_register(
    at: ControllerSide<'_>,
    cx: &mut Context<'_>,
    id: BrokerId,
    epoch: BrokerEpoch,
    previous: Option<BrokerEpoch>,
    directory: Directory,
) {
    let release = cx.config().releases.of_broker(id);
    at.receive_registration(
        cx,
        id,
        RegisterBroker {
            epoch,
            previous,
            directory,
            release,
        },
    );
}

/// Handles a registration that has to support these levels.
pub(crate) fn register(
    mut at: ControllerSide<'_>,
    cx: &mut Context<'_>,
    id: BrokerId,
    request: RegisterBroker,
    levels: &Levels,
) {
    let RegisterBroker {
        epoch,
        previous,
        directory,
        release,
    } = request;
    let known = at.controller.cluster.broker(id).copied();
    let is_late = known.is_some_and(|known| known.epoch > epoch);
    if (is_late && !at.accepts_late_registration(cx)) || at.controller.cluster.is_unregistered(id, epoch) {
        return;
    }
    let same_life = known.is_some_and(|known| known.epoch == epoch);
    if !same_life && at.session_is_valid(cx, id, known) {
        return cx.reply(Node::Broker(id), Msg::DuplicateRegistration);
    }
    if !same_life {
        if at.refuses(cx, id, release, levels) {
            return;
        }
        // Without the last registration, the shutdown counts as unclean.
        let was_unregistered = at.controller.cluster.is_unregistered(id, BrokerEpoch(0));
        let mut batch = Batch::new();
        let handles_shutdown = at.rules(cx).unclean_shutdown() == UncleanShutdown::LeavesElr;
        let unclean = handles_shutdown
            && at.rules(cx).elr().is_on()
            && known.map_or(was_unregistered, |known| previous != Some(known.epoch));
        // Without ELR, a fenced broker can still be the last member of an ISR. Kafka: `handleBrokerShutdown`.
        if unclean {
            at.leave_all(cx, &mut batch, id, Leaving::Unclean);
        } else if known.is_some_and(|known| handles_shutdown || known.state != BrokerState::Fenced) {
            at.leave_all(cx, &mut batch, id, Leaving::Fenced);
        }
        batch.log.push(LogRecord::RegisterBroker(id, epoch));
        at.put(
            &mut batch,
            Record::Broker(
                id,
                Registration {
                    epoch,
                    state: BrokerState::Fenced,
                    directory,
                },
            ),
        );
        at.complete_registration(cx, &mut batch, id, release);
        at.controller.timers.cancel(Timer::Session(id));
        at.controller.departures.forget(id);
        cx.announce(Fact::Registered(id, epoch));
        if is_late {
            // The sender is dead. A running process reads these records like any others, and its epoch is stale from now on.
            return at.commit(cx, batch, None);
        }
        at.commit(cx, batch, Some(id));
    }
    // With a quorum, the broker receives its registration from the metadata log. Until it is committed, a new controller can revert it,
    // so the previous process still counts as silent.
    if !cx.config().has_quorum() {
        at.heard(cx, id);
        cx.send(Node::Broker(id), Msg::Snapshot(Box::new(at.controller.cluster.clone())));
    }
}

/// Sends the metadata to a broker that has just started, because a fetch of the metadata log needs no registration.
pub(crate) fn on_early_metadata_fetch(at: ControllerSide<'_>, cx: &mut Context<'_>, id: BrokerId) {
    if cx.config().publishes_early(id, &at.controller.cluster) {
        cx.send(Node::Broker(id), Msg::Snapshot(Box::new(at.controller.cluster.clone())));
    }
}

/// Handles the timeout of a broker session.
pub fn on_session_end(mut at: ControllerSide<'_>, cx: &mut Context<'_>, id: BrokerId) {
    at.controller.timers.cancel(Timer::Session(id));
    let Some(known) = at.controller.cluster.broker(id).copied() else {
        return;
    };
    let also = at.ending_with(cx, id);
    if !also.is_empty() {
        return at.fence_at_once(cx, id, &also);
    }
    let mut batch = Batch::new();
    match known.state {
        BrokerState::Unfenced | BrokerState::ShuttingDown | BrokerState::Controlling => at.fence(cx, &mut batch, id),
        // Writes a redundant second record. Since 4.0, the sessions of brokers that shut down cleanly also time out.
        BrokerState::Fenced => batch
            .log
            .push(LogRecord::BrokerChange(id, known.epoch, BrokerState::Fenced)),
    }
    at.commit(cx, batch, None);
}

/// Handles an ISR proposal by a partition leader (KIP-497, KIP-841, KIP-903). Kafka: `ReplicationControlManager.alterPartition`.
pub fn on_alter_partition(mut at: ControllerSide<'_>, cx: &mut Context<'_>, from: BrokerId, alter: &AlterPartition) {
    let result = at.alter(cx, from, alter);
    let altered = Altered {
        partition: alter.partition,
        to: alter.id(),
        result,
    };
    cx.reply(Node::Broker(from), Msg::Altered(Box::new(altered)));
}

/// Records the log directory of a replica, as its broker reports it. Kafka: `ReplicationControlManager.handleAssignReplicasToDirs`.
///
/// The change can elect a leader or complete a reassignment. It still sees the old directory, so the replica itself leads only after a
/// later change. A repeated report is ignored: the model's broker reports with all new metadata, and Kafka's does so once.
pub fn on_assign(
    mut at: ControllerSide<'_>,
    cx: &mut Context<'_>,
    id: BrokerId,
    epoch: BrokerEpoch,
    partition: Partition,
    directory: Directory,
) {
    let cluster = &at.controller.cluster;
    let Some((known, state)) = cluster.broker(id).zip(cluster.partition(partition)) else {
        return;
    };
    let (is_news, placed) = match cx.config().disks.directories {
        1 => (
            known.directory == directory && !cluster.is_placed(partition, id),
            Record::Placed(partition, id),
        ),
        _ => (
            state.replicas.contains(&id) && cluster.directory_of(partition, id) != Some(directory),
            Record::Directory(id, DirectoryRecord::Assigned(partition, directory)),
        ),
    };
    if known.epoch != epoch || !is_news {
        return;
    }
    let state = state.clone();
    let targets = PartitionTarget {
        election: Some(Election::Online),
        // Kafka up to 4.2 does not enable the ELR feature in this `PartitionChangeBuilder`.
        forgets_elr: !at.rules(cx).elr_kept_by_report().is_on(),
        ..PartitionTarget::default()
    };
    let mut batch = Batch::new();
    let sees_new_directory = at.rules(cx).report_elects().is_on();
    if sees_new_directory {
        at.put(&mut batch, placed.clone());
    }
    let change = at.change(cx, &mut batch, partition, targets);
    if change.is_empty() {
        batch.log.push(LogRecord::Directories(partition, id));
        at.put(&mut batch, Record::Partition(partition, change.merged(&state)));
    }
    if !sees_new_directory {
        at.put(&mut batch, placed);
    }
    at.remove_if_offline(cx, &mut batch, partition, id);
    at.commit(cx, batch, None);
}

/// Runs the periodic preferred leader election. Kafka: `ReplicationControlManager.maybeBalancePartitionLeaders`.
pub fn on_balance(mut at: ControllerSide<'_>, cx: &mut Context<'_>) {
    at.controller.timers.cancel(Timer::Balance);
    let mut batch = Batch::new();
    for partition in at.partitions_where(|_| true) {
        at.change(
            cx,
            &mut batch,
            partition,
            PartitionTarget {
                election: Some(Election::Preferred),
                ..PartitionTarget::default()
            },
        );
    }
    at.commit(cx, batch, None);
}

/// Reason for removing a broker from all its ISRs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Leaving {
    Fenced,
    ShuttingDown,
    Unclean,
    /// As `Fenced`, but the partitions with the broker in their ELR are looked at, too.
    Unregistered,
}

/// Targets of a partition change. Absent ones keep their value, or follow the default rules.
#[derive(Default)]
pub(super) struct PartitionTarget {
    pub(super) isr: Option<Brokers>,
    /// Broker that cannot become leader, regardless of its registration.
    pub(super) gone: Option<BrokerId>,
    /// Brokers that also lose their ELR membership.
    pub(super) unclean_shutdown: Brokers,
    pub(super) election: Option<Election>,
    pub(super) recovery: Option<Recovery>,
    /// New assignment, for a reassignment or its cancellation.
    pub(super) assignment: Option<Assignment>,
    /// How the leader is chosen if a cancelled reassignment leaves no replica in sync.
    pub(super) choice: Choice,
    /// Whether the change empties the ELR, and ignores the last known leader.
    pub(super) forgets_elr: bool,
}

impl ControllerSide<'_> {
    /// The rules of this controller's release under the finalized levels.
    pub(crate) fn rules<'c>(&self, cx: &Context<'c>) -> Rules<'c> {
        self.controller.cluster.controller_rules(cx.config())
    }

    /// Whether the registration of an earlier process can replace a newer one. Kafka cannot tell which of two incarnation ids is
    /// the newer, so only a session protects a registration (the finding `late-registration`).
    ///
    /// Differs from Kafka: with a quorum of controllers and in a migration, the controller ignores the registration of
    /// an earlier process of a broker. This hides `late-registration` there, which a single controller shows. Such a
    /// search with the fault `late` and two restarts is inconclusive.
    fn accepts_late_registration(&self, cx: &Context<'_>) -> bool {
        cx.config().has_single_controller() && !self.rules(cx).registration_order().is_on()
    }

    fn session_is_valid(&self, cx: &Context<'_>, id: BrokerId, known: Option<Registration>) -> bool {
        let Some(known) = known else { return false };
        let counts = self.rules(cx).fenced_sessions().is_on() || !known.is_fenced();
        counts && self.controller.timers.is_armed(Timer::Session(id))
    }

    /// Marks a broker as reachable, unless the message is overdue. An overdue message does not prove that the process is still running.
    pub(super) fn heard(&mut self, cx: &Context<'_>, id: BrokerId) {
        match cx.arrival() {
            Arrival::InOrder => self.controller.silent.heard(id),
            Arrival::Overdue => {}
        }
    }

    /// Restarts the session timeout of a broker, or cancels it if the controller keeps no session in this state.
    pub(super) fn touch(&mut self, cx: &mut Context<'_>, id: BrokerId, standing: Standing) {
        let remembered = match standing {
            Standing::Unfenced | Standing::ShuttingDown => true,
            Standing::Fenced | Standing::ShutDownNow => {
                self.rules(cx).fenced_sessions().is_on() && cx.config().pace == TimeModel::Clock
            }
            Standing::Stale => false,
        };
        if remembered {
            // Only fencing waits for the periodic check. A registration is accepted as soon as the session has expired.
            let is_fenced = matches!(standing, Standing::Fenced | Standing::ShutDownNow);
            let since = if is_fenced {
                Since::Now
            } else {
                until_looked_for(cx.config())
            };
            cx.arm(&mut self.controller.timers, Timer::Session(id), since);
        } else {
            self.controller.timers.cancel(Timer::Session(id));
        }
    }

    pub(super) fn set_state(&mut self, batch: &mut Batch, id: BrokerId, state: BrokerState) {
        let Some(known) = self.controller.cluster.broker(id).copied() else {
            return;
        };
        if state == BrokerState::Fenced {
            self.controller.departures.forget(id);
        }
        batch.log.push(LogRecord::BrokerChange(id, known.epoch, state));
        self.put(batch, Record::Broker(id, Registration { state, ..known }));
    }

    /// Unfences a broker, and elects leaders for partitions without one.
    pub(super) fn unfence(&mut self, cx: &mut Context<'_>, batch: &mut Batch, id: BrokerId) {
        self.set_state(batch, id, BrokerState::Unfenced);
        self.elect_for_leaderless(cx, batch);
    }

    /// Elects a leader for each partition without one, as far as the settings of its topic allow.
    pub(super) fn elect_for_leaderless(&mut self, cx: &mut Context<'_>, batch: &mut Batch) {
        for partition in self.partitions_where(|state| state.leader.is_none()) {
            self.change(cx, batch, partition, PartitionTarget::default());
        }
    }

    /// Removes a broker from all ISRs, and after an unclean shutdown also from all ELRs.
    pub(crate) fn leave_all(&mut self, cx: &mut Context<'_>, batch: &mut Batch, id: BrokerId, why: Leaving) {
        let eligible_too = why == Leaving::Unclean;
        let visits_elr = eligible_too || why == Leaving::Unregistered;
        for (partition, visits) in self.visits(id, visits_elr) {
            let isr = self
                .controller
                .cluster
                .partition(partition)
                .map(|state| without(&state.isr, id));
            let unclean_shutdown = if eligible_too {
                [id].into_iter().collect()
            } else {
                Brokers::new()
            };
            let change = self.change(
                cx,
                batch,
                partition,
                PartitionTarget {
                    isr,
                    gone: Some(id),
                    unclean_shutdown,
                    ..PartitionTarget::default()
                },
            );
            // Each visit starts from the state before the batch, so it writes the same record, which raises the epochs again.
            for _ in (1..visits).filter(|_| !change.is_empty()) {
                self.write_change(cx, batch, partition, change.clone());
            }
        }
    }

    /// Returns the partitions that the controller's indexes list for a broker, each with the number of its entries. Kafka:
    /// `BrokersToIsrs`, `BrokersToElrs`.
    fn visits(&self, id: BrokerId, with_elr: bool) -> Vec<(Partition, usize)> {
        let count = |(partition, state): (Partition, &PartitionState)| {
            let stale = self.controller.stale_elr_index.iter();
            let stale = stale.filter(|entry| **entry == (id, partition)).count();
            let in_elr_index = stale + usize::from(state.elr.contains(&id));
            let entries = usize::from(state.isr.contains(&id)) + if with_elr { in_elr_index } else { 0 };
            (entries > 0).then_some((partition, entries))
        };
        self.controller.cluster.partitions().filter_map(count).collect()
    }

    /// Fences a broker and removes it from all ISRs.
    pub(super) fn fence(&mut self, cx: &mut Context<'_>, batch: &mut Batch, id: BrokerId) {
        self.leave_all(cx, batch, id, Leaving::Fenced);
        self.set_state(batch, id, BrokerState::Fenced);
    }

    /// Returns other brokers whose sessions end in the same event. Before KAFKA-13173, one event could fence several brokers.
    fn ending_with(&self, cx: &mut Context<'_>, id: BrokerId) -> Brokers {
        if self.rules(cx).fence_one_at_a_time().is_on() {
            return Brokers::new();
        }
        let controller = &self.controller;
        let due = |other: &BrokerId| {
            let session = controller.timers.is_armed(Timer::Session(*other));
            *other != id && session && controller.silent.concern(*other) && controller.cluster.is_active(*other)
        };
        let others: Brokers = cx.config().broker_ids().filter(due).collect();
        if others.is_empty() || cx.choose("other sessions that are over end in the same event", 2) == 0 {
            Brokers::new()
        } else {
            others
        }
    }

    /// Fences several brokers, each based on the metadata before the event. Their records are combined only in the batch. Kafka before
    /// KAFKA-13173: `ReplicationControlManager.maybeFenceStaleBrokers`.
    fn fence_at_once(&mut self, cx: &mut Context<'_>, id: BrokerId, also: &[BrokerId]) {
        let before = self.controller.cluster.clone();
        let mut log = Vec::new();
        for expired in core::iter::once(&id).chain(also) {
            let mut alone = Batch::new();
            self.controller.cluster.clone_from(&before);
            self.controller.timers.cancel(Timer::Session(*expired));
            self.fence(cx, &mut alone, *expired);
            log.extend(alone.log);
        }
        self.controller.cluster = before;
        let mut batch = Batch::new();
        for record in log {
            match record {
                LogRecord::PartitionChange(partition, change) => self.write_change(cx, &mut batch, partition, change),
                LogRecord::BrokerChange(broker, _, state) => self.set_state(&mut batch, broker, state),
                other => panic!("fencing a broker writes no such record: {other:?}"),
            }
        }
        self.commit(cx, batch, None);
    }

    /// Writes and announces a change that is complete, so that no election follows.
    pub(crate) fn write_change(
        &mut self,
        cx: &mut Context<'_>,
        batch: &mut Batch,
        partition: Partition,
        change: PartitionChange,
    ) {
        let state = self.controller.cluster.partition(partition);
        let next = change.merged(state.expect("a partition that changes exists"));
        announce_decision(cx, partition, &next, Decision::default());
        batch.log.push(LogRecord::PartitionChange(partition, change));
        self.put(batch, Record::Partition(partition, next));
    }

    pub(super) fn partitions_where(&self, fits: impl Fn(&PartitionState) -> bool) -> Vec<Partition> {
        let all = self.controller.cluster.partitions();
        all.filter(|(_, state)| fits(state))
            .map(|(partition, _)| partition)
            .collect()
    }

    /// Builds a partition change, and writes and announces it unless it is empty.
    pub(super) fn change(
        &mut self,
        cx: &mut Context<'_>,
        batch: &mut Batch,
        partition: Partition,
        targets: PartitionTarget,
    ) -> PartitionChange {
        let Some(state) = self.controller.cluster.partition(partition).cloned() else {
            return PartitionChange::default();
        };
        let cluster = &self.controller.cluster;
        let features = self.rules(cx);
        let placed = |id: BrokerId| cluster.is_placed(partition, id) || !features.directories().is_on();
        let acceptable = |id: BrokerId| Some(id) != targets.gone && cluster.is_active(id) && placed(id);
        let proposed = targets.isr.iter().flatten().copied();
        let admitted: Brokers = proposed.filter(|id| !state.isr.contains(id)).collect();
        let without_last_known = targets.forgets_elr.then(|| PartitionState {
            last_known_elr: Brokers::new(),
            ..state.clone()
        });
        let change = PartitionChangeBuilder {
            state: without_last_known.as_ref().unwrap_or(&state),
            features,
            acceptable: &acceptable,
            target_isr: targets.isr.unwrap_or_else(|| state.isr.clone()),
            assignment: targets.assignment.unwrap_or_else(|| Assignment::of(&state)),
            unclean_shutdown: &targets.unclean_shutdown,
            election: targets
                .election
                .unwrap_or_else(|| default_election(cluster.unclean(cx.config(), partition))),
            min_isr: cluster.min_isr_of_topic(cx.config(), features, partition),
            recovery: targets.recovery,
        };
        let begun = (change.assignment.clone(), change.target_isr.clone());
        let (mut change, choice) = change.build();
        if targets.forgets_elr {
            (change.elr, change.last_known_elr) = ((!state.elr.is_empty()).then(Brokers::new), None);
        }
        if !change.is_empty() {
            let next = change.merged(&state);
            let decision = Decision {
                admitted,
                choice: choice.max(targets.choice),
                moved: moved(&begun, &next),
            };
            announce_decision(cx, partition, &next, decision);
            if next.leader.is_none() {
                self.note_leaderless(cx);
            }
            self.remove_from_elr_index(cx.config(), partition, &difference(&state.elr, &next.elr));
            batch.log.push(LogRecord::PartitionChange(partition, change.clone()));
            self.put(batch, Record::Partition(partition, next));
        }
        change
    }

    /// Commits the change of one partition as a batch of its own.
    pub(super) fn commit_change(
        &mut self,
        cx: &mut Context<'_>,
        partition: Partition,
        targets: PartitionTarget,
    ) -> PartitionChange {
        let mut batch = Batch::new();
        let change = self.change(cx, &mut batch, partition, targets);
        self.commit(cx, batch, None);
        change
    }

    /// Updates the stale entries of brokers that leave an ELR. `BrokersToElrs.remove` drops each entry of the partition, but shortens
    /// its array by only one, so the others become entries of partition 0.
    fn remove_from_elr_index(&mut self, config: &Config, partition: Partition, leaving: &[BrokerId]) {
        let index = &mut self.controller.stale_elr_index;
        for (id, listed) in index.iter_mut() {
            if *listed == partition && leaving.contains(id) {
                let mut of_topic = config.partitions_of(config.placed(partition).topic);
                *listed = of_topic.next().expect("the topic has this partition");
            }
        }
        index.sort_unstable();
    }

    pub(crate) fn put(&mut self, batch: &mut Batch, record: Record) {
        self.controller.cluster.apply(&record);
        batch.records.push(record);
    }

    /// Commits a batch, and sends its records to all brokers except `but`, which receives a snapshot instead.
    pub(crate) fn commit(&mut self, cx: &mut Context<'_>, batch: Batch, but: Option<BrokerId>) {
        for record in batch.log {
            cx.announce(Fact::Wrote(Box::new(record)));
        }
        if cx.config().has_quorum() {
            // The metadata log replicates the records: see `kraft::quorum`.
            if !batch.records.is_empty() {
                cx.send(cx.me(), Msg::Metadata(batch.records.into()));
            }
        } else if !batch.records.is_empty() {
            let records = Msg::Metadata(batch.records.into());
            for (id, _) in self.controller.cluster.brokers() {
                if Some(*id) != but {
                    cx.send(Node::Broker(*id), records.clone());
                }
            }
            // A broker needs no registration to fetch the metadata log.
            if let Some(versions) = self.controller.cluster.versions() {
                for id in versions.unregistered.keys() {
                    cx.send(Node::Broker(*id), records.clone());
                }
            }
        }
        self.watch_balance(cx);
        self.watch_unclean_recoveries(cx);
    }

    /// Schedules the periodic preferred leader election while a partition is led by another replica. It runs at fixed times, or up to 3.9
    /// one period after it was scheduled. Kafka: `QuorumController.registerElectPreferred`, `maybeScheduleNextBalancePartitionLeaders`.
    pub(crate) fn watch_balance(&mut self, cx: &mut Context<'_>) {
        let cluster = &self.controller.cluster;
        let is_imbalanced = |(_, state): (_, &PartitionState)| state.leader != state.replicas.first().copied();
        let balances = cx.config().balance == Balance::Automatic && cx.config().pace == TimeModel::Clock;
        if balances && cluster.partitions().any(is_imbalanced) {
            if !self.controller.timers.is_armed(Timer::Balance) {
                let since = match cx.config().controller_rules().periodic_tasks() {
                    Switch::On => Since::Beat(Moment::Active, cx.config().times.balance),
                    Switch::Off => Since::Now,
                };
                cx.arm(&mut self.controller.timers, Timer::Balance, since);
            }
        } else {
            self.controller.timers.cancel(Timer::Balance);
        }
    }

    fn alter(
        &mut self,
        cx: &mut Context<'_>,
        from: BrokerId,
        alter: &AlterPartition,
    ) -> Result<(Brokers, PartitionEpoch), Code> {
        let cluster = &self.controller.cluster;
        if cluster
            .broker(from)
            .is_none_or(|known| known.epoch != alter.broker_epoch)
        {
            return Err(Code::StaleBrokerEpoch);
        }
        let state = cluster.proposed(cx.config(), alter)?;
        check_epochs(self.rules(cx), state, from, alter)?;
        let isr: Brokers = alter.isr.iter().map(|(id, _)| *id).collect();
        let duplicates = (1..isr.len()).any(|at| isr[..at].contains(&isr[at]));
        let foreign = isr.iter().any(|id| !state.replicas.contains(id));
        if duplicates || foreign || !isr.contains(&from) {
            return Err(Code::InvalidRequest);
        }
        let recovering = (state.recovery, alter.recovery);
        if (alter.recovery == Recovery::Recovering && isr.len() > 1)
            || recovering == (Recovery::Recovered, Recovery::Recovering)
        {
            return Err(Code::InvalidRequest);
        }
        let candidates = alter.isr.iter().map(|(id, epoch)| Candidate {
            registration: cluster.broker(*id),
            broker_epoch: *epoch,
            progress: None,
        });
        for candidate in candidates {
            if !candidate.may_enter(self.rules(cx)) {
                return Err(Code::IneligibleReplica);
            }
        }
        // Kafka's `ineligibleReplicasForIsr` does not look at directories (the finding `offline-in-isr`).
        let is_offline = |id: &BrokerId| cluster.is_in_offline_directory(alter.partition, *id);
        if isr.iter().any(is_offline) && self.rules(cx).isr_online_directory().is_on() {
            return Err(Code::IneligibleReplica);
        }
        let targets = PartitionTarget {
            isr: Some(isr),
            recovery: Some(alter.recovery),
            ..PartitionTarget::default()
        };
        let change = self.commit_change(cx, alter.partition, targets);
        let state = self
            .controller
            .cluster
            .partition(alter.partition)
            .ok_or(Code::UnknownTopicOrPartition)?;
        match change.leader {
            Some(leader) if leader != Some(from) => Err(Code::NewLeaderElected),
            // Differs from Kafka: an ISR change that raises the leader epoch gets the error `NEW_LEADER_ELECTED`. Kafka
            // responds with the new epoch, and the leader ignores that response. In both cases the leader waits for new
            // metadata. It keeps its proposal pending until then (`Partition.handleAlterPartitionUpdate`,
            // `handleAlterPartitionError`).
            Some(_) | None if state.leader_epoch != alter.leader_epoch => Err(Code::NewLeaderElected),
            Some(_) | None => Ok((state.isr.clone(), state.partition_epoch)),
        }
    }
}

/// Returns when an expired session is detected. With a clock, the controller checks eight times per session timeout (4.0 and later).
/// Kafka: `QuorumController.maybeFenceStaleBrokerPeriodNs`.
///
/// Differs from Kafka: a broker whose session has expired can register again only after the controller's next check of
/// sessions. In Kafka it can do so immediately, up to an eighth of the timeout earlier. In a search, the check can
/// follow the expiry at once. That still hides a registration before the fencing, but
/// `ClusterControlManager.registerBroker` then removes the previous process from the ISRs itself, from 4.0 on.
pub(crate) fn until_looked_for(config: &Config) -> Since<Kafka> {
    if config.pace == TimeModel::Clock && config.controller_rules().periodic_tasks().is_on() {
        Since::Beat(Moment::Active, Span::from_us(config.times.session.as_us() / 8))
    } else {
        Since::Now
    }
}

fn check_epochs(rules: Rules<'_>, state: &PartitionState, from: BrokerId, alter: &AlterPartition) -> Result<(), Code> {
    let (leader_epoch, partition_epoch) = (alter.leader_epoch, alter.partition_epoch);
    if leader_epoch > state.leader_epoch || partition_epoch > state.partition_epoch {
        Err(Code::NotController)
    } else if leader_epoch < state.leader_epoch {
        Err(Code::FencedLeaderEpoch)
    } else if state.leader != Some(from) {
        Err(Code::InvalidRequest)
    } else if partition_epoch < state.partition_epoch && rules.isr_version().is_on() {
        Err(Code::InvalidUpdateVersion)
    } else {
        Ok(())
    }
}

/// Details of a decision that the resulting state does not show.
#[derive(Default)]
pub(super) struct Decision {
    admitted: Brokers,
    choice: Choice,
    moved: Option<Moved>,
}

/// Returns the completed or cancelled reassignment, if the change from this assignment and ISR ends one.
fn moved((assignment, isr): &(Assignment, Brokers), next: &PartitionState) -> Option<Moved> {
    let stayed = difference(isr, &assignment.adding);
    let has_ended = assignment.is_moving() && !Assignment::of(next).is_moving();
    has_ended.then_some(Moved {
        before: stayed.len() as u8,
        after: next.isr.len() as u8,
        replicas: next.replicas.len() as u8,
    })
}

pub(super) fn announce_decision(
    cx: &mut Context<'_>,
    partition: Partition,
    state: &PartitionState,
    decision: Decision,
) {
    let mut electable = state.isr.clone();
    electable.extend(state.elr.iter().copied());
    cx.announce(Fact::Decided {
        partition,
        leader: state.leader,
        epoch: state.leader_epoch,
        electable,
        admitted: decision.admitted,
        choice: decision.choice,
        moved: decision.moved,
    });
}
