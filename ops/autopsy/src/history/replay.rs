//! Applies the batches of the metadata log to a history, and has each change of a partition judged.

use std::collections::BTreeSet;

use models::metadata::{BrokerState, PartitionState, Recovery};
use models::rules::defects::{MIN_ISR, MOVED_ELR, REPLACED_TARGET};
use models::terms::ids::BrokerId;
use models::terms::{Choice, UncleanElection};
use sim_tools::ids::TopicId;

use super::{
    Broker, Change, ElectionRisk, EmptyLogCause, Finding, History, Partition, PartitionEntry, Reason, RetentionChange,
    Source, Step, Stop, empty_state,
};
use crate::bounded::push_latest;
use crate::judge::{self, DecisionCheck, DecisionContext, Input};
use crate::record::{Batch, DirectoryId, Epochs, PartitionRecord, Record};
use crate::time::Time;

/// Gaps that are kept.
const GAPS_MAX: usize = 4;
/// Changes of the controller, and deletions of topics, that are kept.
const EVENTS_MAX: usize = 64;
/// A batch with this many records may be a part of one decision, whose record of the broker follows in another batch.
const RECORDS_OF_SPLIT: usize = 1000;

/// The place of a record in the log, and the brokers that its batch concerns.
#[derive(Default)]
pub(super) struct Context {
    pub time: Time,
    /// `None` in a snapshot or a log of a controller.
    pub record: Option<i64>,
    leaving: BTreeSet<BrokerId>,
    registering: BTreeSet<BrokerId>,
    unfenced: BTreeSet<BrokerId>,
    is_split: bool,
    /// The brokers that have lost a leadership because they left.
    deposed: BTreeSet<BrokerId>,
}

impl Context {
    pub(crate) fn at(time: Time) -> Self {
        Self {
            time,
            ..Self::default()
        }
    }
}

impl History {
    /// Applies the next batch of the log.
    pub(crate) fn replay(&mut self, batch: Batch) {
        let log = &mut self.log;
        if batch.end <= log.next {
            return;
        }
        if log.start.is_none() {
            (log.start, log.is_whole) = (Some((batch.first, batch.time)), true);
        }
        let has_gap = batch.first > log.next;
        if has_gap {
            log.is_whole = false;
            if log.gaps.len() < GAPS_MAX {
                log.gaps.push((log.next, batch.first));
            }
        }
        if batch.epoch > log.epoch && log.epoch > 0 {
            push_latest(&mut self.failovers, batch.time, EVENTS_MAX);
        }
        let from = std::mem::replace(&mut log.next, batch.end);
        (log.epoch, log.last) = (log.epoch.max(batch.epoch), log.last.max(batch.time));
        // The end of a transaction may be in the gap.
        let mut committed = log.transaction.take_if(|_| has_gap).unwrap_or_default();
        for (offset, record) in batch.records.into_iter().filter(|(offset, _)| *offset >= from) {
            match (&record, &mut log.transaction) {
                (Record::BeginTransaction, _) => log.transaction = Some(Vec::new()),
                (Record::EndTransaction, _) => committed.extend(log.transaction.take().unwrap_or_default()),
                (Record::AbortTransaction, _) => log.transaction = None,
                (_, Some(open)) => open.push((offset, record)),
                (_, None) => committed.push((offset, record)),
            }
        }
        let mut context = Context::at(batch.time);
        context.is_split = committed.len() >= RECORDS_OF_SPLIT;
        for (_, record) in &committed {
            context.leaving.extend(record.leaving());
            if let Record::Unfence(id) = record {
                context.unfenced.insert(*id);
            } else if let Record::Register(register) = record {
                context.registering.insert(register.id);
            }
        }
        for (offset, record) in &committed {
            context.record = Some(*offset);
            self.apply(record, &mut context);
        }
    }

    pub(crate) fn begin_snapshot(&mut self) {
        self.defaults = super::Settings::default();
        for topic in self.topics.values_mut() {
            (topic.is_stale, topic.settings) = (true, super::Settings::default());
        }
    }

    /// Applies a batch of a snapshot.
    pub(crate) fn load(&mut self, batch: Batch, time: Time) {
        for (_, record) in &batch.records {
            self.apply(record, &mut Context::at(time));
        }
    }

