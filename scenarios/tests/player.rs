//! Each event of a script gives the expected lines, and no others.

use models::config::TimeModel;
use sim_cluster::play::{Options, Played, Show, Table, Until, event_lines, play};
use sim_cluster::{Ended, Entry, Watched};
use sim_core::Span;
use sim_formats::build::names;
use sim_formats::scenario::load::load;

/// Returns a scenario with three brokers, one partition, min.insync.replicas=2, and this script.
fn scenario(preset: &str, script: &str, more: &str) -> sim_formats::scenario::schema::Scenario {
    let control = if preset.starts_with("zk-") {
        "ZooKeeper(ensemble: 1)"
    } else {
        "Kraft(controllers: [101])"
    };
    let text = format!(
        r#"(
    name: "sample",
    preset: "{preset}",
    control: {control},
    brokers: [1, 2, 3],
    topics: [(name: "t", assignment: [[1, 2, 3]], config: {{"min.insync.replicas": 2}})],
    script: [{script}],
    {more}
)"#
    );
    let loaded = load("sample.ron", text.as_bytes(), &names());
    loaded
        .map_err(|problems| problems[0].to_string())
        .expect("the sample is valid")
        .scenario
}

fn played(preset: &str, script: &str, more: &str, until: Until) -> Played {
    let options = Options { seed: 0, until };
    let played = play(&scenario(preset, script, more), &options, None);
    played
        .map_err(|why| why.to_string())
        .expect("the sample can be simulated")
}

/// Checks the printed events of a script, without steps and times.
fn check(preset: &str, script: &str, expected: &str) {
    let played = played(preset, script, "", Until::Quiet);
    let told = event_lines(&played.entries);
    let sentences: Vec<&str> = told.lines().skip(1).map(|line| &line[17..]).collect();
    assert_eq!(sentences.join("\n"), expected.trim(), "{script}");
    assert!(played.violation.is_none());
}

#[test]
fn a_broker_that_starts_wiped_gets_its_records_back_from_the_leader() {
    check(
        "kraft-3.9",
        r#"Produce(topic: "t", value: "m1"), Stop(broker: 3, how: Clean), Start(broker: 3, disk: Wiped)"#,
        "\
fresh client writes m1 to t-0 (acks=all)
fresh client: m1 acknowledged at t-0 offset 0 (acks=all)
stop broker 3 (clean)
controller: broker 3 is fenced
t-0  isr 1,2,3 -> 1,2
broker 3 has stopped
wipe broker 3
t-0  broker 3 keeps what is below offset 0
start broker 3
controller: broker 3 registers (broker epoch 2)
controller: broker 3 serves
t-0  isr 1,2 -> 1,2,3",
    );
}

#[test]
fn deleted_records_are_gone_everywhere_and_a_wiped_broker_begins_where_the_leader_does() {
    check(
        "kraft-4.3",
        r#"Produce(topic: "t", value: "m1"), Produce(topic: "t", value: "m2"), Settle(),
        DeleteRecords(topic: "t", below: 1), DeleteRecords(topic: "t", below: 3),
        Stop(broker: 3, how: Clean), Start(broker: 3, disk: Wiped)"#,
        "\
fresh client writes m1 to t-0 (acks=all)
fresh client: m1 acknowledged at t-0 offset 0 (acks=all)
fresh client writes m2 to t-0 (acks=all)
fresh client: m2 acknowledged at t-0 offset 1 (acks=all)
delete the records of t-0 below offset 1
t-0  broker 1 deletes what is below offset 1
Executing records delete operation
Records delete operation completed:
partition: t-0\tlow_watermark: 1
delete the records of t-0 below offset 3
Executing records delete operation
Records delete operation completed:
partition: t-0\terror: org.apache.kafka.common.errors.OffsetOutOfRangeException: The requested offset is not within the range of offsets maintained by the server.
stop broker 3 (clean)
controller: broker 3 is fenced
t-0  isr 1,2,3 -> 1,2
broker 3 has stopped
wipe broker 3
t-0  broker 3 keeps what is below offset 0
start broker 3
controller: broker 3 registers (broker epoch 2)
controller: broker 3 serves
t-0  isr 1,2 -> 1,2,3",
    );
}

