//! Generates the traces of the stories, and the tables of bugs that the crates below `scenarios` need. These are checked in, so that an edit of a story rebuilds little.

use indexmap::IndexMap;
use scenarios::bugs::affected::Control;
use scenarios::bugs::record::Record;
use scenarios::bugs::story::stored_trace;
use scenarios::diagnosis::known::Status;
use sim_cluster::play::reproduce;
use sim_formats::fixes::version::first_of;
use sim_formats::scenario::changes::{is_switch, switch_of};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::names::switch_value;
use sim_formats::trace::{Reproduction, TraceFile};
use sim_steps::{STEPS_MAX, Verdict};

use super::folders::{check_each, path, require, steps};
use super::{keep_current, read};

const GENERATED: &str = "The test `catalogue` writes this file from `scenarios/bugs`. Edit a `bug.ron` there.";

fn switches(changes: &IndexMap<String, ConfigValue>) -> Vec<(&str, String)> {
    let of_model = changes.iter().filter(|(key, _)| is_switch(key));
    of_model
        .map(|(key, value)| (key.as_str(), switch_value(value)))
        .collect()
}

fn name(record: &Record) -> &str {
    record.short_name.as_deref().unwrap_or(record.name)
}

/// Returns the only control plane that has a bug, if the other one is known to be free of it.
fn only_control(record: &Record) -> Option<Control> {
    let control = record.affects.first()?.control?;
    let is_only = record.affects.iter().all(|range| range.control == Some(control));
    (is_only && !record.others_unchecked).then_some(control)
}

fn known_row(record: &Record) -> String {
    let kind = match record.status {
        Status::ByDesign => "Accepted",
        Status::Limit => "Limit",
        _ => "Defect",
    };
    let is_listed = record.signature.is_some() || record.evidence.is_some() && record.client.is_none();
    let signature = record.signature.as_ref().map(|signature| {
        let marks = Vec::from_iter(&signature.marks);
        format!("(properties: {:?}, marks: {marks:?})", signature.properties)
    });
    let patched_in = if record.unmodelled.is_empty() {
        &[]
    } else {
        record.fixed_in()
    };
    let fields = [
        format!("name: {:?}", name(record)),
        format!("folder: {:?}", record.short_name.as_ref().map(|_| record.name)),
        format!("kind: {kind}, status: {:?}, harm: {:?}", record.status, record.harm),
        format!("is_listed: {is_listed}"),
        format!("title: {:?}, page: {:?}", record.title, record.page()),
        format!("affects: {:?}", record.presets()),
        format!("not_shown_in: {:?}", record.not_shown_in),
        format!("fixed_in: {:?}", record.fixed_in().first()),
        format!("shipped_fix: {:?}", switches(&record.fix)),
        format!("control_also: {:?}", switches(&record.control_also)),
        format!("property: {:?}", record.property),
        format!(
            "signature: {}",
            signature.map_or("None".to_owned(), |text| format!("Some({text})"))
        ),
        format!("unmodelled: {:?}", record.unmodelled),
        format!("patched_in: {patched_in:?}"),
    ];
    let is_default = |field: &&String| [": None", ": []", ": false"].iter().any(|end| field.ends_with(end));
    let given = Vec::from_iter(fields.iter().filter(|field| !is_default(field)).cloned());
    format!("    ({}),\n", given.join(", "))
}

#[test]
fn the_known_bugs_of_a_search_are_current() {
    let rows = String::from_iter(Record::all().iter().map(known_row));
    keep_current(
        "scenarios/src/diagnosis/known.ron",
        &format!("// {GENERATED}\n[\n{rows}]\n"),
    )
    .unwrap();
}

#[test]
fn the_defects_of_the_rules_are_current() {
    let has_row = |record: &&Record| {
        !switches(&record.fix).is_empty() && (record.signature.is_some() || record.in_rules.is_some())
    };
    let (mut constants, mut names) = (String::new(), Vec::new());
    for record in Record::all().iter().filter(has_row) {
        let details = record.in_rules.clone().unwrap_or_default();
        let needs = match (details.needs, only_control(record)) {
            (Some(feature), _) => format!("{feature:?}"),
            (None, Some(control)) => format!("{control:?}"),
            (None, None) => "Nothing".to_owned(),
        };
        let constant = name(record).to_uppercase().replace('-', "_");
        constants += &format!(
            "pub const {constant}: Defect = Defect {{ name: {:?}, needs: Needs::{needs}, fix: &{:?}, also_fixed_by: {:?}, page: {:?} }};\n",
            name(record),
            switches(&record.safeguard()),
            details.also_fixed_by,
            record.page(),
        );
        names.push(constant);
    }
    let races = Record::all().iter().filter_map(|record| {
        let mut needed = record.affects.iter().flat_map(|range| range.with.keys());
        let race = needed.find(|switch| switch.ends_with("_race"))?;
        Some((record.name, race, record.fix.first()?.0))
    });
    let text = format!(
        "//! The rows of the defects. {GENERATED}\n\nuse super::row::{{Defect, Needs}};\n\n{constants}\n\
         /// All defects.\npub const DEFECTS: &[Defect] = &[{}];\n\n\
         /// The bugs that need a race, each with the switch of that race and the switch of its fix.\n\
         pub const RACES: &[(&str, &str, &str)] = &{:?};\n",
        names.join(", "),
        Vec::from_iter(races),
    );
    keep_current("models/src/rules/defects/table.rs", &text).unwrap();
}