    pub(crate) fn end_snapshot(&mut self, end: Option<i64>, time: Time) {
        self.topics.retain(|_, topic| !topic.is_stale);
        self.names
            .retain(|id, name| self.topics.get(name).is_some_and(|topic| topic.id == Some(*id)));
        let log = &mut self.log;
        (log.next, log.transaction) = (end.unwrap_or(log.next), None);
        log.start.get_or_insert((log.next, time));
        (log.last, log.is_whole) = (log.last.max(time), true);
    }

    pub(super) fn apply(&mut self, record: &Record, context: &mut Context) {
        match record {
            Record::Register(register) => {
                self.release.of_broker = register.level_max.or(self.release.of_broker);
                let broker = self
                    .brokers
                    .entry(register.id)
                    .or_insert(Broker::new(BrokerState::Fenced));
                broker.apply(context.time, record, false);
                if broker.changes.last() == Some(&(context.time, Change::NewDisk)) {
                    self.mark_new_disk(register.id);
                }
            }
            Record::Unfence(id) => {
                let broker = self.brokers.entry(*id).or_insert(Broker::new(BrokerState::Fenced));
                broker.apply(context.time, record, false);
            }
            Record::Unregister(id) | Record::Fence(id) | Record::ShutDown(id) | Record::Directories(id, _) => {
                let broker = self.brokers.entry(*id).or_insert(Broker::new(BrokerState::Unfenced));
                broker.apply(context.time, record, context.deposed.contains(id));
            }
            Record::Controller(level) => self.release.of_controller = Some(*level),
            Record::Feature(name, level) => self.release.observe_feature(name, *level),
            Record::Topic(name, id) => self.add_topic(name, *id, context),
            Record::RemoveTopic(id) => self.remove_topic(*id, context),
            Record::Config { topic, name, value } => match topic {
                Some(topic) => self.configure(topic, name, value.as_deref(), context),
                None => self.defaults.set(name, value.as_deref()),
            },
            Record::BeginTransaction | Record::EndTransaction | Record::AbortTransaction => {}
            Record::ClearElr(topic) => self.clear_elr(topic.as_deref(), context),
            Record::Partition(record) => match record.epochs {
                Some(epochs) => self.apply_partition_record(record, epochs, context),
                None => self.change(record, context),
            },
        }
    }

    fn add_topic(&mut self, name: &str, id: TopicId, context: &Context) {
        self.names.insert(id, name.to_owned());
        let topic = self.topic(name);
        if topic.id.replace(id).is_some_and(|old| old != id) {
            topic.partitions.clear();
        }
        topic.is_stale = false;
        topic.created = context.record.map(|_| context.time).or(topic.created);
    }

    fn remove_topic(&mut self, id: TopicId, context: &Context) {
        self.removals.add_deleted(id);
        let name = self.names.remove(&id).unwrap_or_default();
        if self.topics.get(&name).is_some_and(|topic| topic.id == Some(id)) {
            let deletion = (context.time, self.label(&name));
            push_latest(&mut self.removals.topics, deletion, EVENTS_MAX);
            self.topics.remove(&name);
        }
    }

    fn configure(&mut self, topic: &str, name: &str, value: Option<&str>, context: &Context) {
        let topic = self.topic(topic);
        topic.settings.set(name, value);
        topic.classify(name, value);
        let is_change = context.record.is_some() && topic.created != Some(context.time);
        if let Some(value) = value.filter(|_| is_change && RetentionChange::is_about(name)) {
            topic.retention = Some(RetentionChange {
                time: context.time,
                name: name.to_owned(),
                value: value.to_owned(),
            });
        }
    }

