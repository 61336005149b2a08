//! Tests that the commands that `sim` prints about its findings and its saved runs work in an empty folder.

use std::collections::BTreeSet;

use scenarios::findings;

use crate::folder::{Folder, root};
use crate::real_kafka::{NEEDS_JDK_25, without_java};
use crate::suggestions::suggested;

/// Runs a printed command. One for whole servers has found its input when it asks for their JDK.
#[track_caller]
fn check_works(folder: &Folder, command: &str) {
    let ran = without_java(folder, command.strip_prefix("sim ").unwrap());
    if command.contains("--servers") {
        assert!(ran.stderr.contains(NEEDS_JDK_25), "{command}: {ran:?}");
    } else {
        assert!(ran.code != 4 && !ran.stdout.is_empty(), "{command}: {ran:?}");
    }
}

fn commands_of(finding: &findings::Finding) -> Vec<String> {
    finding.facts().iter().flat_map(|(_, text)| suggested(text)).collect()
}

#[test]
fn no_command_of_a_finding_has_a_path() {
    let commands: Vec<String> = findings::all().iter().flat_map(commands_of).collect();
    assert!(commands.len() > findings::all().len());
    assert_eq!(commands.iter().find(|command| command.contains('/')), None);
}

/// Checks the commands of a finding's evidence, and the hints of commands that have no input for its name.
fn check_finding(folder: &Folder, finding: &findings::Finding) {
    let mut commands = BTreeSet::from_iter(commands_of(finding));
    commands.retain(|command| command.contains("--servers"));
    for line in ["replay NAME --to 1", "describe NAME --against missing.txt"] {
        let ran = without_java(folder, &line.replace("NAME", &finding.name));
        if ran.stderr.contains("there is no file and no") {
            let hints = suggested(&ran.stderr);
            assert!(hints.len() == 1 && hints[0].contains(&finding.name), "{ran:?}");
            commands.extend(hints);
        }
    }
    commands.iter().for_each(|command| check_works(folder, command));
}

#[test]
fn a_finding_without_a_trace_gives_the_command_of_its_evidence() {
    let folder = Folder::new();
    let command = "sim replay early-marker --kafka 3.9.1 --servers --seed 0".to_owned();
    for line in ["list findings early-marker", "replay early-marker", "run early-marker"] {
        let ran = folder.line(line);
        let printed = (ran.stdout + &ran.stderr)
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ");
        assert!(suggested(&printed).contains(&command), "{line}: {printed}");
    }
}

#[test]
fn the_commands_of_each_kind_of_finding_find_their_input() {
    // These have only a plan, a plan and a trace, and no run at all.
    for name in ["early-marker", "late-overwrite", "librdkafka-unstable-offset"] {
        check_finding(&Folder::new(), findings::Finding::named(name).unwrap());
    }
}

#[test]
#[ignore = "slow"]
fn the_commands_of_each_finding_find_their_input() {
    let folder = Folder::new();
    findings::all()
        .iter()
        .for_each(|finding| check_finding(&folder, finding));
}

#[test]
fn a_file_for_whole_servers_names_the_command_that_plays_it() {
    let folder = Folder::new();
    folder.write("shop-0.ron", include_str!("notes/shop-0.ron"));
    folder.write(
        "a.plan.ron",
        std::fs::read(root().join("real/findings/full-disk.plan.ron")).unwrap(),
    );
    for (file, kafka) in [("shop-0.ron", "3.9.1"), ("a.plan.ron", "4.4.0")] {
        let command = format!("sim replay {file} --kafka {kafka} --servers");
        for verb in ["run", "replay", "explore"] {
            let ran = folder.sim(&[verb, file]);
            assert!(ran.code == 4 && suggested(&ran.stderr) == [command.clone()], "{ran:?}");
        }
        check_works(&folder, &command);
    }
}
