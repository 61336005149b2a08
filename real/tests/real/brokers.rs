//! The lock step against stored conversations with Kafka 4.4.0. With `RECORD_KAFKA=1`, a JDK and Maven, these tests store them again.

use std::collections::VecDeque;
use std::fmt::Write;

use models::config::TimeModel;
use models::message::Command;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, ClientId, Node, Partition};
use models::terms::{Event, Lane, Timer};
use real::Kafka;
use real::classes::{Classes, Duration};
use real::plane::brokers::Walks;
use real::plane::worlds;
use sim_classes::Error;
use sim_classes::follow::{Bridge, Cause, Followed, Purpose};
use sim_classes::harness::{Harness, Jvm};
use sim_core::Action;
use sim_core::trace::Decision;
use sim_formats::build::{build, names};
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::TraceFile;

const LEADER: Node = Node::Broker(BrokerId(1));
const FOLLOWER: Node = Node::Broker(BrokerId(2));

/// Each line of its file has an order, a tab, and the response.
struct Stored {
    lines: VecDeque<String>,
    responses: VecDeque<String>,
}

impl Jvm for Stored {
    fn send(&mut self, orders: &str) -> Result<(), Error> {
        for order in orders.lines() {
            let line = self.lines.pop_front().unwrap_or_default();
            let (stored, response) = line.split_once('\t').unwrap_or((&line, ""));
            assert_eq!(order, stored, "another order is stored: set RECORD_KAFKA");
            self.responses.push_back(response.to_owned());
        }
        Ok(())
    }

    fn receive(&mut self, line: &mut String) -> Result<(), Error> {
        *line = self.responses.pop_front().unwrap();
        Ok(())
    }
}

struct Recorder {
    jvm: Box<dyn Jvm>,
    file: String,
    orders: VecDeque<String>,
    text: String,
}

impl Jvm for Recorder {
    fn send(&mut self, orders: &str) -> Result<(), Error> {
        self.orders.extend(orders.lines().map(str::to_owned));
        self.jvm.send(orders)
    }

    fn receive(&mut self, line: &mut String) -> Result<(), Error> {
        self.jvm.receive(line)?;
        let entry = format!("{}\t{line}", self.orders.pop_front().unwrap());
        writeln!(self.text, "{}", entry.trim_end()).unwrap();
        std::fs::write(&self.file, &self.text).unwrap();
        Ok(())
    }
}

fn harness(name: &str) -> Harness {
    let file = format!("{}/tests/responses/brokers-{name}.tsv", env!("CARGO_MANIFEST_DIR"));
    if std::env::var_os("RECORD_KAFKA").is_none() {
        let lines = std::fs::read_to_string(&file)
            .unwrap()
            .lines()
            .map(str::to_owned)
            .collect();
        let responses = VecDeque::new();
        return Harness::new(Box::new(Stored { lines, responses }));
    }
    let classes = Classes::prepare(&Kafka::find("4.4.0", &mut |_| {}).unwrap(), &mut |_| {}).unwrap();
    Harness::new(Box::new(Recorder {
        jvm: classes.start(Duration::Seconds).unwrap().into_jvm(),
        file,
        orders: VecDeque::new(),
        text: String::new(),
    }))
}

fn follow(
    harness: &mut Harness,
    scenario: &Scenario,
    decisions: &[Decision<models::Kafka>],
    purpose: Purpose,
) -> Followed {
    let built = build(scenario, Some(TimeModel::Free)).unwrap();
    Walks::of(scenario, &built)
        .unwrap()
        .follow(harness, decisions, purpose)
        .unwrap()
}

