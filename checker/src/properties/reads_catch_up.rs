//! Under a serving leader, a consumer that keeps polling receives every committed record.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::config::{ClientKind, TimeModel, Wants};
use models::message::Command;
use models::state::client::{Client, Consuming, Work};
use models::state::slots::{Slot, Value};
use models::terms::Timer;
use models::terms::ids::{ClientId, Node, Offset};
use models::world::settle::settle;
use sim_core::{Action, Failure, Input, Offer, Scratch};

use super::About;
use super::shared::Quiet;
use crate::quiescence::is_at_rest;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "reads-catch-up",
    claim: "Under a serving leader, a consumer that keeps polling receives every committed record.",
    formula: "□(∃ Live leader) ∧ □◇(c polls) ∧ r is committed ⇝ c gets r",
    assumptions: "checked when the cluster is quiescent: from there, the consumer polls again and again, and its \
                  metadata and preferred read replica expire once (`metadata.max.age.ms`); not checked with a clock, while \
                  brokers repeat the same steps for ever, or for a consumer that stops with an error when its \
                  position is out of range",
    source: "KIP-392, KAFKA-13778, KAFKA-15390; AbstractFetch.selectReadReplica",
    korean: "일하는 리더가 있으면, 계속 요청하는 컨슈머는 결국 커밋된 레코드를 모두 받는다.",
};

/// Checks the final, quiescent world.
pub(super) fn check(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    if world.config().pace == TimeModel::Clock {
        return Ok(());
    }
    for id in world.config().client_ids() {
        let partition = world.config().target(id);
        // With ZooKeeper, clients lose the leader of a topic as soon as its deletion is requested.
        let Some((_, state)) = quiet.partitions().find(|(own, _)| *own == partition) else {
            continue;
        };
        let (Some(consuming), Some(leader)) = (reader(world, id), quiet.serving_leader(partition, state)) else {
            continue;
        };
        let Value::Log(log) = world.get(Slot::Log(leader, partition)) else {
            continue;
        };
        // `intact-records-readable` judges the reads of these.
        if !super::shared::ledger(world.get(Slot::Ledger))
            .damaged_records(partition)
            .is_empty()
        {
            continue;
        }
        let end = log.high_watermark();
        if consuming.is_idle() && consuming.position < end && is_at_rest(world) && !comes_to(world, id, end) {
            let name = &world.config().clients[usize::from(id.0)].name;
            let reason = format!(
                "client {name} keeps polling and stays at offset {}, though everything below {end} is committed",
                consuming.position
            );
            return Err(Failure::new(partition.to_string(), reason));
        }
    }
    Ok(())
}

/// Returns the state of a client that reads records.
fn reader<'w>(world: &'w World<'_>, id: ClientId) -> Option<&'w Consuming> {
    let ClientKind::Consumer(consumer) = &world.config().clients[usize::from(id.0)].kind else {
        return None;
    };
    match world.get(Slot::Client(id)) {
        Value::Client(Client {
            work: Work::Consumer(consuming),
            ..
        }) if consumer.wants == Wants::Records => Some(consuming),
        _ => None,
    }
}

/// Whether polls alone bring the client to `end`. Its behaviour depends only on its own state, so a repeated state
/// repeats forever. The only exceptions are its metadata and a preferred read replica, which expire.
fn comes_to(world: &World<'_>, id: ClientId, end: Offset) -> bool {
    let (mut world, mut scratch) = (world.clone(), Scratch::default());
    let mut ask = |world: &mut World<'_>, offer: Offer<models::Kafka>| {
        world.apply_default(&offer, &mut scratch);
        settle(world, &mut scratch);
    };
    let me = Node::Client(id);
    let (mut seen, mut given_up) = (Vec::new(), false);
    loop {
        let now = world.get(Slot::Client(id)).clone();
        if reader(&world, id).is_some_and(|consuming| consuming.position >= end) {
            return true;
        }
        if seen.contains(&now) {
            if given_up {
                return false;
            }
            given_up = true;
            seen.clear();
            let old = Offer::new(Action::Fire(me, Timer::ReadReplica));
            ask(&mut world, old.step(me, Input::Fired(Timer::ReadReplica)));
            let refresh = Offer::new(Action::Command(me, Command::Refresh));
            ask(&mut world, refresh.step(me, Input::Commanded(Command::Refresh)));
        } else {
            seen.push(now);
        }
        let poll = Offer::new(Action::Command(me, Command::Poll));
        ask(&mut world, poll.step(me, Input::Commanded(Command::Poll)));
    }
}
