//! Properties of a cluster with a quorum of controllers: each one fails where it must, and without the rule that it
//! depends on.

use checker::properties::REGISTERED;
use models::config::Config;
use models::config::roster::Roster;
use models::consensus::raft::member::Role;
use models::consensus::raft::rules::{PreVote, Rules};
use models::message::Command;
use models::message::raft::Content;
use models::rules::{Features, Switch};
use models::state::raft_host::{Committed, RaftManager};
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, ClientId, ControllerId, Node, Partition, TopicIndex};
use models::terms::members::{Epoch, NodeId, NodeSet};
use models::terms::{Control, Event, Lane, Timer};
use models::world::settle::{settle, settled};
use models::{Kafka, World};
use sim_core::{Action, Failure, Recorded, Scratch};

/// Returns three nodes that are both broker and controller.
fn combined(rules: Rules) -> Config {
    let mut config = Config::small(Features::KRAFT_4_3, 3, 1);
    let controllers = [1, 2, 3].map(ControllerId);
    let brokers: Vec<BrokerId> = config.broker_ids().collect();
    config.control = Control::Quorum;
    config.quorum = Some(Roster::new(&controllers, &brokers, rules));
    config.faults = Faults::default()
        .with(Fault::Kill, 1)
        .with(Fault::Power, 1)
        .with(Fault::Expiry, 4);
    config
}

fn judge(world: &World<'_>, name: &str) -> Result<(), Failure> {
    let property = REGISTERED.iter().find(|property| property.name == name);
    let instances = (property.expect("it is registered").instances)(world.config());
    assert!(!instances.is_empty(), "{name} looks at something");
    instances.iter().try_for_each(|instance| {
        let values: Vec<&Value> = instance.slots.iter().map(|slot| world.get(*slot)).collect();
        (instance.check)(world.config(), &values)
    })
}

/// Returns the world with a manual change to one slot.
fn bent<'c>(world: &World<'c>, slot: Slot, change: impl FnOnce(&mut Value)) -> World<'c> {
    let mut world = world.clone();
    let at = world.index(slot);
    let mut values = world.values().to_vec();
    change(&mut values[at]);
    world.set_values(values);
    world
}

fn with_committed<'c>(world: &World<'c>, change: impl FnOnce(&mut Committed)) -> World<'c> {
    bent(world, Slot::Committed, |value| match value {
        Value::Committed(committed) => change(committed),
        other => panic!("the slot holds {other:?}"),
    })
}

fn with_manager<'c>(world: &World<'c>, id: u8, change: impl FnOnce(&mut RaftManager)) -> World<'c> {
    bent(world, Slot::RaftManager(NodeId(id)), |value| match value {
        Value::RaftManager(manager) => change(manager),
        other => panic!("the slot holds {other:?}"),
    })
}

const NAMES: [&str; 4] = [
    "one-controller-per-epoch",
    "metadata-agreement",
    "metadata-complete",
    "controller-agreement",
];

#[test]
fn a_settled_quorum_keeps_all_of_them() {
    let config = combined(Rules::LISTED_VOTERS);
    let world = settled(&config);
    for name in NAMES {
        assert_eq!(judge(&world, name), Ok(()), "{name}");
    }
}

#[test]
fn two_leaders_of_an_epoch_are_noticed() {
    let config = combined(Rules::LISTED_VOTERS);
    let world = settled(&config);
    let twice = with_committed(&world, |committed| {
        let both = NodeSet::EMPTY.with(NodeId(1)).with(NodeId(2));
        committed.ledger.elected.insert(Epoch(7), both);
    });
    assert!(judge(&twice, "one-controller-per-epoch").is_err());
    assert_eq!(judge(&twice, "metadata-agreement"), Ok(()));
}

#[test]
fn a_process_that_takes_something_else_for_committed_is_noticed() {
    let config = combined(Rules::LISTED_VOTERS);
    let world = settled(&config);
    let other = with_committed(&world, |committed| {
        let last = committed.ledger.committed.last_mut().expect("something is committed");
        last.entry.content = Content::LeaderChange(NodeId(3));
    });
    assert!(judge(&other, "metadata-agreement").is_err());
}

#[test]
fn a_leader_that_lacks_what_was_committed_before_it_is_noticed() {
    let config = combined(Rules::LISTED_VOTERS);
    let world = settled(&config);
    let later = with_manager(&world, 1, |manager| {
        let mut state = manager.member.state().clone();
        state.epoch = Epoch(9);
        manager.member.write(state, true);
    });
    assert_eq!(judge(&later, "metadata-complete"), Ok(()));
    let shorter = with_manager(&later, 1, |manager| manager.log.truncate(models::terms::ids::Offset(1)));
    assert!(judge(&shorter, "metadata-complete").is_err());
}

