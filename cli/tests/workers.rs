//! Tests of a search that several processes share.

use std::net::TcpListener;
use std::process::{Child, Stdio};

use crate::folder::{Folder, Ran, ran, root};

/// Writes a file with free addresses of this machine.
fn workers(folder: &Folder, count: usize) {
    let listeners = (0..count).map(|_| TcpListener::bind("127.0.0.1:0").expect("there is a free port"));
    let listeners: Vec<TcpListener> = listeners.collect();
    let lines = listeners.iter().map(|listener| {
        let address = listener.local_addr().expect("it listens");
        format!("{address}\r\n")
    });
    folder.write("hosts", lines.collect::<String>());
}

/// Starts a process of a search with 3,664,432 states.
fn start(folder: &Folder, process: usize) -> Child {
    let world = root().join("scenarios/worlds/two-records.ron").display().to_string();
    let (process, out) = (process.to_string(), format!("out-{process}"));
    let args = ["check", &world, "--reduce", "none", "--jobs", "1", "--workers", "hosts"];
    let mut command = folder.command(&args);
    command.args(["--process", &process, "--out", &out, "-v"]);
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    command.spawn().expect("the program was built")
}

fn end(process: Child) -> Ran {
    ran(process.wait_with_output().expect("it ends"))
}

#[test]
#[ignore = "slow"]
fn two_processes_print_the_answer_of_one() {
    let folder = Folder::new();
    workers(&folder, 2);
    let first = start(&folder, 0);
    // A process with another scenario is refused, and the first one still waits for the right one.
    let other = folder.line("check --workers hosts --process 1");
    assert!(other.stderr.contains("it has another search"), "{}", other.stderr);
    let second = start(&folder, 1);
    let (first, second) = (end(first), end(second));
    assert_eq!((first.code, second.code), (0, 0), "{}{}", first.stderr, second.stderr);
    let explored = "explored   3,664,432 states, 22,401,487 transitions, depth 40, frontier empty";
    assert!(first.stdout.contains(explored), "{}", first.stdout);
    assert_eq!(
        second.stdout,
        "Process 1 has finished: 3,664,432 states together. Process 0 prints the result.\n"
    );
}

#[test]
fn a_wrong_file_of_addresses_is_refused_at_once() {
    let folder = Folder::new();
    folder.write("hosts", "127.0.0.1:7000\n127.0.0.1:7001\n");
    folder.write("blank", "\r\n");
    for (words, why) in [
        (
            "--workers hosts --process 2",
            "hosts has no process 2: the last one is 1",
        ),
        ("--workers missing --process 0", "cannot read missing"),
        (
            "--workers hosts --process 0 --exact",
            "--exact needs a search of one process",
        ),
        (
            "--workers hosts --process 0 --search dfs",
            "--workers needs --search bfs",
        ),
        ("--workers hosts", "--process"),
        (
            "--workers hosts --process 0 --password-file blank",
            "blank has no password",
        ),
        ("--password-file blank", "--workers"),
    ] {
        let ran = folder.line(&format!("check {words}"));
        assert!(
            ran.code > 1 && ran.stderr.contains(why),
            "{words}: {} {}",
            ran.code,
            ran.stderr
        );
    }
}
