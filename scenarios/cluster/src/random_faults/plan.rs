//! The plan of a run: how often its faults come, and its rounds with their faults.

use models::terms::faults::{Fault, FaultTarget};
use sim_core::Span;
use sim_formats::scenario::event::Traffic;

use super::aims::{Aim, Role};
use super::offers::FaultKind;

/// How often faults come in a long run, and which.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultRates {
    /// The mean time between two faults.
    pub every: Span,
    pub limits: Vec<FaultLimit>,
    /// Whether each round spares all copies but one: a fault that destroys data then has no other one and no crash beside it.
    pub is_survivable: bool,
    /// Whether messages may be a little late around a fault, and producers may pause, in addition to the faults in `limits`.
    pub varies_timing: bool,
}

/// The limits of one kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FaultLimit {
    pub kind: FaultKind,
    /// How many may be in effect together.
    pub at_once: u8,
    /// How many a run may have.
    pub total: Option<u8>,
}

/// Faults that come close together. The cluster can recover before the next round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Round {
    /// The earliest time of its beginning.
    pub(crate) begins: Span,
    /// Selects the partition that the roles refer to, until a moment names another one.
    pub(super) partition: u32,
    pub(crate) strikes: Vec<Strike>,
}

/// A planned fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Strike {
    /// `None` for a delay of messages or a pause of the writes, which no budget counts.
    pub(super) kind: Option<FaultKind>,
    pub(super) effect: StrikeEffect,
    /// The time since the previous one. Its aim can add to that.
    pub(crate) pause: Span,
    pub(super) aim: Option<Aim>,
    pub(super) role: Role,
    /// Selects among the faults that fit the role.
    pub(super) choice: u32,
    pub(super) lasts: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StrikeEffect {
    /// One of the faults that its kind offers.
    Offered,
    /// These messages are late by this time.
    Delay(Traffic, Span),
    PauseWrites,
}

impl Round {
    pub(crate) fn beginning_at(&self, begins: Span) -> Self {
        Self { begins, ..self.clone() }
    }
}

impl Strike {
    pub(crate) fn after(&self, pause: Span) -> Self {
        Self { pause, ..self.clone() }
    }
}

impl FaultKind {
    /// Whether a fault of this kind can take records from a disk.
    pub fn destroys_data(self) -> bool {
        matches!(self, Self::OfCluster(fault) if fault.target() == FaultTarget::Disk && fault != Fault::SlowDisk)
    }
}
