//! Requests from a broker to the active controller. Kafka: `NodeToControllerChannelManager`, `RaftControllerNodeProvider`.

use alloc::boxed::Box;

use sim_core::{Hold, Model, Op, Since};

use super::Part;
use crate::config::TimeModel;
use crate::message::Msg;
use crate::state::slots;
use crate::terms::Timer;
use crate::terms::ids::{BrokerId, Node};
use crate::{Context, Kafka};

/// Forwards a request to the current leader, according to this process.
pub fn on_forward(at: Part<'_>, cx: &mut Context<'_>, broker: BrokerId, msg: &Msg) {
    let leader = at.manager.leader().expect("requests wait until a leader is known");
    let request = Msg::Forwarded(Box::new(msg.clone()));
    let queue = Kafka::queue(Node::Broker(broker), cx.config().roster().node(leader), &request);
    cx.order(queue, Op::Push(request));
}

/// Handles a request that was refused, because the controller is not active or its process is stopped. With a clock, the broker retries
/// after a backoff. Without one, it waits for the leader of a newer epoch.
pub fn on_refused(at: Part<'_>, cx: &mut Context<'_>, broker: BrokerId) {
    match cx.config().pace {
        TimeModel::Clock => cx.arm(&mut at.manager.timers, Timer::Channel, Since::Now),
        TimeModel::Free => at.manager.refused = at.manager.member.epoch(),
    }
    for slot in slots::outbound(cx.config(), broker) {
        cx.order(slot, Op::Hold(Hold::Stall));
    }
}

/// Retries the requests after the backoff.
pub fn on_channel(at: Part<'_>, cx: &mut Context<'_>, broker: BrokerId) {
    at.manager.timers.cancel(Timer::Channel);
    for slot in slots::outbound(cx.config(), broker) {
        cx.order(slot, Op::Release(Hold::Stall));
    }
}
