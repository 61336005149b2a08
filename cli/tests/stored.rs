//! Opens each file of `stored/`, and compares what it contains with its row in `stored/content.tsv`.
//!
//! A row has the path, the content, and optionally a command that replaces the usual one of the format. The content comes
//! from the library's parsers, from the exit code of the command, and from the files that the command writes. It never
//! depends on the wording of an answer or on a JSON key. `UPDATE_EXPECT` does not rewrite the table, on purpose.

use std::collections::BTreeSet;
use std::io::Read;
use std::path::{Path, PathBuf};

use autopsy::{Answer, History, Options};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::read::DeflateDecoder;
use real::servers::saved::SavedStorms;
use scenarios::bugs::Catalogue;
use scenarios::lab::LabFiles;
use serde_json::Value;
use sim_formats::build::names;
use sim_formats::recording::{Content, Recording};
use sim_formats::scenario::load::load_file;
use sim_formats::scenario::ron_options;
use sim_formats::scenario::schema::{Expectation, Scenario};
use sim_formats::trace::TraceFile;
use sim_shell::notes::{Notes, NotesFormat};
use sim_steps::Steps;
use sim_text::input::diagnostic::Kind;

use crate::folder::{Folder, copy, root, words};
use crate::repository::read;

/// Describes the file or folder at a path, as the library reads it.
type Reader = fn(&Path) -> Vec<String>;

/// Declares a test for each group of folders, with the reader and the usual command. Large formats have several tests,
/// so that each one stays short. `{}` stands for the file, and `-` for no command.
macro_rules! formats {
    ($($test:ident: $folders:expr, $reader:expr, $command:literal;)*) => {
        const TESTED_FOLDERS: &[&[&str]] = &[$(&$folders),*];

        $(#[test]
        fn $test() {
            check(&$folders, $reader, $command);
        })*
    };
}

formats! {
    answer_sheets_open: ["answer-sheets"], unread, "lab play 7 --answers {} --no-progress";
    bugs_open: ["bugs"], bugs, "-";
    checkpoints_start_again: ["checkpoints"], unread, "-";
    files_of_clusters_open: ["clusters"], client_config, "-";
    incidents_open: ["incidents"], incident, "autopsy {}";
    labs_open: ["labs"], lab, "lab check {}";
    links_open: ["links"], link, "-";
    notes_open: ["notes"], notes, "run {}";
    parts_open: ["parts"], unread, "merge {}";
    plans_open: ["plans"], plan, "confirm {} --plan";
    random_faults_open: ["random-faults"], random_faults, "validate {}";
    recordings_open: ["recordings"], recording, "conform {}";
    scenarios_open: ["scenarios"], scenario, "validate {}";
    scripts_open: ["scripts"], script, "validate {}";
    sessions_open: ["sessions"], session, "replay {}";
    settings_open: ["settings"], unread, "run tour --until 1s --save tour.trace.ron";
    first_steps_open: ["steps/faf5ab7e"], steps, "run {}";
    later_steps_open: ["steps/0b83e2bf", "steps/0bef119c", "steps/f15233f8"], steps, "run {}";
    tables_open: ["tables"], table, "-";
    first_traces_open: ["traces/d99ada6"], trace, "replay {}";
    second_traces_open: ["traces/75492f9"], trace, "replay {}";
    later_traces_open: [
        "traces/a4a986d4", "traces/fddcc47c", "traces/faf5ab7e", "traces/0b83e2bf", "traces/0bef119c", "traces/f15233f8"
    ], trace, "replay {}";
}

#[test]
fn each_file_has_a_row_and_each_row_has_a_file_and_a_test() {
    let table = read(TABLE);
    let rows = rows(&table);
    for row in &rows {
        assert!(stored(row.path).exists(), "{} has no file", row.path);
        let mut folders = TESTED_FOLDERS.iter().copied().flatten();
        assert!(folders.any(|folder| row.is_in(folder)), "no test opens {}", row.path);
    }

    let mut unvisited = vec![root().join("stored")];
    while let Some(path) = unvisited.pop() {
        let is_own = path == root().join(TABLE) || path == stored("README.md");
        if is_own || rows.iter().any(|row| stored(row.path) == path) {
            continue;
        }
        assert!(path.is_dir(), "{} has no row in {TABLE}", path.display());
        unvisited.extend(path.read_dir().unwrap().map(|entry| entry.unwrap().path()));
    }
}

