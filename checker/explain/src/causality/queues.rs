//! Finds the step that sent each delivered message: it tracks the senders of all messages in every queue.

use std::collections::{BTreeMap, VecDeque};

use models::Kafka;
use models::message::Msg;
use models::state::slots::{Slot, Value};
use sim_core::{Model, Op};

use super::{Cause, LostMessage};
use crate::narrate::{ReplayedTrace, Step, in_flight};

/// A queue with the sending step of each message. Messages of the initial state have none.
struct Followed {
    value: Value,
    senders: VecDeque<Option<usize>>,
    overdue: VecDeque<Option<usize>>,
    broken_by: Option<usize>,
    bounced_by: Option<usize>,
    released_by: Option<usize>,
}

/// All queues of a replayed trace.
pub(super) struct Queues {
    queues: BTreeMap<Slot, Followed>,
    lost: Vec<LostMessage>,
}

impl Queues {
    /// Creates the queues of the initial state.
    pub(super) fn of(replayed: &ReplayedTrace<'_>) -> Self {
        let world = replayed.world_after(0);
        let slots = world.slots().iter().filter(|slot| matches!(slot, Slot::Queue(..)));
        let followed = slots.map(|slot| {
            let value = world.get(*slot).clone();
            let overdue = if let Value::Queue(queue) = &value {
                usize::from(queue.overdue().is_some())
            } else {
                0
            };
            let senders = VecDeque::from(vec![None; in_flight(&value)]);
            let overdue = VecDeque::from(vec![None; overdue]);
            (
                *slot,
                Followed {
                    value,
                    senders,
                    overdue,
                    broken_by: None,
                    bounced_by: None,
                    released_by: None,
                },
            )
        });
        Self {
            queues: followed.collect(),
            lost: Vec::new(),
        }
    }

    /// Applies the operations of a step. Returns the earlier steps that caused its deliveries.
    pub(super) fn follow(&mut self, step: &Step) -> Vec<(usize, Cause)> {
        let mut causes = Vec::new();
        for (slot, op) in &step.ops {
            let Some(queue) = self.queues.get_mut(slot) else {
                continue;
            };
            let gone = queue.perform(*slot, op, step.number, &mut causes);
            let lost = gone.into_iter().flatten();
            self.lost.extend(lost.map(|sent| LostMessage {
                sent,
                lost: step.number,
                queue: *slot,
            }));
        }
        causes
    }

    /// Returns the messages that never arrived: the lost ones, and for each one still in flight its step and queue.
    pub(super) fn into_missing(self) -> (Vec<LostMessage>, Vec<(usize, Slot)>) {
        let senders = |(slot, queue): (Slot, Followed)| {
            let waiting = queue.senders.into_iter().chain(queue.overdue);
            waiting.flatten().map(move |sent| (sent, slot))
        };
        let mut in_flight: Vec<_> = self.queues.into_iter().flat_map(senders).collect();
        in_flight.sort_unstable();
        (self.lost, in_flight)
    }
}

impl Followed {
    /// Applies one operation. Returns the senders of the messages that it lost.
    fn perform(
        &mut self,
        slot: Slot,
        op: &Op<Kafka>,
        now: usize,
        causes: &mut Vec<(usize, Cause)>,
    ) -> VecDeque<Option<usize>> {
        let before = in_flight(&self.value);
        Kafka::operate(&mut self.value, op);
        let mut lost = VecDeque::new();
        match op {
            Op::Push(_) if in_flight(&self.value) > before => self.senders.push_back(Some(now)),
            Op::Push(Msg::CloseChannel) => lost.append(&mut self.senders),
            Op::Push(_) => self.bounced_by = Some(now),
            Op::Learn => causes.extend(self.bounced_by.map(|asked| (asked, Cause::Message(slot)))),
            Op::Pop => {
                let sender = self.senders.pop_front().flatten();
                causes.extend(sender.map(|sender| (sender, Cause::Message(slot))));
                let released = self.released_by.filter(|released| sender < Some(*released));
                causes.extend(released.map(|released| (released, Cause::Release(slot))));
            }
            Op::PopOverdue => {
                let sender = self.overdue.pop_front().flatten();
                causes.extend(sender.map(|sender| (sender, Cause::Message(slot))));
                causes.extend(self.broken_by.map(|broken| (broken, Cause::Break(slot))));
            }
            Op::Acknowledge => causes.extend(self.broken_by.map(|broken| (broken, Cause::Break(slot)))),
            Op::Outlive => self.overdue.extend(self.senders.pop_front()),
            Op::Repeat => self.overdue.extend(self.senders.front().copied()),
            Op::Keep => lost.append(&mut self.overdue),
            Op::Refuse => {
                lost.append(&mut self.senders);
                lost.append(&mut self.overdue);
            }
            Op::Break | Op::Drop | Op::Reset => {
                lost.append(&mut self.senders);
                self.broken_by = Some(now);
            }
            Op::Release(_) => self.released_by = Some(now),
            Op::Listen | Op::Open | Op::Hold(_) | Op::Spend(_) | Op::Record(..) | Op::Mark(_) => {}
        }
        lost
    }
}
