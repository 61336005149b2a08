//! Tests of a KRaft quorum inside a cluster: elections, commits, and dropped uncommitted records.

use models::World;
use models::config::roster::Roster;
use models::config::{Config, TimeModel};
use models::consensus::raft::rules::Rules;
use models::message::Command;
use models::rules::Features;
use models::state::raft_host::{QuorumController, RaftManager};
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, ControllerId, Node, Offset, Partition, TopicIndex};
use models::terms::members::NodeId;
use models::terms::{Control, Event, Lane, Timer, TopicSettings};
use models::world::authority;
use models::world::settle::{next_harmless, settle, settled};
use sim_core::{Action, Offer, Scratch};

/// Three brokers with these controllers.
fn with_quorum(controllers: &[u32]) -> Config {
    let mut config = Config::small(Features::KRAFT_4_3, 3, 1);
    let controllers: Vec<ControllerId> = controllers.iter().copied().map(ControllerId).collect();
    let brokers: Vec<BrokerId> = config.broker_ids().collect();
    config.control = Control::Quorum;
    config.quorum = Some(Roster::new(&controllers, &brokers, Rules::NEWEST));
    assert_eq!(config.pace, TimeModel::Free);
    config
}

fn manager<'w>(world: &'w World<'_>, id: u8) -> &'w RaftManager {
    match world.get(Slot::RaftManager(NodeId(id))) {
        Value::RaftManager(manager) => manager,
        other => panic!("the slot holds {other:?}"),
    }
}

fn controller<'w>(world: &'w World<'_>, id: u8) -> &'w QuorumController {
    match world.get(Slot::QuorumController(NodeId(id))) {
        Value::QuorumController(controller) => controller,
        other => panic!("the slot holds {other:?}"),
    }
}

fn happens(world: &mut World<'_>, scratch: &mut Scratch<models::Kafka>, event: Event) {
    let offer = world.find(&Action::Environment(event)).expect("possible here");
    world.apply_default(&offer, scratch);
}

fn image<'w>(world: &'w World<'_>, id: u32) -> &'w models::metadata::Cluster {
    match world.get(Slot::Image(BrokerId(id))) {
        Value::Image(image) => &image.0,
        other => panic!("the slot holds {other:?}"),
    }
}

#[test]
fn a_quorum_settles_with_one_active_controller_and_all_brokers_know_what_is_committed() {
    for controllers in [&[101][..], &[101, 102, 103], &[1], &[1, 2, 3], &[1, 2, 103]] {
        let config = with_quorum(controllers);
        let world = settled(&config);
        let voters = 1..=controllers.len() as u8;
        let active = voters.filter(|id| controller(&world, *id).active.is_some());
        assert_eq!(active.count(), 1, "{controllers:?}");
        let leader = authority(&world).partition(Partition(0)).and_then(|state| state.leader);
        assert_eq!(leader, Some(BrokerId(1)), "{controllers:?}");
        for id in 1..=3 {
            assert_eq!(image(&world, id), authority(&world), "{controllers:?} broker {id}");
        }
    }
}

#[test]
fn another_controller_takes_over_and_fences_a_broker_that_died_with_the_first_one() {
    let mut config = with_quorum(&[1, 2, 3]);
    config.faults.set(Fault::Kill, sim_core::Budget::Left(1));
    let mut world = settled(&config);
    assert_eq!(controller(&world, 1).active, Some(models::terms::members::Epoch(1)));
    let mut scratch = Scratch::default();
    happens(&mut world, &mut scratch, Event::Kill(BrokerId(1)));
    settle(&mut world, &mut scratch);
    let active: Vec<u8> = (1..=3).filter(|id| controller(&world, *id).active.is_some()).collect();
    assert_eq!(active.len(), 1);
    assert!(manager(&world, active[0]).member.leads());
    let state = authority(&world).partition(Partition(0)).expect("the partition exists");
    assert_eq!(state.leader, Some(BrokerId(2)));
    assert_eq!(image(&world, 2), authority(&world));
    assert_eq!(image(&world, 3), authority(&world));
    happens(&mut world, &mut scratch, Event::Start(BrokerId(1)));
    settle(&mut world, &mut scratch);
    assert_eq!(image(&world, 1), authority(&world));
    let state = authority(&world).partition(Partition(0)).expect("the partition exists");
    assert_eq!(state.isr.len(), 3);
}

