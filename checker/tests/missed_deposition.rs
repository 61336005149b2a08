//! A leader misses its own deposition: it receives two elections in one batch of metadata, and leads after both.
//!
//! Between them, its follower followed another leader and truncated its log. The leader still has the follower's old
//! log end offset. Kafka counts this offset for the high watermark: `Replica.resetReplicaState` keeps it if
//! `isNewLeader` is false. A record is then committed that only the leader has.

use checker::properties::REGISTERED;
use models::config::{Config, PartitionConfig};
use models::message::Command;
use models::metadata::PartitionState;
use models::rules::{Features, FollowerEnds};
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::faults::Faults;
use models::terms::ids::{BrokerId, ClientId, Node, Partition, TopicIndex};
use models::terms::{Election, Event, Lane};
use models::world::settle::{next_harmless, settle, settled};
use models::{Kafka, World};
use sim_core::{Action, Scratch};

const P: Partition = Partition(0);
const CLIENT: Node = Node::Client(ClientId(0));
const LEADER: BrokerId = BrokerId(1);
const FOLLOWER: BrokerId = BrokerId(2);
/// The preferred leader. It leads in between, and never has the record.
const PREFERRED: BrokerId = BrokerId(3);

fn perform(world: &mut World<'_>, action: &Action<Kafka>) {
    let offer = world
        .find(action)
        .unwrap_or_else(|| panic!("`{action}` is not possible"));
    world.apply_default(&offer, &mut Scratch::default());
}

fn happens(world: &mut World<'_>, event: Event) {
    perform(world, &Action::Environment(event));
}

fn rest(world: &mut World<'_>) {
    settle(world, &mut Scratch::default());
}

/// Performs everything that happens by itself, except deliveries of metadata to the leader.
fn rest_while_the_leader_hears_nothing(world: &mut World<'_>) {
    let metadata = Action::Deliver(Slot::Queue(Node::Controller, Node::Broker(LEADER), Lane::Metadata));
    let mut offers = Vec::new();
    for _ in 0..10_000 {
        world.enabled(&mut offers);
        offers.retain(|offer| offer.action != metadata);
        let Some(next) = next_harmless(&offers) else { return };
        world.apply_default(next, &mut Scratch::default());
    }
    panic!("the cluster does not come to rest");
}

fn log<'w>(world: &'w World<'_>, id: BrokerId) -> &'w Log {
    match world.get(Slot::Log(id, P)) {
        Value::Log(log) => log,
        other => panic!("the slot of a log holds {other:?}"),
    }
}

fn state(world: &World<'_>) -> PartitionState {
    match world.get(Slot::Controller) {
        Value::Controller(controller) => controller.cluster.partition(P).expect("it exists").clone(),
        other => panic!("the slot of the controller holds {other:?}"),
    }
}

#[track_caller]
fn check_state(world: &World<'_>, leader: BrokerId, epoch: u32, isr: &[BrokerId]) {
    let state = state(world);
    assert_eq!((state.leader, state.leader_epoch.0), (Some(leader), epoch));
    assert_eq!(state.isr.as_slice(), isr);
}

#[track_caller]
fn check_ends(world: &World<'_>, ends: [u32; 3]) {
    assert_eq!([LEADER, FOLLOWER, PREFERRED].map(|id| log(world, id).end().0), ends);
}

/// Checks the state property with this name in this world.
fn judged(world: &World<'_>, config: &Config, name: &str) -> Result<(), String> {
    let property = REGISTERED.iter().find(|property| property.name == name);
    let property = property.expect("it is registered");
    (property.instances)(config).iter().try_for_each(|instance| {
        let values: Vec<&Value> = instance.slots.iter().map(|slot| world.get(*slot)).collect();
        (instance.check)(config, &values).map_err(|failure| failure.reason)
    })
}

/// Three replicas, two of which must be in sync. Broker 1 leads, and broker 3 is the preferred leader.
fn config(features: Features) -> Config {
    let mut config = Config::small(features, 3, 1);
    config.faults = Faults::unlimited();
    let assignment = [PREFERRED, LEADER, FOLLOWER].into_iter().collect();
    config.partitions[0] = PartitionConfig::new(TopicIndex(0), 0, assignment);
    config
}