    /// Compares the directory ids on the disks of brokers that are down with those of their registrations.
    pub(crate) fn compare_directories(&mut self) {
        let mut replaced = Vec::new();
        for (id, process) in &self.processes {
            let on_disk = &process.directories;
            let Some(broker) = self.brokers.get(id).filter(|broker| !broker.directories.is_empty()) else {
                continue;
            };
            let is_down = self.is_down_or_unknown(*id);
            if !is_down || on_disk.iter().all(|directory| broker.directories.contains(directory)) {
                continue;
            }
            let has_all = on_disk.len() >= broker.directories.len();
            let is_replaced = |directory: &DirectoryId| has_all && !on_disk.contains(directory);
            let are_all_replaced = broker.directories.iter().all(is_replaced);
            replaced.extend(are_all_replaced.then_some(*id));
            for partition in self.topics.values_mut().flat_map(|topic| topic.partitions.values_mut()) {
                let directory = partition.directory(*id).filter(|directory| directory.is_real());
                let is_replica = partition.state().is_some_and(|state| state.replicas.contains(id));
                if is_replica && directory.as_ref().map_or(are_all_replaced, is_replaced) {
                    partition.mark(*id, EmptyLogCause::NewDisk);
                }
            }
        }
        for id in replaced {
            self.processes.entry(id).or_default().has_new_disk = true;
        }
    }

    fn mark_new_disk(&mut self, id: BrokerId) {
        let online = &self.brokers[&id].directories;
        for partition in self.topics.values_mut().flat_map(|topic| topic.partitions.values_mut()) {
            let is_replica = partition.state().is_some_and(|state| state.replicas.contains(&id));
            let is_kept = match partition.directory(id).filter(|directory| directory.is_real()) {
                Some(directory) => online.contains(&directory),
                None => online.len() > 1,
            };
            if is_replica && !is_kept {
                partition.mark(id, EmptyLogCause::NewDisk);
            }
        }
    }

    /// Kafka: `ReplicationControlManager.replay(ClearElrRecord)`.
    fn clear_elr(&mut self, of: Option<&str>, context: &Context) {
        let topics = self
            .topics
            .iter_mut()
            .filter(|(name, _)| of.is_none_or(|of| of == *name));
        let partitions = topics.flat_map(|(_, topic)| {
            let min_isr = topic.settings.or(self.defaults).min_isr;
            topic.partitions.values_mut().map(move |partition| (partition, min_isr))
        });
        for (partition, min_isr) in partitions {
            // The log of a controller can have later states already.
            if context.record.is_none() && partition.steps.last().is_some_and(|step| step.time > context.time) {
                continue;
            }
            let has_elr = |state: &&PartitionState| !state.elr.is_empty() || !state.last_known_elr.is_empty();
            let Some(before) = partition.state().filter(has_elr).cloned() else {
                continue;
            };
            let mut after = before.clone();
            after.elr.clear();
            after.last_known_elr.clear();
            let mut step = Step::new(
                context.time,
                after.clone(),
                partition.epochs.next(false),
                Reason::ElrCleared,
            );
            // With the switch `elr_leaderless`, the model's controller keeps the ELR of such a partition.
            step.is_wrong = before.leader.is_none();
            (step.record, step.min_isr) = (context.record, min_isr);
            if step.is_wrong {
                self.log.wrong += 1;
                partition.find(Finding {
                    time: context.time,
                    record: context.record,
                    defect: Some(MIN_ISR.name),
                    expected: Some(before.clone()),
                    before,
                    after,
                });
            }
            partition.push(step);
        }
    }

    /// Returns a partition. A log without its beginning has only the ids of topics, which then stand for their names.
    fn partition_by_id(&mut self, record: &PartitionRecord) -> &mut Partition {
        let name = self
            .names
            .entry(record.topic)
            .or_insert_with(|| record.topic.to_string())
            .clone();
        let topic = self.topic(&name);
        topic.id = Some(record.topic);
        topic.partitions.entry(record.index).or_default()
    }

    /// Applies a `PartitionRecord`.
    fn apply_partition_record(&mut self, record: &PartitionRecord, epochs: Epochs, context: &Context) {
        self.partition_by_id(record);
        let min_isr = self.entry(record).settings().min_isr;
        let partition = self.partition_by_id(record);
        if partition.source == Source::Fragment {
            (partition.steps, partition.source) = (Vec::new(), Source::Metadata);
        }
        partition.directories = record.directories.clone().unwrap_or_default();
        if partition.steps.is_empty() || partition.epochs.leader != epochs.leader {
            partition.covered_after = Some(epochs.leader);
        }
        let state = judge::merged(&record.change, &empty_state());
        if partition.state().is_some_and(|known| judge::is_same(known, &state))
            && partition.epochs.leader == epochs.leader
        {
            partition.epochs = epochs;
            return;
        }
        let reason = if context.record.is_some() {
            Reason::Created
        } else {
            Reason::First
        };
        let mut step = Step::new(context.time, state, epochs, reason);
        (step.record, step.min_isr) = (context.record, min_isr);
        step.doubt = (step.state.recovery == Recovery::Recovering).then_some(ElectionRisk::Unclean);
        partition.push(step);
    }