/// Returns the value that the switch of a fix has in the bug's regression scenario.
fn value_without_fix(record: &Record) -> String {
    let regression = scenarios::builtin::scenario(record.name);
    let value = regression.and_then(|scenario| switch_of(&scenario, switches(&record.fix).first()?.0));
    value.unwrap_or_else(|| "off".to_owned())
}

#[test]
fn the_fixes_of_the_releases_are_current() {
    let is_modelled = |record: &&Record| record.status == Status::Fixed && !record.fix.is_empty();
    let mut fixed = Vec::from_iter(Record::all().iter().filter(is_modelled));
    fixed.sort_by_key(|record| record.fixed_in().last().map(|release| first_of(release)));
    // Two bugs of one KIP have one fix.
    fixed.dedup_by_key(|record| (record.tickets.first(), record.fixed_in()));
    let row = |record: &&Record| {
        let planes = only_control(record).map_or("Both".to_owned(), |control| format!("{control:?}"));
        format!(
            "    Fix {{ bug: Some({:?}), ticket: {:?}, planes: Planes::{planes}, switch: {:?}, without: {:?}, since: {:?}, fixed_in: &{:?}, note: None }},\n",
            record.name,
            record.tickets[0],
            switches(&record.fix).first(),
            value_without_fix(record),
            record.affects[0].introduced,
            record.fixed_in(),
        )
    };
    let text = format!(
        "//! The modelled fixes of bugs. {GENERATED}\n\nuse models::rules::Planes;\n\nuse super::fix::Fix;\n\n\
         /// The oldest fix comes first.\npub const FIXES: &[Fix] = &[\n{}];\n",
        String::from_iter(fixed.iter().map(row))
    );
    keep_current("scenarios/formats/src/fixes/table.rs", &text).unwrap();
}

#[test]
#[ignore = "slow"]
fn each_stored_story_is_the_run_of_its_steps() {
    check_each(|record| {
        let text = read(&path(record, "story.steps"));
        if text.is_empty() {
            return Ok(());
        }
        let steps = steps(record, &text)?;
        let played = steps
            .play(&steps.scenario, STEPS_MAX)
            .map_err(|problems| problems[0].to_string())?;
        require(played.verdict == Verdict::AsExpected, steps.summary(&played))?;
        let mut trace = stored_trace(record.name, &steps, played);
        // A new version number alone changes no story.
        if let Ok(stored) = TraceFile::parse(record.name, &read(&path(record, "story.trace.ron"))) {
            trace.header.build = stored.header.build;
        }
        keep_current(&path(record, "story.trace.ron"), &trace.to_text())
    });
}

/// Adds the paths of the traces in a folder of the repository and in its subfolders.
fn add_traces(folder: &str, paths: &mut Vec<String>) {
    for entry in std::fs::read_dir(super::in_repository(folder)).unwrap() {
        let entry = entry.unwrap();
        let path = format!("{folder}/{}", entry.file_name().to_string_lossy());
        if entry.path().is_dir() {
            add_traces(&path, paths);
        } else if path.ends_with(".trace.ron") {
            paths.push(path);
        }
    }
}

fn keep_same(path: &str) -> Result<(), String> {
    let trace = TraceFile::parse(path, &read(path)).map_err(|problem| problem.to_string())?;
    let built = trace.built().map_err(|problem| problem.to_string())?;
    let (reach, _) = reproduce(&trace, &built);
    if let Some(problem) = reach.problem() {
        return Err(format!(
            "{path}: {problem}`sim replay {path} --renew` searches for a new trace"
        ));
    }
    if reach.result() == Reproduction::Same {
        return Ok(());
    }
    let renewed = trace.renewed(&built, &reach).expect("it still reproduces");
    keep_current(path, &renewed.to_text())
}

/// A user's trace only has to reproduce. Ours also keep their digests, so that no change of a run goes unnoticed.
#[test]
fn each_built_in_trace_is_the_same_on_this_build() {
    let mut paths = Vec::new();
    add_traces("scenarios/bugs", &mut paths);
    add_traces("scenarios/regressions", &mut paths);
    // The stories have no digests, and come from their steps files.
    paths.retain(|path| !path.ends_with("/story.trace.ron"));
    assert!(paths.len() >= scenarios::builtin::traces().count());

    let problems = Vec::from_iter(paths.iter().filter_map(|path| keep_same(path).err()));
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}