/// Returns two partitions that broker 1 leads and broker 2 follows, each with a producer.
fn two_partitions(switches: &str) -> Scenario {
    let text = format!(
        r#"(name: "two", preset: "kraft-4.4", switches: {{{switches}}}, control: Kraft(controllers: [101]), brokers: [1, 2],
            topics: [(name: "t", assignment: [[1, 2], [1, 2]], config: {{"min.insync.replicas": 2}})],
            clients: [Producer(id: "a", topic: "t", partition: 0, records: 1), Producer(id: "b", topic: "t", partition: 1, records: 1)],
            faults: (expiry: 2))"#
    );
    load("two", text.as_bytes(), &names()).unwrap().scenario
}

/// Returns the steps in which the leader appends a record, and proposes to remove its follower.
fn shrink_isr(partition: u16) -> Vec<Action<models::Kafka>> {
    let client = Node::Client(ClientId(partition));
    vec![
        Action::Command(client, Command::SendNext),
        Action::Deliver(Slot::Queue(client, LEADER, Lane::Client)),
        Action::Fire(LEADER, Timer::Lag(Partition(partition), BrokerId(2))),
    ]
}

/// Returns the arrivals of a proposal and of its response.
fn confirm(partition: u16) -> Vec<Action<models::Kafka>> {
    let lane = Lane::Alter(Partition(partition));
    let queues = [
        Slot::Queue(LEADER, Node::Controller, lane),
        Slot::Queue(Node::Controller, LEADER, lane),
    ];
    queues.map(Action::Deliver).into()
}

fn decisions(parts: &[Vec<Action<models::Kafka>>]) -> Vec<Decision<models::Kafka>> {
    let decision = |action| Decision {
        action,
        choices: Vec::new(),
    };
    parts.concat().into_iter().map(decision).collect()
}

#[test]
fn kafka_follows_the_trace_of_a_finding_with_equal_states() {
    let trace = TraceFile::parse("min-isr", include_str!("../../findings/min-isr.trace.ron")).unwrap();
    let followed = follow(
        &mut harness("finding"),
        &trace.scenario,
        &trace.decisions(),
        Purpose::Replay,
    );
    assert_eq!(
        (followed.decisions.len(), followed.difference),
        (trace.steps.len(), None)
    );
}

#[test]
fn kafka_follows_the_faults_of_disks_with_equal_states() {
    for name in ["adopted-log-start", "full-disk", "dropped-directory", "segment-gap"] {
        let file = format!(
            "{}/../scenarios/bugs/{name}/regression.trace.ron",
            env!("CARGO_MANIFEST_DIR")
        );
        let trace = TraceFile::parse(name, &std::fs::read_to_string(file).unwrap()).unwrap();
        let followed = follow(&mut harness(name), &trace.scenario, &trace.decisions(), Purpose::Replay);
        assert_eq!(
            (followed.decisions.len(), followed.difference),
            (trace.steps.len(), None),
            "{name}"
        );
    }
}