    /// Applies a `PartitionChangeRecord`.
    fn change(&mut self, record: &PartitionRecord, context: &mut Context) {
        let partition = self.partition_by_id(record);
        if partition.steps.is_empty() {
            partition.source = Source::Fragment;
        }
        let entry = self.entry(record);
        let before = entry.partition.state().cloned().unwrap_or_else(empty_state);
        let mut after = judge::merged(&record.change, &before);
        if entry.partition.source == Source::Fragment {
            complete_fragment(
                &mut after,
                entry.partition.steps.is_empty() && record.change.leader.is_none(),
            );
        }
        let epochs = entry.partition.epochs.next(record.change.leader.is_some());
        let mut step = Step::new(context.time, after, epochs, Reason::Unknown);
        (step.record, step.min_isr) = (context.record, entry.settings().min_isr);
        let is_judged = self.log.is_whole && context.record.is_some();
        let finding = entry.judge(&before, &mut step, context).filter(|_| is_judged);
        step.is_wrong = finding.is_some();
        if let Reason::Input(Input::Leave(id)) = step.reason
            && before.leader == Some(id)
        {
            context.deposed.insert(id);
        }
        let moves = entry.directory_changes(record, &step.state);
        self.log.judged += u64::from(is_judged);
        self.log.wrong += u64::from(step.is_wrong);
        let partition = self.partition_by_id(record);
        for (id, is_new_disk) in moves {
            match is_new_disk {
                true => partition.mark(id, EmptyLogCause::NewDisk),
                false if before.isr[..] == [id] => partition.moved = Some((id, context.time)),
                false => {}
            }
        }
        if let Some(directories) = &record.directories {
            partition.directories.clone_from(directories);
        }
        finding.into_iter().for_each(|finding| partition.find(finding));
        let is_same = step.state == before && record.change.leader.is_none();
        if is_same && !partition.steps.is_empty() {
            partition.epochs = epochs;
        } else {
            partition.push(step);
        }
    }

    fn entry(&self, record: &PartitionRecord) -> PartitionEntry<'_> {
        let entry = self.entry_of(&self.names[&record.topic], record.index);
        entry.expect("`partition_by_id` has added it")
    }
}

/// Completes a state of which the log has only changes. Each broker that a change names is a replica.
fn complete_fragment(state: &mut PartitionState, lacks_leader: bool) {
    if lacks_leader {
        state.leader = state.isr.first().copied();
    }
    for id in state.isr.iter().chain(&state.elr).chain(&state.leader) {
        if !state.replicas.contains(id) {
            state.replicas.push(*id);
        }
    }
}

impl Epochs {
    /// Returns the epochs after a change.
    pub(super) fn next(self, is_election: bool) -> Self {
        Self {
            leader: self.leader.saturating_add(u32::from(is_election)),
            partition: self.partition.saturating_add(1),
        }
    }
}

