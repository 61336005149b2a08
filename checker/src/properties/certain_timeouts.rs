//! Lets the timeouts fire that are certain to fire, before a liveness property judges a quiescent state.
//!
//! A search charges a lag timeout to the fault budget, because a follower is usually just about to fetch. In a quiescent state none is,
//! so the timeout is no fault but the cluster's own way to recover. The timeouts of a producer are not among these: they would end
//! every write that hangs, and so hide it. Nor is that of a follower outside the ISR, for which no write should wait (KAFKA-15021).

use models::config::TimeModel;
use models::state::replica::Role;
use models::state::slots::{Slot, Value};
use models::terms::Timer;
use models::terms::ids::Node;
use models::{Kafka, World};
use sim_core::{Action, Failure, Offer, Offers, Scratch};

use crate::quiescence::{Alone, Ending, Order, is_at_rest, let_alone};

/// A leader whose proposals are refused could time out without end.
const TIMEOUTS_MAX: usize = 16;

/// Applies a check to the state in which a quiescent cluster rests after its lag timeouts, and to any other state as it is.
pub(super) fn after_lag_timeouts(
    world: &World<'_>,
    check: fn(&World<'_>) -> Result<(), Failure>,
) -> Result<(), Failure> {
    if world.config().pace == TimeModel::Clock || lag_timeout(world).is_none() || !is_at_rest(world) {
        return check(world);
    }
    let (mut later, mut scratch) = (world.clone(), Scratch::default());
    for _ in 0..TIMEOUTS_MAX {
        let Some(offer) = lag_timeout(&later) else { break };
        later.apply_default(&offer, &mut scratch);
        if let_alone(&mut later, &mut scratch, Order::Canonical, |_, _, _| Alone::GoesOn) != Ending::Rest {
            return check(world);
        }
    }
    let Err(mut failure) = check(&later) else { return Ok(()) };
    // The trace ends before the timeouts, so its last state is the better example if it fails, too.
    check(world)?;
    failure.reason += ", after the leader's lag timeout";
    Err(failure)
}

/// Returns the first lag timeout of a member of an ISR, as an action that costs no fault.
fn lag_timeout(world: &World<'_>) -> Option<Offer<Kafka>> {
    world.slots().iter().zip(world.values()).find_map(|pair| {
        let (Slot::Replica(leader, _), Value::Replica(replica)) = pair else {
            return None;
        };
        let Role::Leader(leading) = &replica.role else {
            return None;
        };
        let is_of_member = |timer: &&Timer| matches!(timer, Timer::Lag(_, follower) if leading.isr.contains(follower));
        let timer = replica.timers.ready().iter().find(is_of_member)?;
        let action = Action::Fire(Node::Broker(*leader), *timer);
        let mut offer = Offers::find(world.config(), *pair.0, pair.1, &action)?;
        offer.spends = None;
        Some(offer)
    })
}
