//! A file passes only for what Kafka does by itself, and "impossible" covers the consequences of its faults.

use scenarios::builtin;
use sim_steps::{Orders, STEPS_MAX, Steps, Verdict};

use super::play;

#[track_caller]
fn check(settings: &str, lines: &str, expected: Verdict) {
    let (steps, played) = play(&format!("brokers 1 and 2, min.insync.replicas=1, {settings}\n{lines}"));
    assert_eq!(played.verdict, expected, "{lines}: {}", steps.summary(&played));
}

#[test]
fn a_follower_that_cannot_fetch_leaves_the_isr() {
    for fault in ["broker 2 is cut off from broker 1", "the disk of broker 2 stalls"] {
        let lines = format!("{fault}\nm1 is acknowledged\nexpect: the ISR is 1");
        check("kafka 4.4", &lines, Verdict::AsExpected);
    }
}

#[test]
fn an_expectation_causes_no_fault() {
    for expectation in ["crashes", "is fenced", "drops out of the ISR"] {
        let lines = format!("m1 is acknowledged\nexpect: broker 2 {expectation}");
        check("kafka 4.4", &lines, Verdict::Unexpected);
    }
    check(
        "kafka 4.4",
        "broker 2 crashes\nexpect: broker 2 is fenced",
        Verdict::AsExpected,
    );
}

#[test]
fn a_violation_fails_a_file_that_expects_no_harm() {
    let kip_903 = "the session of broker 2 ends\nbroker 1 acknowledges m1\nbroker 1 requests ISR 1,2\n\
                   broker 2 is killed, and its disk is wiped\nthe controller unfences broker 2\n\
                   the controller accepts that request\nbroker 1 is killed";
    check(
        "kafka 3.3",
        &format!("{kip_903}\nexpect: broker 2 leads"),
        Verdict::Unexpected,
    );
    check(
        "kafka 3.3",
        &format!("{kip_903}\nexpect: m1 is lost"),
        Verdict::AsExpected,
    );
}

#[test]
fn one_line_can_commit_two_records() {
    check("kafka 4.4", "broker 1 commits m1 and m2", Verdict::AsExpected);
}

#[test]
fn one_refusal_has_all_unknown_lines_and_a_header_has_a_limit() {
    let problems = |text: &str| Steps::parse("test.steps", text, &builtin::scenario).unwrap_err();
    assert_eq!(problems("broker 1 explodes\nbroker 2 crashes\nbroker 3 sings").len(), 2);
    let long = problems(&"replicas 1, 2 and 3\n".repeat(20_000));
    assert_eq!(long[0].message.to_string(), "a header can have at most 200 lines");
}

/// Checks in which orders the only expectation holds on Kafka 4.4 with two brokers, and whether the file passes.
#[track_caller]
fn holds(lines: &str, orders: Orders, passes: bool) {
    let (steps, played) = play(&format!("kafka 4.4, brokers 1 and 2\n{lines}"));
    let found = (
        played.expected.first().map(|it| it.holds),
        played.verdict == Verdict::AsExpected,
    );
    assert_eq!(found, (Some(orders), passes), "{lines}: {}", steps.summary(&played));
}

#[track_caller]
fn refusal(text: &str) -> String {
    let played = Steps::parse("test.steps", text, &builtin::scenario).and_then(|it| it.play(&it.scenario, STEPS_MAX));
    played.map(|it| it.verdict).expect_err(text)[0].message.to_string()
}

#[test]
fn the_word_of_an_expectation_says_how_many_orders_it_needs() {
    let race = "broker 1 appends m1\nbroker 1 is killed";
    for (word, passes) in [("expect", true), ("sometimes", true), ("always", false)] {
        holds(&format!("{race}\n{word}: broker 2 has m1"), Orders::Sometimes, passes);
    }
    holds(&format!("{race}\nnever: broker 2 has m1"), Orders::NotAlways, false);
    holds(&format!("{race}\nalways: broker 2 is the leader"), Orders::Always, true);
    holds(&format!("{race}\nalways: broker 1 is the leader"), Orders::Never, false);
    holds(&format!("{race}\nexpect: nothing is lost"), Orders::Always, true);
}

