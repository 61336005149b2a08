//! Before KIP-497, the controller elects from the ISR in ZooKeeper, although no notification has updated its cache.

use models::config::{Config, PartitionConfig};
use models::message::Command;
use models::rules::Features;
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, Node, Partition, TopicIndex};
use models::terms::{Control, Election, Event, Timer};
use models::world::authority;
use models::world::settle::settled;
use models::{Kafka, World};
use sim_core::{Action, Enabled, Scratch};

/// Performs an action with its consequences, but without ISR notifications and second attempts of a shutdown.
fn perform(world: &mut World<'_>, action: Action<Kafka>) {
    let mut next = Some(action);
    while let Some(action) = next {
        let offer = world.find(&action).expect("the action is possible");
        world.apply_default(&offer, &mut Scratch::default());
        let enabled = Enabled::new(world);
        let free = enabled.candidates().filter(|it| it.spends.is_none());
        let ranked = free.filter_map(|it| match it.action {
            Action::Deliver(_) | Action::DeliverOverdue(_) => Some((0, it.action.clone())),
            Action::Fire(_, Timer::IsrNotice | Timer::Leave) | Action::Command(..) | Action::Environment(_) => None,
            Action::Fire(..) => Some((1, it.action.clone())),
        });
        next = ranked.min().map(|(_, action)| action);
    }
}

/// Returns the leader and the ISR if an action follows the return of a broker to the ISR. Broker 1 is the controller.
fn after_restart(replicas: &[u32], restarted: u32, action: Action<Kafka>) -> (u32, Vec<u32>) {
    let mut config = Config::small(Features::ZK_2_5, 4, 1);
    config.control = Control::ZooKeeper { ensemble: 1 };
    let replicas = replicas.iter().copied().map(BrokerId).collect();
    config.partitions = vec![PartitionConfig::new(TopicIndex(0), 0, replicas)];
    config.faults = Faults::default().with(Fault::Stop, 2);
    let mut world = settled(&config);
    perform(&mut world, stop(restarted));
    perform(&mut world, Action::Environment(Event::Start(BrokerId(restarted))));
    perform(&mut world, action);
    let state = authority(&world).partition(Partition(0)).expect("the partition exists");
    (
        state.leader.expect("a leader").0,
        state.isr.iter().map(|id| id.0).collect(),
    )
}

fn stop(id: u32) -> Action<Kafka> {
    Action::Environment(Event::Stop(BrokerId(id)))
}

#[test]
fn a_leader_that_shuts_down_hands_over_to_a_replica_that_has_just_joined() {
    assert_eq!(after_restart(&[2, 3], 3, stop(2)), (3, vec![3]));
    assert_eq!(after_restart(&[2, 3, 4], 3, stop(2)), (3, vec![4, 3]));
}

#[test]
fn a_follower_that_shuts_down_leaves_an_isr_that_has_just_grown() {
    assert_eq!(after_restart(&[2, 3], 3, stop(3)), (2, vec![2]));
    assert_eq!(after_restart(&[2, 3, 4], 3, stop(4)), (2, vec![2, 3]));
}

#[test]
fn a_preferred_replica_that_has_just_joined_is_elected() {
    let elect = Action::Command(Node::Controller, Command::Elect(Partition(0), Election::Preferred));
    assert_eq!(after_restart(&[2, 3], 2, elect), (2, vec![3, 2]));
}
