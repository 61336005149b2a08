//! One experiment under several rules: equal rules give equal histories, and others differ where their switch is read.

use std::fmt::Write;

use checker::properties::applies::Need;
use checker::properties::find;
use expect_test::{Expect, expect};
use models::config::TimeModel;
use scenarios::bugs::{Catalogue, control};
use scenarios::builtin;
use sim_cluster::compare::{Counted, Plane, Row, Side, acts_apart, follow, played, steps_apart};
use sim_cluster::play::{Options, Table, Until, play, table};
use sim_cluster::{About, Entry};
use sim_core::Span;

#[test]
fn a_trace_parts_where_the_safeguard_acts_and_only_one_side_loses() {
    for bug in Catalogue::embedded().expect("it is valid").bugs {
        let trace = bug.regression.as_ref().expect("every bug has one");
        let decisions = trace.decisions();
        let off = follow("off", &trace.scenario, TimeModel::Free, &decisions).expect("it was recorded");
        assert!(off.impossible.is_empty(), "{}", bug.name);
        let violation = off.violation.as_ref();
        let (step, violation) = violation.unwrap_or_else(|| panic!("the trace of {} does not show it", bug.name));
        assert_eq!(
            (*step, violation.property),
            (decisions.len(), bug.card.property.as_str())
        );
        assert!(steps_apart(&[off.clone(), off.clone()]).is_empty(), "{}", bug.name);
        // An accepted risk has no safeguard.
        if bug.card.safeguard.is_empty() {
            continue;
        }
        let on = follow("on", &control(&bug), TimeModel::Free, &decisions).expect("it can be played");
        assert!(on.violation.is_none(), "{}", bug.name);
        // A liveness violation may appear only after the last step, and no step shows the state of a controller.
        let property = find(&bug.card.property).expect("a card names a property");
        let of_controllers = [Need::Quorum, Need::Upgrade, Need::AutoJoin, Need::Migration];
        let is_of_controller = property.needs.iter().any(|need| of_controllers.contains(need));
        let untold = property.end.is_some() || property.hosted.end.is_some() || is_of_controller;
        assert!(untold || !steps_apart(&[off, on]).is_empty(), "{}", bug.name);
    }
}

#[test]
fn a_script_is_the_same_under_the_same_rules_and_not_under_others() {
    let scenario = builtin::find("08-preferred-leaders").expect("it ships").scenario();
    let options = Options {
        seed: 0,
        until: Until::Quiet,
    };
    let under = |preset: &str| {
        let mut scenario = scenario.clone();
        preset.clone_into(&mut scenario.preset);
        played(preset, &scenario, &options).expect("it can be played")
    };
    let (old, new) = (under("kraft-3.9"), under("kraft-4.3"));
    assert!(acts_apart(&[new.clone(), under("kraft-4.3")], Counted::All).is_empty());
    assert!(!acts_apart(&[old, new], Counted::All).is_empty());
}

#[test]
fn the_same_script_under_two_control_planes_has_the_same_end_and_its_own_windows_without_a_leader() {
    let scenario = builtin::find("23-separate").expect("it ships").scenario();
    let options = Options {
        seed: 0,
        until: Until::Quiet,
    };
    let under = |plane: Plane| {
        let mut scenario = scenario.clone();
        plane.apply(&mut scenario);
        let shown = play(&scenario, &options, None).expect("it can be played");
        let side = played("plane", &scenario, &options).expect("it can be played");
        let last = shown.entries.iter().rev().find_map(|entry| match entry {
            Entry::Label { name, values, .. } if name == "written" => Some(values.clone()),
            Entry::Label { .. } | Entry::Line { .. } => None,
        });
        (
            table(&shown, &last.expect("the script names it"), None, Table::Logs),
            side,
        )
    };
    let (zk, kraft) = (under(Plane::ZooKeeper), under(Plane::Kraft));
    let records = |logs: &str| -> Vec<String> {
        let rows = logs.lines().filter(|line| line.starts_with("  broker"));
        let without_epochs = |row: &str| {
            row.split('|')
                .skip(1)
                .map(|cell| cell.split(" e").next().map(str::to_owned))
                .collect::<Option<String>>()
        };
        rows.filter_map(without_epochs).collect()
    };
    assert_eq!(records(&zk.0), records(&kraft.0));
    // Without a majority, the ISR cannot shrink. Records written with acks=all stay in the log without a response.
    let combined = under(Plane::KraftCombined);
    assert!(records(&combined.0)[0].contains("two") && !records(&kraft.0)[0].contains("two"));
    for (_, side) in [&zk, &kraft, &combined] {
        let account = side.account.as_ref().expect("it was played");
        let windows: Vec<&str> = account.outages.iter().map(|outage| outage.partition.as_str()).collect();
        assert_eq!(windows, ["critical-data-1"]);
        assert!(side.violation.is_none() && account.messages > 0 && account.messages < account.steps);
    }
    assert!(!acts_apart(&[zk.1, kraft.1], Counted::Served).is_empty());
}

