//! Tests that a command accepts the flags that it ignores and warns about them, and that a default for scenarios never stops a command.

use crate::folder::{Folder, ran, root};

const TRACE: &str = "tour-294.trace.ron";

/// Returns a folder with a trace that was recorded under `hw-truncation`.
fn folder() -> Folder {
    let folder = Folder::with_scenarios();
    let stored = root().join("stored/traces/d99ada6").join(TRACE);
    folder.write(TRACE, std::fs::read(stored).expect("the trace is stored there"));
    folder
}

/// Checks that the command prints the same without the flags, and that its warnings name them and another way.
#[track_caller]
fn are_ignored(line: &str, flags: &str) {
    // Each call gets a folder of its own, because some write files.
    let (without, with) = (folder().line(line), folder().line(&format!("{line} {flags}")));
    let text = format!("sim {line} {flags}\n{}", with.stderr);
    assert_eq!((with.code, &with.stdout), (without.code, &without.stdout), "{text}");
    for flag in flags.split(' ').filter(|word| word.starts_with("--")) {
        assert!(with.stderr.contains(flag), "{text}");
    }
    assert!(
        with.stderr.contains("warning") && with.stderr.contains("help"),
        "{text}"
    );
}

#[test]
#[ignore = "slow"]
fn rules_are_ignored_with_a_warning_where_they_change_nothing() {
    for command in [
        "replay tour-294.trace.ron",
        "explain tour-294.trace.ron",
        "describe tour-294.trace.ron",
        "shrink tour-294.trace.ron --out x.trace.ron",
        "new bug x --from tour-294.trace.ron",
        "conform scenarios/recordings/elr-kraft-4.3.txt",
        "validate scenarios/tour/scenario.ron",
        "list releases",
        "selfcheck --seeds 1",
        "spec trunc-hw --replicas 2 --log-size 1 --records 1 --max-leader-epoch 1",
        "lab list",
        "lab show 7",
        "lab check 7",
    ] {
        are_ignored(command, "--release kraft-3.9 --set min.insync.replicas=1");
    }
}

#[test]
#[ignore = "slow"]
fn other_flags_without_effect_are_ignored_with_a_warning() {
    for (line, flag) in [
        ("describe tour-294.trace.ron", "--seed 1"),
        ("describe tour-294.trace.ron --logs", "--topic t"),
        ("describe tour-294.trace.ron --logs", "--kafka 3.9"),
        ("describe tour-294.trace.ron --quorum", "--view broker:1"),
        (
            "compare tour-294.trace.ron --releases hw-truncation,kraft-4.3",
            "--seed 1",
        ),
        (
            "compare tour-294.trace.ron --releases hw-truncation,kraft-4.3",
            "--release kraft-3.9",
        ),
        ("replay tour-294.trace.ron --continue quiet", "--format json"),
        ("run tour --format json", "--watch"),
        (
            "conform scenarios/recordings/elr-kraft-4.3.txt --format json",
            "--explain",
        ),
    ] {
        are_ignored(line, flag);
    }
}

#[test]
fn each_ignored_flag_gets_a_warning_even_if_the_call_is_quiet() {
    let ran = folder().line("lab list --quiet --release kraft-3.9 --set min.insync.replicas=1");
    assert_eq!(ran.stderr.matches("warning[usage]").count(), 2, "{}", ran.stderr);
}

#[test]
fn a_preset_of_sim_ron_or_of_a_variable_is_a_default_for_scenarios() {
    let folder = folder();
    let compare = ["compare", TRACE, "--vary", "min.insync.replicas=1,2"];
    let (replayed, compared) = (folder.sim(&["replay", TRACE]), folder.sim(&compare));
    let mut with_variable = folder.command(&["replay", TRACE]);
    let with_variable = with_variable.env("SIM_RELEASE", "kraft-3.9").output();
    let with_variable = ran(with_variable.expect("the program was built"));
    assert_eq!(with_variable.stdout, replayed.stdout);
    let told = "SIM_RELEASE=kraft-3.9 has no effect here";
    assert!(with_variable.stderr.contains(told), "{}", with_variable.stderr);
    folder.write("sim.ron", "(preset: \"kip-101\")");
    assert_eq!(folder.sim(&["replay", TRACE]).stdout, replayed.stdout);
    assert_eq!(folder.sim(&compare).stdout, compared.stdout);
    for line in ["lab list", "list releases", "spec kip-320"] {
        let ran = folder.line(line);
        assert_eq!(ran.code, 0, "sim {line}\n{}", ran.stderr);
    }
}

#[test]
fn timing_is_told_by_every_command() {
    let ran = Folder::new().line("list releases --timing");
    assert!(ran.stderr.starts_with("took "), "{}", ran.stderr);
}
