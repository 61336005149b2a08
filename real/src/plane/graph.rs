//! Visits all states of a small cluster, and returns a shortest run for each different decision of its controller.
//!
//! The reductions of `checker` keep only the violations of properties, so this search uses none.

use std::collections::VecDeque;
use std::hash::BuildHasher;

use models::state::slots::Value;
use models::terms::ids::Node;
use models::{Kafka, World};
use rustc_hash::{FxBuildHasher, FxHashSet};
use sim_core::trace::Decision;
use sim_core::{ChoiceEnumerator, Offer, Scratch};

use super::controller::{Runs, controller};
use super::request::Step;

/// A breadth-first search.
pub struct Graph<'c> {
    world: World<'c>,
    scratch: Scratch<Kafka>,
    /// Each state with its place in `origins`. The first state has none.
    frontier: VecDeque<(Vec<Value>, Option<usize>)>,
    /// For each state, the place of its parent and the step from there.
    origins: Vec<(Option<usize>, Decision<Kafka>)>,
    states: FxHashSet<u64>,
    decisions: FxHashSet<u64>,
}

impl<'c> Graph<'c> {
    pub fn new(runs: &Runs<'c>) -> Self {
        let mut world = World::new(runs.config);
        world.set_values(runs.initial.clone());
        Self {
            states: [world.fingerprint()].into_iter().collect(),
            world,
            scratch: Scratch::default(),
            frontier: [(runs.initial.clone(), None)].into(),
            origins: Vec::new(),
            decisions: FxHashSet::default(),
        }
    }

    /// Returns the number of different states so far.
    pub fn states(&self) -> u64 {
        self.states.len() as u64
    }

    /// Takes all steps of the next state, and returns the runs that end with a new decision. `None` at the end of the search.
    pub fn expand(&mut self) -> Option<Vec<Vec<Decision<Kafka>>>> {
        let (values, place) = self.frontier.pop_front()?;
        let (mut offers, mut runs) = (Vec::new(), Vec::new());
        self.world.set_values(values.clone());
        self.world.enabled(&mut offers);
        for offer in &offers {
            let mut choices = ChoiceEnumerator::default();
            loop {
                let is_new = self.take(offer, &mut choices);
                let step = Decision::performed(&offer.action, &self.scratch);
                if is_new {
                    runs.push(self.run(place, step.clone()));
                }
                if self.states.insert(self.world.fingerprint()) {
                    self.frontier
                        .push_back((self.world.values().to_vec(), Some(self.origins.len())));
                    self.origins.push((place, step));
                }
                self.world.set_values(values.clone());
                if !choices.advance() {
                    break;
                }
            }
        }
        Some(runs)
    }

    /// Returns true if the controller has not had this request with this metadata and this outcome.
    fn take(&mut self, offer: &Offer<Kafka>, choices: &mut ChoiceEnumerator) -> bool {
        let input = offer.steps.iter().find(|(node, _)| *node == Node::Controller);
        let asked = input.map(|(_, input)| (input, controller(&self.world).clone()));
        self.world.apply(offer, choices, &mut self.scratch);
        let Some((input, before)) = asked else { return false };
        let after = &controller(&self.world).cluster;
        let step = Step {
            config: self.world.config(),
            before: &before,
            after,
        };
        step.request(input).is_some_and(|request| {
            self.decisions
                .insert(FxBuildHasher.hash_one((&before.cluster, request, after)))
        })
    }

    fn run(&self, place: Option<usize>, last: Decision<Kafka>) -> Vec<Decision<Kafka>> {
        let places = std::iter::successors(place, |at| self.origins[*at].0);
        let mut run: Vec<_> = std::iter::once(last)
            .chain(places.map(|at| self.origins[at].1.clone()))
            .collect();
        run.reverse();
        run
    }
}
