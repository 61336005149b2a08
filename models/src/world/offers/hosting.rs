//! Actions of coordinators and applications, and the steps with which a coordinator follows its replica.

use alloc::vec::Vec;

use sim_core::{Action, Input, Offer, Op};

use super::parts::{Offers, firing};
use crate::config::Config;
use crate::config::coordination::Stop;
use crate::hosting::{self, Cost};
use crate::message::Msg;
use crate::state::application::Application;
use crate::state::coordinator::Coordinator;
use crate::state::slots::{Slot, guest};
use crate::terms::faults::Fault;
use crate::terms::ids::{BrokerId, ClientId, Node, Partition};
use crate::terms::{Lane, Local, Mark, Timer};
use crate::world::step::step;
use crate::{Kafka, Stage, application};

pub(super) fn of_coordinator(
    config: &Config,
    (id, partition): (BrokerId, Partition),
    coordinator: &Coordinator,
    out: &mut Offers<'_>,
) {
    for (timer, cost) in hosting::timers(config, coordinator) {
        let offer = firing(Node::Broker(id), Timer::Coordinator(partition, timer));
        out.push(match cost {
            Cost::Free => offer,
            Cost::Expiry => offer.spending(Fault::Expiry),
        });
    }
}

pub(super) fn of_application(config: &Config, id: ClientId, own: &Application, out: &mut Offers<'_>) {
    let me = Node::Client(id);
    for timer in application::timers(config, id, own) {
        out.push(match (timer, own.network.lookup) {
            (Timer::Lookup(broker), Some(partition)) => Offer::new(Action::Fire(me, timer))
                .step(Node::Broker(broker), Input::Local(Local::Lookup(id, partition)))
                .step(me, Input::Fired(timer)),
            (Timer::Delivery, _) => firing(me, timer).spending(Fault::Expiry),
            (Timer::Halt, _) => firing(me, timer).spending(match config.coordination().members[&id].stops {
                Some(Stop::Hang) => Fault::Pause,
                Some(Stop::Exit) | None => Fault::Kill,
            }),
            _ => firing(me, timer),
        });
    }
    if let Some(command) = application::next_command(config, id, own) {
        out.push(Offer::new(Action::Command(me, command.clone())).step(me, Input::Commanded(command)));
    }
}

/// Adds a step for each coordinator and each purgatory whose replica or metadata the steps of an action may change.
#[inline]
pub(super) fn follow(config: &Config, offer: &mut Offer<Kafka>) {
    if config.coordination.is_some() {
        add_followers(config, offer);
    }
}

/// Returns the offer with the steps of [`follow`].
#[inline]
pub(super) fn followed(config: &Config, mut offer: Offer<Kafka>) -> Offer<Kafka> {
    follow(config, &mut offer);
    offer
}

fn add_followers(config: &Config, offer: &mut Offer<Kafka>) {
    let mut changed = Vec::new();
    for (node, input) in &offer.steps {
        let Node::Broker(id) = *node else { continue };
        let mut slots = Vec::new();
        step(config, *node, input, &mut Stage::Describe(&mut slots));
        let partitions = guests(config, id).map(|(partition, _)| partition);
        match input {
            Input::Local(Local::End(_)) => return,
            // These handlers follow by themselves.
            Input::Received {
                msg: Msg::Call(_) | Msg::Read { .. } | Msg::Who(_),
                ..
            } => {}
            // A follower has no coordinator.
            Input::Received {
                msg: Msg::Fetched(_), ..
            } if config.coordination().rules.coordinator_unloads.is_on() => {}
            Input::Disconnected(Slot::Queue(_, _, Lane::Markers | Lane::Verification)) => {}
            Input::Received {
                msg: Msg::Metadata(_) | Msg::Snapshot(_) | Msg::UpdateMetadata(_),
                ..
            } => {
                changed.extend(partitions.map(|partition| (id, partition)));
            }
            _ => {
                let touched = partitions.filter(|partition| slots.contains(&Slot::Replica(id, *partition)));
                changed.extend(touched.map(|partition| (id, partition)));
            }
        }
    }
    changed.sort_unstable();
    changed.dedup();
    let steps = changed
        .into_iter()
        .map(|(id, partition)| (Node::Broker(id), Input::Local(Local::Follow(partition))));
    offer.steps.extend(steps);
}

/// Adds the steps after the connection for markers or verifications to `peer` has failed. After a refusal, the requests of the peer
/// stay valid.
pub(super) fn disconnected(config: &Config, mut offer: Offer<Kafka>, me: Node, queue: Slot) -> Offer<Kafka> {
    let (Node::Broker(id), Slot::Queue(Node::Broker(from), Node::Broker(to), lane)) = (me, queue) else {
        return offer;
    };
    if !matches!(lane, Lane::Markers | Lane::Verification) {
        return offer;
    }
    let peer = if from == id { to } else { from };
    for (partition, _) in guests(config, id) {
        let local = match (config.coordination().has_transactions(partition), lane) {
            (false, Lane::Markers) | (true, Lane::Verification) => Local::Unanswered(partition, peer),
            (true, Lane::Markers) if from == peer => Local::Abandoned(partition, peer),
            _ => continue,
        };
        offer = offer.step(me, Input::Local(local));
    }
    offer
}

/// Adds a step for each transaction coordinator whose markers may find the failed log directory of another broker.
pub(super) fn storage_failed(config: &Config, mut offer: Offer<Kafka>, failed: BrokerId) -> Offer<Kafka> {
    for id in config.broker_ids().filter(|id| *id != failed) {
        let homes =
            guests(config, id).filter(|(home, _)| config.coordination().transactions_in(*home).next().is_some());
        offer
            .steps
            .extend(homes.map(|(home, _)| (Node::Broker(id), Input::Local(Local::StorageFailed(home, failed)))));
    }
    offer
}

/// Applies `mark` to the coordinators and purgatories of a broker.
pub(super) fn marked(config: &Config, offer: Offer<Kafka>, id: BrokerId, mark: Mark) -> Offer<Kafka> {
    guests(config, id).fold(offer, |offer, (_, slot)| offer.op(slot, Op::Mark(mark)))
}

fn guests(config: &Config, id: BrokerId) -> impl Iterator<Item = (Partition, Slot)> + '_ {
    let hosted = config.coordination.iter().flat_map(move |_| config.hosted(id));
    hosted.filter_map(move |partition| Some((partition, guest(config, id, partition)?.0)))
}
