//! No command replaces a file of the user's, leaves a part of a result behind, or repeats a password.

use std::collections::BTreeSet;
use std::fs;

use crate::folder::{Folder, root};

/// Each flag that names something to write, with a call that ends in that flag.
const OUTPUTS: [(&str, &str); 25] = [
    ("audit --out", "audit orders.txt --out"),
    ("autopsy --save", "autopsy example-outage --save"),
    ("check --checkpoint", "check --checkpoint"),
    ("check --out", "check --out"),
    ("check --save-graph", "check --save-graph"),
    ("compare --plot", "compare 09-crash --runs 1 --plot"),
    ("confirm --out", "confirm loss.trace.ron --kafka no-such-folder --out"),
    ("explore --out", "explore pair.ron --out"),
    ("explore --save", "explore pair.ron --runs 1 --save"),
    ("lab new", "lab new"),
    ("matrix --save", "matrix --save"),
    ("mutants --save", "mutants --save"),
    ("new --folder", "new scenario mine --from orders.txt --folder"),
    ("page --out", "page --out"),
    ("record --out", "record notes.sh --kafka no-such-folder --out"),
    ("report --out", "report loss.trace.ron --out"),
    ("report --out", "report --lab 7 --out"),
    ("run --save", "run 09-crash --save"),
    ("run --write-expected", "run 09-crash --show describe --write-expected"),
    ("serve --session", "serve --kafka 0 --session"),
    ("shrink --out", "shrink loss.trace.ron --out"),
    ("sweep --out", "sweep --out"),
    ("test --confirmed", "test --confirmed"),
    ("test --junit", "test --junit"),
    ("test --processed", "test --processed"),
];

/// The flags that take a path and only read it.
const INPUTS: [&str; 17] = [
    "--against",
    "--answers",
    "--command-config",
    "--expect-file",
    "--features",
    "--from",
    "--input",
    "--kafka",
    "--password-file",
    "--plan",
    "--reassignment",
    "--wasm",
    "--why",
    "--workers",
    "matrix --folder",
    "mutants --folder",
    "serve --confirmed",
];

const UNRELATED: [(&str, &[u8]); 9] = [
    ("notes.txt", b"Call the storage team.\n"),
    ("pom.xml", b"<?xml version=\"1.0\"?>\n<project/>\n"),
    ("suite.xml", b"<?xml version=\"1.0\"?>\n<testsuite name=\"shop\" tests=\"1\"/>\n"),
    ("package.json", b"{\"schema\":\"shop\",\"session\":1}\n"),
    ("index.html", b"<!DOCTYPE html>\n<title>Shop</title>\n"),
    ("config.ron", b"(format: 1, steps: [])\n"),
    ("design.dot", b"digraph shop {\n}\n"),
    (
        "incident.md",
        b"Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n\nAsk why.\n",
    ),
    ("shop.db", b"SQLite format 3\0\xff\xfe"),
];

fn folder() -> Folder {
    let folder = Folder::new();
    for (name, source) in [
        ("pair.ron", "stored/scenarios/0b83e2bf/pair.ron"),
        ("loss.trace.ron", "stored/traces/d99ada6/tour-294.trace.ron"),
        ("orders.txt", "stored/tables/0bef119c/orders.txt"),
    ] {
        folder.write(name, fs::read(root().join(source)).unwrap());
    }
    folder.write("notes.sh", "kafka-topics --list\n");
    folder
}

/// Adds each flag of a command and its subcommands that takes a path, as `COMMAND --FLAG`.
fn add_path_flags(command: &clap::Command, name: &str, flags: &mut BTreeSet<String>) {
    let is_path = |value: &clap::builder::Str| ["FILE", "DIR", "FOLDER", "PATH"].iter().any(|it| value.contains(it));
    for argument in command.get_arguments() {
        if argument.get_value_names().unwrap_or_default().iter().any(is_path) {
            flags.extend(argument.get_long().map(|flag| format!("{name} --{flag}")));
        }
    }
    for inner in command.get_subcommands() {
        add_path_flags(inner, format!("{name} {}", inner.get_name()).trim(), flags);
    }
}

