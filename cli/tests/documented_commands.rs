//! Runs the commands that documents show, and compares their output with the documents.
//!
//! A block fenced as `console` has lines that start with `$ sim` (or `$ cargo run ... --`), each followed by its output.
//! The line `? 1` gives an exit code other than 0. The line `...` stands for any number of lines.
//! The blocks of one document run in order in the same folder. `UPDATE_EXPECT=1` rewrites outputs without `...`.
//! A block fenced with a language and a file name, such as `ron orders.ron`, is written to this file first.

use std::collections::BTreeSet;

use crate::folder::{Folder, Ran, root};
use crate::repository;
use crate::suggestions::follow;

/// A command of a document, with its output.
struct Documented {
    /// Its line number in the document, from 0.
    line: usize,
    command: String,
    /// Whether the document runs it with cargo.
    is_by_cargo: bool,
    output: Vec<String>,
    /// Number of lines below the command, including the one with the exit code.
    lines: usize,
    code: i32,
}

#[test]
#[ignore = "slow"]
fn every_console_block_prints_what_it_says() {
    let mut wrong = Vec::new();
    // The notes that users of earlier releases have stored are inputs of `sim`, not documents.
    let is_stored = |path: &String| path.starts_with("stored/");
    for path in repository::files("md").into_iter().filter(|path| !is_stored(path)) {
        let text = std::fs::read_to_string(root().join(&path)).expect("it was listed just now");
        let commands = commands(&text);
        if commands.is_empty() {
            continue;
        }
        let folder = Folder::with_scenarios();
        for (name, content) in files(&text) {
            folder.write(name, content);
        }
        let results: Vec<(Documented, Ran)> = commands
            .into_iter()
            .map(|documented| {
                let ran = if documented.is_by_cargo {
                    folder.by_cargo(&documented.command)
                } else {
                    folder.line(&documented.command)
                };
                (documented, ran)
            })
            .collect();
        let mut done = BTreeSet::new();
        for (documented, ran) in &results {
            follow(&folder, &documented.command, ran, &mut done);
        }
        wrong.extend(outdated_plots(&folder, &text));
        if std::env::var_os("UPDATE_EXPECT").is_some() {
            let text = updated(&text, &results);
            std::fs::write(root().join(&path), text).expect("the document can be written");
        }
        wrong.extend(
            results
                .iter()
                .filter_map(|(documented, ran)| difference(&path, documented, ran)),
        );
    }
    assert!(
        wrong.is_empty(),
        "\n{}\nUPDATE_EXPECT=1 rewrites them",
        wrong.join("\n")
    );
}

/// Compares the pictures of a page that are in `docs/plots` with the files that its commands have written.
fn outdated_plots(folder: &Folder, text: &str) -> Vec<String> {
    let names = text.split("](plots/").skip(1).filter_map(|rest| rest.split(')').next());
    let mut outdated = Vec::new();
    for name in names {
        let drawn = std::fs::read(folder.path().join(name)).expect("a command of the page draws it");
        let path = root().join("docs/plots").join(name);
        if std::env::var_os("UPDATE_EXPECT").is_some() {
            std::fs::write(&path, &drawn).expect("the plot can be written");
        }
        if std::fs::read(&path).ok() != Some(drawn) {
            outdated.push(format!("docs/plots/{name} is not the plot that its command draws"));
        }
    }
    outdated
}

/// The test above shows that the documented outputs are the real ones, and also checks stderr and the lines behind `...`.
#[test]
fn no_example_of_the_manual_prints_a_retired_word() {
    let mut examples = 0;
    for path in repository::files("md").into_iter().filter(|path| is_of_manual(path)) {
        for documented in commands(&repository::read(&path)) {
            assert_eq!(
                retired_word(&documented, &documented.output.join(" ")),
                None,
                "{path}: sim {}",
                documented.command
            );
            examples += 1;
        }
    }
    assert!(examples > 50, "only {examples} examples");
    let example = &commands("```console\n$ sim list\n```\n")[0];
    assert_eq!(
        retired_word(example, "Found by this\n   project"),
        Some("found by this project")
    );
}

