//! Cases about acknowledged records that are gone, and about outages after a fault.

use expect_test::{Expect, expect};
use sim_cluster::losses::Loss;
use sim_cluster::play::Played;
use sim_formats::build::names;
use sim_formats::scenario::load::load;

use super::play_to_end;

/// Plays a script on three brokers with the topic `t`. `config` has the settings of the topic.
fn play(config: &str, script: &str) -> Played {
    let text = format!(
        "(name: \"losses\", preset: \"kraft-4.4\", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
          topics: [(name: \"t\", assignment: [[1, 2, 3]], config: {{{config}}})],
          script: [{script}, Settle()])"
    );
    let loaded = load("losses.ron", text.as_bytes(), &names()).map_err(|problems| problems[0].to_string());
    play_to_end(&loaded.expect("the case is valid").scenario, 0)
}

/// Checks the sentences about missing records at the end of a script.
#[track_caller]
fn check(config: &str, script: &str, expected: Expect) {
    let played = play(config, script);
    let lines: Vec<String> = played.losses.iter().flat_map(Loss::sentences).collect();
    expected.assert_eq(&lines.join("\n"));
}

/// The loss of a broker that all replicas follow afterwards.
const FAIL_OVER: &str = r#"Stop(broker: 1, how: Kill), Settle(), Start(broker: 1)"#;

#[test]
fn a_record_with_acks_1_is_gone_with_its_leader() {
    check(
        "",
        r#"Pause(broker: 2), Pause(broker: 3), Produce(topic: "t", partition: 0, value: "a", acks: One),
           Stop(broker: 1, how: Kill), Resume(broker: 2), Resume(broker: 3), Settle(), Start(broker: 1)"#,
        expect![[r#"
            1 acknowledged record is gone: a (t-0, offset 0)
            Kafka does not promise to keep such records: the producer used acks=1, and the leader failed before a follower had a copy; broker 1 had a copy, but was down at the election, and truncated it to match the log of leader 2"#]],
    );
}

#[test]
fn an_unclean_election_loses_what_the_new_leader_does_not_have() {
    check(
        r#""unclean.leader.election.enable": true"#,
        r#"Produce(topic: "t", partition: 0, value: "a"), Stop(broker: 2, how: Clean), Settle(),
           Stop(broker: 3, how: Clean), Settle(), Produce(topic: "t", partition: 0, value: "b"),
           Stop(broker: 1, how: Kill), Settle(), Start(broker: 2), Wait("60s"), Start(broker: 1)"#,
        expect![[r#"
            1 acknowledged record is gone: b (t-0, offset 1)
            Kafka does not promise to keep such records: the election of broker 2 was unclean; broker 1 had a copy, but was down at the election, and truncated it to match the log of leader 2"#]],
    );
}

#[test]
fn records_on_empty_disks_are_gone() {
    check(
        "",
        r#"ProduceBatch(topic: "t", value: "a", records: 12), Stop(broker: 3, how: Clean), Stop(broker: 2, how: Clean),
           Stop(broker: 1, how: Clean), Start(broker: 1, disk: Wiped), Start(broker: 2, disk: Wiped),
           Start(broker: 3, disk: Wiped)"#,
        expect![[r#"
            12 acknowledged records are gone: a1, a2, a3, a4, a5, a6, a7, a8, a9, a10, ... (t-0, offsets 0 to 11)
            Kafka does not promise to keep such records: brokers 1, 2 and 3 got an empty disk (1 copy was promised, and 1 was destroyed)"#]],
    );
}

#[test]
fn records_that_new_ones_replaced_are_gone() {
    check(
        r#""min.insync.replicas": 2"#,
        r#"Produce(topic: "t", partition: 0, value: "a"), Produce(topic: "t", partition: 0, value: "b"), PowerAll(),
           Start(broker: 1), Start(broker: 2), Start(broker: 3), Settle(),
           Produce(topic: "t", partition: 0, value: "c")"#,
        expect![[r#"
            2 acknowledged records are gone: a, b (t-0, offsets 0 to 1)
            Kafka does not promise to keep such records: broker 2 lost unflushed records in a power loss (2 of the 2 promised copies were on brokers with an unclean shutdown, so the last known leader, broker 2, was elected without it); brokers 1 and 3 had a copy, but were not eligible after their unclean shutdown, and truncated it to match the log of leader 2"#]],
    );
}

#[test]
fn the_last_replica_in_sync_after_a_planned_stop_is_named() {
    let script = r#"ProduceBatch(topic: "t", value: "paid", records: 3), Stop(broker: 2, how: Kill, at: "5s"),
           Stop(broker: 3, how: Clean, at: "22s"), Stop(broker: 1, how: PowerLoss, at: "38s"),
           Start(broker: 1, at: "46s"), Start(broker: 3, at: "52s"), Start(broker: 2, at: "58s")"#;
    check(
        r#""min.insync.replicas": 1"#,
        script,
        expect![[r#"
            3 acknowledged records are gone: paid1, paid2, paid3 (t-0, offsets 0 to 2)
            Kafka does not promise to keep such records: broker 1 was the only replica in sync, and lost unflushed records in a power loss (1 copy was promised, and 1 was destroyed); broker 2 had a copy, but was down at the election, and truncated it to match the log of leader 1; broker 3 had a copy, but had left the ISR, and truncated it to match the log of leader 1"#]],
    );
    check(r#""min.insync.replicas": 2"#, script, expect![""]);
}

#[test]
fn records_on_a_broker_that_is_down_are_not_gone() {
    check(
        "",
        r#"Produce(topic: "t", partition: 0, value: "a"), Settle(), Stop(broker: 2, how: Clean), Settle(),
           Stop(broker: 3, how: Clean), Settle(), Stop(broker: 1, how: Clean)"#,
        expect![[r#"
            1 acknowledged record cannot be read now: a (t-0, offset 0)
            no replica leads, but brokers 1, 2 and 3 have a copy"#]],
    );
}

#[test]
fn deleted_records_are_not_lost() {
    let retention = r#"Produce(topic: "t", partition: 0, value: "a"), Wait("2s"),
                       Produce(topic: "t", partition: 0, value: "b"), Wait("600s")"#;
    let compaction = r#"ProduceBatch(topic: "t", key: "k", value: "a"), Wait("2s"),
                        ProduceBatch(topic: "t", key: "k", value: "b"), Wait("600s")"#;
    let by_operator = r#"Produce(topic: "t", partition: 0, value: "a"), DeleteRecords(topic: "t", partition: 0)"#;
    for (config, script) in [
        (r#""retention.ms": 1000, "segment.ms": 1000"#, retention),
        (r#""cleanup.policy": "compact", "segment.ms": 1000"#, compaction),
        ("", by_operator),
    ] {
        check(config, &format!("{script}, {FAIL_OVER}"), expect![""]);
    }
    check(
        "",
        r#"Produce(topic: "t", partition: 0, value: "a"), DeleteTopic(topic: "t")"#,
        expect![""],
    );
}

#[test]
fn in_a_compacted_topic_only_the_newest_record_of_a_key_counts() {
    check(
        r#""cleanup.policy": "compact""#,
        r#"ProduceBatch(topic: "t", key: "k", value: "a"), ProduceBatch(topic: "t", key: "k", value: "b"),
           Stop(broker: 3, how: Clean), Stop(broker: 2, how: Clean), Stop(broker: 1, how: Clean),
           Start(broker: 1, disk: Wiped), Start(broker: 2, disk: Wiped), Start(broker: 3, disk: Wiped)"#,
        expect![[r#"
            1 acknowledged record is gone: b (t-0, offset 1)
            Kafka does not promise to keep such records: brokers 1, 2 and 3 got an empty disk (1 copy was promised, and 1 was destroyed)"#]],
    );
}

#[test]
fn records_of_an_aborted_transaction_are_not_lost() {
    check(
        "",
        r#"Transaction(client: "p", does: Init(id: "x")), Transaction(client: "p", does: Write(topic: "t", value: "a")),
           Transaction(client: "p", does: Abort), Transaction(client: "p", does: Write(topic: "t", value: "b")),
           Transaction(client: "p", does: Commit), Settle(),
           Stop(broker: 3, how: Clean), Stop(broker: 2, how: Clean), Stop(broker: 1, how: Clean),
           Start(broker: 1, disk: Wiped), Start(broker: 2, disk: Wiped), Start(broker: 3, disk: Wiped)"#,
        expect![[r#"
            1 acknowledged record is gone: b (t-0, offset 2)
            Kafka does not promise to keep such records: brokers 1, 2 and 3 got an empty disk (1 copy was promised, and 1 was destroyed)"#]],
    );
}

/// Checks the lines about outages at the end of a script.
#[track_caller]
fn check_outages(config: &str, script: &str, expected: Expect) {
    expected.assert_eq(&play(config, script).outages());
}

#[test]
fn an_outage_belongs_to_the_fault_before_it() {
    check_outages(
        r#""min.insync.replicas": 2"#,
        r#"Stop(broker: 3, how: Kill, at: "5s"), Stop(broker: 1, how: Kill, at: "30s"), Start(broker: 1, at: "60s"),
           Start(broker: 3)"#,
        expect![[r#"
            outages      5.000s  kill broker 3: t-0 stalled writes with acks=all for 8.5 s: broker 3 was down, but still in the ISR
                        30.000s  kill broker 1: t-0 had no leader for 10.2 s, and accepted no writes with acks=all for 36.6 s
            counts      timeouts, network latency, and the work of starts, shutdowns, elections and copies
        "#]],
    );
}

#[test]
fn a_clean_stop_of_a_follower_is_no_outage() {
    check_outages(
        "",
        r#"Stop(broker: 2, how: Clean)"#,
        expect![[r#"
        outages     none
    "#]],
    );
}
