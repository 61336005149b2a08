//! Properties that read only what a step has changed, so that a step costs the same in a run of any length.
//!
//! Such a property has one definition, over a range of offsets and with a memory of earlier steps. The check of a whole state is that
//! definition with all offsets and an empty memory.

use std::ops::Range;

use models::Kafka;
use models::config::Config;
use models::state::slots::{Slot, Value};
use models::terms::ids::Offset;
use sim_core::{Failure, Property, View};

/// The offsets of a partition at which a log or the ledger may have changed.
pub(crate) type Offsets = Range<Offset>;

pub(crate) const ALL_OFFSETS: Offsets = Offset::ZERO..Offset(u32::MAX);

/// A way in which a step can add to a partition, without changing what it had.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Growth {
    /// A replica appends records.
    Append,
    /// The high watermark of a replica rises.
    HighWatermark,
    /// A leader commits records, which can also end the excuses for their offsets.
    Commit,
    Acknowledgement,
    /// A consumer gets a response.
    Read,
}

/// A set of kinds of changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ChangeKinds(u8);

impl ChangeKinds {
    pub(crate) const NONE: Self = Self(0);
    pub(crate) const ALL: Self = Self(u8::MAX);
    /// A step that neither adds nor removes records, such as a checkpoint. Only an instance without a monitor can fail by it.
    pub(crate) const MINOR: Self = Self(1 << 6);
    /// Any change other than growth, such as an election or a truncation.
    const UPHEAVAL: Self = Self(1 << 7);

    #[must_use]
    pub(crate) const fn with(self, growth: Growth) -> Self {
        Self(self.0 | 1 << growth as u8)
    }

    pub(crate) fn meets(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }
}

type At<'a, P> = <<P as Property<Kafka>>::View as View<Kafka>>::At<'a>;

/// A view whose slots tell its key.
pub(crate) trait Keyed: View<Kafka> {
    fn key(slots: &[Slot]) -> Option<Self::Key>;
}

pub(crate) trait Incremental: Property<Kafka, View: Keyed> + 'static {
    /// What an instance keeps from one step to the next.
    type Memory: Default + Clone + Send + Sync;

    /// The kinds of growth that can make an instance fail. `None` if it is checked after each change of its slots.
    const FAILS_BY: Option<&'static [Growth]> = None;

    /// Returns false if the instance holds whatever is appended or promised, such as one about leaders at a follower.
    fn applies(_at: &At<'_, Self>) -> bool {
        true
    }

    /// Checks an instance that applies, and held before the last step. That step has only appended to the logs of its partition, and has changed
    /// the promises only at `offsets`. After any other step, the memory is empty, and `offsets` has all of them.
    fn check_changes(
        config: &Config,
        at: At<'_, Self>,
        offsets: Offsets,
        memory: &mut Self::Memory,
    ) -> Result<(), Failure>;

    fn check_all(config: &Config, at: At<'_, Self>) -> Result<(), Failure> {
        if !Self::applies(&at) {
            return Ok(());
        }
        Self::check_changes(config, at, ALL_OFFSETS, &mut Self::Memory::default())
    }
}

/// An instance of a property with its memory, as it follows one run.
pub trait Monitor: Send + Sync {
    /// Checks the last step. Without `offsets`, anything may have changed. Returns the kinds of changes that can make the instance
    /// fail from now on, or `None` if it has failed.
    fn check(&mut self, config: &Config, values: &[&Value], offsets: Option<Offsets>) -> Option<ChangeKinds>;

    fn boxed_clone(&self) -> Box<dyn Monitor>;
}

impl Clone for Box<dyn Monitor> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// Creates the monitor of the instance with these slots.
pub type NewMonitor = fn(&[Slot]) -> Option<Box<dyn Monitor>>;

pub(super) fn new_monitor<P: Incremental>(slots: &[Slot]) -> Option<Box<dyn Monitor>> {
    Some(Box::new(MonitorOf::<P> {
        key: P::View::key(slots)?,
        memory: P::Memory::default(),
    }))
}

struct MonitorOf<P: Incremental> {
    key: <P::View as View<Kafka>>::Key,
    memory: P::Memory,
}

impl<P: Incremental> Monitor for MonitorOf<P> {
    fn check(&mut self, config: &Config, values: &[&Value], offsets: Option<Offsets>) -> Option<ChangeKinds> {
        if offsets.is_none() {
            self.memory = P::Memory::default();
        }
        let at = P::View::bind(self.key, values);
        if !P::applies(&at) {
            return Some(ChangeKinds::UPHEAVAL);
        }
        P::check_changes(config, at, offsets.unwrap_or(ALL_OFFSETS), &mut self.memory).ok()?;
        let with_upheavals = |all: &[Growth]| all.iter().copied().fold(ChangeKinds::UPHEAVAL, ChangeKinds::with);
        Some(P::FAILS_BY.map_or(ChangeKinds::ALL, with_upheavals))
    }

    fn boxed_clone(&self) -> Box<dyn Monitor> {
        Box::new(Self {
            key: self.key,
            memory: self.memory.clone(),
        })
    }
}
