//! Consumers that read from a nearby follower (KIP-392): redirection, received records, and return to the leader.

use checker::properties::LIVENESS;
use models::World;
use models::config::{ClientConfig, ClientKind, Config, ConsumerConfig, Reset, Wants};
use models::fact::Fact;
use models::message::Command;
use models::rules::{Features, RedirectBy, RedirectTo, Switch};
use models::state::client::{Client, Consuming, Work};
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, ClientId, Node, Offset, Partition};
use models::terms::{Election, Event, Lane, Timer};
use models::world::settle::{next_harmless, settle, settled};
use sim_core::{Action, Failure, Offer, Op, Recorded, Scratch};

const READER: Node = Node::Client(ClientId(1));
const POLL: Action<models::Kafka> = Action::Command(READER, Command::Poll);
const WRITE: Action<models::Kafka> = Action::Command(Node::Client(ClientId(0)), Command::SendNext);

/// Brokers 2 and 3 are near the reader; leader 1 is not.
fn config() -> Config {
    let mut config = Config::small(Features::KRAFT_4_3, 3, 2);
    config.racks = [2, 3].map(|id| (BrokerId(id), "near".into())).into();
    config.clients.push(ClientConfig {
        name: "reader".into(),
        kind: ClientKind::Consumer(ConsumerConfig {
            partition: Partition(0),
            reset: Reset::Earliest,
            wants: Wants::Records,
            nearby: [BrokerId(2), BrokerId(3)].into_iter().collect(),
        }),
    });
    config.faults = Faults::default()
        .with(Fault::Kill, 3)
        .with(Fault::Power, 1)
        .with(Fault::Expiry, 1);
    config
}

fn then(world: &mut World<'_>, action: Action<models::Kafka>) {
    let offer = world.find(&action).expect("it is possible now");
    world.apply_default(&offer, &mut Scratch::default());
    settle(world, &mut Scratch::default());
}

fn reader<'w>(world: &'w World<'_>) -> &'w Consuming {
    match world.get(Slot::Client(ClientId(1))) {
        Value::Client(Client {
            work: Work::Consumer(consuming),
            ..
        }) => consuming,
        other => panic!("the slot of the reader holds {other:?}"),
    }
}

/// Polls once. Returns the broker that responds, and the number of records.
fn served_by(world: &mut World<'_>) -> Option<(BrokerId, usize)> {
    let mut scratch = Scratch::default();
    let poll = world.find(&POLL).expect("it is idle");
    world.apply_default(&poll, &mut scratch);
    let mut offers = Vec::new();
    loop {
        let told = scratch.ops.iter().find_map(|(_, op)| match op {
            Op::Record(_, Fact::Delivered { from, records, .. }) => Some((*from, records.len())),
            _ => None,
        });
        world.enabled(&mut offers);
        match (told, next_harmless(&offers)) {
            (Some(told), _) => return Some(told),
            (None, None) => return None,
            (None, Some(offer)) => world.apply_default(offer, &mut scratch),
        }
    }
}

#[test]
fn a_consumer_is_sent_to_the_replica_near_it_and_reads_there_up_to_its_high_watermark() {
    let config = config();
    let mut world = settled(&config);
    let sent_to = |world: &World<'_>| reader(world).preferred;
    assert_eq!(sent_to(&world), Some(BrokerId(3)), "both are as far: the larger id");
    then(&mut world, Action::Fire(READER, Timer::ReadReplica));
    then(&mut world, WRITE);
    assert_eq!(served_by(&mut world), None, "the leader has an address, no records");
    assert_eq!(sent_to(&world), Some(BrokerId(3)));
    assert_eq!(served_by(&mut world), Some((BrokerId(3), 1)));
    assert_eq!(reader(&world).position, Offset(1));
}

#[test]
fn it_asks_the_leader_again_after_a_while_or_when_its_replica_is_gone() {
    let config = config();
    let mut world = settled(&config);
    then(&mut world, POLL);
    assert_eq!(reader(&world).preferred, Some(BrokerId(3)));
    then(&mut world, Action::Fire(READER, Timer::ReadReplica));
    assert_eq!(reader(&world).preferred, None);
    then(&mut world, POLL);
    then(&mut world, Action::Environment(Event::Kill(BrokerId(3))));
    assert_eq!(reader(&world).preferred, None);
    then(&mut world, POLL);
    assert_eq!(reader(&world).preferred, Some(BrokerId(2)));
    then(&mut world, Action::Environment(Event::Kill(BrokerId(2))));
    then(&mut world, POLL);
    assert_eq!(reader(&world).preferred, None, "nobody near it is left");
}

