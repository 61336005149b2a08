//! Converts the partitions when ELR is turned on or off. No release does this: it is the fix for `docs/findings/elr-level.md`.

use crate::Context;
use crate::control::kraft::{Batch, ControllerSide};
use crate::metadata::{PartitionChange, PartitionState};
use crate::terms::Brokers;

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

    /// Without ELR, nothing keeps the members of an ELR complete, and only members of the ISR can be elected.
    pub(super) fn dissolve_elrs(&mut self, cx: &mut Context<'_>, batch: &mut Batch) {
        self.convert_partitions(cx, batch, |state| {
            let best_replicas = match state.elr.is_empty() {
                true => &state.last_known_elr,
                false => &state.elr,
            };
            PartitionChange {
                // Only one, because the others would stay in the ISR of the next leader although they are fenced.
                isr: state
                    .isr
                    .is_empty()
                    .then(|| best_replicas.iter().copied().take(1).collect()),
                elr: (!state.elr.is_empty()).then(Brokers::new),
                last_known_elr: (!state.last_known_elr.is_empty()).then(Brokers::new),
                ..PartitionChange::default()
            }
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
