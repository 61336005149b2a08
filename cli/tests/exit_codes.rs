//! Tests that `sim` produces every exit code that `sim help --all` documents, and that this list is complete.

use std::io::{BufRead, BufReader, Read};
use std::process::{Child, Stdio};

use crate::folder::{Folder, Ran, ran, signal};
use crate::needs::has_shell;
use crate::slowdown::with_slowdown;

/// A small scenario without possible violations.
const SOUND: &str = r#"(
    name: "sound",
    control: Kraft(controllers: [101]),
    brokers: [1],
    topics: [(name: "t", assignment: [[1]])],
    clients: [Producer(id: "c1", topic: "t", acks: All, records: 1, retries: 0)],
    properties: ["no-committed-loss"],
)"#;

#[track_caller]
fn check(folder: &Folder, line: &str, code: i32) -> Ran {
    let ran = folder.line(line);
    assert_eq!(
        ran.code, code,
        "sim {line}\nstdout:\n{}stderr:\n{}",
        ran.stdout, ran.stderr
    );
    ran
}

#[test]
fn an_outcome_as_expected_is_0() {
    let folder = Folder::new();
    folder.write("sound.ron", SOUND);
    check(&folder, "", 0);
    check(&folder, "--help", 0);
    check(&folder, "help explore", 0);
    check(&folder, "--version", 0);
    check(&folder, "check sound.ron", 0);
    check(&folder, "explore sound.ron --sampler swarm --runs 10", 0);
    check(&folder, "explore tour --release hw-truncation --expect violates", 0);
}

#[test]
fn an_outcome_that_is_not_expected_is_1() {
    let folder = Folder::new();
    let ran = check(&folder, "explore tour --release hw-truncation --expect holds", 1);
    assert!(ran.stdout.starts_with("verdict    LOST"), "{}", ran.stdout);
    folder.write("sound.ron", SOUND);
    check(&folder, "check sound.ron --expect violates", 1);
    folder.write("stored.txt", "Topic: t  Partition: 0  Leader: 9  Replicas: 9  Isr: 9\n");
    check(&folder, "run sound.ron --show describe --expect-file stored.txt", 1);
    let ran = check(
        &folder,
        "run sound.ron --show describe --expect-file stored.txt --format json",
        1,
    );
    let json: serde_json::Value = serde_json::from_str(&ran.stdout).expect("the answer is one object");
    assert!(json["exit"] == 1 && json["differences"][0].is_string(), "{json}");
    let few = "--seeds 1 --events 100 --check-max-states 10 --control-events 100";
    let ran = check(&folder, &format!("mutants kafka-7128 {few}"), 1);
    assert!(
        ran.stdout.contains("survivor: 5 kafka-7128 (found by neither)"),
        "{}",
        ran.stdout
    );
}

#[test]
fn wrong_usage_is_2() {
    let folder = Folder::new();
    for line in [
        "explre",
        "explore --rns 3",
        "explore --seed abc",
        "explore --runs 3 --budget 3s",
        "explore --faults kil=2",
        "explore --release kraft-9.9",
        "explore --set min.isr=2",
        "spec kip-320 --replicas 99",
        "spec kip-320 --max-version 2",
        "spec kip-320 --voters 3",
        "spec raft --records 2",
        "spec raft --off preset",
        "spec zab --faults kil=1",
        "replay",
        "run tour --until never",
    ] {
        let ran = check(&folder, line, 2);
        assert!(ran.stderr.starts_with("error[usage]: "), "{line}: {}", ran.stderr);
        assert_eq!(ran.stdout, "", "{line}");
    }
}

#[test]
fn a_question_that_is_not_settled_is_3() {
    let folder = Folder::new();
    let ran = check(&folder, "check tour --max-states 10", 3);
    assert!(
        ran.stdout.contains("INCONCLUSIVE: stopped at 22 states (--max-states)"),
        "{}",
        ran.stdout
    );
    folder.write("sound.ron", SOUND);
    check(
        &folder,
        "explore sound.ron --sampler swarm --runs 10 --expect violates",
        3,
    );
    let hollow = SOUND.replace("properties:", "witnesses: [\"leader-changed\"], properties:");
    folder.write("hollow.ron", hollow);
    let ran = check(&folder, "check hollow.ron", 3);
    assert!(
        ran.stdout.contains("INCONCLUSIVE: no run reaches leader-changed"),
        "{}",
        ran.stdout
    );
}

