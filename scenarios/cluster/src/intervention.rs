//! A learner's order to hold, release or drop the messages on one connection, at an exact time.

use models::World;
use models::state::slots::Slot;
use models::terms::ids::Node;
use models::terms::{Event, Lane};
use serde::{Deserialize, Serialize};

/// An order about a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Intervention {
    /// The virtual time since the beginning of the run.
    pub at_us: u64,
    pub kind: InterventionKind,
    /// The sender, the receiver and the lane.
    pub connection: (Node, Node, Lane),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum InterventionKind {
    /// Cuts the link in the direction of the message. TCP keeps the message, and everything behind it.
    Hold,
    /// Heals that link.
    Release,
    /// Breaks the connection, because TCP loses no single message.
    Drop,
}

impl Intervention {
    /// Returns the event of the model, if the cluster has this connection.
    pub(crate) fn event(&self, world: &World<'_>) -> Option<Event> {
        let (from, to, lane) = self.connection;
        world.has(Slot::Queue(from, to, lane)).then_some(match self.kind {
            InterventionKind::Hold => Event::CutOneWay(from, to),
            InterventionKind::Release => Event::Heal(from.min(to), from.max(to)),
            InterventionKind::Drop => Event::Reset(from, to, lane),
        })
    }
}
