//! A controlled shutdown ends.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::state::slots::{Slot, Value};
use sim_core::Failure;

use super::About;
use super::shared::Quiet;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "shutdown-ends",
    claim: "A controlled shutdown ends.",
    formula: "□(stopping(b) ⇝ ¬up(b))",
    assumptions: "checked when the cluster is quiescent: the faults have ended, every message has arrived, and every \
                  timer that costs no fault has fired; no link is cut, no process is paused, no disk is stalled",
    source: "KIP-631, KAFKA-14292; BrokerHeartbeatManager.calculateNextBrokerState, KafkaServer.controlledShutdown",
    korean: "정상 종료를 시작한 브로커는 결국 종료된다.",
};

/// Checks the final, quiescent world.
pub(super) fn check(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    // Without a controller, a broker with ZooKeeper ends when its attempts have timed out. A search has no such timeout.
    if world.config().has_zookeeper()
        && matches!(world.get(Slot::ZooKeeper), Value::ZooKeeper(tree) if tree.controller.is_none())
    {
        return Ok(());
    }
    match world.config().broker_ids().find(|id| quiet.is_stopping(*id)) {
        Some(id) => {
            let reason = format!("broker {id} is still running after it was asked to stop");
            Err(Failure::new(format!("broker {id}"), reason))
        }
        None => Ok(()),
    }
}
