//! Keeps the cheapest state for each pair of symptoms, as in width-based planning, and selects the state from which a run starts.
//!
//! Pairs are few, so each of their states is continued many times. Triples or whole descriptions would keep so many states that each
//! is continued about once.

use rustc_hash::FxHashMap;

use crate::random::Random;

/// The symptoms that some nodes have together, by their numbers.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct View([u64; View::WORDS]);

impl View {
    const WORDS: usize = 12;

    /// Adds a symptom. Numbers beyond the capacity share their places with lower ones, which only makes the archive coarser.
    pub fn insert(&mut self, symptom: usize) {
        self.0[symptom / 64 % Self::WORDS] |= 1 << (symptom % 64);
    }

    #[must_use]
    pub fn union(mut self, other: &Self) -> Self {
        self.0.iter_mut().zip(other.0).for_each(|(own, other)| *own |= other);
        self
    }

    /// Replaces the list by the symptoms, in ascending order.
    fn list(&self, symptoms: &mut Vec<usize>) {
        symptoms.clear();
        for (index, mut word) in self.0.into_iter().enumerate() {
            while word != 0 {
                symptoms.push(index * 64 + word.trailing_zeros() as usize);
                word &= word - 1;
            }
        }
    }
}

/// The number of a state in the archive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EntryId(u32);

impl EntryId {
    /// The initial state.
    pub const ROOT: Self = Self(0);
}

#[derive(Clone, Copy)]
struct Pair {
    /// The lowest price of a state with both symptoms, and that state.
    price: u32,
    entry: EntryId,
    /// The number of different views with both symptoms. A pair with few is rare.
    views: u32,
}

const UNSEEN: Pair = Pair {
    price: u32::MAX,
    entry: EntryId::ROOT,
    views: 0,
};

/// A run from the state of a pair makes the pair as common as this many views do.
const VIEWS_OF_A_RUN: u64 = 16;
/// The chance in percent that a pair changes to a new state of the same price. It always changes to a cheaper one.
const REPLACE_PERCENT: u64 = 10;

pub struct Archive<T> {
    /// The states, each with the number of runs that have started there.
    entries: Vec<(T, u32)>,
    /// The lowest price at which each view was seen.
    views: FxHashMap<View, u32>,
    /// A triangular matrix by the numbers of two symptoms.
    pairs: Vec<Pair>,
    /// The indexes of the pairs that were seen.
    seen: Vec<usize>,
    /// Those of the latest new view.
    symptoms: Vec<usize>,
}

impl<T> Archive<T> {
    pub fn new(root: T) -> Self {
        Self {
            entries: vec![(root, 0)],
            views: FxHashMap::default(),
            pairs: Vec::new(),
            seen: Vec::new(),
            symptoms: Vec::new(),
        }
    }

    pub fn get(&self, id: EntryId) -> &T {
        &self.entries[id.0 as usize].0
    }

    /// Returns the number of different views so far.
    pub fn views(&self) -> usize {
        self.views.len()
    }

    /// Keeps a state if it is the cheapest one with some pair of symptoms in one of its views.
    pub fn offer(
        &mut self,
        views: &[View],
        price: u32,
        random: &mut Random,
        state: impl FnOnce() -> T,
    ) -> Option<EntryId> {
        let id = EntryId(self.entries.len() as u32);
        let replaces_equal = random.percent(REPLACE_PERCENT);
        let mut is_kept = false;
        for view in views {
            let lowest = self.views.entry(*view).or_insert(u32::MAX);
            if price < *lowest {
                *lowest = price;
                is_kept |= self.add_pairs(view, (price, id), replaces_equal);
            }
        }
        is_kept.then(|| {
            self.entries.push((state(), 0));
            id
        })
    }

    /// Returns whether the entry has become the state of a pair.
    fn add_pairs(&mut self, view: &View, (price, entry): (u32, EntryId), replaces_equal: bool) -> bool {
        let row = |symptom: usize| symptom * (symptom + 1) / 2;
        view.list(&mut self.symptoms);
        let symptoms = &self.symptoms;
        let size = symptoms.last().map_or(0, |last| row(last + 1));
        self.pairs.resize(size.max(self.pairs.len()), UNSEEN);
        let mut is_kept = false;
        for (position, higher) in symptoms.iter().enumerate() {
            for index in symptoms[..=position].iter().map(|lower| row(*higher) + lower) {
                let pair = &mut self.pairs[index];
                if pair.views == 0 {
                    self.seen.push(index);
                }
                pair.views += 1;
                if price < pair.price || (replaces_equal && price == pair.price) {
                    (pair.price, pair.entry, is_kept) = (price, entry, true);
                }
            }
        }
        is_kept
    }

    /// Selects the state of the next run: mostly that of a rare and cheap pair, often that of almost any pair, sometimes the root.
    pub fn select(&mut self, random: &mut Random) -> EntryId {
        let draws = match random.below(100) {
            0..55 => 32,
            55..90 => 3,
            _ => 0,
        };
        let drawn = (0..draws).filter_map(|_| random.pick(&self.seen));
        let best = drawn
            .map(|index| self.pairs[index])
            .min_by_key(|pair| self.effort(pair));
        let id = best.map_or(EntryId::ROOT, |pair| pair.entry);
        self.entries[id.0 as usize].1 += 1;
        id
    }

    /// Returns how much attention a pair has had. Each two units of its price nearly double that, so that cheap states come first.
    fn effort(&self, pair: &Pair) -> u64 {
        let runs = u64::from(self.entries[pair.entry.0 as usize].1);
        let attention = 1 + u64::from(pair.views) + VIEWS_OF_A_RUN * runs;
        (0..pair.price / 2).fold(attention * 100, |effort, _| effort.saturating_mul(18) / 10)
    }
}

#[cfg(test)]
mod tests {
    use sim_core::Purpose;

    use super::*;

    fn view(symptoms: &[usize]) -> View {
        let mut view = View::default();
        symptoms.iter().for_each(|symptom| view.insert(*symptom));
        view
    }

    #[test]
    fn a_state_is_kept_for_a_new_pair_or_for_a_lower_price() {
        let (mut archive, mut random) = (Archive::new(()), Random::new(0, Purpose::Schedule));
        let mut is_kept = |symptoms, price| archive.offer(&[view(symptoms)], price, &mut random, || ()).is_some();
        assert!(is_kept(&[1, 70], 4) && is_kept(&[70, 200], 4) && is_kept(&[1, 200], 4));
        assert!(!is_kept(&[1, 70, 200], 5), "the triple is new, but none of its pairs");
        assert!(!is_kept(&[1, 70], 4));
        assert!(is_kept(&[1, 70], 3));
    }

    #[test]
    fn cheap_states_start_more_runs_than_expensive_ones_and_each_starts_some() {
        let (mut archive, mut random) = (Archive::new(0), Random::new(0, Purpose::Schedule));
        archive.offer(&[view(&[1])], 2, &mut random, || 1);
        archive.offer(&[view(&[2])], 8, &mut random, || 2);
        let mut runs = [0; 3];
        for _ in 0..1_000 {
            let id = archive.select(&mut random);
            runs[*archive.get(id)] += 1;
        }
        assert!(runs[0] > 50 && runs[2] > 50 && runs[1] > 3 * runs[2], "{runs:?}");
    }
}
