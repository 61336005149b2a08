//! Tries rules of the metadata quorum on the quorum's own model, if no scenario of the catalogue can show them.
//! Such rules need voter changes, permanently cut links, or controllers that fail alone.

use std::ops::ControlFlow;

use checker::quorum::needs::{self, Answer, Need};
use scenarios::bugs::Catalogue;
use scenarios::bugs::card::Layer;
use serde_json::{Value, json};
use sim_formats::scenario::names::switch_value;

use super::Call;
use crate::args::Mutants;
use crate::exit::CallError;
use crate::output::Output;
use crate::output::{Tone, grouped};
use crate::{crash, interrupt};

/// Maximum states of a search for `leader-returns`. Such a search keeps whole states, which need more memory.
const FOR_EVER_MAX: u64 = 100_000;
/// Maximum states of a search without the rule. The deepest counterexample lies several million states deep.
const WITHOUT_MAX: u64 = 20_000_000;

/// A rule with its two search results.
pub struct Alone {
    need: &'static Need,
    without: Answer,
    with: Answer,
}

impl Alone {
    /// Returns true if the expected property is violated without the rule, and no property with it.
    pub fn is_as_due(&self) -> bool {
        self.without.found == Some(self.need.property) && self.with.found.is_none()
    }

    pub fn json(&self) -> Value {
        let Alone { need, without, with } = self;
        json!({
            "entry": need.entry,
            "switch": need.switch,
            "value": need.off,
            "property": need.property,
            "found": without.found == Some(need.property),
            "shortest_steps": without.shortest_steps,
            "distinct_states": without.distinct_states,
            "clean": with.found.is_none(),
        })
    }
}

/// Returns the rules that no bug of the catalogue covers. Returns none if the call selects bugs by name, folder or another
/// layer.
fn wanted(catalogue: &Catalogue, args: &Mutants) -> Vec<&'static Need> {
    let quorum = Layer::Quorum.name();
    let layer = args
        .layer
        .as_deref()
        .is_none_or(|word| word.eq_ignore_ascii_case(quorum));
    if !args.names.is_empty() || args.folder.is_some() || !layer {
        return Vec::new();
    }
    let shown = |need: &Need| {
        let off = |value| switch_value(value) == need.off;
        let mut bugs = catalogue.bugs.iter();
        bugs.any(|bug| bug.scenario.switches.get(need.switch).is_some_and(off))
    };
    let of_kafka = needs::ALL.iter().filter(|need| need.model == "raft");
    of_kafka.filter(|need| !shown(need)).collect()
}

/// Searches without and with each rule. Stops early on Ctrl-C.
pub fn run(call: &Call<'_>, catalogue: &Catalogue, args: &Mutants) -> Result<Vec<Alone>, CallError> {
    let mut rows = Vec::new();
    for need in wanted(catalogue, args) {
        if interrupt::flow() != ControlFlow::Continue(()) {
            break;
        }
        crash::working_on(format!("the rule {} of the metadata quorum", need.switch));
        let most = |states: u64| match need.property {
            "leader-returns" => states.min(FOR_EVER_MAX),
            _ => states,
        };
        let jobs = call.settings.jobs();
        let trouble = |trouble: sim_search::engine::Trouble| CallError::io(trouble.to_string());
        rows.push(Alone {
            need,
            without: need.without(jobs, most(WITHOUT_MAX)).map_err(trouble)?,
            with: need.with(jobs, most(args.check_max_states)).map_err(trouble)?,
        });
    }
    Ok(rows)
}

/// Prints the table of these rules.
pub fn print(out: &mut Output, rows: &[Alone]) {
    if rows.is_empty() {
        return;
    }
    out.line("\nOn the metadata quorum alone (`sim spec raft`), for bugs that a cluster does not show:");
    let head = [
        "entry",
        "rule off",
        "property",
        "check: steps",
        "states",
        "with the rule",
    ];
    let cells = rows.iter().map(|row| {
        let Alone { need, without, with } = row;
        let entry = Some(need.entry).filter(|entry| *entry > 0);
        vec![
            entry.map_or("-".to_owned(), |entry| entry.to_string()),
            format!("{}={}", need.switch, need.off),
            need.property.to_owned(),
            without
                .shortest_steps
                .map_or("none".to_owned(), |steps| steps.to_string()),
            grouped(without.distinct_states),
            control(with),
        ]
    });
    out.table(&head, cells);
    caught(out, rows.iter().filter(|row| row.is_as_due()).count(), rows.len());
}

/// Prints how many bugs were found without their rule only.
pub fn caught(out: &mut Output, due: usize, of: usize) {
    let tone = if due == of { Tone::Good } else { Tone::Bad };
    let text = out.paint(tone, &format!("caught {due} of {of}"));
    out.line(text);
}

fn control(with: &Answer) -> String {
    let states = grouped(with.distinct_states);
    match (with.found, with.is_complete) {
        (Some(property), _) => format!("NOT CLEAN: {property}"),
        (None, true) => format!("clean (all {states} states)"),
        (None, false) => format!("clean ({states} states)"),
    }
}
