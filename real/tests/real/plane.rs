//! The model against stored responses of Kafka. With `RECORD_KAFKA=1` and a JDK, these tests store them again.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::BuildHasher;
use std::path::PathBuf;

use models::config::TimeModel;
use models::coordinator::group::{
    Client, ConsumerHeartbeat, Join, Metadata, Protocol, Request, Sender, Subscription, SyncGroup,
};
use models::decisions::partition_change::PartitionChangeBuilder;
use models::message::Command;
use models::metadata::{Assignment, PartitionState, Recovery};
use models::terms::ids::{BrokerId, Brokers, LeaderEpoch, Node, PartitionEpoch};
use models::terms::{Election, Timer};
use real::plane::graph::Graph;
use real::plane::groups::{Histories, Step};
use real::plane::small_groups::SmallGroups;
use real::plane::{ControlPlane, Part, Processes, assignors, controller, worlds};
use real::{Error, Kafka};
use sim_core::trace::Decision;
use sim_core::{Action, Span};
use sim_formats::build::{ClusterSetup, build, names};
use sim_formats::scenario::load::load;
use sim_formats::trace::TraceFile;

/// Responses by the hashes of their questions.
struct Recorded {
    file: PathBuf,
    responses: BTreeMap<String, String>,
    kafka: Option<Processes>,
}

impl Recorded {
    fn named(name: &str) -> Self {
        Self::of("4.4.0", name)
    }

    fn of(version: &str, name: &str) -> Self {
        let file = PathBuf::from(format!("{}/tests/responses/{name}.tsv", env!("CARGO_MANIFEST_DIR")));
        let version = std::env::var_os("RECORD_KAFKA").map(|_| version);
        let kafka = version.map(|version| Processes::of(Kafka::find(version, &mut |_| {}).unwrap()).unwrap());
        let text = if kafka.is_some() {
            String::new()
        } else {
            std::fs::read_to_string(&file).unwrap()
        };
        let rows = text.lines().map(|line| line.split_once('\t').unwrap());
        let responses = rows
            .map(|(key, response)| (key.to_owned(), response.to_owned()))
            .collect();
        Self { file, responses, kafka }
    }
}

impl ControlPlane for Recorded {
    fn ask(&mut self, part: Part, question: &str) -> Result<String, Error> {
        let key = format!("{:016x}", rustc_hash::FxBuildHasher.hash_one(question));
        if let Some(kafka) = &mut self.kafka {
            self.responses.insert(key.clone(), kafka.ask(part, question)?);
            let lines = self
                .responses
                .iter()
                .map(|(key, response)| format!("{key}\t{response}\n"));
            std::fs::write(&self.file, lines.collect::<String>()).unwrap();
        }
        let response = self.responses.get(&key).cloned();
        response.ok_or_else(|| Error::new(format!("no response to {question} is stored: set RECORD_KAFKA")))
    }
}

fn cluster(preset: &str, commands: &str) -> ClusterSetup {
    let text = format!(
        r#"(name: "three", preset: "{preset}", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
            topics: [(name: "t", assignment: [[1, 2, 3]], config: {{"min.insync.replicas": 3}})],
            faults: (expiry: 3, admin: [{commands}]))"#
    );
    build(
        &load("three", text.as_bytes(), &names()).unwrap().scenario,
        Some(TimeModel::Free),
    )
    .unwrap()
}

fn step(action: Action<models::Kafka>) -> Decision<models::Kafka> {
    Decision {
        action,
        choices: Vec::new(),
    }
}

fn session_ends(broker: u32) -> Decision<models::Kafka> {
    step(Action::Fire(Node::Controller, Timer::Session(BrokerId(broker))))
}

#[test]
fn the_controller_fences_brokers_as_kafka_does() {
    let built = cluster("kraft-4.4", "");
    let runs = controller::Runs::of(&built.config).unwrap();
    let compared = runs
        .compare(&mut Recorded::named("fencing"), &[1, 3, 2].map(session_ends))
        .unwrap();
    assert_eq!((compared.decisions, compared.differences), (3, vec![]));
}

#[test]
fn other_rules_cause_a_difference_that_shrinks_to_its_step() {
    let mut built = cluster("kraft-4.4", "");
    built.config.controller.set("shrink_keeps_epoch", "off").unwrap();
    let (runs, mut kafka) = (
        controller::Runs::of(&built.config).unwrap(),
        Recorded::named("other-rules"),
    );
    let run = [1, 3].map(session_ends);
    let compared = runs.compare(&mut kafka, &run).unwrap();
    let (shrunk, difference) = runs.shrink(&mut kafka, &run, &compared.differences[0]).unwrap();
    assert_eq!((compared.differences[0].0, shrunk), (2, vec![session_ends(3)]));
    assert_eq!(
        (difference.kind.as_str(), difference.cause()),
        ("session-end: leader_epoch", None)
    );
    let field = &difference.fields[0];
    assert_eq!(
        [&field.name, &field.model, &field.kafka],
        ["t-0 leader_epoch", "1", "0"]
    );
}

