//! The text of an action in traces and journals.

use models::state::slots::{Slot, Value};
use models::{Kafka, World};
use sim_core::{Action, Broken};

/// Returns the text of an action, and of the message that it delivers.
pub fn what(world: &World<'_>, action: &Action<Kafka>) -> String {
    match arriving(world, action) {
        Some(message) => format!("{action}: {message}"),
        None => action.to_string(),
    }
}

fn arriving(world: &World<'_>, action: &Action<Kafka>) -> Option<String> {
    let queue = |slot: &Slot| match world.has(*slot).then(|| world.get(*slot)) {
        Some(Value::Queue(queue)) => Some(queue),
        _ => None,
    };
    match action {
        Action::Deliver(slot) if queue(slot)?.is_bounced() => Some("the connection is refused".to_owned()),
        Action::Deliver(slot) => Some(match queue(slot)?.head()? {
            Ok(msg) => msg.to_string(),
            Err(Broken) => "the connection is gone".to_owned(),
        }),
        Action::DeliverOverdue(slot) => queue(slot)?.overdue().map(ToString::to_string),
        Action::Fire(..) | Action::Command(..) | Action::Environment(_) => None,
    }
}
