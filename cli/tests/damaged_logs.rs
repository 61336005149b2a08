//! Tests what consumers and tools make of a replica with damaged files.

use models::terms::Event;
use models::terms::disks::{Damage, DirectoryChange, DirectoryIndex, DiskEvent, FileFault, Position, TextFault};
use models::terms::ids::{BrokerId, Offset, Partition};
use sim_cluster::{Cluster, Entry};
use sim_formats::build::names;
use sim_formats::scenario::load::load;

const SCENARIO: &str = r#"(name: "damage", control: Kraft(controllers: [100]), preset: "kraft-3.9", brokers: [1, 2],
    settings: {"offsets.topic.num.partitions": 1, "offsets.topic.replication.factor": 1},
    topics: [(name: "t", partitions: 1, replication: 2, config: {"segment.bytes": 220})])"#;

/// Returns a cluster whose topic has the records `m0` to `m8`, three to a segment, and these faults on its leader.
fn cluster(faults: &[FileFault]) -> Cluster<'static> {
    let scenario = load("damage.ron", SCENARIO.as_bytes(), &names()).unwrap().scenario;
    let mut cluster = Cluster::owning(scenario, 0).unwrap();
    for number in 0..9 {
        cluster.produce("t", 0, &format!("m{number}")).unwrap();
    }
    cluster.settle();
    for fault in faults {
        assert!(cluster.inject(Event::Disk(BrokerId(1), DiskEvent::Replica(Partition(0), *fault))));
    }
    cluster
}

fn damage(offset: u32, damage: Damage) -> FileFault {
    FileFault::Damage(Position::At(Offset(offset)), damage)
}

#[track_caller]
fn check(cluster: &mut Cluster<'_>, command: &str, expected: &str) {
    let output = cluster.submit(command).unwrap().unwrap();
    let text = [output.stdout, output.stderr].concat().join(" ");
    assert!(text.contains(expected), "{command}: {text}");
}

#[test]
fn a_java_consumer_stops_at_a_damaged_body_and_librdkafka_delivers_it() {
    let cluster = &mut cluster(&[damage(4, Damage::Body)]);
    let error = "m2 m3 ERROR Error processing message, terminating consumer process: \
                 org.apache.kafka.common.KafkaException: Record batch for partition t-0 at offset 4 is invalid";
    check(cluster, "kafka-console-consumer --topic t --from-beginning", error);
    check(
        cluster,
        "kafka-console-consumer --topic t --from-beginning --group g --timeout-ms 20000",
        error,
    );
    check(
        cluster,
        "kafka-console-consumer --topic t --partition 0 --offset 5",
        "m5 m6 m7 m8 Processed",
    );
    check(cluster, "kcat -C -t t -e", "m3 m\u{fffd} m5 m6 m7 m8");
    check(
        cluster,
        "kafka-dump-log --files kafka-1/t-0/00000000000000000003.log",
        "isvalid: false",
    );
}

#[test]
fn a_zeroed_header_stops_each_reader() {
    let cluster = &mut cluster(&[damage(4, Damage::Header)]);
    check(
        cluster,
        "kafka-console-consumer --topic t --from-beginning",
        "Record size 0 is less than",
    );
    check(cluster, "kcat -C -t t -e", "m3 % ERROR");
    check(
        cluster,
        "kafka-dump-log --files kafka-1/t-0/00000000000000000003.log",
        "Found record size 0",
    );
}

#[test]
fn a_consumer_skips_all_records_behind_a_raised_offset() {
    let cluster = &mut cluster(&[damage(4, Damage::Offset)]);
    check(
        cluster,
        "kafka-console-consumer --topic t --from-beginning",
        "m3 m4 Processed",
    );
    check(
        cluster,
        "kafka-console-consumer --topic t --from-beginning --group g --max-messages 6",
        "m4 m0",
    );
}

#[test]
fn consumers_skip_a_removed_segment() {
    let cluster = &mut cluster(&[FileFault::RemoveSegment(Position::Middle)]);
    check(cluster, "ls kafka-1/t-0", "00.timeindex 00000000000000000006.index");
    for verb in ["stop kafka2", "stop kafka1", "start kafka1"] {
        cluster.submit(&format!("docker {verb}")).unwrap();
        cluster.settle();
    }
    check(cluster, "kafka-console-consumer --topic t --from-beginning", "m2 m6");
    check(
        cluster,
        "kafka-console-consumer --topic t --from-beginning --group g --timeout-ms 20000",
        "m2 m6",
    );
}

#[test]
fn a_folder_without_its_topic_id_is_listed_as_stray() {
    let cluster = &mut cluster(&[FileFault::TopicIdFile(TextFault::Removed)]);
    for verb in ["stop", "start"] {
        cluster.submit(&format!("docker {verb} kafka1")).unwrap();
        cluster.settle();
    }
    let stray = format!("t-0{}", sim_cluster::FolderKind::Stray.suffix());
    check(cluster, "ls kafka-1", &stray);
    check(cluster, &format!("ls kafka-1/{stray}"), "00000000000000000006.log");
}

#[test]
fn the_journal_says_that_a_broker_halts_on_a_full_disk() {
    let mut cluster = cluster(&[]);
    cluster.inject(Event::Disk(
        BrokerId(2),
        DiskEvent::Directory(DirectoryIndex(0), DirectoryChange::Fill),
    ));
    cluster.settle();
    let is_halt = |entry: &Entry| matches!(entry, Entry::Line { text, .. } if text.starts_with("broker 2 halts"));
    assert!(cluster.entries().iter().any(is_halt));
}
