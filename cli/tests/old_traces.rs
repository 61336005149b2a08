//! Tests traces from a build with other rules. Each command gives them the same one of three results, and they open
//! completely: steps, texts, verdict, and the first difference.

use expect_test::{Expect, expect};

use crate::folder::{Folder, root};

/// Returns a folder with a trace whose step 8 starts a broker that is running.
fn folder() -> Folder {
    let stored = root().join("stored/traces/d99ada6/tour-294.trace.ron");
    let text = std::fs::read_to_string(stored).expect("the trace is stored there");
    let changed = text.replacen("(8,Environment(Kill((1)))", "(8,Environment(Start((1)))", 1);
    assert_ne!(text, changed);
    let folder = Folder::new();
    folder.write("old.trace.ron", changed);
    // All steps of this trace replay, but the recorded violation does not occur.
    folder.write(
        "other.trace.ron",
        text.replacen("no-committed-loss", "log-agreement", 1),
    );
    folder
}

#[track_caller]
fn check(folder: &Folder, line: &str, expected: Expect) {
    let ran = folder.line(line);
    assert_eq!(ran.code, 5, "sim {line}");
    assert!(ran.stderr.starts_with("error[replay]: "), "sim {line}: {}", ran.stderr);
    expected.assert_eq(&ran.stdout);
}