#[test]
fn a_broker_on_a_disk_of_another_cluster_stays_outside_until_it_has_its_own_again() {
    let script = r#"Stop(broker: 3, how: Clean), Start(broker: 3, disk: OtherCluster), Wait("20s"),
        Stop(broker: 3, how: Kill), Start(broker: 3)"#;
    check(
        "kraft-3.9",
        script,
        "\
stop broker 3 (clean)
controller: broker 3 is fenced
t-0  isr 1,2,3 -> 1,2
broker 3 has stopped
start broker 3 on a disk of another cluster
[RaftManager id=3] Unexpected error INCONSISTENT_CLUSTER_ID in FETCH response
kill broker 3
start broker 3
controller: broker 3 registers (broker epoch 2)
controller: broker 3 serves
t-0  isr 1,2 -> 1,2,3",
    );
}

#[test]
fn with_zookeeper_a_broker_ends_when_its_disk_is_of_another_cluster() {
    let script = "Stop(broker: 3, how: Clean), Start(broker: 3, disk: OtherCluster), Start(broker: 3)";
    let played = played("zk-3.9", script, "", Until::Quiet);
    let told = event_lines(&played.entries);
    let at = told
        .find("start broker 3 on a disk of another cluster")
        .expect("it starts");
    let (_, after) = told.split_at(at);
    assert!(after.contains("java.lang.RuntimeException: Invalid cluster.id in: /var/lib/kafka-3/meta.properties."));
    assert!(
        after.contains("start broker 3\n") && after.contains("-> 1,2,3"),
        "{told}"
    );
}

#[test]
fn a_stalled_disk_takes_a_follower_out_of_the_isr_until_it_works_again() {
    // The leader checks for lagging followers only every half lag time. The request times out first, and its retry is
    // stored too.
    check(
        "kraft-3.9",
        r#"SlowDisk(broker: 3, lasts: "60s"), Produce(topic: "t", value: "m1"), Wait("1min")"#,
        "\
the disk of broker 3 stalls
fresh client writes m1 to t-0 (acks=all)
t-0  isr 1,2,3 -> 1,2
fresh client: m1 acknowledged at t-0 offset 1 (acks=all)
t-0  isr 1,2 -> 1,2,3",
    );
}

#[test]
fn a_lost_directory_or_a_full_disk_ends_a_broker() {
    check(
        "kraft-3.9",
        "DirFail(broker: 3), Settle(), FullDisk(broker: 2)",
        "\
the disk of broker 3 fails
controller: broker 3 is fenced
t-0  isr 1,2,3 -> 1,2
the disk of broker 2 is full
controller: broker 2 is fenced
t-0  isr 1,2 -> 1",
    );
}

#[test]
fn orders_of_an_operator_are_carried_out_or_refused() {
    check(
        "kraft-4.3",
        r#"
        AlterConfig(topic: "t", key: "min.insync.replicas", value: 1),
        CreateTopic(topic: (name: "u", partitions: 2, replication: 2)),
        CreateTopic(topic: (name: "u", partitions: 2, replication: 2)),
        Elect(topic: "t", kind: Unclean)"#,
        "\
alter t: min.insync.replicas=1
create topic u
controller: topic u exists
u-0  leader 1   epoch 0   isr 1,2
u-1  leader 2   epoch 0   isr 2,3
create topic u
Error while executing topic command : Topic 'u' already exists.
elect unclean leaders: t
Valid replica already elected for partitions t-0",
    );
}

#[test]
fn links_are_cut_and_healed_and_connections_reset() {
    check(
        "kraft-3.9",
        r#"
        CutOneWay(from: 2, to: 1), Cut(between: (1, 3)), Heal(),
        Reset(between: (1, 2)), Produce(topic: "t", value: "m1")"#,
        "\
cut broker 2 -> broker 1
cut broker 1 -- broker 3
heal broker 1 -- broker 2
heal broker 1 -- broker 3
reset the connections broker 1 -- broker 2
fresh client writes m1 to t-0 (acks=all)
fresh client: m1 acknowledged at t-0 offset 0 (acks=all)",
    );
}

