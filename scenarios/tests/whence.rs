//! Events between two tables, each found by simulation.

use sim_advisor::import::Files;
use sim_advisor::infer::{Cause, Inference, explain};
use sim_tools::tools::pasted::parse;
use sim_tools::tools::view::TopicView;

fn views(text: &str) -> Vec<TopicView> {
    parse(text).topics.into_iter().map(|topic| topic.view).collect()
}

fn explained(before: &str, after: &str) -> Inference {
    let mut files = Files::default();
    files.add_topics(before);
    let scenario = files.scenario("mine").expect("the table has brokers").scenario;
    explain(&scenario, &views(before), &views(after), 3).expect("it can be simulated")
}

/// Returns the answers, with the events of each in one text.
fn answers(before: &str, after: &str) -> Vec<String> {
    let words = |sequence: &Vec<Cause>| sequence.iter().map(Cause::words).collect::<Vec<_>>().join(", ");
    explained(before, after).sequences.iter().map(words).collect()
}

/// Returns a row: its leader, replicas, ISR, ELR and last known ELR.
fn row(partition: usize, cells: [&str; 5]) -> String {
    let [leader, replicas, isr, elr, last] = cells;
    format!(
        "Topic: t  Partition: {partition}  Leader: {leader}  Replicas: {replicas}  Isr: {isr}  Elr: {elr}  LastKnownElr: {last}\n"
    )
}

const HEALTHY: [&str; 5] = ["1", "1,2,3", "1,2,3", "", ""];

#[test]
fn a_moved_leader_comes_from_a_stopped_broker() {
    let found = answers(&row(0, HEALTHY), &row(0, ["2", "1,2,3", "2,3", "", ""]));
    assert_eq!(found, ["kill broker 1", "stop broker 1"]);
}

#[test]
fn a_whole_isr_with_another_leader_takes_a_restart() {
    let found = answers(&row(0, HEALTHY), &row(0, ["2", "1,2,3", "1,2,3", "", ""]));
    assert!(found.contains(&"kill broker 1, start broker 1".to_owned()), "{found:?}");
}

#[test]
fn equal_tables_need_no_event_whatever_their_state() {
    for cells in [HEALTHY, ["2", "1,2,3", "2,3", "", ""], ["none", "1,2,3", "", "2", "1"]] {
        assert_eq!(answers(&row(0, cells), &row(0, cells)), [""]);
    }
}

#[test]
fn brokers_that_leave_together_are_one_event() {
    let before = row(0, HEALTHY) + &row(1, ["4", "4,5,6", "4,5,6", "", ""]);
    let after = row(0, ["2", "1,2,3", "2,3", "", ""]) + &row(1, ["5", "4,5,6", "5,6", "", ""]);
    assert_eq!(answers(&before, &after)[0], "kill brokers 1, 4 at once");
}

#[test]
fn a_preferred_election_after_a_restart_is_found() {
    let found = answers(&row(0, ["2", "1,2,3", "1,2,3", "", ""]), &row(0, HEALTHY));
    assert!(
        found.contains(&"elect the preferred leaders of t".to_owned()),
        "{found:?}"
    );
}

#[test]
fn other_replicas_come_from_a_reassignment() {
    let found = answers(&row(0, HEALTHY), &row(0, ["1", "1,2,4", "1,2,4", "", ""]));
    assert_eq!(found, ["move t to the replicas of the second table"]);
}

/// Returns 300 partitions on 30 brokers, with the broker `down` in no ISR.
fn large(down: usize) -> String {
    let listed = |ids: &[usize]| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    let row = |partition: usize| {
        let replicas = [0, 1, 2].map(|place| (partition + place) % 30 + 1);
        let isr: Vec<usize> = replicas.into_iter().filter(|id| *id != down).collect();
        let (leader, replicas, isr) = (isr[0], listed(&replicas), listed(&isr));
        format!("Topic: t  Partition: {partition}  Leader: {leader}  Replicas: {replicas}  Isr: {isr}\n")
    };
    (0..300).map(row).collect()
}

#[test]
fn a_stopped_broker_among_thirty_is_found() {
    assert_eq!(answers(&large(0), &large(7)), ["kill broker 7", "stop broker 7"]);
    let found = answers(&large(7), &large(0));
    assert!(
        found.contains(&"start broker 7, elect the preferred leaders of t".to_owned()),
        "{found:?}"
    );
}

#[test]
fn an_answer_explains_the_rows_that_do_not_differ_too() {
    // Broker 1 leads partition 1 as before, so it has not stopped.
    let before = row(0, HEALTHY) + &row(1, HEALTHY);
    let after = row(0, ["2", "1,2,3", "2,3", "", ""]) + &row(1, HEALTHY);
    assert_eq!(answers(&before, &after), Vec::<String>::new());
}

#[test]
fn the_search_begins_in_the_outage_of_the_first_table() {
    let outage = row(0, ["none", "1,2,3", "", "2", "2"]);
    let found = answers(&outage, &row(0, ["2", "1,2,3", "1,2,3", "", ""]));
    assert_eq!(found, ["start broker 2"]);
}

#[test]
fn partitions_of_one_table_only_are_named() {
    let found = explained(&row(0, HEALTHY), &(row(0, HEALTHY) + &row(1, HEALTHY)));
    assert_eq!((found.only_before.len(), found.only_after), (0, vec!["t-1".to_owned()]));
}
