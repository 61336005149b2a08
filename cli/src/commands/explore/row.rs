//! The result of `sim explore` for one set of rules, with its exit code.

use checker::explore::{Run, Tried};
use checker::properties::applies::NotApplicable;
use sim_diagnosis::gaps::{Exercise, Gaps};
use sim_formats::build::{ClusterSetup, uncounted_losses};
use sim_formats::expect::Verdict;

use super::findings::{FoundViolation, NotablePlays};
use super::groups::{self, SeedGroup};
use super::rules::RuleSet;
use super::small_world::SmallWorldSearch;
use crate::commands::witnesses::required_witnesses;
use crate::exit::Exit;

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
    /// The exit code for this set of rules.
    pub exit: Exit,
}

impl Row {
    /// Creates the row of these runs, without their findings.
    pub fn new(set: RuleSet, built: &ClusterSetup, tried: Tried, is_explored: bool) -> Self {
        // A few single runs may miss a witness by chance. An exploration has hundreds of them.
        let mut missing = if is_explored {
            required_witnesses(&set.scenario, built)
        } else {
            Vec::new()
        };
        missing.retain(|name| !tried.thoroughness.reached.has(name));
        let fired = tried.thoroughness.faults.iter().filter(|(_, has_fired)| *has_fired);
        let exercise = Exercise {
            reached: tried.thoroughness.reached,
            fired: fired.fold(0, |bits, (fault, _)| bits | 1 << *fault as u32),
        };
        let mut gaps = match set.has_script() || tried.runs == 0 {
            true => Gaps::default(),
            false => Gaps::of(&set.scenario, built, exercise),
        };
        gaps.main_question.take_if(|_| !is_explored);
        Self {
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
            _ if !self.groups.is_empty() && !self.set.expected.is_any() => Exit::Unexpected,
            Some(lost) => self.set.expected.judge(Verdict::Violated(lost.property)),
            None if self.checks_nothing || self.hollow().is_some() => self.set.expected.judge(Verdict::Inconclusive),
            None => self.set.expected.judge(Verdict::NoneFound),
        };
    }

    /// Adds what the seeds have given up after known defects. Runs that have ended at another violation claim nothing, so they
    /// have no gaps.
    fn complete_gaps(&mut self) {
        let known: Option<Vec<_>> = self.groups.iter().map(|group| group.first.known).collect();
        let Some(known) = known.filter(|known| !known.is_empty() || self.lost.is_none()) else {
            return self.gaps = Gaps::default();
        };
        for (known, group) in known.into_iter().zip(&self.groups) {
            self.gaps
                .all
                .extend(known.gaps(&self.set.scenario, group.first.property));
        }
    }

    /// Returns why the absence of a violation says nothing.
    pub fn hollow(&self) -> Option<String> {
        match &self.missing[..] {
            _ if self.lost.is_some() || self.checks_nothing => None,
            _ if self.tried.events == 0 && self.tried.runs > 0 => {
                Some("nothing can happen in this scenario".to_owned())
            }
            [] => self.gaps.main_question.clone(),
            missing => Some(format!("no run reaches {}", missing.join(", "))),
        }
    }

    /// Returns the word for the work of one seed.
    pub fn unit(&self) -> &'static str {
        match (self.set.has_script(), self.is_explored) {
            (true, _) => "play",
            (false, true) => "seed",
            (false, false) => "run",
        }
    }

    /// Describes the losses that the settings allow, if no violation was found.
    pub fn not_counted(&self) -> Option<String> {
        let is_green = self.lost.is_none() && !self.checks_nothing;
        is_green.then(|| uncounted_losses(&self.set.scenario)).flatten()
    }
}
