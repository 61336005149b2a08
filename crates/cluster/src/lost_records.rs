//! The acknowledged records that consumers cannot read.

use std::collections::{BTreeMap, BTreeSet};

use checker::losses::{Acknowledged, Missing};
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
    losses(config, missing, |record| context.record_value(record), copies)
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