#[test]
fn new_partitions_need_as_many_replicas_as_the_first_one_has_now() {
    let commands =
        r#"Reassign(topic: "t", to: {0: [1, 2]}), AddPartitions(topic: "t", partitions: 2, assignment: [[1, 2, 3]])"#;
    let built = cluster("kraft-4.4", commands);
    let (partition, topic) = (models::terms::ids::Partition(0), models::terms::ids::TopicIndex(0));
    let commands = [
        Command::Reassign(partition, [1, 2].map(BrokerId).into_iter().collect()),
        Command::AddPartitions(topic, 2),
    ];
    let run = commands.map(|command| step(Action::Command(Node::Controller, command)));
    let runs = controller::Runs::of(&built.config).unwrap();
    let compared = runs.compare(&mut Recorded::named("new-partitions"), &run).unwrap();
    assert_eq!((compared.decisions, compared.differences), (2, vec![]));
}

#[test]
fn the_controller_agrees_in_the_rare_steps_of_stored_traces() {
    for (name, version) in [
        ("report-ends-reassignment", "4.4.0"),
        ("registration-elects", "4.0.0"),
        ("shutdown-elects", "3.9.1"),
    ] {
        let path = format!("{}/tests/traces/{name}.trace.ron", env!("CARGO_MANIFEST_DIR"));
        let trace = TraceFile::parse(name, &std::fs::read_to_string(path).unwrap()).unwrap();
        let built = trace.built().unwrap();
        let runs = controller::Runs::of(&built.config).unwrap();
        let compared = runs
            .compare(&mut Recorded::of(version, name), &trace.decisions())
            .unwrap();
        assert!(compared.decisions > 1, "{name}");
        assert_eq!(compared.differences, [], "{name}");
    }
}

#[test]
fn since_4_2_a_leader_that_leaves_an_isr_behind_is_the_last_known_one() {
    let ids = |ids: &[u32]| ids.iter().copied().map(BrokerId).collect::<Brokers>();
    for (preset, expected) in [("kraft-4.2", Some(ids(&[1]))), ("kraft-4.1", None)] {
        let built = cluster(preset, "");
        let state = PartitionState {
            replicas: ids(&[2, 1]),
            adding: ids(&[2]),
            removing: ids(&[1]),
            isr: ids(&[1]),
            elr: ids(&[]),
            last_known_elr: ids(&[]),
            leader: Some(BrokerId(1)),
            recovery: Recovery::Recovered,
            leader_epoch: LeaderEpoch(0),
            partition_epoch: PartitionEpoch(0),
        };
        let builder = PartitionChangeBuilder {
            state: &state,
            features: built.config.controller_rules(),
            acceptable: &|id| id == BrokerId(1),
            target_isr: ids(&[1, 2]),
            assignment: Assignment::of(&state),
            unclean_shutdown: &[],
            election: Election::Online,
            min_isr: 1,
            recovery: None,
        };
        let (change, _) = builder.build();
        assert_eq!(
            (change.leader, change.last_known_elr),
            (Some(None), expected),
            "{preset}"
        );
    }
}

#[test]
fn the_controller_agrees_in_each_state_of_a_cluster_with_one_crash() {
    let mut scenario = worlds::small("kraft-4.4").remove(1);
    scenario.faults.expiry = 0;
    let built = build(&scenario, Some(TimeModel::Free)).unwrap();
    let (runs, mut kafka) = (
        controller::Runs::of(&built.config).unwrap(),
        Recorded::named("one-crash"),
    );
    let (mut graph, mut decisions) = (Graph::new(&runs), 0);
    for run in std::iter::from_fn(|| graph.expand()).flatten() {
        let compared = runs.compare_last(&mut kafka, &run).unwrap();
        assert_eq!((compared.decisions, compared.differences), (1, vec![]));
        decisions += 1;
    }
    // `sim check --reduce none` counts the same states.
    assert_eq!(graph.states(), 328);
    assert!(decisions >= 10, "{decisions}");
}

#[test]
fn the_short_histories_of_small_groups_have_each_kind_of_step() {
    let histories = Histories::of((4, 4));
    let mut groups = SmallGroups::new(&histories, 2);
    let all: Vec<Vec<Step>> = std::iter::from_fn(|| groups.expand()).flatten().collect();
    let kind = |steps: &Vec<Step>| steps.last().unwrap().to_string().split(' ').next().unwrap().to_owned();
    let kinds = Vec::from_iter(all.iter().map(kind).collect::<BTreeSet<_>>());
    assert_eq!(
        kinds.join(" "),
        "ConsumerGroupHeartbeat DeleteGroups Heartbeat JoinGroup LeaveGroup OffsetCommit SyncGroup failover wait"
    );
    assert!(groups.states() > 100, "{}", groups.states());
}