#[test]
fn a_state_that_only_lasts_until_the_cluster_settles_is_told_apart() {
    holds("broker 2 is killed\nexpect: the ISR is 1,2", Orders::UntilSettled, true);
    holds(
        "broker 1 is isolated\nexpect: broker 1 is not the leader",
        Orders::Always,
        true,
    );
    holds(
        "broker 2 is isolated\nexpect: broker 2 never rejoins the ISR",
        Orders::Always,
        true,
    );
}

#[test]
fn an_acknowledgement_counts_in_any_gap() {
    let denial = "expect: m1 is not acknowledged";
    holds(
        &format!("the producer sends m1\nbroker 1 is killed\n{denial}"),
        Orders::Sometimes,
        false,
    );
    holds(
        &format!("the producer sends m1\nbroker 1 is killed immediately\n{denial}"),
        Orders::Always,
        true,
    );
}

#[test]
fn a_denial_of_trouble_covers_the_whole_run() {
    let outage = "brokers 2 and 1 crash\nbrokers 1 and 2 start\nbroker 1 becomes the leader";
    holds(
        &format!("{outage}\nexpect: the partition stays online"),
        Orders::NotAlways,
        false,
    );
    let failover =
        "broker 1 appends m1\nbroker 1 crashes before broker 2 fetches m1\nbroker 1 joins the ISR\nbroker 2 crashes";
    holds(
        &format!("{failover}\nexpect: broker 1 never truncates"),
        Orders::Never,
        false,
    );
    let (steps, played) =
        play("2 brokers\nbroker 1 crashes\nbroker 2 leads\nbroker 2 is paused\nexpect: no leader is elected");
    assert!(steps.summary(&played).ends_with("from line 3 on"));
}

#[test]
fn an_ordering_rules_out_the_other_orders() {
    for crash in [
        "broker 1 crashes before broker 2 fetches m1",
        "broker 1 crashed (before the follower had fetched it)",
        "broker 1 crashes while broker 2 lacks m1",
        "broker 2 does not fetch m1\nbroker 1 crashes",
    ] {
        holds(
            &format!("m1 is acknowledged (acks=1)\n{crash}\nalways: m1 is lost"),
            Orders::Always,
            true,
        );
    }
    holds(
        "m1 is acknowledged with acks=1\nbroker 1 crashes after broker 2 fetches m1\nexpect: m1 survives",
        Orders::Always,
        true,
    );
}

#[test]
fn only_a_harm_gets_a_restart_and_the_first_line_names_it() {
    let lines = "kafka 3.9, 1 broker\nm1 is acknowledged\nbroker 1 loses power and m1";
    for (expectation, verdict) in [("is lost", Verdict::AsExpected), ("is not lost", Verdict::Unexpected)] {
        let (steps, played) = play(&format!("{lines}\nexpect: m1 {expectation}"));
        assert_eq!(played.verdict, verdict);
        assert!(
            steps
                .summary(&played)
                .ends_with("broker 1 starts although no line says so")
        );
    }
    holds(
        "broker 2 is killed\nthe ISR is 1\nexpect: broker 2 joins the ISR",
        Orders::Never,
        false,
    );
    let replaced = "broker 1 appends m1\nbroker 1 crashes before broker 2 fetches m1";
    holds(
        &format!("{replaced}\nbroker 1 stays down\nnever: broker 1 truncates m1"),
        Orders::Always,
        true,
    );
    holds(
        &format!("{replaced}\nnever: broker 1 truncates m1"),
        Orders::Sometimes,
        false,
    );
}

#[test]
fn a_record_without_any_copy_is_lost_also_without_a_leader() {
    let (_, played) = play("1 broker\nm1 is acknowledged\nbroker 1 is wiped and stays down\nexpect: m1 is not lost");
    assert_eq!(played.verdict, Verdict::Unexpected);
}

#[test]
fn the_periodic_election_follows_its_setting() {
    let lines = "broker 1 restarts\nbroker 2 becomes the leader\nexpect: broker 1 becomes the leader";
    holds(lines, Orders::Always, true);
    holds(
        &format!("auto.leader.rebalance.enable=false\n{lines}"),
        Orders::Never,
        false,
    );
}