#[test]
fn without_a_majority_of_controllers_nothing_changes_and_the_data_plane_goes_on() {
    let mut config = with_quorum(&[101, 102, 103]);
    config.faults.set(Fault::Kill, sim_core::Budget::Left(3));
    let mut world = settled(&config);
    let mut scratch = Scratch::default();
    for id in [102, 103] {
        happens(&mut world, &mut scratch, Event::KillController(ControllerId(id)));
    }
    let before = authority(&world).clone();
    happens(&mut world, &mut scratch, Event::Kill(BrokerId(3)));
    settle(&mut world, &mut scratch);
    assert_eq!(authority(&world), &before);
    let uncommitted = &controller(&world, 1).controller.cluster;
    assert_ne!(
        uncommitted, &before,
        "the active controller has decided, and nothing of that counts"
    );
    happens(&mut world, &mut scratch, Event::StartController(ControllerId(102)));
    settle(&mut world, &mut scratch);
    assert_ne!(authority(&world), &before);
    assert_eq!(
        authority(&world).broker(BrokerId(3)).map(|known| known.is_active()),
        Some(false)
    );
}

/// Changes a topic setting, which writes one metadata record.
fn alters(world: &mut World<'_>, scratch: &mut Scratch<models::Kafka>, min_isr: u8) {
    let topic = TopicIndex(0);
    let settings = TopicSettings {
        min_isr,
        ..world.config().topics[0].settings
    };
    let order = Action::Command(Node::Controller, Command::AlterTopic(topic, settings));
    let offer = world.find(&order).expect("an order can always be given");
    world.apply_default(&offer, scratch);
}

fn voter(id: u32) -> Node {
    Node::Voter(ControllerId(id))
}

/// Three dedicated controllers, and a budget of `snapshots` snapshots.
fn with_snapshots(snapshots: u8) -> Config {
    let mut config = with_quorum(&[101, 102, 103]);
    config.faults = Faults::default()
        .with(Fault::Kill, 2)
        .with(Fault::Wipe, 1)
        .with(Fault::Snapshot, snapshots);
    if let Some(roster) = &mut config.quorum {
        // A voter that returns with a new disk remains a voter.
        roster.raft.rules = Rules::LISTED_VOTERS;
    }
    config
}

#[test]
fn a_wipe_and_a_destroyed_rack_stop_a_controller_and_empty_its_disk() {
    for event in [Event::WipeController(ControllerId(103)), Event::WipeRack(voter(103))] {
        let mut config = with_quorum(&[101, 102, 103]);
        config.faults = Faults::default().with(Fault::Wipe, 1).with(Fault::RackWipe, 1);
        config.rack_members.insert("c".to_owned(), vec![voter(103)]);
        let mut world = settled(&config);
        assert!(!manager(&world, 3).log.entries().is_empty());

        happens(&mut world, &mut Scratch::default(), event);
        let wiped = manager(&world, 3);
        assert!(!wiped.member.is_up() && wiped.log.entries().is_empty(), "{event}");
    }
}

#[test]
fn a_controller_that_lost_its_disk_gets_the_snapshot_and_goes_on_from_there() {
    let config = with_snapshots(1);
    let mut world = settled(&config);
    let mut scratch = Scratch::default();
    let away = ControllerId(103);
    happens(&mut world, &mut scratch, Event::KillController(away));
    alters(&mut world, &mut scratch, 3);
    settle(&mut world, &mut scratch);
    happens(&mut world, &mut scratch, Event::Snapshot(voter(101)));
    let start = manager(&world, 1).log.start();
    assert_eq!(start, manager(&world, 1).log.high_watermark());
    alters(&mut world, &mut scratch, 1);
    settle(&mut world, &mut scratch);
    happens(&mut world, &mut scratch, Event::WipeController(away));
    assert_eq!(manager(&world, 3).log.end(), Offset::ZERO);
    happens(&mut world, &mut scratch, Event::StartController(away));
    settle(&mut world, &mut scratch);
    assert_eq!(manager(&world, 3).log.start(), start, "it loaded the snapshot");
    assert_eq!(manager(&world, 3).log.end(), manager(&world, 1).log.end());
    assert_eq!(&controller(&world, 3).controller.cluster, authority(&world));
}

