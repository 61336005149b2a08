//! Actions offered by processes, links and connections, independent of the protocol.

use alloc::vec::Vec;

use sim_core::{Action, Arrival, Broken, Hold, Input, Offer, Offers, Op, Queue};

use super::{End, Fault, Kind, Layer, LinkHealing, Links, Local, Mark, MemberEvent, Quorum, Slot, environment};
use crate::terms::members::{Lane, NodeId};

/// Offers to end a running process, or to start a stopped one, and to replace its disk. That ends a running process, too.
pub fn of_process<M: Quorum>(config: &M::Config, id: NodeId, is_up: bool, out: &mut Offers<'_, M>) {
    let wipe = if is_up {
        for (event, end, kind) in [
            (MemberEvent::Kill(id), End::Kill, Kind::Kill),
            (MemberEvent::Power(id), End::Power, Kind::Power),
        ] {
            out.push(ended(config, id, event, end).spending(Fault::Of(kind)));
        }
        ended(config, id, MemberEvent::Wipe(id), End::Kill)
    } else {
        out.push(started(config, id));
        environment(MemberEvent::Wipe(id))
    };
    out.push(wipe.step(id, Input::Local(Local::Wipe)).spending(Fault::Of(Kind::Wipe)));
}

fn peers<M: Quorum>(config: &M::Config, id: NodeId) -> impl Iterator<Item = (NodeId, Lane)> {
    let others = M::nodes(config).without(id).iter();
    others.flat_map(|peer| [(peer, Lane::Ask), (peer, Lane::Answer)])
}

/// Builds the offer that ends a process and closes all its connections.
///
/// Differs from Kafka: when a member of a quorum ends, its peers drop its requests, and see no disconnect for their
/// own. Real peers see the disconnect, but a timer ends their wait in both cases.
fn ended<M: Quorum>(config: &M::Config, id: NodeId, event: MemberEvent, end: End) -> Offer<M> {
    let mut offer = environment(event);
    for (peer, lane) in peers::<M>(config, id) {
        offer = offer.op(Slot::Queue(peer, id, lane), Op::Refuse);
        offer = offer.op(Slot::Queue(id, peer, lane), Op::Drop);
    }
    for peer in M::nodes(config).without(id).iter() {
        offer = offer.op(Slot::Member(peer), Op::Mark(Mark::Dead(id)));
    }
    if M::client(config) == Layer::Attached {
        offer = offer
            .op(Slot::Queue(NodeId::CLIENT, id, Lane::Ask), Op::Refuse)
            .op(Slot::Queue(id, NodeId::CLIENT, Lane::Answer), Op::Drop)
            .op(Slot::Client, Op::Mark(Mark::Dead(id)));
    }
    offer = offer.step(id, Input::Local(Local::End(end)));
    match M::controllers(config) {
        Layer::Absent => offer,
        Layer::Attached => offer
            .op(Slot::Queue(id, id, Lane::Ask), Op::Drop)
            .step(id, Input::Local(Local::EndController)),
    }
}

fn started<M: Quorum>(config: &M::Config, id: NodeId) -> Offer<M> {
    let mut listening = peers::<M>(config, id).fold(environment(MemberEvent::Start(id)), |offer, (peer, lane)| {
        offer.op(Slot::Queue(peer, id, lane), Op::Listen)
    });
    if M::client(config) == Layer::Attached {
        listening = listening.op(Slot::Queue(NodeId::CLIENT, id, Lane::Ask), Op::Listen);
    }
    listening.step(id, Input::Local(Local::Start))
}

/// Offers to cut links, in one or both directions, and to heal them.
pub fn of_links<M: Quorum>(config: &M::Config, links: &Links, out: &mut Offers<'_, M>) {
    let nodes: Vec<NodeId> = M::nodes(config).iter().collect();
    for (at, a) in nodes.iter().enumerate() {
        for b in &nodes[at + 1..] {
            if links.is_cut(*a, *b) || links.is_cut(*b, *a) {
                if M::healing(config) == LinkHealing::Possible {
                    out.push(heal(*a, *b));
                }
                continue;
            }
            let both = held(environment(MemberEvent::Cut(*a, *b)), *a, *b);
            out.push(held(both, *b, *a).spending(Fault::Of(Kind::Cut)));
            for (from, to) in [(*a, *b), (*b, *a)] {
                let one = held(environment(MemberEvent::CutOneWay(from, to)), from, to);
                out.push(one.spending(Fault::Of(Kind::CutOneWay)));
            }
        }
    }
}

