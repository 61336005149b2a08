//! Prints the answer of `sim explore --control-plane`.

use std::collections::BTreeMap;

use real::plane::{Difference, Part};
use serde::Serialize;
use serde_json::{Value, json};

use crate::exit::Exit;
use crate::process::interrupt;
use crate::process::output::{Output, counted, grouped};
use crate::report::Report;

#[derive(Serialize)]
pub(super) struct Differences {
    pub(super) kafka: String,
    pub(super) preset: String,
    pub(super) runs: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) searched: Option<SearchExtent>,
    pub(super) decisions: BTreeMap<Part, u64>,
    pub(super) differences: Vec<FirstDifference>,
    /// Whether known differences are shrunk and printed in full, too.
    #[serde(skip)]
    pub(super) shows_known: bool,
}

/// The extent of an exhaustive comparison.
#[derive(Default, Serialize)]
pub(super) struct SearchExtent {
    pub(super) states: u64,
    /// The number of steps in the histories of groups. `None` if there are none.
    pub(super) steps: Option<u8>,
    /// False if a limit or a difference has ended a search.
    pub(super) complete: bool,
}

/// The first difference of its kind.
#[derive(Serialize)]
pub(super) struct FirstDifference {
    pub(super) seed: u64,
    /// The number of differences of this kind.
    pub(super) count: u64,
    #[serde(flatten)]
    pub(super) difference: Difference,
    /// `None` for a new difference.
    pub(super) cause: Option<&'static str>,
    pub(super) trace: Option<String>,
}

impl Differences {
    pub(super) fn has_new_difference(&self) -> bool {
        self.differences.iter().any(|found| found.cause.is_none())
    }

    pub(super) fn exit(&self) -> Exit {
        match self.has_new_difference() {
            _ if interrupt::is_requested() => Exit::Interrupted,
            true => Exit::Unexpected,
            false if self.searched.as_ref().is_some_and(|searched| !searched.complete) => Exit::Inconclusive,
            false => Exit::Expected,
        }
    }
}

impl Report for Differences {
    const SCHEMA: &'static str = "sim.control-plane/1";

    fn text(&self, out: &mut Output) {
        let extent = match &self.searched {
            None => counted(self.runs, "seed"),
            Some(searched) if !searched.complete => {
                format!("{}, not searched to the end", counted(searched.states, "state"))
            }
            Some(searched) => {
                let steps = searched
                    .steps
                    .map(|steps| format!(", with histories of {}", counted(u64::from(steps), "step")));
                format!("all {}{}", counted(searched.states, "state"), steps.unwrap_or_default())
            }
        };
        writeln!(
            out,
            "The rules {} against the classes of Kafka {}, {extent}",
            self.preset, self.kafka
        );
        let mut rows = vec![
            ["part", "decisions", "known differences", "new differences"]
                .map(str::to_owned)
                .to_vec(),
        ];
        for (part, decisions) in &self.decisions {
            let own = || self.differences.iter().filter(|found| found.difference.part == *part);
            let count = |is_known: bool| {
                own()
                    .filter(|found| found.cause.is_some() == is_known)
                    .map(|found| found.count)
                    .sum::<u64>()
            };
            rows.push(vec![
                part.name().to_owned(),
                grouped(*decisions),
                grouped(count(true)),
                grouped(count(false)),
            ]);
        }
        out.line("");
        out.columns(&rows);
        let mut sorted = Vec::from_iter(&self.differences);
        sorted.sort_by_key(|found| (found.cause.is_none(), found.difference.part));
        for found in sorted {
            print_difference(out, found, self.shows_known, self.searched.is_none());
        }
    }

    /// # JSON: sim.control-plane/1
    ///
    /// `sim explore --control-plane` compares the decisions of the model with those of Kafka's classes. In a difference, `request` is
    /// the last step.
    ///
    /// The answer has the fields of [`Differences`].
    fn json(&self) -> Value {
        json!(self)
    }
}

pub(super) fn print_difference(out: &mut Output, found: &FirstDifference, shows_known: bool, has_seed: bool) {
    let FirstDifference {
        seed,
        count,
        difference,
        cause,
        trace,
    } = found;
    let (word, times) = (
        if cause.is_some() { "known" } else { "DIFFERS" },
        counted(*count, "time"),
    );
    out.line("");
    let seed = if has_seed {
        format!("seed {seed}, ")
    } else {
        String::new()
    };
    writeln!(out, "{word}  {} ({seed}{times})", difference.kind);
    cause.iter().for_each(|cause| writeln!(out, "  {cause}"));
    if cause.is_some() && !shows_known {
        return;
    }
    difference.before.iter().for_each(|line| writeln!(out, "  {line}"));
    writeln!(out, "> {}", difference.request);
    for field in &difference.fields {
        writeln!(out, "  {}", field.name);
        writeln!(out, "    model: {}", field.model);
        writeln!(out, "    Kafka: {}", field.kafka);
    }
    trace.iter().for_each(|path| writeln!(out, "  trace: {path}"));
}
