//! Compares the sides of a scenario that has a fault budget and no script, by searching each of them.

use models::config::TimeModel;
use scenarios::diagnosis::answer::Answer;
use scenarios::diagnosis::answer::text::{Comparison, Line, release_title};
use serde_json::{Value, json};
use sim_formats::build::build;
use sim_formats::fixes::LaterRules;
use sim_formats::scenario::schema::{Faults, Scenario};

use crate::answers::outcomes;
use crate::answers::search_report::{assumption_json, gap_json};
use crate::args::{Compare, Explore};
use crate::call::Call;
use crate::exit::CallError;
use crate::report::each;
use crate::subject::refuse_ignored_fields;

/// The search of `sim explore` for one side, which gets its name and its scenario. It is passed in, because no command imports another.
pub type SearchSide = fn(&mut Call<'_>, &Explore, &str, Scenario) -> Result<Answer, CallError>;

/// Returns the name and the answer of each side, or nothing if the scenario cannot be searched.
pub fn answers(
    call: &mut Call<'_>,
    args: &Compare,
    variants: &[(String, Scenario)],
    search: SearchSide,
) -> Result<Vec<(String, Answer)>, CallError> {
    let scenarios = || variants.iter().map(|(_, scenario)| scenario);
    let is_searchable = |scenario| {
        refuse_ignored_fields(scenario, &args.input).is_ok() && build(scenario, Some(TimeModel::Free)).is_ok()
    };
    if scenarios().all(|scenario| scenario.faults == Faults::default()) || !scenarios().all(is_searchable) {
        return Ok(Vec::new());
    }
    let explore = Explore {
        scenario: Some(args.input.clone()),
        seed: args.seed.unwrap_or(0),
        faults: args.faults.clone(),
        ..Explore::default()
    };
    let answer =
        |(name, scenario): &(String, Scenario)| Ok((name.clone(), search(call, &explore, name, scenario.clone())?));
    variants.iter().map(answer).collect()
}

pub fn lines(args: &Compare, answers: &[(String, Answer)]) -> Vec<Line> {
    let is_by_release = !args.presets.is_empty();
    let title = |(name, answer): &(String, Answer)| {
        if is_by_release {
            release_title(&answer.scenario, name)
        } else {
            name.clone()
        }
    };
    let titles = Vec::from_iter(answers.iter().map(title));
    let table = Comparison {
        heading: if is_by_release { "release" } else { "variant" },
        rows: titles
            .iter()
            .zip(answers)
            .map(|(title, (_, answer))| (title.as_str(), answer))
            .collect(),
        has_story: false,
    };
    let mut lines = table.lines();
    let stand_ins = answers
        .iter()
        .filter_map(|(name, answer)| LaterRules::of(name, &answer.scenario));
    lines.splice(1..1, stand_ins.map(|rules| Line::Prose("", rules.to_string())));
    let is_interrupted = answers.iter().any(|(_, answer)| answer.is_interrupted);
    if !is_interrupted && answers.iter().any(|(_, answer)| answer.head().is_some()) {
        let text = "0, because a comparison only reports. For a test, use `sim explore`";
        lines.push(Line::Prose("exit code", text.to_owned()));
    }
    lines
}

/// # JSON: sim.compare/2
///
/// If the sides were searched, `answer`, `property`, `step`, `reason` and `outcomes` are those of the search. The other keys above
/// describe one run without faults. Each of `verdicts` then has these further keys.
///
/// - `gaps`, `assumes`, `later_rules`: As in `sim.explore/2`.
pub fn add_json(side: &mut Value, name: &str, answer: &Answer) {
    let violation = answer.head();
    side["property"] = json!(violation.map(|outcome| &outcome.property));
    side["step"] = json!(violation.and_then(|outcome| Some(outcome.case.as_ref()?.found.decisions.len())));
    side["reason"] = json!(violation.map(|outcome| &outcome.reason));
    side["outcomes"] = outcomes::json(&answer.outcomes);
    side["answer"] = json!(answer.verdict().word());
    side["gaps"] = each(&answer.gaps, gap_json);
    side["assumes"] = each(&answer.assumptions, assumption_json);
    side["later_rules"] = json!(LaterRules::of(name, &answer.scenario));
}
