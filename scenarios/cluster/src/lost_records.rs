//! The acknowledged records that consumers cannot read.

use std::collections::{BTreeMap, BTreeSet};

use checker::losses::{Acknowledged, Fate, Missing, Reason};
use checker::properties::shared::ledger;
use models::state::ledger::Excuse;
use models::state::slots::Slot;
use models::terms::ids::{Partition, RecordId};

use crate::context::{Context, Core};
use crate::external::is_internal;
use crate::losses::{Loss, losses};

/// Returns the acknowledged records that consumers cannot read in this state. Leaves out the records of coordinators, and
/// those of transactions without an acknowledged commit.
pub(crate) fn lost_records(context: &dyn Context<'_>) -> Vec<Loss> {
    let Some(acknowledged) = context.observer().acknowledged() else {
        return Vec::new();
    };
    let config = context.world().config();
    let is_expected = |record| context.records().marked(record).is_none() || context.core().ledger.is_committed(record);
    let mut missing: Vec<Missing> = acknowledged.missing(context.world());
    missing.retain(|one| !is_internal(&config.topic_of(one.partition).name) && is_expected(one.record));
    let partitions: BTreeSet<Partition> = missing.iter().map(|one| one.partition).collect();
    for partition in partitions {
        let replaced = replaced(context.core(), acknowledged, partition);
        missing.retain(|one| one.partition != partition || !replaced.contains(&one.record));
    }
    let copies = |one: &Missing| acknowledged.copies(context.world(), one);
    let premises: BTreeMap<Fate, Excuse> = missing.iter().filter_map(|one| premise(context, one)).collect();
    let mut losses = losses(config, missing, |record| context.record_value(record), copies);
    for loss in &mut losses {
        let fate = loss.cause.clone().map(|reason| Fate::Gone {
            reason,
            promised: loss.promised,
        });
        if let Some(excuse) = fate.and_then(|fate| premises.get(&fate)) {
            loss.reason += &format!(" ({excuse})");
        }
    }
    losses
}

/// Returns the premise under which Kafka accepts that disks have lost a record. Other reasons state their premise themselves.
fn premise(context: &dyn Context<'_>, one: &Missing) -> Option<(Fate, Excuse)> {
    let is_of_disks = matches!(
        one.fate,
        Fate::Gone {
            reason: Reason::Disks { .. },
            promised: false
        }
    );
    let excuse = ledger(context.world().get(Slot::Ledger)).excuse(one.partition, one.offset, one.record);
    Some((one.fate.clone(), excuse.filter(|_| is_of_disks)?))
}

/// Returns the acknowledged records that a compaction may remove, because their key has a newer one.
fn replaced(core: &Core<'_>, acknowledged: &Acknowledged, partition: Partition) -> BTreeSet<RecordId> {
    let mut newest = BTreeMap::new();
    let mut replaced = BTreeSet::new();
    if core.settings.log_settings_of(core.world(), partition).compacts {
        for record in acknowledged.records(partition) {
            let older = core.records.key(record).and_then(|key| newest.insert(key, record));
            replaced.extend(older);
        }
    }
    replaced
}
