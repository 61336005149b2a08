//! Announces what has become of an operator's command, for each control plane.

use crate::Context;
use crate::fact::{Fact, Limit};
use crate::message::Command;
use crate::terms::Code;
use crate::terms::ids::TopicIndex;

/// Announces the result, and tells the ledger how many copies the operator asks for from now on.
pub(super) fn announce(cx: &mut Context<'_>, command: &Command, result: Result<(), Code>) {
    cx.config().note_result(command, result);
    cx.announce(Fact::Ordered(result));
    if result.is_err() || !cx.config().can_lose_data() {
        return;
    }
    match command {
        Command::SetMinIsr { values, .. } => {
            for (topic, min_isr) in values {
                announce_minimum(cx, *topic, *min_isr);
            }
        }
        Command::AlterTopic(topic, settings) => announce_minimum(cx, *topic, settings.min_isr),
        Command::Reassign(partition, target) => {
            cx.announce(Fact::Limited(*partition, Limit::Replicas(Some(target.len() as u8))));
        }
        Command::CancelReassignment(partition) => cx.announce(Fact::Limited(*partition, Limit::Replicas(None))),
        _ => {}
    }
}

fn announce_minimum(cx: &mut Context<'_>, topic: TopicIndex, min_isr: u8) {
    for partition in cx.config().partitions_of(topic) {
        cx.announce(Fact::Limited(partition, Limit::Minimum(min_isr)));
    }
}
