//! Plays the start of brokers, and the unclean election, on a simulated cluster that begins in the state of a partition.

use std::collections::BTreeMap;

use sim_cluster::Cluster;
use sim_cluster::view::Seen;
use sim_formats::build::{Refusal, build_session};
use sim_formats::scenario::schema::{Scenario, Topic};
use sim_formats::scenario::start_state::{PartitionStart, StartState};
use sim_tools::command::process::ProcessChange;
use sim_tools::ids::{NodeId, PartitionIndex};

use super::decide::Controller;
use super::outage::{LeaderlessPartition, ShutdownKind, nodes};

/// The topic of the simulated partition.
const TOPIC: &str = "t";

/// Returns true if the cluster elects the leaders that the rules name.
pub(super) fn confirms(base: &Scenario, controller: &Controller, shape: &LeaderlessPartition) -> Result<bool, Refusal> {
    for broker in &shape.down {
        for ended in [ShutdownKind::Clean, ShutdownKind::Crash] {
            let expected = controller.after_start(shape, *broker, ended);
            let leader = leader_after(base, shape, ended, |cluster| {
                cluster.change(NodeId(*broker), ProcessChange::Start);
            })?;
            if expected.map(|(id, _)| id) != leader {
                return Ok(false);
            }
        }
    }
    let leader = leader_after(base, shape, ShutdownKind::Crash, |cluster| {
        let elect = format!("kafka-leader-election --election-type unclean --topic {TOPIC} --partition 0");
        // The answer of the tool says the same as the table behind it.
        let _ = cluster.submit(&elect);
    })?;
    Ok(controller.after_unclean(shape) == leader)
}

/// Returns the leader after a change.
fn leader_after(
    base: &Scenario,
    shape: &LeaderlessPartition,
    ended: ShutdownKind,
    change: impl FnOnce(&mut Cluster<'_>),
) -> Result<Option<u32>, Refusal> {
    let scenario = scenario(base, shape, ended);
    let built = build_session(&scenario)?;
    let mut cluster = Cluster::open(&built, &scenario, 0);
    change(&mut cluster);
    cluster.settle();
    let view = cluster.view(Seen::ByController);
    let leader = view.partitions().find_map(|(_, state)| state.leader);
    Ok(leader.map(|id| id.0))
}

/// Returns a cluster with this partition, and with one more broker, which runs.
fn scenario(base: &Scenario, shape: &LeaderlessPartition, ended: ShutdownKind) -> Scenario {
    let more = shape.replicas.len() as u32 + 1;
    let control = crate::rules::smallest_control(base, more + 1);
    let mut scenario = Scenario::new("recover", control, shape.replicas.iter().copied().chain([more]));
    crate::rules::copy_rules(base, &mut scenario);
    let unclean = shape.unclean == models::terms::UncleanElection::Allowed;
    let topic = Topic::new(TOPIC, [shape.replicas.clone()]);
    scenario.topics = vec![
        topic
            .with("min.insync.replicas", shape.min_isr as i64)
            .with("unclean.leader.election.enable", unclean),
    ];
    let start = PartitionStart {
        leader: None,
        isr: nodes(&shape.isr),
        elr: nodes(&shape.elr),
        last_known_elr: nodes(&shape.last_known_elr),
        adding: nodes(&shape.adding),
        removing: nodes(&shape.removing),
    };
    let offline = nodes(&shape.down);
    let (down, stopped) = match ended {
        ShutdownKind::Clean => (Vec::new(), offline),
        ShutdownKind::Crash => (offline, Vec::new()),
    };
    scenario.state = StartState {
        down,
        stopped,
        partitions: BTreeMap::from([(TOPIC.to_owned(), BTreeMap::from([(PartitionIndex(0), start)]))]),
        stuck_followers: true,
    };
    scenario
}
