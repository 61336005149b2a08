//! Tests the one rule for saved results: the answer comes first, it names only files that exist, and no earlier file is lost.

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::folder::{Folder, ran, root, words};
use crate::needs::{SHELL, has_shell};

const NO_FOLDER: &str = "cannot make the folder out: a file with this name already exists";
/// A search that finds a loss which the settings allow, and so exits with 0.
const ALLOWED_LOSS: &str = "explore pair.ron --set acks=1 --fail-on bug";

/// Returns a folder with a small scenario, a trace, a session and a table.
fn folder() -> Folder {
    let folder = Folder::new();
    for (name, source) in [
        ("pair.ron", "stored/scenarios/0b83e2bf/pair.ron"),
        ("loss.trace.ron", "stored/traces/d99ada6/tour-294.trace.ron"),
        ("acks-1.session", "stored/sessions/fddcc47c/acks-1.session"),
        ("orders.txt", "stored/tables/0bef119c/orders.txt"),
    ] {
        folder.write(name, std::fs::read(root().join(source)).unwrap());
    }
    folder
}

/// Runs a line whose folder `out` is a file.
#[track_caller]
fn check_unsaved(line: &str, code: i32, answer: &str) {
    let folder = folder();
    folder.write("out", "");
    let ran = folder.line(line);
    assert_eq!(ran.code, code, "{line}: {ran:?}");
    assert!(ran.stdout.contains(answer), "{line}: {ran:?}");
    for wrong in ["out/", "sim replay", "exit code  0"] {
        assert!(!ran.stdout.contains(wrong), "{line}: {ran:?}");
    }
    let error = format!("error[io]: {NO_FOLDER}");
    assert_eq!(ran.stderr.matches(&error).count(), 1, "{line}: {ran:?}");
}

#[test]
fn a_search_prints_its_answer_and_then_why_it_is_not_saved() {
    check_unsaved(ALLOWED_LOSS, 4, "LOST");
    check_unsaved("check pair.ron --set acks=1 --fail-on bug", 4, "LOST");
    check_unsaved("check kip-841 --small", 4, "VIOLATED");
    check_unsaved("compare pair.ron --vary acks=1,all", 4, "LOST");
}

#[test]
fn an_audit_and_a_branch_print_their_answers_without_their_traces() {
    check_unsaved("audit orders.txt --release 4.4 --min-isr 1", 4, "can lose");
    check_unsaved("branch loss.trace.ron --at 7 2", 4, "later steps kept");
    check_unsaved("branch acks-1.session --at 1s kill 2", 4, "the branch");
}

#[test]
fn a_finding_keeps_its_exit_code_without_its_trace() {
    check_unsaved("explore pair.ron --set acks=1", 1, "LOST");
    check_unsaved("check pair.ron --set acks=1 --fail-on any", 1, "LOST");
}

#[test]
fn the_json_has_the_real_exit_code_and_the_reason() {
    let in_use = "loss.trace.ron already exists with different content";
    for (line, reason) in [
        (ALLOWED_LOSS, NO_FOLDER),
        ("run 09-crash --save loss.trace.ron", in_use),
        // This one would exit with 1, but the user has named the folder.
        ("autopsy INCIDENT --save out", NO_FOLDER),
    ] {
        let folder = folder();
        folder.write("out", "");
        let trace = folder.read("loss.trace.ron");
        let incident = format!("'{}'", root().join("cli/example-outage").display());
        let ran = folder.line(&format!("{} --format json", line.replace("INCIDENT", &incident)));
        let answer: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{line}: {ran:?}"));
        assert_eq!((ran.code, &answer["exit"]), (4, &json!(4)), "{line}");
        assert_eq!(answer["unsaved"], json!([reason]), "{line}");
        assert!(!ran.stdout.contains("\"out/"), "{line}: {}", ran.stdout);
        let error: Value = serde_json::from_str(ran.stderr.lines().last().unwrap()).unwrap();
        assert_eq!(error["message"], reason, "{line}");
        assert_eq!(folder.read("loss.trace.ron"), trace, "{line}");
    }
}

#[test]
fn a_file_that_is_no_text_is_not_replaced() {
    let folder = folder();
    let picture = [0x89, b'P', 0xff, 0xfe];
    folder.write("mine.png", picture);
    for line in [
        "run 09-crash --save",
        "shrink loss.trace.ron --out",
        "check pair.ron --faults kill=0 --save-graph",
        "explore pair.ron --sampler swarm --runs 1 --save",
        "report loss.trace.ron --out",
    ] {
        let ran = folder.line(&format!("{line} mine.png"));
        assert!(
            ran.code == 4 && ran.stderr.contains("mine.png already exists"),
            "{line}: {ran:?}"
        );
        assert_eq!(
            std::fs::read(folder.path().join("mine.png")).unwrap(),
            picture,
            "{line}"
        );
    }
}

#[test]
fn an_edited_incident_is_not_replaced() {
    let folder = Folder::new();
    let line = format!("autopsy '{}' --save w", root().join("cli/example-outage").display());
    assert_eq!([folder.line(&line).code, folder.line(&line).code], [1, 1]);
    folder.write("w/incident.ron", "// mine\n");
    assert_eq!(folder.line(&line).code, 4);
    assert_eq!(folder.read("w/incident.ron"), "// mine\n");
}

#[test]
fn a_write_that_breaks_off_leaves_no_file_and_its_error_follows_the_answer() {
    if !has_shell(&[]) {
        return;
    }
    let folder = folder();
    let before = folder.files();
    // The limit lets the first block of a trace through.
    let script = format!("trap '' XFSZ; ulimit -f 1; exec \"$0\" {ALLOWED_LOSS} 2>&1");
    let mut shell = Command::new(SHELL);
    shell.args(["-c", &script, env!("CARGO_BIN_EXE_sim")]);
    let ran = ran(shell.current_dir(folder.path()).output().unwrap());
    let (answer, error) = ran.stdout.split_once("error[io]: cannot write out/").unwrap();
    assert!(
        answer.contains("verdict    LOST") && !answer.contains(" replay "),
        "{ran:?}"
    );
    assert!(error.contains("the system allows no file of this size"), "{ran:?}");
    assert_eq!((ran.code, folder.files()), (4, before));
}

#[test]
fn an_announced_finding_survives_the_end_of_its_process() {
    let folder = Folder::new();
    let mut command = folder.command(&[]);
    command.args(words(
        "explore tour --release 4.4 --set acks=1 --faults kill=2 --budget 1min --jobs 1",
    ));
    let mut search = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(search.stderr.as_mut().unwrap()).lines();
    let path = lines.find_map(|line| Some(line.ok()?.split_once("its trace is ")?.1.to_owned()));
    search.kill().unwrap();
    search.wait().unwrap();
    let replayed = folder.line(&format!("replay {}", path.unwrap()));
    assert!(replayed.code == 0 && replayed.stdout.contains("LOST"), "{replayed:?}");
}

#[test]
fn a_finished_search_leaves_only_the_files_of_its_answer() {
    let folder = folder();
    let ran = folder.line(ALLOWED_LOSS);
    assert!(ran.stderr.contains("its trace is out/pair-so-far.trace.ron"), "{ran:?}");
    let saved = Vec::from_iter(folder.files().into_iter().filter(|file| file.starts_with("out/")));
    assert_eq!((ran.code, saved), (0, vec!["out/pair-0.trace.ron".to_owned()]));
}
