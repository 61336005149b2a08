//! Steps without gaps, against stored conversations with a JVM.
//!
//! With a JDK, `RECORD_KAFKA=1 cargo test --workspace --test real classes::` stores them again.

use std::collections::VecDeque;
use std::fmt::Write;
use std::path::PathBuf;

use expect_test::{expect, expect_file};
use models::terms::disks::{
    CheckpointFile, Cut, Damage, DirectoryChange, DirectoryIndex, DiskEvent, FileFault, IndexEntry, Position, TextFault,
};
use models::terms::ids::{BrokerId, ClientId, Node, Partition, RecordId};
use real::Kafka;
use real::classes::{Classes, Duration};
use real::confirm::plan::Plan;
use sim_classes::Error;
use sim_classes::action::{Action, Api, Batches, ControllerTask, Link, Setting, Timer};
use sim_classes::cluster::Cluster;
use sim_classes::harness::{Harness, Jvm};
use sim_classes::narrate::entry;
use sim_classes::sentence::sentence;
use sim_classes::setup::Setup;
use sim_classes::steps::{self, InModel, Played};
use sim_explain::stream::Fact;
use sim_steps::{Steps, Verdict};

const FORGOTTEN_PROPOSAL: &str = include_str!("forgotten-proposal.steps");
const SMALL: &str = "the classes of Kafka 4.4.0, brokers 1 and 2\n";

/// A file in which each order is followed by its response.
struct Conversation {
    file: PathBuf,
    /// The JVM whose responses are stored anew.
    jvm: Option<Box<dyn Jvm>>,
    lines: VecDeque<String>,
    waiting: VecDeque<String>,
}

impl Conversation {
    fn named(name: &str) -> Self {
        let file = PathBuf::from(format!("{}/tests/responses/{name}.jvm.txt", env!("CARGO_MANIFEST_DIR")));
        let jvm = std::env::var_os("RECORD_KAFKA").map(|_| {
            let classes = Classes::prepare(&Kafka::find("4.4.0", &mut |_| {}).unwrap(), &mut |_| {}).unwrap();
            classes.start(Duration::Seconds).unwrap().into_jvm()
        });
        let text = if jvm.is_some() {
            String::new()
        } else {
            std::fs::read_to_string(&file).unwrap()
        };
        Self {
            file,
            jvm,
            lines: text.lines().map(str::to_owned).collect(),
            waiting: VecDeque::new(),
        }
    }
}

impl Jvm for Conversation {
    fn send(&mut self, orders: &str) -> Result<(), Error> {
        self.waiting.extend(orders.lines().map(str::to_owned));
        self.jvm.as_mut().map_or(Ok(()), |jvm| jvm.send(orders))
    }

    fn receive(&mut self, line: &mut String) -> Result<(), Error> {
        let order = self.waiting.pop_front().unwrap();
        if let Some(jvm) = &mut self.jvm {
            jvm.receive(line)?;
            self.lines.extend([order, line.trim_end().to_owned()]);
            std::fs::write(&self.file, self.lines.make_contiguous().join("\n") + "\n").unwrap();
        } else {
            assert_eq!(
                self.lines.pop_front(),
                Some(order),
                "this order is not stored: set RECORD_KAFKA"
            );
            *line = self.lines.pop_front().unwrap();
        }
        Ok(())
    }
}

fn prepared(text: &str) -> (Steps, Setup) {
    let steps = Steps::parse("test.steps", text, &|_| None).unwrap_or_else(|problems| panic!("{}", problems[0]));
    let setup = Setup::new(&steps::scenario_of(&steps, &steps.scenario), &[]).unwrap();
    let setup = steps::setup_of(&steps, &setup);
    (steps, setup)
}

fn played(conversation: &str, text: &str) -> Played {
    let (steps, setup) = prepared(text);
    steps::check(&steps, &setup).unwrap();
    steps::play(
        &steps,
        &setup,
        &mut Harness::new(Box::new(Conversation::named(conversation))),
    )
    .unwrap()
}

