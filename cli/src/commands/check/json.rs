//! The answer of `sim check` as JSON.

use models::config::TimeModel;
use scenarios::ask::{Cycles, Verdict};
use scenarios::diagnosis::search::Coverage;
use serde_json::{Value, json};
use sim_formats::build::left_out;

use super::answer::{Bounds, CheckReport};
use crate::answers::pairs::faults_json;
use crate::answers::search_report::{assumption_json, gap_json};
use crate::answers::{harmed, outcomes};
use crate::report::{each, sparse};

/// # JSON: sim.check/2
///
/// The answer of `sim check` (see `docs/checking.md`).
///
/// - `outcomes`, `helps`: See `docs/json.md#outcomes`.
/// - `safety`, `liveness`: The verdict for each kind of property, or null if none was checked. The properties exempt what Kafka allows, so read
///   `answer` to see whether a record is lost.
/// - `properties`: Each has its `name` and `verdict`, and the numbers `violating_states` and `violating_steps`.
/// - `not_applicable`: The properties that do not apply to the scenario.
/// - `left_out`: The `name` of each property that was not checked, and whether Kafka has `promised` it.
/// - `harmed`: The acknowledged records that silent damage or a bug of the disks has cost in the trace, as `losses` in `sim.run/1`.
/// - `gaps`: See `docs/json.md#gaps`.
/// - `assumes`: What an answer without a loss takes for granted, as in `sim.explore/2`.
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
    let answer = &searched.checked.outcome;
    let verdicts = &searched.checked.verdicts;
    let found = searched.checked.counterexample();
    let (report, symbolic, scenario) = (&answer.report, answer.symbolic.as_ref(), &searched.subject.scenario);
    let states = match symbolic {
        Some(symbolic) if symbolic.states > u64::MAX.into() => json!(symbolic.states as f64),
        Some(_) | None => json!(report.states),
    };
    let traced = found.or(searched.checked.unchecked_loss.as_ref().map(|loss| &loss.case));
    let is_behind_timeout = found.is_none() && searched.answer.violated.is_some();
    let beside = if is_behind_timeout {
        searched.answer.head()
    } else {
        None
    };
    let json = json!({
        "hollow": verdicts.is_vacuous,
        "distinct_states": states,
        "transitions": report.transitions,
        "depth": report.depth(),
        "properties": each(&verdicts.properties, |property| json!({
            "name": property.counted.name,
            "verdict": property.verdict.word(),
            "violating_states": property.counted.violating_states,
            "violating_steps": property.counted.violating_steps,
        })),
        "not_applicable": searched.checked.built.not_applicable,
        "witnesses": each(&report.witnesses, |(name, depth)| {
            json!({ "name": name, "reached": !answer.unreached.contains(name), "depth": depth })
        }),
        "bounds": Bounds::of(searched),
        // Both numbers are whole and small, so the quotient is the same on every machine.
        "expected_omissions": report.expected_omissions_ppt() as f64 / 1e12,
        "property": searched.answer.violated,
        "steps": found.or(beside.and_then(|it| it.case.as_ref())).map(|case| case.found.decisions.len()),
        "circle": match answer.cycles {
            Cycles::Found(steps) => Some(steps),
            Cycles::NotSearched | Cycles::Undecided | Cycles::None => None,
        },
        "trace": found.and(searched.files.decisive.as_deref()).or(beside.and_then(|it| it.trace.as_deref())),
        "known": past_known(searched),
        "engine": if symbolic.is_some() { "symbolic" } else { "explicit" },
        "safety": verdicts.safety().map(Verdict::word),
        "liveness": verdicts.liveness().map(Verdict::word),
        "harmed": traced.map(harmed::of_case).filter(|losses| !losses.is_empty()),
        "gaps": each(&verdicts.gaps.all, gap_json),
        "assumes": each(&searched.answer.assumptions, assumption_json),
        "left_out": each(left_out(scenario, TimeModel::Free), |left| json!({ "name": left.name, "promised": left.is_promised })),
        "dropped_faults": faults_json(&searched.subject.dropped_faults),
        "decided_faults": symbolic.map(|symbolic| each(&symbolic.decided_faults, |budget| faults_json(budget))),
        "outcomes": outcomes::json(&searched.answer.outcomes),
        "helps": outcomes::remedy_json(searched.answer),
    });
    sparse(&OPTIONAL, json)
}

/// The keys that the JSON has only with a value.
const OPTIONAL: [&str; 5] = ["assumes", "not_applicable", "known", "harmed", "helps"];

/// # JSON: sim.check/2
///
/// `known` has these keys.
///
/// - `violations`: See `docs/json.md#violations`.
/// - `others`: Whether other violations remain after the known ones: `none`, `undecided`, or null if no such search ended
///   cleanly.
/// - `fixes`, `gaps`: The switches of that search, and its `docs/json.md#gaps`.
fn past_known(searched: &CheckReport<'_>) -> Value {
    let (past, violations) = (&searched.checked.past_known, &searched.files.past_known);
    if violations.is_empty() {
        return Value::Null;
    }
    let others = past.coverage.map(|coverage| match coverage {
        Coverage::AllStates(_) => "none",
        Coverage::Events(_) => "undecided",
    });
    json!({ "violations": each(violations, |violation| violation.json([])), "others": others, "fixes": past.fixes, "gaps": each(&past.gaps, gap_json) })
}
