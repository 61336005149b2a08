//! Operator commands about replicas and topics with ZooKeeper: their effects on a settled cluster, and the leader
//! epochs.

use checker::properties::LIVENESS;
use models::config::{ClientKind, Config, PartitionConfig};
use models::fact::Fact;
use models::message::zk_control::Fate;
use models::message::{Command, Msg};
use models::metadata::PartitionState;
use models::rules::{Features, ReassignmentIsr, Switch};
use models::state::log::Log;
use models::state::replica::Role;
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, Brokers, ClientId, Node, Partition, RecordId, TopicId, TopicIndex};
use models::terms::{Code, Control, Election, Event, Lane, Timer};
use models::world::authority;
use models::world::settle::{next_harmless, settle, settled};
use models::{Kafka, World};
use sim_core::{Action, Op, Scratch};

const P: Partition = Partition(0);
const T: TopicIndex = TopicIndex(0);

fn ids(list: &[u32]) -> Brokers {
    list.iter().map(|id| BrokerId(*id)).collect()
}

/// Returns this many brokers, one partition that can move to any of them, and a producer with one record.
fn config(brokers: u8, replicas: &[u32]) -> Config {
    let mut config = Config::small(Features::ZK_3_9, brokers, 1);
    config.control = Control::ZooKeeper { ensemble: 1 };
    let mut partition = PartitionConfig::new(T, 0, ids(replicas));
    partition.may_move_to(&config.broker_ids().collect::<Vec<_>>());
    config.partitions = vec![partition];
    config.topics[0].settings.min_isr = 1;
    config.faults = Faults::default().with(Fault::Kill, 1);
    config
}

fn perform(world: &mut World<'_>, action: Action<Kafka>) -> Scratch<Kafka> {
    let offer = world.find(&action).expect("it can be done");
    let mut scratch = Scratch::default();
    world.apply_default(&offer, &mut scratch);
    scratch
}

/// Performs an operator command with all its consequences. Returns the controller's response.
fn order(world: &mut World<'_>, command: Command) -> Result<(), Code> {
    let scratch = perform(world, Action::Command(Node::Controller, command));
    let said = scratch.ops.iter().find_map(|(_, op)| match op {
        Op::Record(_, Fact::Ordered(result)) => Some(*result),
        _ => None,
    });
    rest(world);
    said.expect("the controller answers")
}

fn rest(world: &mut World<'_>) {
    settle(world, &mut Scratch::default());
}

fn happens(world: &mut World<'_>, event: Event) {
    perform(world, Action::Environment(event));
    rest(world);
}

/// Returns a settled cluster with a record.
fn begun(config: &Config) -> World<'_> {
    let mut world = settled(config);
    perform(
        &mut world,
        Action::Command(Node::Client(ClientId(0)), Command::SendNext),
    );
    rest(&mut world);
    world
}

fn state(world: &World<'_>) -> PartitionState {
    authority(world).partition(P).cloned().expect("the partition exists")
}

fn log<'w>(world: &'w World<'_>, id: u32) -> &'w Log {
    match world.get(Slot::Log(BrokerId(id), P)) {
        Value::Log(log) => log,
        other => panic!("the slot of a log holds {other:?}"),
    }
}

fn controller_sees_a_move(world: &World<'_>) -> bool {
    let active = match world.get(Slot::KafkaController(BrokerId(1))) {
        Value::KafkaController(controller) => controller.active.as_ref(),
        other => panic!("the slot of a controller holds {other:?}"),
    };
    let known = active.and_then(|active| active.cluster.partition(P));
    known.is_some_and(|state| !state.adding.is_empty())
}

#[track_caller]
fn check(world: &World<'_>, replicas: &[u32], leader: u32, epoch: u32) {
    let state = state(world);
    assert!(state.adding.is_empty() && state.removing.is_empty());
    assert_eq!((&state.replicas, state.isr.len()), (&ids(replicas), replicas.len()));
    assert_eq!((state.leader, state.leader_epoch.0), (Some(BrokerId(leader)), epoch));
}

#[test]
fn replicas_move_in_the_epochs_that_were_recorded_and_those_that_go_delete_their_logs() {
    let config = config(4, &[1, 2]);
    let mut world = begun(&config);
    assert_eq!(order(&mut world, Command::Reassign(P, ids(&[4, 3]))), Ok(()));
    // Recording reassign-zk-3.9: one epoch for the start, one for the election, one for each replica that leaves the
    // ISR.
    check(&world, &[4, 3], 4, 4);
    for id in [3, 4] {
        assert_eq!(log(&world, id).end().0, 1, "broker {id} has the record");
    }
    for id in [1, 2] {
        assert_eq!(*log(&world, id), Log::default(), "broker {id} has deleted its replica");
    }
}

