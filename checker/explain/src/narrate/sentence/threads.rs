//! Sentences for the second half of a split step, and for the steps of tiered storage.

use std::fmt::Display;

use models::fact::Fact;
use models::message::MovedToTier;
use models::state::slots::{Slot, Value};
use models::terms::Thread;
use models::terms::ids::{BrokerId, Node, Partition};
use models::terms::tiered::TierCommand;

use super::StepFormatter;

impl StepFormatter<'_, '_> {
    pub(super) fn continuation(&self, node: Node, partition: Partition, thread: Thread, peer: BrokerId) -> String {
        let Node::Broker(id) = node else {
            return format!("{} continues", self.node(node));
        };
        let next = match self.replayed.value(Slot::Replica(id, partition), self.step.number - 1) {
            Some(Value::Replica(replica)) => replica.next_step(thread, peer).map(ToString::to_string),
            _ => None,
        };
        let work = next.unwrap_or_else(|| format!("continues its {thread}"));
        if peer == id {
            self.tier_step(node, partition, &work)
        } else {
            self.tier_step(node, partition, &format!("{work}, for broker {peer}"))
        }
    }

    /// Describes what a replica has done for tiered storage, or else the work that the step stands for.
    pub(super) fn tier_step(&self, node: Node, partition: Partition, work: &dyn Display) -> String {
        let done = self.tier_facts().unwrap_or_else(|| work.to_string());
        format!("{} {done}{}", self.node(node), self.names.within(partition))
    }

    pub(super) fn tier_command(&self, node: Node, partition: Partition, command: &TierCommand) -> String {
        let within = self.names.within(partition);
        match self.tier_facts() {
            Some(done) => format!("{command}{within}; {} {done}", self.node(node)),
            None => format!("{command}{within}"),
        }
    }

    pub(super) fn moved_to_tier(&self, me: &str, moved: &MovedToTier) -> String {
        let lookup = self.tier_facts().map(|failure| format!(", but {failure}"));
        format!("{me} receives {}{}", moved.error(), lookup.unwrap_or_default())
    }

    fn tier_facts(&self) -> Option<String> {
        let texts = self.step.facts().filter_map(|(_, fact)| match fact {
            Fact::Tier(_, fact) => Some(fact.to_string()),
            _ => None,
        });
        texts.reduce(|earlier, later| format!("{earlier}, and {later}"))
    }
}