#[test]
fn replay_shows_the_later_steps_as_they_were_recorded() {
    let folder = folder();
    check(
        &folder,
        "replay old.trace.ron",
        expect![[r#"
            old   release hw-truncation   12 steps   violates no-committed-loss

             1  client c1 -> broker 1   produce m1 (acks=all)
             2  broker 1 appends m1 at offset 0
             3  broker 2 receives m1 (HW 0 in the response)
             4  broker 3 receives m1 (HW 0 in the response)
             5  broker 3 fetches offset 1
             6  broker 2 fetches offset 1                         <- m1 is committed here
             7  broker 1 acknowledges m1 to c1                    <- and acknowledged here
                  (as recorded from here on: step 8 no longer fits this build)
             8  kill broker 1
             9  controller: session of broker 1 ends
            10  deliver controller -> broker 3 metadata: Metadata [p0 leader 2 e1 isr 2,3] [broker 1 Fenced life 1]
            11  kill broker 2
            12  controller: session of broker 2 ends
                  check: m1 was acknowledged at offset 0, but leader 3 ends at offset 0
                  VIOLATED no-committed-loss
        "#]],
    );
    check(
        &folder,
        "replay old.trace.ron --only broker:3 --from 6",
        expect![[r#"
        old   release hw-truncation   12 steps   violates no-committed-loss

              (as recorded from here on: step 8 no longer fits this build)
        10  deliver controller -> broker 3 metadata: Metadata [p0 leader 2 e1 isr 2,3] [broker 1 Fenced life 1]
              check: m1 was acknowledged at offset 0, but leader 3 ends at offset 0
              VIOLATED no-committed-loss
    "#]],
    );
    check(
        &folder,
        "replay other.trace.ron --from 11",
        expect![[r#"
            other   release hw-truncation   12 steps   violates log-agreement

            11  broker 2 crashes (killed)
            12  its session ends; controller elects broker 3      leader 2 -> 3, epoch 1 -> 2, ISR 3
                  check: m1 was acknowledged at offset 0, but leader 3 ends at offset 0
                  VIOLATED log-agreement
                  (as recorded: this build does not reproduce it)
        "#]],
    );
    let ran = folder.line("replay old.trace.ron --format json");
    assert_eq!(ran.code, 5);
    assert_eq!(ran.stdout.matches("\"sentence\":").count(), 12);
    assert!(
        ran.stdout
            .contains("\"differs\":{\"step\":8,\"recorded\":\"kill broker 1\","),
        "{}",
        ran.stdout
    );
}

#[test]
fn explain_tells_the_recorded_verdict() {
    let folder = folder();
    check(
        &folder,
        "explain old.trace.ron",
        expect![[r#"
            step 12 violates no-committed-loss: m1 was acknowledged at offset 0, but leader 3 ends at offset 0

            This is the recorded verdict. Its causes are unknown, because this build does not reproduce it.

            steps about m1

             1  client c1 -> broker 1   produce m1 (acks=all)
             2  broker 1 appends m1 at offset 0
             3  broker 2 receives m1 (HW 0 in the response)
             4  broker 3 receives m1 (HW 0 in the response)
             6  broker 2 fetches offset 1                         <- m1 is committed here
             7  broker 1 acknowledges m1 to c1                    <- and acknowledged here

              replay      sim replay old.trace.ron --diff
        "#]],
    );
    check(
        &folder,
        "explain old.trace.ron --step 9",
        expect![[r#"
            step 9, as recorded

             9  controller: session of broker 1 ends

            Its causes are unknown, because this build reproduces the trace only up to step 7.

              replay      sim replay old.trace.ron --diff
        "#]],
    );
}

#[test]
fn describe_shows_the_last_state_that_is_known() {
    let folder = folder();
    check(
        &folder,
        "describe old.trace.ron --logs",
        expect![[r#"
            after step 7, the last step that this build reproduces, not 12
            t-0  epoch 0  leader 1  isr 1,2,3  min.insync.replicas 2
              broker 1 L  |m1 e0|            LEO 1  HW 1
              broker 2 F  |m1 e0|            LEO 1  HW 0   <- behind by one fetch
              broker 3 F  |m1 e0|            LEO 1  HW 0   <- behind by one fetch
        "#]],
    );
    check(
        &folder,
        "describe old.trace.ron --at 2 --logs",
        expect![[r#"
        t-0  epoch 0  leader 1  isr 1,2,3  min.insync.replicas 2
          broker 1 L  |m1 e0|            LEO 1  HW 0
          broker 2 F  |                  LEO 0  HW 0   <- behind by one record
          broker 3 F  |                  LEO 0  HW 0   <- behind by one record
    "#]],
    );
}

#[test]
fn validate_says_that_it_no_longer_reproduces() {
    check(
        &folder(),
        "validate old.trace.ron other.trace.ron",
        expect![[r#"
        old.trace.ron   trace   no longer reproduces
        other.trace.ron   trace   no longer reproduces
    "#]],
    );
}

#[test]
fn what_needs_the_whole_trace_is_refused() {
    let folder = folder();
    check(&folder, "shrink old.trace.ron", expect![""]);
    check(&folder, "new bug x --from old.trace.ron", expect![""]);
    // Each side of a comparison runs the steps that its rules allow.
    let ran = folder.line("compare old.trace.ron --releases hw-truncation,kraft-4.3");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
}

#[test]
fn renew_finds_the_same_violation_under_the_rules_of_this_build() {
    let folder = folder();
    let ran = folder.line("replay old.trace.ron --renew");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    assert!(
        ran.stdout.contains("no-committed-loss is violated in "),
        "{}",
        ran.stdout
    );
    let again = folder.line("replay out/old-renewed.trace.ron");
    assert_eq!(again.code, 0, "{}", again.stderr);
    assert!(again.stdout.contains("VIOLATED no-committed-loss"), "{}", again.stdout);
    // A trace that replays needs no search.
    let ran = folder.line("replay out/old-renewed.trace.ron --renew");
    assert!(
        ran.stdout.starts_with("This build repeats the whole trace"),
        "{}",
        ran.stdout
    );
}

#[test]
fn a_renewed_trace_checks_only_the_recorded_property() {
    let folder = folder();
    let ran = folder.line("replay other.trace.ron --renew");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    let again = folder.line("replay out/other-renewed.trace.ron");
    assert_eq!(again.code, 0, "{}", again.stderr);
    assert!(again.stdout.ends_with("VIOLATED log-agreement\n"), "{}", again.stdout);
    let renewed = folder.read("out/other-renewed.trace.ron");
    assert!(renewed.contains("properties: [\"log-agreement\"]"), "{renewed}");
    assert!(renewed.contains("expect: Violates(\"log-agreement\")"), "{renewed}");
}

/// Each crash has another digest, as if the model had one more operation in it. All steps are possible, and m1 is lost.
const OTHER_DIGEST: &str = include_str!("old_traces/other-digest.trace.ron");
const NOTE: &str = "recorded by sim 0.6.0; details differ from step ";

fn folder_with(text: &str) -> Folder {
    let folder = Folder::new();
    folder.write("t.trace.ron", text);
    folder
}

fn json(folder: &Folder, line: &str) -> serde_json::Value {
    serde_json::from_str(&folder.line(&format!("{line} --format json")).stdout).unwrap()
}

#[test]
fn each_command_takes_a_trace_whose_details_differ() {
    let folder = folder_with(OTHER_DIGEST);
    for line in [
        "replay t.trace.ron",
        "replay t.trace.ron --continue quiet",
        "explain t.trace.ron --step 9",
        "shrink t.trace.ron",
        "report t.trace.ron",
        "describe t.trace.ron",
        "validate t.trace.ron",
        "branch t.trace.ron --at 10",
        "export t.trace.ron --to csv",
        "compare t.trace.ron --releases hw-truncation,kraft-4.3",
    ] {
        let ran = folder.line(line);
        let output = ran.stdout + &ran.stderr;
        assert_eq!((ran.code, output.matches(NOTE).count()), (0, 1), "{line}\n{output}");
        assert!(!output.contains("as recorded"), "{line}\n{output}");
    }
    let replayed = json(&folder, "replay t.trace.ron");
    assert_eq!(replayed["answer"], "LOST");
    assert_eq!(replayed["reproduction"]["result"], "still-reproduces");
    assert_eq!(replayed["reproduction"]["details_differ_from"], 8);
    assert!(!folder.line("replay t.trace.ron --verify off").stdout.contains(NOTE));
    scenarios::testing::check_trace(OTHER_DIGEST);
}

#[test]
fn renew_records_a_trace_whose_details_differ_with_the_same_steps() {
    let folder = folder_with(OTHER_DIGEST);
    assert_eq!(folder.line("replay t.trace.ron --renew").code, 0);
    let renewed = json(&folder, "replay out/t-renewed.trace.ron");
    assert_eq!(renewed["reproduction"]["result"], "same");
    assert_eq!(renewed["steps"], json(&folder, "replay t.trace.ron")["steps"]);
}

#[test]
fn a_trace_without_a_violation_claims_that_nothing_is_violated() {
    let lines = OTHER_DIGEST.lines().filter(|line| !line.contains("violated:"));
    let folder = folder_with(&Vec::from_iter(lines).join("\n"));
    for verb in ["replay", "explain", "validate", "shrink"] {
        let ran = folder.line(&format!("{verb} t.trace.ron"));
        assert_eq!(ran.code, 5, "{verb}");
        assert!(
            ran.stderr.contains("step 12 violates no-committed-loss"),
            "{}",
            ran.stderr
        );
    }
    assert_eq!(folder.line("replay t.trace.ron --renew").code, 0);
    assert_eq!(
        json(&folder, "replay out/t-renewed.trace.ron")["violated"]["about"],
        "m1"
    );
}

#[test]
fn a_claim_comes_true_even_if_another_property_fails_before_it() {
    let folder = folder_with(&OTHER_DIGEST.replace("properties: [\"no-committed-loss\"],", ""));
    assert_eq!(
        json(&folder, "replay t.trace.ron")["reproduction"]["result"],
        "still-reproduces"
    );
    assert_eq!(json(&folder, "shrink t.trace.ron")["property"], "no-committed-loss");
}

#[test]
fn an_action_that_the_model_lacks_is_an_impossible_step() {
    let folder = folder_with(&OTHER_DIGEST.replace("Environment(Kill((1)))", "Environment(Evict((1)))"));
    let ran = folder.line("replay t.trace.ron");
    assert_eq!(ran.code, 5);
    assert!(ran.stdout.contains(" 8  kill broker 1\n"), "{}", ran.stdout);
    let replayed = json(&folder, "replay t.trace.ron");
    assert_eq!(replayed["reproduction"]["result"], "no-longer-reproduces");
    assert_eq!(replayed["steps"][7]["action"], "Environment(Evict((1)))");
    assert_eq!(replayed["steps"].as_array().unwrap().len(), 12);
    for line in [
        "report t.trace.ron",
        "describe t.trace.ron",
        "export t.trace.ron --to csv",
    ] {
        assert_eq!(folder.line(line).code, 5, "{line}");
    }
    let exported = folder.line("export t.trace.ron --to rust-test").stdout;
    assert!(exported.contains("(8,Environment(Evict((1))),[],"), "{exported}");
}

#[test]
fn earlier_model_has_no_effect_and_is_not_written_again() {
    let with_field = |text: &str| text.replacen("brokers: [", "earlier_model: true, brokers: [", 1);
    let folder = folder_with(&with_field(OTHER_DIGEST));
    folder.write(
        "s.ron",
        with_field(r#"(name: "s", control: Kraft(controllers: [101]), brokers: [1])"#),
    );
    for line in ["validate s.ron", "validate t.trace.ron", "replay t.trace.ron --renew"] {
        let ran = folder.line(line);
        assert_eq!(ran.code, 0, "{line}");
        assert!(ran.stderr.contains("`earlier_model` has no effect"), "{}", ran.stderr);
    }
    assert!(!folder.read("out/t-renewed.trace.ron").contains("earlier_model"));
}

/// In these traces a broker goes on fetching during its controlled shutdown, which Kafka's brokers do not.
#[test]
fn a_timed_trace_that_no_longer_reproduces_is_renewed_by_its_script() {
    for stored in ["d99ada6/clock-kraft.trace.ron", "faf5ab7e/timed.trace.ron"] {
        let folder = Folder::new();
        folder.write(
            "t.trace.ron",
            std::fs::read(root().join("stored/traces").join(stored)).unwrap(),
        );

        let refused = folder.line("replay t.trace.ron");
        assert_eq!(refused.code, 5);
        assert!(refused.stderr.contains("t.trace.ron --renew"), "{}", refused.stderr);

        let renewed = folder.line("replay t.trace.ron --renew");
        assert_eq!(renewed.code, 0, "{}", renewed.stdout);
        assert_eq!(folder.line("replay out/t-renewed.trace.ron").code, 0);
    }
}
