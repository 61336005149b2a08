//! The controller that applies the metadata log. It applies its own writes at once, and those of other controllers when they are
//! committed. Kafka: `QuorumController`, `QuorumMetaListener`.

use super::ledger::Fact;
use super::{Context, Controller, ControllerSide, Side, WriteSide};
use crate::message::raft::{Content, Notice};
use crate::rules::Switch;

impl Controller {
    /// Becomes inactive. With `snapshot_on_promotion`, it also reverts uncommitted metadata.
    fn renounce(&mut self, cx: &mut Context<'_>) {
        if self.active.take().is_some() {
            if cx.config().rules.snapshot_on_promotion == Switch::On {
                self.memory.truncate(usize::from(self.committed));
            }
            cx.announce(Fact::Renounced);
        }
    }
}

/// Handles a notification from the log.
pub fn on_notice(at: ControllerSide<'_>, cx: &mut Context<'_>, notice: &Notice) {
    match notice {
        Notice::Committed(from, entries) | Notice::Loaded(from, entries) => at.controller.apply(*from, entries),
        Notice::Leads(epoch) => {
            at.controller.active = Some(*epoch);
            cx.announce(Fact::Active(*epoch));
        }
        Notice::Lost => at.controller.renounce(cx),
    }
}

/// Writes one metadata entry: applies it at once, and appends it to the log. Kafka: `ControllerWriteEvent`.
pub fn on_write(at: WriteSide<'_>, cx: &mut Context<'_>, number: u8) {
    let current = at.controller.active == Some(at.member.epoch()) && at.member.leads();
    if !current {
        // Kafka: `NotLeaderException`, after which the controller renounces.
        return at.controller.renounce(cx);
    }
    at.controller.memory.push(number);
    let mut raft = Side {
        me: at.me,
        member: at.member,
        log: at.log,
    };
    raft.append(cx, Content::Metadata(number));
}

/// Handles an unexpected failure in the active controller. It renounces, and also resigns as raft leader if the rule is on.
pub fn on_fail(at: WriteSide<'_>, cx: &mut Context<'_>) {
    let epoch = at.controller.active;
    at.controller.renounce(cx);
    let mut raft = Side {
        me: at.me,
        member: at.member,
        log: at.log,
    };
    let coupled = cx.config().rules.controller_resign_coupled == Switch::On;
    if coupled && raft.member.leads() && epoch == Some(raft.member.epoch()) {
        raft.resign(cx);
    }
}

/// Clears the state in memory when the process ends.
pub fn on_end(at: ControllerSide<'_>) {
    *at.controller = Controller::default();
}
