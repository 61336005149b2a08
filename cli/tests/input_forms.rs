//! Tests the output of `kcat -L` as a table, and pipes as the input of `sim autopsy`.

use std::io::Write;
use std::process::Stdio;

use models::terms::ids::BrokerId;
use sim_tools::tools::pasted::{ElrColumns, Fault, parse, parse_with_coverage};

use crate::folder::{Folder, ran};
use crate::needs::has;

const KCAT: &str = r#"Metadata for all topics (from broker 2: kafka2:9092/2):
 2 brokers:
  broker 2 at kafka2:9092 (controller)
  broker 3 at kafka3:9092
 1 topics:
  topic "orders" with 2 partitions:
    partition 0, leader -1, replicas: 1,2,3, isrs: 1, Broker: Leader not available
    partition 1, leader 2, replicas: 2,3,1, isrs: 2,3
"#;
const KCAT_JSON: &str = r#"{"originating_broker":{"id":2,"name":"kafka2:9092/2"},"query":{"topic":"*"},"controllerid":2,
"brokers":[{"id":2,"name":"kafka2:9092"},{"id":3,"name":"kafka3:9092"}],"topics":[{"topic":"orders","partitions":[
{"partition":1,"leader":2,"replicas":[{"id":2},{"id":3},{"id":1}],"isrs":[{"id":2},{"id":3}]},
{"partition":0,"error":"Broker: Leader not available","leader":-1,"replicas":[{"id":1},{"id":2},{"id":3}],"isrs":[{"id":1}]}]}]}"#;
const TABLE: &str = "\
Topic: orders  Partition: 0  Leader: none  Replicas: 1,2,3  Isr: 1  Elr:   LastKnownElr:
Topic: orders  Partition: 1  Leader: 2  Replicas: 2,3,1  Isr: 2,3  Elr:   LastKnownElr:
";

#[test]
fn kcat_shows_the_rows_and_the_running_brokers_but_no_eligible_replicas() {
    let (table, coverage) = parse_with_coverage(TABLE);
    assert_eq!((coverage.elr, coverage.running), (ElrColumns::Listed, None));
    let folder = Folder::new();
    for text in [
        KCAT,
        KCAT_JSON,
        &format!("$ kcat -L -J -b kafka2:9092\n{KCAT_JSON}\n$ "),
    ] {
        let (listing, coverage) = parse_with_coverage(text);
        assert_eq!(
            (&listing.topics, listing.unread, listing.dialect),
            (&table.topics, vec![], None)
        );
        assert_eq!(
            (coverage.elr, coverage.running),
            (ElrColumns::Absent, Some([2, 3].map(BrokerId).into()))
        );
        folder.write("kcat.txt", text);
        let ran = folder.line("plan recover kcat.txt");
        assert!(
            ran.code == 1 && ran.stdout.contains("1 of 2 partitions without a leader"),
            "{ran:?}"
        );
    }
    assert_eq!(folder.line("audit kcat.txt --max-faults 1").stderr, "");
    let without_isr = parse(&KCAT.replace("isrs: 1,", "isrs: ,"));
    assert!(without_isr.unread.is_empty() && without_isr.topics[0].view.partitions[0].isr.is_empty());
}

#[test]
fn commands_with_the_output_of_kcat_are_still_played() {
    let folder = Folder::new();
    folder.write(
        "notes.txt",
        format!("$ kafka-topics --create --topic orders\n$ kcat -L\n{KCAT}"),
    );
    assert!(folder.line("run notes.txt").stdout.contains("Created topic orders."));
}

#[test]
fn damaged_output_of_kcat_is_reported() {
    let refused = "  topic \"pay\" with 0 partitions: Broker: Topic authorization failed\n";
    for (text, line, fault) in [
        (KCAT.replace("with 2", "with 3"), 6, Fault::Incomplete),
        (KCAT.replace("1 topics", "2 topics"), 5, Fault::Incomplete),
        (format!("{KCAT}{refused}"), 9, Fault::Incomplete),
        (KCAT.replace("isrs: 2,3", "isrs: 2,"), 8, Fault::Unreadable),
        (KCAT.replace("partition 1", "partition 0"), 6, Fault::Unreadable),
        (KCAT_JSON[..300].to_owned(), 1, Fault::Unreadable),
    ] {
        let unread = parse(&text).unread;
        assert!(
            unread.iter().any(|one| (one.line, one.fault) == (line, fault)),
            "{text}\n{unread:?}"
        );
    }
    let without_broker = KCAT.replace("  broker 3 at kafka3:9092\n", "");
    assert_eq!(parse_with_coverage(&without_broker).1.running, None);
}

#[test]
fn a_pipe_gives_the_answer_of_its_file_and_leaves_no_file() {
    let (folder, temporary) = (Folder::new(), Folder::new());
    folder.write("table.txt", TABLE);
    let expected = folder.line("autopsy table.txt");
    for name in ["-", "/dev/stdin"]
        .into_iter()
        .filter(|name| *name == "-" || has(name, cfg!(unix)))
    {
        let mut command = folder.command(&["autopsy", name]);
        command
            .envs(["TMPDIR", "TMP"].map(|name| (name, temporary.path())))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let mut child = command.spawn().unwrap();
        child.stdin.take().unwrap().write_all(TABLE.as_bytes()).unwrap();
        let piped = ran(child.wait_with_output().unwrap());
        let shown = if name == "-" { "standard input" } else { name };
        assert_eq!(
            (piped.code, piped.stdout),
            (1, expected.stdout.replace("table.txt", shown))
        );
        assert_eq!(temporary.path().read_dir().unwrap().count(), 0);
    }
}
