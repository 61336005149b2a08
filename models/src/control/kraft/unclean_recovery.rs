//! Unclean recovery, a proposal of KIP-966 that no release has: the controller asks replicas for their logs, and elects the best.
//!
//! `docs/unclean-recovery.md` has the source of each rule. The comments here mark what the sources leave open with "Guess".

use sim_core::Since;

use super::ControllerSide;
use super::controller::PartitionTarget;
use crate::Context;
use crate::message::Msg;
use crate::message::log_info::LogInfo;
use crate::metadata::{PartitionState, Recovery};
use crate::rules::RecoveryStrategy;
use crate::state::kraft::LogQuery;
use crate::terms::ids::{BrokerId, Brokers, Node, Partition};
use crate::terms::{Choice, Election, Timer};

/// Handles a replica's response to `GetReplicaLogInfo`.
pub(crate) fn on_log_info(mut at: ControllerSide<'_>, cx: &mut Context<'_>, from: BrokerId, response: LogInfo) {
    let checks_broker_epoch = at.rules(cx).unclean_recovery_broker_epoch().is_on();
    // The leader epoch stands for the correlation id, so that a response to an earlier recovery finds no request.
    if let Some(query) = at.log_query(response.partition, from)
        && query.leader_epoch == response.asked_in
        && (query.broker_epoch == response.broker_epoch || !checks_broker_epoch)
    {
        query.response = Some(response);
        at.advance_recovery(cx, response.partition);
    }
}

/// Repeats a request whose connection has failed. Kafka: `RecoveryManager` in apache/kafka#19468.
pub(crate) fn on_log_info_lost(mut at: ControllerSide<'_>, cx: &mut Context<'_>, id: BrokerId, partition: Partition) {
    if let Some(query) = at.log_query(partition, id)
        && query.response.is_none()
    {
        cx.send(Node::Broker(id), Msg::AskLogInfo(partition, query.leader_epoch));
    }
}

/// Ends the wait of an aggressive recovery. Guess: if no replica has responded yet, the first one that does is elected.
pub(crate) fn on_recovery_timeout(mut at: ControllerSide<'_>, cx: &mut Context<'_>, partition: Partition) {
    at.controller.timers.cancel(Timer::UncleanRecovery(partition));
    at.advance_recovery(cx, partition);
}

/// Returns the replicas whose logs a recovery compares, in the order of the assignment. None if the partition needs no recovery.
fn candidates(strategy: RecoveryStrategy, state: &PartitionState) -> Brokers {
    let is_due = match strategy {
        RecoveryStrategy::Off | RecoveryStrategy::Manual => false,
        // A fenced member of the ELR has all committed records, so the partition waits for it.
        RecoveryStrategy::Balanced => state.isr.is_empty() && state.elr.is_empty(),
        RecoveryStrategy::Aggressive => true,
    };
    if !is_due || state.leader.is_some() {
        return Brokers::new();
    }
    // Guess: if a new `min.insync.replicas` has cleared the last known ELR, each replica counts as a member.
    let asks_all = strategy == RecoveryStrategy::Aggressive || state.last_known_elr.is_empty();
    let replicas = state.replicas.iter().copied();
    replicas
        .filter(|id| asks_all || state.last_known_elr.contains(id))
        .collect()
}