#[test]
fn a_controller_that_starts_again_knows_its_own_snapshot_before_it_hears_from_anybody() {
    let config = with_snapshots(1);
    let mut world = settled(&config);
    let mut scratch = Scratch::default();
    happens(&mut world, &mut scratch, Event::Snapshot(voter(103)));
    happens(&mut world, &mut scratch, Event::KillController(ControllerId(103)));
    happens(&mut world, &mut scratch, Event::StartController(ControllerId(103)));
    let own = Action::Deliver(Slot::Queue(voter(103), voter(103), Lane::Metadata));
    let offer = world
        .find(&own)
        .expect("its log tells the controller what the snapshot has");
    world.apply_default(&offer, &mut scratch);
    assert_eq!(&controller(&world, 3).controller.cluster, authority(&world));
}

#[test]
fn a_broker_that_was_cut_off_gets_what_it_missed_at_once_from_a_snapshot() {
    let mut config = with_snapshots(1);
    config.faults = config.faults.with(Fault::Cut, 3);
    let mut world = settled(&config);
    let mut scratch = Scratch::default();
    let away = Node::Broker(BrokerId(3));
    for id in [101, 102, 103] {
        happens(
            &mut world,
            &mut scratch,
            Event::Cut(away.min(voter(id)), away.max(voter(id))),
        );
    }
    for min_isr in [3, 1, 2, 3] {
        alters(&mut world, &mut scratch, min_isr);
        let others = |offer: &&Offer<models::Kafka>| matches!(offer.action, Action::Deliver(_));
        let mut offers = Vec::new();
        loop {
            world.enabled(&mut offers);
            let Some(next) = offers.iter().find(others) else { break };
            world.apply_default(next, &mut scratch);
        }
    }
    happens(&mut world, &mut scratch, Event::Snapshot(voter(101)));
    assert_ne!(image(&world, 3), authority(&world));
    let leader = voter(101);
    happens(
        &mut world,
        &mut scratch,
        Event::Heal(away.min(leader), away.max(leader)),
    );
    let inbound = Slot::Queue(away, away, Lane::Metadata);
    let mut offers = Vec::new();
    while world.find(&Action::Deliver(inbound)).is_none() {
        world.enabled(&mut offers);
        let next = next_harmless(&offers).expect("the snapshot is on its way").clone();
        world.apply_default(&next, &mut scratch);
    }
    let offer = world
        .find(&Action::Deliver(inbound))
        .expect("it has loaded the snapshot");
    world.apply_default(&offer, &mut scratch);
    assert_eq!(image(&world, 3), authority(&world), "one message brings everything");
}

/// The broker reads nothing while it is unfenced and fenced again. It then gets both changes from a snapshot, so only
/// another heartbeat can unfence it.
#[test]
fn a_broker_that_reads_at_once_that_it_was_unfenced_and_fenced_asks_again() {
    let mut config = with_snapshots(1);
    config.faults = config.faults.with(Fault::Expiry, 2);
    let mut world = settled(&config);
    let mut scratch = Scratch::default();
    let away = BrokerId(3);
    let ends = Action::Fire(voter(101), Timer::Session(away));
    let fenced = world.find(&ends).expect("its session may end");
    world.apply_default(&fenced, &mut scratch);
    let mut offers = Vec::new();
    while image(&world, 3).is_active(away) {
        world.enabled(&mut offers);
        let next = next_harmless(&offers).expect("it will hear of it").clone();
        world.apply_default(&next, &mut scratch);
    }
    let reads = |offer: &Offer<models::Kafka>| match offer.action {
        Action::Deliver(Slot::Queue(from, _, lane)) => from == Node::Broker(away) && lane == Lane::Ask,
        _ => false,
    };
    for _ in 0..2 {
        loop {
            world.enabled(&mut offers);
            offers.retain(|offer| !reads(offer));
            let Some(next) = next_harmless(&offers).cloned() else {
                break;
            };
            world.apply_default(&next, &mut scratch);
        }
        if let Some(fenced) = world.find(&ends) {
            world.apply_default(&fenced, &mut scratch);
        }
    }
    assert!(!authority(&world).is_active(away));
    happens(&mut world, &mut scratch, Event::Snapshot(voter(101)));
    settle(&mut world, &mut scratch);
    assert!(image(&world, 3).is_active(away));
}