#[test]
fn all_random_clusters_are_valid() {
    for seed in 0..40 {
        let built = build(&worlds::world(seed, "kraft-4.4"), Some(TimeModel::Free)).unwrap();
        assert!(controller::Runs::of(&built.config).is_ok());
    }
}

fn request(request: Request) -> Step {
    Step::Request(Box::new(request))
}

fn static_client() -> Client {
    Client {
        id: "c0".to_owned(),
        host: String::new(),
        instance: Some("c0".to_owned()),
    }
}

#[test]
fn a_new_coordinator_knows_only_the_selected_protocol_of_a_member() {
    const UUID: &str = "00000000-0000-4000-8000-000000000000";
    let protocol = |name: &&str| Protocol {
        name: (*name).to_owned(),
        metadata: Metadata {
            bytes: Vec::new(),
            subscription: Some(Subscription::default()),
        },
    };
    let join = |names: &[&str]| {
        request(Request::Join(Join {
            version: 9,
            member: String::new(),
            uuid: UUID.to_owned(),
            client: static_client(),
            session: Span::from_s(30),
            rebalance: Span::from_s(20),
            protocol_type: "consumer".to_owned(),
            protocols: names.iter().map(protocol).collect(),
        }))
    };
    let sender = Sender {
        member: format!("c0-{UUID}"),
        instance: None,
        generation: 1,
    };
    let sync = request(Request::Sync(SyncGroup {
        sender,
        ..SyncGroup::default()
    }));
    let steps = [
        join(&["sticky", "range"]),
        Step::Wait(Span::from_s(4)),
        sync,
        Step::Failover,
        join(&["range"]),
    ];
    let compared = Histories::of((4, 4))
        .compare(&mut Recorded::named("selected-protocol"), &steps)
        .unwrap();
    assert_eq!((compared.decisions, compared.differences), (5, vec![]));
}

#[test]
fn a_static_member_cannot_repeat_its_first_heartbeat() {
    let first = request(Request::ConsumerHeartbeat(ConsumerHeartbeat {
        member: "first".to_owned(),
        client: static_client(),
        rebalance: Some(Span::from_s(20)),
        topics: Some(["a".to_owned()].into()),
        owned: Some([].into()),
        ..ConsumerHeartbeat::default()
    }));
    let (steps, mut kafka) = ([first.clone(), first], Recorded::named("static-member"));
    let compared = Histories::of((4, 4)).compare(&mut kafka, &steps).unwrap();
    assert_eq!((compared.decisions, compared.differences), (2, vec![]));
    // Up to 4.2, the first epoch is one less.
    let (_, difference) = &Histories::of((4, 2)).compare(&mut kafka, &steps).unwrap().differences[0];
    assert_eq!(difference.kind, "ConsumerGroupHeartbeat: epoch");
}

/// Returns the kinds of the differences in the random histories of these seeds.
fn kinds(kafka: &mut Recorded, release: (u32, u32), seeds: &[u64]) -> Vec<String> {
    let histories = Histories::of(release);
    let compare = |seed: &u64| histories.compare(kafka, &histories.history(*seed)).unwrap().differences;
    seeds.iter().flat_map(compare).map(|(_, one)| one.kind).collect()
}

#[test]
fn groups_respond_as_those_of_their_release() {
    // The uniform assignor, epochs during a revocation, repeated requests, older epochs in commits, missing and new groups,
    // and classic members of consumer groups.
    let seeds = [0, 3, 8, 28, 48, 96, 104, 139, 153, 158, 183, 360].map(|seed| 500_000 + seed);
    let (mut new, mut old) = (Recorded::named("histories"), Recorded::of("4.0.0", "histories-4.0"));
    let is_new = |kind: &&String| !kind.ends_with("UNKNOWN_SERVER_ERROR");
    assert_eq!(kinds(&mut new, (4, 4), &seeds).iter().find(is_new), None);
    assert_eq!(kinds(&mut old, (4, 0), &seeds[..5]).iter().find(is_new), None);
}

#[test]
fn a_difference_after_a_defect_of_kafka_is_named_after_it() {
    assert_eq!(
        kinds(
            &mut Recorded::named("defects"),
            (4, 4),
            &[500_025, 500_186, 500_468, 700_361, 700_268]
        ),
        [
            "a refused JoinGroup to an empty consumer group",
            "the SyncGroup of a replaced member",
            "a timer from before a downgrade",
            "an initial delay that has ended early",
            "the leader after a downgrade",
        ]
    );
}

#[test]
fn assignors_differ_only_for_a_member_without_topics() {
    let mut kafka = Recorded::named("assignors");
    let differences = (0..12).flat_map(|seed| assignors::compare(&mut kafka, seed).unwrap().differences);
    let causes: Vec<_> = differences.map(|(_, difference)| difference.cause()).collect();
    assert!(!causes.is_empty());
    assert!(
        causes
            .iter()
            .all(|cause| cause.is_some_and(|cause| cause.contains("allSubscriptionsEqual")))
    );
}
