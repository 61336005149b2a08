//! Cases about producers with the rules of a library: requests, retries, timeouts and the partitioner.

use std::ops::ControlFlow;

use checker::cluster::{interned, search};
use sim_cluster::Cluster;
use sim_core::Span;
use sim_formats::build::{build, names};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::{Client, Scenario};
use sim_search::engine::{BfsOptions, SearchVerdict};

use super::coordinators::one_broker;
use super::{events, line, play_to_end, scenario, violated};

const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
const IN_TURN: &str = r#""partitioner.class": "org.apache.kafka.clients.producer.RoundRobinPartitioner""#;

/// Returns the event lines of a producer whose partitions are both led by broker 1. Broker 3 follows `t-1`.
fn played(producer: &str, script: &str) -> String {
    events(&play_to_end(&with_producer(producer, script), 0))
}

fn with_producer(producer: &str, script: &str) -> Scenario {
    let text = format!(
        r#"(name: "case", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
            topics: [(name: "t", assignment: [[1, 2], [1, 3]])],
            clients: [KafkaProducer(id: "p", topic: "t", {producer})], script: [{script}])"#
    );
    let loaded = load("case.ron", text.as_bytes(), &names()).map_err(|problems| problems[0].to_string());
    loaded.expect("the case is valid").scenario
}

/// Returns the time of the first line with this text, as it is printed.
#[track_caller]
fn time<'e>(events: &'e str, text: &str) -> &'e str {
    let found = line(events, text).unwrap_or_else(|| panic!("no `{text}` in\n{events}"));
    let mut words = found.split_whitespace();
    words.find(|word| word.contains('.')).expect("a line has a time")
}

#[track_caller]
fn run(cluster: &mut Cluster<'_>, command: &str) {
    let output = cluster.submit(command).expect("it is modelled");
    assert_eq!(output.expect("the broker responds").stderr, Vec::<String>::new());
}

/// Returns the number of records in each of the four partitions of `t`.
fn spread(cluster: &Cluster<'_>) -> [usize; 4] {
    let records = cluster.consume("t");
    [0, 1, 2, 3].map(|number| records.iter().filter(|(name, ..)| name.partition.0 == number).count())
}

fn holds(scenario: &Scenario) -> bool {
    let built = build(scenario, None).expect("it is small");
    let space = interned(&built.config, &built.properties, &built.step_properties);
    let report = search(&BfsOptions::default(), &space, &mut |_| ControlFlow::Continue(()));
    report.expect("no files are needed").verdict == SearchVerdict::Holds
}

#[test]
fn retries_reorder_records_unless_one_request_is_in_flight_or_the_producer_is_idempotent() {
    let with = |name: &str, value: ConfigValue| {
        let mut scenario = scenario("../../worlds/reordering");
        if let Client::KafkaProducer { properties, .. } = &mut scenario.clients[0] {
            properties.insert(name.to_owned(), value);
        }
        scenario
    };
    assert!(!holds(&with(IN_FLIGHT, 2.into())));
    assert!(holds(&with(IN_FLIGHT, 1.into())));
    assert!(holds(&with("enable.idempotence", true.into())));
}

