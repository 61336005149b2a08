//! Types the commands that `sim lab show` prints into `sim shell`, and compares its output with the tables of the lab.

use std::fs::File;

use scenarios::lab::{ALL, LabFiles, Plays, See, find};
use sim_tools::tools::pasted::named_cells::{Style, cells};

use crate::folder::{Folder, ran, words};
use crate::sample::sample;

/// The steps whose tables the shell cannot reproduce, and which therefore print no commands.
const WITHOUT_COMMANDS: &[(u16, &[usize])] = &[
    (1, &[3]),
    (3, &[2]),
    (11, &[6, 7]),
    (12, &[1, 2, 3, 4, 5, 6, 7]),
    (17, &[2, 3]),
    (23, &[2, 4, 5]),
    (24, &[2]),
    (30, &[3]),
];

/// Returns the commands below each step.
fn printed_commands(folder: &Folder, lab: &str) -> Vec<Vec<String>> {
    let mut steps: Vec<Vec<String>> = Vec::new();
    for line in folder.line(&format!("lab show {lab}")).stdout.lines() {
        if line.starts_with(&format!("{}. ", steps.len() + 1)) {
            steps.push(Vec::new());
        } else if let Some((command, step)) = line.strip_prefix("   $ ").zip(steps.last_mut()) {
            step.push(command.to_owned());
        }
    }
    steps
}

/// Types the commands of all steps, and returns the output of each one, with the number of its step.
fn typed(folder: &Folder, steps: &[Vec<String>]) -> Vec<(usize, String)> {
    let numbered = steps.iter().enumerate();
    let all: Vec<(usize, &String)> = numbered
        .flat_map(|(at, lines)| lines.iter().map(move |line| (at, line)))
        .collect();
    let mut outputs = Vec::new();
    for session in all.split(|(_, line)| *line == ".exit") {
        let Some(((_, start), lines)) = session.split_first() else {
            continue;
        };
        let arguments = start.strip_prefix("sim ").filter(|rest| rest.starts_with("shell "));
        let arguments = words(arguments.expect("the first command starts the cluster"));
        let text: Vec<&str> = lines.iter().map(|(_, line)| line.as_str()).collect();
        folder.write("typed.sh", text.join("\n"));
        let mut shell = folder.command(&arguments.iter().map(String::as_str).collect::<Vec<_>>());
        shell.stdin(File::open(folder.path().join("typed.sh")).expect("it was just written"));
        let ran = ran(shell.output().expect("the program was built"));
        assert_eq!(ran.code, 0, "{start}\n{}{}", ran.stdout, ran.stderr);
        let transcript = format!("\n{}", ran.stdout);
        let parts: Vec<&str> = transcript.split("\n$ ").skip(1).collect();
        assert_eq!(parts.len(), lines.len(), "{start}{transcript}");
        let output = |part: &str| part.split_once('\n').unwrap_or_default().1.to_owned();
        outputs.extend(lines.iter().zip(parts).map(|((step, _), part)| (*step, output(part))));
    }
    outputs
}

/// Returns true if one output has all cells of a table.
fn has_table(outputs: &[&str], plays: &Plays, see: &See) -> bool {
    let expected = cells(&plays.show(see).expect("the lab has this table"), see.style());
    outputs.iter().any(|output| {
        let got = cells(output, see.style());
        expected.iter().all(|cell| got.contains(cell))
    })
}

/// Returns true if the outputs show what a table does.
fn shows(outputs: &[&str], plays: &Plays, see: &See) -> bool {
    match see {
        See::Commits { .. } => true,
        See::Broker { .. } | See::Quorum { .. } | See::Group { .. } | See::Logs { .. } => {
            has_table(outputs, plays, see)
        }
        // `.logs` also has the leader, the epoch and the ISR of each partition.
        See::Describe { play, at, .. } | See::Partitions { play, at } | See::Missing { play, at } => {
            let (play, at) = (play.clone(), at.clone());
            has_table(outputs, plays, see) || has_table(outputs, plays, &See::Logs { play, at })
        }
        See::Events { .. } => {
            // The shell repeats neither commands nor verdicts as events, and its producers have other names.
            let results = [" -> ", " cuts ", " acknowledged at ", "offset: ", ".log", "Exception"];
            let events = cells(&plays.show(see).expect("the lab has this table"), Style::Events);
            let sentences = events.iter().map(|cell| cell.value.as_str());
            sentences
                .filter(|text| !text.starts_with("kafka-") && !text.starts_with("VIOLATED "))
                .filter(|text| results.iter().any(|word| text.contains(word)))
                .map(|text| text.split_once(": ").map_or(text, |(_, rest)| rest))
                .all(|text| outputs.iter().any(|output| output.contains(text.trim())))
        }
    }
}

/// Checks the steps that print commands, and returns the numbers of those with a play that the shell does not show.
#[track_caller]
fn check(folder: &Folder, name: &str, files: &LabFiles) -> Vec<usize> {
    let (lab, plays) = (files.lab(), Plays::of_shelf(files).expect("the lab can be played"));
    let commands = printed_commands(folder, name);
    assert_eq!(commands.len(), lab.steps.len(), "lab {name}");
    let outputs = typed(folder, &commands);
    let mut without = Vec::new();
    for (at, step) in lab.steps.iter().enumerate() {
        // A step can return to a table that the commands of an earlier step have shown.
        let so_far = outputs.iter().filter(|(step, _)| *step <= at);
        let so_far: Vec<&str> = so_far.map(|(_, output)| output.as_str()).collect();
        let mut tables = step.given.iter().chain(&step.see);
        if let Some(see) = tables.find(|see| !shows(&so_far, &plays, see)) {
            assert!(
                commands[at].is_empty(),
                "lab {name}, step {}: no `{see}` in {so_far:#?}",
                at + 1
            );
            without.push(at + 1);
        }
    }
    without
}

#[test]
fn the_printed_commands_of_a_lab_show_its_tables() {
    let folder = Folder::new();
    let (mut found, mut expected) = (Vec::new(), Vec::new());
    let reported = [14, 16].into_iter().filter_map(find);
    let mut labs: Vec<&LabFiles> = sample(ALL, 8).into_iter().chain(reported).collect();
    labs.sort_by_key(|files| files.folder);
    labs.dedup();
    for files in labs {
        let number = files.lab().number;
        let known = WITHOUT_COMMANDS.iter().find(|(lab, _)| *lab == number);
        expected.extend(known.map(|(_, steps)| (number, steps.to_vec())));
        let without = check(&folder, &number.to_string(), files);
        found.extend((!without.is_empty()).then_some((number, without)));
    }
    assert_eq!(found, expected);
}

#[test]
fn a_long_script_is_printed_whole_with_loops() {
    let commands = printed_commands(&Folder::new(), "20").concat();
    assert!(commands.contains(&"for i in {1..10}; do .produce t-0 --with retries=0 m$i; done".to_owned()));
    assert!(commands.iter().all(|line| !line.starts_with('#')), "{commands:#?}");
}

#[test]
fn the_commands_of_a_lab_of_your_own_name_its_scenario() {
    let folder = Folder::new();
    let path = folder.path().join("my-lab").display().to_string();
    assert_eq!(folder.line("lab new my-lab").code, 0);
    let files = LabFiles::read(&path).expect("the template is valid");
    assert_eq!(check(&folder, "my-lab", files), [0; 0]);
    let start = &printed_commands(&folder, "my-lab")[0][0];
    assert_eq!(start, "sim shell my-lab/scenario.ron --no-script --no-wait");
}