/// A user's file can contain any name that its release has listed, and not only those that the stored files use.
#[test]
fn each_name_that_a_file_can_contain_is_still_listed() {
    let folder = Folder::new();
    for paragraph in include_str!("stored/names.txt").split("\n\n") {
        let (command, released) = paragraph.split_once('\n').unwrap();
        let answer = folder.line(&format!("{command} --format json")).stdout;
        let listed = strings(&serde_json::from_str(&answer).unwrap());
        let gone = Vec::from_iter(released.split_whitespace().filter(|name| !listed.contains(*name)));
        assert!(gone.is_empty(), "`sim {command}` lacks {gone:?}");
    }
}

/// Returns the string values of a JSON document, whatever their keys are.
fn strings(json: &Value) -> BTreeSet<String> {
    match json {
        Value::String(text) => BTreeSet::from([text.clone()]),
        Value::Array(items) => items.iter().flat_map(strings).collect(),
        Value::Object(fields) => fields.values().flat_map(strings).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) => BTreeSet::new(),
    }
}

const TABLE: &str = "stored/content.tsv";
const NO_COMMAND: &str = "-";

struct Row<'t> {
    /// A file or a folder, relative to `stored/`.
    path: &'t str,
    content: &'t str,
    command: Option<&'t str>,
}

impl Row<'_> {
    fn is_in(&self, folder: &str) -> bool {
        Path::new(self.path).starts_with(folder)
    }
}

fn rows(table: &str) -> Vec<Row<'_>> {
    let lines = table.lines().skip(1).map(|line| line.split('\t'));
    lines
        .map(|mut cells| Row {
            path: cells.next().unwrap(),
            content: cells.next().unwrap_or_default(),
            command: cells.next(),
        })
        .collect()
}

fn stored(path: &str) -> PathBuf {
    root().join("stored").join(path)
}

fn check(folders: &[&str], reader: Reader, usual_command: &str) {
    let table = read(TABLE);
    let mut rows = rows(&table);
    rows.retain(|row| folders.iter().any(|folder| row.is_in(folder)));
    assert!(!rows.is_empty(), "{folders:?} has no rows");

    let mut differences = String::new();
    for row in rows {
        // The output of a failed test then names the file at which a parser has panicked.
        println!("opening {}", row.path);
        let folder = Folder::new();
        let path = place(&row, &folder);
        let mut facts = reader(&folder.path().join(&path));
        let command = row.command.unwrap_or(usual_command);
        if command != NO_COMMAND {
            facts.extend(run(&command.replace("{}", &path), &folder));
        }

        assert!(!facts.is_empty(), "{} needs a command", row.path);
        let found = facts.join(", ");
        if found != row.content {
            differences += &format!("{}\n  expected {}\n     found {found}\n", row.path, row.content);
        }
    }
    assert!(differences.is_empty(), "these rows of {TABLE} differ:\n{differences}");
}

/// Copies a file or a folder to where a user would have it, and returns its path there.
fn place(row: &Row<'_>, folder: &Folder) -> String {
    let source = stored(row.path);
    let path = match file_name(&source) {
        // The program looks for its settings in the current folder.
        "sim.ron" => "sim.ron".to_owned(),
        name => format!("mine/{name}"),
    };
    if source.is_dir() {
        copy(&source, &folder.path().join(&path));
        return path;
    }

    let bytes = std::fs::read(&source).unwrap();
    // Parts and steps can name a scenario file of their release.
    if String::from_utf8_lossy(&bytes).contains("scenarios/") {
        let release = row.path.split('/').nth(1).unwrap();
        copy(&stored("scenarios").join(release), &folder.path().join("scenarios"));
    }
    folder.write(&path, bytes);
    path
}

/// Returns the exit code of a command, and the content of the files that it has written.
fn run(command: &str, folder: &Folder) -> Vec<String> {
    let before = folder.files();

    let arguments = Vec::from_iter(
        words(command)
            .into_iter()
            .map(|word| match word.strip_prefix("stored/") {
                Some(other) => stored(other).to_str().unwrap().to_owned(),
                None => word,
            }),
    );
    let ran = folder.sim(&Vec::from_iter(arguments.iter().map(String::as_str)));
    print!("{}", ran.stderr);

    let written = folder.files().into_iter().filter(|file| !before.contains(file));
    let written = BTreeSet::from_iter(written.filter_map(|file| result(&folder.path().join(file))));
    [format!("exit {}", ran.code)].into_iter().chain(written).collect()
}

