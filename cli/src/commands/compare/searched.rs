//! Compares the sides of a scenario that has a fault budget and no script, by searching each of them.

use models::config::TimeModel;
use scenarios::diagnosis::answer::text::{Comparison, Line, release_title};
use serde_json::{Value, json};
use sim_formats::build::build;
use sim_formats::fixes::LaterRules;
use sim_formats::scenario::schema::{Faults, Scenario};

use super::grid_report::csv_text;
use super::variants::Axes;
use crate::answers::outcomes;
use crate::answers::search_report::{assumption_json, gap_json};
use crate::answers::searched_side::SearchedSide;
use crate::args::{Compare, Explore, Format};
use crate::call::Call;
use crate::exit::CallError;
use crate::report::each;
use crate::subject::refuse_ignored_fields;

/// The search of `sim explore` for one side, which gets its name and its scenario. It is passed in, because no command imports another.
pub type SearchSide = fn(&mut Call<'_>, &Explore, &str, Scenario) -> Result<SearchedSide, CallError>;

/// Returns true if the scenario has a fault budget, or gets one from `--vary`, and nothing that needs a clock.
pub fn is_search(scenario: &Scenario, axes: &Axes) -> bool {
    let has_budget = scenario.faults != Faults::default() || axes.keys().any(|key| key.starts_with("faults."));
    has_budget && !scenario.has_time() && scenario.meanwhile.is_empty() && scenario.load.is_none()
}

pub fn refuse_faults(args: &Compare) -> Result<(), CallError> {
    if args.faults.is_empty() {
        return Ok(());
    }
    let help = "the command `explore` adds faults to a script or to steps, also under several releases";
    Err(CallError::usage("--faults needs at least one fault, and a scenario without a script").help(help))
}

pub fn refuse_flags_of_timed_runs(args: &Compare) -> Result<(), CallError> {
    let flag = match (&args.plot, args.rate, args.budget) {
        (Some(_), ..) => "--plot",
        (_, Some(_), _) => "--rate",
        (.., Some(_)) => "--budget",
        (None, None, None) => return Ok(()),
    };
    let message = format!("{flag} needs timed runs, but a fault budget without a script is searched without a clock");
    Err(CallError::usage(message).help("add --for 5min, or give the scenario a script"))
}

/// Returns the answer of each side, or nothing if the scenario cannot be searched.
pub fn answers(
    call: &mut Call<'_>,
    args: &Compare,
    variants: &[(String, Scenario)],
    search: SearchSide,
) -> Result<Vec<SearchedSide>, CallError> {
    let scenarios = || variants.iter().map(|(_, scenario)| scenario);
    let is_searchable = |scenario| {
        refuse_ignored_fields(scenario, &args.input).is_ok() && build(scenario, Some(TimeModel::Free)).is_ok()
    };
    if scenarios().all(|scenario| scenario.faults == Faults::default()) || !scenarios().all(is_searchable) {
        if args.runs.is_some() || call.settings.format() == Format::Csv {
            let refusal = CallError::usage("this scenario has no script, and cannot be searched without a clock");
            return Err(refusal.help("add --for 5min, or give the scenario a script"));
        }
        return Ok(Vec::new());
    }

    call.settings.flag("runs", args.runs);
    let explore = Explore {
        scenario: Some(args.input.clone()),
        seed: args.seed.unwrap_or(0),
        faults: args.faults.clone(),
        runs: args.runs,
        keep_going: args.runs.is_some(),
        ..Explore::default()
    };
    let answer = |(name, scenario): &(String, Scenario)| search(call, &explore, name, scenario.clone());
    variants.iter().map(answer).collect()
}

pub fn lines(args: &Compare, answers: &[SearchedSide]) -> Vec<Line> {
    let is_by_release = !args.presets.is_empty() && args.vary.is_empty() && args.control.is_empty();
    let title = |SearchedSide { name, answer, .. }: &SearchedSide| {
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
            .map(|(title, side)| (title.as_str(), &side.answer))
            .collect(),
        losing_seeds: answers.iter().map(|side| side.losing_seeds).collect(),
        has_story: false,
    };
    let mut lines = table.lines();
    let stand_ins = answers
        .iter()
        .filter_map(|side| LaterRules::of(&side.name, &side.answer.scenario));
    lines.splice(1..1, stand_ins.map(|rules| Line::Prose("", rules.to_string())));
    let is_interrupted = answers.iter().any(|side| side.answer.is_interrupted);
    if !is_interrupted && answers.iter().any(|side| side.answer.head().is_some()) {
        let text = "0, because a comparison only reports. For a test, use `sim explore`";
        lines.push(Line::Prose("exit code", text.to_owned()));
    }
    lines
}

/// Returns one line for each side, with its verdict and its seeds.
pub fn csv(answers: &[SearchedSide]) -> String {
    let head = ["variant", "answer", "seeds", "seeds_with_loss"].map(str::to_owned);
    let line = |side: &SearchedSide| {
        let seeds = side
            .losing_seeds
            .map(|count| [count.seeds, count.losing].map(|number| number.to_string()));
        [
            [side.name.clone(), side.answer.verdict().word()],
            seeds.unwrap_or_default(),
        ]
        .concat()
    };
    csv_text([head.to_vec()].into_iter().chain(answers.iter().map(line)))
}

/// # JSON: sim.compare/2
///
/// If the sides were searched, `answer`, `property`, `step`, `reason` and `outcomes` are those of the search. The other keys above
/// describe one run without faults. Each of `verdicts` then has these further keys.
///
/// - `gaps`, `assumes`, `later_rules`, `seeds_with_loss`: As in `sim.explore/2`. The last one needs `--runs`.
pub fn add_json(side: &mut Value, searched: &SearchedSide) {
    let SearchedSide { name, answer, .. } = searched;
    let violation = answer.head();
    side["property"] = json!(violation.map(|outcome| &outcome.property));
    side["step"] = json!(violation.and_then(|outcome| Some(outcome.case.as_ref()?.found.decisions.len())));
    side["reason"] = json!(violation.map(|outcome| &outcome.reason));
    side["outcomes"] = outcomes::json(&answer.outcomes);
    side["answer"] = json!(answer.verdict().word());
    side["gaps"] = each(&answer.gaps, gap_json);
    side["assumes"] = each(&answer.assumptions, assumption_json);
    side["later_rules"] = json!(LaterRules::of(name, &answer.scenario));
    if let Some(count) = searched.losing_seeds {
        side["seeds_with_loss"] = json!(count);
    }
}
