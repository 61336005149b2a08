//! Tests the commands that read tables and files of real clusters: `sim audit`, `sim whence` and `sim new scenario`.

use serde_json::Value;

use crate::folder::Folder;

const TABLE: &str = "\
Topic: critical-data\tTopicId: AAAAAAAAAAAAAAAAAAAAAQ\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2
\tTopic: critical-data\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: \tLastKnownElr: 
";

#[test]
fn an_audit_prints_the_fewest_faults_with_a_trace_each() {
    let folder = Folder::new();
    folder.write("table.txt", TABLE);
    let ran = folder.line("audit table.txt --release kraft-3.8 --format json");
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    let json: Value = serde_json::from_str(&ran.stdout).expect("it is one object");
    let answers = json["groups"][0]["answers"].as_array().expect("a group has answers");
    let faults = |at: usize| answers[at]["faults"].as_array().map_or(0, Vec::len);
    assert_eq!([0, 1, 2, 3].map(faults), [2, 3, 3, 3], "{}", ran.stdout);
    assert_eq!(answers[2]["hard"], 1, "{}", ran.stdout);
    for answer in answers {
        let trace = answer["trace"].as_str().expect("each answer has a trace");
        let replayed = folder.line(&format!("replay {trace}"));
        assert_eq!(replayed.code, 0, "{trace}\n{}", replayed.stderr);
    }
}

#[test]
fn an_audit_of_a_thousand_partitions_tries_each_condition_once() {
    let folder = Folder::new();
    let mut table = String::new();
    for number in 0..1_000 {
        let ids = [0, 1, 2].map(|place| (number + place) % 12 + 1);
        let isr = if number % 100 == 7 { &ids[..2] } else { &ids };
        let listed = |ids: &[i32]| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
        table.push_str(&format!(
            "  Topic: t  Partition: {number}  Leader: {}  Replicas: {}  Isr: {}\n",
            ids[0],
            listed(&ids),
            listed(isr)
        ));
    }
    folder.write("table.txt", table);
    let ran = folder.line("audit table.txt --release 4.4 --min-isr 2");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    assert_eq!(ran.stdout.matches("what fails").count(), 2, "{}", ran.stdout);
    assert!(ran.stdout.contains("12 brokers, 1,000 partitions"), "{}", ran.stdout);
}

#[test]
fn a_row_that_cannot_be_read_ends_each_command_with_its_line() {
    let folder = Folder::new();
    let damaged = format!("{TABLE}\tTopic: critical-data\tPartition: x\tLeader: 1\tReplicas: 1\tIsr: 1\n");
    folder.write("damaged.txt", &damaged);
    folder.write("whole.txt", TABLE);
    for line in [
        "audit damaged.txt",
        "plan restart damaged.txt",
        "plan recover damaged.txt",
        "whence damaged.txt whole.txt",
        "whence whole.txt damaged.txt",
        "new scenario mine --from damaged.txt",
        "run tour --show describe --expect-file damaged.txt",
        "describe tour --against damaged.txt",
    ] {
        let ran = folder.line(line);
        assert_eq!((ran.code, ran.stdout.as_str()), (4, ""), "{line}");
        assert!(ran.stderr.contains("damaged.txt:3:34"), "{line}: {}", ran.stderr);
        assert!(ran.stderr.contains("Partition: x"), "{line}: {}", ran.stderr);
    }
    let rows: String = (0..500).map(|number| format!("Partition: {number}\n")).collect();
    folder.write("rows.txt", format!("{TABLE}$\n{rows}"));
    let ran = folder.line("audit rows.txt --max-faults 1");
    assert!(ran.stderr.contains("480 more lines cannot be read"), "{}", ran.stderr);
    folder.write("empty.txt", "");
    let ran = folder.line("audit empty.txt");
    assert_eq!((ran.code, ran.stdout.as_str()), (4, ""));
    assert!(ran.stderr.contains("kafka-topics"), "{}", ran.stderr);
}

