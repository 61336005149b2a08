//! Cases about the defaults of client libraries by release, and about the clients of a search in a play.

use sim_cluster::Cluster;
use sim_core::Span;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Acks, Client};
use sim_tools::command::process::ProcessChange;
use sim_tools::ids::NodeId;

use super::coordinators::one_broker;
use super::{events, line, play_to_end, scenario, violated};

/// Returns a cluster with one broker, and with four partitions of `t`.
fn cluster(preset: &str) -> Cluster<'static> {
    Cluster::owning(one_broker(preset, &[("t", 4)], "", ""), 0).expect("it is small")
}

#[track_caller]
fn run(cluster: &mut Cluster<'_>, command: &str) -> Vec<String> {
    let output = cluster.submit(command).expect("it is modelled");
    output.expect("the broker responds").stdout
}

/// Returns the partition of each record, in the order of the values.
fn partitions(cluster: &Cluster<'_>) -> Vec<u32> {
    let mut records = cluster.consume("t");
    records.sort_by(|one, other| one.2.cmp(&other.2));
    records.iter().map(|(name, ..)| name.partition.0).collect()
}

#[test]
fn keys_go_to_the_partitions_that_librdkafka_2_16_chooses() {
    let of = |properties: &str| {
        let mut cluster = cluster("kraft-4.4");
        for user in 1..=8 {
            run(
                &mut cluster,
                &format!(".produce t --key user-{user} {properties} v{user}"),
            );
        }
        partitions(&cluster)
    };
    assert_eq!(of("--with library=librdkafka"), [0, 2, 0, 3, 1, 3, 1, 0]);
    assert_eq!(
        of("--with library=librdkafka --with partitioner=murmur2_random"),
        of("")
    );
}

#[test]
fn small_batches_without_keys_stay_in_one_partition_from_3_3_on() {
    for (preset, expected) in [("zk-2.3", [0, 1, 2]), ("zk-2.5", [0, 1, 2]), ("kraft-4.4", [0, 0, 0])] {
        let mut cluster = cluster(preset);
        run(&mut cluster, ".produce t --batches-of 1 a b c");
        assert_eq!(partitions(&cluster), expected, "{preset}");
    }
}

#[test]
fn a_default_member_accepts_the_second_assignor_of_its_library() {
    for (preset, library, other, is_accepted) in [
        ("kraft-4.4", "java", "cooperative-sticky", true),
        ("zk-2.5", "java", "cooperative-sticky", false),
        ("kraft-4.4", "java", "roundrobin", false),
        ("kraft-4.4", "librdkafka", "roundrobin", true),
    ] {
        let mut cluster = cluster(preset);
        run(&mut cluster, &format!(".join a t group.id=g library={library}"));
        cluster.settle();
        run(
            &mut cluster,
            &format!(".join b t group.id=g partition.assignment.strategy={other}"),
        );
        cluster.settle();
        assert_eq!(
            cluster.failure_of("b").is_none(),
            is_accepted,
            "{preset} {library} {other}"
        );
    }
}

#[test]
fn only_librdkafka_hides_open_transactions_and_ends_its_own_session() {
    for (library, reads, keeps) in [("java", 1, 4), ("librdkafka", 0, 0)] {
        let mut cluster = cluster("kraft-4.4");
        run(&mut cluster, ".transaction p init x");
        run(&mut cluster, ".transaction p write t-0 open");
        run(
            &mut cluster,
            &format!(".join a t group.id=g auto.offset.reset=earliest library={library}"),
        );
        cluster.settle();
        assert_eq!(cluster.received().len(), reads, "{library}");
        cluster.change(NodeId(1), ProcessChange::Kill);
        cluster.wait(Span::from_s(40));
        assert_eq!(cluster.partitions_of("a").len(), 4, "{library}");
        cluster.wait(Span::from_s(6));
        assert_eq!(cluster.partitions_of("a").len(), keeps, "{library}");
    }
}

#[test]
fn a_leader_forgets_a_producer_with_its_records_before_kip_360() {
    for (preset, is_forgotten) in [("zk-2.3", true), ("zk-2.5", false)] {
        let write = |value: &str| format!(r#"Produce(topic: "t", value: "{value}")"#);
        let script = [
            write("a"),
            write("b"),
            r#"DeleteRecords(topic: "t")"#.to_owned(),
            write("c"),
            write("d"),
        ];
        let mut scenario = one_broker(preset, &[("t", 1)], "", &script.join(","));
        for event in &mut scenario.script {
            if let Event::Produce { client, .. } = event {
                *client = Some("p".to_owned());
            }
        }
        scenario.clients.push(Client::Producer {
            id: "p".to_owned(),
            topic: "t".to_owned(),
            partition: None,
            acks: Acks::All,
            records: 0,
            idempotent: Some(true),
            retries: None,
            timeout: None,
            batch: None,
        });
        let lines = events(&play_to_end(&scenario, 0));
        assert_eq!(
            lines.matches("UNKNOWN_PRODUCER_ID").count(),
            usize::from(is_forgotten),
            "{lines}"
        );
        assert!(line(&lines, "c acknowledged at t-0 offset 2").is_some(), "{lines}");
    }
}

#[test]
fn the_clients_of_a_search_do_their_work_in_a_play() {
    for (name, result) in [
        ("transaction-failover", "COMMIT acknowledged at t-0 offset 1"),
        ("two-in-flight", "m2 acknowledged at t-0 offset 1"),
    ] {
        let played = play_to_end(&scenario(&format!("../../worlds/{name}")), 0);
        let lines = events(&played);
        assert_eq!(violated(&played), None, "{lines}");
        assert!(line(&lines, result).is_some(), "{lines}");
    }
}
