//! The result of `sim explore` for one set of rules, with its exit code.

use checker::explore::{Run, Tried};
use checker::properties::applies::{NotApplicable, summary};
use sim_diagnosis::answer::{Answer, Doubt, Extent};
use sim_diagnosis::gaps::{Exercise, Gaps};
use sim_diagnosis::remaining::Remaining;
use sim_diagnosis::survey::Proof;

use sim_formats::build::{ClusterSetup, uncounted_losses};
use sim_formats::expect::Verdict;

use super::findings::{FoundViolation, NotablePlays};
use super::groups::{self, SeedGroup};
use super::rules::RuleSet;
use super::small_world::SmallWorldSearch;
use crate::exit::Exit;
use crate::process::output::counted;
use sim_diagnosis::witnesses::required_witnesses;

/// The result for one set of rules.
pub struct Row {
    pub set: RuleSet,
    /// Whether each seed was an exploration of the explorer, and not a single run.
    pub is_explored: bool,
    pub tried: Tried,
    /// The search of the small world, if the runs have missed a catalogued bug.
    pub searched: Option<SmallWorldSearch>,
    /// The runs, if they will be saved.
    pub runs: Vec<Run>,
    /// The first unknown or expected violation, or else the first known defect.
    pub lost: Option<FoundViolation>,
    /// The seeds with violations that the scenario does not expect, unless they are plays or were not shrunk.
    pub groups: Vec<SeedGroup>,
    /// The witnesses without which the runs say nothing, and which none has reached.
    pub missing: Vec<String>,
    /// What the runs have not exercised. Plays have none, because their script decides what happens.
    pub gaps: Gaps,
    /// The plays with most lost or repeated records.
    pub notable: NotablePlays,
    /// Whether no property was checked, because none applies to the scenario.
    pub checks_nothing: bool,
    /// Properties of `--property` that do not apply to the scenario.
    pub not_applicable: Vec<NotApplicable>,
    /// The number of states, if a search of all of them has made the seeds needless.
    pub all_states: Option<u128>,
    pub answer: Answer,
    /// The exit code for this set of rules.
    pub exit: Exit,
}

impl Row {
    /// Creates the row of these runs, without their findings.
    pub fn new(set: RuleSet, built: &ClusterSetup, tried: Tried, is_explored: bool, proof: Option<&Proof>) -> Self {
        let fired = tried.thoroughness.faults.iter().filter(|(_, has_fired)| *has_fired);
        let of_runs = Exercise {
            reached: tried.thoroughness.reached,
            fired: fired.fold(0, |bits, (fault, _)| bits | 1 << *fault as u32),
        };
        let exercise = proof.map_or(of_runs, |proof| proof.exercise);
        // A few single runs may miss a witness by chance. An exploration has hundreds of them.
        let mut missing = if is_explored {
            required_witnesses(&set.scenario, built)
        } else {
            Vec::new()
        };
        missing.retain(|name| !exercise.reached.has(name));
        let mut gaps = match set.has_script() || tried.runs == 0 && proof.is_none() {
            true => Gaps::default(),
            false => Gaps::of(&set.scenario, built, exercise),
        };
        gaps.main_question.take_if(|_| !is_explored);
        gaps.all.extend(sim_diagnosis::gaps::unmodelled_bugs(
            &set.scenario,
            scenarios::catalogued,
        ));
        Self {
            all_states: proof.map(|proof| proof.states),
            answer: Answer::new(&set.scenario, Vec::new(), Extent::FirstViolation),
            gaps,
            set,
            is_explored,
            tried,
            searched: None,
            runs: Vec::new(),
            lost: None,
            groups: Vec::new(),
            missing,
            notable: NotablePlays::default(),
            checks_nothing: built.checks_nothing(),
            not_applicable: built.not_applicable.clone(),
            exit: Exit::Expected,
        }
    }

    /// Decides the exit code, and counts the seeds with a known defect as violated. Keeps the runs if they will be saved.
    pub fn judge(&mut self, mut runs: Vec<Run>, are_saved: bool) {
        let judged = groups::places(&self.groups);
        for run in runs
            .iter_mut()
            .filter(|run| !run.is_violated && judged.contains(&run.at))
        {
            run.is_violated = true;
            self.tried.failing += 1;
        }
        self.complete_gaps();
        self.runs = if are_saved { runs } else { Vec::new() };
        self.exit = match &self.lost {
            Some(_) if self.has_only_tolerated_bug() => self.set.expected.judge(Verdict::NoneFound),
            _ if !self.groups.is_empty() && !self.set.expected.is_any() => Exit::Unexpected,
            Some(lost) => self.set.expected.judge(Verdict::Violated(lost.property)),
            None if self.checks_nothing || self.hollow().is_some() => self.set.expected.judge(Verdict::Inconclusive),
            None => self.set.expected.judge(Verdict::NoneFound),
        };
    }

    fn has_only_tolerated_bug(&self) -> bool {
        let mut causes = self
            .groups
            .iter()
            .map(|group| group.first.known)
            .chain(self.lost.iter().map(|lost| lost.known));
        let is_unexpected = self.set.expected.judge(Verdict::NoneFound) == Exit::Expected;
        is_unexpected && causes.all(|known| known.is_some_and(|known| Some(known.name.as_str()) == self.set.tolerated))
    }

    /// Whether the search has ended at an unknown violation, or at an expected one.
    fn has_ended_early(&self) -> bool {
        self.tried.first.is_some() || self.lost.as_ref().is_some_and(|lost| lost.known.is_none())
    }

    /// Adds the runs that have ended at known defects. A search that has ended early claims nothing, so it has no gaps.
    fn complete_gaps(&mut self) {
        if self.has_ended_early() {
            return self.gaps = Gaps::default();
        }
        for group in &self.groups {
            let mut remaining = Remaining::of(&self.set.scenario);
            remaining.pass(&group.judged);
            self.gaps.all.extend(remaining.gaps());
        }
    }

    /// Returns how far the search has looked.
    pub fn extent(&self) -> Extent {
        match (self.hollow(), self.all_states) {
            _ if self.checks_nothing => Extent::Inconclusive(
                Doubt::Incomplete,
                format!("no property was checked; {}", summary(&self.not_applicable)),
            ),
            (Some(why), _) => Extent::Inconclusive(Doubt::Incomplete, why),
            (None, Some(states)) => Extent::AllStates(states),
            (None, None) if self.has_ended_early() => Extent::FirstViolation,
            (None, None) => Extent::Sample(counted(self.tried.runs, self.unit())),
        }
    }

    /// Returns why the absence of a violation says nothing.
    pub fn hollow(&self) -> Option<String> {
        match &self.missing[..] {
            _ if self.lost.is_some() || self.checks_nothing => None,
            _ if self.tried.events == 0 && self.tried.runs > 0 || self.all_states == Some(1) => {
                Some("nothing can happen in this scenario".to_owned())
            }
            [] => self.gaps.main_question.clone(),
            missing => Some(format!("no run reaches {}", missing.join(", "))),
        }
    }

    /// Returns the word for the work of one seed.
    pub fn unit(&self) -> &'static str {
        if self.is_explored { "seed" } else { "run" }
    }

    /// Describes the losses that the settings allow, if no violation was found.
    pub fn not_counted(&self) -> Option<String> {
        let is_green = self.lost.is_none() && !self.checks_nothing;
        is_green.then(|| uncounted_losses(&self.set.scenario)).flatten()
    }
}
