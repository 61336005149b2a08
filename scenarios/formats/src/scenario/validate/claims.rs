//! Validates the claims of a scenario: properties, omissions, witnesses, expectation, and bounds.

use sim_text::input::messages as say;
use sim_text::input::path::Path;
use sim_text::input::spelling::{Listing, did_you_mean};
use sim_text::input::time_span::TimeSpan;

use super::{Finding, Judge, error};
use crate::scenario::schema::Expectation;

pub(super) fn check(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let (scenario, names) = (judge.scenario, judge.names);
    for (index, property) in scenario.properties.iter().enumerate() {
        let path = judge.element("properties", index);
        findings.extend(unknown_property(judge, property, path.clone()));
        findings.extend(listed_twice(&scenario.properties, index, path));
    }
    for (index, witness) in scenario.witnesses.iter().enumerate() {
        let path = judge.element("witnesses", index);
        findings.extend(judge.name(
            "witness",
            Listing::Here("witnesses"),
            witness,
            names.witnesses,
            path.clone(),
        ));
        findings.extend(listed_twice(&scenario.witnesses, index, path));
    }
    omissions(judge, findings);
    findings.extend(expectation(judge));
    findings.extend(bounds(judge));
}

fn unknown_property(judge: &Judge<'_>, name: &str, path: Path) -> Option<Finding> {
    let listing = Listing::Command("properties");
    judge.name("property", listing, name, judge.names.properties, path)
}

fn listed_twice(words: &[String], index: usize, path: Path) -> Option<Finding> {
    let word = &words[index];
    words[..index]
        .contains(word)
        .then(|| error(path, say::LISTED_TWICE.with(&[("word", word)])))
}

fn omissions(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let scenario = judge.scenario;
    for (index, omission) in scenario.omit.iter().enumerate() {
        let path = judge.element("omit", index);
        let property = &omission.property;
        let name_path = path.child("property");
        findings.extend(unknown_property(judge, property, name_path.clone()));
        if omission.reason.trim().is_empty() {
            findings.push(error(
                path.child("reason"),
                say::REASON_EMPTY.with(&[("property", property)]),
            ));
        }
        let conflict = if scenario.properties.contains(property) {
            "also listed in `properties`"
        } else if matches!(&scenario.expect, Expectation::Violates(expected) if expected == property) {
            "expected to be violated"
        } else {
            continue;
        };
        let message = say::PROPERTY_OMITTED.with(&[("property", property), ("where", &conflict)]);
        findings.push(error(name_path, message));
    }
}

fn expectation(judge: &Judge<'_>) -> Option<Finding> {
    let Expectation::Violates(property) = &judge.scenario.expect else {
        return None;
    };
    // A word that resembles no property names a bug. Only the caller has the catalogue, so it checks that name.
    // `retry-duplicate` is close to `no-duplicate`, but a slip rarely changes the first letter.
    let first_letter = |name: &str| name.bytes().next().map(|letter| letter.to_ascii_lowercase());
    did_you_mean(property, judge.names.properties.iter().copied())
        .filter(|meant| first_letter(meant) == first_letter(property))?;
    let path = Path::field("expect").index(0);
    let properties = &judge.scenario.properties;
    let unknown = unknown_property(judge, property, path.clone());
    if unknown.is_some() || properties.is_empty() || properties.contains(property) {
        return unknown;
    }
    let complete = judge.gaps.is_complete("properties");
    complete.then(|| error(path, say::PROPERTY_NOT_CHECKED.with(&[("property", property)])))
}

fn bounds(judge: &Judge<'_>) -> Option<Finding> {
    let bounds = &judge.scenario.bounds;
    let bound = if bounds.steps == Some(0) {
        "steps"
    } else if bounds.time == Some(TimeSpan::default()) {
        "time"
    } else {
        return None;
    };
    Some(error(
        Path::field("bounds").child(bound),
        say::BOUND_NONE.with(&[("bound", &bound)]),
    ))
}
