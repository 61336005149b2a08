//! Checks that `docs/scenarios.md` lists every field and every event of a scenario file, each with a valid example.

use std::path::Path;

use ron::Error;
use serde::de::DeserializeOwned;
use sim_formats::scenario::event::{AdminCommand, Event};
use sim_formats::scenario::ron_options;
use sim_formats::scenario::schema::{Bounds, Client, Control, Faults, Scenario, Topic};
use sim_formats::scenario::start_state::{PartitionStart, StartState};

/// An event field that the page describes once for all events.
const COMMON_FIELD: &str = "at";

#[test]
fn page_lists_each_field_with_a_valid_example() {
    let page = page();
    let mut problems = Vec::new();
    let scenario = ["name: \"x\"", "control: Kraft(controllers: [101])", "brokers: [1]"];
    problems.extend(fields::<Scenario>(&page, "Fields", "(", &scenario));
    problems.extend(fields::<StartState>(&page, "State at the start", "(", &[]));
    problems.extend(fields::<PartitionStart>(&page, "State of a partition", "(", &[]));
    problems.extend(fields::<Topic>(&page, "Topics", "(", &["name: \"t\""]));
    let producer = ["id: \"c1\"", "topic: \"t\"", "records: 1"];
    problems.extend(fields::<Client>(&page, "Producers", "Producer(", &producer));
    problems.extend(fields::<Client>(
        &page,
        "Producers of a library",
        "KafkaProducer(",
        &producer,
    ));
    problems.extend(fields::<Client>(&page, "Consumers", "Consumer(", &producer[..2]));
    let member = ["id: \"a\"", "group: \"g\"", "topic: \"t\""];
    problems.extend(fields::<Client>(&page, "Members", "Member(", &member));
    problems.extend(fields::<Client>(
        &page,
        "Idempotent producers",
        "Idempotent(",
        &producer,
    ));
    problems.extend(fields::<Client>(
        &page,
        "Transactional producers",
        "Transactional(",
        &producer,
    ));
    problems.extend(fields::<Faults>(&page, "Faults", "(", &[]));
    problems.extend(fields::<Bounds>(&page, "Bounds", "(", &[]));
    problems.extend(variants::<Control>(&page, "Control plane"));
    assert!(problems.is_empty(), "docs/scenarios.md:\n{}", problems.join("\n"));
}

#[test]
fn page_lists_each_event_with_a_valid_example() {
    let page = page();
    let mut problems = variants::<Event>(&page, "Events");
    let faults = section(&page, "Faults");
    let commands = known_variants::<AdminCommand>();
    let missing = commands.iter().filter(|name| !faults.contains(&format!("`{name}`")));
    problems.extend(missing.map(|name| format!("Faults: the operator command {name} is missing")));
    assert!(problems.is_empty(), "docs/scenarios.md:\n{}", problems.join("\n"));
}

fn page() -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/scenarios.md");
    std::fs::read_to_string(path).expect("the page exists")
}

/// Returns the text between this heading and the next one.
fn section<'p>(page: &'p str, heading: &str) -> &'p str {
    let start = page.lines().find(|line| line.trim_start_matches('#').trim() == heading);
    let start = start.unwrap_or_else(|| panic!("the page has no heading `{heading}`"));
    let (_, rest) = page.split_once(&format!("{start}\n")).expect("the line was found");
    rest.split("\n#").next().unwrap_or(rest)
}

/// Returns each table row of a section with its first code span.
fn rows<'p>(page: &'p str, heading: &str) -> Vec<(&'p str, &'p str)> {
    let rows = section(page, heading).lines().filter(|line| line.starts_with("| `"));
    rows.filter_map(|row| Some((row, row.split('`').nth(1)?))).collect()
}

/// Returns the fields that have no row, and the rows whose example is invalid. `open` starts a value of the type.
fn fields<T: DeserializeOwned>(page: &str, heading: &str, open: &str, required: &[&str]) -> Vec<String> {
    let rows = rows(page, heading);
    let key = |field: &str| field.split(':').next().map(str::to_owned);
    let known = known_fields::<T>(open);
    let missing = known
        .iter()
        .filter(|name| !rows.iter().any(|(_, example)| key(example).as_deref() == Some(name)));
    let missing = missing.map(|name| format!("{heading}: the field {name} is missing"));
    let invalid = rows.iter().filter_map(|(_, example)| {
        let others = required.iter().filter(|other| key(other) != key(example));
        let all: Vec<&str> = others.copied().chain([*example]).collect();
        let error = ron_options()
            .from_str::<T>(&format!("{open}{})", all.join(", ")))
            .err()?;
        Some(format!("{heading}: {example}: {error}"))
    });
    missing.chain(invalid).collect()
}

/// Returns the variants and their fields that have no row, and the rows whose example is invalid.
fn variants<T: DeserializeOwned>(page: &str, heading: &str) -> Vec<String> {
    let rows = rows(page, heading);
    let mut problems = Vec::new();
    for name in known_variants::<T>() {
        let open = format!("{name}(");
        let Some((row, _)) = rows.iter().find(|(_, example)| example.starts_with(&open)) else {
            problems.push(format!("{heading}: {name} is missing"));
            continue;
        };
        let fields = known_fields::<T>(&open).iter().filter(|field| **field != COMMON_FIELD);
        let missing =
            fields.filter(|field| !row.contains(&format!("{field}:")) && !row.contains(&format!("`{field}`")));
        problems.extend(missing.map(|field| format!("{heading}: the field {field} of {name} is missing")));
    }
    problems.extend(rows.iter().filter_map(|(_, example)| {
        let error = ron_options().from_str::<T>(example).err()?;
        Some(format!("{heading}: {example}: {error}"))
    }));
    problems
}

/// Returns the field names that the parser accepts after `open`. Empty for a value without named fields.
fn known_fields<T: DeserializeOwned>(open: &str) -> &'static [&'static str] {
    match ron_options()
        .from_str::<T>(&format!("{open}unknown: 1)"))
        .map_err(|error| error.code)
    {
        Err(Error::NoSuchStructField { expected, .. }) => expected,
        _ => &[],
    }
}

fn known_variants<T: DeserializeOwned>() -> &'static [&'static str] {
    match ron_options().from_str::<T>("Unknown()").map_err(|error| error.code) {
        Err(Error::NoSuchEnumVariant { expected, .. }) => expected,
        Err(error) => panic!("{error}"),
        Ok(_) => panic!("there is no variant Unknown"),
    }
}
