//! Converts the partitions when ELR is turned on or off. No release does this: it is the fix for `docs/findings/elr-level.md`.

use crate::Context;
use crate::control::kraft::{Batch, ControllerSide};
use crate::metadata::{PartitionChange, PartitionState};
use crate::terms::ids::Brokers;

impl ControllerSide<'_> {
    /// With ELR, an unclean restart removes even the last member of an ISR. So this member has to be remembered as the last leader.
    pub(super) fn adopt_offline_partitions(&mut self, cx: &mut Context<'_>, batch: &mut Batch) {
        self.convert_partitions(cx, batch, |state| PartitionChange {
            last_known_elr: state
                .leader
                .is_none()
                .then(|| state.isr.iter().copied().take(1).collect()),
            ..PartitionChange::default()
        });
    }

    /// Whether ELR has to stay on, because it alone records which replica of some partition may lead next.
    pub(super) fn needs_elr(&self, cx: &Context<'_>) -> bool {
        let mut partitions = self.controller.cluster.partitions();
        partitions.any(|(_, state)| state.isr.is_empty()) && self.rules(cx).elr_dissolved().is_on()
    }

    /// Without ELR, nothing keeps the members of an ELR complete.
    pub(super) fn dissolve_elrs(&mut self, cx: &mut Context<'_>, batch: &mut Batch) {
        self.convert_partitions(cx, batch, |state| PartitionChange {
            elr: (!state.elr.is_empty()).then(Brokers::new),
            ..PartitionChange::default()
        });
    }

    fn convert_partitions(
        &mut self,
        cx: &mut Context<'_>,
        batch: &mut Batch,
        convert: impl Fn(&PartitionState) -> PartitionChange,
    ) {
        for partition in cx.config().all_partitions() {
            let change = self.controller.cluster.partition(partition).map(&convert);
            if let Some(change) = change.filter(|change| !change.is_empty()) {
                self.write_change(cx, batch, partition, change);
            }
        }
    }
}
