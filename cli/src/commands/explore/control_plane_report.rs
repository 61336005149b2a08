//! Prints the answer of `sim explore --control-plane`.

use std::collections::BTreeMap;

use real::plane::{Difference, Field, Part};
use scenarios::diagnosis::answer::{Exit, SearchEnd, Verdict};
use serde::Serialize;
use serde_json::{Value, json};
use sim_classes::follow::Followed;
use sim_core::words::{counted, grouped};

use crate::args::ComparedPart;
use crate::process::interrupt;
use crate::process::output::Output;
use crate::report::Report;
use crate::settings::name_of;

#[derive(Default, Serialize)]
pub(super) struct Differences {
    pub(super) kafka: String,
    pub(super) preset: String,
    pub(super) runs: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) searched: Option<SearchExtent>,
    pub(super) decisions: BTreeMap<ComparedPart, u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) brokers: Option<LockStep>,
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

/// The walks in which Kafka's brokers have followed the model. A walk ends at its first difference.
#[derive(Default, Serialize)]
pub(super) struct LockStep {
    walks: u64,
    /// The number of walks that are equal to their end.
    equal: u64,
    /// The number of these in which steps of the model were moved, because partitions share a request or a file in Kafka.
    reordered: u64,
    /// The numbers of walks and of equal walks, by the number of partitions.
    by_partitions: BTreeMap<usize, (u64, u64)>,
    /// How often Kafka's classes have taken additional steps, by the name of their reason.
    bridges: BTreeMap<&'static str, u64>,
    /// Why the brokers were not compared.
    left_out: Option<String>,
}

/// The first difference of its kind.
#[derive(Serialize)]
pub(super) struct FirstDifference {
    pub(super) seed: u64,
    /// The number of differences of this kind.
    pub(super) count: u64,
    #[serde(flatten)]
    pub(super) difference: Shown,
    /// `None` for a new difference.
    pub(super) cause: Option<&'static str>,
    /// Whether a known difference of the brokers can hide a loss.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) risk: Option<&'static str>,
    pub(super) trace: Option<String>,
}

/// A step in which the model and Kafka disagree.
#[derive(Serialize)]
pub(super) struct Shown {
    pub(super) part: ComparedPart,
    /// The kind of the request, and the fields that differ. Differences of one kind usually have one cause. A known one of the brokers
    /// has the name of its cause.
    pub(super) kind: String,
    /// The state or the history before the request, in lines.
    pub(super) before: Vec<String>,
    pub(super) request: String,
    pub(super) fields: Vec<Field>,
}

impl From<Difference> for Shown {
    fn from(difference: Difference) -> Self {
        Self {
            part: difference.part.into(),
            kind: difference.kind,
            before: difference.before,
            request: difference.request,
            fields: difference.fields,
        }
    }
}

impl From<Part> for ComparedPart {
    fn from(part: Part) -> Self {
        match part {
            Part::Controller => Self::Controller,
            Part::Groups => Self::Groups,
            Part::Assignors => Self::Assignors,
        }
    }
}

impl LockStep {
    pub(super) fn left_out(reason: String) -> Self {
        Self {
            left_out: Some(reason),
            ..Self::default()
        }
    }

    /// Adds a walk in a cluster with this number of partitions.
    pub(super) fn count(&mut self, partitions: usize, followed: &Followed) {
        let equal = u64::from(followed.difference.is_none());
        let own = self.by_partitions.entry(partitions).or_default();
        *own = (own.0 + 1, own.1 + equal);
        self.walks += 1;
        self.equal += equal;
        self.reordered += equal * u64::from(followed.is_reordered);
        for (bridge, count) in &followed.bridges {
            *self.bridges.entry(bridge.name()).or_default() += count;
        }
    }

    fn print(&self, out: &mut Output, shows_bridges: bool) {
        if let Some(reason) = &self.left_out {
            return writeln!(out, "The brokers are not compared: {reason}");
        }
        writeln!(
            out,
            "brokers: {} are equal to their end",
            share((self.walks, self.equal))
        );
        for (partitions, walks) in self.by_partitions.iter().filter(|_| self.by_partitions.len() > 1) {
            writeln!(
                out,
                "  with {}: {}",
                counted(*partitions as u64, "partition"),
                share(*walks)
            );
        }
        if self.reordered > 0 {
            let as_drawn = share((self.walks, self.equal - self.reordered));
            writeln!(
                out,
                "  without moving steps of partitions that share a request or a file in Kafka: {as_drawn}"
            );
        }
        for (bridge, count) in self.bridges.iter().filter(|_| shows_bridges) {
            writeln!(out, "  additional steps for {bridge}: {}", counted(*count, "time"));
        }
    }
}

/// Rounds down, so that only all walks are 100 %.
fn share((walks, equal): (u64, u64)) -> String {
    let permille = (1000 * equal).checked_div(walks).unwrap_or(0);
    format!(
        "{} of {} ({}.{} %)",
        grouped(equal),
        counted(walks, "walk"),
        permille / 10,
        permille % 10
    )
}

impl Differences {
    /// Counts a further difference of a kind. Returns false if it is the first one.
    pub(super) fn count_again(&mut self, kind: &str) -> bool {
        let same = self.differences.iter_mut().find(|same| same.difference.kind == kind);
        same.map(|same| same.count += 1).is_some()
    }

    pub(super) fn has_new_difference(&self) -> bool {
        self.differences.iter().any(|found| found.cause.is_none())
    }

    pub(super) fn exit(&self) -> Exit {
        let ending = SearchEnd::complete_if(self.searched.iter().all(|searched| searched.complete));
        let verdict = Verdict::of_proof(ending.unless_found(self.has_new_difference()));
        verdict.exit().unless_interrupted(interrupt::is_requested())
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
        let mut rows = Vec::new();
        for (part, decisions) in &self.decisions {
            let own = || self.differences.iter().filter(|found| found.difference.part == *part);
            let count = |is_known: bool| {
                own()
                    .filter(|found| found.cause.is_some() == is_known)
                    .map(|found| found.count)
                    .sum::<u64>()
            };
            rows.push(vec![
                name_of(*part),
                grouped(*decisions),
                grouped(count(true)),
                grouped(count(false)),
            ]);
        }
        out.line("");
        out.table(&["part", "decisions", "known differences", "new differences"], rows);
        if let Some(brokers) = &self.brokers {
            out.line("");
            brokers.print(out, self.shows_known);
        }
        let mut sorted = Vec::from_iter(&self.differences);
        sorted.sort_by_key(|found| (found.cause.is_none(), found.difference.part));
        for found in sorted {
            print_difference(out, found, self.shows_known, self.searched.is_none());
        }
    }

    /// # JSON: sim.control-plane/1
    ///
    /// `sim explore --control-plane` compares the decisions of the model with those of real Kafka classes. In a difference, `request` is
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
        risk,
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
    cause.iter().chain(risk).for_each(|line| writeln!(out, "  {line}"));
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
