//! Commands of operators: topics, settings, partitions, elections, and reassignments. Kafka: `ReplicationControlManager`,
//! `ConfigurationControlManager`.

use alloc::vec::Vec;

use super::ControllerSide;
use super::controller::{Batch, Decision, PartitionTarget, announce_decision};
use crate::Context;
use crate::config::{Creation, Placement, TimeModel};
use crate::control::command_result;
use crate::decisions::partition_change::default_election;
use crate::decisions::placement::{self, Origin};
use crate::decisions::zk_election;
use crate::fact::Fact;
use crate::message::Command;
use crate::metadata::{Assignment, BrokerState, LogRecord, PartitionState, Record};
use crate::terms::ids::{BrokerId, Brokers, Partition, TopicIndex};
use crate::terms::{Choice, Code, Election, TopicSettings, UncleanElection};

/// Executes an operator's command, and announces the result.
pub fn on_command(mut at: ControllerSide<'_>, cx: &mut Context<'_>, command: &Command) {
    let result = match command {
        Command::CreateTopic(topic) => at.create_topic(cx, *topic),
        Command::AlterTopic(topic, settings) => at.alter_topic(cx, *topic, *settings),
        Command::SetMinIsr { topic, values } => at.set_min_isr(cx, *topic, values),
        Command::Elect(partition, election) => at.elect(cx, *partition, *election),
        Command::Reassign(partition, target) => at.reassign(cx, *partition, target),
        Command::CancelReassignment(partition) => at.cancel_reassignment(cx, *partition),
        Command::AddPartitions(topic, count) => at.add_partitions(cx, *topic, *count),
        Command::DeleteTopic(topic) => at.delete_topic(cx, *topic),
        Command::Upgrade(command) => at.on_upgrade_command(cx, command),
        Command::Restore(states) => at.restore(cx, states),
        // The voter list of a single controller is fixed. A quorum handles these commands before this point.
        Command::AddController(_) | Command::RemoveController(_) => Err(Code::UnsupportedVersion),
        // A broker with a replica handles these commands.
        Command::DeleteRecords(..) | Command::MoveLog(_) | Command::Log(..) | Command::Tier(..) => {
            Err(Code::InvalidRequest)
        }
        Command::SendNext
        | Command::Send { .. }
        | Command::Write(_)
        | Command::Migration(_)
        | Command::Poll
        | Command::Refresh
        | Command::Relay(..) => Err(Code::InvalidRequest),
    };
    command_result::announce(cx, command, result);
}

