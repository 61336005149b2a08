//! `sim compare` with a file of steps: plays them under each release, or under the named sets of rules, and prints one table.

use scenarios::diagnosis::answer::{Exit, SearchEnd, timed};
use serde_json::{Value, json};
use sim_core::words::counted;
use sim_formats::preset::releases_of;
use sim_formats::scenario::schema::Scenario;
use sim_steps::{Played, Steps, Verdict};

use crate::answers::steps::{Outcome, outcome_json};
use crate::args::Compare;
use crate::commands::Call;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::process::output::Output;
use crate::report::{Report, each};
use crate::{steps, traces};

/// One set of rules, with the run or the reason why its cluster cannot be simulated.
struct Side {
    name: String,
    played: Result<Played, CallError>,
}

pub fn run(call: &mut Call<'_>, args: &Compare, steps: &Steps, variants: Vec<(String, Scenario)>) -> CommandResult {
    let mut sides = Vec::new();
    for (name, scenario) in variants {
        if interrupt::is_requested() {
            return Ok(Exit::Interrupted);
        }
        let played = steps.check(&scenario).map_err(CallError);
        let played = played.and_then(|()| steps::play(steps, &scenario, &call.settings));
        sides.push(Side { name, played });
    }
    let mut all_played = sides.iter().filter_map(|side| side.played.as_ref().ok()).peekable();
    if all_played.peek().is_none()
        && let Some(Err(refusal)) = sides.last().map(|side| &side.played)
    {
        return Err(refusal.clone());
    }
    let ending = SearchEnd::complete_if(all_played.all(|played| played.verdict != Verdict::Inconclusive));
    let report = ComparedSteps {
        given: &args.input,
        steps,
        sides,
        ending,
    };
    call.answer(&report, ending.exit(interrupt::is_requested()))
}

struct ComparedSteps<'c> {
    given: &'c str,
    steps: &'c Steps,
    sides: Vec<Side>,
    ending: SearchEnd,
}

impl ComparedSteps<'_> {
    fn summary(&self, side: &Side) -> String {
        match &side.played {
            Ok(played) => self.steps.summary(played),
            Err(refusal) => format!("cannot be simulated: {}", refusal.0[0].message),
        }
    }
}

impl Report for ComparedSteps<'_> {
    const SCHEMA: &'static str = "sim.compare.steps/1";

    fn text(&self, out: &mut Output) {
        let lines = counted(
            self.steps.lines.iter().filter(|line| line.number.is_some()).count(),
            "line",
        );
        let doubt = if self.ending == SearchEnd::Incomplete {
            "INCONCLUSIVE for some: "
        } else {
            ""
        };
        let name = traces::stem(self.given);
        writeln!(out, "{doubt}{lines} of {name}, in {} variants\n", self.sides.len());
        let row = |side: &Side| {
            let releases = releases_of(&side.name).unwrap_or_default();
            let outcomes = side.played.iter().flat_map(|played| timed::of_trace(&played.trace));
            let mut text = self.summary(side);
            for outcome in outcomes {
                text += &if outcome.is_loss() && text.ends_with(" lost") {
                    format!(" ({})", outcome.short_cause())
                } else {
                    format!("; {}", outcome.summary())
                };
            }
            vec![side.name.clone(), releases, text]
        };
        out.table(&["variant", "releases", "outcome"], self.sides.iter().map(row));
    }

    /// # JSON: sim.compare.steps/1
    ///
    /// The answer of `sim compare` for a steps file.
    ///
    /// - `input`: The file.
    /// - `sides`: Each has the name of its `rules`, and the keys of an outcome in `sim.steps/1`. If its cluster cannot be simulated, it
    ///   has only a `summary`.
    fn json(&self) -> Value {
        let side = |side: &Side| {
            let mut json = match &side.played {
                Ok(played) => outcome_json(self.steps, &Outcome::of_model(self.steps, played)),
                Err(_) => json!({ "summary": self.summary(side) }),
            };
            json["rules"] = json!(side.name);
            json
        };
        json!({ "input": self.given, "sides": each(&self.sides, side) })
    }
}