#[test]
fn a_removed_leader_goes_on_until_the_request_that_deletes_its_log() {
    let config = config(4, &[1, 2]);
    let mut world = begun(&config);
    let one = Node::Broker(BrokerId(1));
    let leads = |world: &World<'_>| matches!(world.get(Slot::Replica(BrokerId(1), P)), Value::Replica(it) if matches!(it.role, Role::Leader(_)));
    let deletion_is_next = |world: &World<'_>| match world.get(Slot::Queue(one, one, Lane::Channel)) {
        Value::Queue(queue) => matches!(queue.head(), Some(Ok(Msg::StopReplica(it))) if it.fate == Fate::Deleted),
        other => panic!("the slot of a queue holds {other:?}"),
    };
    perform(
        &mut world,
        Action::Command(Node::Controller, Command::Reassign(P, ids(&[4, 3]))),
    );
    until(&mut world, |_| false, deletion_is_next);
    assert!(deletion_is_next(&world) && leads(&world));
    rest(&mut world);
    assert!(!leads(&world));
}

#[test]
fn the_present_list_as_a_target_costs_an_epoch_and_nothing_else() {
    let config = config(3, &[1, 2]);
    let mut world = begun(&config);
    assert_eq!(order(&mut world, Command::Reassign(P, ids(&[1, 2]))), Ok(()));
    check(&world, &[1, 2], 1, 1);
}

#[test]
fn a_cancellation_brings_the_old_replicas_back_and_a_second_one_finds_nothing() {
    let config = config(3, &[1, 2]);
    let mut world = begun(&config);
    let start = Command::Reassign(P, ids(&[3, 1]));
    perform(&mut world, Action::Command(Node::Controller, start));
    while !controller_sees_a_move(&world) {
        let mut offers = Vec::new();
        world.enabled(&mut offers);
        let next = next_harmless(&offers).expect("the reassignment begins");
        world.apply_default(next, &mut Scratch::default());
    }
    let moving = state(&world);
    assert_eq!((moving.adding, moving.removing), (ids(&[3]), ids(&[2])));
    assert_eq!(order(&mut world, Command::CancelReassignment(P)), Ok(()));
    // One epoch for the start, one for the end. Broker 3 was not in the ISR yet.
    check(&world, &[1, 2], 1, 2);
    assert_eq!(
        order(&mut world, Command::CancelReassignment(P)),
        Err(Code::NoReassignmentInProgress)
    );
}

/// Performs everything that happens by itself, except held actions, until `done` returns true or no action is left.
fn until(world: &mut World<'_>, held: impl Fn(&Action<Kafka>) -> bool, done: impl Fn(&World<'_>) -> bool) {
    let mut offers = Vec::new();
    while !done(world) {
        world.enabled(&mut offers);
        offers.retain(|offer| !held(&offer.action));
        let Some(next) = next_harmless(&offers) else { return };
        world.apply_default(next, &mut Scratch::default());
    }
}

/// Broker 3 takes over from 2 and commits a record. The controller dies before it has removed 2 from the ISR, and then
/// broker 3 dies. Returns the final leader, and the length of its log.
fn leads_after_two_deaths(rule: ReassignmentIsr) -> Option<(BrokerId, usize)> {
    let mut config = config(3, &[2]);
    for broker in &mut config.brokers {
        broker.features.reassignment_isr = rule;
    }
    config.faults = Faults::default().with(Fault::Kill, 2);
    if let ClientKind::Producer(producer) = &mut config.clients[0].kind {
        producer.batches = 2;
    }
    let mut world = begun(&config);
    let target = Command::Reassign(P, ids(&[3]));
    perform(&mut world, Action::Command(Node::Controller, target));
    until(&mut world, |_| false, |world| state(world).leader == Some(BrokerId(3)));
    let to_zookeeper = Slot::Queue(Node::Broker(BrokerId(1)), Node::ZooKeeper, Lane::Session);
    let held = |action: &Action<Kafka>| *action == Action::Deliver(to_zookeeper);
    let leads = |world: &World<'_>| match world.get(Slot::Replica(BrokerId(3), P)) {
        Value::Replica(replica) => matches!(replica.role, Role::Leader(_)),
        other => panic!("the slot of a replica holds {other:?}"),
    };
    until(&mut world, held, leads);
    for command in [Command::Refresh, Command::SendNext] {
        perform(&mut world, Action::Command(Node::Client(ClientId(0)), command));
        until(&mut world, held, |_| false);
    }
    assert_eq!(log(&world, 3).high_watermark().0, 2);
    for id in [1, 3] {
        perform(&mut world, Action::Environment(Event::Kill(BrokerId(id))));
    }
    // Both brokers are registered as down when the next controller loads the partition.
    let of_first = Action::Fire(Node::ZooKeeper, Timer::Session(BrokerId(1)));
    until(&mut world, |action| *action == of_first, |_| false);
    rest(&mut world);
    let leader = state(&world).leader?;
    Some((leader, log(&world, leader.0).end().0 as usize))
}