#[test]
fn other_tables_are_named_with_the_command_that_takes_them() {
    let folder = Folder::new();
    let group = "GROUP  TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST  CLIENT-ID\n";
    folder.write(
        "group.txt",
        format!("{group}shop  orders  0  2  4  2  c-1  /10.0.0.5  c\n"),
    );
    folder.write(
        "transactions.txt",
        "TransactionalId\tCoordinator\tProducerId\tTransactionState\nt-0\t2\t4001\tOngoing\n",
    );
    folder.write("list.txt", "__consumer_offsets\norders\npay.v2\n");
    folder.write("prose.txt", "Broker 2 was slow, and nobody knows why.\n");
    folder.write("small.txt", TABLE.to_lowercase());
    for (line, expected) in [
        ("audit group.txt", "`sim lag group.txt`"),
        ("plan restart group.txt", "`sim lag group.txt`"),
        ("plan recover group.txt", "`sim lag group.txt`"),
        ("whence group.txt group.txt", "`sim lag group.txt`"),
        ("audit transactions.txt", "`kafka-transactions`"),
        ("run transactions.txt", "`kafka-transactions`"),
        ("audit list.txt", "--describe"),
        ("audit prose.txt", "`Topic:`"),
        ("audit small.txt", "`Topic:` with a capital letter"),
    ] {
        let ran = folder.line(line);
        assert_eq!((ran.code, ran.stdout.as_str()), (4, ""), "{line}");
        assert!(ran.stderr.contains(expected), "{line}: {}", ran.stderr);
    }
}

#[test]
fn an_audit_joins_the_lines_of_a_narrow_terminal() {
    let folder = Folder::new();
    folder.write(
        "wrapped.txt",
        "Topic: orders   TopicId: hW8zHcFvQ1a3cQbHk1Yp0A PartitionCount: 1       Replicat\n\
         ionFactor: 3    Configs: min.insync.replicas=2\n\
        \x20       Topic: orders   Partition: 0    Leader: 1       Replicas: 1,2,3 Isr: 1,2\n\
         ,3      Elr:    LastKnownElr:\n",
    );
    let ran = folder.line("audit wrapped.txt --max-faults 1");
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    assert!(
        ran.stdout.contains("3 replicas, 3 in sync, min.insync.replicas=2"),
        "{}",
        ran.stdout
    );
}

#[test]
fn an_audit_accepts_a_removed_topic_id_and_names_assumed_settings() {
    let folder = Folder::new();
    folder.write("table.txt", TABLE.replace("AAAAAAAAAAAAAAAAAAAAAQ", "hidden"));
    let ran = folder.line("audit table.txt --max-faults 1");
    assert!(!ran.stderr.contains("table.txt:1:"), "{}", ran.stderr);
    assert!(ran.stdout.contains("in sync, min.insync.replicas=2"), "{}", ran.stdout);
    let assumed = "min.insync.replicas=1 for critical-data";
    assert!(!ran.stdout.contains(assumed), "{}", ran.stdout);
    let partitions = TABLE.split_once('\n').map_or("", |(_, rest)| rest);
    folder.write("filtered.txt", partitions);
    let ran = folder.line("audit filtered.txt --max-faults 1");
    assert!(ran.stdout.contains(assumed), "{}", ran.stdout);
    let ran = folder.line("audit filtered.txt --max-faults 1 --min-isr 2");
    assert!(!ran.stdout.contains(assumed), "{}", ran.stdout);
}

#[test]
#[ignore = "slow"]
fn an_audit_ranks_fewer_required_replicas_below_more() {
    let folder = Folder::new();
    folder.write("table.txt", TABLE);
    let ran = folder.line("audit table.txt --release 4.4 --fixes --format json");
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    let json: Value = serde_json::from_str(&ran.stdout).expect("it is one object");
    let changes = json["groups"][0]["changes"].as_array().expect("there are changes");
    let place = |name: &str| changes.iter().position(|change| change["change"] == name);
    assert!(
        place("min.insync.replicas=1") > place("min.insync.replicas=3"),
        "{}",
        ran.stdout
    );
    let less = &changes[place("min.insync.replicas=1").expect("it is tried")];
    let costs = "during planned stops, a record is lost after 1 other fault instead of 2";
    assert_eq!(less["costs"], serde_json::json!([costs]));
    let beware = less["beware"][0].as_str().expect("release 4.4 has a defect");
    assert!(beware.contains("docs/findings/min-isr.md"), "{beware}");
    let ran = folder.line("audit table.txt --fixes --max-faults 1 --release kraft-4.0 --format json");
    assert!(!ran.stdout.contains("min-isr.md"), "{}", ran.stdout);
}

#[test]
fn the_traces_of_an_audit_are_short_and_have_the_names_of_the_table() {
    let folder = Folder::new();
    folder.write("table.txt", TABLE.replace("Partition: 0", "Partition: 7"));
    let ran = folder.line("audit table.txt --max-faults 2");
    let suggested = ran
        .stdout
        .lines()
        .find_map(|line| line.trim().strip_prefix("see it      sim "));
    let suggested = suggested.expect("a page is suggested");
    let reported = folder.line(suggested);
    assert_eq!(reported.code, 0, "{suggested}\n{}", reported.stderr);
    let replayed = folder.line("replay out/critical-data-7-writes.trace.ron");
    assert!(replayed.stdout.contains("4 steps"), "{}", replayed.stdout);
    let explained = folder.line("describe out/critical-data-7-writes.trace.ron");
    assert!(
        explained.stdout.contains("Partition: 7"),
        "{}{}",
        explained.stdout,
        explained.stderr
    );
}

