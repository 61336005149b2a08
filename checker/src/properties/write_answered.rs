//! With a serving leader and enough in-sync replicas, every produce request gets a response.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::state::client::{Client, Work};
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, ClientId, Partition, RecordId};
use models::terms::{Acks, BatchTimer, Timer};
use sim_core::Failure;

use super::About;
use super::certain_timeouts::after_lag_timeouts;
use super::shared::Quiet;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "write-answered",
    claim: "With a serving leader and enough in-sync replicas, every produce request gets a response.",
    formula: "b produces r ∧ □(∃ Live leader ∧ (acks ≠ -1 ∨ (|C.isr| ≥ minIsr ∧ C.isr ⊆ Live))) ⇝ r is answered, or given up",
    assumptions: "checked when the cluster is quiescent: the faults have ended, every message has arrived, and every \
                  timer that costs no fault has fired, the lag timers included; no link is cut, no process is paused, no disk is stalled",
    source: "KIP-91 (delivery.timeout.ms)",
    korean: "일하는 리더가 있고 동기화 복제본(ISR)이 충분하면, 프로듀서의 쓰기는 결국 응답을 받는다.",
};

/// Checks the final, quiescent world.
pub(super) fn check(world: &World<'_>) -> Result<(), Failure> {
    after_lag_timeouts(world, check_state)
}

fn check_state(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    for id in world.config().client_ids() {
        let mut batches = in_hand(world, id).into_iter();
        if let Some((record, partition, _)) =
            batches.find(|(_, partition, acks)| must_be_answered(&quiet, *partition, *acks))
        {
            let name = &world.config().clients[usize::from(id.0)].name;
            let reason = format!(
                "client {name} still waits for the response to {record}, though {partition} has a leader and enough replicas"
            );
            return Err(Failure::new(record.to_string(), reason));
        }
    }
    Ok(())
}

/// Returns the batches without a result. A producer that still retries has none, because its delivery timeout would end them.
fn in_hand(world: &World<'_>, id: ClientId) -> Vec<(RecordId, Partition, Acks)> {
    let Value::Client(Client { work, timers, .. }) = world.get(Slot::Client(id)) else {
        return Vec::new();
    };
    let is_delivery = |timer: &Timer| matches!(timer, Timer::Batch(BatchTimer::Delivery, _) | Timer::MetadataAge);
    match work {
        Work::Producer { sending: Some(own), .. } => vec![(own.records[0], own.partition, own.acks)],
        Work::Sender(own) if own.metadata.asked.is_none() && timers.ready().iter().all(is_delivery) => {
            let acks = world.config().senders[&id].settings.acks;
            own.batches()
                .map(|batch| (batch.first(), batch.partition, acks))
                .collect()
        }
        Work::Producer { .. } | Work::Sender(_) | Work::Consumer(_) | Work::Relay(_) | Work::Application(_) => {
            Vec::new()
        }
    }
}

fn must_be_answered(quiet: &Quiet<'_, '_>, partition: Partition, acks: Acks) -> bool {
    let (config, cluster) = (quiet.world().config(), quiet.cluster());
    let Some(state) = cluster.partition(partition) else {
        return false;
    };
    let asked = cluster
        .topic(config.placed(partition).topic)
        .map_or(1, |settings| usize::from(settings.min_isr));
    let enough = asked.min(state.replicas.len());
    // While a topic is being deleted, only the leader's lag timer removes a dead broker from the ISR. It costs a fault.
    let is_live = |id: &BrokerId| cluster.is_live(*id);
    let in_sync = acks != Acks::All || (state.isr.len() >= enough && state.isr.iter().all(is_live));
    in_sync && quiet.serving_leader(partition, state).is_some()
}
