//! An interned world as the source of the [`symbolic`](crate::symbolic) search.

use std::ops::ControlFlow;

use indexmap::IndexSet;
use rustc_hash::{FxBuildHasher, FxHashMap};
use sim_core::{Action, Offer, Op, outcome};

use super::{Interned, Shareable, Successors, Worker};
use super::{fair_cycle, plan};
use crate::engine::SearchVerdict;
use crate::symbolic::limits::Limits;
use crate::symbolic::run::{self, Counterexample};
use crate::symbolic::source::{Duty, Instance, Offered, Outcome, Place, SlotChange, Source};
use crate::symbolic::{FairCycles, SymbolicOptions, SymbolicProgress, SymbolicReport};

impl<M: Shareable> Interned<'_, M> {
    /// Searches all states as sets, and reports progress to `watch`. If `watch` breaks, the search ends.
    ///
    /// Slots with the same `level` share a level of the diagram, and the lowest one is that of the root. The fault budget is always there.
    /// The search is fastest if the slots of an action are on few levels, far from the root.
    ///
    /// # Panics
    /// If the world has a reduction.
    pub fn search_symbolically<K: Ord>(
        &self,
        level: impl Fn(M::Slot) -> K,
        options: &SymbolicOptions,
        watch: &mut dyn FnMut(SymbolicProgress) -> ControlFlow<()>,
    ) -> SymbolicReport<M> {
        self.search_with_cycles(level, options, watch, None).0
    }

    /// Like [`search_symbolically`](Self::search_symbolically). If no state or step violates a property and there is a
    /// `before_cycles`, it calls that with the number of states, and then looks for fair cycles.
    ///
    /// # Panics
    /// If the world has a reduction.
    pub fn search_with_cycles<K: Ord>(
        &self,
        level: impl Fn(M::Slot) -> K,
        options: &SymbolicOptions,
        watch: &mut dyn FnMut(SymbolicProgress) -> ControlFlow<()>,
        before_cycles: Option<&mut dyn FnMut(u128)>,
    ) -> (SymbolicReport<M>, FairCycles<M>) {
        let is_reduced = self.at_once.is_some() || self.round_trips.is_some() || self.mirror.is_some();
        assert!(!is_reduced, "a symbolic search covers all states");
        let mut source = Handlers::new(self);
        let mut by_key = std::collections::BTreeMap::<K, Vec<Place>>::new();
        for (place, slot) in (0..)
            .zip(self.initial.slots())
            .filter(|(place, _)| *place != source.budget())
        {
            by_key.entry(level(*slot)).or_default().push(place);
        }
        let mut levels: Vec<Vec<Place>> = by_key.into_values().collect();
        levels.resize(levels.len().max(1), Vec::new());
        levels[0].insert(0, source.budget());

        let names = self.names.iter().enumerate();
        let tolerated = names.filter(|(_, name)| options.tolerated.contains(name));
        let tolerated = tolerated.fold(0, |bits, (index, _)| bits | 1 << index);
        let mut watch = |progress| watch(progress);
        let limits = Limits::new(options.max_work, options.max_memory, &mut watch);
        let found = run::search(&mut source, &levels, tolerated, limits, before_cycles);

        let named = |(property, steps): Counterexample| (self.named(property)[0], self.decisions(&steps));
        let witnesses = self.witnesses.iter().enumerate();
        let reached = witnesses.filter(|(index, _)| source.reached & 1 << index != 0);
        let budget = |value: &u32| self.arena.get(source.budget().into(), *value).clone();
        let cycles = match found.cycle {
            None => FairCycles::Undecided,
            Some(None) => FairCycles::None,
            Some(Some((run, length))) => {
                let (property, trace) = named(run);
                FairCycles::Found {
                    property,
                    trace,
                    length,
                }
            }
        };
        let report = SymbolicReport {
            verdict: match (found.violation.map(named), found.stopped) {
                (Some((property, trace)), _) => SearchVerdict::Violated { property, trace },
                (None, Some(stopped)) => SearchVerdict::Inconclusive(stopped),
                (None, None) => SearchVerdict::Holds,
            },
            states: found.states,
            nodes: found.nodes,
            edges: found.edges,
            reached: reached.map(|(_, name)| *name).collect(),
            tolerated: found.tolerated.into_iter().map(named).collect(),
            decided: found.decided.iter().map(budget).collect(),
            work: found.work,
            memory: found.memory,
        };
        (report, cycles)
    }
}