#[test]
fn each_flag_with_a_path_is_known_as_an_input_or_an_output() {
    let mut command = sim_cli::args::command();
    command.build();
    let mut flags = BTreeSet::new();
    add_path_flags(&command, "", &mut flags);
    assert!(flags.contains("test --junit"), "{flags:?}");

    flags.retain(|flag| OUTPUTS.iter().all(|(output, _)| output != flag));
    flags.retain(|flag| !INPUTS.iter().any(|input| flag.ends_with(input)));
    assert!(flags.is_empty(), "add these to OUTPUTS or INPUTS: {flags:?}");
}

#[test]
fn no_output_flag_changes_an_unrelated_file() {
    let folder = folder();
    UNRELATED.iter().for_each(|(name, bytes)| folder.write(name, bytes));
    assert_eq!(folder.line("autopsy example-outage").code, 1);
    let before = folder.files();

    for (flag, start) in OUTPUTS {
        for (name, bytes) in UNRELATED {
            // The program does not exist, so a test ends as soon as it has opened its lists.
            let program = if flag.starts_with("test") {
                "-- ./no-such-program"
            } else {
                ""
            };
            let line = format!("{start} {name} {program}");
            let ran = folder.line(line.trim());
            let is_list = ["test --confirmed", "test --processed"].contains(&flag);
            let needs_kafka = start.contains("no-such-folder");
            assert!(needs_kafka || ran.code == 4, "{line}: {ran:?}");
            assert!(is_list || needs_kafka || ran.stderr.contains(name), "{line}: {ran:?}");
            assert_eq!(fs::read(folder.path().join(name)).unwrap(), bytes, "{line}");
            assert_eq!(folder.files(), before, "{line}");
        }
    }
}

#[test]
fn a_part_replaces_only_the_same_shard_of_the_same_question() {
    let folder = folder();
    let save = |flags: &str| folder.line(&format!("matrix isr-high-watermark {flags} --save part"));
    assert_eq!(save("--shard 1/3").code, 0);
    let first = folder.read("part");
    for other in ["--shard 2/3", "--shard 1/3 --release 4.4"] {
        let refused = save(other);
        assert_eq!((refused.code, refused.stdout.as_str()), (4, ""), "{other}");
        assert_eq!(folder.read("part"), first);
    }
    assert_eq!(save("--shard 1/3 --jobs 1").code, 0);
}

#[test]
fn tables_replace_earlier_tables_but_not_the_input() {
    let folder = folder();
    for scenario in ["23-separate", "09-crash", "23-zookeeper", "23-separate"] {
        let ran = folder.line(&format!(
            "run {scenario} --show describe,logs,quorum,groups --write-expected t.txt"
        ));
        assert_eq!(ran.code, 0, "{scenario}: {ran:?}");
    }
    let input = folder.read("orders.txt");
    assert_eq!(
        folder
            .line("run orders.txt --show logs --write-expected orders.txt")
            .code,
        4
    );
    assert_eq!(folder.read("orders.txt"), input);
}

#[cfg(unix)]
#[test]
fn a_full_disk_leaves_no_folder_behind() {
    let folder = folder();
    let count_entries = || fs::read_dir(folder.path()).unwrap().count();
    let before = count_entries();
    for line in [
        "lab new my-lab",
        "new bug mine --from loss.trace.ron --folder bugs --max-tries 1",
        "autopsy example-outage",
        "check --checkpoint kept/here --max-states 10",
    ] {
        let mut command = std::process::Command::new(crate::needs::SHELL);
        let script = format!("trap '' XFSZ; ulimit -f 0; exec \"$0\" {line}");
        command.args(["-c", &script, env!("CARGO_BIN_EXE_sim")]);
        let ran = crate::folder::ran(command.current_dir(folder.path()).output().unwrap());
        assert!(
            ran.stderr.contains("size") || ran.stderr.contains("large"),
            "{line}: {ran:?}"
        );
        assert_eq!(count_entries(), before, "{line}");
    }
    assert_eq!(folder.line("lab new my-lab").code, 0);
}

