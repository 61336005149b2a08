//! A topic is deleted and created again. Brokers that were down find old logs on their disks (KIP-516).

use checker::properties::{LIVENESS, REGISTERED};
use models::World;
use models::config::Config;
use models::message::Command;
use models::rules::{Features, StrayCleanup, TopicIdentity};
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, ClientId, Node, Partition, PartitionEpoch, RecordId, TopicId, TopicIndex};
use models::terms::{Event, Lane, Timer};
use models::world::settle::{settle, settled};
use sim_core::{Action, Failure, Scratch};

const P: Partition = Partition(0);
const T: TopicIndex = TopicIndex(0);
const WRITE: Action<models::Kafka> = Action::Command(Node::Client(ClientId(0)), Command::SendNext);

fn then(world: &mut World<'_>, action: Action<models::Kafka>) {
    let offer = world.find(&action).expect("it is possible now");
    world.apply_default(&offer, &mut Scratch::default());
    settle(world, &mut Scratch::default());
}

fn order(world: &mut World<'_>, command: Command) {
    then(world, Action::Command(Node::Controller, command));
}

fn log<'w>(world: &'w World<'_>, id: u32) -> &'w Log {
    match world.get(Slot::Log(BrokerId(id), P)) {
        Value::Log(log) => log,
        other => panic!("the slot of a log holds {other:?}"),
    }
}

fn records(world: &World<'_>, id: u32) -> Vec<RecordId> {
    let log = log(world, id);
    let all = log.records(log.start(), log.end());
    all.map(|(_, record, _)| record).collect()
}

fn judge(name: &str, world: &World<'_>) -> Result<(), Failure> {
    if let Some(property) = LIVENESS.iter().find(|property| property.name == name) {
        return (property.check)(world);
    }
    let property = REGISTERED.iter().find(|property| property.name == name);
    let instances = (property.expect("it is registered").instances)(world.config());
    instances.iter().try_for_each(|instance| {
        let values: Vec<&Value> = instance.slots.iter().map(|slot| world.get(*slot)).collect();
        (instance.check)(world.config(), &values)
    })
}

/// Writes `m1` to the first topic. Broker 3 dies, and the topic is deleted, created again, and gets `m2`. Then broker 3
/// returns.
fn made_again(features: Features, check: impl FnOnce(&World<'_>)) {
    let mut config = Config::small(features, 3, 2);
    config.faults = Faults::default().with(Fault::Kill, 1);
    let mut world = settled(&config);
    then(&mut world, WRITE);
    assert_eq!(records(&world, 3), [RecordId(1)]);
    then(&mut world, Action::Environment(Event::Kill(BrokerId(3))));
    order(&mut world, Command::DeleteTopic(T));
    assert_eq!(records(&world, 1), [], "the brokers that are up delete their logs");
    order(&mut world, Command::CreateTopic(T));
    then(&mut world, WRITE);
    then(&mut world, Action::Environment(Event::Start(BrokerId(3))));
    check(&world);
}

#[test]
fn a_log_of_a_deleted_topic_makes_room_for_one_of_the_next() {
    made_again(Features::KRAFT_4_3, |world| {
        assert_eq!(log(world, 3).topic(), TopicId(1));
        assert_eq!(records(world, 3), [RecordId(2)]);
        for property in REGISTERED {
            assert_eq!(judge(property.name, world), Ok(()), "{}", property.name);
        }
        assert_eq!(judge("isr-recovers", world), Ok(()));
    });
}

#[test]
fn a_log_that_is_known_by_its_name_alone_is_taken_for_one_of_the_next_topic() {
    let features = Features {
        topic_identity: TopicIdentity::Name,
        ..Features::KRAFT_4_3
    };
    made_again(features, |world| {
        assert_eq!(records(world, 3), [RecordId(1)], "both end at offset 1 in epoch 0");
        assert!(judge("log-agreement", world).is_err());
    });
}

#[test]
fn a_replica_is_not_made_where_an_old_log_goes_too_late() {
    let features = Features {
        stray_cleanup: StrayCleanup::AfterReplicas,
        ..Features::KRAFT_4_3
    };
    made_again(features, |world| {
        assert_eq!(records(world, 3), []);
        let reason = "broker 1 leads p0, but broker 3 is up and has not come back into the ISR";
        assert_eq!(judge("isr-recovers", world), Err(Failure::new("p0", reason)));
    });
}

/// The leader requests an ISR without broker 3. The request outlives its connection, and the topic.
#[test]
fn a_late_proposal_of_a_deleted_topic_changes_nothing_in_the_next() {
    let mut config = Config::small(Features::KRAFT_4_3, 3, 1);
    config.faults = Faults::default().with(Fault::Late, 1).with(Fault::Expiry, 1);
    let mut world = settled(&config);
    let (client, leader) = (Node::Client(ClientId(0)), Node::Broker(BrokerId(1)));
    let steps = [
        WRITE,
        Action::Deliver(Slot::Queue(client, leader, Lane::Client)),
        Action::Fire(leader, Timer::Lag(P, BrokerId(3))),
        Action::Environment(Event::Late(leader, Node::Controller, Lane::Alter(P))),
        Action::Command(Node::Controller, Command::DeleteTopic(T)),
        Action::Command(Node::Controller, Command::CreateTopic(T)),
    ];
    for step in steps {
        let offer = world.find(&step).expect("it is possible now");
        world.apply_default(&offer, &mut Scratch::default());
    }
    settle(&mut world, &mut Scratch::default());
    let state = models::world::authority(&world).partition(P).expect("it exists again");
    assert_eq!((state.isr.len(), state.partition_epoch), (3, PartitionEpoch(0)));
}
