//! Groups of ZooKeeper writes by the controller, and the actions that follow them.

use alloc::boxed::Box;
use alloc::vec::Vec;

use super::KafkaControllerSide;
use crate::Context;
use crate::decisions::zk_election::Outcome;
use crate::message::zookeeper::Changed;
use crate::message::{Altered, Msg};
use crate::metadata::PartitionState;
use crate::rules::ZkWriteFencing;
use crate::state::zk::{ControllerEvent, Phase, Plan, Planned, RequestPurpose, Then};
use crate::terms::ids::{Node, Partition};
use crate::terms::{Choice, Code};

impl KafkaControllerSide<'_> {
    /// Sends the writes of a plan to ZooKeeper. Without writes, finishes the plan at once.
    pub(super) fn carry_out(&mut self, cx: &mut Context<'_>, plan: Plan) {
        if plan.topics.is_empty() && plan.planned.is_empty() {
            self.finish(cx, &plan, &[]);
        } else {
            self.wait_for(cx, RequestPurpose::Writing(Box::new(plan)));
        }
    }

    /// Handles the results of a plan's writes.
    pub(super) fn on_written(&mut self, cx: &mut Context<'_>, changed: &[Changed]) {
        let Some(active) = &mut self.controller.active else {
            return;
        };
        let Some(RequestPurpose::Writing(plan)) = active.doing.clone() else {
            return;
        };
        active.doing = None;
        let (topics, rest) = changed.split_at(plan.topics.len().min(changed.len()));
        for (write, _) in plan.topics.iter().zip(topics).filter(|(_, result)| result.is_ok()) {
            active.follow(cx.config(), write);
        }
        self.finish(cx, &plan, rest);
        self.go_on(cx);
    }

    /// Updates the controller's state with the results, and notifies the brokers round by round.
    fn finish(&mut self, cx: &mut Context<'_>, plan: &Plan, changed: &[Changed]) {
        let Some(active) = &mut self.controller.active else {
            return;
        };
        let mut failed = false;
        let mut was_outdated = false;
        let mut written: Vec<&Planned> = Vec::new();
        let mut repeated: Vec<Partition> = Vec::new();
        let mut given_up: Vec<Partition> = Vec::new();
        for (planned, result) in plan.planned.iter().zip(changed) {
            let partition = planned.stored.partition;
            match result {
                Ok(_) => written.push(planned),
                Err(None) if repeated.contains(&partition) => written.push(planned),
                // The writes succeeded in an earlier request, whose response was lost.
                Err(Some(known)) if plan.ends_with(partition, known, active.epoch) => {
                    repeated.push(partition);
                    written.push(planned);
                }
                // After a rollback, a state can have a larger controller epoch. Kafka logs the failed change, and does not repeat it.
                Err(Some(known)) if cx.config().migration.is_some() && known.1 > active.epoch => {
                    given_up.push(partition)
                }
                Err(None) if given_up.contains(&partition) => {}
                Err(known) => {
                    let fenced = cx.config().rules(self.me).zk_write_fencing() == ZkWriteFencing::ControllerEpoch;
                    let by_newer = known.as_ref().is_some_and(|known| known.1 > active.epoch);
                    failed |= fenced || !by_newer;
                    if let Some(known) = known {
                        let cached = active.cluster.partition(partition);
                        was_outdated |= cached.is_some_and(|cached| is_changed_by_leader(cached, &known.0));
                        active.cluster.lead(partition, &known.0);
                    }
                }
            }
        }
        let rounds = plan.next_round();
        for round in 0..rounds {
            let of_round: Vec<&Planned> = written
                .iter()
                .copied()
                .filter(|planned| planned.round == round)
                .collect();
            match &plan.then {
                Then::Moved(_, Phase::Left(_)) | Then::Deleted(_) => self.learn(&of_round),
                Then::Moved(_, Phase::Begun) if !cx.config().rules(self.me).reassignment_epoch().is_on() => {
                    self.announce(cx, &of_round);
                }
                Then::Nothing | Then::Answer { .. } | Then::Welcome(_) | Then::LetGo(_) => self.tell(cx, &of_round),
                Then::Moved(..) | Then::Retry(_) => self.tell(cx, &of_round),
            }
        }
        // Kafka: `ZkPartitionStateMachine.electLeaderForPartitions` repeats an election until its write succeeds.
        if was_outdated && self.leaders_write_isrs(cx) {
            match &plan.then {
                Then::LetGo(id) => return self.hand_over_partitions(cx, *id),
                Then::Welcome(_) => return self.recheck(cx, plan.then.clone()),
                Then::Retry(event) => self.soon(ControllerEvent::clone(event)),
                Then::Nothing | Then::Answer { .. } | Then::Moved(..) | Then::Deleted(_) => {}
            }
        }
        for stop in &plan.stops {
            self.stop_replica(cx, stop);
        }
        self.then(cx, &plan.then, failed);
    }

    fn then(&mut self, cx: &mut Context<'_>, then: &Then, failed: bool) {
        match then {
            Then::Nothing | Then::Retry(_) => self.recheck_if(failed),
            Then::Answer {
                to,
                partition,
                proposal,
            } => {
                let Some(active) = &self.controller.active else { return };
                let state = active.cluster.partition(*partition);
                let result = match state {
                    Some(state) if !failed => Ok((state.isr.clone(), state.partition_epoch)),
                    Some(_) | None => Err(Code::InvalidUpdateVersion),
                };
                let altered = Altered {
                    partition: *partition,
                    to: *proposal,
                    result,
                };
                cx.send(Node::Broker(*to), Msg::Altered(alloc::boxed::Box::new(altered)));
                self.soon_if_done(*partition);
                self.recheck_offline_members(cx, *partition);
            }
            Then::Welcome(brokers) => {
                self.recheck_if(failed);
                self.welcome(cx, brokers);
            }
            Then::LetGo(id) => {
                self.let_go(cx, *id);
                self.recheck_if(failed);
            }
            Then::Moved(partition, phase) => self.moved(cx, *partition, phase, failed),
            Then::Deleted(topic) if failed => self.soon(ControllerEvent::Delete(*topic)),
            Then::Deleted(topic) => self.delete_replicas(cx, *topic),
        }
    }

    /// Checks offline partitions again after a failed write. Kafka: reads the state again and retries the write.
    fn recheck_if(&mut self, failed: bool) {
        if failed {
            self.soon(ControllerEvent::Recheck);
        }
    }

    /// Queues an event before all others.
    pub(super) fn soon(&mut self, event: ControllerEvent) {
        if let Some(active) = &mut self.controller.active {
            active.events.insert(0, event);
        }
    }

    /// Returns the outcome of a change without an election.
    pub(super) const fn plain(state: PartitionState) -> Outcome {
        (state, Choice::Clean)
    }
}

fn is_changed_by_leader(cached: &PartitionState, stored: &PartitionState) -> bool {
    stored.leader_epoch == cached.leader_epoch && stored.partition_epoch > cached.partition_epoch
}
