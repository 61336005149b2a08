//! The answer for a file of steps, which `sim run`, `sim compare` and `sim replay` share.

pub mod report;

use checker::properties::Harm;
use scenarios::diagnosis::answer::{self, Answer, timed};
use serde_json::{Value, json};
use sim_formats::trace::Violated;
use sim_steps::judge::OneOrder;
use sim_steps::{Certainty, Obstacle, Orders, Played, Steps, Verdict};

use crate::report::each;

/// What became of the lines, on the model or on Kafka's classes.
pub struct Outcome<'o> {
    pub preset: &'o str,
    /// Only a run of the model has outcomes.
    pub answer: Answer,
    pub summary: String,
    pub violated: Option<&'o Violated>,
    pub obstacle: Option<&'o Obstacle>,
    pub steps_tried: u64,
    /// What the model knows about other orders.
    pub played: Option<&'o Played>,
}

impl<'o> Outcome<'o> {
    pub fn of_model(steps: &Steps, played: &'o Played) -> Self {
        let mut outcomes = timed::of_trace(&played.trace);
        // A steps file calls a record lost if only a process that stays down has it, and the verdict must agree with it.
        if steps.expected_loss().is_some() {
            let is_missing_record = |outcome: &&mut answer::Outcome| outcome.harm == Harm::BrokenInvariant;
            for outcome in outcomes.iter_mut().filter(is_missing_record) {
                *outcome = outcome.clone().without_restart();
            }
        }
        // A steps file also calls a record lost that was committed but not acknowledged, and the verdict must agree with it.
        if let (Some(record), Some(first)) = (steps.expected_loss(), outcomes.first_mut())
            && played.verdict == sim_steps::Verdict::AsExpected
            && (first.harm, first.relief, first.subject.as_str()) == (Harm::BrokenInvariant, None, record)
        {
            first.harm = Harm::Lost;
            first.reason = format!("{record} was committed, and the elected leader does not have it");
        }
        Self {
            preset: &played.trace.header.preset,
            answer: timed::answer_of_steps(&played.trace.scenario, played.verdict, outcomes),
            summary: steps.summary(played),
            violated: played.trace.header.violated.as_ref(),
            obstacle: played.obstacle.as_ref(),
            steps_tried: played.steps_tried,
            played: Some(played),
        }
    }
}

/// # JSON: sim.steps/1
///
/// These keys describe the outcome under one set of rules.
///
/// - `preset`: The release.
/// - `outcome`: `happens` if all lines do, `impossible` if one does in no order, and `not-found` if the search has reached its limit.
/// - `as_expected`: Whether the file expects this outcome, or null if a search has reached its limit or a setting is not modelled.
/// - `summary`: The outcome in words.
/// - `violated`: The first violation of the run, or null.
/// - `obstacle`: The first `line` that does not happen, which is null for an expectation, with its `text`. `instead` says what Kafka
///   does in its place, `error` is the code of a refusal, and `possible` lists sentences that can happen there.
/// - `steps_tried`: The size of the search.
/// - `delays`: At a limit, the number of delays up to which all runs were searched, or null.
/// - `memory_limit`: The limit in bytes, if the answer is inconclusive because a search has reached it, or null.
/// - `outcomes`: See `docs/json.md#outcomes`. It is null for real Kafka classes.
/// - `expectations`: The plain ones together, and each other one: its `text`, whether it `needs_all_orders`, and `as_expected`. As it
///   is written, it `holds` `always`, `sometimes`, `until-settled` or `never`. At a limit, that is `at-least-once`, `not-always` or `unknown`.
///   A denial that does not cover the whole run has its `from_line`.
/// - `stayed_down`: The processes that are down at the end of the run.
/// - `unnamed`: The restarts and faults that a harm needs, although no numbered line names them.
pub fn outcome_json(steps: &Steps, outcome: &Outcome<'_>) -> Value {
    let obstacle = outcome.obstacle;
    let verdict = outcome.answer.verdict();
    json!({
        "preset": outcome.preset,
        "outcome": match obstacle.map(|obstacle| obstacle.certainty) {
            None => "happens",
            Some(Certainty::Impossible) => "impossible",
            Some(_) => "not-found",
        },
        "as_expected": (verdict != answer::Verdict::Inconclusive).then_some(verdict == answer::Verdict::AsExpected),
        "summary": outcome.summary,
        "violated": outcome.violated,
        "obstacle": obstacle.map(|obstacle| json!({
            "line": steps.lines[obstacle.line].number,
            "text": steps.lines[obstacle.line].text,
            "instead": obstacle.instead,
            "error": obstacle.error,
            "possible": obstacle.possible,
        })),
        "steps_tried": outcome.steps_tried,
        "delays": outcome.played.and_then(|played| played.delays),
        "memory_limit": outcome.played.and_then(|played| played.memory_limit),
        "outcomes": outcome.played.map(|_| super::outcomes::json(&outcome.answer.outcomes)),
        "expectations": each(outcome.played.iter().flat_map(|played| &played.expected), |expected| json!({
            "text": expected.text,
            "needs_all_orders": expected.needs_all_orders,
            "holds": name_of(expected.holds),
            "from_line": expected.from_line,
            "as_expected": is_expected(expected.verdict),
        })),
        "stayed_down": outcome.played.map(|played| &played.notes.stayed_down),
        "unnamed": outcome.played.map(|played| &played.notes.unnamed),
    })
}

pub fn verdict_of(order: &OneOrder) -> answer::Verdict {
    match order.verdict {
        Verdict::AsExpected => answer::Verdict::AsExpected,
        Verdict::Unexpected => answer::Verdict::NotAsExpected,
        _ => answer::Verdict::Inconclusive,
    }
}

pub fn losses(order: &OneOrder) -> impl Iterator<Item = String> {
    let word = answer::Verdict::Harm(Harm::Lost);
    (order.lost.iter()).map(move |it| format!("{word}: {it} was acknowledged or committed, and is gone"))
}

fn is_expected(verdict: Verdict) -> Option<bool> {
    (verdict != Verdict::Inconclusive).then_some(verdict == Verdict::AsExpected)
}

fn name_of(orders: Orders) -> &'static str {
    match orders {
        Orders::Always => "always",
        Orders::Sometimes => "sometimes",
        Orders::UntilSettled => "until-settled",
        Orders::Never => "never",
        Orders::AtLeastOnce => "at-least-once",
        Orders::NotAlways => "not-always",
        _ => "unknown",
    }
}
