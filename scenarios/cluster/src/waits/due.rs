//! What the waits see of an action that is due.

use models::Kafka;
use models::terms::Batch;
use sim_core::{Span, Timed};

use crate::peers::Peers;

/// The interval at which a wait is checked that another node can end early.
pub(super) const CHECK_AGAIN: Span = Span::from_ms(50);

/// The state before an action that is due.
#[derive(Clone, Copy)]
pub(crate) struct Due<'a, 'c> {
    pub(crate) timed: &'a Timed<'c, Kafka>,
    pub(crate) peers: &'a Peers,
    pub(crate) batch_bytes: &'a dyn Fn(&Batch) -> u64,
}
