//! Saves the runs that a search has found for one set of rules.

use checker::shrink::Minimal;
use scenarios::ask::{Explored, Findings, ViolatingRun};
use scenarios::diagnosis::answer::text::LosingSeeds;
use scenarios::diagnosis::answer::{Answer, Exit, Outcome};
use scenarios::diagnosis::case::Case;
use sim_cluster::play::Played;
use sim_formats::scenario::load::to_ron;
use sim_formats::scenario::schema::{Faults, Scenario};
use sim_text::input::quote::quoted;

use super::rules::RuleSet;
use crate::answers::known::SavedViolation;
use crate::answers::outcomes;
use crate::call::Call;
use crate::exit::CallError;
use crate::traces;

/// The result for one set of rules, with its files.
pub struct Row {
    pub set: RuleSet,
    pub answer: Answer,
    pub exit: Exit,
    pub explored: Explored,
    pub files: Files,
    /// Only a table with several rows counts them.
    pub losing_seeds: Option<LosingSeeds>,
}

#[derive(Default)]
pub struct Files {
    /// One for each group of seeds.
    pub groups: Vec<SavedViolation>,
    /// The trace of the first violation, and its script.
    pub first: Option<String>,
    pub first_play: Option<SavedPlay>,
    /// The scripts in which most records are lost and read again, and the trace of the latter.
    pub lost: Option<SavedPlay>,
    pub repeated: Option<(SavedPlay, Option<String>)>,
}

/// A scenario with its faults in `meanwhile`.
pub struct SavedPlay {
    /// The path, unless the file could not be written.
    pub file: Option<String>,
    /// The seed with which `sim run` repeats the play.
    pub seed: u64,
}

impl Row {
    pub fn save(call: &mut Call<'_>, set: RuleSet, findings: Findings<Explored>) -> Result<Self, CallError> {
        let mut row = Self {
            set,
            answer: findings.answer,
            exit: findings.exit,
            explored: findings.details,
            files: Files::default(),
            losing_seeds: None,
        };
        row.save_groups(call)?;
        row.save_first(call)?;
        row.save_notable_plays(call);
        let groups = row.explored.groups.iter().zip(&row.files.groups);
        let mut saved: Vec<(&Case, &str)> = groups
            .filter_map(|(group, saved)| Some((&group.first.case, saved.trace.as_deref()?)))
            .collect();
        if let (Some(ViolatingRun::WithoutClock(run)), Some(path)) =
            (row.explored.first.as_ref().map(|first| &first.run), &row.files.first)
        {
            saved.push((&run.1.case, path));
        }
        let seed = row.set.question.first_seed;
        outcomes::save(call, &mut row.answer, &saved, &format!("{}-{seed}", row.set.file), seed)?;
        Ok(row)
    }

    /// Returns the first seed of the group at a position.
    pub fn first_seed_of(&self, position: usize) -> u64 {
        let places = &self.explored.groups[position].places;
        let question = &self.set.question;
        places
            .first()
            .map_or(question.first_seed, |place| question.seed_at(*place))
    }

    /// Names each trace by its seed, and also by its bug if that is not enough.
    fn save_groups(&mut self, call: &mut Call<'_>) -> Result<(), CallError> {
        let groups = &self.explored.groups;
        for (position, group) in groups.iter().enumerate() {
            let seed = self.first_seed_of(position);
            let needs_bug = match group.places.first() {
                Some(place) => groups[..position]
                    .iter()
                    .any(|other| other.places.first() == Some(place)),
                None => groups.len() > 1,
            };
            let suffix = if needs_bug {
                format!("-{}", group.first.name())
            } else {
                String::new()
            };
            let name = format!("{}-{seed}{suffix}", self.set.file);
            let saved = SavedViolation::save(call, (&group.first, &self.set.question.scenario), seed, &name)?;
            hint_at_more_tries(call, Some(group.first.minimal), saved.trace.as_deref());
            self.files.groups.push(saved);
        }
        Ok(())
    }

    fn save_first(&mut self, call: &mut Call<'_>) -> Result<(), CallError> {
        let Some(first) = &self.explored.first else {
            return Ok(());
        };
        let name = format!(
            "{}-{}",
            self.set.file,
            first.seed.map_or("check".to_owned(), |seed| seed.to_string())
        );
        let trace = match &first.run {
            ViolatingRun::WithoutClock(run) => {
                let case = &run.0;
                if let Some(group) = self.explored.groups.first()
                    && group.first.case.found.decisions == case.found.decisions
                {
                    self.files.first.clone_from(&self.files.groups[0].trace);
                    return Ok(());
                }
                let trace = traces::record(&case.scenario, first.seed.unwrap_or(0), &case.found)?;
                traces::keep(call, &trace, &name)
            }
            ViolatingRun::Play(play) => {
                let trace = save_trace(call, &play.played, &name);
                show_in(&mut self.answer, &play.outcomes, trace.as_ref());
                self.files.first_play = Some(save_scenario(call, &play.played, &name));
                trace
            }
        };
        hint_at_more_tries(call, first.minimal, trace.as_deref());
        self.files.first = trace;
        Ok(())
    }

    fn save_notable_plays(&mut self, call: &mut Call<'_>) {
        let notable = &self.explored.notable;
        if let Some((play, until_loss)) = &notable.lost {
            let name = format!("{}-{}-lost", self.set.file, play.played.seed);
            let trace = until_loss.as_ref().and_then(|played| save_trace(call, played, &name));
            show_in(&mut self.answer, &play.outcomes, trace.as_ref());
            self.files.lost = Some(save_scenario(call, &play.played, &name));
        }
        if let Some((played, _)) = &notable.repeated {
            let name = format!("{}-{}-repeats", self.set.file, played.seed);
            let trace = save_trace(call, played, &name);
            self.files.repeated = Some((save_scenario(call, played, &name), trace));
        }
    }
}

/// Gives the trace of a play to those outcomes of an answer that come from it.
fn show_in(answer: &mut Answer, of_play: &[Outcome], trace: Option<&String>) {
    for outcome in answer.outcomes.iter_mut().filter(|outcome| outcome.trace.is_none()) {
        if of_play.iter().any(|other| other.is_like(outcome)) {
            outcome.trace = trace.cloned();
        }
    }
}

fn save_scenario(call: &mut Call<'_>, played: &Played, name: &str) -> SavedPlay {
    let scenario = Scenario {
        faults: Faults::default(),
        ..played.scenario.clone()
    };
    save_script(call, &scenario, played.seed, name)
}

/// Saves a scenario that `sim run` repeats with this seed.
pub(super) fn save_script(call: &mut Call<'_>, scenario: &Scenario, seed: u64, name: &str) -> SavedPlay {
    let text = match seed {
        0 => to_ron(scenario),
        seed => format!("// Run it with --seed {seed}.\n{}", to_ron(scenario)),
    };
    let file = call.keep(name, ".ron", &text);
    SavedPlay { file, seed }
}

fn save_trace(call: &mut Call<'_>, played: &Played, name: &str) -> Option<String> {
    let trace = played.trace().map_err(|problem| call.out.files.fail(problem.into()));
    traces::keep(call, &trace.ok()?, name)
}

fn hint_at_more_tries(call: &mut Call<'_>, minimal: Option<Minimal>, trace: Option<&str>) {
    if let (Some(Minimal::Unknown), Some(path)) = (minimal, trace) {
        let tries = call.settings.number("max-tries").saturating_mul(10);
        let command = format!("sim shrink {} --max-tries {tries}", quoted(path));
        call.out
            .hint(format_args!("the trace may be made smaller still: {command}"));
    }
}
