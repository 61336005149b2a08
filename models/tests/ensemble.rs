//! Tests of individually simulated ZooKeeper servers: they decide as the ideal server does, with any of them as the
//! leader.

use models::config::{Config, TimeModel};
use models::consensus::net::Layer;
use models::consensus::{net, zab};
use models::message::Command;
use models::rules::Features;
use models::state::ensemble::ZkServer;
use models::state::slots::{Slot, Value};
use models::state::zookeeper::ZooKeeper;
use models::terms::faults::Faults;
use models::terms::ids::{BrokerId, Node, Partition, ServerId, TopicIndex};
use models::terms::{Control, Event};
use models::world::settle::{settle, settled};
use models::world::{authority, latency};
use models::{Kafka, World};
use sim_core::{Action, Harmless, Scratch, Span, Timed};

/// Three brokers and three ZooKeeper servers, which are simulated individually or as one ideal server.
fn config(is_real: bool) -> Config {
    let mut config = Config::small(Features::ZK_3_9, 3, 1);
    config.pace = TimeModel::Clock;
    config.control = Control::ZooKeeper { ensemble: 3 };
    config.faults = Faults::unlimited();
    config.ensemble = is_real.then(|| zab::Config {
        servers: 3,
        rules: zab::Rules::ALL_ON,
        faults: net::Faults::entries(0),
        client: Layer::Absent,
    });
    config
}

/// Performs an action, then advances the clock by `seconds`.
fn happens(timed: &mut Timed<'_, Kafka>, action: Action<Kafka>, seconds: u64) {
    let offer = timed.world.find(&action).expect("possible here");
    timed.perform(&offer, &mut Harmless);
    let end = timed.now() + Span::from_s(seconds);
    while timed.advance(end, &mut Harmless).is_some() {}
    timed.wait_until(end);
}

fn event(event: Event) -> Action<Kafka> {
    Action::Environment(event)
}

/// A cluster with registered brokers and one topic.
fn started(config: &Config) -> Timed<'_, Kafka> {
    let mut timed = Timed::new(World::new(config), 0, latency);
    for id in config.broker_ids() {
        happens(&mut timed, event(Event::Start(id)), 3);
    }
    let topic = Command::CreateTopic(TopicIndex(0));
    happens(&mut timed, Action::Command(Node::Controller, topic), 3);
    timed
}

/// Formats the registered brokers with their broker epochs, and the leaders.
fn told(world: &World<'_>) -> String {
    let cluster = authority(world);
    let brokers = cluster
        .brokers()
        .iter()
        .map(|(id, known)| format!("{id} {}, ", known.epoch));
    let state = cluster.partition(Partition(0)).expect("the topic exists");
    format!("{}{state}", brokers.collect::<String>())
}

fn server<'w>(world: &'w World<'_>, id: ServerId) -> &'w ZkServer {
    match world.get(Slot::ZkServer(id)) {
        Value::ZkServer(server) => server,
        other => panic!("the slot holds {other:?}"),
    }
}

fn agreed<'w>(world: &'w World<'_>) -> &'w ZooKeeper {
    match world.get(Slot::ZooKeeper) {
        Value::ZooKeeper(tree) => tree,
        other => panic!("the slot holds {other:?}"),
    }
}

/// Checks that every running server has the same tree.
#[track_caller]
fn all_have_one_tree(world: &World<'_>) {
    let tree = agreed(world);
    for id in world.config().servers().filter(|id| server(world, *id).member.is_up()) {
        let own = &server(world, id).tree;
        assert_eq!((&own.cluster, own.controller), (&tree.cluster, tree.controller), "{id}");
    }
}

fn leader(world: &World<'_>) -> Option<ServerId> {
    world.config().servers().find(|id| server(world, *id).leads())
}

#[test]
fn real_servers_decide_what_one_tree_decides() {
    let (one, real) = (config(false), config(true));
    let (mut one, mut real) = (started(&one), started(&real));
    let script = [
        (Event::Kill(BrokerId(1)), 20),
        (Event::Start(BrokerId(1)), 20),
        (Event::Stop(BrokerId(2)), 20),
    ];
    for (happening, seconds) in script {
        happens(&mut one, event(happening), seconds);
        happens(&mut real, event(happening), seconds);
        assert_eq!(told(&real.world), told(&one.world), "{happening}");
        all_have_one_tree(&real.world);
    }
}

#[test]
fn sessions_outlive_the_leader_of_the_ensemble_and_the_next_one_ends_them() {
    let config = config(true);
    let mut timed = started(&config);
    let before = told(&timed.world);
    assert_eq!(leader(&timed.world), Some(ServerId(3)));
    happens(&mut timed, event(Event::KillZooKeeper(ServerId(3))), 20);
    assert_eq!(leader(&timed.world), Some(ServerId(2)));
    assert_eq!(told(&timed.world), before);
    happens(&mut timed, event(Event::Kill(BrokerId(1))), 20);
    assert!(authority(&timed.world).broker(BrokerId(1)).is_none());
    happens(&mut timed, event(Event::StartZooKeeper(ServerId(3))), 5);
    all_have_one_tree(&timed.world);
}

#[test]
fn without_a_majority_nothing_is_decided() {
    let config = config(true);
    let mut timed = started(&config);
    let before = told(&timed.world);
    happens(&mut timed, event(Event::KillZooKeeper(ServerId(3))), 1);
    happens(&mut timed, event(Event::PowerZooKeeper(ServerId(2))), 1);
    happens(&mut timed, event(Event::Kill(BrokerId(1))), 40);
    assert_eq!((leader(&timed.world), told(&timed.world)), (None, before));
    happens(&mut timed, event(Event::StartZooKeeper(ServerId(2))), 40);
    assert!(authority(&timed.world).broker(BrokerId(1)).is_none());
    all_have_one_tree(&timed.world);
}

/// Performs an action, then settles the cluster.
fn comes_to_rest(world: &mut World<'_>, event: Event) {
    let mut scratch = Scratch::default();
    let offer = world.find(&Action::Environment(event)).expect("possible here");
    world.apply_default(&offer, &mut scratch);
    settle(world, &mut scratch);
}

#[test]
fn without_a_clock_the_next_leader_ends_the_sessions_of_the_dead() {
    let config = Config {
        pace: TimeModel::Free,
        ..config(true)
    };
    let mut world = settled(&config);
    let registered = |world: &World<'_>| authority(world).brokers().len();
    assert_eq!((registered(&world), leader(&world)), (3, Some(ServerId(3))));
    comes_to_rest(&mut world, Event::KillZooKeeper(ServerId(3)));
    assert!(leader(&world).is_some_and(|id| id != ServerId(3)));
    assert_eq!(registered(&world), 3, "a session outlives the server that served it");
    comes_to_rest(&mut world, Event::Kill(BrokerId(1)));
    assert_eq!(registered(&world), 2, "nobody hears broker 1 any more");
    comes_to_rest(&mut world, Event::StartZooKeeper(ServerId(3)));
    comes_to_rest(&mut world, Event::Start(BrokerId(1)));
    assert_eq!(registered(&world), 3);
    all_have_one_tree(&world);
}
