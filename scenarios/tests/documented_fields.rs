//! Checks that the parser accepts each example in `docs/scenarios.md`. They come from the doc comments of `sim_formats::scenario`.

use std::path::Path;

use serde::de::DeserializeOwned;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::ron_options;
use sim_formats::scenario::schema::{Bounds, Client, Control, Faults, Scenario, Topic};
use sim_formats::scenario::start_state::{PartitionStart, StartState};

#[test]
fn each_example_of_a_field_is_valid() {
    let scenario = ["name: \"x\"", "control: Kraft(controllers: [101])", "brokers: [1]"];
    check_fields::<Scenario>("Fields", "", &scenario);
    check_fields::<StartState>("State at the start", "", &[]);
    check_fields::<PartitionStart>("State of a partition", "", &[]);
    check_fields::<Topic>("Topics", "", &["name: \"t\""]);
    check_fields::<Faults>("Faults", "", &[]);
    check_fields::<Bounds>("Bounds", "", &[]);
    for client in ["Transactional", "KafkaProducer"] {
        check_fields::<Client>(client, client, &["id: \"p\"", "topic: \"t\"", "records: 1"]);
    }
}

#[test]
fn each_example_of_a_variant_is_valid() {
    check_variants::<Control>("## Control plane", "| `");
    check_variants::<Event>("## Events", "| `");
    check_variants::<Client>("## Clients", "Example: `");
}

/// Parses each example in the first column of a section, together with the required fields. `variant` is empty for a struct.
fn check_fields<T: DeserializeOwned>(heading: &str, variant: &str, required: &[&str]) {
    let mut examples = code_spans(&format!("# {heading}"), "\n#", "| `");
    examples.retain(|example| example.contains(':'));
    assert!(!examples.is_empty(), "{heading} has no example");
    for example in &examples {
        let key = example.split(':').next();
        let others = required.iter().filter(|other| other.split(':').next() != key);
        let all: Vec<&str> = others.copied().chain([example.as_str()]).collect();
        check::<T>(&format!("{variant}({})", all.join(", ")));
    }
}

fn check_variants<T: DeserializeOwned>(heading: &str, line_start: &str) {
    let examples = code_spans(heading, "\n## ", line_start);
    assert!(!examples.is_empty(), "{heading} has no example");
    for example in &examples {
        check::<T>(example);
    }
}

fn check<T: DeserializeOwned>(example: &str) {
    if let Err(error) = ron_options().from_str::<T>(example) {
        panic!("docs/scenarios.md: {example}: {error}");
    }
}

/// Returns the first code span of each line that has this start, between the heading and `end`.
fn code_spans(heading: &str, end: &str, line_start: &str) -> Vec<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/scenarios.md");
    let page = std::fs::read_to_string(path).expect("the page exists");
    let Some((_, rest)) = page.split_once(&format!("{heading}\n")) else {
        panic!("the page has no heading `{heading}`");
    };
    let section = rest.split(end).next().unwrap_or(rest);
    let spans = section
        .lines()
        .filter_map(|line| line.strip_prefix(line_start)?.split('`').next());
    spans.map(str::to_owned).collect()
}
