//! What the parts of one search share, and what it returns.

use std::sync::{Mutex, PoisonError};

use sim_formats::build::ClusterSetup;

use super::host::{Host, Stop};
use super::question::{Question, Strategy};
use crate::diagnosis::answer::{Answer, Claim, Doubt, Exit, Extent, Outcome};
use crate::diagnosis::judge::Judge;
use crate::diagnosis::survey::{RaceGoal, Survey};

/// The answer to a [`Question`].
#[non_exhaustive]
pub struct Findings<D> {
    /// What can happen to the records and why, and how far that was searched.
    pub answer: Answer,
    /// Whether the answer passes. Its `code` is the exit code of `sim`.
    pub exit: Exit,
    /// The runs and the counts behind the answer, for the JSON of `sim`.
    #[doc(hidden)]
    pub details: D,
}

/// Prints the answer as `sim` does, without the paths of traces.
impl<D> std::fmt::Display for Findings<D> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let lines = self.answer.lines(Vec::new());
        lines.iter().try_for_each(|line| writeln!(f, "{line}"))
    }
}

/// What the parts of one search share.
pub(super) struct Search<'s> {
    pub question: &'s Question,
    pub built: &'s ClusterSetup,
    pub host: &'s dyn Host,
    pub judge: Judge<'s>,
    announced: Mutex<Vec<Outcome>>,
}

impl<'s> Search<'s> {
    pub fn new(question: &'s Question, built: &'s ClusterSetup, host: &'s dyn Host, is_overdue: IsOverdue<'s>) -> Self {
        let judge = Judge {
            tries_max: question.tries_max,
            bytes_max: question.exhaustive.bytes_max,
            is_stopped: is_overdue,
            // If the cause decides, the bugs that later releases have fixed count as known, too.
            knows_fixed_bugs: question.expected.depends_on_cause(),
            ..Judge::of(&question.scenario)
        };
        Self {
            question,
            built,
            host,
            judge,
            announced: Mutex::default(),
        }
    }

    /// Returns a survey without outcomes.
    pub(crate) fn survey(&self) -> Survey<'s> {
        Survey::new(self.judge, self.question.first_seed).asking(self.question.sampling.also_asked)
    }

    /// Tells the host about an outcome that it does not know yet, because the search goes on after it.
    pub(crate) fn announce(&self, outcome: &Outcome) {
        let mut announced = self.announced.lock().unwrap_or_else(PoisonError::into_inner);
        let is_news = outcome.counts() && !outcome.is_minor() && announced.iter().all(|other| !other.is_like(outcome));
        if is_news && self.question.sampling.strategy == Strategy::Default {
            self.host.found(outcome);
            announced.push(outcome.clone());
        }
    }

    /// Returns how long the guided search goes on. If the cause of each loss decides, one loss does not answer the question.
    pub(crate) fn race_goal(&self) -> RaceGoal {
        if self.question.expected.depends_on_cause() {
            RaceGoal::AllCauses
        } else {
            RaceGoal::MainLoss
        }
    }

    pub fn findings<D>(&self, mut answer: Answer, details: D) -> Findings<D> {
        answer.is_interrupted = self.host.stop() == Some(Stop::Interrupt);
        answer.expected.clone_from(&self.question.expected);
        doubt_without_producer(&mut answer);
        Findings::new(answer, details)
    }
}

impl<D> Findings<D> {
    pub(super) fn new(answer: Answer, details: D) -> Self {
        Self {
            exit: answer.exit(),
            answer,
            details,
        }
    }
}

/// A search without a producer says nothing about records, unless the user has limited it to other properties.
fn doubt_without_producer(answer: &mut Answer) {
    let scenario = &answer.scenario;
    let is_about_records =
        answer.expected.claim == Claim::Holds && scenario.properties.is_empty() && !scenario.topics.is_empty();
    let is_clear = matches!(answer.extent, Extent::AllStates(_) | Extent::Sample(_));
    if is_about_records && is_clear && answer.lacks_producer() {
        let why = "the scenario has no producer, so it has no record to lose";
        answer.extent = Extent::Inconclusive(Doubt::Incomplete, why.to_owned());
    }
}

/// Whether shrinking and the short searches must end.
pub(super) type IsOverdue<'s> = &'s (dyn Fn() -> bool + Sync);
