//! A world on IDs as the source of moves for [`engine`](crate::engine).

use super::chains::Performance;
use super::{Follow, Taken, Worker, entry};
use crate::engine::source::{JudgeAtRest, Offered, Performed, Renumbered, Source, SourceOutcome, Sums, World};
use crate::engine::{Change, Marks};
use crate::interned::{Interned, KINDS, Shareable, Successors};

/// Room for the slots that most offers touch, with repetitions.
const SLOTS_USUAL: usize = 32;

/// A world with the memory of its handlers.
struct WorkerSource<'s, 'c, M: Shareable> {
    space: &'s Interned<'c, M>,
    worker: Worker<M>,
    /// The outcomes of the last offer.
    out: Successors,
}

impl<'c, M: Shareable> Interned<'c, M> {
    /// Returns this world for a search. `at_rest` is [`violated_at_rest`](Self::violated_at_rest).
    pub(crate) fn searched<'s>(&'s self, at_rest: JudgeAtRest<'s>) -> World<'s> {
        let source = move || -> Box<dyn Source + 's> {
            let (mut worker, out) = (self.plain_worker(), Successors::default());
            worker.log = Some(Vec::new());
            Box::new(WorkerSource {
                space: self,
                worker,
                out,
            })
        };
        World {
            width: self.width(),
            budget: self.initial.index(M::faults()) as u16,
            properties: self.names.len(),
            kinds: KINDS.len(),
            has_images: self.mirror.is_some(),
            has_chains: self.at_once.is_some(),
            at_rest: (!self.at_rest.is_empty()).then_some(at_rest),
            source: Box::new(source),
        }
    }
}

impl<M: Shareable> Worker<M> {
    /// Returns the shares of these values in the fingerprints of a state and of its image.
    pub(super) fn shares(&mut self, space: &Interned<'_, M>, values: impl Iterator<Item = (usize, u32)>) -> Sums {
        values.fold(Sums::default(), |sums, (at, value)| {
            let known = entry(&mut self.images[at], value);
            let (own, image) = *known.get_or_insert_with(|| space.mixes(at, value));
            Sums {
                own: sums.own.wrapping_add(own),
                image: sums.image.wrapping_add(image),
            }
        })
    }
}

impl<M: Shareable> WorkerSource<'_, '_, M> {
    fn add_slots_of_operations(&self, operations: std::ops::Range<usize>, slots: &mut Vec<u16>) {
        let arena = &self.space.arena;
        let ids = &self.worker.ids[operations];
        slots.extend(ids.iter().map(|id| arena.ops_of(*id).0 as u16));
    }

    /// Adds the slots that an offer reads in every state, without the offering slot.
    fn add_slots_of_offer(&mut self, number: u32, slots: &mut Vec<u16>) {
        let offer = self.worker.offers[number as usize];
        if offer.spend.is_some() {
            slots.push(self.worker.faults as u16);
        }
        self.add_slots_of_operations(offer.ops.range(), slots);
        for step in offer.steps.range() {
            let step = self.worker.ids[step];
            let places = self.worker.footprint(self.space, step);
            slots.extend(self.worker.ids[places.range()].iter().map(|place| *place as u16));
        }
    }

    /// Performs an offer in all ways. Fingerprints are relative to that of the state.
    fn successors(&mut self, slot: u16, offer: u32, state: &[u32]) {
        let (space, worker) = (self.space, &mut self.worker);
        self.out.clear();
        worker.making.words.clear();
        worker.making.words.extend_from_slice(state);
        worker.making.fingerprint = 0;
        worker.making.marks = Marks::default();
        let start = worker.making.mark();
        if let Some(spend) = worker.offers[offer as usize].spend
            && usize::from(slot) != worker.faults
        {
            worker.operate(space, spend);
        }
        worker.take(space, slot, offer, Follow::Answer(offer), &mut self.out);
        worker.making.back_to(start);
    }

