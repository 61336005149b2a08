//! Tests traces from a build with other rules. They open completely: steps, texts, verdict, and the first difference.

use expect_test::{Expect, expect};

use crate::folder::{Folder, root};

/// Returns a folder with a trace whose step 8 kills another broker. The later steps do not replay under today's rules.
fn folder() -> Folder {
    let stored = root().join("stored/traces/d99ada6/tour-294.trace.ron");
    let text = std::fs::read_to_string(stored).expect("the trace is stored there");
    let changed = text.replacen("(8,Environment(Kill((1)))", "(8,Environment(Kill((2)))", 1);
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
fn validate_says_that_it_no_longer_replays() {
    check(
        &folder(),
        "validate old.trace.ron other.trace.ron",
        expect![[r#"
        old.trace.ron   trace   no longer replays
        other.trace.ron   trace   no longer replays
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
