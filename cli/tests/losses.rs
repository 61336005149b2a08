//! Tests that answers name acknowledged records that are gone, and the effect of a fault.

use crate::folder::{Folder, ran};

/// The last replica in sync loses power before the others return.
const GONE: &str = r#"(
    name: "gone", preset: "kraft-4.4", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
    topics: [(name: "orders", assignment: [[3, 1, 2]], config: {"min.insync.replicas": 2})],
    script: [
        ProduceBatch(topic: "orders", value: "paid", records: 3),
        Stop(broker: 1, how: Kill, at: "5s"), Stop(broker: 2, how: Kill, at: "22s"),
        Stop(broker: 3, how: PowerLoss, at: "38s"),
        Start(broker: 3, at: "46s"), Start(broker: 2, at: "52s"), Start(broker: 1, at: "58s"), Settle(),
    ],
)"#;

fn folder() -> Folder {
    let folder = Folder::new();
    folder.write("gone.ron", GONE);
    folder
}

#[test]
fn a_run_ends_with_the_lost_records() {
    let folder = folder();
    let lines = folder.line("run gone.ron").stdout;
    assert!(
        lines.contains("3 acknowledged records are gone: paid1, paid2, paid3 (orders-0, offsets 0 to 2)"),
        "{lines}"
    );
    assert!(
        lines.contains("Kafka does not promise to keep such records: broker 3 was the only replica in sync"),
        "{lines}"
    );
    let json: serde_json::Value =
        serde_json::from_str(&folder.line("run gone.ron --format json").stdout).expect("it is one object");
    assert_eq!(json["losses"][0]["records"][2]["value"], "paid3");
    assert_eq!(json["losses"][0]["promised"], false);
}

#[test]
fn a_comparison_names_the_records_that_all_sides_lose() {
    let lines = folder().line("compare gone.ron --releases kraft-3.9,kraft-4.4").stdout;
    assert!(
        lines.contains("kraft-4.4  LOST: paid1 was acknowledged, and is gone (allowed by design: "),
        "{lines}"
    );
    assert!(
        lines.contains("both lose the same 3 acknowledged records: paid1, paid2, paid3"),
        "{lines}"
    );
}

#[test]
fn a_command_behind_a_script_prints_its_effect() {
    let folder = folder();
    let lines = folder
        .line("run gone.ron --then 'docker kill kafka3' --then 'docker restart kafka2'")
        .stdout;
    assert!(
        lines.starts_with("$ docker kill kafka3\nkafka3\n$ docker restart kafka2\n# waited ")
            && lines.contains("\n# orders-0 had no leader and accepted no writes for "),
        "{lines}"
    );
    assert!(
        lines.contains("\nkafka2\n# waited ") && lines.contains("\n# orders-0 accepted no writes with acks=all"),
        "{lines}"
    );
    let refused = folder.line("run gone.ron --then 'docker kill kafka3' --watch");
    assert_eq!(refused.code, 2, "{}", refused.stderr);
}

#[test]
fn an_exploration_saves_the_play_with_most_repeated_reads() {
    let folder = Folder::new();
    folder.write(
        "repeats.ron",
        r#"(
            name: "repeats", control: Kraft(controllers: [101]), brokers: [1, 2],
            topics: [(name: "t", partitions: 1, replication: 2)],
            clients: [Producer(id: "p", topic: "t", records: 20), Group(id: "g", topic: "t", members: 2, reset: Earliest)],
            script: [Wait("60s"), Settle()],
            faults: (consumer_kill: 1),
        )"#,
    );
    let lines = folder.line("explore repeats.ron --runs 7").stdout;
    assert!(lines.contains("group g has read up to 20 records again"), "{lines}");
    let command = lines
        .lines()
        .find_map(|line| line.split_once("  sim "))
        .expect("it suggests a command");
    let played = folder.line(command.1).stdout;
    assert!(played.contains("g has read 20 records again"), "{played}");
}

#[test]
fn a_violation_of_a_transaction_in_a_script_has_a_trace_for_all_commands() {
    let folder = Folder::new();
    folder.write(
        "tx.ron",
        r#"(
            name: "tx", control: Kraft(controllers: [101]), brokers: [1, 2],
            topics: [(name: "t", partitions: 2, replication: 1)],
            script: [
                Transaction(client: "p", does: Init(id: "x")),
                Transaction(client: "p", does: Write(topic: "t", partition: 0, value: "a")),
                Transaction(client: "p", does: Write(topic: "t", partition: 1, value: "b")),
                Transaction(client: "p", does: Commit),
                Wait("10s"),
                Settle(),
            ],
            faults: (wipe: 1),
            settings: {"transaction.state.log.num.partitions": 1},
        )"#,
    );
    let has = |line: &str, code: i32, texts: &[&str]| {
        let ran = folder.line(line);
        let is_right = ran.code == code && texts.iter().all(|text| ran.stdout.contains(text));
        assert!(is_right, "{line}: {}\n{}{}", ran.code, ran.stdout, ran.stderr);
        ran.stdout
    };
    let explore = "explore tx.ron --property exactly-once --runs 2 --keep-going";
    let whole = has(explore, 1, &["VIOLATED exactly-once", "sim replay out/tx-0.trace.ron"]);
    has(
        "replay out/tx-0.trace.ron --only client:x",
        0,
        &["for x: EndTxn commit", "VIOLATED exactly-once"],
    );
    has(
        "explain out/tx-0.trace.ron",
        0,
        &["p sent EndTxn commit", "which is `a`", "was wiped"],
    );
    assert!(!has("shrink out/tx-0.trace.ron", 0, &["Commit", "Wiped"]).contains("\"b\""));
    has("report out/tx-0.min.trace.ron --out tx.html", 0, &["1 trace"]);
    assert!(folder.read("tx.html").contains("p sent EndTxn commit"));
    for part in 0..2 {
        folder.line(&format!("{explore} --shard {part}/2 --save part{part}"));
    }
    assert_eq!(folder.line("merge part0 part1").stdout, whole);
    has("explore tx.ron --faults timeout=1", 2, &[]);
}

#[test]
fn suggestions_name_the_path_of_a_program_that_is_not_installed() {
    let folder = Folder::new();
    let answer = ran(folder.path_command(&[]).output().expect("the program was built")).stdout;
    let path = sim_text::input::quote::quoted(env!("CARGO_BIN_EXE_sim"));
    assert!(answer.contains(&format!("$ {path} replay kip-101")), "{answer}");
    let answer = folder.by_cargo("").stdout;
    assert!(answer.contains("$ cargo run --release -- replay kip-101"), "{answer}");
}