/// Describes a file that a command has written. The length of a new trace is left out, because it follows the model.
fn result(path: &Path) -> Option<String> {
    let name = file_name(path);
    if name.ends_with(".trace.ron") {
        let trace = parse_trace(path);
        Some(format!(
            "writes a trace of {} that {}",
            trace.header.preset,
            claim(&trace)
        ))
    } else if name == "mine.ron" {
        Some(format!("writes ({})", scenario(path).join(", ")))
    } else if name.ends_with(".checkpoint.old") {
        Some("is set aside".to_owned())
    } else {
        None
    }
}

fn file_name(path: &Path) -> &str {
    path.file_name().unwrap().to_str().unwrap()
}

fn text(path: &Path) -> String {
    sim_text::encoding::decode(file_name(path), Kind::Io, &std::fs::read(path).unwrap()).unwrap()
}

/// Returns `NAME COUNT` for each count that is not zero.
fn counts<'n>(counts: impl IntoIterator<Item = (&'n str, usize)>) -> Vec<String> {
    let present = counts.into_iter().filter(|(_, count)| *count > 0);
    present.map(|(name, count)| format!("{name} {count}")).collect()
}

/// The reader of the formats that only the program can parse.
fn unread(_: &Path) -> Vec<String> {
    Vec::new()
}

fn scenario(path: &Path) -> Vec<String> {
    scenario_content(&load_file(path, &names()).unwrap().scenario)
}

fn scenario_content(scenario: &Scenario) -> Vec<String> {
    let mut facts = vec![scenario.preset.clone()];
    facts.extend(counts([
        ("brokers", scenario.brokers.len()),
        ("topics", scenario.topics.len()),
        ("clients", scenario.clients.len()),
        ("events", scenario.script.len() + scenario.meanwhile.len()),
        ("settings", scenario.settings.len()),
        ("switches", scenario.switches.len()),
    ]));

    let faults = &scenario.faults;
    facts.extend(counts(
        faults.listed().map(|(fault, count)| (fault.name(), count.into())),
    ));
    facts.extend(counts([
        ("consumer-kill", faults.consumer_kill.into()),
        ("consumer-pause", faults.consumer_pause.into()),
        ("storm", faults.storm.into()),
    ]));
    if let Expectation::Violates(property) = &scenario.expect {
        facts.push(format!("expects {property}"));
    }
    facts
}

/// The model cannot play a script for real servers, so `load_file` refuses it.
fn script(path: &Path) -> Vec<String> {
    scenario_content(&ron_options().from_str(&text(path)).unwrap())
}

fn random_faults(path: &Path) -> Vec<String> {
    let saved: SavedStorms = ron_options().from_str(&text(path)).unwrap();
    let mut facts = Vec::from_iter(saved.seed.map(|seed| format!("seed {seed}")));
    facts.extend(counts([("faults", saved.faults.len())]));
    facts.extend(scenario_content(&saved.scenario));
    facts
}

fn parse_trace(path: &Path) -> TraceFile {
    TraceFile::parse(file_name(path), &text(path)).unwrap()
}

fn claim(trace: &TraceFile) -> String {
    let violated = trace.header.violated.as_ref();
    format!("violates {}", violated.map_or("nothing", |it| &it.property))
}

fn trace(path: &Path) -> Vec<String> {
    trace_content(&parse_trace(path))
}

fn trace_content(trace: &TraceFile) -> Vec<String> {
    // Faults and their repairs are the actions of the environment.
    let faults = trace.to_text().matches(",Environment(").count();
    let mut facts = counts([("steps", trace.steps.len()), ("faults", faults)]);
    facts.push(claim(trace));
    facts
}

fn session(path: &Path) -> Vec<String> {
    let session = wire::Session::parse(&text(path)).unwrap();
    let mut facts = vec![format!("lasts {}", session.length())];
    facts.extend(counts([
        ("commands", session.commands().count()),
        ("lost records", session.outcome().unwrap().missing),
    ]));
    facts
}

/// Reads a link or a file of the web UI, and checks that `sim run` plays each of its commands.
fn link(path: &Path) -> Vec<String> {
    let text = text(path);
    let (argument, json) = match text.trim().split_once("#s=") {
        Some((_, fragment)) => (text.trim(), unpacked(fragment)),
        None => (path.to_str().unwrap(), text.clone()),
    };
    let session: page::Session = serde_json::from_str(&json).unwrap();

    let ran = Folder::new().sim(&["run", argument]);
    let played = session.steps.iter().filter(|step| ran.stdout.contains(&step.line));
    let mut facts = vec![format!("seed {}", session.seed)];
    facts.extend(counts([
        ("steps", session.steps.len()),
        ("played", played.count()),
        ("interventions", session.interventions.len()),
    ]));
    facts.push(format!("exit {}", ran.code));
    facts
}