#[test]
fn the_lines_give_the_cluster() {
    for text in [
        "brokers A and B\nB is the leader, the ISR is A and B, A has m1 and m2, B has m1\nA truncates m2",
        "replicas A, B and C\nB is the leader, and the ISR is B and C",
        "kafka 2.5\nbroker 2 becomes the controller\nthe controller fails over",
        "2 brokers, acks=0\nthe producer sends m1\nbroker 1 crashes\nexpect: m1 is lost",
        "2 brokers, retries=2147483647\nbroker 1 crashes\nthe producer sends m1\nalways: m1 is acknowledged",
        "broker 3 is down\nthe ISR is 1,2",
        "broker 0 crashes\nbroker 1 becomes the leader",
        "4 brokers\nthe partition is reassigned from 1,2 to 2,3\nthe reassignment completes",
        "2 brokers\nthe controller crashes\ncontroller 102 becomes the controller",
        "1 broker\nm1 is acknowledged\nthe consumer reads m1\nthe consumer commits its offsets",
        "1 broker\nthe producer writes m1\nthe producer aborts its transaction",
        "2 brokers\nbroker 2 drops out of the ISR\nthe producer sends m1",
        "2 brokers\nlog directory 2 of broker 1 fails\nm1 is acknowledged",
    ] {
        let (steps, played) = play(text);
        assert_eq!(
            played.verdict,
            Verdict::AsExpected,
            "{text}: {}",
            steps.summary(&played)
        );
    }
}

#[test]
fn the_producer_has_the_settings_of_the_header() {
    let lines = "broker 1 appends m1\nthe ack for m1 is lost\nthe producer retries m1\nexpect: m1 is stored twice";
    holds(lines, Orders::Always, true);
    holds(&format!("enable.idempotence=true\n{lines}"), Orders::Never, false);
}

#[test]
fn what_the_model_lacks_is_neither_impossible_nor_safe() {
    for lines in [
        "broker 2 receives LeaderAndIsr",
        "broker 2 uploads a segment",
        "the producer is cut off from broker 1",
        "the leader epoch is 7",
        "the log cleaner compacts m1",
        "broker 2 starts",
        "broker 1 crashes\nnever: broker 2 receives StopReplica",
        "never: m1 is refused with TOPIC_AUTHORIZATION_FAILED",
        "acks=0\nbroker 1 appends m1 and m2\nbroker 1 crashes\nexpect: m1 is not lost",
    ] {
        let message = refusal(&format!("kafka 4.4, 2 brokers\n{lines}"));
        assert!(message.starts_with("cannot be asked: "), "{lines}: {message}");
    }
}

#[test]
fn a_word_that_would_have_no_effect_is_refused() {
    assert!(refusal("1. broker 1 crashes\n2. m1 is not lost").contains("write `expect:`"));
    assert!(refusal("1. m1 is sent\n2. m1 is not acknowledged").contains("write `expect:`"));
    assert!(refusal("min.insync.replicas=1\n1. m1 is sent (min.insync.replicas=2)").contains("the cluster has"));
    assert!(refusal("1. broker 1 crashes (before broker 2 sings)").contains("no known sentence"));
    assert!(refusal("expect: m1 is not always lost").contains("no known sentence"));
}

#[test]
fn an_internal_topic_has_its_own_replication_factor() {
    let lines = "broker 1 is killed and stays down\nthe consumer joins the group\nm1 is acknowledged\nthe consumer commits its offsets";
    check("offsets.topic.replication.factor=1", lines, Verdict::Unexpected);
    check("offsets.topic.replication.factor=2", lines, Verdict::AsExpected);
}

#[test]
fn an_expected_event_can_come_before_the_last_effect_in_the_lines() {
    let lines = "acks=1\nbroker 2 shuts down\nm1 is acknowledged\nthe consumer reads m1\nbroker 1 shuts down\nbroker 2 starts\n\
                 broker 2 becomes the leader\nexpect: broker 2 is the leader\nexpect: the consumer gets OFFSET_OUT_OF_RANGE";
    holds(&format!("kafka 0.10, {lines}"), Orders::Always, true);
}

#[test]
fn a_disk_works_again_after_each_of_its_faults() {
    for fault in ["is full", "fails", "stalls"] {
        let lines = format!(
            "the disk of broker 2 {fault}\nm1 is acknowledged\nthe disk of broker 2 recovers\nbroker 2 fetches m1"
        );
        check("kafka 4.4", &lines, Verdict::AsExpected);
    }
}

#[test]
fn endless_retries_end_the_search_without_a_verdict() {
    let text =
        "scenario kafka-17754\nthe disk of broker 1 stalls\nbroker 2 receives a Fetch response from broker 1 with m1";
    let steps = Steps::parse("test.steps", text, &builtin::scenario).unwrap();
    assert_eq!(steps.play(&steps.scenario, 100).unwrap().verdict, Verdict::Inconclusive);
}

