//! Tests of runs against a stand-in for the JVM, which responds with prepared lines of events.

mod disks;
mod search;
mod steps;

use std::collections::VecDeque;

use models::message::Command;
use models::terms::Election;
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, ClientId, Node, Partition};
use sim_core::{Purpose, Stream};
use sim_formats::build::names;
use sim_formats::scenario::load::load;

use crate::action::{Action, Api, Cost, Link, Timer};
use crate::harness::{Harness, Jvm};
use crate::run::Run;
use crate::setup::Setup;
use crate::{Error, event};

const P: Partition = Partition(0);
const ONE: BrokerId = BrokerId(1);
const TWO: BrokerId = BrokerId(2);

/// Two brokers in sync, with a minimum of 2. Broker 1 leads, and has a task that tests use to bring any events.
const START: &str = "|registration 1 5 unfenced|registration 2 6 unfenced|settings 0 2 0|decision 0 1 0 0 1,2 - - 1,2 - - 0\
    |metadata 6|timer 0 1 task any|call 1 PARKED 2 1 Fetch|process 1 serving 5 6|process 2 serving 6 6|records 1 0 -|records 2 0 -\
    |replica 1 0 leader 1 0 0 0 0 0 2 0:0 1,2 1,2 - 2:0:1:6|replica 2 0 follower 1 0 0 0 0 0 2 -|sessions 1,2 -";
const BOTH_STORE_M1: &str = "|records 1 0 0:1:0|records 2 0 0:1:0|replica 2 0 follower 1 0 0 0 0 1 2 0:0";
const LEADER_COMMITS: &str = "|replica 1 0 leader 1 0 0 0 1 1 2 0:0 1,2 1,2 - 2:1:1:6";

struct Prepared(VecDeque<String>);

impl Jvm for Prepared {
    fn send(&mut self, _orders: &str) -> Result<(), Error> {
        Ok(())
    }

    fn receive(&mut self, line: &mut String) -> Result<(), Error> {
        *line = self.0.pop_front().expect("no more lines");
        Ok(())
    }
}

/// Returns a JVM that starts a cluster, and then gives these responses.
fn prepared(responses: &[&str]) -> Harness {
    let lines = [START].into_iter().chain(responses.iter().copied());
    Harness::new(Box::new(Prepared(lines.map(str::to_owned).collect())))
}

fn setup_with(fields: &str) -> Result<Setup, Error> {
    let text = format!(
        r#"(name: "two", brokers: [1, 2], topics: [(name: "t", assignment: [[1, 2]], config: {{"min.insync.replicas": 2}})],
            clients: [Producer(id: "c1", topic: "t", acks: All, records: 2, retries: 1, idempotent: true)], {fields})"#
    );
    Setup::new(
        &load("two", text.as_bytes(), &names()).unwrap().scenario,
        &["moved-elr"],
    )
}

