//! The rules of a release that decide what a condition means.

use models::rules::defects::{MIN_ISR, MOVED_ELR, REPLACED_TARGET};
use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Scenario;

/// The rules of a release that decide what a condition means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Release {
    /// Whether `min.insync.replicas` is capped at the number of replicas (KIP-966, `Partition.effectiveMinIsr`).
    pub is_min_isr_capped: bool,
    /// Whether the controller keeps eligible leader replicas (KIP-966).
    pub has_elr: bool,
    /// Whether setting `min.insync.replicas` permanently leaves partitions without a leader (`docs/findings/min-isr.md`).
    pub loses_elr_with_min_isr: bool,
    /// Whether a replica that a reassignment removes stays in the ELR (`docs/findings/moved-elr.md`).
    pub keeps_removed_in_elr: bool,
    /// Whether a reassignment that is rolled back early never completes (`docs/findings/replaced-target.md`).
    pub sticks_after_rollback: bool,
}

impl Release {
    /// Returns the rules of this preset, with the switches and the feature levels of the scenario.
    ///
    /// # Errors
    /// If the preset or a switch is unknown.
    pub fn of(base: &Scenario) -> Result<Self, Refusal> {
        let rules = base.rules_in_force()?;
        Ok(Self {
            is_min_isr_capped: rules.features.effective_min_isr.is_on(),
            has_elr: rules.has_elr(),
            loses_elr_with_min_isr: MIN_ISR.is_unfixed(&rules),
            keeps_removed_in_elr: MOVED_ELR.is_unfixed(&rules),
            sticks_after_rollback: REPLACED_TARGET.is_unfixed(&rules),
        })
    }

    /// Returns the number of in-sync replicas that a write with `acks=all` needs.
    pub fn required(self, min_isr: usize, replicas: usize) -> usize {
        if self.is_min_isr_capped {
            min_isr.min(replicas).max(1)
        } else {
            min_isr.max(1)
        }
    }
}