#[test]
fn a_dead_leader_that_nobody_can_replace_leaves_the_partition_offline() {
    for (header, fault) in [
        ("kafka 2.5", "broker 2 crashes"),
        ("kafka 2.5", "ZooKeeper stops"),
        ("3 controllers", "controllers 1 and 2 crash"),
    ] {
        check(
            header,
            &format!("{fault}\nbroker 1 crashes\nthe partition is offline"),
            Verdict::AsExpected,
        );
    }
}

#[test]
fn with_kraft_a_broker_is_no_controller() {
    assert!(refusal("kafka 4.4\ncontroller 2 crashes").contains("broker 2 is no controller"));
    let (_, played) = play("3 controllers\ncontroller 2 crashes");
    assert_eq!(played.notes.stayed_down, ["controller 102"]);
}

#[test]
fn a_crash_after_a_full_disk_needs_no_restart() {
    let (_, played) = play("2 brokers\nthe disks of all brokers are full\nall brokers crash");
    assert_eq!(played.marks.last().unwrap().step, 2);
}

#[test]
fn an_idle_follower_of_an_old_release_gives_no_verdict() {
    for word in ["always: ", "expect: ", "never: ", ""] {
        let lines = format!("m1 is acknowledged\nbroker 2 is cut off from broker 1\n{word}the ISR is 1");
        let message = refusal(&format!("kafka 1.1, 2 brokers\n{lines}"));
        assert!(message.contains("KAFKA-7152"), "{message}");
    }
}

#[test]
fn an_expected_deletion_is_its_result_and_not_its_command() {
    let lines = "broker 2 crashes\nthe session of broker 2 ends\nthe cluster settles\nthe topic is deleted\nalways: the topic is deleted";
    check("kafka 4.4", lines, Verdict::AsExpected);
    check("kafka 2.5", lines, Verdict::Unexpected);
}

#[test]
fn a_new_order_of_the_replicas_is_complete_when_it_is_written() {
    let (_, played) = play("kafka 2.5, 2 brokers\nthe partition is reassigned to 2,1\nthe reassignment completes");
    assert!(played.marks[0].step < played.marks[1].step);
}

#[test]
fn a_list_of_controllers_gives_the_quorum() {
    let (_, played) = play("controllers 101 and 103 crash");
    assert_eq!(played.notes.stayed_down, ["controller 101", "controller 103"]);
}

#[test]
fn only_a_member_of_the_elr_can_leave_it() {
    let lines = "m1 is acknowledged\nbroker 2 is killed\nthe session of broker 2 ends\nbroker 2 starts\nexpect: broker 2 leaves the ELR";
    check("kafka 4.4", lines, Verdict::Unexpected);
    assert_eq!(
        play(&format!("brokers 1 and 2, min.insync.replicas=2\n{lines}"))
            .1
            .verdict,
        Verdict::AsExpected
    );
}

/// KAFKA-20961.
#[test]
fn a_follower_whose_fetches_a_moved_leader_refuses_leaves_the_isr() {
    let lines = "the operator reassigns the partition to 2,1\nbroker 2 becomes the leader\n\
                 the operator moves the replica of broker 2 to log directory 2\nbroker 2 finishes its move\nexpect: the ISR is 2";
    check("kafka 4.4, 2 log directories", lines, Verdict::AsExpected);
}

/// Returns the index of the line that is impossible, if one is.
#[track_caller]
fn impossible_line(text: &str) -> Option<usize> {
    let (steps, played) = play(text);
    assert_ne!(played.verdict, Verdict::Inconclusive, "{}", steps.summary(&played));
    played.obstacle.map(|it| it.line)
}

#[test]
fn a_restarted_broker_rejoins_the_isr_only_after_it_has_left() {
    let wiped = "kafka 2.5, 2 brokers\nm1 is acknowledged\nbroker 1 restarts with an empty disk";
    let empty_after = |line: &str| impossible_line(&format!("{wiped}\n{line}\nthe log of broker 1 is empty"));
    assert_eq!(empty_after("broker 1 rejoins the ISR"), Some(3));
    // The next controller has missed the restart.
    assert_eq!(empty_after("broker 1 is in the ISR"), None);
    for lines in [
        "2 brokers\nbroker 2 restarts\nbroker 1 crashes\nbroker 2 leads\nbroker 2 rejoins the ISR",
        "1 broker\nbroker 1 restarts\nbroker 1 rejoins the ISR",
    ] {
        assert_eq!(impossible_line(&format!("kafka 2.5, {lines}")), None, "{lines}");
    }
}

