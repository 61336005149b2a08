//! Controllers join and leave a quorum (KIP-853), and no decision is lost.

use std::ops::ControlFlow;

use checker::explore::{OnViolation, Plan, SamplerKind, explore};
use checker::properties::REGISTERED;
use models::config::Config;
use models::config::roster::Roster;
use models::consensus::raft::rules::Rules;
use models::message::Command;
use models::rules::Features;
use models::state::raft_host::RaftManager;
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, ControllerId, Node, TopicIndex};
use models::terms::members::NodeId;
use models::terms::{Code, Control};
use models::world::settle::{settle, settled};
use models::{Kafka, World};
use sim_core::{Action, Op, Scratch};

/// Returns a cluster with one broker and the controllers 101, 102, ... The first `initial` of them are voters.
fn cluster(controllers: u8, initial: usize, rules: Rules) -> Config {
    let mut config = Config::small(Features::KRAFT_4_3, 1, 0);
    let ids: Vec<ControllerId> = (101..).take(usize::from(controllers)).map(ControllerId).collect();
    config.control = Control::Quorum;
    config.quorum = Some(Roster::new(&ids, &[BrokerId(1)], rules).with_initial(initial));
    config
}

fn manager<'w>(world: &'w World<'_>, id: u8) -> &'w RaftManager {
    match world.get(Slot::RaftManager(NodeId(id))) {
        Value::RaftManager(manager) => manager,
        other => panic!("the slot of a member holds {other:?}"),
    }
}

/// Returns the voters in the view of a member.
fn voters(world: &World<'_>, id: u8) -> Vec<u8> {
    let voters = world.config().roster().voters(&manager(world, id).log);
    voters.iter().map(|voter| voter.id.0).collect()
}

/// Performs an operator command and settles the cluster. Returns the response.
fn order(world: &mut World<'_>, command: Command) -> Result<(), Code> {
    let offer = world
        .find(&Action::Command(Node::Controller, command))
        .expect("an operator can always ask");
    let mut scratch: Scratch<Kafka> = Scratch::default();
    world.apply_default(&offer, &mut scratch);
    let answer = scratch.ops.iter().find_map(|(_, op)| match op {
        Op::Record(_, models::fact::Fact::Ordered(answer)) => Some(*answer),
        _ => None,
    });
    settle(world, &mut scratch);
    answer.expect("whoever leads answers")
}

#[test]
fn a_controller_that_joins_votes_and_one_that_leaves_does_not() {
    let config = cluster(3, 1, Rules::NEWEST);
    let mut world = settled(&config);
    let [one, two, three] = [101, 102, 103].map(ControllerId);
    assert_eq!(voters(&world, 1), [1]);
    assert_eq!(order(&mut world, Command::AddController(two)), Ok(()));
    assert_eq!(
        order(&mut world, Command::AddController(two)),
        Err(Code::DuplicateVoter)
    );
    assert_eq!(order(&mut world, Command::AddController(three)), Ok(()));
    assert_eq!([1, 2, 3].map(|id| voters(&world, id)), [[1, 2, 3]; 3]);
    // The leader itself is removed. Another controller is elected, and decides.
    assert_eq!(order(&mut world, Command::RemoveController(one)), Ok(()));
    assert_eq!([2, 3].map(|id| voters(&world, id)), [[2, 3]; 2]);
    assert!(!manager(&world, 1).member.leads());
    assert!([2, 3].iter().any(|id| manager(&world, *id).member.leads()));
    assert_eq!(
        order(&mut world, Command::RemoveController(one)),
        Err(Code::VoterNotFound)
    );
}

#[test]
fn the_last_voter_stays() {
    let config = cluster(2, 1, Rules::NEWEST);
    let mut world = settled(&config);
    let answer = order(&mut world, Command::RemoveController(ControllerId(101)));
    assert_eq!(answer, Err(Code::VoterNotFound));
}

#[test]
fn voters_that_the_configuration_lists_never_change() {
    let mut config = cluster(2, 1, Rules::NEWEST);
    let ids = [101, 102].map(ControllerId);
    config.quorum = Some(Roster::new(&ids, &[BrokerId(1)], Rules::LISTED_VOTERS));
    let mut world = settled(&config);
    let answer = order(&mut world, Command::RemoveController(ControllerId(102)));
    assert_eq!(answer, Err(Code::UnsupportedVersion));
}

// Without that rule, decisions are lost: `scenarios/bugs/kip-853-pending`.
#[test]
fn one_change_at_a_time_loses_nothing() {
    let mut config = cluster(5, 3, Rules::NEWEST);
    config.faults = Faults::default()
        .with(Fault::Kill, 2)
        .with(Fault::Power, 1)
        .with(Fault::Cut, 2)
        .with(Fault::Expiry, 6)
        .with(Fault::Admin, 5);
    let [one, two, four, five] = [101, 102, 104, 105].map(ControllerId);
    config.admin = vec![
        Command::AddController(four),
        Command::AddController(five),
        Command::RemoveController(one),
        Command::RemoveController(two),
        Command::DeleteTopic(TopicIndex(0)),
    ];
    let named = [
        "one-controller-per-epoch",
        "metadata-agreement",
        "metadata-complete",
        "controller-agreement",
    ];
    let properties: Vec<_> = REGISTERED
        .iter()
        .filter(|known| named.contains(&known.name))
        .copied()
        .collect();
    assert_eq!(properties.len(), named.len(), "all of them are registered");
    let plan = Plan {
        config: &config,
        properties: &properties,
        step_properties: &[],
        liveness: &[],
        sampler: SamplerKind::Pct,
        first_seed: 0,
        runs: 1_000,
        steps_max: 400,
        jobs: 2,
        on_violation: OnViolation::Stop,
        shard: (0, 1),
    };
    let tried = explore(&plan, &mut |_, _| ControlFlow::Continue(()));
    assert_eq!(tried.first.map(|(_, found)| found.violation), None);
}
