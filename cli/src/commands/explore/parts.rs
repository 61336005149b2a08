//! The runs of a part of the seeds, as lines of a file.

use std::fmt::Write;

use checker::explore::Run;
use checker::witness::Reached;
use scenarios::diagnosis::case::first_error;
use sim_formats::scenario::schema::Scenario;

use super::RuleSet;
use super::row::Row;
use super::rules::set_of;
use crate::args::Explore;
use crate::call::Call;
use crate::exit::CallError;
use crate::parts::{Parts, damaged, save_part};

/// The runs of several files, for each set of rules.
pub struct SavedRuns(Vec<SavedSet>);

struct SavedSet {
    label: String,
    /// As JSON.
    scenario: String,
    runs: Vec<Run>,
}

fn json(scenario: &Scenario) -> String {
    serde_json::to_string(scenario).expect("a scenario can be written as JSON")
}

/// Writes the runs of a part.
pub fn save(call: &mut Call<'_>, file: &str, args: &Explore, rows: &[Row], interrupted: bool) {
    let mut lines = String::new();
    for (rules, row) in rows.iter().enumerate() {
        for run in &row.explored.runs {
            let Run { at, events, reads, .. } = run;
            let (violated, reached, fired) = (u8::from(run.is_violated), run.reached.0, run.fired);
            let _ = write!(
                lines,
                "{rules} {at} {events} {violated} {reached:x} {fired:x} {reads:x}"
            );
            let counts = [run.lost, run.repeated, run.is_restless.into()];
            let used = counts.iter().rposition(|count| *count > 0).map_or(0, |last| last + 1);
            for count in &counts[..used] {
                let _ = write!(lines, " {count}");
            }
            if let Some(states) = &run.states {
                lines.push_str(" :");
                states.iter().for_each(|state| {
                    let _ = write!(lines, " {state:x}");
                });
            }
            lines.push('\n');
        }
    }
    // The label of each set of rules, with its scenario.
    let rules: Vec<(&str, String)> = rows
        .iter()
        .map(|row| (row.set.label.as_str(), json(&row.set.question.scenario)))
        .collect();
    let common = serde_json::to_value(rules).expect("texts are always JSON");
    save_part(call, file, args.shard, interrupted, common, &lines);
}

/// Parses the line of a run. The first number is the place of its set of rules.
fn run(line: &str) -> Option<(usize, Run)> {
    let (fields, states) = match line.split_once(" :") {
        Some((fields, states)) => (fields, Some(states)),
        None => (line, None),
    };
    let mut fields = fields.split(' ');
    let rules = fields.next()?.parse().ok()?;
    let run = Run {
        at: fields.next()?.parse().ok()?,
        events: fields.next()?.parse().ok()?,
        is_violated: fields.next()? == "1",
        reached: Reached(u32::from_str_radix(fields.next()?, 16).ok()?),
        fired: u32::from_str_radix(fields.next()?, 16).ok()?,
        reads: u128::from_str_radix(fields.next()?, 16).ok()?,
        lost: fields.next().map_or(Some(0), |lost| lost.parse().ok())?,
        repeated: fields.next().map_or(Some(0), |repeated| repeated.parse().ok())?,
        is_restless: fields.next() == Some("1"),
        states: match states {
            Some(states) => {
                let state = |word| u64::from_str_radix(word, 16).ok();
                Some(states.split_whitespace().map(state).collect::<Option<_>>()?)
            }
            None => None,
        },
    };
    fields.next().is_none().then_some((rules, run))
}

impl SavedRuns {
    /// Reads the runs of all parts.
    pub fn of(parts: Parts) -> Result<SavedRuns, CallError> {
        let rules: Vec<(String, String)> = serde_json::from_value(parts.common)
            .map_err(|_| CallError::io("the parts have no rules of `sim explore`".to_owned()))?;
        let mut runs: Vec<Vec<Run>> = rules.iter().map(|_| Vec::new()).collect();
        for (file, text) in parts.files {
            for (number, line) in text.lines().enumerate() {
                let placed = run(line).and_then(|(rules, run)| Some((runs.get_mut(rules)?, run)));
                let (runs, run) = placed.ok_or_else(|| damaged(&file, number))?;
                runs.push(run);
            }
        }
        let runs = rules.into_iter().zip(runs);
        let sets = runs.map(|((label, scenario), runs)| SavedSet { label, scenario, runs });
        Ok(SavedRuns(sets.collect()))
    }

    /// Returns the sets of rules with the scenarios that the parts have saved.
    pub fn rule_sets(&self, call: &Call<'_>, args: &Explore) -> Result<Vec<RuleSet>, CallError> {
        let rule_set = |saved: &SavedSet| {
            let scenario = serde_json::from_str(&saved.scenario)
                .ok()
                .filter(|it| first_error(it).is_none());
            let scenario = scenario
                .ok_or_else(|| CallError::io(format!("the scenario of {} in the parts is damaged", saved.label)))?;
            Ok(RuleSet {
                label: saved.label.clone(),
                ..set_of(call, args, scenario)
            })
        };
        self.0.iter().map(rule_set).collect()
    }

    /// Returns the runs of a set of rules.
    pub fn runs_of(&mut self, set: &RuleSet) -> Result<Vec<Run>, CallError> {
        // Single runs do not depend on whether followers may lag.
        let followers_keep_up = set.question.scenario.followers_keep_up;
        let is_same = |saved: &str| {
            let saved = serde_json::from_str(saved).map(|saved| Scenario {
                followers_keep_up,
                ..saved
            });
            saved.is_ok_and(|saved| json(&saved) == json(&set.question.scenario))
        };
        match self.0.iter_mut().find(|saved| saved.label == set.label) {
            Some(saved) if is_same(&saved.scenario) => Ok(std::mem::take(&mut saved.runs)),
            _ => {
                let refusal = CallError::usage(format!(
                    "the parts have another scenario {}",
                    set.question.scenario.name
                ));
                Err(refusal.help("run `sim merge` with the files and variables of `sim explore`"))
            }
        }
    }
}