pub fn is_of_manual(path: &str) -> bool {
    path == "README.md" || path.starts_with("docs/")
}

/// Returns a word that text for people must no longer contain. The JSON keeps the released spellings.
fn retired_word(documented: &Documented, output: &str) -> Option<&'static str> {
    if documented.command.contains("--format json") {
        return None;
    }
    let text = Vec::from_iter(output.split_whitespace()).join(" ").to_lowercase();
    ["preset", "rule set", "expiry", "found by this project"]
        .into_iter()
        .find(|word| text.contains(word))
}

#[test]
#[ignore = "slow"]
fn every_example_of_the_help_text_runs() {
    let folder = Folder::with_scenarios();
    folder.write("notes.sh", "kafka-topics --list\n");
    folder.write("server.properties", "broker.id=1\n");
    for table in ["describe.txt", "before.txt", "after.txt"] {
        folder.write(table, "Topic: t  Partition: 0  Leader: 1  Replicas: 1  Isr: 1\n");
    }
    for sheet in ["anna.txt", "ben.txt"] {
        folder.write(
            sheet,
            repository::read("stored/answer-sheets/f15233f8/answers-lab-7.txt"),
        );
    }
    for table in ["lag.txt", "noon.txt", "one-minute-later.txt"] {
        folder.write(table, repository::read("stored/tables/75492f9/groups-fine.txt"));
    }
    let (mut examples, mut done) = (0, BTreeSet::new());
    // Commands that write traces come first, because other examples use these traces.
    let verbs = [
        "explore", "merge", "check", "run", "replay", "shrink", "explain", "report", "branch", "export", "describe",
        "autopsy", "audit", "plan", "whence", "conform", "shell",
    ];
    for verb in verbs.iter().chain(&[
        "graph",
        "lab",
        "list",
        "validate",
        "selfcheck",
        "spec",
        "mutants",
        "matrix",
        "new",
        "compare",
        "confirm",
        "record",
        "completions",
        "man",
        "lab list",
        "lab show",
        "lab check",
        "lab grade",
        "plan restart",
        "plan recover",
        "plan upgrade",
        "plan migration",
        "lag",
        "sweep",
    ]) {
        let help = folder.line(&format!("help {verb} --all")).stdout;
        let lines: Vec<&str> = help
            .lines()
            .filter_map(|line| line.trim().strip_prefix("$ sim "))
            .collect();
        assert!(!lines.is_empty(), "sim {verb} --help has no example");
        for line in lines {
            let ran = folder.line(line);
            assert!(
                [0, 1, 3].contains(&ran.code),
                "sim {line}: exit {}\n{}",
                ran.code,
                ran.stderr
            );
            assert!(!ran.stderr.contains("error["), "sim {line}\n{}", ran.stderr);
            // A script contains the help texts, with escapes of its shell.
            if !["completions", "man"].contains(verb) {
                follow(&folder, line, &ran, &mut done);
            }
            examples += 1;
        }
    }
    assert!(examples > 20, "only {examples} examples");
}

#[test]
#[ignore = "slow"]
fn every_command_of_a_lab_runs() {
    let folder = Folder::with_scenarios();
    for lab in scenarios::lab::ALL.iter().map(scenarios::lab::LabFiles::lab) {
        assert!(!lab.property.commands.is_empty(), "lab {}", lab.number);
        for command in &lab.property.commands {
            let line = command
                .strip_prefix("sim ")
                .expect("a lab shows commands of this program");
            let ran = folder.line(line);
            assert!(
                [0, 1, 3].contains(&ran.code),
                "{command}: exit {}\n{}",
                ran.code,
                ran.stderr
            );
        }
    }
}