#[test]
fn an_audit_reduces_a_scenario_that_is_too_large_to_run() {
    let folder = Folder::new();
    let brokers: Vec<String> = (1..=300).map(|id| id.to_string()).collect();
    folder.write(
        "large.ron",
        format!(
            "(\n    name: \"large\", control: Kraft(controllers: [1001]), brokers: [{}],\n    topics: [(name: \"t\", \
             partitions: 10000, replication: 3, config: {{\"min.insync.replicas\": 2}})],\n)",
            brokers.join(", ")
        ),
    );
    let ran = folder.line("audit large.ron --max-faults 1");
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    let first = "verdict    safe while the followers are in sync: with acks=all, no record is lost";
    assert!(ran.stdout.starts_with(first), "{}", ran.stdout);
    assert!(ran.stdout.contains("300 brokers, 10,000 partitions"), "{}", ran.stdout);
}

#[test]
fn racks_for_an_audit_are_checked() {
    let folder = Folder::new();
    folder.write("table.txt", TABLE);
    let ran = folder.line("audit table.txt --max-faults 1 --racks 1=a,2=a,3=b");
    assert!(
        ran.stdout.contains("rack a                          stop"),
        "{}",
        ran.stdout
    );
    for (racks, words) in [("1=a,1=b", "two racks for broker 1"), ("a", "such as 1=a")] {
        let ran = folder.line(&format!("audit table.txt --racks {racks}"));
        assert_eq!(ran.code, 2, "{}", ran.stdout);
        assert!(ran.stderr.contains(words), "{}", ran.stderr);
    }
}

#[test]
fn whence_finds_the_events_between_two_tables() {
    let folder = Folder::new();
    folder.write("before.txt", TABLE);
    folder.write(
        "after.txt",
        TABLE
            .replace("Leader: 1", "Leader: 2")
            .replace("Isr: 1,2,3", "Isr: 2,3"),
    );
    let ran = folder.line("whence before.txt after.txt");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    assert!(ran.stdout.contains("kill broker 1"), "{}", ran.stdout);
    folder.write("never.txt", TABLE.replace("Isr: 1,2,3", "Isr: 1,2,3,4"));
    let ran = folder.line("whence before.txt never.txt --max-events 1");
    assert_eq!(ran.code, 1, "{}", ran.stdout);
    assert!(ran.stdout.contains("no sequence of up to 1 event"), "{}", ran.stdout);
}

#[test]
fn the_files_of_a_cluster_become_a_scenario_that_runs() {
    let folder = Folder::new();
    folder.write("table.txt", TABLE);
    folder.write(
        "server.properties",
        "broker.id=1\nzookeeper.connect=z:2181\nnum.network.threads=3\n",
    );
    folder.write(
        "plan.json",
        r#"{"version":1,"partitions":[{"topic":"critical-data","partition":0,"replicas":[3,2,1]}]}"#,
    );
    let ran = folder.line("new scenario mine --from table.txt --from server.properties --from plan.json");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    assert!(ran.stdout.contains("no effect  num.network.threads"), "{}", ran.stdout);
    let ran = folder.line("run mine.ron");
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    assert!(ran.stdout.contains("replicas 1,2,3 -> 3,2,1"), "{}", ran.stdout);
    let again = folder.line("new scenario mine --from table.txt");
    assert_eq!(again.code, 4, "a file is never replaced");
}

#[test]
fn a_broker_without_an_id_gets_the_first_one_that_kafka_generates() {
    let folder = Folder::new();
    folder.write("server.properties", "broker.id=-1\nzookeeper.connect=localhost:2181\n");
    let ran = folder.line("new scenario mine --from server.properties");
    assert!(
        ran.stdout.contains("`broker.id` gives another one: 1001"),
        "{}",
        ran.stdout
    );
    assert!(folder.read("mine.ron").contains("brokers: [1001]"));
}

#[test]
fn notes_of_a_word_processor_are_read_and_their_dashes_are_named() {
    let folder = Folder::new();
    folder.write("NOTES.MD", "Then:\n\n```sh\nkafka-topics \u{2014}list\n```\n");
    let ran = folder.line("run NOTES.MD");
    assert!(
        ran.stdout.contains("a word processor: write `--list`"),
        "{}",
        ran.stdout
    );
}