#[test]
fn a_follower_behind_a_slow_link_is_waited_for_until_it_lags() {
    check(
        "kraft-3.9",
        r#"
        SlowLink(between: (1, 3), by: "2s"), Produce(topic: "t", value: "m1"), Wait("10s"),
        SlowLink(between: (1, 3), by: "40s"), Produce(topic: "t", value: "m2"), Wait("1min"),
        SlowLink(between: (1, 3), by: "0s"), Wait("1min")"#,
        "\
the link broker 1 -- broker 3 takes 2s longer each way
fresh client writes m1 to t-0 (acks=all)
fresh client: m1 acknowledged at t-0 offset 0 (acks=all)
the link broker 1 -- broker 3 takes 40s longer each way
fresh client writes m2 to t-0 (acks=all)
t-0  isr 1,2,3 -> 1,2
fresh client: m2 acknowledged at t-0 offset 2 (acks=all)
the link broker 1 -- broker 3 is as fast as before
t-0  isr 1,2 -> 1,2,3",
    );
}

#[test]
fn a_leader_that_is_cut_off_from_the_controller_is_replaced() {
    check(
        "kraft-3.9",
        "Cut(between: (1, 101)), Settle(), Heal()",
        "\
cut broker 1 -- controller
controller: broker 1 is fenced
t-0  leader 1 -> 2   epoch 0 -> 1   isr 1,2,3 -> 2,3
heal controller -- broker 1
controller: broker 1 serves
t-0  isr 2,3 -> 2,3,1",
    );
}

#[test]
fn an_event_that_is_not_possible_says_so_and_changes_nothing() {
    check("kraft-3.9", "Resume(broker: 1)", "resume broker 1: not possible here");
    let verdict = played("kraft-3.9", "Resume(broker: 1)", "", Until::Quiet).verdict();
    assert!(
        verdict.ends_with("skipped     resume broker 1: not possible here\n"),
        "{verdict}"
    );
}