/// A run with explicit steps.
struct Script<'c> {
    world: World<'c>,
    scratch: Scratch<Kafka>,
}

impl Script<'_> {
    fn does(&mut self, action: &Action<Kafka>, choices: &[u32]) {
        let offer = self
            .world
            .find(action)
            .unwrap_or_else(|| panic!("{action} is not possible"));
        self.world.apply(&offer, &mut Recorded::new(choices), &mut self.scratch);
    }

    /// Delivers all messages from one controller to another on this lane.
    fn arrives(&mut self, from: u32, to: u32, lane: Lane) {
        let node = |id| Node::Voter(ControllerId(id));
        let action = Action::Deliver(Slot::Queue(node(from), node(to), lane));
        while self.world.find(&action).is_some() {
            self.does(&action, &[]);
        }
    }
}

/// Controller 1 led and is down. Controller 3 votes for 2, loses power and its vote, and then votes for 1.
fn votes_twice(config: &Config) -> World<'_> {
    let mut run = Script {
        world: settled(config),
        scratch: Scratch::default(),
    };
    let stands = |id: u32| Action::Fire(Node::Voter(ControllerId(id)), Timer::Election(0));
    run.does(&Action::Environment(Event::Kill(BrokerId(1))), &[]);
    run.does(&stands(2), &[]);
    run.arrives(2, 3, Lane::Ask);
    run.arrives(3, 2, Lane::Answer);
    // The broker on that node has a log, of which no record is lost. The vote is lost if it is not on disk.
    let lost: &[u32] = if config.roster().raft.rules.vote_durable == Switch::On {
        &[]
    } else {
        &[1]
    };
    run.does(&Action::Environment(Event::Power(BrokerId(3))), lost);
    run.does(&Action::Environment(Event::Start(BrokerId(1))), &[]);
    run.does(&Action::Environment(Event::Start(BrokerId(3))), &[]);
    run.does(&stands(1), &[]);
    run.arrives(1, 3, Lane::Ask);
    run.arrives(3, 1, Lane::Answer);
    run.world
}

#[test]
fn without_votes_on_disk_two_controllers_lead_one_epoch() {
    let rules = Rules {
        pre_vote: PreVote::Off,
        ..Rules::LISTED_VOTERS
    };
    let config = combined(rules);
    assert_eq!(judge(&votes_twice(&config), "one-controller-per-epoch"), Ok(()));
    let config = combined(Rules {
        vote_durable: Switch::Off,
        ..rules
    });
    let failure = judge(&votes_twice(&config), "one-controller-per-epoch");
    assert_eq!(failure.expect_err("two were elected").about, "epoch 2");
}

/// Returns all rules except this one, without pre-vote.
fn without(switch: &str) -> Rules {
    let mut rules = Rules {
        pre_vote: PreVote::Off,
        ..Rules::LISTED_VOTERS
    };
    rules.set(switch, "off").expect("the quorum has this switch");
    rules
}

/// Runs the script twice: the property holds under all rules, and fails without this one.
#[track_caller]
fn needs(property: &str, switch: &str, script: fn(&Config) -> World<'_>) {
    let all = Rules {
        pre_vote: PreVote::Off,
        ..Rules::LISTED_VOTERS
    };
    let (with, without) = (combined(all), combined(without(switch)));
    assert_eq!(judge(&script(&with), property), Ok(()), "with {switch}");
    assert!(judge(&script(&without), property).is_err(), "without {switch}");
}

/// Writes a metadata record on controller 1, which is active.
fn writes(run: &mut Script<'_>) {
    let topic = run.world.config().topics[0].settings;
    let settings = models::terms::TopicSettings { min_isr: 3, ..topic };
    let command = Command::AlterTopic(TopicIndex(0), settings);
    run.does(&Action::Command(Node::Controller, command), &[]);
}

/// Controllers 1 and 2 have the committed record, and 3 does not. Controller 3 starts an election after 1 is down.
fn stands_without_what_is_committed(config: &Config) -> World<'_> {
    let mut run = Script {
        world: settled(config),
        scratch: Scratch::default(),
    };
    writes(&mut run);
    run.arrives(1, 2, Lane::Answer);
    run.arrives(2, 1, Lane::Ask);
    run.does(&Action::Environment(Event::Kill(BrokerId(1))), &[]);
    run.does(&Action::Fire(Node::Voter(ControllerId(3)), Timer::Election(0)), &[]);
    run.arrives(3, 2, Lane::Ask);
    run.arrives(2, 3, Lane::Answer);
    run.world
}

#[test]
fn a_controller_without_what_is_committed_must_not_be_elected() {
    needs("metadata-complete", "vote_up_to_date", stands_without_what_is_committed);
}

