//! Tests that `sim validate` accepts each kind of file that the program writes or ships, and finds errors in it.

use crate::folder::{Folder, root};

/// A file of the repository for each kind.
const SHIPPED: [(&str, &str); 12] = [
    ("cli/tests/notes/shop-0.ron", "scenario for real Kafka servers"),
    (
        "real/tests/real/full-disk.storms.ron",
        "random faults for real Kafka servers",
    ),
    ("real/findings/full-disk.plan.ron", "procedure"),
    ("real/findings/plain-move.steps", "steps"),
    ("real/findings/moved-elr.trace.ron", "trace"),
    ("real/findings/plain-move-kraft-4.4.txt", "recording"),
    ("stored/labs/75492f9/my-lab/lab.ron", "lab"),
    ("stored/parts/75492f9/tour0", "part"),
    ("stored/checkpoints/75492f9/any-order-check.checkpoint", "checkpoint"),
    ("stored/labs/75492f9/my-lab/tables.txt", "tables of a lab"),
    ("stored/notes/75492f9/notes.bat", "notes"),
    ("cli/example-outage", "incident"),
];

#[track_caller]
fn check_valid(folder: &Folder, file: &str, kind: &str) {
    let ran = folder.sim(&["validate", file]);
    assert!(
        ran.code == 0 && ran.stdout.contains(&format!("   {kind}   valid")),
        "{ran:?}"
    );
}

#[test]
fn shipped_files_are_valid() {
    for (file, kind) in SHIPPED {
        check_valid(&Folder::new(), root().join(file).to_str().unwrap(), kind);
    }
}

#[test]
fn written_files_are_valid() {
    let folder = Folder::new();
    folder.write(
        "one-broker.ron",
        include_str!("../../stored/scenarios/75492f9/one-broker.ron"),
    );
    for (line, file, kind) in [
        ("lab new mine", "mine/lab.ron", "lab"),
        (
            "run tour --show describe --write-expected tables.txt",
            "tables.txt",
            "table",
        ),
        ("run tour --show logs --write-expected logs", "logs", "table of logs"),
        ("check one-broker.ron --save-graph all.dot", "all.dot", "graph"),
        ("explore tour --sampler swarm --runs 1 --save part", "part", "part"),
        ("report moved-elr --out page.html", "page.html", "web page"),
    ] {
        let written = folder.line(line);
        assert!(folder.path().join(file).exists(), "{line}: {written:?}");
        check_valid(&folder, file, kind);
    }
    for command in [
        "list faults",
        "explore tour --release 4.4 --sampler swarm --runs 1",
        "run tour",
    ] {
        folder.write("answer.json", folder.line(&format!("{command} --format json")).stdout);
        check_valid(&folder, "answer.json", "JSON output of sim");
    }
}

#[test]
fn a_mistake_in_such_a_file_is_an_error() {
    for (file, right, wrong) in [
        ("cli/tests/notes/shop-0.ron", "[[1, 2]]", "[[1, 9]]"),
        ("real/tests/real/full-disk.storms.ron", "[[3, 4, 1]]", "[[3, 4, 9]]"),
        ("real/findings/full-disk.plan.ron", "steps:", "stops:"),
        ("stored/parts/75492f9/tour0", "end\n", ""),
        ("stored/labs/75492f9/my-lab/lab.ron", "title:", "title: 1, x:"),
    ] {
        let folder = Folder::new();
        let name = file.rsplit('/').next().unwrap();
        let text = std::fs::read_to_string(root().join(file)).unwrap();
        folder.write(name, text.replace(right, wrong));
        assert_eq!(folder.sim(&["validate", name]).code, 4, "{file}");
    }
}
