//! A pasted table becomes a cluster in exactly this state, and only Kafka's rules change it.

use models::World;
use models::config::TimeModel;
use models::world::settle;
use proptest::collection::vec;
use proptest::prelude::{ProptestConfig, Strategy, proptest};
use proptest::sample::{select, subsequence};
use sim_advisor::import::{Files, ImportResult};
use sim_cluster::Cluster;
use sim_cluster::view::{Seen, View, dialect};
use sim_core::Scratch;
use sim_formats::build::{ClusterSetup, build, build_session, names};
use sim_formats::scenario::load::{check, load, to_ron};
use sim_text::input::diagnostic::{Diagnostic, Severity};
use sim_tools::command::process::ProcessChange;
use sim_tools::ids::NodeId;
use sim_tools::tools::pasted::parse;
use sim_tools::tools::view::TopicView;

/// Returns a table of one topic with `min.insync.replicas=2`. The rows begin with `Leader:`.
fn table(rows: &[&str]) -> String {
    let mut text = format!(
        "Topic: t\tTopicId: hW8zHcFvQ1a3cQbHk1Yp0A\tPartitionCount: {}\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n",
        rows.len()
    );
    for (number, row) in rows.iter().enumerate() {
        text += &format!("\tTopic: t\tPartition: {number}\t{row}\n");
    }
    text
}

fn rows(text: &str) -> Vec<TopicView> {
    let read = parse(text);
    assert_eq!(read.unread, [], "{text}");
    let without_id = |view| TopicView { id: None, ..view };
    let topics = read.topics.into_iter();
    topics.map(|topic| without_id(topic.view.in_table_order())).collect()
}

fn imported(text: &str, preset: &str) -> ImportResult {
    let mut files = Files::default();
    files.set_preset(preset);
    assert_eq!(files.add_topics(text), [], "{text}");
    let imported = files.scenario("mine").expect("the table names brokers");
    let scenario = &imported.scenario;
    let is_error = |problem: &Diagnostic| problem.severity == Severity::Error;
    assert!(!check(scenario, &names()).iter().any(is_error), "{}", to_ron(scenario));
    let saved = load("mine.ron", to_ron(scenario).as_bytes(), &names()).expect("the file is valid");
    assert_eq!(saved.scenario, *scenario);
    imported
}

fn topics(built: &ClusterSetup, world: &World<'_>) -> Vec<TopicView> {
    let view = View::new(built, world, Seen::ByController);
    rows(
        &view
            .describe(sim_tools::tools::describe::Filter::None, dialect(built))
            .stdout_text(),
    )
}

/// Checks that the cluster of a table shows the table, with and without a clock, and that it keeps this state with a clock.
/// Returns the brokers that are down.
#[track_caller]
fn keeps(text: &str, preset: &str) -> Vec<u32> {
    let scenario = imported(text, preset).scenario;
    for pace in [TimeModel::Free, TimeModel::Clock] {
        let built = build(&scenario, Some(pace)).expect("the scenario can be simulated");
        let mut world = built.initial();
        assert_eq!(topics(&built, &world), rows(text), "{pace:?}");
        if pace == TimeModel::Free {
            settle::settle(&mut world, &mut Scratch::default());
            // Without a clock, the followers on running brokers catch up. Nothing else changes.
            let mut settled = topics(&built, &world);
            let tables = settled.iter_mut().flat_map(|topic| &mut topic.partitions);
            for (row, first) in tables.zip(rows(text).into_iter().flat_map(|topic| topic.partitions)) {
                let runs = |id: &&NodeId| first.leader.is_some() && scenario.state.offline().all(|down| down != **id);
                assert!(
                    first.replicas.iter().filter(runs).all(|id| row.isr.contains(id)),
                    "{row:?}"
                );
                if row.isr.len() > first.isr.len() {
                    (row.isr, row.elr) = (first.isr, first.elr);
                }
            }
            assert_eq!(settled, rows(text), "settled");
        }
    }
    let built = build_session(&scenario).expect("the scenario can be simulated");
    let mut cluster = Cluster::open(&built, &scenario, 0);
    assert!(cluster.settle());
    assert_eq!(topics_of(&cluster, &built), rows(text), "after some time");
    scenario.state.offline().map(|id| id.0).collect()
}

fn topics_of(cluster: &Cluster<'_>, built: &ClusterSetup) -> Vec<TopicView> {
    let view = cluster.view(Seen::ByController);
    rows(
        &view
            .describe(sim_tools::tools::describe::Filter::None, dialect(built))
            .stdout_text(),
    )
}

/// Returns the rows after these changes, each with a settled cluster behind it.
fn after(text: &str, preset: &str, changes: &[(u32, ProcessChange)]) -> Vec<String> {
    let scenario = imported(text, preset).scenario;
    let built = build_session(&scenario).expect("the scenario can be simulated");
    let mut cluster = Cluster::open(&built, &scenario, 0);
    cluster.settle();
    for (node, change) in changes {
        assert!(cluster.change(NodeId(*node), *change), "{change:?} {node}");
        cluster.settle();
    }
    let topics = topics_of(&cluster, &built);
    let partitions = topics.iter().flat_map(|topic| &topic.partitions);
    partitions
        .map(|row| {
            let isr: Vec<String> = row.isr.iter().map(ToString::to_string).collect();
            let leader = row.leader.map_or("none".to_owned(), |id| id.to_string());
            format!("{leader} {}", isr.join(","))
        })
        .collect()
}

