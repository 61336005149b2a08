//! Chooses how each run in one cluster begins.

use std::collections::VecDeque;
use std::sync::Arc;

use models::terms::ids::{BrokerId, ClientId};
use sim_core::Stream;

use super::archive::{Archive, Prefix};
use super::clusters::Walks;
use super::plan::Plan;
use super::trial::{Origin, Trial};
use crate::Error;
use crate::action::Action;
use crate::follow::ways_to_rare_states;
use crate::harness::Harness;
use crate::setup::Setup;

const ROUND_RUNS: u64 = 24;
const LONG_ROUND_RUNS: u64 = 6;
/// One run in so many begins with the settled cluster.
const FRESH_ONE_IN: u64 = 16;
/// One run in so many begins with proposed steps, while there are any.
const PROPOSED_ONE_IN: u64 = 8;
const PROPOSALS_MAX: u64 = 48;
/// All runs but one in so many take a way of the corpus, while there are any.
const NOT_STORED_ONE_IN: u64 = 4;
/// The most useful ways of the corpus come first. A seed moves each of them back by up to this factor.
const REORDERING_MAX: u64 = 8;

pub(super) struct Origins {
    pub(super) setup: Setup,
    pub(super) archive: Archive,
    pub(super) rounds: u64,
    proposals: VecDeque<Vec<Action>>,
    stored: VecDeque<Vec<Action>>,
    /// The steps of a run that continues no other one.
    opening: Vec<Action>,
    walks: Walks,
}

impl Origins {
    fn new(setup: Setup) -> Self {
        Self {
            setup,
            archive: Archive::default(),
            rounds: 0,
            proposals: VecDeque::new(),
            stored: VecDeque::new(),
            opening: Vec::new(),
            walks: Walks::Short,
        }
    }

    pub(super) fn of_plan(
        setup: &Setup,
        plan: &Plan,
        harness: &mut Harness,
        random: &mut Stream,
    ) -> Result<Self, Error> {
        let wanted = if plan.asks_model {
            plan.runs.div_ceil(PROPOSED_ONE_IN).min(PROPOSALS_MAX)
        } else {
            0
        };
        let mut stored: Vec<_> = (100..).zip(&plan.stored).collect();
        stored.sort_by_cached_key(|(place, _)| random.range(*place..=place * REORDERING_MAX));
        Ok(Self {
            proposals: ways_to_rare_states(setup, harness, plan.seed, wanted as usize)?.into(),
            stored: stored.into_iter().map(|(_, way)| way.clone()).collect(),
            ..Self::new(setup.clone())
        })
    }

    /// For a drawn cluster. It has too few runs to find out by itself that a log needs records.
    pub(super) fn with_writes(setup: Setup, walks: Walks, random: &mut Stream) -> Self {
        let writes = 0..random.range(1..=4);
        let opening = writes.flat_map(|_| {
            [
                Action::Send(ClientId(random.below(2) as u16), BrokerId(1)),
                Action::Settle,
            ]
        });
        Self {
            opening: opening.collect(),
            walks,
            ..Self::new(setup)
        }
    }

    pub(super) fn change_setup(&mut self, setup: Setup) {
        setup
            .fixes()
            .difference(self.setup.fixes())
            .for_each(|bug| self.archive.forget(bug));
        self.setup = setup;
    }

    /// Returns the beginning and the seed of each run.
    pub(super) fn next_round(&mut self, runs_max: u64, random: &mut Stream) -> Vec<(Origin, u64)> {
        self.rounds += 1;
        let runs = runs_max.min(if self.walks == Walks::Long {
            LONG_ROUND_RUNS
        } else {
            ROUND_RUNS
        });
        (0..runs).map(|at| (self.next(at, random), random.word())).collect()
    }

    fn next(&mut self, at: u64, random: &mut Stream) -> Origin {
        if self.walks == Walks::Long {
            return Origin::Long(self.opening.clone());
        }
        if at.is_multiple_of(PROPOSED_ONE_IN)
            && let Some(steps) = self.proposals.pop_front()
        {
            return Origin::Proposed(steps);
        }
        if !at.is_multiple_of(NOT_STORED_ONE_IN)
            && let Some(way) = self.stored.pop_front()
        {
            return Origin::Stored(way);
        }
        let earlier = (random.below(FRESH_ONE_IN) > 0)
            .then(|| self.archive.choose(random))
            .flatten();
        earlier.map_or_else(|| Origin::Proposed(self.opening.clone()), Origin::Archived)
    }

    /// Keeps the ways of a run to its features. Returns the number of new features.
    pub(super) fn learn(&mut self, trial: &Trial, origin: &Origin) -> usize {
        let before = self.archive.len();
        for (feature, mark) in &trial.features {
            let way = mark.clone().map(|mark| Prefix {
                run: Arc::clone(&trial.history),
                mark,
            });
            self.archive.visit(*feature, way, matches!(origin, Origin::Stored(_)));
        }
        self.archive.len() - before
    }

    /// Gives a way of the corpus another run.
    pub(super) fn repeat(&mut self, origin: Origin) {
        if let Origin::Stored(way) = origin {
            self.stored.push_front(way);
        }
    }
}
