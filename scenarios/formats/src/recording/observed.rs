//! Observations from outside in a recording (`~`): changes of partitions, ended processes, and the controller.

use std::fmt;

use sim_tools::deployment::Process;
use sim_tools::ids::{Leader, LeaderEpoch, NodeId, TopicPartition, list};
use sim_tools::tools::output::comma_list;

/// Leader, epoch and ISR of a partition, as in a broker's Metadata response.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PartitionState {
    /// The leader, if there is one.
    pub leader: Leader,
    /// The leader's epoch.
    pub epoch: LeaderEpoch,
    /// The in-sync replicas, in stored order.
    pub isr: Vec<NodeId>,
}

impl PartitionState {
    /// Formats the ISR as recordings do.
    pub fn isr_text(&self) -> String {
        comma_list(&self.isr)
    }
}

impl fmt::Display for PartitionState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "leader {} epoch {} isr {}", self.leader, self.epoch, self.isr_text())
    }
}

/// An observation from outside.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Observed {
    /// The leader, the epoch or the ISR of a partition changed.
    Change {
        partition: TopicPartition,
        /// The previous state.
        old: PartitionState,
        new: PartitionState,
    },
    /// A group member has called its rebalance listener, or has failed.
    Member {
        /// Name of the member's client.
        member: String,
        /// The call, such as `revoked t-0 t-1` or `fails FENCED_INSTANCE_ID`.
        call: String,
    },
    Ended(Process),
    /// A process still runs after an order to stop.
    StillRuns(Process),
    /// The controller changed.
    Controller {
        /// The previous controller.
        old: Leader,
        /// The new controller.
        new: Leader,
        /// The broker that reports the change, if recorded.
        seen_by: Option<NodeId>,
    },
}

/// Parses the text after `~ `. The error describes the part that cannot be parsed.
pub(super) fn parse(text: &str) -> Result<Observed, String> {
    let found = if let Some(rest) = text.strip_prefix("process ") {
        process(rest)
    } else if let Some(rest) = text.strip_prefix("controller ") {
        controller(rest)
    } else {
        change(text).or_else(|| member(text))
    };
    found.ok_or_else(|| format!("`{text}` is not an observation"))
}

fn process(text: &str) -> Option<Observed> {
    let (process, what) = text.split_once(' ')?;
    let process = process.parse().ok()?;
    match what {
        "ended" => Some(Observed::Ended(process)),
        "still runs" => Some(Observed::StillRuns(process)),
        _ => None,
    }
}

fn member(text: &str) -> Option<Observed> {
    let (member, call) = text.split_once(' ')?;
    let is_call = ["assigned", "revoked", "lost", "fails"].contains(&call.split_once(' ')?.0);
    is_call.then(|| Observed::Member {
        member: member.to_owned(),
        call: call.to_owned(),
    })
}

fn controller(text: &str) -> Option<Observed> {
    let (change, seen_by) = match text.split_once(" as broker ") {
        Some((change, rest)) => (change, Some(rest.strip_suffix(" sees it")?.parse().ok()?)),
        None => (text, None),
    };
    let (old, new) = change.split_once("->")?;
    Some(Observed::Controller {
        old: old.parse().ok()?,
        new: new.parse().ok()?,
        seen_by,
    })
}

fn change(text: &str) -> Option<Observed> {
    let words: Vec<&str> = text.split(' ').collect();
    let [partition, "leader", leader, "epoch", epoch, "isr", isr] = words[..] else {
        return None;
    };
    let ((old_leader, leader), (old_epoch, epoch)) = (leader.split_once("->")?, epoch.split_once("->")?);
    let (old_isr, isr) = isr.split_once("->")?;
    let state = |leader: &str, epoch: &str, isr: &str| {
        let epoch = LeaderEpoch(epoch.parse().ok()?);
        Some(PartitionState {
            leader: leader.parse().ok()?,
            epoch,
            isr: list(isr)?,
        })
    };
    Some(Observed::Change {
        partition: partition.parse().ok()?,
        old: state(old_leader, old_epoch, old_isr)?,
        new: state(leader, epoch, isr)?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_may_have_no_leader_and_an_empty_isr() {
        let Ok(Observed::Change { partition, old, new }) = parse("alone-0 leader 1->-1 epoch 0->1 isr 1->") else {
            panic!("a change");
        };
        assert_eq!(partition.to_string(), "alone-0");
        assert_eq!(old.to_string(), "leader 1 epoch 0 isr 1");
        assert_eq!(new.to_string(), "leader -1 epoch 1 isr ");
    }

    #[test]
    fn controllers_and_processes_are_read() {
        let seen_by = Some(NodeId(3));
        let (old, new) = (Leader::of(1), Leader::of(2));
        assert_eq!(
            parse("controller 1->2 as broker 3 sees it"),
            Ok(Observed::Controller { old, new, seen_by })
        );
        assert_eq!(
            parse("controller 1->2"),
            Ok(Observed::Controller {
                old,
                new,
                seen_by: None
            })
        );
        assert_eq!(parse("process zk2 ended"), Ok(Observed::Ended(Process::ZooKeeper(2))));
        assert!(parse("process 2 exploded").is_err());
        assert!(parse("t-0 leader 1 epoch 2 isr 3").is_err());
    }
}