#[test]
fn the_isr_after_a_restart_has_the_new_process_unless_the_line_says_still() {
    let after = |line: &str| format!("broker 2 restarts\n{line}\nbroker 1 crashes\nalways: broker 2 is the leader");
    for line in [
        "the ISR is 1,2",
        "broker 2 is in the ISR",
        "the partition is fully replicated",
    ] {
        holds(&after(line), Orders::Always, true);
    }
    holds(&after("the ISR is still 1,2"), Orders::Sometimes, false);
}

#[test]
fn an_ordering_covers_a_whole_shutdown() {
    let written = "kafka 2.5, 2 brokers, acks=1\nbroker 1 acknowledges m1\nbroker 1 shuts down";
    let restarted = "kafka 2.5, 2 brokers\nbroker 2 crashes\nthe ISR is 1\nbroker 2 starts\nbroker 2 shuts down";
    for (lines, ordering, state) in [
        (written, "before broker 2 fetches m1", "broker 2 has m1"),
        (written, "before m1 is committed", "the high watermark of broker 1 is 1"),
        (
            restarted,
            "before it joins the ISR",
            "ZooKeeper stops immediately\nthe ISR is still 1,2",
        ),
    ] {
        let is_possible = |ordering: &str| impossible_line(&format!("{lines} {ordering}\n{state}")).is_none();
        assert!(is_possible("") && !is_possible(ordering), "{ordering}");
    }
}

#[test]
fn a_shutdown_that_has_begun_ends_without_a_restart() {
    let (_, played) = play("2 brokers\nbroker 1 starts a controlled shutdown\nbroker 2 leads\nbroker 1 shuts down");
    assert_eq!(
        (played.verdict, played.trace.scenario.faults.stop),
        (Verdict::AsExpected, 1)
    );
}

#[test]
fn a_setting_that_the_model_lacks_keeps_a_file_from_passing() {
    let lines = "broker 1 shuts down\nalways: broker 2 is the leader";
    check("controlled.shutdown.enable=true", lines, Verdict::AsExpected);
    check("controlled.shutdown.enable=false", lines, Verdict::Inconclusive);
    let loss = "m1 is acknowledged\nbroker 1 crashes\nexpect: m1 is";
    for (fate, verdict) in [
        ("lost", Verdict::AsExpected),
        ("lost\nnever: m1 is stored twice", Verdict::Inconclusive),
    ] {
        let lines = format!("broker 2 shuts down\nbroker 2 starts\nthe ISR is 1,2\n{loss} {fate}");
        check("controlled.shutdown.enable=false, acks=1", &lines, verdict);
    }
}

#[test]
fn a_follower_that_stays_behind_without_a_fault_of_its_own_leaves_the_isr() {
    for text in [
        // The controller misses the restart, so broker 2 gets no role (KIP-380).
        "kafka 2.0, 2 brokers\nbroker 2 restarts\nthe cluster settles\nthe ISR is still 1,2\nbroker 1 appends m1\nthe ISR is 1",
        // Broker 4 keeps its session, and never learns of the new leader.
        "kafka 2.5, 4 brokers, replicas 2,3,4\nbroker 4 is cut off from broker 1\nbroker 2 crashes\nbroker 3 leads\nm1 is acknowledged",
        // The followers of a deposed leader fetch from its successor.
        "2 brokers\nbroker 1 is cut off from the controller\nbroker 2 leads\nbroker 1 appends m1\nbroker 1 sends AlterPartition",
    ] {
        assert_eq!(impossible_line(text), None, "{text}");
    }
    for release in ["2.5", "4.4"] {
        let healthy = format!(
            "kafka {release}, 2 brokers\nbroker 2 restarts\nbroker 2 rejoins the ISR\nm1 is acknowledged\nbroker 2 lacks m1"
        );
        assert_eq!(impossible_line(&healthy), Some(3));
    }
}

#[test]
fn a_command_outlasts_the_controller() {
    for lines in [
        "the topic is deleted\nbroker 1 restarts\nalways: the topic is deleted",
        "the operator reassigns the partition to 2\nbroker 1 restarts\nalways: the reassignment completes",
    ] {
        check("kafka 2.5", lines, Verdict::AsExpected);
    }
}

