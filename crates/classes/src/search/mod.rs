//! The search for a violation in Kafka's classes. Each run continues an earlier one from a state that few runs have reached.
//!
//! Runs come in rounds. Those of a round see the archive as it was before, and are merged in their order, so the result does not
//! depend on the number of JVMs.

mod archive;
mod corpus;
mod cover;
mod features;
mod jobs;
mod odds;
mod trial;
mod walk;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::ControlFlow;
use std::sync::Arc;

use checker::witness::Reached;
use models::message::Command;
use sim_core::{Purpose, Stream};
use sim_diagnosis::known::KnownKind;

use crate::Error;
use crate::action::Action;
use crate::finding::Finding;
use crate::harness::Harness;
use crate::run::Cost;
use crate::setup::Setup;
use archive::{Archive, Prefix};
pub use corpus::Corpus;
use jobs::{share, share_with};
use trial::{Origin, Trial};

const ROUND_RUNS: u64 = 24;
/// One run in so many begins with the settled cluster.
const FRESH_ONE_IN: u64 = 16;
/// One run in so many begins with proposed steps, while there are any.
const PROPOSED_ONE_IN: u64 = 8;
const PROPOSALS_MAX: u64 = 48;
/// All runs but one in so many take a way of the corpus, while there are any.
const NOT_STORED_ONE_IN: u64 = 4;

/// The extent of a search.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Plan {
    pub seed: u64,
    pub runs: u64,
    /// Whether it goes on after an unknown violation, without that property.
    pub keeps_going: bool,
    /// Whether its findings stay as they were found. The names of their known defects are then guesses.
    pub skips_shrinking: bool,
    /// A violation of this property ends the search, even if it is a known defect.
    pub expected: Option<String>,
    /// Whether any violation ends it.
    pub ends_at_any: bool,
    /// Beginnings of runs from elsewhere, such as the ways to the rare states of the model.
    pub proposals: Vec<Vec<Action>>,
    /// The ways of a [`Corpus`] that fit the scenario.
    pub stored: Vec<Vec<Action>>,
}

impl Plan {
    /// Returns the number of proposals that its runs can use. With these, a shorter search is the beginning of a longer one.
    pub fn proposals_wanted(&self) -> usize {
        self.runs.div_ceil(PROPOSED_ONE_IN).min(PROPOSALS_MAX) as usize
    }
}

/// What a search has done so far.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Outcome {
    pub runs: u64,
    pub steps: u64,
    /// The number of features in its archive.
    pub features: usize,
    /// A hash of the events of all runs.
    pub digest: u64,
    /// The first violation of each kind, with the number of its run, from 1.
    pub findings: Vec<(u64, Finding)>,
    /// The places in `findings` whose known defect is only a guess, because their steps are not shrunk yet.
    pub guesses: Vec<usize>,
    pub reached: Reached,
    /// The kinds of faults that have happened.
    pub spent: BTreeSet<Cost>,
    /// The commands that the controller has accepted.
    pub accepted: BTreeSet<Command>,
    /// The properties that it has stopped checking, each after the finding with this name.
    pub given_up: Vec<(&'static str, String)>,
    /// The first text of each kind of exception in Kafka's classes.
    pub exceptions: BTreeMap<String, String>,
}

/// Searches with one thread for each JVM. After each round, `progress` decides whether it goes on.
///
/// # Errors
/// If a JVM fails.
pub fn search(
    setup: &Setup,
    harnesses: &mut [Harness],
    plan: &Plan,
    progress: &mut dyn FnMut(&Outcome) -> ControlFlow<()>,
) -> Result<Outcome, Error> {
    let mut search = Search::new(setup, plan);
    search.run(harnesses, progress)?;
    Ok(search.outcome)
}

/// Searches like [`search`], and returns a corpus of at most `count` of the ways that it has found.
///
/// # Errors
/// If a JVM fails.
pub fn search_for_corpus(
    (setup, harnesses): (&Setup, &mut [Harness]),
    (plan, count): (&Plan, usize),
    progress: &mut dyn FnMut(&Outcome) -> ControlFlow<()>,
) -> Result<(Outcome, Corpus), Error> {
    let mut search = Search::new(setup, plan);
    search.run(harnesses, progress)?;
    let ways = cover::choose(setup, harnesses, search.archive.ways().collect(), count)?;
    Ok((search.outcome, Corpus::of(&ways)))
}

struct Search<'s> {
    plan: &'s Plan,
    /// The scenario with the fixes of the defects that were found so far.
    setup: Setup,
    archive: Archive,
    random: Stream,
    proposals: std::slice::Iter<'s, Vec<Action>>,
    stored: VecDeque<Vec<Action>>,
    outcome: Outcome,
    /// The setup of each guess. These findings are shrunk and judged after the search, so that they do not use up a short budget.
    postponed: Vec<Setup>,
}

impl<'s> Search<'s> {
    fn new(setup: &Setup, plan: &'s Plan) -> Self {
        Self {
            plan,
            setup: setup.clone(),
            archive: Archive::default(),
            random: Stream::new(plan.seed, Purpose::Choices),
            proposals: plan.proposals.iter(),
            stored: plan.stored.iter().cloned().collect(),
            outcome: Outcome::default(),
            postponed: Vec::new(),
        }
    }

