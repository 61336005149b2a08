//! Tests that flags for the way of searching do not change the result of `sim check`, and that an interrupted search can
//! resume.

use std::fs;

use crate::folder::{Folder, Ran};

/// Runs `sim check` with its statistics, so that a comparison of two outputs covers the counts.
#[track_caller]
fn check(folder: &Folder, line: &str, code: i32) -> Ran {
    let ran = folder.line(&format!("check {line} -v"));
    assert_eq!(ran.code, code, "sim check {line}\n{}{}", ran.stdout, ran.stderr);
    ran
}

/// Returns the answer without the lines about the way of searching.
fn what_was_found(ran: &Ran) -> String {
    let lines = ran.stdout.lines();
    let ways = [
        "reductions ",
        "most values ",
        "fingerprints",
        "breadth-first: ",
        "again ",
        "searched ",
    ];
    let how = |line: &&str| ways.iter().any(|way| line.contains(way));
    lines.filter(|line| !how(line)).collect::<Vec<_>>().join("\n")
}

#[test]
fn threads_whole_states_and_other_orders_find_the_same() {
    let folder = Folder::new();
    let usual = check(&folder, "--jobs 1", 0);
    assert_eq!(check(&folder, "--jobs 2", 0).stdout, usual.stdout);
    for how in ["--exact", "--reduce eager", "--reduce none", "--search dfs --jobs 2"] {
        let other = what_was_found(&check(&folder, how, 0));
        let depth = |text: &str| {
            text.lines()
                .filter(|line| !line.starts_with("explored"))
                .collect::<String>()
        };
        assert_eq!(depth(&other), depth(&what_was_found(&usual)), "{how}");
    }
    for (how, reductions) in [
        ("", " states, symbolically"),
        (
            "--max-states 100000",
            "reductions eager (limited by switch proposal_kept)",
        ),
        ("--reduce eager", "reductions eager (limited by switch proposal_kept)"),
        ("--reduce coarse,auto", "reductions coarse, eager "),
        ("--reduce none", "reductions none "),
        ("--reduce coarse", "reductions coarse "),
        ("--reduce coarse,eager", "reductions coarse, eager "),
        ("--exact", "reductions none (eager is off with --exact)"),
        ("--keep-going", "reductions none (eager is off with --keep-going)"),
        (
            "--faults late=1 --reduce eager",
            "reductions eager (limited by switch proposal_kept, fault late)",
        ),
    ] {
        let ran = check(&folder, how, 0);
        assert!(ran.stdout.contains(reductions), "{how}: {}", ran.stdout);
    }
    folder.write("sim.ron", "(reduce: \"none\")");
    let plain = check(&folder, "", 0);
    assert!(plain.stdout.contains("reductions none "), "{}", plain.stdout);
}

#[test]
fn a_search_that_was_cut_short_goes_on_and_ends_with_the_same_counts() {
    let folder = Folder::new();
    let whole = check(&folder, "--checkpoint other", 0);
    check(&folder, "--checkpoint kept --max-states 900", 3);
    assert_eq!(folder.files(), ["kept/smallest-check.checkpoint"]);
    let refused = check(&folder, "--checkpoint kept", 2);
    assert!(refused.stderr.contains("--resume"), "{}", refused.stderr);
    let resumed = check(&folder, "--checkpoint kept --resume", 0);
    assert_eq!(resumed.stdout, whole.stdout);
    assert!(folder.files().is_empty(), "an answered question needs no checkpoint");
}

#[test]
fn a_checkpoint_of_another_search_or_a_damaged_one_is_refused() {
    let folder = Folder::new();
    check(&folder, "--checkpoint kept --max-states 900", 3);
    let other = check(&folder, "--checkpoint kept --resume --exact", 4);
    assert!(
        other.stderr.contains("checkpoint of another search"),
        "{}",
        other.stderr
    );
    let whole = fs::read(folder.path().join("kept/smallest-check.checkpoint")).expect("it was written");
    folder.write("kept/smallest-check.checkpoint", &whole[..whole.len() / 2]);
    let damaged = check(&folder, "--checkpoint kept --resume", 4);
    assert!(damaged.stderr.contains("no whole checkpoint"), "{}", damaged.stderr);
    assert!(damaged.stderr.contains("without --resume"), "{}", damaged.stderr);
    let missing = check(&folder, "--checkpoint elsewhere --resume", 4);
    assert!(missing.stderr.contains("error[io]: "), "{}", missing.stderr);
}