impl ControllerSide<'_> {
    /// Writes the states of partitions at the start of a run.
    fn restore(&mut self, cx: &mut Context<'_>, states: &[(Partition, PartitionState)]) -> Result<(), Code> {
        let mut batch = Batch::new();
        for (partition, state) in states {
            announce_decision(cx, *partition, state, Decision::default());
            batch.log.push(LogRecord::Partition(*partition, state.clone()));
            self.put(&mut batch, Record::Partition(*partition, state.clone()));
        }
        self.commit(cx, batch, None);
        Ok(())
    }

    fn create_topic(&mut self, cx: &mut Context<'_>, topic: TopicIndex) -> Result<(), Code> {
        let settings = cx.config().topics[usize::from(topic.0)].settings;
        if self.controller.cluster.topic(topic).is_some() {
            return Err(Code::InvalidRequest);
        }
        let first: Vec<Partition> = cx
            .config()
            .partitions_of(topic)
            .filter(|partition| cx.config().placed(*partition).birth == Creation::WithTopic)
            .collect();
        let rows = self.replicas_of_new(cx, &first)?;
        let mut batch = Batch::new();
        batch.log.push(LogRecord::Topic(topic));
        if settings != TopicSettings::STOCK {
            batch.log.push(LogRecord::Config(topic, settings));
        }
        if settings.min_isr != TopicSettings::STOCK.min_isr && self.rules(cx).elr().is_on() {
            batch.log.push(LogRecord::ClearElr(Some(topic)));
        }
        self.put(&mut batch, Record::Topic(topic, settings));
        self.create_partitions(cx, &mut batch, &first, rows);
        self.commit(cx, batch, None);
        Ok(())
    }

    /// Creates partitions. All active replicas are in sync, and the first of them is the leader.
    fn create_partitions(
        &mut self,
        cx: &mut Context<'_>,
        batch: &mut Batch,
        partitions: &[Partition],
        rows: Vec<Brokers>,
    ) {
        for (partition, replicas) in partitions.iter().copied().zip(rows) {
            let state = zk_election::first(&replicas, |id| self.controller.cluster.is_active(id));
            let state = state.expect("`replicas_of_new` gives each partition an active replica");
            announce_decision(cx, partition, &state, Decision::default());
            batch.log.push(LogRecord::Partition(partition, state.clone()));
            self.put(batch, Record::Partition(partition, state));
        }
    }

    /// Returns the replicas for new partitions. Each partition needs an active one. Kafka: `ReplicationControlManager.createTopic`,
    /// `createPartitions`, `ClusterControlManager.usableBrokers`.
    fn replicas_of_new(&self, cx: &mut Context<'_>, partitions: &[Partition]) -> Result<Vec<Brokers>, Code> {
        let origin = Origin::supplied(cx, partitions.iter().copied());
        let cluster = &self.controller.cluster;
        let usable = |fenced: bool| -> Vec<BrokerId> {
            let usable = cluster.brokers().iter().filter(|(_, known)| {
                let stops = known.state == BrokerState::ShuttingDown;
                !stops && known.is_fenced() == fenced
            });
            usable.map(|(id, _)| *id).collect()
        };
        let rows = placement::of_recreated(cx.config(), cluster, partitions)
            .or_else(|| placement::of_new_from(origin, cx.config(), partitions, &usable(false), &usable(true)));
        let rows = rows.ok_or(Code::InvalidReplicationFactor)?;
        let is_given = |partition: &Partition| cx.config().placed(*partition).placement == Placement::Given;
        if rows.iter().all(|row| row.iter().any(|id| cluster.is_active(*id))) {
            Ok(rows)
        } else if partitions.iter().all(is_given) {
            Err(Code::InvalidReplicaAssignment)
        } else {
            Err(Code::InvalidReplicationFactor)
        }
    }

    /// Increases the number of partitions to `count`. Kafka: `ReplicationControlManager.createPartitions`.
    fn add_partitions(&mut self, cx: &mut Context<'_>, topic: TopicIndex, count: u32) -> Result<(), Code> {
        if self.controller.cluster.topic(topic).is_none() {
            return Err(Code::UnknownTopicOrPartition);
        }
        let known = |partition: &Partition| self.controller.cluster.partition(*partition).is_some();
        let all = || cx.config().partitions_of(topic);
        let new: Vec<Partition> = all()
            .filter(|partition| cx.config().placed(*partition).number < count && !known(partition))
            .collect();
        let present = all().filter(known).count();
        if new.is_empty() || present + new.len() != count as usize {
            return Err(Code::InvalidPartitions);
        }
        // A reassignment may have changed the number of replicas since the command was written.
        let copies = all().find_map(|partition| Some(self.controller.cluster.partition(partition)?.replicas.len()));
        let mut placed = new.iter().map(|partition| cx.config().placed(*partition));
        if placed.any(|one| one.placement == Placement::Given && Some(one.assignment.len()) != copies) {
            return Err(Code::InvalidReplicaAssignment);
        }
        let rows = self.replicas_of_new(cx, &new)?;
        let mut batch = Batch::new();
        self.create_partitions(cx, &mut batch, &new, rows);
        self.commit(cx, batch, None);
        Ok(())
    }

    /// Deletes a topic with all its partitions, even during a reassignment. Kafka: `ReplicationControlManager.deleteTopic`.
    fn delete_topic(&mut self, cx: &mut Context<'_>, topic: TopicIndex) -> Result<(), Code> {
        if self.controller.cluster.topic(topic).is_none() {
            return Err(Code::UnknownTopicOrPartition);
        }
        let mut batch = Batch::new();
        batch.log.push(LogRecord::RemoveTopic(topic));
        for partition in cx.config().partitions_of(topic) {
            if self.controller.cluster.partition(partition).is_some() {
                cx.announce(Fact::Deleted(partition));
                self.controller.stale_elr_index.retain(|(_, other)| *other != partition);
                self.put(&mut batch, Record::NoPartition(partition));
            }
        }
        self.put(&mut batch, Record::NoTopic(topic));
        self.commit(cx, batch, None);
        Ok(())
    }

    /// Starts a reassignment (KIP-455). Kafka: `ReplicationControlManager.changePartitionReassignment`.
    fn reassign(&mut self, cx: &mut Context<'_>, partition: Partition, target: &[BrokerId]) -> Result<(), Code> {
        let cluster = &self.controller.cluster;
        let state = cluster.partition(partition).ok_or(Code::UnknownTopicOrPartition)?;
        let duplicates = (1..target.len()).any(|at| target[..at].contains(&target[at]));
        let unknown = target.iter().any(|id| cluster.broker(*id).is_none());
        if target.is_empty() || duplicates || unknown {
            return Err(Code::InvalidReplicaAssignment);
        }
        let assignment = Assignment::of(state).towards(target);
        if self.looks_for_a_missing_directory(cx, partition, &assignment.replicas) {
            return Err(Code::UnknownServerError);
        }
        let targets = PartitionTarget {
            assignment: Some(assignment),
            election: Some(Election::Online),
            ..PartitionTarget::default()
        };
        self.commit_change(cx, partition, targets);
        Ok(())
    }

    /// Returns true if the resulting election would choose an eligible broker that has no replica yet. The controller then fails when it
    /// looks up the directory of that replica. Kafka: `LeaderAcceptor`, `PartitionRegistration.directory`.
    fn looks_for_a_missing_directory(&self, cx: &Context<'_>, partition: Partition, replicas: &[BrokerId]) -> bool {
        let cluster = &self.controller.cluster;
        let Some(state) = cluster.partition(partition).filter(|state| state.isr.is_empty()) else {
            return false;
        };
        let may_lead =
            |id: &&BrokerId| state.elr.contains(id) && cluster.is_active(**id) && cluster.is_placed(partition, **id);
        let elected = replicas.iter().find(may_lead);
        self.rules(cx).directories().is_on() && elected.is_some_and(|id| !state.replicas.contains(id))
    }

    /// Cancels a reassignment. Kafka: `ReplicationControlManager.cancelPartitionReassignment`.
    fn cancel_reassignment(&mut self, cx: &mut Context<'_>, partition: Partition) -> Result<(), Code> {
        let cluster = &self.controller.cluster;
        let state = cluster.partition(partition).ok_or(Code::UnknownTopicOrPartition)?;
        let assignment = Assignment::of(state);
        if !assignment.is_moving() {
            return Err(Code::NoReassignmentInProgress);
        }
        let revert = assignment.reverted(&state.isr).ok_or(Code::InvalidReplicaAssignment)?;
        let unclean = cluster.unclean(cx.config(), partition);
        if revert.choice == Choice::Unclean && unclean == UncleanElection::Refused {
            return Err(Code::InvalidReplicaAssignment);
        }
        let targets = PartitionTarget {
            isr: Some(revert.isr),
            assignment: Some(Assignment::settled(revert.replicas)),
            election: Some(default_election(unclean)),
            choice: revert.choice,
            ..PartitionTarget::default()
        };
        self.commit_change(cx, partition, targets);
        Ok(())
    }

    /// Changes the settings of a topic. A new `min.insync.replicas` clears the ELR of its partitions (KIP-966).
    fn alter_topic(&mut self, cx: &mut Context<'_>, topic: TopicIndex, settings: TopicSettings) -> Result<(), Code> {
        let known = self.controller.cluster.topic(topic).copied();
        let known = known.ok_or(Code::UnknownTopicOrPartition)?;
        let mut batch = Batch::new();
        batch.log.push(LogRecord::Config(topic, settings));
        self.put(&mut batch, Record::Topic(topic, settings));
        if known.min_isr != settings.min_isr && self.rules(cx).elr().is_on() {
            batch.log.push(LogRecord::ClearElr(Some(topic)));
            for partition in cx.config().partitions_of(topic) {
                self.clear_elr(cx, &mut batch, partition);
            }
        }
        if known.unclean != settings.unclean {
            // Differs from Kafka: in a search, enabling unclean elections triggers one immediately in each partition without a
            // leader. Kafka finds these partitions by a periodic scan, as a timed run does. A search reaches a later election by
            // giving the command later.
            match cx.config().pace {
                TimeModel::Free => self.elect_for_leaderless(cx, &mut batch),
                TimeModel::Clock => self.schedule_unclean_scan(cx),
            }
        }
        self.commit(cx, batch, None);
        Ok(())
    }

    /// Sets `min.insync.replicas` for one topic or for the cluster.
    ///
    /// Each record of it clears the ELR, even if a partition without a leader has no other eligible replica. A command for the cluster
    /// always writes a record, one for a topic only if its own value changes, as it does if it had none. Kafka:
    /// `ConfigurationControlManager.incrementalAlterConfigResource`, `createClearElrRecordsAsNeeded`,
    /// `ReplicationControlManager.replay(ClearElrRecord)`.
    ///
    /// Differs from Kafka: in a search, a topic that inherits its `min.insync.replicas` at the start loses its ELR each
    /// time that it is given the current value. Kafka ignores a repetition. That only adds runs, which Kafka has if the
    /// operator deletes the setting in between.
    fn set_min_isr(
        &mut self,
        cx: &mut Context<'_>,
        of: Option<TopicIndex>,
        values: &[(TopicIndex, u8)],
    ) -> Result<(), Code> {
        if of.is_some_and(|topic| self.controller.cluster.topic(topic).is_none()) {
            return Err(Code::UnknownTopicOrPartition);
        }
        // A timed run knows the settings of each topic, and sends no command that repeats one.
        let is_repeated = |(topic, min_isr): &(TopicIndex, u8)| {
            let known = self.controller.cluster.topic(*topic);
            cx.config().pace == TimeModel::Free
                && !cx.config().topics[usize::from(topic.0)].inherits_min_isr
                && known.is_some_and(|known| known.min_isr == *min_isr)
        };
        if of.is_some() && values.iter().all(is_repeated) {
            return Ok(());
        }
        let mut batch = Batch::new();
        for (topic, min_isr) in values {
            let Some(known) = self.controller.cluster.topic(*topic).copied() else {
                continue;
            };
            let settings = TopicSettings {
                min_isr: *min_isr,
                ..known
            };
            if of.is_some() {
                batch.log.push(LogRecord::Config(*topic, settings));
            }
            if known != settings {
                self.put(&mut batch, Record::Topic(*topic, settings));
            }
        }
        if self.rules(cx).elr().is_on() {
            batch.log.push(LogRecord::ClearElr(of));
            for partition in self.partitions_where(|_| true) {
                if of.is_none_or(|topic| cx.config().placed(partition).topic == topic) {
                    self.clear_elr(cx, &mut batch, partition);
                }
            }
        }
        self.commit(cx, batch, None);
        Ok(())
    }

    fn clear_elr(&mut self, cx: &mut Context<'_>, batch: &mut Batch, partition: Partition) {
        let Some(state) = self.controller.cluster.partition(partition) else {
            return;
        };
        let rules = self.rules(cx);
        if state.elr.is_empty() && state.last_known_elr.is_empty() && !rules.min_isr_epoch().is_on() {
            return;
        }
        if state.leader.is_none() && rules.elr_leaderless().is_on() {
            return;
        }
        let mut next = state.clone();
        self.leave_in_elr_index(cx, partition, &next.elr);
        next.elr.clear();
        next.last_known_elr.clear();
        next.partition_epoch = next.partition_epoch.next();
        announce_decision(cx, partition, &next, Decision::default());
        self.put(batch, Record::Partition(partition, next));
    }

    /// Notes the members of a cleared ELR, because `ReplicationControlManager.removeTopicElrs` does not update its index.
    ///
    /// Differs from Kafka: only a single controller leaves the members of a cleared ELR in the index `brokersToElrs`,
    /// and it drops them with their topic. Elsewhere, this can hide an election at the next unclean registration of
    /// such a member. By Kafka's source, that registration fails if the topic was deleted. With a quorum, a search that
    /// sets `min.insync.replicas` and has an unclean shutdown is inconclusive.
    fn leave_in_elr_index(&mut self, cx: &Context<'_>, partition: Partition, elr: &[BrokerId]) {
        if cx.config().has_single_controller() {
            let index = &mut self.controller.stale_elr_index;
            index.extend(elr.iter().map(|id| (*id, partition)));
            index.sort_unstable();
        }
    }

    fn elect(&mut self, cx: &mut Context<'_>, partition: Partition, election: Election) -> Result<(), Code> {
        let state = self
            .controller
            .cluster
            .partition(partition)
            .ok_or(Code::UnknownTopicOrPartition)?;
        let needed = match election {
            Election::Preferred => state.leader != state.replicas.first().copied(),
            Election::Unclean | Election::Online => state.leader.is_none(),
        };
        if !needed {
            return Err(Code::ElectionNotNeeded);
        }
        let targets = PartitionTarget {
            election: Some(election),
            ..PartitionTarget::default()
        };
        let change = self.commit_change(cx, partition, targets);
        match (change.leader, election) {
            (Some(_), _) => Ok(()),
            (None, Election::Preferred) => Err(Code::PreferredLeaderNotAvailable),
            (None, Election::Unclean | Election::Online) => Err(Code::EligibleLeadersNotAvailable),
        }
    }
}