#[test]
fn no_message_and_no_saved_file_has_a_password() {
    let folder = Folder::new();
    let scenario = r#"(name: "a", control: Kraft(controllers: [9]), brokers: [1], topics: [], settings: {"ssl.key.password": "hunter2"})"#;
    folder.write("a.ron", scenario);
    folder.write("wrong.ron", scenario.replace("topics", "topicks"));
    folder.write(
        "compose.yaml",
        "services:\n  k:\n    image: apache/kafka:3.9.0\n    environment:\n      KAFKA_SSL_KEY_PASSWORD:\n        \"hunter2\\q\"\n",
    );
    folder.write(
        "notes.sh",
        "export DB_PASSWORD='a hunter2'\nkafka-configs --alter --entity-type brokers --entity-name 1 --add-config ssl.key.password=hunter2\n",
    );
    folder.write("a.steps", "kafka 4.4\n1. ssl.key.password=hunter2\n");
    folder.write("password.txt", "hunter2\n");
    let inputs = folder.files();

    for line in [
        "run a.ron --save a.trace.ron",
        "validate wrong.ron compose.yaml a.steps",
        "audit compose.yaml",
        "run notes.sh",
        "run notes.sh --verify",
        "run 09-crash --set ssl.key.password=hunter2 --save b.trace.ron",
        "matrix isr-high-watermark --shard 1/2 --set ssl.key.password=hunter2 --save part",
        "check --workers password.txt --process 0",
        "autopsy --bootstrap-server SASL_SSL://me:hunter2@127.0.0.1:no-port",
    ] {
        let ran = folder.line(line);
        assert!(!format!("{ran:?}").contains("hunter2"), "{line}: {ran:?}");
    }
    let saved = Vec::from_iter(folder.files().into_iter().filter(|file| !inputs.contains(file)));
    assert_eq!(saved, ["a.trace.ron", "b.trace.ron", "part"]);
    for file in saved {
        assert!(!folder.read(&file).contains("hunter2"), "{file}");
    }
}

#[test]
fn workers_on_other_machines_need_a_password() {
    let folder = Folder::new();
    // The process does not exist either, and a missing password is refused before any socket is opened.
    folder.write("hosts", "127.0.0.1:7000\nother.invalid:7000\n");
    let refused = folder.line("check --workers hosts --process 2");
    assert!(
        refused.code == 2 && refused.stderr.contains("needs --password-file"),
        "{refused:?}"
    );
}

#[test]
fn each_kind_of_search_ends_at_the_memory_limit() {
    for line in [
        "spec raft --voters 5 --entries 3 --faults election=3,power=2 --max-mem 64MiB",
        "spec isr-negotiation --max-offset 5 --max-version 5 --max-mem 64MiB",
        "graph tour --partitions 6 --max-nodes 1000000 --max-mem 64MiB",
    ] {
        let ran = Folder::new().line(line);
        assert!(ran.code == 3 && ran.stdout.contains("INCONCLUSIVE"), "{line}: {ran:?}");
    }
}

#[test]
fn the_field_release_takes_what_the_flag_takes() {
    let folder = Folder::new();
    for (control, release) in [
        ("ZooKeeper(ensemble: 1)", "zk-3.6"),
        ("ZooKeeper(ensemble: 1)", "2.4"),
        ("Kraft(controllers: [9])", "3.9.0"),
        ("Kraft(controllers: [9])", "KRaft"),
    ] {
        let scenario = |field: &str| format!(r#"(name: "a", {field} control: {control}, brokers: [1], topics: [])"#);
        folder.write("field.ron", scenario(&format!("release: {release:?},")));
        folder.write("flag.ron", scenario(""));
        let of_field = folder.line("run field.ron --save field.trace.ron");
        let of_flag = folder.line(&format!("run flag.ron --release {release} --save flag.trace.ron"));
        assert_eq!((of_field.code, of_field.stdout), (of_flag.code, of_flag.stdout));
        assert_eq!(folder.read("field.trace.ron"), folder.read("flag.trace.ron"));
        for name in ["field.trace.ron", "flag.trace.ron"] {
            fs::remove_file(folder.path().join(name)).unwrap();
        }
    }
}

#[test]
fn validate_accepts_the_files_of_a_cluster() {
    let folder = Folder::new();
    let features = fs::read_to_string(root().join("stored/clusters/fddcc47c/features.txt")).unwrap();
    folder.write("features.txt", &features);
    folder.write("server.properties", "broker.id=0\nlog.dirs=/data\n");
    let ran = folder.line("validate features.txt server.properties");
    assert_eq!(ran.code, 0, "{ran:?}");
    folder.write("features.txt", features.replace("FinalizedVersionLevel", "Level"));
    assert_eq!(folder.line("validate features.txt").code, 4);
}
