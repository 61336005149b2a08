//! Tests `sim autopsy`, and the commands that take its files. The crate `autopsy` has the tests of the answers.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::Stdio;

use crate::folder::Folder;

#[test]
fn commands_for_tables_take_the_files_of_a_cluster() {
    let folder = Folder::with_scenarios();
    for (line, code, expected) in [
        ("audit incident --max-faults 1", 3, "clicks"),
        ("plan restart incident", 3, "Not known: whether the quorum works"),
        ("new scenario real --from incident", 0, "3 brokers, 2 topics"),
        ("whence incident", 0, "broker 1 truncates offsets 15 to 39 of clicks-0"),
    ] {
        let ran = folder.line(line);
        assert!(
            ran.code == code && ran.stdout.contains(expected),
            "{line}\n{}{}",
            ran.stdout,
            ran.stderr
        );
    }
}

#[test]
fn unusable_input_and_wrong_usage_have_their_exit_codes() {
    let folder = Folder::with_scenarios();
    folder.write("notes.txt", "it is down\n");
    folder.write("broker-1/replication-offset-checkpoint", "0\n1\nt 0 5\n");
    for (line, code, expected) in [
        ("autopsy nothing", 4, "cannot read nothing"),
        ("autopsy notes.txt", 4, "no file is a metadata log"),
        ("autopsy broker-1", 3, ""),
        ("autopsy broker-1 --watch", 4, "no file is a segment"),
        ("autopsy incident --save x --partition t-9", 4, "`t-9`"),
        ("autopsy incident --release zk-3.9", 2, "no release with KRaft"),
        ("autopsy incident --metrics 0", 2, "--watch"),
        ("whence notes.txt", 2, "the second table is missing"),
    ] {
        let ran = folder.line(line);
        assert!(
            ran.code == code && ran.stderr.contains(expected),
            "{line}: {}\n{}",
            ran.code,
            ran.stderr
        );
    }
}

#[test]
fn a_branch_of_a_saved_incident_refuses_what_the_script_cannot_do() {
    let folder = Folder::with_scenarios();
    assert_eq!(folder.line("autopsy incident --save w").code, 1);
    for (rest, code, expected) in [
        ("question", 0, "start ID"),
        ("before-start-2 start 2", 0, "no acknowledged record is lost"),
        (
            "before-stop-1 nothing",
            0,
            "the branch  each partition has a leader, no acknowledged record is lost",
        ),
        ("question stop 1, kill 2", 0, "the branch  1 partition without a leader"),
        ("question start 9", 2, "no action matches `start 9`"),
        ("never", 2, "before-stop-1"),
    ] {
        let ran = folder.line(&format!("branch w/incident.trace.ron --at label:{rest}"));
        let said = ran.stdout + &ran.stderr;
        assert!(
            ran.code == code && said.contains(expected),
            "{rest}: {}\n{said}",
            ran.code
        );
    }
}

