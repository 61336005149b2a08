//! Every record that was sent under acks=0 ends up in the log of a leader.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::config::{ClientKind, ProducerConfig};
use models::state::client::Work;
use models::state::slots::{Slot, Value};
use models::terms::Acks;
use models::terms::ids::{ClientId, Offset, RecordId};
use sim_core::Failure;

use super::About;
use super::shared::{Quiet, ledger, log, was_made_again};

pub(super) const ABOUT: About = About {
    name: "no-sent-loss",
    claim: "Every record that was sent under acks=0 ends up in the log of a leader.",
    formula: "r is sent under acks=0 ⇝ ∃ b: Live(b) ∧ r ∈ log(b)",
    assumptions: "Kafka does not guarantee it; checked only if it is named, when the cluster is quiescent, each partition of \
                  the topic has a leader, and none has deleted a record",
    source: "the setting acks",
    korean: "acks=0으로 보낸 레코드는 결국 리더의 로그에 남는다.",
};

/// Checks the final, quiescent world.
pub(super) fn check(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    let config = world.config();
    for (id, client) in config.client_ids().zip(&config.clients) {
        if let ClientKind::Producer(producer) = &client.kind
            && producer.acks == Acks::None
            && let Some(stored) = stored_records(&quiet, producer)
        {
            let mut sent = config
                .records_of(id)
                .take(sent_count(world, id, producer))
                .map(RecordId);
            if let Some(record) = sent.find(|record| !stored.contains(record)) {
                let reason = format!("{record} was sent with acks=0, but no leader has it");
                return Err(Failure::new(record.to_string(), reason));
            }
        }
    }
    Ok(())
}

/// Returns the records that the leaders of a producer's topic have. `None` if a missing record would prove nothing.
fn stored_records(quiet: &Quiet<'_, '_>, producer: &ProducerConfig) -> Option<Vec<RecordId>> {
    let world = quiet.world();
    let mut stored = Vec::new();
    for partition in world
        .config()
        .partitions_of(world.config().placed(producer.partition).topic)
    {
        let leader = quiet.serving_leader(partition, quiet.cluster().partition(partition)?)?;
        let log = log(world, leader, partition)?;
        let is_recreated = was_made_again(ledger(world.get(Slot::Ledger)).promises(partition));
        if is_recreated || log.start().max(log.local_base()) > Offset::ZERO {
            return None;
        }
        stored.extend(log.records(Offset::ZERO, log.end()).map(|(_, record, _)| record));
    }
    Some(stored)
}

/// Returns the number of records that have left a producer. It is 0 while the producer still holds one back.
fn sent_count(world: &World<'_>, id: ClientId, producer: &ProducerConfig) -> usize {
    let left = match world.get(Slot::Client(id)) {
        Value::Client(client) if client.is_idle() => match &client.work {
            Work::Producer { left, .. } => *left,
            Work::Sender(sender) => sender.left,
            Work::Consumer(_) | Work::Relay(_) | Work::Application(_) => return 0,
        },
        _ => return 0,
    };
    (producer.batches - left) as usize * usize::from(producer.batch_records)
}