#[test]
fn who_goes_with_a_reassignment_may_lead_without_what_was_committed_since() {
    let lost = leads_after_two_deaths(ReassignmentIsr::AfterLeader);
    assert_eq!(lost, Some((BrokerId(2), 1)), "Kafka: the second record is gone");
    assert_eq!(leads_after_two_deaths(ReassignmentIsr::WithLeader), None);
}

/// Broker 4 leads while a partition moves to 1 and 4, and 1 is not in sync yet. Another target omits 4. Returns the
/// leader long after that command.
fn leads_after_another_target(rule: Switch) -> Option<BrokerId> {
    let mut config = config(4, &[2, 3]);
    for broker in &mut config.brokers {
        broker.features.reassignment_leader = rule;
    }
    let mut world = begun(&config);
    let of_one = |action: &Action<Kafka>| {
        matches!(
            action,
            Action::Deliver(Slot::Queue(Node::Broker(BrokerId(1)), _, Lane::Fetch(_)))
        )
    };
    perform(
        &mut world,
        Action::Command(Node::Controller, Command::Reassign(P, ids(&[1, 4]))),
    );
    until(&mut world, of_one, |world| state(world).isr.contains(&BrokerId(4)));
    perform(&mut world, Action::Environment(Event::Kill(BrokerId(2))));
    until(&mut world, of_one, |world| state(world).leader == Some(BrokerId(4)));
    until(&mut world, of_one, |_| false);
    perform(
        &mut world,
        Action::Command(Node::Controller, Command::Reassign(P, ids(&[1, 2]))),
    );
    // Followers keep fetching from the former leader forever. After the first hundred steps, nothing else happens.
    let left = std::cell::Cell::new(1_000);
    until(&mut world, |_| false, |_| left.replace(left.get() - 1) == 0);
    state(&world).leader
}

#[test]
fn a_target_without_the_leader_leaves_a_partition_without_one() {
    // KAFKA-14808: broker 3 is in sync and up.
    assert_eq!(leads_after_another_target(Switch::Off), None);
    assert_eq!(leads_after_another_target(Switch::On), Some(BrokerId(4)));
}

/// The controller dies after it has removed broker 4 from the assignment, but before it has removed it from the ISR.
/// Returns whether 4 is still in the ISR long after that.
fn stays_in_sync(rule: Switch) -> bool {
    let mut config = config(4, &[2, 3]);
    for broker in &mut config.brokers {
        broker.features.isr_unassigned = rule;
    }
    let mut world = begun(&config);
    let of_one = |action: &Action<Kafka>| {
        matches!(
            action,
            Action::Deliver(Slot::Queue(Node::Broker(BrokerId(1)), _, Lane::Fetch(_)))
        )
    };
    let fourth = BrokerId(4);
    for (target, is_in) in [(&[1, 4][..], true), (&[1, 2, 3], false)] {
        let order = Command::Reassign(P, ids(target));
        perform(&mut world, Action::Command(Node::Controller, order));
        until(&mut world, of_one, |world| {
            let state = state(world);
            state.isr.contains(&fourth) && state.replicas.contains(&fourth) == is_in
        });
        if is_in {
            until(&mut world, of_one, |_| false);
        }
    }
    perform(&mut world, Action::Environment(Event::Kill(BrokerId(1))));
    let left = std::cell::Cell::new(2_000);
    until(&mut world, |_| false, |_| left.replace(left.get() - 1) == 0);
    state(&world).isr.contains(&fourth)
}

#[test]
fn a_leader_takes_who_has_no_replica_out_of_the_isr() {
    assert!(!stays_in_sync(Switch::On));
    assert!(stays_in_sync(Switch::Off), "KAFKA-9672");
}