/// Calls whose answer ends with suggested commands, each with the minimum number of suggestions.
const WITH_FOLLOW_UPS: [(&str, usize); 10] = [
    (
        "mutants kip-101 --seeds 1 --check-max-states 1000 --control-events 1000",
        1,
    ),
    ("explore --seed 7", 2),
    ("explore tour --release hw-truncation --no-shrink --out raw", 1),
    ("check two-kills --release hw-truncation", 1),
    ("run tour --save tour.trace.ron", 1),
    (
        "shrink scenarios/regressions/truncation-to-high-watermark.trace.ron --out small.trace.ron",
        2,
    ),
    (
        "explain scenarios/regressions/truncation-to-high-watermark.trace.ron --counterfactuals",
        1,
    ),
    (
        "replay scenarios/regressions/truncation-to-high-watermark.trace.ron --continue quiet",
        0,
    ),
    ("conform scenarios/recordings/throttle-zk-3.9.txt", 1),
    ("replay edited.trace.ron", 1),
];

#[test]
#[ignore = "slow"]
fn every_follow_up_command_runs_and_exits_with_0() {
    let folder = Folder::with_scenarios();
    let text = folder.read("scenarios/regressions/truncation-to-high-watermark.trace.ron");
    folder.write(
        "edited.trace.ron",
        text.replacen("Environment(Kill((1)))", "Environment(Kill((2)))", 1),
    );
    let mut left: Vec<String> = Vec::new();
    for (line, expected) in WITH_FOLLOW_UPS {
        let ran = folder.line(line);
        let found = follow_ups(&format!("{}{}", ran.stdout, ran.stderr));
        assert!(found.len() >= expected, "sim {line}\n{}{}", ran.stdout, ran.stderr);
        left.extend(found);
    }
    let mut done = BTreeSet::new();
    while let Some(command) = left.pop() {
        if !done.insert(command.clone()) {
            continue;
        }
        let ran = folder.line(&command);
        let codes: &[i32] = allowed(&command);
        assert!(
            codes.contains(&ran.code),
            "sim {command}: exit {}\n{}{}",
            ran.code,
            ran.stdout,
            ran.stderr
        );
        left.extend(follow_ups(&format!("{}{}", ran.stdout, ran.stderr)));
    }
    assert!(done.len() > 10, "{done:?}");
}

/// Returns the valid exit codes of a suggested command. This is 0, except for commands with an open result.
fn allowed(command: &str) -> &'static [i32] {
    match command.split_whitespace().next() {
        // The recording really differs from the model.
        Some("conform") => &[1],
        // A search from a step may find nothing, and then exits with 3.
        Some("replay") if command.contains("--continue explore") => &[0, 3],
        _ => &[0],
    }
}

/// Returns the commands at the end of an answer. Their lines have two spaces, a label, a gap, and `sim ...`.
fn follow_ups(stdout: &str) -> Vec<String> {
    stdout
        .lines()
        .filter_map(|line| line.split_once("  sim ").map(|(_, command)| command.trim().to_owned()))
        .collect()
}

/// Returns the files that a document shows, each with its name from the fence.
fn files(text: &str) -> Vec<(&str, String)> {
    let mut found: Vec<(&str, String)> = Vec::new();
    let mut inside = false;
    for line in text.lines() {
        if let Some(fence) = line.strip_prefix("```") {
            let name = fence.split_once(' ').map(|(_, name)| name);
            inside = name.is_some();
            found.extend(name.map(|name| (name, String::new())));
        } else if inside && let Some((_, content)) = found.last_mut() {
            content.push_str(line);
            content.push('\n');
        }
    }
    found
}

fn commands(text: &str) -> Vec<Documented> {
    let mut found: Vec<Documented> = Vec::new();
    let mut inside = false;
    let mut is_first = false;
    for (number, line) in text.lines().enumerate() {
        if let Some(fence) = line.strip_prefix("```") {
            inside = !inside && fence == "console";
            is_first = true;
            continue;
        }
        if !inside {
            continue;
        }
        // The simulated shell prints each of its commands behind a prompt, so such a line can be output.
        let is_ours = |command: &&str| is_first || ["sim", "cargo "].iter().any(|start| command.starts_with(start));
        if let Some(command) = line.strip_prefix("$ ").filter(is_ours) {
            is_first = false;
            let command = command.split("  #").next().unwrap_or(command).trim();
            let is_by_cargo = command.starts_with("cargo ");
            let sim = command
                .strip_prefix("sim")
                .or_else(|| command.split_once(" -- ").map(|(_, rest)| rest));
            let command = sim.unwrap_or_else(|| panic!("line {}: only sim is run, not `{command}`", number + 1));
            let (line, command) = (number, command.trim().to_owned());
            found.push(Documented {
                line,
                command,
                is_by_cargo,
                output: Vec::new(),
                lines: 0,
                code: 0,
            });
        } else if let Some(last) = found.last_mut() {
            last.lines += 1;
            match line.strip_prefix("? ").map(str::parse) {
                Some(Ok(code)) => last.code = code,
                Some(Err(_)) | None => last.output.push(line.to_owned()),
            }
        }
    }
    found
}