impl PartitionEntry<'_> {
    /// Gives a step its reason and its doubt. Returns a finding if no rule allows it, or if it has a known defect.
    fn judge(&self, before: &PartitionState, step: &mut Step, context: &Context) -> Option<Finding> {
        let after = &step.state;
        let is_leaving = |id: BrokerId| context.leaving.contains(&id) || !self.is_acceptable(id);
        let mut inputs = judge::inputs(before, after, is_leaving, |id| {
            context.is_split || context.registering.contains(&id)
        });
        inputs.extend(
            before
                .isr
                .iter()
                .filter(|_| context.is_split)
                .map(|id| Input::Leave(*id)),
        );
        let check = self.with_decision_context(before, |context| self.check_decision(context, &inputs, after));
        let finding = |defect, expected| Finding {
            time: step.time,
            record: step.record,
            defect,
            before: before.clone(),
            after: after.clone(),
            expected,
        };
        let Some(DecisionCheck { input, choice, defect }) = check else {
            let is_outsider = |id: BrokerId| !before.isr.contains(&id) && !before.elr.contains(&id);
            let is_unclean = if self.history.log.is_whole {
                after.leader.is_some_and(is_outsider)
            } else {
                (before.recovery, after.recovery) == (Recovery::Recovered, Recovery::Recovering)
            };
            let found = finding(
                self.with_decision_context(before, |context| context.fitting_defect(&inputs, after)),
                None,
            );
            step.doubt = is_unclean.then_some(ElectionRisk::Unclean);
            return Some(found);
        };
        let features = self.history.release.rules().features;
        let is_endless = judge::never_completes(after, &features) && !judge::never_completes(before, &features);
        let found = match defect {
            _ if is_endless => Some(finding(Some(REPLACED_TARGET.name), None)),
            // A stale member of the ELR is reported once, when it gets there.
            Some((defect, _))
                if defect == MOVED_ELR.name && before.elr.iter().any(|id| !before.replicas.contains(id)) =>
            {
                None
            }
            Some((defect, expected)) => Some(finding(Some(defect), expected)),
            None => None,
        };
        let elected = after.leader.filter(|_| after.leader != before.leader);
        let is_by_setting = elected.is_some_and(|id| context.unfenced.contains(&id)) || input != Input::Force;
        step.doubt = match choice {
            Choice::Unclean if is_by_setting => Some(ElectionRisk::UncleanBySetting),
            Choice::Unclean => Some(ElectionRisk::UncleanByCommand),
            Choice::LastKnown | Choice::BestLog => Some(ElectionRisk::Restarted),
            Choice::Clean if before.leader.is_none() && !features.elr.is_on() => elected
                .filter(|id| self.is_back_from_crash(*id))
                .map(|_| ElectionRisk::Restarted),
            Choice::Clean => None,
        };
        step.reason = Reason::Input(input);
        found
    }

    /// Judges under the rules of the release. Falls back on the settings and releases that the files do not rule out.
    fn check_decision(
        &self,
        decision_context: DecisionContext<'_>,
        inputs: &[Input],
        after: &PartitionState,
    ) -> Option<DecisionCheck> {
        // The configuration file of the controller can allow unclean elections.
        let is_set = self.topic.settings.unclean.or(self.history.defaults.unclean).is_some();
        let allowed = DecisionContext {
            unclean: if is_set {
                decision_context.unclean
            } else {
                UncleanElection::Allowed
            },
            ..decision_context
        };
        let release = &self.history.release;
        let of_other_release = || {
            let under = |preset| {
                DecisionContext {
                    rules: &release.rules_of(preset),
                    ..allowed
                }
                .judge(inputs, after)
            };
            release.others().find_map(under)
        };
        decision_context
            .judge(inputs, after)
            .or_else(|| allowed.judge(inputs, after))
            .or_else(of_other_release)
    }

    fn is_back_from_crash(&self, id: BrokerId) -> bool {
        let stop = self.history.brokers.get(&id).and_then(Broker::last_stop);
        matches!(stop, Some((_, Stop::Crash | Stop::Unknown)))
    }

    /// Returns the replicas that a record moves to another directory, each with whether its log stays behind.
    fn directory_changes(&self, record: &PartitionRecord, after: &PartitionState) -> Vec<(BrokerId, bool)> {
        let new = after.replicas.iter().zip(record.directories.iter().flatten());
        let change = |(id, new): (&BrokerId, &DirectoryId)| {
            let old = self
                .partition
                .directory(*id)
                .filter(|old| old != new && new.is_real())?;
            let broker = self.history.brokers.get(id)?;
            // A broker reports the directories of a new disk even before it has registered again.
            let is_new_disk = old.is_real() && !broker.has_online(old) || !broker.has_online(*new);
            (is_new_disk || old.is_real()).then_some((*id, is_new_disk))
        };
        new.filter_map(change).collect()
    }
}
