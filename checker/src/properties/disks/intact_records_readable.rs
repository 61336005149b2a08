//! Consumers get each committed record of which a running replica has an intact copy.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::fact::Stored;
use models::replication::Reader;
use models::terms::ids::{BrokerId, Listed, Partition};
use sim_core::Failure;

use crate::properties::About;
use crate::properties::shared::{Quiet, ledger};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "intact-records-readable",
    claim: "Consumers get each committed record of which a running replica has an intact copy.",
    formula: "∀ (o, r) ∈ Damaged: (∃ b: up(b) ∧ log(b)[o] = r) ∨ C.leader ∉ damaged_by(r) ⇝ C.leader serves r at o",
    assumptions: "Kafka does not guarantee it, because a leader validates nothing that it sends, and nothing deposes it; checked \
                  when the cluster is quiescent and has a serving leader; it also covers a damaged batch that was copied to the \
                  remote store",
    source: "rules 1 to 3 of docs/disks.md; LogSegment.read",
    korean: "실행 중인 복제본에 온전한 사본이 있는 커밋된 레코드는 컨슈머가 읽을 수 있다.",
};

/// Checks the final, quiescent world.
pub(in crate::properties) fn check(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    let ledger = ledger(world.get(models::state::slots::Slot::Ledger));
    for (partition, state) in quiet.partitions() {
        let Some(leader) = quiet.serving_leader(partition, state) else {
            continue;
        };
        for (stored, damaged_by) in ledger.damaged_records(partition) {
            if is_served(world, leader, partition, &stored) {
                continue;
            }
            let has_copy = |id: &BrokerId| quiet.is_up(*id) && has_local_copy(world, *id, partition, &stored);
            let intact: Vec<BrokerId> = state.replicas.iter().copied().filter(has_copy).collect();
            let although = match intact.is_empty() {
                false => format!("there is an intact copy on broker {}", Listed(&intact)),
                true if !damaged_by.contains(&leader) => {
                    format!("only the disk of broker {} has damaged it", Listed(&damaged_by))
                }
                true => continue,
            };
            let Stored { record, offset, .. } = stored;
            let reason = format!("leader {leader} cannot serve {record} at offset {offset}, although {although}");
            return Err(Failure::new(record.to_string(), reason));
        }
    }
    Ok(())
}

fn has_local_copy(world: &World<'_>, id: BrokerId, partition: Partition, stored: &Stored) -> bool {
    Reader::of(world, id, partition).is_some_and(|reader| {
        let is_local = stored.offset >= reader.log.start().max(reader.log.local_base());
        is_local
            && reader
                .log
                .at(stored.offset)
                .is_some_and(|(record, _)| record == stored.record)
    })
}

/// Whether a consumer that seeks to the record gets it, now or as soon as the high watermark has reached it again.
fn is_served(world: &World<'_>, leader: BrokerId, partition: Partition, stored: &Stored) -> bool {
    let Some(reader) = Reader::of(world, leader, partition) else {
        return false;
    };
    if stored.offset >= reader.log.high_watermark() {
        return has_local_copy(world, leader, partition, stored);
    }
    let visible = reader.fetch(None, stored.offset..stored.offset.plus(1));
    visible.is_ok_and(|visible| visible.records.contains(&(stored.offset, stored.record)))
}
