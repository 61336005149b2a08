//! Every embedded scenario is run twice. Both outputs must equal the expected file, byte for byte.
//!
//! `UPDATE_EXPECT=1` rewrites the files.

use std::fs;
use std::path::{Path, PathBuf};

use scenarios::builtin::{ALL, Builtin};
use sim_cluster::play::{Options, Played, Show, Table, Until, play};
use sim_formats::expect::{ExpectationResult, Verdict, meets};

fn played(builtin: &Builtin) -> Played {
    let options = Options {
        seed: 0,
        until: Until::Quiet,
    };
    play(&builtin.scenario(), &options, None)
        .map_err(|why| why.to_string())
        .expect("scenarios that ship can be simulated")
}

/// Removes how many properties were checked or do not apply. A new property would change these numbers in every file.
fn without_totals(text: &str) -> String {
    let kept = text.lines().filter(|line| !line.contains("not applicable: "));
    let lines = kept.map(|line| match line.split_once(" checked, ") {
        Some((heading, verdict)) if heading.starts_with("properties  ") => {
            let verdict = verdict.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == ' ');
            format!("properties  {verdict}\n")
        }
        _ => format!("{line}\n"),
    });
    lines.collect()
}

/// Returns the output of `sim run` with describe tables, and with log tables for scenarios that are no labs.
fn printed(builtin: &Builtin) -> String {
    let played = played(builtin);
    let tables = if builtin.folder.starts_with("labs/") {
        vec![Table::Describe]
    } else {
        vec![Table::Describe, Table::Logs]
    };
    without_totals(&played.text(&Show(tables)))
}

#[test]
fn every_scenario_comes_to_what_it_claims() {
    for builtin in ALL {
        let played = played(builtin);
        let verdict = match &played.violation {
            Some(violation) => Verdict::Violated(violation.property),
            None => Verdict::NoneFound,
        };
        let met = meets(&played.scenario.expect, verdict);
        assert_eq!(met, ExpectationResult::AsExpected, "{}: {verdict:?}", builtin.folder);
        assert!(
            played.scenario.witnesses.iter().all(|name| played.reached.has(name)),
            "{}",
            builtin.folder
        );
    }
}

fn beside(builtin: &Builtin) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join(builtin.folder)
        .join("expected.txt")
}

/// Returns the first line that differs, for messages.
fn first_difference(expected: &str, found: &str) -> String {
    let mut numbered = expected.lines().zip(found.lines()).enumerate();
    match numbered.find(|(_, (expected, found))| expected != found) {
        Some((at, (expected, found))) => {
            format!("line {}:\n    expected  {expected}\n    found     {found}", at + 1)
        }
        None => format!(
            "{} lines expected, {} found",
            expected.lines().count(),
            found.lines().count()
        ),
    }
}

#[test]
fn every_scenario_prints_what_lies_beside_it_and_the_same_the_second_time() {
    let update = std::env::var_os("UPDATE_EXPECT").is_some();
    let mut problems = Vec::new();
    for builtin in ALL {
        let (path, found) = (beside(builtin), printed(builtin));
        if printed(builtin) != found {
            problems.push(format!("{}: a second play prints something else", builtin.folder));
        }
        if update {
            fs::write(&path, &found).expect("the folder of a scenario can be written");
            continue;
        }
        let expected = fs::read_to_string(&path).unwrap_or_default();
        if expected != found {
            problems.push(format!("{}: {}", builtin.folder, first_difference(&expected, &found)));
        }
    }
    assert!(
        problems.is_empty(),
        "{}\n\nUPDATE_EXPECT=1 rewrites the files",
        problems.join("\n")
    );
}

/// Returns the tables of `kafka-topics --describe` in a text, without random values.
fn describe_tables(text: &str) -> Vec<String> {
    let mut tables: Vec<String> = Vec::new();
    for line in text.lines().map(|line| line.strip_prefix("  ").unwrap_or(line)) {
        if line.starts_with("Topic: ") {
            let cells = line.split('\t').filter(|cell| !cell.starts_with("TopicId: "));
            tables.push(cells.collect::<Vec<_>>().join("\t"));
        } else if line.starts_with("\tTopic: ") {
            let table = tables.last_mut().expect("a table begins with its topic");
            table.push('\n');
            table.push_str(line);
        }
    }
    tables
}

#[test]
fn the_tables_of_labs_7_and_8_are_those_of_the_real_cluster() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let recording = root.join("recordings/broker-failure-combined-3.8.txt");
    let recorded = describe_tables(&fs::read_to_string(recording).expect("the recording is part of the repository"));
    let of_lab = |name: &str| {
        let builtin = scenarios::builtin::find(name).expect("the lab ships");
        describe_tables(&printed(builtin))
    };
    let (seven, eight) = (of_lab("07-one-broker-down-and-back"), of_lab("08-preferred-leaders"));
    assert_eq!(seven, recorded[..3]);
    assert_eq!(eight[..2], recorded[2..4]);
    assert_eq!(eight[2], recorded[3], "an election that is not needed changes nothing");
}

#[test]
fn every_folder_with_a_scenario_ships() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    for kind in ["labs", "properties"] {
        let Ok(folders) = fs::read_dir(root.join(kind)) else {
            continue;
        };
        for folder in folders {
            let folder = folder.expect("the folder can be listed");
            let name = format!("{kind}/{}", folder.file_name().to_string_lossy());
            // A lab can have its scenarios in subfolders, which tests/labs.rs checks.
            if kind == "labs" && !folder.path().join("scenario.ron").exists() {
                continue;
            }
            assert!(
                ALL.iter().any(|builtin| builtin.folder == name),
                "{name} is not listed in builtin.rs"
            );
        }
    }
}

#[test]
fn the_trace_of_every_play_is_read_again_and_fits() {
    for builtin in ALL {
        let played = played(builtin);
        let trace = played
            .trace()
            .map_err(|why| why.to_string())
            .expect("it was just played");
        let read = sim_formats::trace::TraceFile::parse("t", &trace.to_text())
            .map_err(|why| why.to_string())
            .expect("it was just written");
        let replayed = read
            .replay()
            .map_err(|why| why.to_string())
            .expect("it was just recorded");
        assert!(
            replayed.values == played.values,
            "{}: another state at the end",
            builtin.folder
        );
    }
}