#[test]
fn a_watch_prints_a_danger_and_serves_metrics_while_it_goes_on() {
    let folder = Folder::with_scenarios();
    let mut command = folder.command(&[
        "autopsy",
        "incident/__cluster_metadata-0",
        "--watch",
        "--metrics=0",
        "--format",
        "json",
    ]);
    let mut watch = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let line = BufReader::new(watch.stdout.as_mut().unwrap())
        .lines()
        .next()
        .unwrap()
        .unwrap();

    let mut hints = BufReader::new(watch.stderr.as_mut().unwrap())
        .lines()
        .map(Result::unwrap);
    let hint = hints.find(|hint| hint.contains("http://")).unwrap();
    let (_, url) = hint.split_once("http://").unwrap();
    let mut client = TcpStream::connect(url.trim_end_matches("/metrics")).unwrap();
    client.write_all(b"GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n").unwrap();
    let mut response = String::new();
    client.read_to_string(&mut response).unwrap();

    watch.kill().unwrap();
    watch.wait().unwrap();
    assert!(response.starts_with("HTTP/1.1 200 OK"), "{response}");
    assert!(response.contains("\nsim_partition_at_risk{"), "{response}");
    assert!(
        line.contains(r#""record":76,"partition":"clicks-0","verdict":"maybe-lost""#),
        "{line}"
    );
}

/// Returns a folder with the recorded cases, each under its name.
fn cases() -> Folder {
    let folder = Folder::new();
    let bytes = &include_bytes!("../../ops/autopsy/tests/cases.tar.gz")[..];
    tar::Archive::new(flate2::read::GzDecoder::new(bytes))
        .unpack(folder.path())
        .unwrap();
    folder
}

#[test]
fn no_adviser_contradicts_the_autopsy() {
    let folder = cases();
    for (line, said, unsaid) in [
        (
            "plan restart controller-down",
            "restart no broker before it is back",
            "round",
        ),
        (
            "audit controller-down --max-faults 1",
            "The quorum has no active controller",
            "no record is lost",
        ),
        ("plan restart broker-cannot-start", "Node 3 cannot start", "round"),
        ("plan restart metadata-lost", "The metadata log began anew", "round"),
        ("plan recover lost-nothing", "may have lost", "all partitions have"),
        ("plan recover empty-disk", "Keep broker 4 stopped", "First start"),
        (
            "plan recover table-of-old-tool.txt",
            "on brokers 1, 2 and 3, or with this output",
            "--election-type",
        ),
        (
            "plan recover table-of-zookeeper.txt",
            "on brokers 7 and 8, or with this output",
            "--election-type",
        ),
        (
            "plan recover table-of-failed-disk.txt",
            "its log directory has failed",
            "--election-type",
        ),
        (
            "plan recover kcat.txt",
            "Start no replica of",
            "answer of `sim autopsy`",
        ),
    ] {
        let ran = folder.line(line);
        assert!(
            ran.code == 1 && ran.stdout.contains(said) && !ran.stdout.contains(unsaid),
            "{line}: {ran:?}"
        );
    }
    let audited = folder.line("audit retention --max-faults 1 --racks 1=a,2=a,3=b");
    let said = Vec::from_iter(audited.stdout.split_whitespace()).join(" ");
    for words in [
        "verdict LOST: a cut between the racks",
        "The loss of rack a stops the writes",
        "followers lag, then the leader stop unavailable, and LOST",
        "After the loss of rack a, the quorum has no majority",
        "cause the leader alone satisfies",
    ] {
        assert!(said.contains(words), "{words}: {audited:?}");
    }
    let ran = folder.line("plan recover empty-disk --format json");
    let json: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
    assert_eq!(json["order"], serde_json::json!([]));
    assert_eq!(json["obstacle"]["autopsy"]["keep_stopped"], serde_json::json!([4]));
}

#[test]
fn all_advisers_refuse_a_row_that_no_controller_can_have_written() {
    let folder = cases();
    for command in [
        "run",
        "autopsy --save w",
        "autopsy",
        "plan restart",
        "plan recover",
        "audit",
    ] {
        let ran = folder.line(&format!("{command} leader-is-no-replica.txt"));
        let message = "`isr` of t-0 has broker 2, but its replicas are on brokers 1, 3";
        assert!(ran.code == 4 && ran.stderr.contains(message), "{command}: {ran:?}");
    }
}

#[test]
fn a_recovery_has_the_steps_of_the_autopsy_and_sees_the_election_of_the_last_known_leader() {
    let folder = cases();
    let ran = folder.line("plan recover last-leader-runs.txt");
    for words in [
        "Do not start broker 2 while broker 1 runs",
        "leaves the ELR",
        "stop broker 1 first",
    ] {
        assert!(ran.code == 1 && ran.stdout.contains(words), "{words}: {ran:?}");
    }
    let [plan, autopsy] = ["plan recover", "autopsy"].map(|command| {
        let ran = folder.line(&format!("{command} last-leader-runs.txt --format json"));
        serde_json::from_str::<serde_json::Value>(&ran.stdout).unwrap()
    });
    assert_eq!(plan["advice"], autopsy["advice"]);
    assert_eq!(
        serde_json::json!([plan["order"], plan["keep_stopped"]]),
        serde_json::json!([[], [2]])
    );
}

#[test]
fn a_recovery_takes_the_files_that_it_has_asked_for() {
    let folder = cases();
    let read = |name: &str| std::fs::read(folder.path().join(name)).unwrap();
    let segment = "orders-0/00000000000000000000.log";
    for (id, bytes) in [
        (1, Vec::new()),
        (2, read(&format!("lost-nothing/broker-2/{segment}"))),
        (3, Vec::new()),
    ] {
        std::fs::create_dir_all(folder.path().join(format!("again/broker-{id}/orders-0"))).unwrap();
        folder.write(&format!("again/broker-{id}/{segment}"), bytes);
    }
    folder.write("again/table.txt", read("last-leader-runs.txt"));
    folder.write(
        "again/brokers.txt",
        "ID HOST PORT RACK STATE ENDPOINT_TYPE\n1 a 9092 null unfenced broker\n3 b 9092 null unfenced broker\n",
    );
    let asking = folder.line("plan recover again").stdout;
    assert!(
        asking.contains("whether the quorum needs it") && !asking.contains("tart broker"),
        "{asking}"
    );
    folder.write("again/quorum.txt", read("lost-nothing/quorum.txt"));
    let plan = folder.line("plan recover again").stdout;
    let steps = [
        "--add-config",
        "stop broker 1",
        "start broker 2",
        "elect broker 2",
        "start broker 1",
    ];
    assert!(steps.map(|words| plan.find(words).expect(&plan)).is_sorted(), "{plan}");
}

#[test]
fn a_recovery_reads_a_folder_without_logs_or_names_the_files_to_add() {
    let folder = cases();
    std::fs::create_dir_all(folder.path().join("few/broker-1/orders-0")).unwrap();
    folder.write("few/broker-1/orders-0/leader-epoch-checkpoint", "0\n1\n0 0\n");
    let ran = folder.line("plan recover few");
    assert!(
        ran.stderr.contains("--describe") && !ran.stderr.contains("it is a folder"),
        "{ran:?}"
    );
    folder.write(
        "few/table.txt",
        std::fs::read(folder.path().join("last-leader-runs.txt")).unwrap(),
    );
    let ran = folder.line("plan recover few");
    assert!(ran.code == 1 && ran.stdout.contains("Do not start broker 2"), "{ran:?}");
}