#[test]
fn each_kind_of_action_is_one_line_that_means_only_that_action() {
    let header = r#"the classes of Kafka 4.4.0
        scenario (
            name: "all", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
            topics: [(name: "t", assignment: [[1, 2], [2, 3]])],
            clients: [Producer(id: "shop", topic: "t", partition: 0, records: 2), Consumer(id: "reader", topic: "t")],
            faults: (admin: [
                Elect(topic: "t", kind: Preferred), Elect(topic: "t", kind: Unclean), Reassign(topic: "t", to: {1: [3, 1]}),
                CancelReassignment(topic: "t"), AlterConfig(topic: "t", key: "min.insync.replicas", value: 2),
                AlterConfig(topic: "t", key: "unclean.leader.election.enable", value: true),
                DeleteRecords(topic: "t"), DeleteRecords(topic: "t", partition: 1, below: 1),
                DeleteTopic(topic: "t"), CreateTopic(topic: (name: "t", assignment: [[1, 2], [2, 3]])),
                AlterConfig(topic: "t", key: "retention.ms", value: 5),
            ]),
        )
    "#;
    let (_, setup) = prepared(&format!("{header}the cluster settles"));
    let (config, cluster) = (setup.config(), Cluster::default());
    let (one, two) = (BrokerId(1), BrokerId(2));
    let (leader, follower, client) = (Node::Broker(one), Node::Broker(two), Node::Client(ClientId(0)));
    let mut all = vec![
        Action::Metadata(one, Batches::All),
        Action::Metadata(one, Batches::Next(1)),
        Action::Metadata(one, Batches::Next(12)),
        Action::Fire(one, Timer::Heartbeat),
        Action::Fire(one, Timer::Backoff(two)),
        Action::Fire(one, Timer::Exit),
        Action::Fire(one, Timer::Task("highwatermark-checkpoint".into())),
        Action::Lag {
            leader: two,
            partition: Partition(1),
            follower: one,
        },
        Action::Controller(ControllerTask::ElectPreferred),
        Action::Controller(ControllerTask::ElectUnclean),
        Action::Send(ClientId(0), two),
        Action::Send(ClientId(1), two),
        Action::Stall(one, 17),
        Action::Move(two, Partition(1), DirectoryIndex(0)),
        Action::Set(Setting::of_brokers("num.replica.fetchers", "2")),
        Action::Set(setup.settings()[0].clone()),
        Action::Settle,
    ];
    let of_broker = [
        Action::SessionEnds,
        Action::Kill,
        Action::Stop,
        Action::Start,
        Action::Pause,
        Action::Resume,
        Action::Continue,
    ];
    all.extend(of_broker.map(|action| action(two)));
    all.extend((0..3).flat_map(|records| [Action::Power(two, records), Action::PowerAll(records)]));
    for (from, to) in [(follower, leader), (leader, Node::Controller), (client, leader)] {
        all.extend([Action::Cut, Action::CutOneWay, Action::Heal].map(|action| action(from, to)));
        let of_link = [
            Action::Request,
            Action::LateRequest,
            Action::Response,
            Action::Timeout,
            Action::Reset,
            Action::Late,
        ];
        all.extend(
            Api::ALL
                .into_iter()
                .flat_map(|api| of_link.map(|action| action(Link { from, to, api }))),
        );
    }
    all.extend(config.admin.iter().cloned().map(Action::Command));
    all.extend([Action::Kill(one), Action::Wipe(one)]);
    let faults = [
        FileFault::Damage(Position::Middle, Damage::Epoch),
        FileFault::Shorten(Position::Last, Cut::Inside, IndexEntry::Beyond),
        FileFault::RemoveSegment(Position::First),
        FileFault::TopicIdFile(TextFault::Removed),
        FileFault::WrongCheckpoint(CheckpointFile::LogStartOffsets, Position::Last),
    ];
    all.extend(faults.map(|fault| Action::Disk(one, DiskEvent::Replica(Partition(0), fault))));
    let changes = [
        DirectoryChange::Fail,
        DirectoryChange::Repair,
        DirectoryChange::Fill,
        DirectoryChange::Free,
        DirectoryChange::Replace,
        DirectoryChange::RemoveMarker,
    ];
    all.extend(changes.map(|change| Action::Disk(one, DiskEvent::Directory(DirectoryIndex(0), change))));
    all.push(Action::Roll(two, Partition(1)));
    // More lines than a file with gaps may have.
    let all = [all.clone(), all].concat();
    let line = |action: &Action| {
        let batch = (*action == Action::Send(ClientId(0), two)).then_some(RecordId(1));
        sentence(action, config, &cluster, batch.as_slice())
    };
    let lines: Vec<String> = all.iter().map(line).collect();
    let (parsed, _) = prepared(&format!("{header}{}", lines.join("\n")));
    assert_eq!(parsed.clauses().len(), all.len());
    for ((action, line), clause) in all.into_iter().zip(lines).zip(parsed.clauses()) {
        assert_eq!(steps::actions(clause, config, &cluster), Some(vec![action]), "{line}");
    }
}