#[test]
fn who_leads_since_a_reassignment_asks_again_when_its_connection_breaks() {
    let mut config = config(3, &[2, 3]);
    config.faults = Faults::default().with(Fault::Reset, 1).with(Fault::Expiry, 1);
    if let ClientKind::Producer(producer) = &mut config.clients[0].kind {
        producer.batches = 2;
    }
    let mut world = begun(&config);
    assert_eq!(order(&mut world, Command::Reassign(P, ids(&[1, 3]))), Ok(()));
    assert_eq!(state(&world).leader, Some(BrokerId(1)));
    let (me, client, lane) = (Node::Broker(BrokerId(1)), Node::Client(ClientId(0)), Lane::Alter(P));
    perform(&mut world, Action::Command(client, Command::Refresh));
    rest(&mut world);
    perform(&mut world, Action::Command(client, Command::SendNext));
    perform(&mut world, Action::Deliver(Slot::Queue(client, me, Lane::Client)));
    perform(&mut world, Action::Fire(me, Timer::Lag(P, BrokerId(3))));
    perform(&mut world, Action::Environment(Event::Reset(me, me, lane)));
    rest(&mut world);
    assert_eq!(state(&world).isr, ids(&[1, 3]), "3 is out and in again");
    assert!(state(&world).partition_epoch.0 > 0);
}

/// Returns the leader epoch that brokers send to clients, and the actual one, while a partition moves to a dead broker.
fn told_and_true(rule: Switch) -> (u32, u32) {
    let mut config = config(3, &[1, 2]);
    for broker in &mut config.brokers {
        broker.features.reassignment_epoch = rule;
    }
    let mut world = begun(&config);
    perform(
        &mut world,
        Action::Command(Node::Controller, Command::Reassign(P, ids(&[1, 3]))),
    );
    until(&mut world, |_| false, |world| state(world).leader_epoch.0 == 1);
    happens(&mut world, Event::Kill(BrokerId(3)));
    let told = match world.get(Slot::Image(BrokerId(1))) {
        Value::Image(image) => image.0.partition(P).expect("it is told of the partition").leader_epoch,
        other => panic!("the slot of an image holds {other:?}"),
    };
    (told.0, state(&world).leader_epoch.0)
}

#[test]
fn a_reassignment_that_waits_tells_clients_its_leader_epoch() {
    assert_eq!(told_and_true(Switch::On), (1, 1));
    // KAFKA-9212: a read with epoch 0 is refused, and the metadata response has epoch 0 again.
    assert_eq!(told_and_true(Switch::Off), (0, 1));
}

#[test]
fn deletion_of_a_topic_stops_live_replicas_at_once_and_ends_when_the_last_broker_is_back() {
    let config = config(3, &[1, 2]);
    let mut world = begun(&config);
    happens(&mut world, Event::Kill(BrokerId(2)));
    assert_eq!(order(&mut world, Command::DeleteTopic(T)), Ok(()));
    assert!(authority(&world).partition(P).is_some(), "its nodes are still there");
    assert_eq!(*log(&world, 1), Log::default(), "the live replica is deleted");
    match world.get(Slot::Image(BrokerId(1))) {
        Value::Image(image) => assert_eq!(image.0.partition(P), None, "clients are not told of the topic any more"),
        other => panic!("the slot of an image holds {other:?}"),
    }
    for property in LIVENESS {
        assert_eq!(
            (property.check)(&world).map_err(|failure| failure.reason),
            Ok(()),
            "{}",
            property.name
        );
    }
    for (command, refusal) in [
        (Command::DeleteTopic(T), Code::UnknownTopicOrPartition),
        (Command::Reassign(P, ids(&[1, 3])), Code::UnknownTopicOrPartition),
        (Command::AddPartitions(T, 2), Code::InvalidTopic),
        (Command::Elect(P, Election::Unclean), Code::InvalidTopic),
    ] {
        assert_eq!(order(&mut world, command), Err(refusal));
    }
    happens(&mut world, Event::Start(BrokerId(2)));
    assert!(authority(&world).partition(P).is_none());
    for id in [1, 2] {
        assert_eq!(*log(&world, id), Log::default(), "broker {id} has deleted its replica");
    }
}

#[test]
fn a_new_controller_continues_a_deletion_only_when_all_brokers_are_alive() {
    let mut config = config(3, &[2, 3]);
    config.faults = Faults::default().with(Fault::Kill, 2);
    let mut world = begun(&config);
    happens(&mut world, Event::Kill(BrokerId(3)));
    assert_eq!(order(&mut world, Command::DeleteTopic(T)), Ok(()));
    happens(&mut world, Event::Kill(BrokerId(1)));
    assert!(authority(&world).partition(P).is_some(), "broker 3 is down");
    happens(&mut world, Event::Start(BrokerId(3)));
    assert!(authority(&world).partition(P).is_none());
    assert_eq!(*log(&world, 3), Log::default());
}