fn unpacked(fragment: &str) -> String {
    let packed = URL_SAFE_NO_PAD.decode(fragment.split('&').next().unwrap()).unwrap();
    let mut json = String::new();
    DeflateDecoder::new(packed.as_slice())
        .read_to_string(&mut json)
        .unwrap();
    json
}

fn steps(path: &Path) -> Vec<String> {
    let steps = Steps::parse(path.to_str().unwrap(), &text(path), &scenarios::builtin::scenario).unwrap();
    let mut facts = vec![steps.scenario.preset.clone()];
    facts.extend(counts([
        ("steps", steps.lines.iter().filter(|line| line.number.is_some()).count()),
        ("expectations", steps.expectations().len()),
    ]));
    facts
}

fn notes(path: &Path) -> Vec<String> {
    let text = text(path);
    let notes = Notes::read(&text, NotesFormat::of(file_name(path), &text));
    counts([("commands", notes.commands.len()), ("skipped", notes.skipped.len())])
}

fn recording(path: &Path) -> Vec<String> {
    let blocks = Recording::parse(&text(path)).unwrap().blocks;
    let unparsed = blocks
        .iter()
        .filter(|it| matches!(it.content, Content::Unparsed { .. }));
    counts([("blocks", blocks.len()), ("unparsed", unparsed.count())])
}

/// Reads a procedure of `sim confirm`, or a plan of `sim serve`.
fn plan(path: &Path) -> Vec<String> {
    if file_name(path).ends_with(".plan") {
        let plan: wire::Plan = text(path).parse().unwrap();
        return counts([("commands", plan.into_iter().count())]);
    }

    let plan = real::confirm::plan::Plan::parse(&text(path)).unwrap();
    let acts = plan.steps.iter().map(|step| step.acts.len()).sum();
    let mut facts = counts([("steps", plan.steps.len()), ("acts", acts)]);
    facts.push(format!("symptom {:?}", plan.symptom));
    facts
}

fn lab(path: &Path) -> Vec<String> {
    let files = LabFiles::read(path.to_str().unwrap()).unwrap();
    let steps = files.lab().steps;
    counts([
        ("steps", steps.len()),
        ("questions", steps.iter().map(|step| step.predict.len()).sum()),
        ("tables", files.tables().len()),
    ])
}

fn bugs(path: &Path) -> Vec<String> {
    let mut facts = Vec::new();
    for bug in Catalogue::read(path).unwrap().bugs {
        let fixes = Vec::from_iter(bug.card.safeguard.iter().map(|(name, value)| format!("{name}={value}")));
        facts.push(format!(
            "{} breaks {} without {}",
            bug.name,
            bug.card.property,
            fixes.join(" ")
        ));
        facts.extend(scenario_content(&bug.scenario));
        facts.extend(bug.regression.iter().flat_map(trace_content));
    }
    facts
}

fn incident(path: &Path) -> Vec<String> {
    let answer = Answer::of(&History::read(&[path.into()], &Options::default()).unwrap());
    let mut facts = counts([
        ("partitions", answer.partition_count),
        ("in trouble", answer.partitions.len()),
    ]);
    for lost in &answer.lost {
        let [first, last] = [lost.first, lost.last].map(|offset| offset.map_or("?".to_owned(), |it| it.to_string()));
        facts.push(format!("{} lost {first} to {last}", lost.partition));
    }
    facts
}

/// Reads the output of `kafka-topics --describe` or of `kafka-consumer-groups --describe`.
fn table(path: &Path) -> Vec<String> {
    let text = text(path);
    let topics = sim_tools::tools::pasted::parse(&text).topics;
    let groups = sim_tools::groups::pasted::read(&text).tables;
    counts([
        ("topics", topics.len()),
        ("partitions", topics.iter().map(|it| it.view.partitions.len()).sum()),
        ("offsets", groups.iter().map(|table| table.len()).sum()),
    ])
}

/// Reads a folder with the properties of a client and the stores that they name. Only the program reads the other files.
fn client_config(path: &Path) -> Vec<String> {
    if !path.is_dir() {
        return Vec::new();
    }

    let folder = format!("={}/", path.to_str().unwrap().replace('\\', "/"));
    let properties = text(&path.join("client.properties")).replace(&format!("={}/", file_name(path)), &folder);
    sim_live::ClientConfig::parse(&properties).unwrap();
    counts([("stores", properties.matches(&folder).count())])
}
