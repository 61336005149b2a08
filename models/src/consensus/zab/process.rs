//! Lifecycle of a server's process: start from disk, end, disk replacement.

use sim_core::Fate;

use super::member::{Log, Role};
use super::{Context, Fact, Side};
use crate::consensus::net::End;
use crate::terms::choices::TRANSACTIONS_LOST;

/// Starts the process, which then looks for a leader.
pub fn on_start(at: Side<'_>) {
    assert!(!at.member.is_up(), "only a process that does not run can start");
    at.member.role = Role::looking();
}

/// Ends the process. A power loss keeps all flushed data, and possibly some unflushed data.
pub fn on_end(mut at: Side<'_>, cx: &mut Context<'_>, end: End) {
    at.leave(cx, Role::Down);
    if end == End::Power {
        let lost = cx.choose(TRANSACTIONS_LOST, at.log.at_risk() as u32 + 1);
        at.log.lose(lost as usize);
        if lost > 0 {
            cx.announce(Fact::LostTail);
        }
        if at.member.is_at_risk() {
            let fate = match cx.choose("accepted epoch lost", 2) {
                0 => Fate::Kept,
                _ => Fate::Lost,
            };
            at.member.lose_power(fate);
        }
    }
    at.log.close();
}

/// Replaces the disk with an empty one.
pub fn on_wipe(at: Side<'_>, cx: &mut Context<'_>) {
    assert!(!at.member.is_up(), "the disk of a process that runs is not replaced");
    at.member.wipe();
    *at.log = Log::default();
    cx.announce(Fact::LostTail);
}