#[test]
fn a_model_without_a_safeguard_has_a_new_difference_which_is_shrunk() {
    let (scenario, mut harness) = (two_partitions(r#""hw_min_isr": "off""#), harness("safeguard"));
    let built = build(&scenario, Some(TimeModel::Free)).unwrap();
    let walks = Walks::of(&scenario, &built).unwrap();
    let run = decisions(&[shrink_isr(1)[..1].to_vec(), shrink_isr(0), confirm(0)]);
    let found = walks.follow(&mut harness, &run, Purpose::Comparison).unwrap();
    let difference = walks.shrink(&mut harness, &found).unwrap().difference.unwrap();
    assert_eq!((difference.step, difference.cause), (run.len() - 1, None));
    let mismatches = difference
        .mismatches
        .iter()
        .map(|own| (own.name(), own.model.as_str(), own.kafka.as_str()));
    assert_eq!(
        mismatches.collect::<Vec<_>>(),
        [("broker 1, p0: high watermark".to_owned(), "1", "0")]
    );
}

#[test]
fn a_proposal_that_overtakes_that_of_another_partition_is_known_and_a_comparison_reorders_it() {
    let (scenario, mut harness) = (two_partitions(""), harness("shared"));
    let run = decisions(&[shrink_isr(0), shrink_isr(1), confirm(1), confirm(0)]);
    let replayed = follow(&mut harness, &scenario, &run, Purpose::Replay);
    assert_eq!(replayed.difference.unwrap().cause, Some(Cause::SharedRequest));
    let compared = follow(&mut harness, &scenario, &run, Purpose::Comparison);
    assert_eq!((compared.difference, compared.is_reordered), (None, true));
    assert_eq!(
        compared.decisions,
        decisions(&[shrink_isr(0), shrink_isr(1), confirm(0), confirm(1)])
    );
}

/// Follows a run in which broker 1 has appended a record, and its response to broker 2 is in flight. Returns the bridges.
fn follow_with_response_in_flight(name: &str, steps: &[Action<models::Kafka>]) -> Vec<Bridge> {
    let text = r#"(name: "three", preset: "kraft-4.4", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
        topics: [(name: "t", assignment: [[1, 2, 3]], config: {"min.insync.replicas": 1})],
        clients: [Producer(id: "a", topic: "t", records: 1)], faults: (expiry: 2, kill: 1, stop: 1))"#;
    let scenario = load("three", text.as_bytes(), &names()).unwrap().scenario;
    let response = Action::Deliver(Slot::Queue(LEADER, FOLLOWER, Lane::Fetch(Partition(0))));
    let run = decisions(&[shrink_isr(0)[..2].to_vec(), steps.to_vec(), vec![response]]);
    let followed = follow(&mut harness(name), &scenario, &run, Purpose::Replay);
    assert_eq!((followed.decisions, followed.difference), (run, None));
    followed.bridges.into_keys().collect()
}

fn end_session(id: u32) -> Action<models::Kafka> {
    Action::Fire(Node::Controller, Timer::Session(BrokerId(id)))
}

#[test]
fn a_stopping_follower_drops_its_response_while_an_earlier_heartbeat_is_in_flight() {
    let metadata = Action::Deliver(Slot::Queue(Node::Controller, FOLLOWER, Lane::Metadata));
    let stop = Action::Environment(Event::Stop(BrokerId(2)));
    let steps = [end_session(2), metadata.clone(), stop, end_session(3), metadata];
    assert!(follow_with_response_in_flight("stopping", &steps).contains(&Bridge::LaterStop));
}

#[test]
fn a_follower_begins_a_new_session_with_a_leader_that_has_restarted() {
    let control = |from, to| Action::Deliver(Slot::Queue(from, to, Lane::Control));
    let metadata = Action::Deliver(Slot::Queue(Node::Controller, LEADER, Lane::Metadata));
    let steps = [
        end_session(2),
        end_session(3),
        Action::Environment(Event::Kill(BrokerId(1))),
        end_session(1),
        Action::Environment(Event::Start(BrokerId(1))),
        control(LEADER, Node::Controller),
        metadata.clone(),
        control(LEADER, Node::Controller),
        control(Node::Controller, LEADER),
        metadata,
        Action::Environment(Event::Merge(BrokerId(2))),
        Action::Deliver(Slot::Queue(FOLLOWER, LEADER, Lane::Fetch(Partition(0)))),
    ];
    assert!(follow_with_response_in_flight("session", &steps).contains(&Bridge::NewSession));
}

#[test]
fn each_known_difference_says_whether_it_can_hide_a_loss() {
    for cause in Cause::ALL {
        let (_, risk) = cause.description();
        assert!(
            risk.starts_with("It hides no loss") || risk.starts_with("It can hide"),
            "{}",
            cause.name()
        );
    }
}

#[test]
fn kafkas_classes_can_run_each_random_cluster() {
    for seed in 0..40 {
        let scenario = worlds::with_records(seed, "kraft-4.4");
        let built = build(&scenario, Some(TimeModel::Free)).unwrap();
        assert_eq!(Walks::of(&scenario, &built).err(), None, "seed {seed}");
    }
}