/// KAFKA-19996.
#[test]
fn a_fetch_times_out_behind_a_cut_link() {
    let lines = "broker 2 is cut off from broker 1\nthe ISR shrinks to 1\nbroker 1 appends m1\nthe network heals\n\
                 broker 2 joins the ISR before broker 2 fetches m1";
    assert_eq!(
        impossible_line(&format!("kafka 4.1, 2 brokers, min.insync.replicas=2, acks=1\n{lines}")),
        None
    );
}

#[test]
fn a_follower_lags_behind_a_record_from_before_the_last_fault() {
    let lines = "m1 is acknowledged\nthe disk of broker 1 stalls\nthe ISR shrinks to 1";
    check("kafka 4.4", lines, Verdict::AsExpected);
}

#[test]
fn the_run_of_an_always_goes_on_until_it_holds() {
    let (_, played) = play("2 brokers\nbroker 1 crashes\nalways: broker 2 is the leader");
    assert!(played.marks[1].step > played.marks[0].step);
}

#[test]
fn a_registration_at_the_end_of_the_old_session_counts() {
    for between in ["", "m2 is written\n"] {
        let lines = format!(
            "broker 2 crashes\nm1 is written\nbroker 2 starts\n{between}broker 2 is killed before it registers"
        );
        let stays_down = "broker 2 stays down\nnever: broker 2 has m1";
        check("kafka 2.8", &format!("{lines}\n{stays_down}"), Verdict::AsExpected);
    }
}

#[test]
fn while_lasts_until_the_end_of_a_shutdown() {
    let lag = "broker 2 drops out of the ISR\nbroker 1 shuts down while the ISR is 1";
    let (_, played) = play(&format!("kafka 4.4, 2 brokers\n{lag}\nbroker 2 leads"));
    assert!(played.obstacle.is_some());
    let lacks = "broker 1 appends m1\nbroker 1 shuts down while broker 2 lacks m1\nnever: m1 is acknowledged";
    check("kafka 4.4", lacks, Verdict::AsExpected);
    // The shutdown itself ends these.
    for condition in ["the ISR is 1,2", "broker 1 is the leader"] {
        check(
            "kafka 4.4",
            &format!("broker 1 shuts down while {condition}\nalways: broker 2 leads"),
            Verdict::AsExpected,
        );
    }
}

#[test]
fn a_broker_becomes_the_controller_when_it_knows_that() {
    let (_, played) = play("kafka 2.8, 2 brokers\nbroker 1 crashes\nbroker 2 becomes the controller");
    let last = played.trace.decisions().pop().unwrap().action;
    assert!(format!("{last:?}").starts_with("Deliver(Queue(ZooKeeper"), "{last:?}");
}

#[test]
fn an_expected_bad_end_excuses_its_property_of_liveness() {
    let lines = "m1 is acknowledged\nall brokers lose power\nbroker 1 starts without m1\nbroker 1 becomes the leader\n\
                 broker 2 starts and still has m1";
    check(
        "kafka 1.0",
        &format!("{lines}\nexpect: broker 2 exits"),
        Verdict::AsExpected,
    );
    check(
        "kafka 1.0",
        &format!("{lines}\nbroker 2 exits\nexpect: broker 1 leads"),
        Verdict::Unexpected,
    );
}

#[test]
fn a_deletion_that_kafka_would_still_await_gives_no_verdict() {
    let lines = "the operator deletes the topic\nthe controller sends StopReplica to broker 2\nbroker 2 crashes";
    for end in ["the deletion completes", "expect: the deletion never completes"] {
        let message = refusal(&format!("kafka 2.5, brokers 1 and 2\n{lines}\n{end}"));
        assert!(message.contains("ends a deletion before the replicas"), "{message}");
    }
}

#[test]
fn a_failed_directory_blocks_a_new_replica_only_before_kafka_10314() {
    let lines =
        "log directory 1 of broker 2 fails\nthe partition is reassigned to 2\nexpect: the reassignment never completes";
    for (release, verdict) in [("2.5", Verdict::AsExpected), ("2.8", Verdict::Unexpected)] {
        check(
            &format!("kafka {release}, 2 log directories, replicas 1"),
            lines,
            verdict,
        );
    }
}
