//! Tests the fewest faults for known conditions, and the summaries of known layouts.

use std::collections::BTreeMap;

use sim_formats::scenario::schema::Control;
use sim_tools::tools::pasted::parse;

use super::condition::groups;
use super::*;

fn table(configs: &str, isr: &str) -> Vec<sim_tools::tools::view::TopicView> {
    let text = format!(
        "Topic: t\tTopicId: AAAAAAAAAAAAAAAAAAAAAQ\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: {configs}\n\
         \tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: {isr}\tElr: \tLastKnownElr: \n"
    );
    parse(&text).topics.into_iter().map(|topic| topic.view).collect()
}

/// Returns the faults of each question as text, or the figure of the table if there are none.
fn answers(preset: &str, configs: &str, isr: &str) -> Vec<String> {
    answers_within(&Limits::default(), preset, configs, isr)
}

fn answers_within(limits: &Limits, preset: &str, configs: &str, isr: &str) -> Vec<String> {
    let mut base = Scenario::new("audit", Control::kraft([100]), [1]);
    preset.clone_into(&mut base.preset);
    let groups = groups(&table(configs, isr), None);
    let questions = [
        Question::Writes,
        Question::Leader,
        Question::Loss,
        Question::LossOfDisks,
    ];
    let found =
        super::answers(&base, ("t-0", &groups[0].condition), limits, &questions).expect("the cluster is simulated");
    let text = |answer: &Answer| match answer.weakness() {
        None => answer.figure(),
        Some(found) => found
            .faults
            .iter()
            .map(ToString::to_string)
            .collect::<Vec<_>>()
            .join(", "),
    };
    found.iter().map(text).collect()
}

#[test]
fn three_replicas_survive_one_fault() {
    let expected = [
        "kill 1, kill 2",
        "kill 1, kill 2, kill 3",
        "kill 1, kill 2, power 3",
        "wipe 1, wipe 2, wipe 3",
    ];
    assert_eq!(answers("kraft-3.9", "min.insync.replicas=2", "1,2,3"), expected);
}

#[test]
fn a_partition_with_one_replica_left_survives_no_fault() {
    let found = answers("kraft-3.9", "min.insync.replicas=1", "1");
    assert_eq!(found, ["kill 1", "kill 1", "power 1", "wipe 1"]);
}

#[test]
fn unclean_elections_lose_records_without_hard_faults() {
    let found = answers(
        "kraft-3.9",
        "min.insync.replicas=1,unclean.leader.election.enable=true",
        "1,2,3",
    );
    assert!(!found[2].contains("power") && !found[2].contains("wipe"), "{found:?}");
}

#[test]
fn a_partition_below_its_minimum_refuses_writes_already() {
    assert_eq!(answers("kraft-3.9", "min.insync.replicas=2", "1")[0], "");
}

#[test]
fn an_effect_without_a_fault_to_try_has_no_figure() {
    let limits = Limits {
        kinds: vec![FaultKind::Kill],
        ..Limits::default()
    };
    let found = answers_within(&limits, "kraft-3.9", "min.insync.replicas=1", "1,2");
    assert_eq!(found, ["kill 1, kill 2", "kill 1, kill 2", "never", "-"]);
}

#[test]
fn a_limit_below_the_number_of_replicas_is_a_bound() {
    let limits = Limits {
        faults_max: 1,
        ..Limits::default()
    };
    let found = answers_within(&limits, "kraft-3.9", "min.insync.replicas=2", "1,2,3");
    assert_eq!(found, ["> 1", "> 1", "> 1", "> 1"]);
}