    /// Returns the slots that these offers and outcomes touch, and the IDs of their operations.
    fn touched(&mut self, log: &[Taken]) -> (Vec<u16>, Vec<u32>) {
        let (mut slots, mut operations) = (Vec::with_capacity(SLOTS_USUAL), Vec::new());
        for taken in log {
            let run = match taken {
                Taken::Offer(number) => {
                    self.add_slots_of_offer(*number, &mut slots);
                    self.worker.offers[*number as usize].ops
                }
                Taken::Outcome(number) => {
                    let run = self.worker.outcomes[*number as usize].ops;
                    self.add_slots_of_operations(run.range(), &mut slots);
                    run
                }
            };
            operations.extend_from_slice(&self.worker.ids[run.range()]);
        }
        slots.sort_unstable();
        slots.dedup();
        (slots, operations)
    }
}

impl<M: Shareable> Source for WorkerSource<'_, '_, M> {
    fn initial(&mut self) -> (Vec<u32>, Sums) {
        let (state, _) = self.space.initial();
        let values = state.iter().copied().enumerate();
        let sums = self.worker.shares(self.space, values);
        (state, sums)
    }

    fn offers(&mut self, slot: u16, value: u32, budget: u32) -> Vec<Offered> {
        let offers = self.worker.offers_of(self.space, usize::from(slot), value);
        let affordable: Vec<u32> = (offers.first..offers.first + offers.len)
            .filter(|number| self.worker.permits(self.space, budget, *number))
            .collect();
        let offered = |number| {
            let mut reads = Vec::new();
            self.add_slots_of_offer(number, &mut reads);
            let at_once = self.worker.offers[number as usize].at_once;
            reads.push(slot);
            reads.extend(self.worker.ids[at_once.range()].iter().map(|place| *place as u16));
            reads.sort_unstable();
            reads.dedup();
            reads.retain(|read| *read != slot);
            Offered {
                place: number - offers.first,
                may_go_first: at_once.len > 0,
                reads,
            }
        };
        affordable.into_iter().map(offered).collect()
    }

    fn perform(&mut self, slot: u16, place: u32, state: &[u32]) -> Performed {
        let at = usize::from(slot);
        let offer = self.worker.offers_of(self.space, at, state[at]).first + place;
        let offered = self.worker.offers[offer as usize];
        self.successors(slot, offer, state);
        let out = &self.out;
        let mut log = self.worker.log.as_mut().map(std::mem::take).unwrap_or_default();
        let outcome = |number| {
            let mut changes = out.get(number).1.to_vec();
            changes.sort_unstable_by_key(|change| change.at);
            let places = changes.iter().map(|change| usize::from(change.at));
            let before = self.worker.shares(self.space, places.map(|at| (at, state[at])));
            let after = changes.iter().map(|change| (usize::from(change.at), change.word));
            let after = self.worker.shares(self.space, after);
            SourceOutcome {
                gain: Sums {
                    own: after.own.wrapping_sub(before.own),
                    image: after.image.wrapping_sub(before.image),
                },
                changes,
                marks: out.marks(number),
            }
        };
        let outcomes: Vec<SourceOutcome> = (0..out.len()).map(outcome).collect();
        let (mut reads, operations) = self.touched(&log);
        log.clear();
        self.worker.log = Some(log);
        let step = Performance {
            offer,
            state,
            outcomes: &outcomes,
            operations: &operations,
        };
        let goes_first = self.worker.is_taken_at_once(self.space, &step, &mut reads);
        reads.push(slot);
        reads.sort_unstable();
        reads.dedup();
        Performed {
            kind: offered.kind,
            goes_on: offered.goes_on,
            goes_first,
            reads,
            outcomes,
        }
    }

    fn judged_with(&self, changes: &[Change]) -> Vec<u16> {
        let readers = changes
            .iter()
            .flat_map(|change| &self.space.readers[usize::from(change.at)]);
        let places = readers.flat_map(|reader| &self.space.instances[*reader as usize].places);
        let mut places: Vec<u16> = places.copied().collect();
        places.sort_unstable();
        places.dedup();
        places
    }

    fn save(&self) -> Vec<u8> {
        self.space.arena.save()
    }

    fn restore(&mut self, values: &[u8]) -> Result<Renumbered, String> {
        self.space.arena.restore(values).map(Renumbered)
    }

    fn violated(&mut self, state: &[u32], changes: Option<&[Change]>) -> u32 {
        let Marks { violated, .. } = self.worker.judge(self.space, state, changes);
        violated
    }
}