#[test]
fn unusable_input_is_4() {
    let folder = Folder::new();
    folder.write("empty.ron", "");
    folder.write("half.ron", &SOUND[..SOUND.len() / 2]);
    folder.write("binary.ron", [0u8, 159, 146, 150]);
    folder.write("not-a-recording.txt", "# x\nhello\n");
    for line in [
        "explore nothing.ron",
        "explore nothing",
        "explore empty.ron",
        "check half.ron",
        "run binary.ron",
        "replay nothing.trace.ron",
        "replay half.ron",
        "describe binary.ron",
        "conform not-a-recording.txt",
        "conform nothing.txt",
        "validate half.ron",
    ] {
        let ran = check(&folder, line, 4);
        assert!(ran.stderr.starts_with("error["), "{line}: {}", ran.stderr);
    }
}

#[test]
fn a_trace_with_one_choice_flipped_is_5_and_the_step_is_named() {
    let folder = Folder::new();
    check(
        &folder,
        "explore tour --release hw-truncation --seed 7 --expect violates",
        0,
    );
    let name = only_file(&folder, "out");
    let text = folder.read(&name);
    check(&folder, &format!("replay {name}"), 0);
    let step = text
        .lines()
        .find(|line| line.trim_start().starts_with("(3,"))
        .expect("it has a third step");
    folder.write(
        "flipped.trace.ron",
        text.replace(step, &step.replacen(",[],", ",[1],", 1)),
    );
    let ran = check(&folder, "replay flipped.trace.ron", 5);
    assert!(
        ran.stderr
            .starts_with("error[replay]: step 3 no longer fits this build"),
        "{}",
        ran.stderr
    );
    assert!(
        ran.stderr.contains("sim replay flipped.trace.ron --renew"),
        "{}",
        ran.stderr
    );
    check(&folder, "replay flipped.trace.ron --verify off", 5);
}

#[test]
fn a_defect_is_101_and_says_how_to_repeat_it() {
    let folder = Folder::new();
    let ran = check(&folder, "selfcheck --break-a-rule", 101);
    assert!(
        ran.stderr
            .starts_with("error[internal]: an invariant of the simulator is broken"),
        "{}",
        ran.stderr
    );
    assert!(
        ran.stderr.contains("please report   sim selfcheck --break-a-rule"),
        "{}",
        ran.stderr
    );
}

#[test]
fn an_interrupt_is_130_after_what_was_found_is_shown() {
    if !has_shell(&[]) {
        return;
    }
    let folder = Folder::new();
    let mut command = folder.command(&[
        "explore",
        "tour",
        "--release",
        "kraft-4.3",
        "--sampler",
        "swarm",
        "--runs",
        "1000000000",
        "-v",
    ]);
    let mut child = command
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program was built");
    let mut stderr = BufReader::new(child.stderr.take().expect("it is piped"));
    let mut first = String::new();
    stderr.read_line(&mut first).expect("it says what it does");
    assert!(first.starts_with("exploring tour"), "{first}");
    signal("INT", &child);
    let mut rest = String::new();
    stderr.read_to_string(&mut rest).expect("it ends");
    let ran = ran(child.wait_with_output().expect("it ends"));
    assert_eq!(ran.code, 130, "{rest}");
    assert!(ran.stdout.contains("none found"), "{}", ran.stdout);
    assert!(ran.stdout.contains("\nstopped    interrupted"), "{}", ran.stdout);
}

/// Starts a search that takes minutes, and returns when stderr has a line that begins with this text. Also returns the rest of it.
fn search_until(folder: &Folder, line: &str, start: &str) -> (Child, String) {
    let mut command = folder.command(&line.split(' ').collect::<Vec<_>>());
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(child.stderr.as_mut().unwrap())
        .lines()
        .map(Result::unwrap);
    let rest = lines.find_map(|line| Some(line.strip_prefix(start)?.to_owned()));
    (child, rest.unwrap())
}