/// Takes steps, each with the responses to its orders, and looks at the run afterwards.
fn after<T>(steps: &[(Action, &[&str])], look: impl FnOnce(&Run<'_>) -> T) -> T {
    let faults = r#"(kill: 1, power: 2, expiry: 1, admin: [Reassign(topic: "t", to: {0: [1]})])"#;
    after_with(faults, steps, look)
}

fn after_with<T>(faults: &str, steps: &[(Action, &[&str])], look: impl FnOnce(&Run<'_>) -> T) -> T {
    let setup = setup_with(&format!("control: Kraft(controllers: [101]), faults: {faults}")).unwrap();
    let responses: Vec<&str> = steps.iter().flat_map(|(_, lines)| *lines).copied().collect();
    let mut harness = prepared(&responses);
    let mut run = Run::start(&setup, &mut harness).unwrap();
    for (action, _) in steps {
        assert!(run.take(action).unwrap(), "{action:?} is possible");
    }
    look(&run)
}

fn violated(steps: &[(Action, &[&str])]) -> Option<&'static str> {
    after(steps, |run| {
        run.history().violation.as_ref().map(|violation| violation.property)
    })
}

fn any() -> Action {
    Action::Fire(ONE, Timer::Task("any".into()))
}

fn link(from: Node, to: Node, api: Api) -> Link {
    Link { from, to, api }
}

#[test]
fn a_commit_is_judged_by_the_records_in_the_files_of_each_electable_broker() {
    assert_eq!(violated(&[(any(), &[BOTH_STORE_M1]), (any(), &[LEADER_COMMITS])]), None);
    let alone = [(any(), &["|records 1 0 0:1:0"][..]), (any(), &[LEADER_COMMITS])];
    assert_eq!(violated(&alone), Some("isr-complete"));
}

#[test]
fn a_leader_that_does_not_count_a_member_of_the_isr_violates_a_property_of_steps() {
    let commits = "|replica 1 0 leader 1 0 0 0 1 1 1 0:0 1 1 - 2:1:1:6";
    assert_eq!(
        violated(&[(any(), &[BOTH_STORE_M1]), (any(), &[commits])]),
        Some("quorum-superset")
    );
}

#[test]
fn a_gap_in_the_segments_hides_the_records_behind_it() {
    let both = "|records 1 0 0:1:0,1:2:0,2:3:0|records 2 0 0:1:0,2:3:0";
    let commits = "|replica 1 0 leader 1 0 0 0 3 3 2 0:0 1,2 1,2 - 2:3:1:6";
    assert_eq!(violated(&[(any(), &[both]), (any(), &[commits])]), Some("isr-complete"));
}

#[test]
fn an_election_from_outside_is_excused_only_if_somebody_has_allowed_it() {
    let offline = (any(), &["|decision 0 -1 1 1 1,2 - - - 1 1 0"][..]);
    let elected = "|decision 0 2 2 2 1,2 - - 2 - - 1";
    assert_eq!(violated(&[offline.clone(), (any(), &[elected])]), Some("leader-in-isr"));
    let ordered = Action::Command(Command::Elect(P, Election::Unclean));
    assert_eq!(violated(&[offline, (ordered, &[elected])]), None);
}

#[test]
fn a_reassignment_that_completes_at_once_is_judged() {
    let reassign = |target: &[BrokerId]| Action::Command(Command::Reassign(P, target.iter().copied().collect()));
    let completed = "|decision 0 1 1 1 1 - - 1 - - 0|result NONE";
    assert_eq!(violated(&[(reassign(&[ONE]), &[completed])]), None);
    let too_early = "|decision 0 1 1 1 1,2 - - 1 - - 0|result NONE";
    assert_eq!(
        violated(&[(reassign(&[ONE, TWO]), &[too_early])]),
        Some("reassignment-keeps-copies")
    );
}

#[test]
fn a_stalled_thread_is_judged_in_the_state_that_it_has_left() {
    let shrinks = "|replica 1 0 leader 1 0 1 0 1 1 1 0:0 1 1 - 2:1:1:6";
    let in_one_thread = format!("{LEADER_COMMITS}{shrinks}");
    let in_two_threads = format!("{LEADER_COMMITS}|continued{shrinks}");
    let after = |events: &str| violated(&[(any(), &[BOTH_STORE_M1]), (any(), &[events])]);
    assert_eq!(after(&in_one_thread), Some("quorum-superset"));
    assert_eq!(after(&in_two_threads), None);
}

#[test]
fn a_broker_that_has_lost_records_is_judged_again_once_its_new_process_has_registered() {
    let registration = link(Node::Broker(TWO), Node::Controller, Api::BrokerRegistration);
    let mut steps = vec![
        (any(), &[BOTH_STORE_M1][..]),
        (any(), &[LEADER_COMMITS]),
        (Action::Power(TWO, 1), &["|done 1|ended 2 killed", "|records 2 0 -"]),
        (
            Action::Start(TWO),
            &["|call 2 REQUEST 2 controller BrokerRegistration|process 2 starting -1 0"],
        ),
    ];
    assert_eq!(violated(&steps), None);
    // This controller forgets to remove it from the ISR.
    let accepted = ["|registration 2 9 unfenced|call 2 RESPONSE 2 controller BrokerRegistration"];
    steps.push((Action::Request(registration), &accepted));
    assert_eq!(violated(&steps), Some("isr-complete"));
}

#[test]
fn a_log_start_may_pass_a_committed_record_only_by_retention_or_an_operator() {
    let deletes = ["|replica 1 0 leader 1 0 0 1 1 1 2 0:1 1,2 1,2 - 2:1:1:6"];
    let with = |action| {
        violated(&[
            (any(), &[BOTH_STORE_M1]),
            (any(), &[LEADER_COMMITS]),
            (action, &deletes),
        ])
    };
    assert_eq!(with(Action::Command(Command::DeleteRecords(P, None))), None);
    assert_eq!(with(any()), Some("leader-complete"));
}

#[test]
fn a_timeout_is_a_fault_only_for_a_node_that_could_have_prevented_it() {
    let cost = |steps: &[(Action, &[&str])]| after(steps, |run| run.cost(&Action::SessionEnds(TWO)));
    assert_eq!(cost(&[]), Some(Cost::Fault(Fault::Expiry)));
    assert_eq!(
        cost(&[(Action::Kill(TWO), &["|ended 2 killed|sessions 1,2 2"])]),
        Some(Cost::Free)
    );
    assert_eq!(cost(&[(Action::Pause(TWO), &[])]), Some(Cost::Free));
    assert_eq!(cost(&[(Action::SessionEnds(TWO), &["|sessions 1 -"])]), None);
}

#[test]
fn an_idempotent_producer_repeats_its_sequence_and_begins_a_new_epoch_after_it_has_given_up() {
    let produce = link(Node::Client(ClientId(0)), Node::Broker(ONE), Api::Produce);
    let send = (Action::Send(ClientId(0), ONE), &["|call 7 REQUEST c0 1 Produce"][..]);
    let attempt = [
        send.clone(),
        (
            Action::Request(produce),
            &["|call 7 RESPONSE c0 1 Produce error=REQUEST_TIMED_OUT"],
        ),
        (Action::Response(produce), &["|done 7"]),
    ];
    let orders = after(&[&attempt[..], &attempt, &[send]].concat(), |run| {
        run.history().orders.clone()
    });
    let sent: Vec<&str> = orders
        .iter()
        .filter_map(|order| order.strip_prefix("client c0 1 0 produce "))
        .collect();
    assert_eq!(sent, ["-1 1 1 0 0 0", "-1 1 1 0 0 0", "-1 2 1 0 1 0"]);
}

#[test]
fn a_partition_that_stays_without_a_leader_violates_liveness_when_the_cluster_has_settled() {
    let stranded = "|done 0|done 1|decision 0 -1 1 1 1,2 - - - - - 0";
    assert_eq!(
        violated(&[(any(), &[stranded]), (Action::Settle, &[""; 50])]),
        Some("partition-recovers")
    );
}

#[test]
fn all_that_this_mode_lacks_is_refused_by_name() {
    let fields = r#"control: Kraft(controllers: [101, 102, 103]), switches: {"isr_eligible": "off"},
        faults: (slow_disk: 1, admin: [AddPartitions(topic: "t", partitions: 2),
        AlterConfig(topic: "t", key: "remote.log.copy.disable", value: false)])"#;
    let Err(error) = setup_with(fields) else {
        panic!("it is refused")
    };
    for name in [
        "`slow-disk`",
        "`isr_eligible`",
        "a quorum of controllers",
        "the command `",
        "`remote.log.copy.disable`",
    ] {
        assert!(error.to_string().contains(name), "{error}");
    }
}

#[test]
fn the_switch_of_a_fix_gives_kafkas_classes_that_fix() {
    let setup = setup_with(r#"control: Kraft(controllers: [101]), switches: {"elr_assigned": "on"}"#).unwrap();
    assert!(setup.order.ends_with(r#""fixes":["moved-elr"]}"#), "{}", setup.order);
}

#[test]
fn a_damaged_line_of_events_is_an_error_and_no_panic() {
    let mut random = Stream::new(78, Purpose::Choices);
    let letters: Vec<char> = START.chars().collect();
    let mut refused = 0;
    for _ in 0..5_000 {
        let mut line = letters.clone();
        for _ in 0..random.range(1..=4) {
            let at = random.below(line.len() as u64) as usize;
            line[at] = *random.pick(&[' ', '|', '-', ',', ':', '=', '9', 'é']).unwrap();
        }
        refused += usize::from(event::parse(&String::from_iter(line)).is_err());
    }
    assert!((1_000..5_000).contains(&refused), "{refused}");
}