#[test]
fn a_topic_on_brokers_that_are_down_gets_its_leader_when_one_is_back() {
    let config = config(3, &[2]);
    let mut world = settled(&config);
    assert_eq!(order(&mut world, Command::DeleteTopic(T)), Ok(()));
    happens(&mut world, Event::Kill(BrokerId(2)));
    assert_eq!(order(&mut world, Command::CreateTopic(T)), Ok(()));
    let created = state(&world);
    assert_eq!((created.leader, created.isr.len()), (None, 0));
    assert_eq!(
        order(&mut world, Command::Reassign(P, ids(&[3]))),
        Err(Code::UnknownServerError)
    );
    happens(&mut world, Event::Start(BrokerId(2)));
    check(&world, &[2], 2, 0);
}

#[test]
fn a_topic_that_is_made_again_is_another_one_also_for_who_starts_later() {
    let mut config = config(3, &[1, 2]);
    config.clients = Config::small(Features::ZK_3_9, 3, 2).clients;
    let mut world = begun(&config);
    assert_eq!(order(&mut world, Command::DeleteTopic(T)), Ok(()));
    assert_eq!(order(&mut world, Command::CreateTopic(T)), Ok(()));
    perform(
        &mut world,
        Action::Command(Node::Client(ClientId(0)), Command::SendNext),
    );
    rest(&mut world);
    happens(&mut world, Event::Kill(BrokerId(2)));
    happens(&mut world, Event::Start(BrokerId(2)));
    for id in [1, 2] {
        let log = log(&world, id);
        let records: Vec<RecordId> = log
            .records(log.start(), log.end())
            .map(|(_, record, _)| record)
            .collect();
        assert_eq!((log.topic(), records), (TopicId(1), vec![RecordId(2)]), "broker {id}");
    }
    assert_eq!(state(&world).isr, ids(&[1, 2]));
}

#[test]
fn targets_that_kafka_refuses_are_refused() {
    let config = config(3, &[1, 2]);
    let mut world = begun(&config);
    for target in [&[][..], &[1, 1], &[1, 9]] {
        assert_eq!(
            order(&mut world, Command::Reassign(P, ids(target))),
            Err(Code::InvalidReplicaAssignment)
        );
    }
    check(&world, &[1, 2], 1, 0);
}

/// The leader no longer waits for broker 2, but does not update the high watermark. Then broker 2 dies (KAFKA-13091).
#[test]
fn a_write_that_nobody_answers_is_seen_though_a_broker_is_down() {
    let mut config = config(2, &[1, 2]);
    config
        .brokers
        .iter_mut()
        .for_each(|broker| broker.features = Features::ZK_2_8);
    config.faults = Faults::default().with(Fault::Kill, 1).with(Fault::Expiry, 1);
    let mut world = settled(&config);
    let (client, leader) = (Node::Client(ClientId(0)), Node::Broker(BrokerId(1)));
    perform(&mut world, Action::Command(client, Command::SendNext));
    perform(&mut world, Action::Deliver(Slot::Queue(client, leader, Lane::Client)));
    perform(&mut world, Action::Fire(leader, Timer::Lag(P, BrokerId(2))));
    happens(&mut world, Event::Kill(BrokerId(2)));
    assert_eq!(state(&world).isr, ids(&[1]));
    let property = LIVENESS.iter().find(|property| property.name == "write-answered");
    let judged = (property.expect("it is registered").check)(&world).map_err(|failure| failure.about);
    assert_eq!(judged, Err("m1".to_owned()));
}

#[test]
fn a_broker_that_starts_is_heard_though_the_connection_of_its_last_process_was_reset() {
    let mut config = config(2, &[1, 2]);
    config.faults = Faults::default().with(Fault::Stop, 1).with(Fault::Reset, 1);
    let mut world = settled(&config);
    let broker = BrokerId(2);
    perform(&mut world, Action::Environment(Event::Stop(broker)));
    let start = Action::Environment(Event::Start(broker));
    let mut offers = Vec::new();
    while world.find(&start).is_none() {
        world.enabled(&mut offers);
        let next = next_harmless(&offers).expect("it ends");
        world.apply_default(next, &mut Scratch::default());
    }
    let reset = Event::Reset(Node::Broker(broker), Node::ZooKeeper, Lane::Session);
    perform(&mut world, Action::Environment(reset));
    perform(&mut world, start);
    rest(&mut world);
    assert_eq!(state(&world).isr, ids(&[1, 2]));
}