fn difference(path: &str, documented: &Documented, ran: &Ran) -> Option<String> {
    let place = format!("{path}:{}: sim {}", documented.line + 1, documented.command);
    if ran.code != documented.code {
        return Some(format!(
            "{place}: exit {}, not {}\n{}",
            ran.code, documented.code, ran.stderr
        ));
    }
    if is_of_manual(path)
        && let Some(word) = retired_word(documented, &format!("{}{}", ran.stdout, ran.stderr))
    {
        return Some(format!("{place} prints the retired word `{word}`"));
    }
    let actual: Vec<&str> = ran.stdout.lines().collect();
    let expected: Vec<&str> = documented.output.iter().map(String::as_str).collect();
    (!matches(&expected, &actual)).then(|| format!("{place} prints\n{}", ran.stdout))
}

/// Returns true if the lines match the expected ones, where `...` stands for any lines.
fn matches(expected: &[&str], actual: &[&str]) -> bool {
    match expected.split_first() {
        None => actual.is_empty(),
        Some((&"...", rest)) => (0..=actual.len()).any(|skipped| matches(rest, &actual[skipped..])),
        Some((line, rest)) => actual.first() == Some(line) && matches(rest, &actual[1..]),
    }
}

fn updated(text: &str, results: &[(Documented, Ran)]) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    for (documented, ran) in results
        .iter()
        .rev()
        .filter(|(d, _)| !d.output.iter().any(|line| line == "..."))
    {
        let from = documented.line + 1;
        let code = (ran.code != 0).then(|| format!("? {}", ran.code));
        let output = code.into_iter().chain(ran.stdout.lines().map(str::to_owned));
        lines.splice(from..from + documented.lines, output);
    }
    lines.join("\n") + "\n"
}

#[test]
fn a_fence_with_a_name_is_a_file() {
    let text = "```ron a.ron\n(\n)\n```\n```ron\n()\n```\ntext\n```text b.txt\nb\n```\n";
    assert_eq!(
        files(text),
        [("a.ron", "(\n)\n".to_owned()), ("b.txt", "b\n".to_owned())]
    );
}

#[test]
fn a_prompt_of_the_simulated_shell_is_output() {
    let commands = commands("```console\n$ sim run a.sh\n$ docker kill kafka1\nkafka1\n$ sim list\n```\n");
    assert_eq!(commands[0].output, ["$ docker kill kafka1", "kafka1"]);
    assert_eq!(commands[1].command, "list");
}

#[test]
fn an_output_that_is_not_the_documented_one_is_caught() {
    let text =
        "# A\n```console\n$ sim list\nx\n? 1\n$ cargo run --release -- explore --seed 7   # comment\n...\nb\n```\n";
    let commands = commands(text);
    assert_eq!(commands[0].command, "list");
    assert_eq!(
        (commands[0].code, commands[0].output.as_slice()),
        (1, &["x".to_owned()][..])
    );
    assert_eq!(commands[1].command, "explore --seed 7");
    assert!(matches(&["...", "b"], &["a", "a", "b"]) && !matches(&["...", "b"], &["a"]) && !matches(&["a"], &["b"]));
    let ran = Ran {
        code: 1,
        stdout: "y\n".into(),
        stderr: String::new(),
    };
    assert!(difference("a.md", &commands[0], &ran).is_some());
}