/// Controller 1 writes a record that no other controller has. It returns after 2 has written another record at that
/// offset.
fn comes_back_with_what_nobody_got(config: &Config) -> World<'_> {
    let mut run = Script {
        world: settled(config),
        scratch: Scratch::default(),
    };
    writes(&mut run);
    run.does(&Action::Environment(Event::Kill(BrokerId(1))), &[]);
    run.does(&Action::Fire(Node::Voter(ControllerId(2)), Timer::Election(0)), &[]);
    models::world::settle::settle(&mut run.world, &mut run.scratch);
    run.does(&Action::Environment(Event::Start(BrokerId(1))), &[]);
    // It looks up the leader, and fetches until it has all entries.
    for _ in 0..4 {
        run.arrives(1, 2, Lane::Ask);
        run.arrives(2, 1, Lane::Answer);
    }
    run.world
}

#[test]
fn a_controller_must_cut_what_was_never_committed() {
    needs(
        "metadata-agreement",
        "fetch_divergence",
        comes_back_with_what_nobody_got,
    );
}

/// Controller 1 writes a record that no other controller receives, and then learns that 2 was elected.
fn loses_its_leadership_with_something_written(config: &Config) -> World<'_> {
    let mut run = Script {
        world: settled(config),
        scratch: Scratch::default(),
    };
    run.does(
        &Action::Environment(Event::Cut(Node::Broker(BrokerId(1)), Node::Broker(BrokerId(2)))),
        &[],
    );
    writes(&mut run);
    run.does(&Action::Fire(Node::Voter(ControllerId(2)), Timer::Election(0)), &[]);
    run.arrives(2, 3, Lane::Ask);
    run.arrives(3, 2, Lane::Answer);
    run.does(
        &Action::Environment(Event::Heal(Node::Broker(BrokerId(1)), Node::Broker(BrokerId(2)))),
        &[],
    );
    run.arrives(2, 1, Lane::Ask);
    run.arrives(1, 1, Lane::Metadata);
    run.world
}

#[test]
fn a_controller_that_loses_its_leadership_must_take_back_what_it_wrote() {
    needs(
        "controller-agreement",
        "snapshot_on_promotion",
        loses_its_leadership_with_something_written,
    );
}

/// Kafka: `QuorumController`. Its `deferredEventQueue` also delays responses to reads of uncommitted metadata.
#[test]
fn an_answer_waits_for_what_the_controller_wrote_before() {
    let config = combined(Rules::LISTED_VOTERS);
    let mut run = Script {
        world: settled(&config),
        scratch: Scratch::default(),
    };
    let (leader, controller) = (Node::Broker(BrokerId(1)), Node::Voter(ControllerId(1)));
    let ends = |id| Action::Fire(controller, Timer::Session(BrokerId(id)));
    let alter = Lane::Alter(Partition(0));
    let answer = Action::Deliver(Slot::Queue(controller, leader, alter));
    run.does(&Action::Command(Node::Client(ClientId(0)), Command::SendNext), &[]);
    run.does(
        &Action::Deliver(Slot::Queue(Node::Client(ClientId(0)), leader, Lane::Client)),
        &[],
    );
    run.does(&Action::Fire(leader, Timer::Lag(Partition(0), BrokerId(3))), &[]);
    // The controller fences a broker of that ISR, so the proposal is outdated. The response must wait until this is
    // committed.
    run.does(&ends(2), &[]);
    for to in [Node::Controller, controller] {
        run.does(&Action::Deliver(Slot::Queue(leader, to, alter)), &[]);
    }
    assert!(
        run.world.find(&answer).is_none(),
        "the controller may still lose what it wrote"
    );
    run.arrives(1, 2, Lane::Answer);
    run.arrives(2, 1, Lane::Ask);
    run.arrives(1, 1, Lane::Metadata);
    run.does(&answer, &[]);
}

/// Kafka: `KafkaRaftClient.pollProspective`, which returns to the known leader after an election timeout.
#[test]
fn who_may_not_stand_follows_its_leader_again() {
    let config = combined(Rules::LISTED_VOTERS);
    let mut run = Script {
        world: settled(&config),
        scratch: Scratch::default(),
    };
    run.does(&Action::Environment(Event::Kill(BrokerId(3))), &[]);
    run.does(&Action::Fire(Node::Voter(ControllerId(2)), Timer::Election(0)), &[]);
    // Node 1 leads and rejects the vote, and node 3 is down. A majority of the three is still possible.
    settle(&mut run.world, &mut run.scratch);
    with_manager(&run.world, 2, |manager| {
        assert!(matches!(manager.member.role, Role::Follower(_)), "{:?}", manager.member);
    });
}
