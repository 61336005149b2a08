//! Cases about consumer groups, their offsets, and transactions.

use sim_formats::build::names;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::Scenario;

use super::{events, line, play_to_end, violated};

const C1: &str = r#"Consume(consumer: "c1", group: "g", topics: ["t"], reset: Earliest)"#;
const C2: &str = r#"Consume(consumer: "c2", group: "g", topics: ["t"], reset: Earliest)"#;
const C3: &str = r#"Consume(consumer: "c3", group: "g", topics: ["t"], reset: Earliest)"#;
const INIT: &str = r#"Transaction(client: "p", does: Init(id: "x"))"#;
const COMMIT: &str = r#"Transaction(client: "p", does: Commit)"#;
const ABORT: &str = r#"Transaction(client: "p", does: Abort)"#;
const DESCRIBE: &str = "kafka-consumer-groups --describe --group g";

/// Returns a scenario with one broker, and with one partition in each topic of a coordinator.
pub(super) fn one_broker(preset: &str, topics: &[(&str, u32)], settings: &str, script: &str) -> Scenario {
    let control = if preset.starts_with("zk") {
        "ZooKeeper(ensemble: 1)"
    } else {
        "Kraft(controllers: [101])"
    };
    let topic = |(name, count): &(&str, u32)| format!(r#"(name: "{name}", partitions: {count}, replication: 1),"#);
    let topics: String = topics.iter().map(topic).collect();
    let text = format!(
        r#"(name: "case", preset: "{preset}", control: {control}, brokers: [1], topics: [{topics}], script: [{script}], settings: {{
            "offsets.topic.replication.factor": 1, "offsets.topic.num.partitions": 1, "transaction.state.log.min.isr": 1,
            "transaction.state.log.replication.factor": 1, "transaction.state.log.num.partitions": 1, {settings}}})"#
    );
    let loaded = load("case.ron", text.as_bytes(), &names()).map_err(|problems| problems[0].to_string());
    loaded.expect("the case is valid").scenario
}

/// The event lines of a run without a violation.
struct Lines(String);

fn run_with(preset: &str, settings: &str, script: &[&str]) -> Lines {
    let played = play_to_end(
        &one_broker(preset, &[("t", 2), ("u", 1)], settings, &script.join(",")),
        0,
    );
    let lines = events(&played);
    assert_eq!(violated(&played), None, "{lines}");
    Lines(lines)
}

fn run(preset: &str, script: &[&str]) -> Lines {
    run_with(preset, "", script)
}

impl Lines {
    /// Returns the whole seconds of the first line with this text.
    #[track_caller]
    fn second(&self, text: &str) -> u64 {
        let time = line(&self.0, text).and_then(|line| line.split_whitespace().nth(1)?.split('.').next()?.parse().ok());
        time.unwrap_or_else(|| panic!("no line has `{text}`:\n{}", self.0))
    }

    /// Returns the rows of the last table with this column, each with single spaces.
    #[track_caller]
    fn rows(&self, column: &str, first: &str) -> Vec<String> {
        let table = self
            .0
            .rsplit_once(column)
            .unwrap_or_else(|| panic!("no `{column}`:\n{}", self.0))
            .1;
        let rows = table
            .lines()
            .map(|line| line.split_whitespace().skip(2).collect::<Vec<_>>());
        rows.filter(|words| words.first() == Some(&first))
            .map(|words| words.join(" "))
            .collect()
    }
}

