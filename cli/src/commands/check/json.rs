//! The answer of `sim check` as JSON.

use models::config::TimeModel;
use models::terms::faults::Fault;
use serde_json::{Value, json};
use sim_formats::build::{left_out, uncounted_losses};

use super::answer::{Bounds, CheckReport};
use super::outcome::{AcceptedLoss, Cycles};
use super::verdict::Verdict;
use crate::answers::search_report::gap_json;
use crate::answers::{harmed, outcomes};
use crate::report::{each, sparse};

/// # JSON: sim.check/1
///
/// The answer of `sim check` (see `docs/checking.md`).
///
/// - `verdict`: `holds`, `violated` or `inconclusive`. It is `not-applicable`, with exit code 3, if no property applies.
/// - `outcomes`, `helps`: See `docs/json.md#outcomes`.
/// - `safety`, `liveness`: The verdict for each kind of property, or null if none was checked. `verdict` is the worse of the two.
/// - `properties`: Each has its `name` and `verdict`, and the numbers `violating_states` and `violating_steps`.
/// - `not_applicable`: The properties that do not apply to the scenario.
/// - `left_out`: The `name` of each property that was not checked, and whether Kafka has `promised` it.
/// - `not_counted`: Records can be lost without violating a checked property.
/// - `accepted_loss`: Its `verdict` says whether a loss that Kafka accepts exists: `found`, `none` or `undecided`. It is null without
///   acknowledgements, or if `no-acked-loss` is checked. Its `premise` says why Kafka accepts the loss.
/// - `promised_loss`: A record is lost without an excuse, but no selected property is about it. It has `reason`, `steps`, `trace` and
///   the `known` bug.
/// - `harmed`: The acknowledged records that silent damage or a bug of the disks has cost in the trace, as `losses` in `sim.run/1`.
/// - `gaps`: See `docs/json.md#gaps`.
/// - `witnesses`: The coverage goals, each with its `name`, whether it was `reached`, and its `depth`.
/// - `hollow`: True if a required coverage goal was not reached, or if the main question was never exercised.
/// - `bounds`: The size of the scenario, and the limits of the search.
/// - `dropped_faults`: The faults of the scenario that `--faults` has dropped.
/// - `decided_faults`: The largest fault budgets within which the symbolic search has found no violation.
/// - `engine`: `symbolic` or `explicit`.
/// - `distinct_states`, `transitions`, `depth`: The size of the search. With `symbolic`, the last two describe only the auxiliary
///   breadth-first search. A coverage goal that this search did not reach has no `depth`.
/// - `expected_omissions`: The expected number of states that were missed through hash collisions.
/// - `property`, `steps`, `trace`: The violated property, the length of its trace, and the path of that file.
/// - `circle`: How many steps at the end of the trace can repeat for ever.
/// - `known`: The search past known bugs.
pub fn answer(searched: &CheckReport<'_>) -> Value {
    let (answer, verdicts, found) = (&searched.answer, &searched.verdicts, searched.found.as_ref());
    let (report, symbolic, scenario) = (&answer.report, answer.symbolic.as_ref(), &searched.subject.scenario);
    let states = match symbolic {
        Some(symbolic) if symbolic.states > u64::MAX.into() => json!(symbolic.states as f64),
        Some(_) | None => json!(report.states),
    };
    let traced = found.or(searched.unchecked_loss.as_ref().map(|loss| &loss.found));
    let beside = searched
        .outcomes
        .head()
        .filter(|_| found.is_none() && searched.outcomes.violated.is_some());
    let json = json!({
        "verdict": verdicts.overall().map_or("not-applicable", Verdict::word),
        "hollow": verdicts.is_hollow,
        "distinct_states": states,
        "transitions": report.transitions,
        "depth": report.depth(),
        "properties": each(&verdicts.properties, |property| json!({
            "name": property.counted.name,
            "verdict": property.verdict.word(),
            "violating_states": property.counted.violating_states,
            "violating_steps": property.counted.violating_steps,
        })),
        "not_applicable": searched.built.not_applicable,
        "not_counted": uncounted_losses(scenario).filter(|_| found.is_none()),
        "witnesses": each(&report.witnesses, |(name, depth)| {
            json!({ "name": name, "reached": !answer.unreached.contains(name), "depth": depth })
        }),
        "bounds": Bounds::of(searched),
        // Both numbers are whole and small, so the quotient is the same on every machine.
        "expected_omissions": report.expected_omissions_ppt() as f64 / 1e12,
        "property": searched.outcomes.violated,
        "steps": found.map(|found| &found.case).or(beside.and_then(|it| it.case.as_ref())).map(|case| case.found.decisions.len()),
        "circle": match answer.cycles {
            Cycles::Found(steps) => Some(steps),
            Cycles::NotSearched | Cycles::Undecided | Cycles::None => None,
        },
        "trace": found.and_then(|found| found.path.as_deref().ok()).or(beside.and_then(|it| it.trace.as_deref())),
        "known": searched.past_known.json(),
        "engine": if symbolic.is_some() { "symbolic" } else { "explicit" },
        "safety": verdicts.safety().map(Verdict::word),
        "liveness": verdicts.liveness().map(Verdict::word),
        "accepted_loss": accepted_loss(searched),
        "promised_loss": promised_loss(searched),
        "harmed": traced.map(|found| harmed::of_case(&found.case)).filter(|losses| !losses.is_empty()),
        "gaps": each(&verdicts.gaps.all, gap_json),
        "left_out": each(left_out(scenario, TimeModel::Free), |left| json!({ "name": left.name, "promised": left.is_promised })),
        "dropped_faults": faults(&searched.subject.dropped_faults),
        "decided_faults": symbolic.map(|symbolic| each(&symbolic.decided_faults, |budget| faults(budget))),
        "outcomes": outcomes::json(&searched.outcomes.outcomes),
        "helps": outcomes::remedy_json(&searched.outcomes),
    });
    sparse(
        &[
            "not_applicable",
            "not_counted",
            "known",
            "promised_loss",
            "harmed",
            "helps",
        ],
        json,
    )
}

fn accepted_loss(searched: &CheckReport<'_>) -> Value {
    let accepted = searched.unchecked_loss.as_ref().filter(|loss| loss.premise.is_some());
    let loss = accepted.map(|loss| &loss.found);
    let verdict = match searched.answer.accepted_loss {
        AcceptedLoss::NotInQuestion => return Value::Null,
        AcceptedLoss::Found(..) if loss.is_some() => "found",
        AcceptedLoss::Found(..) | AcceptedLoss::Undecided => "undecided",
        AcceptedLoss::None => "none",
    };
    json!({
        "verdict": verdict,
        "premise": accepted.and_then(|loss| Some(loss.premise?.to_string())),
        "reason": loss.map(|loss| &loss.case.found.violation.failure.reason),
        "steps": loss.map(|loss| loss.case.found.decisions.len()),
        "trace": loss.and_then(|loss| loss.path.as_deref().ok()),
    })
}

fn promised_loss(searched: &CheckReport<'_>) -> Option<Value> {
    let loss = searched.unchecked_loss.as_ref().filter(|loss| loss.premise.is_none())?;
    let found = &loss.found.case.found;
    Some(json!({
        "reason": found.violation.failure.reason,
        "steps": found.decisions.len(),
        "trace": loss.found.path.as_deref().ok(),
        "known": loss.known,
    }))
}

fn faults(budget: &[(Fault, u8)]) -> Value {
    let entries = budget
        .iter()
        .map(|(fault, number)| (fault.name().to_owned(), json!(number)));
    Value::Object(entries.collect())
}