#[test]
fn the_verdict_names_a_transaction_that_is_open_at_the_end() {
    let verdict = |end: &str| {
        let script = format!(
            r#"Transaction(client: "a", does: Init(id: "x")),
            Transaction(client: "a", does: Write(topic: "t", partition: 0, value: "m1")), {end}"#
        );
        played("kraft-4.4", &script, "", Until::Quiet).verdict()
    };
    let open = "transaction still open in t-0, so read_committed stops at offset 0";
    // The coordinator has no majority of replicas left, so no timeout can abort it.
    let without_coordinator = verdict("Stop(broker: 2, how: Kill), Stop(broker: 3, how: Kill)");
    assert!(without_coordinator.contains(open), "{without_coordinator}");
    let committed = verdict(r#"Transaction(client: "a", does: Commit)"#);
    assert!(
        !committed.contains(open) && !committed.contains("no producer"),
        "{committed}"
    );
}

#[test]
fn the_switch_of_kip_903_keeps_no_follower_out_of_the_isr_with_zookeeper() {
    let script = "Stop(broker: 3, how: Clean), Settle(), Start(broker: 3)";
    let events = |more| event_lines(&played("zk-3.9", script, more, Until::Quiet).entries);
    assert!(events("").contains("isr 1,2 -> 1,2,3"));
    assert_eq!(events(r#"switches: {"isr_broker_epoch": "on"},"#), events(""));
}

#[test]
fn a_power_loss_of_all_hosts_is_over_when_they_are_back() {
    let script = "PowerAll(), Wait(\"1s\"), Start(broker: 1), Start(broker: 2), Start(broker: 3), Settle()";
    let played = played("kraft-4.3", script, "", Until::Quiet);
    assert_eq!(played.ended, Ended::Quiet);
    assert!(played.violation.is_none());
}

#[test]
fn an_event_waits_for_its_time_and_a_play_ends_where_it_is_told_to() {
    let script = r#"Produce(topic: "t", value: "m1", at: "2s"), Settle()"#;
    let whole = played("kraft-4.3", script, "", Until::Quiet);
    assert!(event_lines(&whole.entries).contains("    2.000s  fresh client writes m1"));
    let second = played("kraft-4.3", script, "", Until::Time(Span::from_s(1)));
    assert_eq!((second.ended, second.time), (Ended::Bound, Span::from_s(1)));
    assert_eq!(second.decisions[..], whole.decisions[..second.decisions.len()]);
    let tenth = played("kraft-4.3", script, "", Until::Step(10));
    assert_eq!((tenth.ended, tenth.decisions.len()), (Ended::Bound, 10));
    let bounded = played("kraft-4.3", script, "bounds: (steps: 10),", Until::Quiet);
    assert_eq!(bounded.decisions, tenth.decisions);
}

#[test]
fn who_watches_hears_of_every_step_and_changes_none() {
    let mut heard = Vec::new();
    let mut watching = |watched: &Watched| heard.push(watched.clone());
    let script = r#"Produce(topic: "t", value: "m1")"#;
    let options = Options {
        seed: 0,
        until: Until::Quiet,
    };
    let watched = play(&scenario("kraft-4.3", script, ""), &options, Some(&mut watching));
    let watched = watched
        .map_err(|why| why.to_string())
        .expect("the sample can be simulated");
    let alone = played("kraft-4.3", script, "", Until::Quiet);
    assert_eq!(watched.decisions, alone.decisions);
    let trace = watched
        .trace()
        .map_err(|why| why.to_string())
        .expect("it was just played");
    assert_eq!(trace.pace(), TimeModel::Clock);
    let recorded: Vec<&str> = trace.steps.iter().map(|step| step.what.as_str()).collect();
    let said: Vec<&str> = heard.iter().map(|watched| watched.what.as_str()).collect();
    assert_eq!(said, recorded);
}

#[test]
fn a_cold_start_is_played_from_the_first_process() {
    let script = r#"Start(broker: 3, at: "20s"), Settle(), Produce(topic: "t", value: "m1")"#;
    let played = played(
        "kraft-4.3",
        script,
        r#"start: Cold, costs: (defaults: Zero, start: (fixed: "1500ms")),"#,
        Until::Quiet,
    );
    let told = event_lines(&played.entries);
    let sentences: Vec<&str> = told.lines().skip(1).map(|line| &line[7..]).collect();
    assert_eq!(
        sentences,
        [
            "  1.500s  controller: broker 1 registers (broker epoch 1)",
            "  1.500s  controller: broker 2 registers (broker epoch 1)",
            "  1.501s  controller: broker 1 serves",
            "  1.501s  controller: broker 2 serves",
            " 20.000s  start broker 3",
            " 21.500s  controller: broker 3 registers (broker epoch 1)",
            " 21.501s  controller: broker 3 serves",
            " 21.501s  controller: topic t exists",
            " 21.501s  t-0  leader 1   epoch 0   isr 1,2,3",
            " 25.502s  fresh client writes m1 to t-0 (acks=all)",
            " 25.505s  fresh client: m1 acknowledged at t-0 offset 0 (acks=all)",
        ]
    );
}

#[test]
fn what_the_model_has_no_word_for_is_refused_before_the_play() {
    let options = Options {
        seed: 0,
        until: Until::Quiet,
    };
    let refusal = |script: &str| {
        let played = play(&scenario("kraft-4.3", script, ""), &options, None);
        played.err().expect("it is not modelled").to_string()
    };
    assert_eq!(
        refusal(r#"SlowDisk(broker: 1, delay: "1s")"#),
        "error[scenario]: a disk that is only slower is not modelled yet: leave `delay` out, and it stands still\n"
    );
    assert_eq!(
        refusal(r#"AlterConfig(topic: "t", key: "flush.messages", value: 1)"#),
        "error[scenario]: changing `flush.messages` of a topic that exists is not modelled yet\n"
    );
}

#[test]
fn settings_of_all_brokers_hold_for_topics_without_their_own() {
    let script = r#"
        CreateTopic(topic: (name: "u", partitions: 1, replication: 3)),
        AlterBrokerConfig(key: "min.insync.replicas", value: 3),
        DescribeConfig(topic: "t"),
        AlterBrokerConfig(broker: 1, key: "replica.lag.time.max.ms", value: 1000)"#;
    check(
        "kraft-3.9",
        script,
        "\
create topic u
controller: topic u exists
u-0  leader 1   epoch 0   isr 1,2,3
alter all brokers: min.insync.replicas=3
Completed updating default config for brokers in the cluster.
describe the settings of t
Dynamic configs for topic t are:
  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2, \
DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=3, DEFAULT_CONFIG:min.insync.replicas=1}
alter broker 1: replica.lag.time.max.ms=1000
Error while executing config command with args '--entity-type brokers --entity-name 1 --alter --add-config \
replica.lag.time.max.ms=1000'
java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.InvalidRequestException: Cannot update these \
configs dynamically: Set(replica.lag.time.max.ms)
Caused by: org.apache.kafka.common.errors.InvalidRequestException: Cannot update these configs dynamically: \
Set(replica.lag.time.max.ms)",
    );
    let refused = format!(r#"{script}, Stop(broker: 3, how: Kill), Wait("30s"), Produce(topic: "u", value: "m1")"#);
    let played = played("kraft-3.9", &refused, "", Until::Quiet);
    let table = played.tables(&Show(vec![Table::Describe]));
    assert!(
        table.contains("Topic: u\t") && table.contains("Configs: min.insync.replicas=3"),
        "{table}"
    );
    assert!(
        event_lines(&played.entries).contains("NOT_ENOUGH_REPLICAS"),
        "two are not enough"
    );
}

#[test]
fn a_limit_of_a_reassignment_is_shown_until_it_is_verified() {
    check(
        "kraft-3.9",
        r#"Reassign(topic: "t", to: {0: [1, 2]}, throttle: 1000), Settle(), DescribeBrokerConfig(broker: 1),
        VerifyReassignment(topic: "t", to: {0: [1, 2]}), DescribeBrokerConfig(broker: 1)"#,
        "\
reassign t-0 to 1,2
t-0  epoch 0 -> 1   replicas 1,2,3 -> 1,2   isr 1,2,3 -> 1,2
Current partition replica assignment
{\"version\":1,\"partitions\":[{\"topic\":\"t\",\"partition\":0,\"replicas\":[1,2,3],\"log_dirs\":[\"any\",\"any\",\"any\"]}]}
Save this to use as the --reassignment-json-file option during rollback
Warning: You must run --verify periodically, until the reassignment completes, to ensure the throttle is removed.
The inter-broker throttle limit was set to 1000 B/s
Successfully started partition reassignment for t-0
describe the settings of broker 1
Dynamic configs for broker 1 are:
  follower.replication.throttled.rate=1000 sensitive=false \
synonyms={DYNAMIC_BROKER_CONFIG:follower.replication.throttled.rate=1000}
  leader.replication.throttled.rate=1000 sensitive=false \
synonyms={DYNAMIC_BROKER_CONFIG:leader.replication.throttled.rate=1000}
verify the reassignment of t
Status of partition reassignment:
Reassignment of partition t-0 is completed.
Clearing broker-level throttles on brokers 1,2,3
Clearing topic-level throttles on topic t
describe the settings of broker 1
Dynamic configs for broker 1 are:",
    );
}

/// Returns the lines of a play without steps and times, and without the notice of console consumers.
fn client_lines(script: &str) -> Vec<String> {
    let played = played("kraft-4.4", script, "", Until::Quiet);
    let lines = played.entries.iter().filter_map(|entry| match entry {
        Entry::Line { text, .. } => Some(text.clone()),
        Entry::Label { .. } => None,
    });
    lines.filter(|line| !line.contains("(KIP-848)")).collect()
}

#[test]
fn a_newer_transactional_producer_fences_the_old_one() {
    let lines = client_lines(
        r#"Transaction(client: "old", does: Init(id: "x")), Transaction(client: "old", does: Write(topic: "t", value: "a")),
        Transaction(client: "new", does: Init(id: "x")), Transaction(client: "old", does: Commit),
        Transaction(client: "new", does: Write(topic: "t", value: "b")), Transaction(client: "new", does: Commit),
        Run(command: "kafka-console-consumer --topic t --from-beginning --isolation-level read_committed"),
        Run(command: "kafka-console-consumer --topic t --from-beginning")"#,
    );
    assert!(lines.iter().any(|line| line.starts_with("old is fenced")), "{lines:#?}");
    let expected = [
        "b",
        "Processed a total of 1 messages",
        "kafka-console-consumer --topic t --from-beginning",
        "a",
        "b",
        "Processed a total of 2 messages",
    ];
    assert_eq!(lines[lines.len() - 6..], expected);
}

#[test]
fn a_group_gets_the_offsets_of_a_committed_transaction_only() {
    let offset =
        |number: u32| format!(r#"Transaction(client: "a", does: Offset(group: "g", topic: "t", offset: {number}))"#);
    let lines = client_lines(&format!(
        r#"Transaction(client: "a", does: Init(id: "x")), Transaction(client: "a", does: Write(topic: "t", value: "a")),
        {}, Transaction(client: "a", does: Commit), {}, Transaction(client: "a", does: Abort),
        Run(command: "kafka-consumer-groups --describe --group g")"#,
        offset(1),
        offset(2)
    ));
    let row = lines
        .iter()
        .find(|line| line.starts_with("g "))
        .expect("the tool prints a table");
    let cells: Vec<&str> = row.split_whitespace().take(6).collect();
    assert_eq!(cells, ["g", "t", "0", "1", "2", "1"], "{lines:#?}");
}

/// KIP-447.
#[test]
fn a_new_member_waits_for_the_offsets_of_an_open_transaction() {
    let script = r#"ProduceBatch(topic: "t", records: 4), Transaction(client: "a", does: Init(id: "x")),
        Transaction(client: "a", does: Offset(group: "g", topic: "t", offset: 4)),
        Consume(consumer: "c", group: "g", topics: ["t"], reset: Earliest, isolation: ISOLATION), Wait("10s"),
        Transaction(client: "a", does: Commit), Wait("10s")"#;
    let reads = |isolation: &str| {
        let lines = client_lines(&script.replace("ISOLATION", isolation));
        assert!(
            lines.iter().any(|line| line == "group g, generation 1: c t-0"),
            "{lines:#?}"
        );
        lines.iter().any(|line| line == "consumer c: reads 4 records of t-0")
    };
    // The Java client asks for stable offsets with both isolation levels. Kafka: `ConsumerCoordinator.sendOffsetFetchRequest`.
    assert!(!reads("ReadUncommitted"));
    assert!(!reads("ReadCommitted"));
}

/// Plays a script, and returns the violations.
fn violations(script: &str) -> Vec<String> {
    let lines = client_lines(script).into_iter();
    lines.filter(|line| line.starts_with("VIOLATED")).collect()
}

#[test]
fn committed_records_are_found_once_after_the_coordinator_or_a_leader_has_failed() {
    let write = |client: &str, topic: &str, value: &str| {
        format!(r#"Transaction(client: "{client}", does: Write(topic: "{topic}", value: "{value}"))"#)
    };
    let init = r#"CreateTopic(topic: (name: "__transaction_state", assignment: [[2, 3]])),
        Transaction(client: "a", does: Init(id: "x"))"#;
    let commit = r#"Transaction(client: "a", does: Commit)"#;
    let [first, second, third] = ["a1", "a2", "a3"].map(|value| write("a", "t", value));
    let failed =
        format!("{init}, {first}, {second}, Stop(broker: 2, how: Kill), Settle(), {third}, {commit}, Settle()");
    assert_eq!(violations(&failed), [""; 0]);

    let open = write("b", "t", "b1");
    let other =
        format!(r#"{init}, Transaction(client: "b", does: Init(id: "y")), {open}, {first}, {commit}, Settle()"#);
    assert_eq!(violations(&other), [""; 0]);

    let far = write("a", "far", "a2");
    let topic = r#"CreateTopic(topic: (name: "far", assignment: [[3]]))"#;
    let dead =
        format!("{topic}, {init}, {far}, {first}, Stop(broker: 3, how: Kill), Wait(\"20s\"), {commit}, Settle()");
    assert_eq!(violations(&dead), [""; 0]);
}

#[test]
fn a_transaction_expires_while_its_client_waits() {
    let script = r#"Transaction(client: "a", does: Init(id: "x")), Transaction(client: "a", does: Write(topic: "t", value: "a")),
        Wait("120s"), Transaction(client: "a", does: Commit)"#;
    let lines = client_lines(script);
    assert!(
        lines
            .iter()
            .any(|line| line.starts_with("a is refused with INVALID_TXN_STATE")),
        "{lines:#?}"
    );
}

#[test]
fn a_consumer_that_reads_committed_records_gets_none_of_an_aborted_transaction() {
    let script = |isolation: &str| {
        format!(
            r#"Transaction(client: "a", does: Init(id: "x")), Transaction(client: "a", does: Write(topic: "t", value: "a")),
        Transaction(client: "a", does: Abort), Transaction(client: "a", does: Write(topic: "t", value: "b")),
        Transaction(client: "a", does: Commit),
        Consume(consumer: "c", group: "g", topics: ["t"], reset: Earliest, isolation: {isolation}), Wait("10s")"#
        )
    };
    let reads = |isolation| {
        client_lines(&script(isolation))
            .into_iter()
            .find(|line| line.contains(": reads"))
    };
    assert_eq!(
        reads("ReadCommitted").as_deref(),
        Some("consumer c: reads 1 record of t-0")
    );
    assert_eq!(
        reads("ReadUncommitted").as_deref(),
        Some("consumer c: reads 2 records of t-0")
    );
}

#[test]
fn a_transaction_hangs_after_its_coordinator_has_lost_its_only_log() {
    let begin = r#"CreateTopic(topic: (name: "__transaction_state", assignment: [[2]])),
        Transaction(client: "a", does: Init(id: "x")), Transaction(client: "a", does: Write(topic: "t", value: "a")),
        Produce(topic: "t", value: "behind"), Stop(broker: 2, how: Kill), Start(broker: 2, disk: Wiped), Settle(),
        Run(command: "kafka-leader-election --election-type unclean --topic __transaction_state --partition 0"),
        Transaction(client: "a", does: Commit),"#;
    let read = r#"Run(command: "kafka-console-consumer --topic t --from-beginning --isolation-level read_committed")"#;
    let lines = client_lines(&format!("{begin} {read}"));
    let answer = "a is refused with INVALID_PRODUCER_ID_MAPPING: the coordinator does not know its transactional.id";
    assert!(lines.iter().any(|line| line == answer), "{lines:#?}");
    assert!(
        lines.iter().any(|line| line == "Processed a total of 0 messages"),
        "{lines:#?}"
    );
    let violated =
        "VIOLATED transaction-ends: producer 0 has an open transaction in t-0, and no coordinator will end it";
    assert_eq!(lines.last().map(String::as_str), Some(violated));

    let find = r#"Wait("960s"), Run(command: "kafka-transactions find-hanging --broker-id 1")"#;
    let abort = r#"Run(command: "kafka-transactions abort --topic t --partition 0 --start-offset 0")"#;
    let lines = client_lines(&format!("{begin} {find}, {abort}, {read}"));
    let hanging = lines.iter().find(|line| line.starts_with("t    \t0"));
    assert!(hanging.is_some(), "{lines:#?}");
    assert_eq!(lines[lines.len() - 2..], ["behind", "Processed a total of 1 messages"]);
}

#[test]
fn a_group_goes_on_where_its_killed_member_had_committed() {
    let lines = client_lines(
        r#"Consume(consumer: "a", group: "g", topics: ["t"], reset: Earliest), ProduceBatch(topic: "t", value: "m", records: 3),
        Settle(), ChangeConsumer(consumer: "a", change: Kill), ProduceBatch(topic: "t", value: "n", records: 2),
        Consume(consumer: "b", group: "g", topics: ["t"], reset: Earliest), Settle()"#,
    );
    let read: Vec<&String> = lines.iter().filter(|line| line.contains(": reads ")).collect();
    assert_eq!(
        read,
        [
            "consumer a: reads 3 records of t-0",
            "consumer b: reads 2 records of t-0"
        ]
    );
}