impl ControllerSide<'_> {
    /// Starts, continues or abandons the recovery of each partition after a change of the metadata.
    pub(super) fn watch_unclean_recoveries(&mut self, cx: &mut Context<'_>) {
        if cx.config().has_unclean_recovery() {
            for partition in cx.config().all_partitions() {
                self.advance_recovery(cx, partition);
            }
        }
    }

    fn advance_recovery(&mut self, cx: &mut Context<'_>, partition: Partition) {
        let rules = self.rules(cx);
        let strategy = rules.recovery_in_force();
        let cluster = &self.controller.cluster;
        let state = cluster.partition(partition);
        let candidates = state.map_or_else(Brokers::new, |state| candidates(strategy, state));
        // Guess: a fenced replica is not asked, because it could not be elected.
        let is_placed = |id: BrokerId| cluster.is_placed(partition, id) || !rules.directories().is_on();
        let mut electable = candidates.clone();
        electable.retain(|id| cluster.is_active(*id) && is_placed(*id));

        self.drop_outdated_queries(cx, partition, &candidates);
        let is_balanced = strategy == RecoveryStrategy::Balanced;
        // The fenced member may be the only one that has not lost a committed record.
        if is_balanced && electable != candidates && rules.unclean_recovery_waits().is_on() {
            return;
        }
        let is_new = !self.is_recovering(partition);
        for id in &electable {
            self.ask_for_log(cx, partition, *id);
        }
        let timeout = Timer::UncleanRecovery(partition);
        if !is_balanced && is_new && !electable.is_empty() {
            cx.arm(&mut self.controller.timers, timeout, Since::Now);
        }

        let (best, responses) = self.best_log(cx, partition, &electable);
        let Some(leader) = best else { return };
        if is_balanced && responses == electable.len() {
            self.elect_recovered(cx, partition, leader, Choice::BestLog);
        } else if !is_balanced && (responses == candidates.len() || !self.controller.timers.is_armed(timeout)) {
            // Like `unclean.leader.election.enable=true`, this strategy promises nothing.
            self.elect_recovered(cx, partition, leader, Choice::Unclean);
        }
    }

    fn is_recovering(&self, partition: Partition) -> bool {
        let mut queries = self.controller.log_queries.iter();
        queries.any(|query| query.partition == partition)
    }

    fn log_query(&mut self, partition: Partition, id: BrokerId) -> Option<&mut LogQuery> {
        let mut queries = self.controller.log_queries.iter_mut();
        queries.find(|query| query.partition == partition && query.broker == id)
    }

    /// Forgets the requests and responses of a recovery that has ended, and those of brokers that have registered again.
    fn drop_outdated_queries(&mut self, cx: &Context<'_>, partition: Partition, candidates: &[BrokerId]) {
        let checks_broker_epoch = self.rules(cx).unclean_recovery_broker_epoch().is_on();
        let cluster = &self.controller.cluster;
        let leader_epoch = cluster.partition(partition).map(|state| state.leader_epoch);
        let is_current = |query: &LogQuery| {
            let is_same_process = cluster.broker(query.broker).map(|known| known.epoch) == Some(query.broker_epoch);
            // The broker may have lost records since its response.
            let is_valid = is_same_process || (query.response.is_some() && !checks_broker_epoch);
            is_valid && candidates.contains(&query.broker) && leader_epoch == Some(query.leader_epoch)
        };
        let queries = &mut self.controller.log_queries;
        queries.retain(|query| query.partition != partition || is_current(query));
        if !self.is_recovering(partition) {
            self.controller.timers.cancel(Timer::UncleanRecovery(partition));
        }
    }

    /// Sends `GetReplicaLogInfo`, unless this recovery has already asked the broker.
    fn ask_for_log(&mut self, cx: &mut Context<'_>, partition: Partition, id: BrokerId) {
        let queries = &mut self.controller.log_queries;
        let Err(position) = queries.binary_search_by_key(&(partition, id), |query| (query.partition, query.broker))
        else {
            return;
        };
        let cluster = &self.controller.cluster;
        let state = cluster.partition(partition).expect("a candidate has a partition");
        let query = LogQuery {
            partition,
            broker: id,
            broker_epoch: cluster.broker(id).expect("an active broker is registered").epoch,
            leader_epoch: state.leader_epoch,
            response: None,
        };
        queries.insert(position, query);
        cx.send(Node::Broker(id), Msg::AskLogInfo(partition, state.leader_epoch));
    }

    /// Returns the replica that has reported the highest epoch and then the highest offset, and the number of responses.
    fn best_log(&mut self, cx: &Context<'_>, partition: Partition, replicas: &[BrokerId]) -> (Option<BrokerId>, usize) {
        let compares_epochs = self.rules(cx).unclean_recovery_log_epoch().is_on();
        let (mut leader, mut best, mut responses) = (None, None, 0);
        for id in replicas {
            let response = self.log_query(partition, *id).and_then(|query| query.response);
            let log_end = response.map(|response| (response.last_epoch.filter(|_| compares_epochs), response.end));
            responses += usize::from(response.is_some());
            // Guess: of equal logs, the first in the assignment wins.
            if log_end > best {
                (leader, best) = (Some(*id), log_end);
            }
        }
        (leader, responses)
    }

    /// Makes the leader the only member of the ISR. Its log is the truth from now on, so no other replica stays eligible.
    fn elect_recovered(&mut self, cx: &mut Context<'_>, partition: Partition, leader: BrokerId, choice: Choice) {
        self.drop_outdated_queries(cx, partition, &[]);
        let state = self.controller.cluster.partition(partition);
        let targets = PartitionTarget {
            isr: Some([leader].into_iter().collect()),
            unclean_shutdown: state.expect("a candidate has a partition").replicas.clone(),
            election: Some(Election::Online),
            recovery: Some(Recovery::Recovering),
            choice,
            ..PartitionTarget::default()
        };
        self.commit_change(cx, partition, targets);
    }
}
