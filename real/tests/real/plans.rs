//! Tests the plans for traces, and their text.

use models::message::Command;
use models::terms::Event;
use models::terms::disks::{
    Damage, DirectoryChange, DirectoryIndex, DiskEvent, FileFault, LogCommand, Position, TextFault,
};
use models::terms::ids::{BrokerId, Node, Partition};
use real::confirm::plan::{Act, Plan, Subject, Symptom};
use real::confirm::{Obstacle, findings, findings_for_servers, limits};
use sim_core::Action;
use sim_core::trace::Decision;
use sim_explain::narrate::ReplayedTrace;
use sim_formats::trace::TraceFile;

fn plan_of(text: &str) -> Result<Plan, Obstacle> {
    if Plan::is_one(text) {
        return Ok(Plan::parse(text).unwrap());
    }
    plan_with(text, None, &[])
}

/// Returns the plan for the steps of a trace up to `last`, followed by further actions.
fn plan_with(text: &str, last: Option<usize>, actions: &[Action<models::Kafka>]) -> Result<Plan, Obstacle> {
    let mut trace = TraceFile::parse("a trace", text).unwrap();
    let built = trace.built().unwrap();
    let steps = trace.steps.iter().take(last.unwrap_or(usize::MAX));
    let mut decisions: Vec<_> = steps.map(|step| step.decision.clone().unwrap()).collect();
    decisions.extend(actions.iter().map(|action| Decision {
        action: action.clone(),
        choices: Vec::new(),
    }));
    if let (Some(_), Some(violated)) = (last, &mut trace.header.violated) {
        violated.step = decisions.len();
    }
    let initial = built.initial().into_values();
    Plan::of(&trace, &ReplayedTrace::of(&built.config, &initial, &decisions).unwrap())
}

pub fn finding(name: &str) -> Plan {
    plan_of(findings().chain(limits()).find(|(known, _)| *known == name).unwrap().1).unwrap()
}

#[test]
fn a_held_response_and_a_clean_stop_have_these_plans() {
    expect_test::expect_file!["recreated-topic.plan.ron"].assert_eq(&finding("recreated-topic").to_string());
    expect_test::expect_file!["min-isr.plan.ron"].assert_eq(&finding("min-isr").to_string());
}

#[test]
fn each_plan_for_whole_servers_is_valid_and_the_program_has_it_unless_it_is_a_control() {
    let mut names = Vec::new();
    for entry in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/findings")).unwrap() {
        let path = entry.unwrap().path();
        let text = std::fs::read_to_string(&path).unwrap();
        if text.starts_with("// For whole servers.") {
            let plan = Plan::parse(&text).unwrap_or_else(|why| panic!("{}: {why}", path.display()));
            assert!(path.ends_with(format!("{}.plan.ron", plan.name)), "{}", plan.name);
            names.push(plan.name);
        }
    }
    names.retain(|name| !name.ends_with("-control"));
    names.sort();
    let mut embedded = Vec::from_iter(findings_for_servers().map(|(name, _)| name));
    embedded.sort();
    assert_eq!(names, embedded);
}

#[test]
fn each_finding_ends_with_a_symptom_that_users_see() {
    for (name, _) in findings().chain(limits()) {
        let plan = finding(name);
        assert_eq!(plan.name, name);
        let last = plan.steps.last().and_then(|step| step.acts.last());
        let is_visible = |subject: &Subject| {
            matches!(
                subject,
                Subject::Result | Subject::Of(_) | Subject::Response(_) | Subject::View(..) | Subject::Log(..)
            )
        };
        let is_of_clients = plan.symptom == Symptom::State;
        assert!(
            !is_of_clients || matches!(last, Some(Act::Await(subject, _)) if is_visible(subject)),
            "{name}"
        );
        let has_control = plan.steps.iter().any(|step| step.title.starts_with("control: "));
        let own_file = format!("{}/findings/{name}-control.plan.ron", env!("CARGO_MANIFEST_DIR"));
        assert!(
            !is_of_clients || has_control || std::path::Path::new(&own_file).exists(),
            "{name}"
        );
    }
}

#[test]
fn each_bug_of_the_catalogue_has_a_plan_that_can_be_read_back_or_an_obstacle() {
    let bugs = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../scenarios/bugs")).unwrap();
    let texts = bugs.filter_map(|bug| std::fs::read_to_string(bug.unwrap().path().join("regression.trace.ron")).ok());
    let plans: Vec<Plan> = texts.filter_map(|text| plan_of(&text).ok()).collect();
    assert!(plans.len() >= 20, "{}", plans.len());
    for plan in plans {
        assert_eq!(Plan::parse(&plan.to_string()).as_ref(), Ok(&plan));
    }
}