/// Performs everything that happens by itself, except deliveries from these queues.
fn rest_without(world: &mut World<'_>, held: &[Slot]) {
    let (mut offers, mut scratch) = (Vec::new(), Scratch::default());
    let is_held =
        |offer: &Offer<models::Kafka>| matches!(&offer.action, Action::Deliver(queue) if held.contains(queue));
    loop {
        world.enabled(&mut offers);
        offers.retain(|offer| !is_held(offer));
        let Some(next) = next_harmless(&offers) else { return };
        world.apply_default(next, &mut scratch);
    }
}

#[test]
fn a_follower_that_lacks_records_sends_nobody_back_to_the_beginning() {
    for (asks, position) in [(Switch::On, 1), (Switch::Off, 0)] {
        let mut config = config();
        config.controller.out_of_range_asks_leader = asks;
        let ClientKind::Consumer(consumer) = &mut config.clients[1].kind else {
            panic!("the second client reads")
        };
        consumer.nearby = [BrokerId(2)].into_iter().collect();
        let mut world = settled(&config);
        for action in [WRITE, POLL, POLL] {
            then(&mut world, action);
        }
        assert_eq!(reader(&world).position, Offset(1));
        // Broker 2 loses the record and returns before the leader is notified.
        let power = Action::Environment(Event::Power(BrokerId(2)));
        let power = world.find(&power).expect("the budget has one");
        world.apply(&power, &mut Recorded::new(&[0, 1, 0]), &mut Scratch::default());
        let news = Slot::Queue(Node::Controller, Node::Broker(BrokerId(1)), Lane::Metadata);
        let fetch = Slot::Queue(
            Node::Broker(BrokerId(2)),
            Node::Broker(BrokerId(1)),
            Lane::Fetch(Partition(0)),
        );
        for action in [Action::Environment(Event::Start(BrokerId(2))), POLL, POLL] {
            let offer = world.find(&action).expect("it is possible now");
            world.apply_default(&offer, &mut Scratch::default());
            rest_without(&mut world, &[news, fetch]);
        }
        assert_eq!(
            (reader(&world).position, reader(&world).preferred),
            (Offset(position), None)
        );
    }
}

#[test]
fn before_2_4_a_leader_sends_nobody_anywhere() {
    let mut config = config();
    let old = &mut config.brokers;
    old.iter_mut()
        .for_each(|broker| broker.features.redirect_by = RedirectBy::Nobody);
    let mut world = settled(&config);
    then(&mut world, WRITE);
    assert_eq!(served_by(&mut world), Some((BrokerId(1), 1)));
    assert_eq!(reader(&world).preferred, None);
}

#[test]
fn two_followers_that_led_before_send_a_consumer_to_each_other() {
    let in_the_end = |redirect_by| {
        let features = Features {
            redirect_by,
            redirect_to: RedirectTo::LiveCopy,
            ..Features::KRAFT_4_3
        };
        let mut config = config();
        config.brokers.iter_mut().for_each(|broker| broker.features = features);
        config.faults = Faults::default().with(Fault::Expiry, 3);
        let mut world = settled(&config);
        then(&mut world, WRITE);
        let session = |id| Action::Fire(Node::Controller, Timer::Session(BrokerId(id)));
        // Broker 2 leads, then broker 3, then broker 1 again.
        then(&mut world, session(1));
        let both = world.find(&session(1)).expect("it is back");
        world.apply_default(&both, &mut Scratch::default());
        then(&mut world, session(2));
        let elect = Command::Elect(Partition(0), Election::Preferred);
        then(&mut world, Action::Command(Node::Controller, elect));
        let property = LIVENESS.iter().find(|property| property.name == "reads-catch-up");
        (property.expect("it is registered").check)(&world)
    };
    assert_eq!(in_the_end(RedirectBy::Leader), Ok(()));
    let reason = "client reader keeps polling and stays at offset 0, though everything below 1 is committed";
    assert_eq!(in_the_end(RedirectBy::AnyReplica), Err(Failure::new("p0", reason)));
}
