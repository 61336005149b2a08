//! Tests files as users save and paste them: with a byte-order mark, in UTF-16, with other line breaks, spaces and prompts.

use expect_test::{Expect, expect};

use crate::folder::{Folder, root};

/// Returns a folder with the inputs of `scenarios/tests/cases/input`.
fn folder() -> Folder {
    let folder = Folder::new();
    for entry in std::fs::read_dir(root().join("scenarios/tests/cases/input")).expect("the folder exists") {
        let entry = entry.expect("it stays while it is read");
        let content = std::fs::read(entry.path()).expect("it is a file");
        folder.write(&entry.file_name().to_string_lossy(), content);
    }
    folder
}

/// Runs a line. Compares the answer after the text `after`, the errors, and the exit code.
#[track_caller]
fn check(folder: &Folder, line: &str, after: &str, expected: Expect) {
    let ran = folder.line(line);
    let answer = ran.stdout.split_once(after).map_or("", |(_, answer)| answer);
    expected.assert_eq(&format!("{answer}{}exit {}\n", ran.stderr, ran.code));
}

/// Encodes a text as PowerShell writes it to a file.
fn utf16(text: &str) -> Vec<u8> {
    let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn a_pasted_table_is_compared_by_its_cells() {
    let folder = folder();
    for file in ["pasted-spaces-same.txt", "pasted-with-prompt-same.txt", "table.txt"] {
        let ran = folder.line(&format!("describe scenario.ron --against {file}"));
        assert!(ran.stdout.ends_with("  no difference\n"), "{file}: {}", ran.stdout);
        assert_eq!(ran.code, 0, "{file}");
    }
    check(
        &folder,
        "describe scenario.ron --against pasted-bom.txt",
        "against pasted-bom.txt\n",
        expect![[r#"
              t-0 Leader: 2 -> 1
            exit 1
        "#]],
    );
    check(
        &folder,
        "describe two.ron --topic orders --against pasted-from-terminal.txt",
        "against pasted-from-terminal.txt\n",
        expect![[r#"
              orders Configs: (nothing) -> min.insync.replicas=1
              orders-0 Leader: 2 -> 1
              orders-0 Isr: 2,3 -> 1,2,3
              orders-1 Isr: 2,3 -> 2,3,1
            exit 1
        "#]],
    );
}

#[test]
fn an_expected_table_may_have_other_line_ends_spaces_and_encoding() {
    let folder = folder();
    folder.write("powershell.txt", utf16(&folder.read("table.txt")));
    for file in [
        "expect-crlf.txt",
        "expect-no-final-newline.txt",
        "pasted-spaces-same.txt",
        "pasted-with-prompt-same.txt",
        "powershell.txt",
    ] {
        let ran = folder.line(&format!("run scenario.ron --show describe --expect-file {file}"));
        assert_eq!(ran.code, 0, "{file}: {}{}", ran.stdout, ran.stderr);
    }
    check(
        &folder,
        "run scenario.ron --show describe --expect-file pasted-bom.txt",
        "pasted-bom.txt differs (stored -> now)\n",
        expect![[r#"
              t-0 Leader: 2 -> 1
              note        this run has none of the random `faults`. `sim explore scenario.ron` adds them
            exit 1
        "#]],
    );
}

#[test]
fn written_tables_are_as_expected_and_replace_only_tables() {
    let folder = folder();
    let run = "run scenario.ron --show describe,logs";
    for _ in 0..2 {
        let ran = folder.line(&format!("{run} --write-expected new.txt"));
        assert_eq!(ran.code, 0, "{}", ran.stderr);
    }
    assert_eq!(folder.line(&format!("{run} --expect-file new.txt")).code, 0);
    folder.write("new.txt", folder.read("new.txt").replace("HW 1", "HW 0"));
    assert_eq!(folder.line(&format!("{run} --expect-file new.txt")).code, 1);

    let before = folder.read("scenario.ron");
    check(
        &folder,
        &format!("{run} --write-expected scenario.ron"),
        "",
        expect![[r#"
            error[io]: scenario.ron is the input of this run
              = help: choose another name
            exit 4
        "#]],
    );
    assert_eq!(folder.read("scenario.ron"), before);
}

#[test]
fn recordings_with_a_byte_order_mark_or_a_line_of_spaces_conform() {
    let folder = folder();
    for file in ["recording-bom.txt", "recording-spaces-only-line.txt"] {
        let ran = folder.line(&format!("conform {file}"));
        assert_eq!(ran.code, 0, "{file}: {}{}", ran.stdout, ran.stderr);
        assert!(ran.stdout.contains("94"), "{file}: {}", ran.stdout);
    }
}

#[test]
fn a_recording_may_say_that_a_follower_never_lags() {
    let folder = folder();
    let text = std::fs::read_to_string(root().join("scenarios/recordings/acks-one-kraft-4.3.txt"));
    let never = "# replica.lag.time.max.ms=9223372036854775807";
    let text = text
        .expect("the recording exists")
        .replace("# auto.leader.rebalance.enable=false", never);
    assert!(text.contains(never));
    folder.write("never.txt", text);
    let ran = folder.line("conform never.txt");
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
}

#[test]
fn recordings_that_cannot_be_used_are_refused_with_the_place() {
    let folder = folder();
    check(
        &folder,
        "conform recording-cp949.txt",
        "",
        expect![[r#"
            error[recording]: the byte 0xa1 is not UTF-8 text
             --> recording-cp949.txt:2:15
              = help: save the file as UTF-8
            exit 4
        "#]],
    );
    check(
        &folder,
        "conform recording-duplicate-broker.txt",
        "",
        expect![[r#"
            error[recording]: broker 2 is listed twice
             --> recording-duplicate-broker.txt:2:1
              |
            2 | # kafka 3.9.1 · zk · brokers 1,2,2 · 1 zookeeper
              | ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
              = note: nothing was run
            exit 4
        "#]],
    );
    check(
        &folder,
        "conform recording-session-0.txt",
        "",
        expect![[r#"
            error[recording]: zookeeper.session.timeout.ms=0 is not possible
             --> recording-session-0.txt:3:1
              |
            3 | # zookeeper.session.timeout.ms=0
              | ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ expected a whole number of milliseconds, at least 1
              = note: nothing was run
            exit 4
        "#]],
    );
    for file in ["cp949", "duplicate-broker", "session-0"] {
        assert_eq!(folder.line(&format!("validate recording-{file}.txt")).code, 4, "{file}");
    }
}

#[test]
fn traces_scenarios_and_settings_may_have_a_byte_order_mark_and_odd_spaces() {
    let folder = folder();
    folder.write("utf16.ron", utf16(&folder.read("scenario.ron")));
    for line in ["replay bom.trace.ron", "validate nbsp.ron", "run utf16.ron"] {
        let ran = folder.line(line);
        assert_eq!(ran.code, 0, "sim {line}: {}{}", ran.stdout, ran.stderr);
    }
    folder.write("sim.ron", folder.read("settings-bom.ron"));
    let ran = folder.line("list settings");
    let jobs = ran.stdout.lines().find(|line| line.starts_with("jobs"));
    let words: Vec<&str> = jobs.unwrap_or_default().split_whitespace().take(3).collect();
    assert_eq!(words, ["jobs", "1", "sim.ron"], "{}{}", ran.stdout, ran.stderr);
}

#[test]
fn signs_of_a_word_processor_and_control_characters_are_named() {
    let folder = folder();
    folder.write(
        "quotes.ron",
        "(name: “x”, control: Kraft(controllers: [101]), brokers: [1])",
    );
    check(
        &folder,
        "run quotes.ron",
        "",
        expect![[r#"
            error[scenario]: `“` is a typographic quote
             --> quotes.ron:1:8
              |
            1 | (name: “x”, control: Kraft(controllers: [101]), brokers: [1])
              |        ^
              = help: write `"`
              = note: the file has 2 such signs
            exit 4
        "#]],
    );
    folder.write("comma.trace.ron", "(format: 1，\n)");
    check(
        &folder,
        "replay comma.trace.ron",
        "",
        expect![[r#"
            error[trace]: `，` is a full-width comma
             --> comma.trace.ron:1:11
              |
            1 | (format: 1，
              |           ^^
              = help: write `,`
            exit 4
        "#]],
    );
    let line = "explore control-characters.ron --sampler swarm --runs 600 --property no-committed-loss --out x";
    let ran = folder.line(line);
    assert!(!(ran.stdout + &ran.stderr).contains(['\u{1b}', '\u{7}']));
    check(
        &folder,
        line,
        "",
        expect![[r#"
            error[scenario]: this id has the control character U+001B
             --> control-characters.ron:3:22
              |
            3 | ...cer(id:"A\u{1b}[31mRED\u{1b}]0;title\u{7}\"q\" <b>&x; =1+1 \\ \n- fake...
              |           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
              = help: remove the control character

            error[scenario]: this rack has the control character U+001B
             --> control-characters.ron:4:10
              |
            4 | racks:{1:"A\u{1b}[31mRED\u{1b}]0;title\u{7}\"q\" <b>&x; =1+1 \\ \n- fake:...
              |          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
              = help: remove the control character
            exit 4
        "#]],
    );
}

#[test]
#[ignore = "slow"]
fn each_kind_of_file_has_the_same_size_limit_in_all_commands() {
    let folder = Folder::new();
    let stored = root().join("stored/traces/d99ada6/tour-294.trace.ron");
    let trace = std::fs::read_to_string(stored).expect("the trace is stored there");
    let padding = format!("// {}\n", "x".repeat(1_000)).repeat(17_000);
    folder.write("large.trace.ron", trace + &padding);
    let ran = folder.line("validate large.trace.ron");
    assert_eq!(ran.stdout, "large.trace.ron   trace   valid\n", "{}", ran.stderr);
    assert_eq!(folder.line("replay large.trace.ron --at 1").code, 0);
    folder.write("large.txt", padding.replace("//", "#"));
    for command in ["validate", "conform"] {
        let ran = folder.line(&format!("{command} large.txt"));
        assert_eq!(ran.code, 4);
        assert!(ran.stderr.contains("this is larger than 16 MiB"), "{}", ran.stderr);
    }
}
