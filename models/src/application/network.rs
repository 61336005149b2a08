//! The known leaders of a client, and its request in flight. Kafka: `NetworkClient`, `Metadata`.

use alloc::boxed::Box;

use crate::Context;
use crate::broker::ImageSide;
use crate::message::Msg;
use crate::message::coordination::{Call, Turn};
use crate::state::application::Network;
use crate::state::slots::Slot;
use crate::terms::Mark;
use crate::terms::ids::{BrokerId, ClientId, LeaderEpoch, Node, Partition};

/// Gives a client the leader in this broker's metadata (`Metadata`, `FindCoordinator`).
///
/// Differs from Kafka: a member of a group, or an `Idempotent` or `Transactional` client, looks up a leader or a
/// coordinator in one step. Kafka needs a request and a response, but a late response has the same effect as a slow
/// request to the outdated leader.
pub fn on_leader_lookup(at: ImageSide<'_>, cx: &mut Context<'_>, client: ClientId, partition: Partition) {
    if let Some(state) = at.image.0.partition(partition)
        && let Some(leader) = state.leader
    {
        cx.mark(
            Slot::Client(client),
            Mark::Leader(partition, leader, state.leader_epoch),
        );
    }
}

impl Network {
    /// Returns the leader of a partition. Without one, the client looks it up next.
    pub(super) fn leader(&mut self, partition: Partition) -> Option<(BrokerId, LeaderEpoch)> {
        let known = self.leaders.get(&partition).copied();
        if known.is_none() {
            self.lookup.get_or_insert(partition);
        }
        known
    }

    pub(super) fn ask(&mut self, cx: &mut Context<'_>, broker: BrokerId, request: Msg) {
        self.asked = Some(broker);
        cx.send(Node::Broker(broker), request);
    }

    pub(super) fn call(&mut self, cx: &mut Context<'_>, broker: BrokerId, call: impl FnOnce(Turn) -> Call) {
        self.ask(cx, broker, Msg::Call(Box::new(call(self.turn))));
    }

    /// Returns true if a response belongs to the request in flight, which it then ends.
    pub(super) fn takes(&mut self, from: BrokerId, turn: Turn) -> bool {
        turn == self.turn && self.asked.take_if(|asked| *asked == from).is_some()
    }

    /// Removes a broker as the leader of all partitions. Returns true if it had the request in flight.
    pub(super) fn forget(&mut self, broker: BrokerId) -> bool {
        self.leaders.retain(|_, (leader, _)| *leader != broker);
        self.asked.take_if(|asked| *asked == broker).is_some()
    }
}