/// Returns the world just before both elections reach the leader in one batch.
fn until_the_batch(config: &Config) -> World<'_> {
    let mut world = settled(config);
    happens(&mut world, Event::Stop(PREFERRED));
    rest(&mut world);
    happens(&mut world, Event::Start(PREFERRED));
    rest(&mut world);
    perform(&mut world, &Action::Command(CLIENT, Command::Refresh));
    rest(&mut world);
    check_state(&world, LEADER, 1, &[LEADER, FOLLOWER, PREFERRED]);

    // The leader and its follower have the record, and broker 3 does not. Therefore it is not committed.
    happens(&mut world, Event::Cut(Node::Broker(LEADER), Node::Broker(PREFERRED)));
    perform(&mut world, &Action::Command(CLIENT, Command::SendNext));
    rest(&mut world);
    check_ends(&world, [1, 1, 0]);
    assert_eq!(log(&world, LEADER).high_watermark().0, 0);

    // Broker 3 leads, and the follower truncates the record.
    let elect = Command::Elect(P, Election::Preferred);
    perform(&mut world, &Action::Command(Node::Controller, elect));
    rest_while_the_leader_hears_nothing(&mut world);
    check_state(&world, PREFERRED, 2, &[LEADER, FOLLOWER, PREFERRED]);
    check_ends(&world, [1, 0, 0]);

    // Broker 3 stops, and broker 1 is elected again. Its follower cannot reach it yet.
    happens(&mut world, Event::Cut(Node::Broker(LEADER), Node::Broker(FOLLOWER)));
    happens(&mut world, Event::Stop(PREFERRED));
    rest_while_the_leader_hears_nothing(&mut world);
    check_state(&world, LEADER, 3, &[LEADER, FOLLOWER]);
    world
}

/// Rules of three KRaft releases, from the oldest to the newest rules.
const RELEASES: [Features; 3] = [Features::KRAFT_3_3, Features::KRAFT_3_9, Features::KRAFT_4_3];

// FIXME: this is Kafka's behaviour, and it is wrong. A single crash breaks the guarantee of min.insync.replicas.
#[test]
fn a_leader_that_missed_its_deposition_commits_a_record_that_its_follower_has_cut() {
    for features in RELEASES {
        let config = config(features);
        let mut world = until_the_batch(&config);
        happens(&mut world, Event::Merge(LEADER));
        assert_eq!(log(&world, LEADER).high_watermark().0, 1);
        check_ends(&world, [1, 0, 0]);
        assert_eq!(
            judged(&world, &config, "isr-complete"),
            Err("m1 was committed in e1 at offset 0, but electable broker 2 ends at offset 0".to_owned())
        );

        rest(&mut world);
        happens(&mut world, Event::Kill(LEADER));
        rest(&mut world);
        check_state(&world, FOLLOWER, 4, &[FOLLOWER]);
        assert_eq!(
            judged(&world, &config, "no-committed-loss"),
            Err("m1 was acknowledged at offset 0, but leader 2 ends at offset 0".to_owned())
        );
    }
}

#[test]
fn a_leader_that_forgets_its_followers_after_a_missed_epoch_commits_nothing_before_they_fetch() {
    for mut features in RELEASES {
        features.follower_ends = FollowerEnds::ForgottenAfterGap;
        let config = config(features);
        let mut world = until_the_batch(&config);
        happens(&mut world, Event::Merge(LEADER));
        assert_eq!(log(&world, LEADER).high_watermark().0, 0);
        assert_eq!(judged(&world, &config, "isr-complete"), Ok(()));

        rest(&mut world);
        happens(&mut world, Event::Kill(LEADER));
        rest(&mut world);
        check_state(&world, FOLLOWER, 4, &[FOLLOWER]);
        assert_eq!(judged(&world, &config, "no-committed-loss"), Ok(()));
    }
}

/// With separate batches, the leader becomes a follower in between, and resets its state.
#[test]
fn a_leader_that_hears_of_its_deposition_commits_nothing_before_its_followers_fetch() {
    for features in RELEASES {
        let config = config(features);
        let mut world = until_the_batch(&config);
        let metadata = Action::Deliver(Slot::Queue(Node::Controller, Node::Broker(LEADER), Lane::Metadata));
        while world.find(&metadata).is_some() {
            perform(&mut world, &metadata);
            assert_eq!(log(&world, LEADER).high_watermark().0, 0);
            assert_eq!(judged(&world, &config, "isr-complete"), Ok(()));
        }
    }
}