#[test]
fn a_search_begins_anew_where_another_build_kept_it() {
    let folder = Folder::new();
    let whole = check(&folder, "--checkpoint other", 0);
    let old = include_bytes!("../../stored/checkpoints/d99ada6/smallest-check.checkpoint");
    folder.write("kept/smallest-check.checkpoint", old);
    let anew = check(&folder, "--checkpoint kept --resume", 0);
    assert_eq!(anew.stdout, whole.stdout);
    assert!(anew.stderr.contains("the search starts again: "), "{}", anew.stderr);
    assert_eq!(folder.files(), ["kept/smallest-check.checkpoint.old"]);
    let aside = fs::read(folder.path().join("kept/smallest-check.checkpoint.old"));
    assert_eq!(aside.expect("it was moved"), old);
}

#[test]
fn a_search_ends_within_its_memory_and_can_be_stopped() {
    let folder = Folder::new();
    let tight = check(&folder, "tour --faults kill=2 --max-mem 6MiB", 3);
    assert!(tight.stdout.contains("(--max-mem)"), "{}", tight.stdout);
    for (line, text) in [
        ("--max-mem 12", "512MiB"),
        ("--resume", "--checkpoint"),
        ("--search dfs --exact", "--search bfs"),
        ("--reduce sleep", "coarse"),
    ] {
        let refused = check(&folder, line, 2);
        assert!(refused.stderr.contains(text), "{line}: {}", refused.stderr);
    }
}

#[test]
fn a_search_that_is_killed_goes_on_from_its_last_checkpoint() {
    let folder = Folder::new();
    // The first search stops at its bound and leaves a checkpoint. Killing the resumed search must keep this checkpoint
    // intact.
    check(&folder, "tour --faults kill=1 --checkpoint kept --max-states 20000", 3);
    let mut going = folder.command(&[
        "check",
        "tour",
        "--faults",
        "kill=1",
        "--checkpoint",
        "kept",
        "--resume",
    ]);
    let mut going = going.spawn().expect("the program starts");
    going.kill().expect("it can be killed");
    going.wait().expect("it ends");
    let resumed = check(
        &folder,
        "tour --faults kill=1 --checkpoint kept --resume --max-states 60000",
        3,
    );
    // With more threads than processors, they take blocks from each other.
    let whole = check(
        &folder,
        "tour --faults kill=1 --checkpoint other --max-states 60000 --jobs 7",
        3,
    );
    assert_eq!(resumed.stdout, whole.stdout);
}

