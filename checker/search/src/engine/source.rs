//! Interface between the search and a world. The search calls a function once for the same input, and stores the result.

/// A slot whose value changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Change {
    /// The slot.
    pub at: u16,
    /// The ID of its new value.
    pub word: u32,
}

/// Sets of violated properties and reached witnesses: bit `i` is the `i`-th of them.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Marks {
    /// Violated properties.
    pub violated: u32,
    /// Reached witnesses.
    pub reached: u32,
}

/// Returns the properties that a quiescent state violates.
pub(crate) type JudgeAtRest<'w> = &'w (dyn Fn(&[u32]) -> u32 + Sync);

/// Creates the source of one thread. All sources of a world have the same IDs.
pub(crate) type NewSource<'w> = Box<dyn Fn() -> Box<dyn Source + 'w> + Sync + 'w>;

/// A world to search.
pub(crate) struct World<'w> {
    /// Number of slots.
    pub(crate) width: usize,
    /// The slot of the fault budget.
    pub(crate) budget: u16,
    /// Number of properties.
    pub(crate) properties: usize,
    /// Number of kinds of actions.
    pub(crate) kinds: usize,
    /// Whether a state and its image count as one.
    pub(crate) has_images: bool,
    /// Whether some steps go first.
    pub(crate) has_chains: bool,
    /// `None` without properties of quiescent states.
    pub(crate) at_rest: Option<JudgeAtRest<'w>>,
    /// Answers all other questions.
    pub(crate) source: NewSource<'w>,
}

/// Answers questions about moves and properties. States are arrays of value IDs, one for each slot.
pub(crate) trait Source {
    /// Returns the initial state with its fingerprint.
    fn initial(&mut self) -> (Vec<u32>, Sums);

    /// Returns the offers of a value of a slot that this value of the fault budget permits, in canonical order.
    fn offers(&mut self, slot: u16, value: u32, budget: u32) -> Vec<Offered>;

    /// Performs the offer with this [place](Offered::place) in all ways.
    fn perform(&mut self, slot: u16, place: u32, state: &[u32]) -> Performed;

    /// Returns the slots that affect the properties that read one of these changed slots, in ascending order.
    fn judged_with(&self, changes: &[Change]) -> Vec<u16>;

    /// Returns the values behind all IDs, for a checkpoint.
    fn save(&self) -> Vec<u8>;

    /// Adds the values that [`save`](Self::save) returned in another process.
    fn restore(&mut self, values: &[u8]) -> Result<Renumbered, String>;

    /// Returns the violated properties. `changes` are the differences to a state without violations. Without them, all
    /// properties are checked.
    fn violated(&mut self, state: &[u32], changes: Option<&[Change]>) -> u32;
}

/// The value IDs of this process, by slot and by the ID in a checkpoint.
pub(crate) struct Renumbered(pub(crate) Vec<Vec<u32>>);

impl Renumbered {
    /// Replaces the IDs of a checkpoint.
    pub(crate) fn renumber(&self, state: &mut [u32]) {
        for (value, ids) in state.iter_mut().zip(&self.0) {
            *value = ids[*value as usize];
        }
    }
}

/// A fingerprint before the choice between a state and its image, or a difference of two.
#[derive(Clone, Copy, Default)]
pub(crate) struct Sums {
    /// Of the state.
    pub(crate) own: u64,
    /// Of its image. Zero without images.
    pub(crate) image: u64,
}

impl Sums {
    /// Returns one fingerprint for a state and its image. The smaller sum is spread again, because the set of known states needs
    /// evenly distributed fingerprints.
    pub(crate) fn joint(self) -> u64 {
        let smaller = self.own.min(self.image);
        let spread = (smaller ^ (smaller >> 31)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        spread ^ (spread >> 29)
    }
}

/// An offer of a slot.
pub(crate) struct Offered {
    /// Its place among all offers of the value, whatever the budget permits.
    pub(crate) place: u32,
    /// Whether it goes first in some states.
    pub(crate) may_go_first: bool,
    /// The slots that each execution reads, without the offering slot.
    pub(crate) reads: Vec<u16>,
}

/// The result of an offer in one state.
pub(crate) struct Performed {
    /// The kind of its action.
    pub(crate) kind: u8,
    /// Whether it happens without new faults or commands.
    pub(crate) goes_on: bool,
    /// Whether all other steps of the state wait for it. It then has one outcome, and no property sees its effect.
    pub(crate) goes_first: bool,
    /// The slots that determine the result, with the offering slot.
    pub(crate) reads: Vec<u16>,
    /// One outcome for each combination of choices.
    pub(crate) outcomes: Vec<SourceOutcome>,
}

/// One outcome of an offer.
pub(crate) struct SourceOutcome {
    /// The difference of the fingerprints.
    pub(crate) gain: Sums,
    /// The changed slots, in ascending order.
    pub(crate) changes: Vec<Change>,
    /// Violated step properties and reached witnesses.
    pub(crate) marks: Marks,
}
