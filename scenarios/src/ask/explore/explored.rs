//! What the seeds have found, and how much their result says.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use checker::explore::{Part, Plan, Run, Tried};
use checker::properties::applies::{NotApplicable, summary};
use checker::shrink::Minimal;
use sim_cluster::play::Played;
use sim_core::words::counted;

use super::SmallWorldSearch;
use crate::ask::Question;
use crate::ask::host::Stop;
use crate::ask::question::Strategy;
use crate::ask::search::Search;
use crate::diagnosis::answer::{Answer, Doubt, Extent, Outcome, SearchStage};
use crate::diagnosis::assumptions::assumptions_of;
use crate::diagnosis::case::Case;
use crate::diagnosis::gaps::{Exercise, Gap, Gaps, never_happening, unmodelled_bugs};
use crate::diagnosis::judge::Judged;
use crate::diagnosis::known::Known;
use crate::diagnosis::remaining::Remaining;
use crate::diagnosis::survey::{LagSearch, Proof, Survey};
use crate::diagnosis::triage::Group;
use crate::diagnosis::witnesses::{RECORD_ACKED, required_witnesses};

/// The shortest exploration of a seed has so many events.
const EVENTS_MIN: u64 = 10_000;

/// The runs and the counts behind an answer of [`explore`](super::explore).
pub struct Explored {
    pub coverage: Coverage,
    /// Why the absence of a violation says nothing, although a property applies.
    pub vacuous: Option<String>,
    pub tried: Tried,
    pub runs: Vec<Run>,
    /// The first unknown or expected violation, or else the first known bug.
    pub first: Option<FirstViolation>,
    /// The seeds with violations that the scenario does not expect, unless they are plays or were not shrunk. A violation that only
    /// a short search has found comes first, and has no places.
    pub groups: Vec<Group>,
    /// The search of the small world, if the runs have missed a catalogued bug.
    pub small_world: Option<SmallWorldSearch>,
    pub notable: NotablePlays,
    /// The selected properties that do not apply to the scenario.
    pub not_applicable: Vec<NotApplicable>,
}

/// How a scenario was searched.
pub enum Coverage {
    NoPropertyApplies,
    /// A search of all states has made the seeds needless.
    Proved(Proof),
    Seeds,
}

pub struct FirstViolation {
    /// The lowest seed with it. `None` if the search of a small world has found it.
    pub seed: Option<u64>,
    pub property: &'static str,
    pub reason: String,
    pub known: Option<&'static Known>,
    /// The number of events as it was found, and in its trace.
    pub steps_before: usize,
    pub steps: usize,
    /// `None` if it was not shrunk.
    pub minimal: Option<Minimal>,
    pub run: ViolatingRun,
}

pub enum ViolatingRun {
    /// The run for the trace, and the shrunk one, which alone tells its cause.
    WithoutClock(Box<(Case, Judged)>),
    /// The script with only the faults that the violation needs.
    Play(Box<Play>),
}

/// A play with its outcomes, each of which has the added faults as its story.
pub struct Play {
    pub played: Played,
    pub outcomes: Vec<Outcome>,
}

/// The plays that are worth a look without a violation of their own. The first one wins a tie.
#[derive(Default)]
pub struct NotablePlays {
    /// The play in which most acknowledged records are gone, and the same one up to the first of these losses.
    pub lost: Option<(Play, Option<Played>)>,
    /// The play in which a group has read most records again, with the group and their number.
    pub repeated: Option<(Played, (String, u64))>,
    /// The number of plays in which the cluster did not settle.
    pub restless: u64,
}

impl FirstViolation {
    pub(super) fn whole(seed: Option<u64>, case: Case, judged: Judged) -> Self {
        Self {
            seed,
            property: case.property(),
            reason: case.found.violation.failure.reason.clone(),
            known: None,
            steps_before: case.found.decisions.len(),
            steps: case.found.decisions.len(),
            minimal: None,
            run: ViolatingRun::WithoutClock(Box::new((case, judged))),
        }
    }

    pub(super) fn shrunk(seed: Option<u64>, judged: Judged) -> Self {
        Self {
            known: judged.known,
            steps_before: judged.steps_before,
            minimal: Some(judged.minimal),
            ..Self::whole(seed, judged.case.clone(), judged)
        }
    }
}

impl Explored {
    pub(super) fn new(search: &Search<'_>, plan: &Plan<'_>, part: Part, proof: Option<Proof>) -> Self {
        let mut tried = Tried::of(plan, &part);
        let seed_of = |seed: &mut u64| *seed = search.question.seed_at(seed.wrapping_sub(plan.first_seed));
        tried.first.iter_mut().for_each(|(seed, _)| seed_of(seed));
        tried.losing.iter_mut().for_each(|(_, seed)| seed_of(seed));
        Self {
            coverage: match proof {
                _ if search.built.checks_nothing() => Coverage::NoPropertyApplies,
                Some(proof) => Coverage::Proved(proof),
                None => Coverage::Seeds,
            },
            vacuous: None,
            tried,
            runs: part.runs,
            first: None,
            groups: Vec::new(),
            small_world: None,
            notable: NotablePlays::default(),
            not_applicable: search.built.not_applicable.clone(),
        }
    }