const OUTAGE: [&str; 2] = [
    "Leader: none\tReplicas: 1,2,3\tIsr: 3",
    "Leader: none\tReplicas: 2,3,1\tIsr: 3",
];

#[test]
fn only_the_last_replica_in_sync_is_down_if_no_partition_has_a_leader() {
    let text = table(&OUTAGE);
    assert_eq!(keeps(&text, "kraft-3.7"), [3]);
    let start = (3, ProcessChange::Start);
    assert_eq!(after(&text, "kraft-3.7", &[start]), ["3 3,1,2", "3 3,1,2"]);
}

#[test]
fn a_replica_outside_the_isr_on_a_running_broker_stays_behind_until_its_broker_restarts() {
    let text = table(&[
        "Leader: 2\tReplicas: 1,2,3\tIsr: 2,3",
        "Leader: 2\tReplicas: 2,3,1\tIsr: 2,3,1",
    ]);
    assert_eq!(keeps(&text, "kraft-3.7"), [0_u32; 0]);
    let restart = [(1, ProcessChange::Kill), (1, ProcessChange::Start)];
    assert_eq!(after(&text, "kraft-3.7", &restart), ["2 2,3,1", "2 2,3,1"]);
}

#[test]
fn a_broker_in_no_isr_is_down_if_its_partitions_have_leaders() {
    let text = table(&[
        "Leader: 2\tReplicas: 1,2,3\tIsr: 2,3",
        "Leader: 3\tReplicas: 3,1,2\tIsr: 3,2",
    ]);
    assert_eq!(keeps(&text, "kraft-3.7"), [1]);
}

#[test]
fn eligible_leader_replicas_are_down_if_they_do_not_lead() {
    let text = table(&[
        "Leader: none\tReplicas: 1,2,3\tIsr: \tElr: 2,3\tLastKnownElr: 2",
        "Leader: 1\tReplicas: 1,2,3\tIsr: 1\tElr: 3\tLastKnownElr: ",
    ]);
    assert_eq!(keeps(&text, "kraft-4.4"), [2, 3]);
}

#[test]
fn the_last_known_leader_is_down_if_nobody_else_is_eligible() {
    let text = table(&["Leader: none\tReplicas: 1,2,3\tIsr: \tElr: \tLastKnownElr: 2"]);
    assert_eq!(keeps(&text, "kraft-4.4"), [2]);
}

#[test]
fn a_cluster_with_zookeeper_begins_in_the_state_of_its_table() {
    let text = table(&OUTAGE).replace("TopicId: hW8zHcFvQ1a3cQbHk1Yp0A\t", "");
    assert_eq!(keeps(&text, "zk-2.5"), [3]);
    let start = (3, ProcessChange::Start);
    assert_eq!(after(&text, "zk-2.5", &[start]), ["3 3,1,2", "3 3,1,2"]);
}

#[test]
fn a_running_reassignment_goes_on() {
    let text = table(&["Leader: 1\tReplicas: 4,2,1\tIsr: 1,2\tAdding Replicas: 4\tRemoving Replicas: 1"]);
    let scenario = imported(&text, "kraft-3.7").scenario;
    let built = build(&scenario, Some(TimeModel::Clock)).expect("the scenario can be simulated");
    assert_eq!(topics(&built, &built.initial()), rows(&text));
    assert_eq!(after(&text, "kraft-3.7", &[]), ["4 2,4"]);
}

/// Generates the row of a partition whose brokers 1 to `down` are down, as a controller without eligible leader replicas leaves it.
fn row(replicas: Vec<u32>, down: u32, choice: (usize, usize)) -> String {
    let (live, dead): (Vec<u32>, Vec<u32>) = replicas.iter().partition(|id| **id > down);
    let listed = |ids: &[u32]| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    let (leader, isr) = match (live.is_empty(), dead.is_empty(), choice.0 % 3) {
        // The last replica in sync is down.
        (true, ..) | (false, false, 0) => ("none".to_owned(), vec![dead[choice.1 % dead.len()]]),
        _ => {
            let isr = live[..=choice.1 % live.len()].to_vec();
            (isr[choice.0 % isr.len()].to_string(), isr)
        }
    };
    format!(
        "Leader: {leader}\tReplicas: {}\tIsr: {}",
        listed(&replicas),
        listed(&isr)
    )
}

fn outage() -> impl Strategy<Value = Vec<String>> {
    let replicas = || subsequence(vec![1, 2, 3, 4], 1..=3).prop_shuffle();
    let partition = move || (replicas(), (0..12_usize, 0..12_usize));
    (0..=2_u32, vec(partition(), 1..5)).prop_map(|(down, partitions)| {
        let rows = partitions.into_iter();
        rows.map(|(replicas, choice)| row(replicas, down, choice)).collect()
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_state_of_a_controller_is_kept(rows in outage(), preset in select(vec!["kraft-3.7", "zk-2.5"])) {
        let rows: Vec<&str> = rows.iter().map(String::as_str).collect();
        keeps(&table(&rows), preset);
    }
}