#[test]
fn a_plan_gives_the_cluster_the_levels_of_its_trace() {
    let plan = plan_of(include_str!("../../../scenarios/bugs/late-elr/regression.trace.ron")).unwrap();
    let text = plan.to_string();
    let changes: Vec<&str> = text.lines().filter(|line| line.contains("kafka-features")).collect();
    let [at_start, in_trace] = changes[..] else {
        panic!("{text}")
    };
    assert!(
        at_start.contains("downgrade --feature eligible.leader.replicas.version=0"),
        "{text}"
    );
    assert!(
        in_trace.contains("upgrade --feature eligible.leader.replicas.version=1"),
        "{text}"
    );
    assert_eq!(plan.symptom, Symptom::NoLeader);
}

#[test]
fn a_trace_with_steps_that_cannot_be_forced_is_refused() {
    let migration = include_str!("../../../scenarios/bugs/second-attempt/regression.trace.ron");
    assert!(plan_of(migration).unwrap_err().why.contains("a migration's driver"));
    let bugs = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../scenarios/bugs")).unwrap();
    let texts = bugs.filter_map(|bug| std::fs::read_to_string(bug.unwrap().path().join("regression.trace.ron")).ok());
    let words = [
        "Tier(",
        "Continue(",
        "RestartAs(",
        "Unregister",
        "FormatStandalone(",
        "Migration(",
    ];
    let unforced: Vec<String> = texts
        .filter(|text| words.iter().any(|word| text.contains(word)))
        .collect();
    assert!(unforced.len() >= 8, "{}", unforced.len());
    for text in unforced {
        assert!(plan_of(&text).is_err(), "{text}");
    }
}

/// After so many steps of this trace, broker 1 has the record m1.
const STEPS: usize = 3;
const ONE_RECORD: &str = include_str!("../../findings/missed-deposition.trace.ron");
const BROKER: BrokerId = BrokerId(1);

/// Returns the plan in which broker 1 gets a record and is killed before these actions.
fn plan_after_kill(actions: &[Action<models::Kafka>]) -> Result<Plan, Obstacle> {
    let kill = Action::Environment(Event::Kill(BROKER));
    plan_with(ONE_RECORD, Some(STEPS), &[&[kill], actions].concat())
}

fn fault(fault: FileFault) -> Action<models::Kafka> {
    Action::Environment(Event::Disk(BROKER, DiskEvent::Replica(Partition(0), fault)))
}

#[test]
fn a_fault_of_a_trace_changes_the_real_file_and_the_broker_itself_loses_the_records() {
    for (given, expected) in [
        (
            FileFault::Damage(Position::Last, Damage::Body),
            "damage n1/data/t-0/0.log batch 0 body",
        ),
        (FileFault::RemoveIndex(Position::First), "rm n1/data/t-0/0.index"),
        (
            FileFault::TopicIdFile(TextFault::Removed),
            "rm n1/data/t-0/partition.metadata",
        ),
    ] {
        let plan = plan_after_kill(&[fault(given), Action::Environment(Event::Start(BROKER))]).unwrap();
        let acts: Vec<&Act> = plan.steps.iter().flat_map(|step| &step.acts).collect();
        assert!(acts.contains(&&Act::Disk(expected.parse().unwrap())), "{plan}");
        assert!(!acts.iter().any(|act| matches!(act, Act::Lose(..))), "{plan}");
    }
}

#[test]
fn a_roll_and_a_full_disk_in_a_trace_are_refused_by_name() {
    let roll = Action::Command(Node::Broker(BROKER), Command::Log(Partition(0), LogCommand::Roll(None)));
    let why = plan_with(ONE_RECORD, Some(STEPS), &[roll]).unwrap_err().why;
    assert!(why.starts_with("`roll a segment of t-0`"), "{why}");
    let fill = DiskEvent::Directory(DirectoryIndex(0), DirectoryChange::Fill);
    let refused = plan_after_kill(&[Action::Environment(Event::Disk(BROKER, fill))]);
    assert!(refused.unwrap_err().why.ends_with("`fill log directory 1`"));
}

#[test]
fn a_fault_of_files_outside_of_the_cluster_is_refused_before_it_starts() {
    let text = finding("lost-topic-id").to_string();
    for (path, expected) in [
        ("n7/data", "step 2 names broker 7, which the plan does not have"),
        ("n1/..", "is not in the folder of a broker, as n1/data is"),
    ] {
        let message = Plan::parse(&text.replace("n1/data", path)).unwrap_err().message;
        assert!(message.ends_with(expected), "{message}");
    }
}

#[test]
fn a_wrong_plan_is_refused_before_a_cluster_starts() {
    let text = finding("moved-directory").to_string();
    for (from, to, expected) in [
        (
            "Learn([1])",
            "Learn([7])",
            "step 0 names broker 7, which the plan does not have",
        ),
        (
            "brokers: [1]",
            "brokers: [1, 1]",
            "a plan needs 1 to 12 different brokers",
        ),
        (
            "directories: 2",
            "directories: 0",
            "a broker needs 1 to 8 log directories",
        ),
        (
            "Log(1, \"t-0\"",
            "Log(1, \"../t-0\"",
            "`../t-0` is not a partition such as t-0",
        ),
    ] {
        let message = Plan::parse(&text.replace(from, to)).unwrap_err().message;
        assert!(message.ends_with(expected), "{message}");
    }
}