    /// Adds the witnesses and the faults of runs that are not those of the seeds.
    pub(super) fn include(&mut self, exercise: Exercise) {
        let thoroughness = &mut self.tried.thoroughness;
        thoroughness.reached.0 |= exercise.reached.0;
        for (fault, has_fired) in &mut thoroughness.faults {
            *has_fired |= exercise.fired & 1 << *fault as u32 != 0;
        }
    }

    /// Returns the runs up to the one that has ended the search. Other threads may have made more.
    pub(super) fn counted_runs(&self) -> &[Run] {
        &self.runs[..self.tried.runs as usize]
    }

    pub(super) fn cases(&mut self) -> Vec<&mut Case> {
        let mut cases: Vec<&mut Case> = self.groups.iter_mut().map(|group| &mut group.first.case).collect();
        if let Some(FirstViolation {
            run: ViolatingRun::WithoutClock(run),
            ..
        }) = &mut self.first
        {
            cases.extend([&mut run.0, &mut run.1.case]);
        }
        cases
    }

    /// Returns each violation without a clock once.
    pub(super) fn violations(&self) -> impl Iterator<Item = &Judged> {
        let of_groups = self.groups.iter().map(|group| &group.first);
        let first = self.first.as_ref().and_then(|first| match &first.run {
            ViolatingRun::WithoutClock(run) => Some(&run.1),
            ViolatingRun::Play(_) => None,
        });
        let is_new = |first: &&Judged| {
            let decisions = &first.case.found.decisions;
            of_groups.clone().all(|other| other.case.found.decisions != *decisions)
        };
        let first = first.filter(is_new);
        of_groups.chain(first)
    }

    /// Adds a violation that only the short searches have found, if it changes the verdict or the exit code, or is unknown.
    pub(super) fn add_violation_that_seeds_missed(&mut self, question: &Question, survey: &mut Survey<'_>) {
        let weight = |judged: &Judged| {
            (
                question.expected.accepts(judged.case.property()),
                judged.known.is_none(),
            )
        };
        let of_seeds = self.violations().map(weight).max();
        let worst = survey
            .selected_violations()
            .min_by_key(|judged| Reverse(weight(judged)));
        if let Some(judged) = worst.filter(|judged| self.tried.first.is_none() && Some(weight(judged)) > of_seeds) {
            survey.add_selected(&judged);
            self.first = Some(FirstViolation::shrunk(Some(question.first_seed), judged.clone()));
            self.groups.insert(
                0,
                Group {
                    places: Vec::new(),
                    first: judged,
                },
            );
        }
    }

    /// Returns the answer for a scenario without a script, with the outcomes that the survey has collected.
    pub(super) fn answer(&mut self, search: &Search<'_>, survey: &Survey<'_>) -> Answer {
        let watched = match &self.coverage {
            Coverage::Proved(proof) => proof.watched.clone(),
            Coverage::NoPropertyApplies | Coverage::Seeds => survey.open_properties(),
        };
        let events_of_races = survey.stage_events().get(&SearchStage::Races).copied().unwrap_or(0);

        let mut answer = self.conclude(search, events_of_races, |extent| survey.answer(extent, &watched));
        let is_overdue = search.host.stop() == Some(Stop::Overdue);
        if answer.denies_losses() && survey.lag_search == LagSearch::CutShort && is_overdue {
            let why = "the time ended before these faults were tried with lagging followers (--budget)";
            answer.extent = Extent::Inconclusive(Doubt::Incomplete, why.to_owned());
        }
        if answer.denies_losses() {
            answer.assumptions = assumptions_of(
                &search.question.scenario,
                &search.built.config,
                survey.has_searched_lag(),
            );
        }
        answer.stages = survey.stage_events().clone();
        answer
    }

