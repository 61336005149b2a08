//! Passes each input of an application to its handler, and lists its actions.

use alloc::vec::Vec;

use sim_core::{Input, Op};

use super::{member, processor, producer};
use crate::config::Config;
use crate::message::{Command, Msg};
use crate::state::application::{Application, Job};
use crate::state::slots::Slot;
use crate::terms::Timer;
use crate::terms::ids::{BrokerId, ClientId, Node};
use crate::{Context, Kafka};

/// Returns the next command of the workload.
pub fn next_command(config: &Config, me: ClientId, own: &Application) -> Option<Command> {
    match &own.job {
        Job::Member(subscriber) => member::may_poll(config, subscriber).then_some(Command::Poll),
        Job::Producer(numbering) => producer::may_send(config, me, numbering).then_some(Command::SendNext),
        Job::Processor(own) => processor::may_poll(config, me, own).then_some(Command::Poll),
    }
}

/// Returns the timers that may fire. They follow from the state.
pub fn timers(config: &Config, me: ClientId, own: &Application) -> Vec<Timer> {
    let mut timers = Vec::new();
    if own.network.lookup.is_some() {
        timers.extend(config.broker_ids().map(Timer::Lookup));
    }
    if !awaited(own).is_empty() {
        timers.push(Timer::Request);
    }
    match &own.job {
        Job::Member(subscriber) => {
            timers.extend(member::may_heartbeat(subscriber).then_some(Timer::Heartbeat));
            timers.extend(member::may_stop(config, me, subscriber, &own.network).then_some(Timer::Halt));
        }
        Job::Processor(own) => timers.extend(processor::may_heartbeat(own).then_some(Timer::Heartbeat)),
        Job::Producer(_) => {}
    }
    if own
        .job
        .numbering()
        .is_some_and(|numbering| producer::may_give_up(config, me, numbering))
    {
        timers.push(Timer::Delivery);
    }
    timers
}

/// Handles an input, and then sends the requests that are due.
///
/// # Panics
/// If applications never get this input.
pub fn on_input(own: &mut Application, cx: &mut Context<'_>, me: ClientId, input: &Input<Kafka>) {
    match (input, &mut own.job) {
        (Input::Commanded(Command::Poll), Job::Member(subscriber)) => member::poll(subscriber, cx),
        (Input::Commanded(Command::SendNext), Job::Producer(numbering)) => producer::take(numbering, cx, me),
        (Input::Commanded(Command::Refresh), Job::Producer(numbering)) => producer::start(numbering, cx, me),
        (Input::Commanded(Command::Poll), Job::Processor(own)) => member::poll(&mut own.subscriber, cx),
        (Input::Commanded(Command::Refresh), Job::Processor(own)) => producer::start(&mut own.numbering, cx, me),
        (Input::Commanded(Command::Refresh) | Input::Fired(Timer::Lookup(_)), _) => {}
        (Input::Fired(Timer::Heartbeat), Job::Member(subscriber)) => member::heartbeat(subscriber),
        (Input::Fired(Timer::Delivery), Job::Producer(numbering)) => producer::abandon(numbering, cx, None),
        (Input::Fired(Timer::Heartbeat), Job::Processor(own)) => member::heartbeat(&mut own.subscriber),
        (Input::Fired(Timer::Delivery), Job::Processor(own)) => producer::abandon(&mut own.numbering, cx, None),
        (Input::Fired(Timer::Halt), Job::Member(subscriber)) => member::stop(subscriber, &mut own.network, cx, me),
        (Input::Fired(Timer::Request), _) => awaited(own).into_iter().for_each(|broker| close(own, cx, me, broker)),
        (Input::Disconnected(Slot::Queue(Node::Broker(broker), ..)), _) => close(own, cx, me, *broker),
        (Input::Disconnected(queue @ Slot::Queue(_, Node::Broker(broker), _)), _) => {
            // The connection was refused, so no request on it arrives.
            cx.order(*queue, Op::Drop);
            lose(own, cx, me, *broker);
        }
        (
            Input::Received {
                from: Node::Broker(from),
                msg,
                ..
            },
            _,
        ) => receive(own, cx, me, *from, msg),
        (input, _) => panic!("client {me} has no handler for {input:?}"),
    }
    own.network.lookup = None;
    match &mut own.job {
        Job::Member(subscriber) => member::send(subscriber, &mut own.network, cx, me),
        Job::Producer(numbering) => producer::send(numbering, &mut own.network, cx, me),
        Job::Processor(both) => processor::send(both, &mut own.network, cx, me),
    }
}

fn receive(own: &mut Application, cx: &mut Context<'_>, me: ClientId, from: BrokerId, msg: &Msg) {
    match &mut own.job {
        Job::Member(subscriber) => member::receive(subscriber, &mut own.network, cx, (me, from), msg),
        Job::Producer(numbering) => producer::receive(numbering, &mut own.network, cx, (me, from), msg),
        Job::Processor(both) => processor::receive(both, &mut own.network, cx, (me, from), msg),
    }
}

/// Returns the brokers with a request in flight.
fn awaited(own: &Application) -> Vec<BrokerId> {
    let mut brokers: Vec<BrokerId> = own.network.asked.into_iter().collect();
    if let Some(numbering) = own.job.numbering() {
        brokers.extend(producer::awaited(numbering));
    }
    brokers
}

/// Ends an open connection. The broker may still respond to the request in flight.
fn close(own: &mut Application, cx: &Context<'_>, me: ClientId, broker: BrokerId) {
    if own.network.asked == Some(broker) {
        own.network.turn.0 += 1;
    }
    lose(own, cx, me, broker);
}

/// Fails all requests to a broker, and removes it from the metadata.
fn lose(own: &mut Application, cx: &Context<'_>, me: ClientId, broker: BrokerId) {
    let was_asked = own.network.forget(broker);
    match &mut own.job {
        Job::Member(subscriber) => member::lose(subscriber, &own.network, cx.config(), me, was_asked),
        Job::Producer(numbering) => producer::lose(numbering, broker),
        Job::Processor(both) => {
            let was_asked = was_asked && processor::is_polling(both);
            member::lose(&mut both.subscriber, &own.network, cx.config(), me, was_asked);
            producer::lose(&mut both.numbering, broker);
        }
    }
}