    fn run(
        &mut self,
        harnesses: &mut [Harness],
        progress: &mut dyn FnMut(&Outcome) -> ControlFlow<()>,
    ) -> Result<(), Error> {
        while self.outcome.runs < self.plan.runs {
            let origins = self.next_round();
            let archive = &self.archive;
            let trials = share_with(&self.setup, harnesses, origins, |setup, (origin, seed), harness| {
                Ok((trial::run(setup, harness, archive, &origin, seed)?, origin))
            })?;
            if self.merge(trials, &mut harnesses[0])?.is_break() || progress(&self.outcome).is_break() {
                break;
            }
        }
        match self.plan.skips_shrinking {
            true => Ok(()),
            false => self.judge_postponed(harnesses),
        }
    }

    /// Returns the beginning and the seed of each run.
    fn next_round(&mut self) -> Vec<(Origin, u64)> {
        let count = ROUND_RUNS.min(self.plan.runs - self.outcome.runs);
        let origin = |at: u64| {
            let proposal = at.is_multiple_of(PROPOSED_ONE_IN).then(|| self.proposals.next());
            let proposal = proposal.flatten().cloned().map(Origin::Proposed);
            let is_stored = !at.is_multiple_of(NOT_STORED_ONE_IN);
            let stored = || is_stored.then(|| self.stored.pop_front()).flatten().map(Origin::Stored);
            let origin = match proposal.or_else(stored) {
                Some(origin) => origin,
                None if self.random.below(FRESH_ONE_IN) == 0 => Origin::Archived(Prefix::default()),
                None => Origin::Archived(self.archive.choose(&mut self.random).unwrap_or_default()),
            };
            (origin, self.random.word())
        };
        (0..count).map(origin).collect()
    }

    /// Shrinks and judges the findings that were only suspected to be known defects.
    fn judge_postponed(&mut self, harnesses: &mut [Harness]) -> Result<(), Error> {
        let places = std::mem::take(&mut self.outcome.guesses);
        let findings = places.iter().map(|at| self.outcome.findings[*at].1.clone());
        let findings = findings.zip(self.postponed.drain(..)).collect();
        let judged = share(harnesses, findings, |(finding, setup), harness| {
            finding.judge(&setup, harness)
        })?;
        for (at, finding) in places.into_iter().zip(judged) {
            self.outcome.findings[at].1 = finding;
        }
        Ok(())
    }

    fn merge(&mut self, trials: Vec<(Trial, Origin)>, harness: &mut Harness) -> Result<ControlFlow<()>, Error> {
        let (first_run, setup) = (self.outcome.runs + 1, self.setup.clone());
        trials.iter().for_each(|(trial, _)| self.count(trial));
        for (number, (trial, origin)) in (first_run..).zip(trials) {
            let history = &trial.history;
            let Some(violation) = &history.violation else { continue };
            // The search either ends here, or later runs get past this violation. Then the rest of the way can be tested.
            if let Origin::Stored(way) = origin {
                self.stored.push_front(way);
            }
            // An earlier run of this round may have added a fix, or given up the property.
            let is_outdated = history
                .defects
                .iter()
                .any(|own| self.setup.fixes().contains(own) && !setup.fixes().contains(own))
                || self
                    .outcome
                    .given_up
                    .iter()
                    .any(|(property, _)| *property == violation.property);
            if is_outdated {
                continue;
            }
            let mut finding = Finding::raw(&self.setup, violation.clone(), history.actions.clone());
            finding.known = finding.suspect(&self.setup, harness, history)?;
            if finding.known.is_some() {
                self.outcome.guesses.push(self.outcome.findings.len());
                self.postponed.push(self.setup.clone());
            } else if !self.plan.skips_shrinking {
                finding = finding.judge(&self.setup, harness)?;
            }
            let flow = self.go_past(&finding);
            self.outcome.findings.push((number, finding));
            if flow.is_break() {
                return Ok(flow);
            }
        }
        self.outcome.features = self.archive.len();
        Ok(ControlFlow::Continue(()))
    }

    fn count(&mut self, trial: &Trial) {
        let (outcome, history) = (&mut self.outcome, &trial.history);
        outcome.runs += 1;
        outcome.steps += history.steps;
        outcome.digest = outcome.digest.rotate_left(5) ^ history.digest;
        outcome.reached.0 |= trial.reached.0;
        outcome.spent.extend(&history.spent);
        outcome.accepted.extend(history.accepted.iter().cloned());
        for (kind, text) in &history.exceptions {
            outcome.exceptions.entry(kind.clone()).or_insert_with(|| text.clone());
        }
        for (feature, mark) in &trial.features {
            let way = mark.clone().map(|mark| Prefix {
                run: Arc::clone(history),
                mark,
            });
            self.archive.visit(*feature, way);
        }
    }

    /// Changes the setup so that later runs do not have this finding, unless the search ends with it.
    fn go_past(&mut self, finding: &Finding) -> ControlFlow<()> {
        let property = finding.violation.property;
        match finding.known {
            _ if self.plan.ends_at_any || self.plan.expected.as_deref() == Some(property) => {
                return ControlFlow::Break(());
            }
            Some(known) if known.kind == KnownKind::Defect => {
                let fixes = self.setup.fixes().iter().cloned().chain([known.name.clone()]);
                self.setup = self.setup.with_fixes(fixes.collect());
                self.archive.forget(&known.name);
            }
            None if !self.plan.keeps_going => return ControlFlow::Break(()),
            Some(_) | None => {
                self.setup = self.setup.without(property);
                self.outcome.given_up.push((property, finding.name().to_owned()));
            }
        }
        ControlFlow::Continue(())
    }
}