/// An offer as IDs: its operations, the spending of its fault included, and then its steps.
#[derive(PartialEq, Eq, Hash)]
struct Program {
    operations: Vec<u32>,
    steps: Vec<u32>,
    duty: Option<Duty>,
}

/// An action under way.
#[derive(Clone)]
struct Progress {
    /// The values of the slots that the action reads.
    values: Vec<(Place, u32)>,
    /// The operations on other slots, and the violations so far.
    outcome: Outcome,
}

/// The handlers of a world, on IDs.
struct Handlers<'s, 'c, M: Shareable> {
    space: &'s Interned<'c, M>,
    initial_budget: &'s M::Value,
    programs: IndexSet<Program, FxBuildHasher>,
    /// The actions that happen by themselves.
    duties: IndexSet<Action<M>, FxBuildHasher>,
    /// By step: the slots of its footprint.
    footprints: FxHashMap<u32, Vec<Place>>,
    /// By operations and value: the value after them, and the violated properties.
    operated: FxHashMap<(u32, u32), (u32, u32)>,
    /// The witnesses of all operations so far, as bits.
    reached: u32,
    /// Confirms the steps of a trace.
    worker: Worker<M>,
}

impl<'s, 'c, M: Shareable> Handlers<'s, 'c, M> {
    fn new(space: &'s Interned<'c, M>) -> Self {
        Self {
            space,
            initial_budget: space.initial.get(M::faults()),
            programs: IndexSet::default(),
            duties: IndexSet::default(),
            footprints: FxHashMap::default(),
            operated: FxHashMap::default(),
            reached: 0,
            worker: space.worker(),
        }
    }

    fn footprint(&mut self, step: u32) -> &[Place] {
        self.footprints.entry(step).or_insert_with(|| {
            let (world, (node, input)) = (&self.space.initial, self.space.arena.step_of(step));
            let mut slots = Vec::new();
            outcome::footprint(world.config(), *node, input, &mut slots);
            slots.iter().map(|slot| world.index(*slot) as Place).collect()
        })
    }

    /// Applies operations to the slots that the action reads. Those on other slots become part of its outcome.
    fn add_operations(&mut self, progress: &mut Progress, all: &[u32]) {
        let arena = &self.space.arena;
        for &operations in all {
            let (index, added) = arena.ops_of(operations);
            let place = index as Place;
            if let Some((_, value)) = progress.values.iter_mut().find(|(read, _)| *read == place) {
                let (after, violated) = self.operate(operations, *value);
                *value = after;
                progress.outcome.violated |= violated;
                continue;
            }
            match progress
                .outcome
                .changes
                .iter_mut()
                .find(|(changed, _)| *changed == place)
            {
                Some((_, SlotChange::Operate(earlier))) => {
                    *earlier = arena.ops(index, [arena.ops_of(*earlier).1, added].concat());
                }
                _ => progress.outcome.changes.push((place, SlotChange::Operate(operations))),
            }
        }
    }

    /// Returns each way in which a step continues an action.
    fn run_step(&mut self, before: &Progress, step: u32) -> Vec<Progress> {
        let (space, arena) = (self.space, &self.space.arena);
        let position = |place: &Place| before.values.iter().position(|(read, _)| read == place);
        let positions: Option<Vec<usize>> = self.footprint(step).iter().map(position).collect();
        let positions = positions.expect("an action reads the footprints of its steps");
        let read = positions.iter().map(|position| before.values[*position]);
        let values: Vec<M::Value> = read
            .map(|(place, value)| arena.get(place.into(), value).clone())
            .collect();
        let (node, input) = arena.step_of(step);
        let mut all = Vec::new();
        for outcome in outcome::outcomes(space.initial.config(), *node, input, &values) {
            let mut after = before.clone();
            for ((position, old), new) in positions.iter().zip(&values).zip(outcome.values) {
                let (place, value) = &mut after.values[*position];
                if new != *old {
                    *value = arena.value((*place).into(), new);
                }
            }
            self.add_operations(&mut after, &plan::ops(space, arena, outcome.ops));
            all.push(after);
        }
        all
    }
}

impl<M: Shareable> Source for Handlers<'_, '_, M> {
    fn initial(&mut self) -> Vec<u32> {
        self.space.initial().0
    }

    fn budget(&self) -> Place {
        self.space.initial.index(M::faults()) as Place
    }