    /// Returns the answer that `with_extent` makes, with its violations and its gaps.
    pub(super) fn conclude(
        &mut self,
        search: &Search<'_>,
        events_of_races: u64,
        with_extent: impl FnOnce(Extent) -> Answer,
    ) -> Answer {
        self.count_seeds_with_known_bugs();
        let has_ended_early = self.tried.first.is_some() || self.first.iter().any(|first| first.known.is_none());
        // A search that has ended early claims nothing, so it has no gaps.
        let gaps = if has_ended_early {
            Gaps::default()
        } else {
            self.gaps(search)
        };
        if self.first.is_none() {
            self.vacuous = self.why_vacuous(search).or(gaps.main_question);
        }
        let mut answer = with_extent(match (&self.coverage, &self.vacuous) {
            (Coverage::NoPropertyApplies, _) => {
                let why = format!("no property was checked; {}", summary(&self.not_applicable));
                Extent::Inconclusive(Doubt::Incomplete, why)
            }
            (_, Some(why)) => Extent::Inconclusive(Doubt::Incomplete, why.clone()),
            (Coverage::Proved(proof), None) => Extent::AllStates(proof.states),
            (Coverage::Seeds, None) if has_ended_early => Extent::FirstViolation,
            (Coverage::Seeds, None) => Extent::Sample(counted(events_of_races + self.tried.events, "random event")),
        });
        answer.seed = Some(search.question.first_seed);
        answer.stages.insert(SearchStage::Seeds, self.tried.events);
        if let Some((_, seed)) = self.tried.losing
            && !answer.outcomes.iter().any(Outcome::is_loss)
        {
            let why = format!(
                "with seed {seed}, no replica has an acknowledged record, but no run has elected a leader without it"
            );
            answer.extent = Extent::Inconclusive(Doubt::Incomplete, why);
        }
        let of_groups = self.groups.iter().map(|group| group.first.case.property());
        let violations = of_groups.chain(self.first.iter().map(|first| first.property));
        answer.violations = violations.map(str::to_owned).collect();
        answer.violated = self.first.as_ref().map(|first| first.property.to_owned());
        answer.gaps.splice(0..0, gaps.all);
        answer
    }

    /// Such a seed has gone on with the fix, so its run has no violation of its own.
    fn count_seeds_with_known_bugs(&mut self) {
        let places: BTreeSet<&u64> = self.groups.iter().flat_map(|group| &group.places).collect();
        for run in self
            .runs
            .iter_mut()
            .filter(|run| !run.is_violated && places.contains(&run.at))
        {
            run.is_violated = true;
            self.tried.failing += 1;
        }
    }

    fn exercise(&self) -> Exercise {
        if let Coverage::Proved(proof) = &self.coverage {
            return proof.exercise;
        }
        let fired = self
            .tried
            .thoroughness
            .faults
            .iter()
            .filter(|(_, has_fired)| *has_fired);
        Exercise {
            reached: self.tried.thoroughness.reached,
            fired: fired.fold(0, |bits, (fault, _)| bits | 1 << *fault as u32),
        }
    }

    /// Returns what the search has not exercised. In a play, the script decides that.
    fn gaps(&self, search: &Search<'_>) -> Gaps {
        let scenario = &search.question.scenario;
        let mut gaps = Gaps::default();
        if scenario.script.is_empty() && (self.tried.runs > 0 || matches!(self.coverage, Coverage::Proved(_))) {
            gaps = Gaps::of(scenario, search.built, self.exercise());
        }
        // A few single runs may miss a mechanism by chance. If the stages run too, they answer for the faults.
        if search.question.sampling.strategy == Strategy::SingleRuns {
            let unused = gaps.all.iter().filter_map(Gap::unused_fault);
            gaps.main_question = if search.question.has_stages() {
                None
            } else {
                never_happening(unused)
            };
        }
        // Its proof and its short searches have these timeouts.
        if search.question.sampling.strategy == Strategy::Default {
            gaps.all.retain(|gap| *gap != Gap::Timeouts);
        }
        gaps.all.extend(unmodelled_bugs(scenario));
        for group in &self.groups {
            let mut remaining = Remaining::of(scenario);
            remaining.pass(&group.first);
            gaps.all.extend(remaining.gaps());
        }
        gaps
    }

    /// Returns why the search has not shown enough, if nothing happens in it, or if it lacks a witness that the result depends on.
    fn why_vacuous(&self, search: &Search<'_>) -> Option<String> {
        let is_idle = match &self.coverage {
            Coverage::NoPropertyApplies => return None,
            Coverage::Proved(proof) => proof.states == 1,
            Coverage::Seeds => self.tried.events == 0 && self.tried.runs > 0,
        };
        let is_cut_short = matches!(search.host.stop(), Some(Stop::Deadline | Stop::Overdue));
        if matches!(self.coverage, Coverage::Seeds) && is_cut_short && self.tried.events < EVENTS_MIN {
            return Some(format!(
                "the time ended before a real search, after {} (--budget)",
                counted(self.tried.events, "random event")
            ));
        }
        if is_idle {
            return Some("nothing can happen in this scenario".to_owned());
        }
        let mut missing = required_witnesses(&search.question.scenario, search.built);
        missing.retain(|name| !self.exercise().reached.has(name));
        // A few single runs may miss a goal by chance, but a script decides what its runs reach.
        let scenario = &search.question.scenario;
        if search.question.sampling.strategy == Strategy::SingleRuns {
            missing.retain(|name| !scenario.script.is_empty() && scenario.witnesses.contains(name));
        }
        (!missing.is_empty()).then(|| {
            if missing == [RECORD_ACKED] {
                return "no run has a record acknowledged with acks=all, so none can be lost (record-acked)".to_owned();
            }
            format!("no run reaches {}", missing.join(", "))
        })
    }
}

impl Strategy {
    /// Returns the word for the work of one seed.
    pub fn unit(self) -> &'static str {
        if self == Self::SingleRuns { "run" } else { "seed" }
    }
}