#[test]
fn a_loss_is_saved_when_it_is_announced_and_sigterm_acts_as_an_interrupt() {
    if !has_shell(&[]) {
        return;
    }
    let folder = Folder::new();
    let explore = "explore tour --release 4.4 --set acks=1 --faults kill=2 --budget 10min --jobs 1";
    let (child, early) = search_until(&folder, explore, "until the search ends, its trace is ");
    assert!(folder.sim(&["replay", &early]).stdout.contains("LOST"));
    // `timeout` sends two.
    signal("TERM", &child);
    signal("TERM", &child);
    let ended = ran(child.wait_with_output().unwrap());
    assert!(
        ended.code == 130 && ended.stdout.starts_with("verdict    LOST"),
        "{ended:?}"
    );
    let files = folder.files();
    assert!(
        files.contains(&"out/kraft-4.4-0.trace.ron".to_owned()) && !files.contains(&early),
        "{files:?}"
    );

    let (child, _) = search_until(
        &folder,
        "check tour --release 4.4 --faults kill=2 --reduce none -v",
        "searching tour",
    );
    signal("TERM", &child);
    let ended = ran(child.wait_with_output().unwrap());
    assert!(
        ended.code == 130 && ended.stdout.starts_with("verdict    INCONCLUSIVE"),
        "{ended:?}"
    );
    assert!(ended.stdout.contains("\nstopped    interrupted"), "{ended:?}");
}

#[test]
fn the_json_of_an_interrupted_search_says_that_it_has_stopped() {
    if !has_shell(&[]) {
        return;
    }
    let folder = Folder::new();
    let explore = "explore tour --release 4.4 --faults kill=1 --sampler swarm --runs 1000000000 --format json -v";
    let (child, _) = search_until(&folder, explore, "exploring tour");
    signal("TERM", &child);
    let ended = ran(child.wait_with_output().unwrap());
    assert!(ended.stdout.contains(r#""stopped":"interrupted""#), "{ended:?}");
}

#[test]
fn an_interrupt_ends_what_has_nothing_to_show_yet() {
    if !has_shell(&[]) {
        return;
    }
    with_slowdown(|slowdown| {
        let folder = Folder::new();
        let large = "(name: \"large\", control: Kraft(controllers: [1]), brokers: [1001, 1002, 1003],
        topics: [(name: \"t\", partitions: 4000, replication: 3)], script: [Wait(\"1h\")])";
        folder.write("large.ron", large);
        let mut command = folder.command(&["run", "large.ron", "--watch"]);
        let mut child = command.stdout(Stdio::piped()).spawn().expect("the program was built");
        let mut stdout = BufReader::new(child.stdout.take().expect("it is piped"));
        stdout.read_line(&mut String::new()).expect("it has begun");
        let asked = std::time::Instant::now();
        signal("INT", &child);
        stdout.read_to_string(&mut String::new()).expect("it ends");
        let ended = child.wait().expect("it ends");
        assert_eq!(ended.code(), Some(130));
        assert!(
            asked.elapsed().as_secs() < 3 * u64::from(slowdown),
            "{:?}",
            asked.elapsed()
        );
    });
}

#[test]
fn the_map_documents_every_code() {
    let map = Folder::new().line("help --all").stdout;
    for code in [
        "    0  ", "    1  ", "    2  ", "    3  ", "    4  ", "    5  ", "  101  ", "  130  ",
    ] {
        assert!(map.contains(code), "{code:?} is missing:\n{map}");
    }
}

/// Returns the path of the only file in a folder.
fn only_file(folder: &Folder, name: &str) -> String {
    let files = std::fs::read_dir(folder.path().join(name)).expect("the folder exists");
    let mut names: Vec<String> = files
        .map(|file| file.expect("it stays").file_name().to_string_lossy().into_owned())
        .collect();
    assert_eq!(names.len(), 1, "{names:?}");
    format!("{name}/{}", names.remove(0))
}

#[test]
fn a_variable_takes_each_number_that_its_flag_takes() {
    let folder = Folder::new();
    let mut command = folder.command(&["check", "two-kills"]);
    let by_variable = ran(command.env("SIM_MAX_STATES", "0x10").output().unwrap());
    assert_eq!(by_variable.code, 3, "{by_variable:?}");
    assert_eq!(
        by_variable.stdout.lines().next(),
        folder.line("check two-kills --max-states 16").stdout.lines().next()
    );
}

#[test]
#[cfg(unix)]
fn an_argument_that_is_not_utf_8_is_wrong_usage() {
    use std::os::unix::ffi::OsStrExt;
    let folder = Folder::new();
    let name = std::ffi::OsStr::from_bytes(b"caf\xe9.ron");
    let refused = ran(folder.command(&["explore"]).arg(name).output().unwrap());
    assert_eq!(refused.code, 2, "{refused:?}");
}