/// Parses a history of lines `TIME TEXT`. A `>` marks acts of the script, a `#` marks internals of the control plane.
fn side(history: &str) -> Side {
    let mut acts = 0;
    let mut row = |(step, line): (usize, &str)| {
        let (seconds, text) = line.trim().split_once(' ').expect("a line has a time");
        let about = match text.chars().next() {
            Some('>') => About::Act(acts),
            Some('#') => About::ControlPlane,
            Some(_) | None => About::Cluster,
        };
        acts += usize::from(about == About::Act(acts));
        Row {
            step,
            time: Some(Span::from_s(seconds.parse().expect("a number"))),
            about,
            text: text.trim_start_matches(['>', '#', ' ']).to_owned(),
        }
    };
    let lines = history.lines().filter(|line| !line.trim().is_empty());
    Side {
        name: String::new(),
        preset: String::new(),
        rows: (1..).zip(lines).map(&mut row).collect(),
        impossible: Vec::new(),
        violation: None,
        losses: Vec::new(),
        settled: true,
        account: None,
    }
}

/// Checks the differences between these histories under two control planes.
#[track_caller]
fn check(one: &str, other: &str, expected: Expect) {
    let sides = [side(one), side(other)];
    let mut text = String::new();
    for difference in acts_apart(&sides, Counted::Served) {
        let after = difference.after.map_or("the beginning", |row| &row.text);
        let _ = writeln!(text, "after {after}");
        for (name, rows) in ["one", "other"].iter().zip(&difference.cells) {
            for row in rows {
                let time = row.time.expect("each has one").as_us() / 1_000_000;
                let _ = writeln!(text, "  {name} {time}s {}", row.text);
            }
        }
    }
    expected.assert_eq(&text);
}

#[test]
fn the_same_at_other_times_and_in_another_order_is_no_difference() {
    check(
        "
        1 > kill broker 2
        5 t-0 leader 2 -> 3
        5 t-1 isr 1,2 -> 1
        6 > start broker 2
        ",
        "
        1 > kill broker 2
        8 t-1 isr 1,2 -> 1
        9 t-0 leader 2 -> 3
        9 > start broker 2
        ",
        expect![[""]],
    );
}

#[test]
fn one_row_more_is_one_difference_and_what_follows_is_none() {
    check(
        "
        1 > kill broker 2
        5 t-0 leader 2 -> 3
        6 > start broker 2
        7 t-0 isr 3 -> 3,2
        ",
        "
        1 > kill broker 2
        4 t-0 leader 2 -> 3
        5 t-1 isr 1,2 -> 1
        6 > start broker 2
        8 t-0 isr 3 -> 3,2
        ",
        expect![[r#"
            after kill broker 2
              other 5s t-1 isr 1,2 -> 1
        "#]],
    );
}

#[test]
fn what_really_differs_is_told_of_each_side_with_its_time() {
    check(
        "
        1 > kill broker 2
        5 t-0 leader 2 -> 3
        6 c: m1 acknowledged
        ",
        "
        1 > kill broker 2
        9 t-0 leader 2 -> 1
        9 c: m1 acknowledged
        ",
        expect![[r#"
            after kill broker 2
              one 5s t-0 leader 2 -> 3
              other 9s t-0 leader 2 -> 1
        "#]],
    );
}

#[test]
fn what_happens_before_the_next_act_on_one_side_only_is_a_difference_at_both() {
    check(
        "
        1 > stop broker 3
        2 t-0 leader 3 -> none
        3 > start broker 1
        ",
        "
        1 > stop broker 3
        3 > start broker 1
        4 t-0 leader 3 -> none
        ",
        expect![[r#"
            after stop broker 3
              one 2s t-0 leader 3 -> none
            after start broker 1
              other 4s t-0 leader 3 -> none
        "#]],
    );
}

#[test]
fn affairs_of_the_control_plane_are_shown_only_with_the_difference_that_they_make() {
    check(
        "
        1 > kill broker 1
        5 # the session of broker 1 is over
        6 t-0 isr 1,2 -> 2
        7 > kill broker 2
        9 # the session of broker 2 is over
        9 t-0 leader 2 -> none
        ",
        "
        1 > kill broker 1
        8 # broker 1 is fenced
        8 t-0 isr 1,2 -> 2
        9 > kill broker 2
        ",
        expect![[r#"
            after kill broker 2
              one 9s the session of broker 2 is over
              one 9s t-0 leader 2 -> none
        "#]],
    );
}

#[test]
fn a_short_session_with_zookeeper_leaves_time_to_start() {
    let mut scenario = builtin::find("13-critical-data").expect("it ships").scenario();
    Plane::ZooKeeper.apply(&mut scenario);
    let options = Options {
        seed: 0,
        until: Until::Quiet,
    };
    let side = played("zk", &scenario, &options).expect("it can be played");
    let first = &side.rows[1];
    assert_eq!(
        first.text,
        "fresh client: one acknowledged at critical-data-0 offset 0 (acks=all)"
    );
}