#[test]
fn a_loss_is_told_drawn_and_planned() {
    let played = played("forgotten-proposal", FORGOTTEN_PROPOSAL);
    assert_eq!(played.verdict, Verdict::AsExpected, "{}", played.summary);
    let mut told = String::new();
    for entry in played.run.steps().map(entry) {
        let margin: Vec<String> = entry
            .decision
            .into_iter()
            .chain(entry.notes.into_iter().map(|note| note.text))
            .collect();
        writeln!(
            told,
            "{}",
            format!("{:2}  {}   {}", entry.number, entry.sentence, margin.join("; ")).trim_end()
        )
        .unwrap();
    }
    expect_file!["forgotten-proposal.told.txt"].assert_eq(&told);

    let stream = sim_classes::stream::stream(&played.run, Partition(0));
    let facts = stream.steps.iter().flat_map(|step| {
        step.facts.iter().filter_map(|fact| match fact {
            Fact::Acknowledged { record, .. } => Some(format!("{}: {record} is acknowledged\n", step.step)),
            Fact::Elected { leader, .. } => Some(format!("{}: broker {leader} is elected\n", step.step)),
            Fact::Lost { record, .. } => Some(format!("{}: {record} is lost\n", step.step)),
            _ => None,
        })
    });
    expect![[r#"
        8: m1 is acknowledged
        17: m2 is acknowledged
        19: broker 3 is elected
        20: m2 is lost
    "#]]
    .assert_eq(&facts.collect::<String>());

    let plan = Plan::of_classes("forgotten-proposal", &played.run).unwrap();
    expect_file!["forgotten-proposal.plan.ron"].assert_eq(&plan.to_string());
}

#[test]
fn with_the_fix_the_same_lines_say_that_the_violation_is_gone() {
    let text = FORGOTTEN_PROPOSAL.replace("Kafka 4.4.0,", "Kafka 4.4.0, with the fix of forgotten-proposal,");
    let played = played("forgotten-proposal-fixed", &text);
    assert_eq!(played.verdict, Verdict::Unexpected);
    expect!["the violation is gone: line 17 is impossible, and the others do not violate no-committed-loss"]
        .assert_eq(&played.summary);
}

#[test]
fn an_impossible_line_is_named_with_the_sentences_that_are_possible() {
    let played = played(
        "impossible",
        &format!("{SMALL}broker 2 is killed\nbroker 2 applies metadata"),
    );
    assert_eq!(played.summary, "line 2 is impossible");
    expect![[r#"
        the heartbeat interval of broker 1 expires
        client c1 sends m1 to broker 1
        the session of broker 2 ends
        broker 2 starts"#]]
    .assert_eq(&played.obstacle.unwrap().possible.join("\n"));
}

#[test]
fn the_model_names_the_defect_of_a_violation_that_it_has_too() {
    let lines = "the classes of Kafka 4.4.0, min.insync.replicas=3
        the operator reassigns t-0 to 2,3, and broker 1 is in the ELR
        brokers 2 and 3 apply metadata
        broker 3 fetches offset 0
        the producer sends m1
        broker 2 receives Produce
        broker 3 receives the Fetch response
        broker 3 fetches offset 1
        expect: isr-complete is violated";
    let answer = steps::ask_model(&played("moved-elr", lines).run);
    assert!(
        matches!(answer, Some(InModel::Found(Some(known))) if known.name == "moved-elr"),
        "{answer:?}"
    );
}

#[test]
fn neither_the_model_nor_a_plan_has_a_race_at_a_lock() {
    let text = FORGOTTEN_PROPOSAL.replace(
        "4. broker 2 fetches offset 1",
        "4. the next thread of broker 1 stalls at lock 1, broker 2 fetches offset 1, and the stalled thread of broker 1 continues",
    );
    let run = played("race", &text).run;
    assert!(matches!(steps::ask_model(&run), Some(InModel::Impossible(_))));
    assert_eq!(Plan::of_classes("race", &run).unwrap_err().step, 5);
}

#[test]
fn each_side_refuses_the_steps_that_only_the_other_one_has() {
    let (steps, setup) = prepared(&format!("{SMALL}the disk of broker 1 stalls"));
    let problem = steps::check(&steps, &setup).unwrap_err();
    assert!(
        problem.to_string().contains("real Kafka classes have no such step"),
        "{problem}"
    );
    for text in [
        "broker 1 applies 2 batches of metadata".to_owned(),
        format!("{SMALL}broker 1 is killed"),
    ] {
        let (steps, _) = prepared(&text);
        let problems = steps.play(&steps.scenario, 1).unwrap_err();
        assert!(problems[0].to_string().contains("--kafka"), "{}", problems[0]);
    }
}

#[test]
fn a_property_that_is_not_checked_cannot_be_expected() {
    let (steps, setup) = prepared(&format!("{SMALL}expect: isr-complete is violated"));
    let problem = steps::check(&steps, &setup.without("isr-complete")).unwrap_err();
    assert!(problem.to_string().contains("does not apply"), "{problem}");
}