    fn offers(&mut self, place: Place, value: u32) -> Vec<Offered> {
        let (space, arena) = (self.space, &self.space.arena);
        let mut offers = self.space.offers(place.into(), value);
        // A budget only shrinks.
        offers.retain(|offer| offer.spends.is_none_or(|fault| M::allows(self.initial_budget, fault)));
        let offered = |offer: Offer<M>| {
            let duty = (space.goes_on)(&offer).then(|| self.duties.insert_full(offer.action.clone()).0 as Duty);
            let spend = offer.spends.map(|fault| (M::faults(), Op::Spend(fault)));
            let steps: Vec<u32> = offer
                .steps
                .into_iter()
                .map(|(node, input)| arena.step(node, input))
                .collect();
            let mut reads = Vec::new();
            steps
                .iter()
                .for_each(|step| reads.extend_from_slice(self.footprint(*step)));
            reads.sort_unstable();
            reads.dedup();
            let operations = plan::ops(space, arena, spend.clone().into_iter().chain(offer.ops));
            Offered {
                offer: self
                    .programs
                    .insert_full(Program {
                        operations,
                        steps,
                        duty,
                    })
                    .0 as u32,
                reads,
                spend: plan::ops(space, arena, spend).pop(),
            }
        };
        offers.into_iter().map(offered).collect()
    }

    fn duty(&self, offer: u32) -> Option<Duty> {
        self.programs[offer as usize].duty
    }

    fn affords(&self, budget: u32, spend: u32) -> bool {
        plan::affords(&self.space.arena, budget, spend)
    }

    fn perform(&mut self, offer: u32, read: &[(Place, u32)], outcomes: &mut Vec<Outcome>) {
        let program = &self.programs[offer as usize];
        let (operations, steps) = (program.operations.clone(), program.steps.clone());
        let mut start = Progress {
            values: read.to_vec(),
            outcome: Outcome::default(),
        };
        self.add_operations(&mut start, &operations);
        let mut all = vec![start];
        for step in steps {
            all = all.iter().flat_map(|progress| self.run_step(progress, step)).collect();
        }
        for Progress { values, mut outcome } in all {
            let changed = read.iter().zip(values).filter(|(before, after)| before.1 != after.1);
            let replaced = changed.map(|(before, (place, after))| (place, SlotChange::Replace(before.1, after)));
            outcome.changes.extend(replaced);
            outcomes.push(outcome);
        }
    }

    fn operate(&mut self, operations: u32, value: u32) -> (u32, u32) {
        *self.operated.entry((operations, value)).or_insert_with(|| {
            let (after, marks) = self.space.operate(operations, value);
            self.reached |= marks.reached;
            (after, marks.violated)
        })
    }

    fn instances(&self) -> Vec<Instance> {
        let instance = |placed: &super::Placed<M>| Instance {
            places: placed.places.clone(),
            property: placed.bit,
        };
        self.space.instances.iter().map(instance).collect()
    }

    fn holds(&self, instance: usize, values: &[u32]) -> bool {
        self.space.holds(instance, values)
    }

    fn judges_quiescent_states(&self) -> bool {
        !self.space.at_rest.is_empty()
    }

    fn is_quiescent(&self, place: Place, value: u32) -> bool {
        !self.space.offers(place.into(), value).iter().any(self.space.goes_on)
    }

    fn violated_when_quiescent(&self, state: &[u32]) -> u32 {
        self.space.violated_at_rest(state)
    }

    fn fair_cycle(&self, states: &[Vec<u32>]) -> Option<(u32, usize, Vec<u16>)> {
        fair_cycle::among(self.space, states)
    }

    fn step_between(&mut self, from: &[u32], to: &[u32], violated: u32) -> Option<u16> {
        let mut successors = Successors::default();
        self.space.successors(&mut self.worker, from, 0, &mut successors);
        let differences = from.iter().zip(to).filter(|(before, after)| before != after).count();
        let fits = |number: &usize| {
            let changes = successors.get(*number).1;
            changes.len() == differences
                && changes.iter().all(|change| to[usize::from(change.at)] == change.word)
                && successors.marks(*number).violated & violated == violated
        };
        (0..successors.len()).find(fits).map(|number| number as u16)
    }

    fn bytes(&self) -> usize {
        /// A program with its two lists, and its cell in the index.
        const PROGRAM_BYTES: usize = 144;
        let operated = self.operated.capacity() * size_of::<[u32; 5]>();
        self.space.arena.bytes() + self.programs.len() * PROGRAM_BYTES + operated
    }
}
