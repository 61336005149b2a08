//! Moves the state of a world to a larger configuration.

use alloc::sync::Arc;
use alloc::vec::Vec;

use super::World;
use crate::model::Model;
use crate::shared::Shared;

/// A model whose worlds can move to a larger configuration.
///
/// A larger configuration has all slots of the smaller one under the same names. The result must equal a world that had the larger
/// configuration from the start, and has not used the new slots yet.
pub trait Grow: Model {
    /// Returns the slots that `larger` adds to this world, with the values that they would have by now.
    fn added(world: &World<'_, Self>, larger: &Self::Config) -> Vec<(Self::Slot, Self::Value)>;
    /// Adapts the value of an existing slot whose size depends on the configuration.
    fn widen(larger: &Self::Config, slot: Self::Slot, value: &mut Self::Value);
}

impl<'m, M: Grow> World<'m, M> {
    /// Returns this state in a world of a larger configuration. Values move by the names of their slots, which are in ascending
    /// order as in [`World::new`].
    pub fn moved_to<'l>(&self, larger: &'l M::Config) -> World<'l, M> {
        let mut values = self.values.clone();
        let added = Self::enlarge(&mut values, &self.slots, M::added(self, larger), larger);
        let mut moved = World::new(larger);
        assert_eq!(
            values.len(),
            moved.slots.len(),
            "a grown world has the slots of its layout"
        );
        for (slot, value) in self.slots.iter().chain(&added).zip(values) {
            let place = moved.index(*slot);
            moved.values[place] = value;
        }
        moved
    }

    /// Like [`World::moved_to`], but in place: new slots are appended, so every slot keeps its index and no value is copied.
    pub(crate) fn grow(&mut self, larger: Shared<'m, M::Config>) {
        let added = M::added(self, &larger);
        for slot in Self::enlarge(&mut self.values, &self.slots, added, &larger) {
            Arc::make_mut(&mut self.directory).insert(M::key(slot), self.slots.len());
            Arc::make_mut(&mut self.slots).push(slot);
        }
        self.config = larger;
    }

    /// Widens the values of `slots` and appends those of `added`. Returns the names of the added slots.
    fn enlarge(
        values: &mut Vec<M::Value>,
        slots: &[M::Slot],
        added: Vec<(M::Slot, M::Value)>,
        larger: &M::Config,
    ) -> Vec<M::Slot> {
        for (slot, value) in slots.iter().zip(values.iter_mut()) {
            M::widen(larger, *slot, value);
        }
        let (names, new): (Vec<_>, Vec<_>) = added.into_iter().unzip();
        values.extend(new);
        names
    }
}