fn held<M: Quorum>(offer: Offer<M>, from: NodeId, to: NodeId) -> Offer<M> {
    let offer = offer.op(Slot::Links, Op::Mark(Mark::Close(from, to)));
    [Lane::Ask, Lane::Answer].into_iter().fold(offer, |offer, lane| {
        offer.op(Slot::Queue(from, to, lane), Op::Hold(Hold::Cut))
    })
}

fn heal<M: Quorum>(a: NodeId, b: NodeId) -> Offer<M> {
    let mut offer = environment(MemberEvent::Heal(a, b));
    for (from, to) in [(a, b), (b, a)] {
        offer = offer.op(Slot::Links, Op::Mark(Mark::Open(from, to)));
        for lane in [Lane::Ask, Lane::Answer] {
            offer = offer.op(Slot::Queue(from, to, lane), Op::Release(Hold::Cut));
        }
    }
    offer
}

/// Offers the next delivery of a queue, and the faults of its connection.
pub fn of_queue<M: Quorum>((from, to, lane): (NodeId, NodeId, Lane), queue: &Queue<M::Msg>, out: &mut Offers<'_, M>) {
    let slot = Slot::Queue(from, to, lane);
    let received = |msg: &M::Msg, arrival| Input::Received {
        from,
        msg: msg.clone(),
        arrival,
    };
    match queue.head() {
        None => {}
        Some(Err(Broken)) => out.push(
            Offer::new(Action::Deliver(slot))
                .op(slot, Op::Acknowledge)
                .step(to, Input::Disconnected(slot)),
        ),
        Some(Ok(msg)) => {
            let offer = Offer::new(Action::Deliver(slot)).op(slot, Op::Pop);
            out.push(offer.step(to, received(msg, Arrival::InOrder)));
        }
    }
    if let Some(msg) = queue.overdue() {
        let offer = Offer::new(Action::DeliverOverdue(slot)).op(slot, Op::PopOverdue);
        out.push(offer.step(to, received(msg, Arrival::Overdue)));
    }
    // Excludes clients. They lose a connection by a separate action that moves them to another server.
    if lane == Lane::Ask && from != to && from != NodeId::CLIENT && !queue.is_empty() {
        let reset = environment(MemberEvent::Reset(from, to)).op(slot, Op::Drop);
        out.push(broken(reset, from, to).spending(Fault::Of(Kind::Reset)));
        let late = environment(MemberEvent::Late(from, to))
            .op(slot, Op::Outlive)
            .op(slot, Op::Drop);
        out.push(broken(late, from, to).spending(Fault::Of(Kind::Late)));
    }
}

/// Breaks the connection that `from` opened. `from` receives a disconnect, and `to` drops the requests that wait for a response.
fn broken<M: Quorum>(offer: Offer<M>, from: NodeId, to: NodeId) -> Offer<M> {
    offer
        .op(Slot::Queue(to, from, Lane::Answer), Op::Break)
        .op(Slot::Member(to), Op::Mark(Mark::Gone(from)))
}

/// Applies an operation to a queue of these models.
pub fn on_queue<M: Quorum>(queue: &mut Queue<M::Msg>, op: &Op<M>) {
    match op {
        Op::Push(msg) => queue.push(msg.clone()),
        Op::Pop => queue.pop(),
        Op::PopOverdue => queue.pop_overdue(),
        Op::Acknowledge => queue.acknowledge(),
        Op::Refuse => queue.refuse(),
        Op::Listen => queue.listen(),
        Op::Break => queue.break_off(),
        Op::Drop => queue.drop_content(),
        Op::Outlive => queue.outlive(),
        Op::Hold(cause) => queue.hold(*cause),
        Op::Release(cause) => queue.release(*cause),
        Op::Open | Op::Learn | Op::Reset | Op::Keep | Op::Repeat | Op::Spend(_) | Op::Record(..) | Op::Mark(_) => {
            panic!("no such operation on a queue: {op}")
        }
    }
}