#[test]
fn a_state_space_is_drawn_with_what_was_left_out_counted() {
    let folder = Folder::new();
    let drawn = folder.line("graph --max-nodes 12");
    assert_eq!(drawn.code, 0, "{}", drawn.stderr);
    assert!(drawn.stdout.starts_with("digraph states {\n"), "{}", drawn.stdout);
    assert_eq!(
        drawn
            .stdout
            .lines()
            .filter(|line| line.contains("[label=") && !line.contains("->"))
            .count(),
        12
    );
    assert!(drawn.stderr.contains("left out"), "{}", drawn.stderr);
    assert_eq!(
        folder.line("graph --max-nodes 12").stdout,
        drawn.stdout,
        "the same bytes each time"
    );
    let object = folder.line("graph --max-nodes 12 --to json").stdout;
    assert!(
        object.starts_with(r#"{"schema":"sim.graph/1","what":"states","initial":1,"nodes":[{"id":0,"#),
        "{object}"
    );
}

#[test]
fn what_must_come_in_the_end_is_judged_where_runs_come_to_rest() {
    let folder = Folder::new();
    let line = "smallest --property leader-returns --property write-answered --property isr-recovers";
    let judged = check(&folder, line, 0);
    assert!(
        judged.stdout.contains("isr-recovers            holds"),
        "{}",
        judged.stdout
    );
    let other = check(&folder, &format!("{line} --search dfs --max-depth 4"), 3);
    assert!(other.stdout.contains("\nliveness   undecided\n"), "{}", other.stdout);
}

#[test]
fn a_property_without_an_instance_is_reported_and_not_held() {
    let folder = Folder::new();
    let case = include_str!("../../scenarios/tests/cases/property-not-asked.ron");
    folder.write("case.ron", case);
    let reason = "isr-active (needs KRaft, and this is ZooKeeper)";
    for command in ["check", "explore", "run"] {
        let ran = folder.line(&format!("{command} case.ron"));
        let text = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(ran.code, 3, "{command}: {text}{}", ran.stderr);
        assert!(text.contains(reason), "{command}: {text}");
        assert!(
            !text.contains("HOLDS") && !text.contains("none found"),
            "{command}: {text}"
        );
        let json = folder.line(&format!("{command} case.ron --format json")).stdout;
        assert!(
            json.contains(r#""not_applicable":[{"name":"isr-active","reason":"#),
            "{json}"
        );
        let refused = folder.line(&format!("{command} case.ron --property isr-active"));
        assert_eq!(refused.code, 2, "{command}: {}", refused.stdout);
        assert!(
            refused.stderr.contains("`isr-active` is not applicable"),
            "{}",
            refused.stderr
        );
    }
}

#[test]
fn headings_show_the_settings_that_were_used() {
    let folder = Folder::new();
    let changed = "tour --set min.insync.replicas=1";
    let explored = folder
        .line(&format!(
            "explore {changed} --release kraft-4.3 --faults kill=1 --sampler swarm --runs 2"
        ))
        .stdout;
    assert!(
        explored.contains("3 replicas, acks=all, min.insync.replicas=1"),
        "{explored}"
    );

    let checked = folder.line(&format!("check {changed} --max-depth 1 -v")).stdout;
    let bounds = checked.lines().find(|line| line.starts_with("bounds "));
    assert!(
        bounds.is_some_and(|line| line.ends_with(", min.insync.replicas=1")),
        "{checked}"
    );

    let ran = folder.line(&format!("run {changed}")).stdout;
    assert_eq!(ran.lines().nth(1), Some("settings  min.insync.replicas=1"), "{ran}");
}

#[test]
fn a_member_that_its_twin_has_fenced_needs_no_partition() {
    let folder = Folder::new();
    let member = |id: &str, more: &str| format!(r#"Member(id: "{id}", group: "g", topic: "t", instance: "i", {more})"#);
    let cluster = r#"control: Kraft(controllers: [101]), brokers: [1], topics: [(name: "t")], faults: (kill: 1)"#;
    let clients = [member("a", "stops: Exit"), member("b", "")].join(", ");
    folder.write(
        "twins.ron",
        format!(r#"(name: "twins", {cluster}, clients: [{clients}])"#),
    );
    let ran = folder.line("check twins.ron");
    assert!(ran.stdout.contains("HOLDS"), "{}{}", ran.stdout, ran.stderr);
}

#[test]
fn a_replay_shows_the_steps_of_one_client_of_a_search() {
    let folder = Folder::with_scenarios();
    let steps = |client: &str| {
        let ran = folder.line(&format!(
            "replay scenarios/bugs/kafka-16352/regression.trace.ron --only client:{client} --format jsonl"
        ));
        ran.stdout.lines().count()
    };
    let (own, faults) = (steps("p"), steps("other"));
    assert!(faults < own && own < 18, "{faults} and {own} of 18 steps");
}

#[test]
fn either_of_two_properties_that_one_step_violates_meets_the_expectation() {
    let folder = Folder::new();
    let ran = folder.line("check kafka-16757 --small");
    assert!(
        ran.code == 0 && ran.stdout.contains("VIOLATED level-is-quiet"),
        "{ran:?}"
    );
    let scenario = scenarios::builtin::find("kafka-16757").unwrap().text;
    folder.write(
        "other.ron",
        scenario.replace(r#"Violates("level-is-quiet")"#, r#"Violates("isr-active")"#),
    );
    let ran = folder.line("check other.ron --small");
    assert_eq!(ran.code, 0, "{ran:?}");
}