/// Returns the fewest unplanned faults that lose a record during planned stops.
fn loss_during_stops(preset: &str, configs: &str) -> String {
    let mut base = Scenario::new("audit", Control::kraft([100]), [1]);
    preset.clone_into(&mut base.preset);
    let groups = groups(&table(configs, "1,2,3"), None);
    let question = [Question::LossDuringStops];
    let found = super::answers(&base, ("t-0", &groups[0].condition), &Limits::default(), &question);
    let found = found.expect("the cluster is simulated");
    let faults = found[0].weakness().map_or(&[][..], |weakness| &weakness.faults);
    faults.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

#[test]
fn with_one_required_replica_planned_stops_leave_one_fault_until_a_loss() {
    // KIP-966: with two, the stopped broker 2 is in the ELR and returns with all records.
    let found = loss_during_stops("kraft-4.4", "min.insync.replicas=1");
    assert_eq!(found, "stop 1, stop 2, power 3");
    let found = loss_during_stops("kraft-4.4", "min.insync.replicas=2");
    assert_eq!(found, "stop 1, kill 2, power 3");
}

#[test]
fn unclean_elections_lose_records_by_planned_stops_alone() {
    let found = loss_during_stops("kraft-4.4", "min.insync.replicas=2,unclean.leader.election.enable=true");
    assert_eq!(found, "stop 1, stop 2, stop 3");
}

/// Checks the summary of a table. Each row has a topic, the settings, the leader, the replicas and the ISR.
#[track_caller]
fn check(preset: &str, racks: &[(u32, &str)], rows: &[(&str, &str, &str, &str, &str)], expected: &[&str]) {
    let mut text = String::new();
    for (topic, configs, leader, replicas, isr) in rows {
        let (name, number) = topic.rsplit_once('-').expect("a partition has a number");
        text.push_str(&format!(
            "Topic: {name}\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: {configs}\n\
             \tTopic: {name}\tPartition: {number}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}\n"
        ));
    }
    let topics: Vec<_> = parse(&text).topics.into_iter().map(|topic| topic.view).collect();
    let mut base = Scenario::new("audit", Control::kraft([100]), [1]);
    preset.clone_into(&mut base.preset);
    let racks: BTreeMap<u32, String> = racks.iter().map(|(id, rack)| (*id, (*rack).to_owned())).collect();
    let voters = Voters::of(&base, &racks);
    let found = single_failures(&base, &topics, None, &racks, Some(&voters)).expect("the cluster is simulated");
    assert_eq!(found.verdicts(), expected);
}

const TWO: &str = "min.insync.replicas=2";

#[test]
fn three_replicas_in_three_racks_survive_any_of_them() {
    let racks = [(1, "a"), (2, "b"), (3, "c")];
    let expected = [
        "Any one broker may fail: writes continue and no record is lost.",
        "Any one rack may fail: writes continue and no record is lost.",
    ];
    check("kraft-4.4", &racks, &[("t-0", TWO, "1", "1,2,3", "1,2,3")], &expected);
}

#[test]
fn placement_without_racks_makes_one_rack_necessary() {
    let racks = [(1, "a"), (2, "a"), (3, "b"), (4, "c")];
    let rows = [("t-0", TWO, "1", "1,2,3", "1,2,3"), ("u-0", TWO, "4", "4,3,1", "4,3,1")];
    let expected = [
        "Any one broker may fail: writes continue and no record is lost.",
        "After the failure of one rack (a), t-0 can refuse writes.",
    ];
    check("kraft-4.4", &racks, &rows, &expected);
}

#[test]
fn all_replicas_in_one_rack_lose_power_together() {
    let racks = [(1, "a"), (2, "a"), (3, "a"), (4, "b"), (5, "c")];
    let rows = [("t-0", TWO, "1", "1,2,3", "1,2,3"), ("u-0", TWO, "4", "4,5,1", "4,5,1")];
    let expected = [
        "Any one broker may fail: writes continue and no record is lost.",
        "After the failure of one rack (a), t-0 can have no leader.",
        "After a power loss of one rack (a), t-0 can lose records.",
    ];
    check("kraft-4.4", &racks, &rows, &expected);
}

#[test]
fn partitions_with_one_replica_need_each_broker() {
    let rows = [("t-0", "", "1", "1", "1"), ("u-0", "", "2", "2", "2")];
    let expected = [
        "After the failure of one broker (1, 2), t-0 and u-0 can have no leader.",
        "After a power loss of one broker (1, 2), t-0 and u-0 can lose records.",
    ];
    check("kraft-4.4", &[], &rows, &expected);
}

#[test]
fn two_replicas_that_must_both_be_in_sync_survive_no_failure() {
    let expected = ["After the failure of one broker (1, 2), t-0 can refuse writes."];
    check("kraft-4.4", &[], &[("t-0", TWO, "1", "1,2", "1,2")], &expected);
}

#[test]
fn an_internal_topic_with_one_replica_makes_its_broker_necessary() {
    let rows = [
        ("t-0", TWO, "1", "1,2,3", "1,2,3"),
        ("__consumer_offsets-0", "", "3", "3", "3"),
    ];
    let expected = [
        "After the failure of one broker (3), __consumer_offsets-0 can have no leader.",
        "After a power loss of one broker (3), __consumer_offsets-0 can lose records.",
    ];
    check("kraft-4.4", &[], &rows, &expected);
}

#[test]
fn four_brokers_with_overlapping_replicas_survive_one_failure_but_not_two() {
    let all = [
        ("a-0", TWO, "1", "1,2,3", "1,2,3"),
        ("b-0", TWO, "2", "2,3,4", "2,3,4"),
        ("c-0", TWO, "3", "3,4,1", "3,4,1"),
        ("d-0", TWO, "4", "4,1,2", "4,1,2"),
    ];
    let expected = ["Any one broker may fail: writes continue and no record is lost."];
    check("kraft-4.4", &[], &all, &expected);
    let without_4 = [
        ("a-0", TWO, "1", "1,2,3", "1,2,3"),
        ("b-0", TWO, "2", "2,3,4", "2,3"),
        ("c-0", TWO, "3", "3,4,1", "3,1"),
        ("d-0", TWO, "1", "4,1,2", "1,2"),
    ];
    let expected = ["After the failure of one broker (1, 2, 3), b-0 and 2 more partitions can refuse writes."];
    check("kraft-4.4", &[], &without_4, &expected);
}

#[test]
fn a_minimum_above_the_number_of_replicas_refuses_all_writes_before_3_7() {
    let row = ("t-0", "min.insync.replicas=3", "1", "1,2", "1,2");
    // KIP-966: `Partition.effectiveMinIsr`.
    let expected = ["After the failure of one broker (1, 2), t-0 can refuse writes."];
    check("kraft-3.7", &[], &[row], &expected);
    let expected = ["An outage has begun: t-0 already refuses writes."];
    check("kraft-3.6", &[], &[row], &expected);
}

#[test]
fn a_partition_below_its_minimum_is_named_first_and_its_last_replica_is_necessary() {
    let rows = [
        ("t-0", TWO, "3", "1,2,3", "3"),
        ("u-0", "min.insync.replicas=1", "1", "1,2,3", "1,2,3"),
    ];
    let expected = [
        "An outage has begun: t-0 already refuses writes.",
        "After the failure of one broker (3), t-0 can have no leader.",
        "After a power loss of one broker (3), t-0 can lose records.",
    ];
    check("kraft-4.4", &[], &rows, &expected);
}

#[test]
fn with_unclean_elections_a_planned_stop_of_the_last_replica_loses_records() {
    let configs = "min.insync.replicas=1,unclean.leader.election.enable=true";
    let expected = [
        "After the failure of one broker (1), t-0 can have no leader.",
        "After even a planned stop of one broker (1), t-0 can lose records.",
    ];
    check("kraft-4.4", &[], &[("t-0", configs, "1", "1,2,3", "1")], &expected);
}

/// Checks the fewest faults that lose a record of a partition with replicas 1, 2 and 3. `row` has its other columns.
#[track_caller]
fn check_outage(preset: &str, configs: &str, row: &str, expected: &str) {
    let text = format!(
        "Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: {configs}\n\
         \tTopic: t\tPartition: 7\t{}\n",
        row.replacen(" Isr", " Replicas: 1,2,3 Isr", 1)
    );
    let topics: Vec<_> = parse(&text).topics.into_iter().map(|topic| topic.view).collect();
    let mut base = Scenario::new("audit", Control::kraft([100]), [1]);
    preset.clone_into(&mut base.preset);
    let condition = &groups(&topics, None)[0].condition;
    let found = super::answers(&base, ("t-7", condition), &Limits::default(), &[Question::Loss]);
    let found = found.expect("the cluster is simulated");
    let weakness = found[0].weakness().expect("some faults lose a record");
    let faults: Vec<String> = weakness.faults.iter().map(ToString::to_string).collect();
    assert_eq!(faults.join(", "), expected);
    let trace = weakness.trace.as_ref().expect("a loss has a trace");
    assert!(!trace.scenario.state.is_settled(), "the trace begins in the outage");
    assert!(trace.steps.len() < 60 && trace.replay().is_ok(), "{}", trace.to_text());
}

#[test]
fn trials_begin_in_the_outage_of_the_table() {
    check_outage("kraft-3.9", TWO, "Leader: none Isr: 3", "power 3");
    check_outage("kraft-4.4", TWO, "Leader: 3 Isr: 3 Elr: 2 LastKnownElr:", "power 3");
    // KIP-966: eligible replicas that have crashed leave the ELR, and then the last known leader is elected.
    check_outage(
        "kraft-4.4",
        TWO,
        "Leader: none Isr: Elr: 1,2 LastKnownElr: 2",
        "power 2",
    );
    check_outage(
        "kraft-3.9",
        TWO,
        "Leader: none Isr: Elr: 1,2 LastKnownElr: 2",
        "power 2",
    );
}

#[test]
fn with_unclean_elections_the_return_of_a_broker_loses_records_of_an_outage() {
    let configs = "min.insync.replicas=2,unclean.leader.election.enable=true";
    check_outage("kraft-4.4", configs, "Leader: none Isr: Elr: 3 LastKnownElr: 3", "");
    check_outage("kraft-3.9", configs, "Leader: 3 Isr: 3", "kill 3");
}

#[test]
fn a_broker_without_a_replica_does_not_count_as_in_sync() {
    let topics = table(TWO, "1,2,9");
    assert_eq!(groups(&topics, None)[0].condition.live(), [1, 2]);
    assert!(
        warnings(&topics, None)
            .iter()
            .any(|text| text.contains("has no replica"))
    );
}
