//! The whole graph of a world, compared with the states that a search stores if it takes steps at once.

use std::collections::HashMap;
use std::ops::ControlFlow;

use checker::cluster::search;
use models::Kafka;
use models::config::{ClientConfig, ClientKind, ConsumerConfig, Reset, Wants};
use models::terms::ids::Partition;
use sim_search::engine::BfsOptions;
use sim_search::interned::{Interned, Successors};
use sim_search::search::OnViolation;

/// Number of states of a world.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Counts {
    /// All states.
    pub all: usize,
    /// States in which no step is taken at once.
    pub stored: usize,
}

/// A difference between the whole graph and the reduced one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Difference {
    /// The search stores another set of states than those in which no step is taken at once.
    States,
    /// So many steps have no counterpart: they are possible before a step that is taken at once, but not after it.
    Steps(usize),
    /// The world has more states than the comparison allows.
    TooLarge,
}

/// All states of a world. Each has the number of the state that a reduced search stores for it.
#[derive(Default)]
struct Whole {
    fingerprints: Vec<u64>,
    stored: Vec<u32>,
    /// Target of each step, and the properties that it violates.
    steps: Vec<(u32, u32)>,
    /// First step of each state, and the end of the last one.
    firsts: Vec<usize>,
}

/// Explores all states of a world, and returns their number if the reduced search covers them.
///
/// # Errors
/// If the reduced search misses a state or a step.
pub fn compare(space: &Interned<'_, Kafka>, states_max: usize) -> Result<Counts, Difference> {
    let whole = Whole::explore(space, states_max).ok_or(Difference::TooLarge)?;
    let all = BfsOptions {
        on_violation: OnViolation::CountAll,
        ..BfsOptions::default()
    };
    let report = search(&all, space, &mut |_| ControlFlow::Continue(())).expect("the search writes no file");
    let stored = (0..).zip(&whole.stored).filter(|(at, stored)| at == *stored);
    let stored: Vec<u64> = stored
        .map(|(at, _): (u32, _)| whole.fingerprints[at as usize])
        .collect();
    let digest = stored
        .iter()
        .fold(0_u64, |sum, fingerprint| sum.wrapping_add(*fingerprint));
    if (report.states, report.digest) != (stored.len() as u64, digest) {
        return Err(Difference::States);
    }
    match whole.steps_without_counterpart() {
        0 => Ok(Counts {
            all: whole.stored.len(),
            stored: stored.len(),
        }),
        some => Err(Difference::Steps(some)),
    }
}

impl Whole {
    fn explore(space: &Interned<'_, Kafka>, states_max: usize) -> Option<Self> {
        let (mut plain, mut reducing) = (space.plain_worker(), space.worker());
        let mut whole = Whole::default();
        let (mut words, start) = space.initial();
        let width = words.len();
        let mut known: HashMap<u64, u32> = [(start, 0)].into();
        whole.fingerprints.push(start);
        let mut leads_to = vec![start];
        let (mut all, mut reduced) = (Successors::default(), Successors::default());
        while whole.firsts.len() < whole.fingerprints.len() {
            let from = whole.firsts.len();
            if from > states_max {
                return None;
            }
            whole.firsts.push(whole.steps.len());
            let state = words[from * width..][..width].to_vec();
            all.clear();
            reduced.clear();
            space.successors(&mut plain, &state, whole.fingerprints[from], &mut all);
            space.successors(&mut reducing, &state, whole.fingerprints[from], &mut reduced);
            assert_eq!(all.len(), reduced.len(), "a step at once has one outcome");
            for number in 0..all.len() {
                let ((fingerprint, changes), (stored, _)) = (all.get(number), reduced.get(number));
                let to = *known.entry(fingerprint).or_insert_with(|| {
                    let first = words.len();
                    words.extend_from_slice(&state);
                    for change in changes {
                        words[first + usize::from(change.at)] = change.word;
                    }
                    whole.fingerprints.push(fingerprint);
                    leads_to.push(stored);
                    leads_to.len() as u32 - 1
                });
                assert_eq!(leads_to[to as usize], stored, "each state leads to one stored state");
                whole.steps.push((to, all.marks(number).violated));
            }
        }
        whole.firsts.push(whole.steps.len());
        whole.stored = leads_to.iter().map(|fingerprint| known[fingerprint]).collect();
        Some(whole)
    }

    fn steps(&self, from: usize) -> &[(u32, u32)] {
        &self.steps[self.firsts[from]..self.firsts[from + 1]]
    }

    /// Counts the steps of unstored states whose stored state has no step with the same end and the same violations.
    fn steps_without_counterpart(&self) -> usize {
        let unstored = (0..self.stored.len()).filter(|at| self.stored[*at] as usize != *at);
        let without = |at: usize| {
            let stored = self.stored[at];
            let end = |to: u32| self.stored[to as usize];
            let has_counterpart = |(to, violated): &&(u32, u32)| {
                (end(*to) == stored && *violated == 0)
                    || self
                        .steps(stored as usize)
                        .iter()
                        .any(|(other, also)| end(*other) == end(*to) && violated & !also == 0)
            };
            self.steps(at).iter().filter(|step| !has_counterpart(step)).count()
        };
        unstored.map(without).sum()
    }
}

/// Returns a consumer of the first partition.
pub fn reader() -> ClientConfig {
    ClientConfig {
        name: "reader".to_owned(),
        kind: ClientKind::Consumer(ConsumerConfig {
            partition: Partition(0),
            reset: Reset::Earliest,
            wants: Wants::Records,
            nearby: Default::default(),
        }),
    }
}
