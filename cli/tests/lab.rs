//! Tests of playing a lab with the answers of a file, and of comparing many such files.

use expect_test::{Expect, expect};

use crate::folder::Folder;

/// The right answers to the questions of lab 1.
const RIGHT: &str = "# lab 1\n3\n2\n1\n1\n";

/// Checks the lines about the answers, and the exit code.
#[track_caller]
fn check(answers: &str, expected: Expect) {
    let folder = Folder::new();
    folder.write("answers.txt", answers);
    let ran = folder.line("lab play 1 --answers answers.txt");
    let told = ["   ?", "   >", "   right", "   You chose", "   The answer"];
    let mut text = String::new();
    for line in ran.stdout.lines() {
        if told.iter().any(|start| line.starts_with(start)) || line.contains("predictions") {
            text += &format!("{}\n", line.trim());
        }
    }
    expected.assert_eq(&format!("{text}{}exit {}\n", ran.stderr, ran.code));
}

#[test]
fn right_answers_end_with_exit_code_0() {
    check(
        RIGHT,
        expect![[r#"
            ? Which broker is the leader of partition 2 (orders-2)?
            > 3
            right
            ? If any one broker fails, can every partition of events still have a leader?
            > 2
            right: Each partition has in-sync replicas on two different brokers, so one
            ? What happens if you create a topic with replication factor 3 on a cluster
            > 1
            right: Each replica of a partition must be on a different broker, so three
            ? How many of the first five partitions does broker 3 lead?
            > 1
            right
            4 of 4 predictions were right.
            exit 0
        "#]],
    );
}

#[test]
fn a_wrong_answer_is_corrected() {
    check(
        "1\n1\n1\n5\n",
        expect![[r#"
            ? Which broker is the leader of partition 2 (orders-2)?
            > 1
            You chose “1”
            The answer is “3”
            ? If any one broker fails, can every partition of events still have a leader?
            > 1
            You chose “Only if the broker leads nothing”: The failed broker may be a
            The answer is “Yes”: Each partition has in-sync replicas on two different
            ? What happens if you create a topic with replication factor 3 on a cluster
            > 1
            right: Each replica of a partition must be on a different broker, so three
            ? How many of the first five partitions does broker 3 lead?
            > 5
            You chose “5”
            The answer is “1”
            1 of 4 predictions were right.
            exit 1
        "#]],
    );
}

#[test]
fn answers_are_read_in_all_usual_encodings() {
    let folder = Folder::new();
    folder.write("plain.txt", RIGHT);
    folder.write("windows.txt", format!("\u{feff}{}", RIGHT.replace('\n', "\r\n")));
    let utf16: Vec<u8> = format!("\u{feff}{RIGHT}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    folder.write("wide.txt", utf16);
    folder.write("short.txt", "3\n");
    let ran = folder.line("lab grade 1 plain.txt windows.txt wide.txt short.txt");
    expect![[r#"
        sheet        right  of  wrong
        plain.txt    4      4
        windows.txt  4      4
        wide.txt     4      4
        short.txt    1      4   2,3,4
    "#]]
    .assert_eq(&ran.stdout);
    assert_eq!(ran.code, 0);
}

/// Grades a sheet, and returns the numbers of its wrong answers.
#[track_caller]
fn wrong(lab: &str, sheet: &str) -> String {
    let folder = Folder::new();
    folder.write("sheet.txt", sheet);
    let ran = folder.line(&format!("lab grade {lab} sheet.txt"));
    let line = ran.stdout.lines().nth(1).expect("a line for the sheet").to_owned();
    line.split_whitespace().nth(3).unwrap_or_default().to_owned()
}

#[test]
fn a_sheet_that_is_empty_or_ends_early_does_not_pass() {
    let folder = Folder::new();
    folder.write("empty.txt", "");
    folder.write("short.txt", "3\n3,1\n");
    for (sheet, score, missing) in [("empty.txt", "0 of 7", "7"), ("short.txt", "2 of 7", "5")] {
        let ran = folder.line(&format!("lab play 7 --answers {sheet}"));
        assert_eq!(ran.code, 1, "{sheet}: {}", ran.stderr);
        assert!(
            ran.stdout.contains(&format!("{score} predictions were right.")),
            "{}",
            ran.stdout
        );
        assert!(
            ran.stdout.ends_with(&format!("Without an answer: {missing}.\n")),
            "{}",
            ran.stdout
        );
    }
}

#[test]
fn the_same_answer_may_be_written_in_several_ways() {
    // An ISR has no order.
    assert_eq!(wrong("7", "3\n3,1\n0\n3,1,2\n0\n2\nevents-0, events-4\n"), "");
    assert_eq!(wrong("7", "3\n1,3\n0\n2 1 3\n0\n4.2\n4 0\n"), "");
    assert_eq!(wrong("7 --lang ko", "브로커 3\n1,3\n0\n1,2,3\n0\n4.2\n0, 4\n"), "");
    assert!(!wrong("8", "0,1\n").starts_with('1'));
    assert!(!wrong("3", "1\n3,5,6,8\n").contains('2'));
    assert!(!wrong("13", "2,1\n2,1\n2,1\n").contains(",3,"));
}

#[test]
fn numbers_of_options_from_before_they_were_shuffled_are_still_read() {
    let folder = Folder::new();
    // The right answers to lab 12, with the options in the order of its file.
    folder.write("old.txt", "1\n0\n1\n1\n1\n1\n1\n1\n");
    let grade = |flag: &str| folder.line(&format!("lab grade 12 old.txt{flag}")).stdout;
    assert!(
        grade(" --old-numbers").contains("old.txt  8      8"),
        "{}",
        grade(" --old-numbers")
    );
    assert!(!grade("").contains("old.txt  8"), "{}", grade(""));
    assert_eq!(folder.line("lab play 12 --answers old.txt --old-numbers").code, 0);
}

#[test]
fn without_a_terminal_the_command_names_the_other_ways() {
    let ran = Folder::new().line("lab play 1");
    expect![[r#"
        error[usage]: sim lab play needs a terminal
          = help: --answers FILE plays it with stored answers, `sim lab show 1` prints
                  it with its answers
    "#]]
    .assert_eq(&ran.stderr);
    assert_eq!(ran.code, 2);
}

#[test]
fn the_list_shows_the_stored_progress() {
    let folder = Folder::new();
    let first = |folder: &Folder| {
        folder
            .line("lab list")
            .stdout
            .lines()
            .take(3)
            .map(|line| format!("{line}\n"))
            .collect::<String>()
    };
    expect![[r#"
        lab  title                                               level        minutes
        1    Topics and partitions: make one and read its table  first steps  5
        2    Offsets: reading does not remove                    first steps  5
    "#]]
    .assert_eq(&first(&folder));
    folder.write("state/kafka-replication-sim/labs.txt", "1 2 3\nnot a line\n");
    expect![[r#"
        lab  title                                               level        minutes  progress
        1    Topics and partitions: make one and read its table  first steps  5        2/3
        2    Offsets: reading does not remove                    first steps  5        -
    "#]]
    .assert_eq(&first(&folder));
}

#[test]
fn a_lab_of_your_own_is_played_and_checked() {
    let folder = Folder::new();
    let created = folder.line("lab new my-lab");
    assert_eq!(created.code, 0, "{}", created.stderr);
    assert_eq!(
        folder.files(),
        ["my-lab/lab.ron", "my-lab/scenario.ron", "my-lab/tables.txt"]
    );
    assert_eq!(
        folder.line("lab check my-lab").stdout,
        "lab 100   cells   23   equal   23\n1 lab   cells 23   equal 23\n"
    );
    // Word processors and web pages write spaces of their own.
    let spaced = folder
        .read("my-lab/lab.ron")
        .replace("minutes: ", "minutes:\u{a0}\u{2007}");
    folder.write("my-lab/lab.ron", spaced);
    assert_eq!(folder.line("lab check my-lab").code, 0);
    let korean = folder.line("lab show my-lab --lang ko");
    assert!(korean.stdout.contains("리더가 멈추면"), "{}", korean.stdout);
    assert_eq!(folder.line("report --lab my-lab --out page.html").code, 0);
    // Another broker leads first, so that the stored tables and the answer are wrong.
    let scenario = folder.read("my-lab/scenario.ron").replace("[1, 2, 3]]", "[2, 3, 1]]");
    folder.write("my-lab/scenario.ron", scenario);
    assert_eq!(folder.line("lab check my-lab").code, 1);
    assert_eq!(folder.line("lab check my-lab --write").code, 0);
    let again = folder.line("lab new my-lab");
    assert!(again.stderr.contains("my-lab: it is not empty"), "{}", again.stderr);
    folder.write("my-lab/lab.ron", "(number: 1, nmber: 2)");
    let wrong = folder.line("lab show my-lab");
    assert!(wrong.stderr.contains("nmber"), "{}", wrong.stderr);
}

#[test]
fn a_follower_of_0_11_halts_or_diverges_if_a_power_loss_has_emptied_the_log_of_its_leader() {
    for (seed, violation) in [
        (416_300_200, "VIOLATED isr-recovers"),
        (416_300_041, "VIOLATED isr-complete"),
    ] {
        let run = |preset| {
            Folder::new().line(&format!(
                "run 15-power-loss --seed {seed} --release {preset} --expect any"
            ))
        };
        let old = run("zk-0.11").stdout;
        assert!(
            old.contains("broker 2 keeps what is below offset 0") && old.contains(violation),
            "{old}"
        );
        let fixed = run("zk-2.5");
        assert!(
            fixed.code == 0 && !fixed.stdout.contains("VIOLATED isr"),
            "{}",
            fixed.stdout
        );
    }
}
