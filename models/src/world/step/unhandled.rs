//! Inputs that a node ignores, and inputs that it never gets.

use alloc::vec::Vec;

use sim_core::Footprint;

use crate::Kafka;
use crate::state::slots::{Slot, Value};
use crate::terms::ids::Node;

/// Empty footprint, for inputs that a node ignores.
pub(super) struct Nothing;

impl Footprint<Kafka> for Nothing {
    type Key = ();
    type At<'a> = ();

    fn slots(_key: (), _out: &mut Vec<Slot>) {}

    fn bind(_key: (), _values: &mut [Value]) {}
}

pub(super) fn unexpected(node: Node, what: &dyn core::fmt::Display) {
    panic!("nobody handles this at or from {node}: {what}");
}