#[test]
fn a_slow_partition_delays_the_other_one_of_its_request() {
    let producer = format!("records: 2, burst: 2, properties: {{{IN_TURN}}}");
    let events = played(&producer, r#"Pause(broker: 3), Wait("3s"), Resume(broker: 3)"#);
    let (first, second) = ("m1 acknowledged at t-0 offset 0", "m2 acknowledged at t-1 offset 0");
    assert_eq!(time(&events, first), time(&events, second), "{events}");
    assert!(time(&events, first).starts_with("3."), "{events}");
}

#[test]
fn a_lost_response_stores_all_batches_of_its_request_again_without_idempotence() {
    for (is_idempotent, offset) in [(false, 1), (true, 0)] {
        let properties = format!(r#"{IN_TURN}, "enable.idempotence": {is_idempotent}"#);
        let script = r#"Pause(broker: 3), Wait("1s"), Stop(broker: 1, how: Kill), Resume(broker: 3)"#;
        let events = played(&format!("records: 2, burst: 2, properties: {{{properties}}}"), script);
        let text = format!("m1 acknowledged at t-0 offset {offset}");
        assert!(line(&events, &text).is_some(), "{events}");
    }
}

#[test]
fn a_batch_expires_while_its_request_is_in_flight() {
    let producer = r#"records: 1, partition: 1, properties: {"delivery.timeout.ms": 2000}"#;
    let events = played(producer, r#"Pause(broker: 3), Wait("3s"), Resume(broker: 3)"#);
    assert!(
        time(&events, "m1 given up (delivery timeout)").starts_with("2."),
        "{events}"
    );
    assert_eq!(line(&events, "m1 acknowledged"), None, "{events}");
}

/// KAFKA-14397. The retry of m1 is behind m2 at its delivery timeout of 1.25 s, and the request of m2 times out at 1.3 s.
#[test]
fn a_retry_behind_a_younger_batch_misses_its_deadline_and_renumbers_that_batch() {
    let twice = Some("no-duplicate-idempotent");
    for (idempotent, rule, given_up, violation) in [
        (true, "renumbers", "1.300s", twice),
        (true, "expires", "1.300s", None),
        (true, "never", "1.250s", None),
        (false, "renumbers", "1.250s", None),
    ] {
        let timeouts = r#""request.timeout.ms": 1000, "delivery.timeout.ms": 1250, "retry.backoff.ms": 10"#;
        // A backoff that cannot grow has no jitter.
        let timeouts = format!(r#"{timeouts}, "retry.backoff.max.ms": 10"#);
        let properties = format!(r#"{timeouts}, "linger.ms": 0, "enable.idempotence": {idempotent}"#);
        let producer = format!("records: 2, partition: 1, properties: {{{properties}}}");
        let mut scenario = with_producer(&producer, r#"Cut(between: (1, 3)), Wait("1600ms"), Heal()"#);
        scenario
            .switches
            .insert("missed_deadline".to_owned(), ConfigValue::Text(rule.to_owned()));
        let played = play_to_end(&scenario, 0);
        let events = events(&played);
        assert_eq!(
            (time(&events, "m1 given up"), violated(&played)),
            (given_up, violation),
            "{events}"
        );
    }
}

#[test]
fn an_overdue_batch_expires_when_the_younger_one_has_its_result() {
    let properties =
        r#""request.timeout.ms": 1000, "delivery.timeout.ms": 1250, "retry.backoff.ms": 10, "linger.ms": 0"#;
    let producer = format!("records: 2, partition: 1, properties: {{{properties}}}");
    let events = played(&producer, r#"Pause(broker: 3), Wait("1270ms"), Resume(broker: 3)"#);
    // The response to m2 comes first, and the producer then notices the timeout of m1.
    assert_eq!(
        time(&events, "m1 given up (delivery timeout"),
        time(&events, "m2 acknowledged"),
        "{events}"
    );
}

#[test]
fn records_without_a_key_spread_by_the_seed_in_runs_of_batches() {
    let values = (0..400).map(|number| format!(" {number:03}")).collect::<String>();
    let of = |seed| {
        let mut cluster = Cluster::owning(one_broker("kraft-4.4", &[("t", 4)], "", ""), seed).expect("it is small");
        run(&mut cluster, &format!(".produce t --with batch.size=161{values}"));
        spread(&cluster)
    };
    // A batch has 61 bytes and ten records of 10 bytes.
    assert_eq!(of(0), [100; 4]);
    assert_ne!(of(1), of(2));
    assert!(of(1).iter().all(|count| count % 10 == 0 && *count > 0), "{:?}", of(1));
}

#[test]
fn a_batch_that_is_not_full_waits_for_its_linger() {
    let mut cluster = Cluster::owning(one_broker("kraft-4.4", &[("t", 4)], "", ""), 0).expect("it is small");
    let begin = cluster.now();
    run(&mut cluster, ".produce t-0 --with linger.ms=700 --batches-of 2 a b");
    assert!(cluster.now() < begin + Span::from_ms(100));
    run(&mut cluster, ".produce t-0 --with linger.ms=700 --batches-of 2 c");
    assert!(cluster.now() > begin + Span::from_ms(700));
}

#[test]
fn a_producer_finds_new_partitions_when_its_metadata_expires() {
    let mut cluster = Cluster::owning(one_broker("kraft-4.4", &[("t", 1)], "", ""), 0).expect("it is small");
    let produce = ".produce t --client p --with metadata.max.age.ms=20000 --with batch.size=0 a b c d";
    run(&mut cluster, produce);
    run(
        &mut cluster,
        "kafka-topics --bootstrap-server localhost:9092 --alter --topic t --partitions 4",
    );
    run(&mut cluster, produce);
    assert_eq!(spread(&cluster), [8, 0, 0, 0]);
    cluster.wait(Span::from_s(20));
    run(&mut cluster, produce);
    assert_eq!(spread(&cluster), [9, 1, 1, 1]);
}
