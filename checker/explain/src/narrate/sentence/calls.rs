//! Describes the steps of coordinators and of their clients in words.

use models::config::coordination::Stop;
use models::message::Msg;
use models::message::coordination::Call;
use models::state::client::Work;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Node};
use models::terms::{CoordinatorTimer, Mark, Timer};
use sim_core::{Action, Op};

use super::StepFormatter;

impl StepFormatter<'_, '_> {
    pub(super) fn call(&self, to: Node, from: Node, call: &Call) -> String {
        let (me, sender) = (self.node(to), self.node(from));
        let handles = |within: String| format!("{me} handles {call}{within} of {sender}{}", self.result(from));
        match call {
            Call::Group(..) | Call::Transaction(..) | Call::Verify(_) | Call::CommitInTransaction(..) => {
                handles(String::new())
            }
            Call::Mark(marking) => handles(self.names.within(marking.partition)),
            Call::Produce(_, record, _) if self.step.sent().any(|(_, msg)| is_verification(msg)) => {
                format!("{me} holds {record} of {sender} back, and asks the transaction coordinator")
            }
            Call::Produce(partition, record, stamp) => {
                if self.appended_at().is_some() || self.produce_error().is_some() {
                    format!("{} ({stamp})", self.produce(to, &[*record], *partition))
                } else {
                    format!("{me} does not append {record} again ({stamp})")
                }
            }
            Call::Verified(batch, _) if batch.record.label().is_some() => {
                format!(
                    "{me} receives {call} from {sender}{}",
                    self.result(Node::Client(batch.client))
                )
            }
            Call::Verified(batch, _) if self.appended_at().is_some() || self.produce_error().is_some() => {
                let result = self.produce(to, &[batch.record], batch.partition);
                format!("{sender} answers {call}; {result}")
            }
            Call::GroupResponse(..) | Call::TransactionResponse(..) | Call::Verified(..) | Call::Marked(..) => {
                format!("{me} receives {call} from {sender}{}", self.if_ignored())
            }
        }
    }

    pub(super) fn coordinator_timer(&self, node: Node, timer: CoordinatorTimer) -> String {
        let (me, coordination) = (self.node(node), self.replayed.config().coordination());
        match timer {
            CoordinatorTimer::InitialDelay(group) => {
                format!(
                    "the initial delay of group {} ends at {me}",
                    coordination.group(group).name
                )
            }
            CoordinatorTimer::Session(client, _) => format!("a session of {} ends at {me}", self.names.client(client)),
            CoordinatorTimer::Retention(group) => format!(
                "the offsets of group {} reach offsets.retention.minutes at {me}",
                coordination.group(group).name
            ),
            CoordinatorTimer::Timeout(id) => {
                format!(
                    "the transaction of {} times out at {me}",
                    coordination.transaction(id).name
                )
            }
            CoordinatorTimer::Markers(id) => {
                format!("{me} sends the markers of {} again", coordination.transaction(id).name)
            }
            CoordinatorTimer::Rebalance(group) => {
                format!(
                    "the rebalance of group {} times out at {me}",
                    coordination.group(group).name
                )
            }
            CoordinatorTimer::Expiry(id) => {
                format!(
                    "the transactional id {} expires at {me}",
                    coordination.transaction(id).name
                )
            }
            CoordinatorTimer::Load => format!("{me} has loaded its coordinator"),
        }
    }

    /// Returns true if the node is a member whose heartbeats continue after it has stopped.
    pub(super) fn hangs(&self, node: Node) -> bool {
        matches!(node, Node::Client(id) if self.replayed.config().coordination().members[&id].stops == Some(Stop::Hang))
    }

    pub(super) fn lookup(&self, node: Node, asked: BrokerId) -> String {
        let found = self.step.ops.iter().find_map(|(_, op)| match op {
            Op::Mark(Mark::Leader(_, leader, _)) => Some(format!("broker {leader}")),
            _ => None,
        });
        let wanted = self.wanted(node, self.step.number - 1).unwrap_or_default();
        let found = found.unwrap_or_else(|| "none".into());
        format!("{} asks broker {asked} for {wanted}: {found}", self.node(node))
    }

    /// Describes a command of an application that has to look up a leader first.
    pub(super) fn lacks_leader(&self, node: Node) -> Option<String> {
        Some(format!(
            "client {} needs {}",
            self.node(node),
            self.wanted(node, self.step.number)?
        ))
    }

    /// Describes the request that an application sends after a response or a timer. Other steps have none.
    pub(super) fn next_request(&self) -> String {
        let says_it = matches!(
            self.step.action,
            Action::Command(..) | Action::Fire(_, Timer::Heartbeat)
        );
        let sent = self.step.sent().find_map(|(slot, msg)| match (slot, msg) {
            (Slot::Queue(from @ Node::Client(_), to, _), Msg::Call(call)) => {
                Some(format!("; {} sends {call} to {}", self.node(from), self.node(to)))
            }
            _ => None,
        });
        sent.filter(|_| !says_it).unwrap_or_default()
    }

    /// Describes the immediate response to a request, or else its append.
    fn result(&self, sender: Node) -> String {
        let response = self.step.sent().find_map(|(slot, msg)| match (slot, msg) {
            (Slot::Queue(_, to, _), Msg::Call(call)) if to == sender && !call.is_request() => Some(format!(": {call}")),
            _ => None,
        });
        let appended = || {
            self.appended_at()
                .map(|offset| format!(", and appends at offset {offset}"))
        };
        response.or_else(appended).unwrap_or_default()
    }

    /// Names the leader that an application looks up after `after` steps.
    fn wanted(&self, node: Node, after: usize) -> Option<String> {
        let Node::Client(id) = node else { return None };
        let Some(Value::Client(client)) = self.replayed.value(Slot::Client(id), after) else {
            return None;
        };
        let Work::Application(own) = &client.work else {
            return None;
        };
        let (config, partition) = (self.replayed.config(), own.network.lookup?);
        Some(if config.coordination().is_home(partition) {
            "its coordinator".into()
        } else {
            format!("the leader of {}", config.partition_name(partition))
        })
    }
}

fn is_verification(msg: &Msg) -> bool {
    matches!(msg, Msg::Call(call) if matches!(**call, Call::Verify(_)))
}