fn wait(time: &str) -> String {
    format!(r#"Wait("{time}")"#)
}

fn change(consumer: &str, change: &str) -> String {
    format!(r#"ChangeConsumer(consumer: "{consumer}", change: {change})"#)
}

fn produce(topic: &str, partition: u32) -> String {
    format!(r#"ProduceBatch(topic: "{topic}", partition: {partition}, value: "v")"#)
}

fn write(value: &str) -> String {
    format!(r#"Transaction(client: "p", does: Write(topic: "t", value: "{value}"))"#)
}

fn tool(command: &str) -> String {
    format!(r#"Run(command: "{command}")"#)
}

/// Returns the event that starts a consumer with other settings.
fn with(consumer: &str, settings: &str) -> String {
    consumer.replace("reset: Earliest", settings)
}

#[test]
fn eager_members_read_nothing_while_a_rebalance_waits_for_a_silent_member() {
    let state = tool(&format!("{DESCRIBE} --state"));
    let script = |assignor: &str| {
        let [c1, c2, c3] = [C1, C2, C3].map(|one| with(one, &format!(r#"reset: Earliest, assignor: "{assignor}""#)));
        let (ten, pause) = (wait("10s"), change("c2", "Pause"));
        run(
            "kraft-4.4",
            &[
                &c1,
                &c2,
                &ten,
                &pause,
                &c3,
                &ten,
                &produce("t", 0),
                &state,
                &wait("60s"),
            ],
        )
    };
    let eager = script("range");
    assert!((52..=55).contains(&eager.second("c1: reads 1 record")));
    assert!(eager.rows("STRATEGY", "g")[0].ends_with("(1) - PreparingRebalance 3"));
    assert_eq!(script("cooperative-sticky").second("c1: reads 1 record"), 20);
}

#[test]
fn members_that_join_during_the_initial_delay_share_one_rebalance() {
    let lines = run(
        "kraft-3.9",
        &[C1, &wait("2s"), C2, &wait("3s"), C3, &wait("20s"), &tool(DESCRIBE)],
    );
    assert_eq!(lines.second("generation 1: c1 t-0; c2 t-1; c3 nothing"), 9);
    assert_eq!(
        lines.rows("CLIENT-ID", "g").len(),
        2,
        "a member without partitions has no row"
    );
}

#[test]
fn a_group_that_was_empty_waits_for_members_again() {
    let lines = run(
        "kraft-4.4",
        &[C1, &wait("20s"), &change("c1", "Close"), &wait("3s"), C2, &wait("9s")],
    );
    assert_eq!(lines.second("generation 3: c2"), 26);
}

#[test]
fn only_the_consumer_protocol_finds_new_partitions_before_the_metadata_expires() {
    let script = |settings| {
        let grow = r#"AddPartitions(topic: "t", partitions: 3)"#;
        run(
            "kraft-4.4",
            &[
                &with(C1, settings),
                &wait("21s"),
                grow,
                &wait("60s"),
                &produce("t", 2),
                &wait("400s"),
            ],
        )
    };
    assert_eq!(
        script("reset: Latest").second("has no offset for t-2, and skips the records before 1"),
        300
    );
    assert_eq!(script("protocol: Consumer").second("c1: reads 1 record of t-2"), 81);
}

#[test]
fn a_consumer_ends_with_the_error_of_its_settings() {
    for (settings, error) in [
        (r#"session: "2s""#, "INVALID_SESSION_TIMEOUT"),
        (r#"assignor: "cooperative-sticky""#, "INCONSISTENT_GROUP_PROTOCOL"),
    ] {
        let lines = run(
            "kraft-4.4",
            &[
                &with(C1, r#"assignor: "range""#),
                &wait("9s"),
                &with(C2, settings),
                &wait("9s"),
            ],
        );
        assert_eq!(lines.second(&format!("c2: ends with {error}")), 9);
    }
    let lines = run("kraft-4.4", &[&with(C1, "reset: None"), &wait("9s")]);
    assert_eq!(lines.second("c1: ends with NoOffsetForPartitionException"), 3);
}

#[test]
fn a_member_with_a_list_of_assignors_joins_a_group_that_has_one_of_them() {
    let both = with(C2, r#"assignor: "cooperative-sticky,range""#);
    let lines = run("kraft-4.4", &[C1, &wait("7s"), &both, &wait("9s")]);
    assert_eq!(lines.second("generation 2: c1 t-0; c2 t-1"), 9);
}

#[test]
fn the_default_session_is_that_of_the_release() {
    for (preset, session) in [("zk-0.10", 10), ("zk-2.5", 10), ("kraft-3.3", 45)] {
        let lines = run(preset, &[C1, C2, &wait("30s"), &change("c1", "Kill"), &wait("60s")]);
        let after = lines.second("generation 2: c2 t-0,t-1") - 30;
        assert!(after.abs_diff(session) <= 3, "{preset}: {after} s");
    }
}

#[test]
fn a_release_refuses_features_that_came_later() {
    let lines = run("zk-0.8.1", &[C1, INIT]);
    lines.second("a group with a coordinator needs Kafka 0.9");
    lines.second("a transaction needs Kafka 0.11");
    run("zk-2.3", &[&with(C1, r#"assignor: "cooperative-sticky""#)]).second("needs Kafka 2.4");
}

#[test]
fn a_member_with_the_consumer_protocol_converts_its_group() {
    let (new, members) = (
        with(C2, "protocol: Consumer"),
        tool(&format!("{DESCRIBE} --members --verbose")),
    );
    let rows = run("kraft-4.4", &[C1, &wait("9s"), &new, &wait("20s"), &members]).rows("UPGRADED", "g");
    let ends: Vec<&str> = rows
        .iter()
        .filter_map(|row| row.split_once("127.0.0.1 "))
        .map(|(_, end)| end)
        .collect();
    assert_eq!(ends, ["c2 1 2 t:1 2 t:1 true", "c1 1 2 t:0 2 t:0 false"]);
}

#[test]
fn the_first_epoch_of_a_consumer_group_is_that_of_the_release() {
    for (preset, epoch) in [("kraft-4.2", 1), ("kraft-4.3", 2)] {
        let lines = run(preset, &[&with(C1, "protocol: Consumer"), &wait("1s")]);
        assert_eq!(lines.second(&format!("generation {epoch}: c1 t-0,t-1")), 0);
    }
}

#[test]
fn offsets_expire_with_the_first_check_after_their_retention() {
    let (hour, close) = (r#""offsets.retention.minutes": 60"#, change("c1", "Close"));
    let other = C2.replace(r#"["t"]"#, r#"["u"]"#);
    let changed = run_with(
        "kraft-4.4",
        hour,
        &[C1, &wait("20s"), &close, &other, &wait("2h"), &tool(DESCRIBE)],
    );
    // The checks come every ten minutes since the start of the broker.
    assert!((3_620..=4_200).contains(&changed.second("some of its offsets have expired")));
    assert_eq!(changed.rows("CLIENT-ID", "g").len(), 1);
    let reset = tool("kafka-consumer-groups --group g --topic t --reset-offsets --to-earliest --execute");
    let simple = run_with("kraft-4.4", hour, &[&reset, &wait("2h")]);
    assert!((3_600..=4_200).contains(&simple.second("g: its offsets have expired")));
    let brief = run("kraft-4.4", &[C1, &wait("1s"), &close, &wait("1h")]);
    assert!(brief.second("g: deleted, because it has no members and no offsets") <= 600);
    let old = run("zk-1.1", &[C1, &wait("20s"), &close, &wait("25h")]);
    assert!((86_400..=87_020).contains(&old.second("g: its offsets have expired")));
}

#[test]
fn an_idle_member_keeps_its_offsets_fresh_until_it_is_killed() {
    let script = [
        &with(C1, "protocol: Consumer"),
        &wait("2h"),
        &change("c1", "Kill"),
        &wait("2h"),
    ];
    let lines = run_with(
        "kraft-4.4",
        r#""offsets.retention.minutes": 60"#,
        &script.map(String::as_str),
    );
    assert!((10_800..=11_400).contains(&lines.second("g: its offsets have expired")));
}

#[test]
fn each_transaction_has_its_own_epoch_from_4_0_on() {
    let script = [INIT, &write("a"), COMMIT, &write("b"), COMMIT];
    let producers = tool("kafka-transactions describe-producers --topic t --partition 0");
    for (preset, expected) in [("kraft-3.9", "0 0 0 1 "), ("kraft-4.0", "0 2 0 -1 ")] {
        let rows = run(preset, &[&script[..], &[&producers]].concat()).rows("LastSequence", "0");
        assert!(rows[0].starts_with(expected), "{preset}: {rows:?}");
    }
}

#[test]
fn a_producer_continues_after_a_timeout_from_4_0_1_on() {
    let script = [
        INIT,
        &write("a"),
        &wait("100s"),
        &write("b"),
        ABORT,
        &write("c"),
        COMMIT,
    ];
    for (preset, continues) in [("kraft-3.9", false), ("kraft-4.0", true), ("kraft-4.1", true)] {
        let lines = run(preset, &script);
        assert_eq!(lines.second("p is refused with INVALID_PRODUCER_EPOCH"), 100);
        assert_eq!(lines.0.contains("x: CompleteCommit"), continues, "{}", lines.0);
        assert_eq!(lines.0.contains("p is fenced"), !continues);
    }

    // KAFKA-19367
    let mut first_release = one_broker("kraft-4.0", &[("t", 2)], "", &script.join(","));
    let unfixed = ConfigValue::Text("off".to_owned());
    first_release.switches.insert("fence_bumps_once".to_owned(), unfixed);
    assert!(events(&play_to_end(&first_release, 0)).contains("p is fenced"));
}

#[test]
fn the_coordinator_limits_the_timeout_and_the_life_of_a_transactional_id() {
    let long = INIT.replace(r#""x""#, r#""x", timeout: "20min""#);
    run("kraft-4.4", &[&long]).second("INVALID_TRANSACTION_TIMEOUT");
    let hour = r#""transactional.id.expiration.ms": 3000000"#;
    let lines = run_with(
        "kraft-4.4",
        hour,
        &[INIT, &write("a"), COMMIT, &wait("2h"), &write("b")],
    );
    assert_eq!(lines.second("transactional.id=x: expired"), 3_600);
    assert_eq!(lines.second("INVALID_PRODUCER_ID_MAPPING"), 7_200);
}

#[test]
fn deleted_records_of_a_transaction_break_no_promise() {
    run(
        "kraft-4.4",
        &[INIT, &write("a"), COMMIT, r#"DeleteRecords(topic: "t")"#, "Settle()"],
    );
}

#[test]
fn the_retention_of_brokers_may_be_given_in_minutes_or_hours() {
    for (settings, hours) in [
        (r#""log.retention.hours": 2"#, 2),
        (r#""log.retention.hours": 2, "log.retention.minutes": 60"#, 1),
    ] {
        let lines = run_with("kraft-4.4", settings, &[&produce("t", 0), &wait("3h")]);
        assert_eq!(lines.second("retention deletes old segments") / 3_600, hours);
    }
}

#[test]
fn the_checks_of_the_retention_count_from_the_start_of_a_process() {
    let restart = r#"Wait("100s"), Stop(broker: 1, how: Clean), Start(broker: 1)"#;
    let deleted = |between: &str| {
        let script = [&produce("t", 0), between, &wait("10min")];
        run_with("kraft-4.4", r#""log.retention.minutes": 1"#, &script).second("retention deletes old segments")
    };
    assert_eq!(deleted(&wait("100s")), 330);
    assert!((140..150).contains(&deleted(restart)));
}
