//! Decides the verdict of `sim audit`, and whether the user has accepted its losses.

use checker::properties::Harm;
use scenarios::diagnosis::answer::{Cause, Exit, Verdict};
use sim_advisor::survival::Reassignment;
use sim_formats::scenario::schema::FailOn;

use super::AuditReport;
use crate::expected;
use crate::process::interrupt;

const LOST: Verdict = Verdict::Harm(Harm::Lost);

impl AuditReport<'_> {
    /// Returns the verdict. Damage outranks a doubt, unless it is a loss that the user has accepted.
    pub(super) fn judge(&self) -> Verdict {
        if self.reassignment.as_ref().is_some_and(Reassignment::is_unworkable) {
            Verdict::NotSafe
        } else if self.has_outage() {
            Verdict::Outage
        } else if self.has_unaccepted_loss() {
            LOST
        } else if self.reason_for_doubt().is_some() {
            Verdict::Inconclusive
        } else if self.losses().next().is_some() {
            LOST
        } else {
            Verdict::Safe
        }
    }

    pub(super) fn exit(&self) -> Exit {
        let verdict = self.judge();
        if verdict == LOST && !self.has_unaccepted_loss() {
            return Exit::Expected;
        }
        verdict.exit()
    }

    /// Whether a partition has no leader or refuses writes, or the voters have no majority.
    pub(super) fn has_outage(&self) -> bool {
        let voters = self.single.control.voters.as_ref();
        !self.single.already.is_empty() || voters.is_some_and(|voters| !voters.survives(0))
    }

    /// Says why the trials are no evidence of safety.
    pub(super) fn reason_for_doubt(&self) -> Option<&str> {
        if interrupt::is_requested() {
            Some("the audit was interrupted")
        } else if self.single.names.is_empty() {
            Some("no failure was tried")
        } else if let Some(reason) = &self.not_modelled {
            Some(reason)
        } else if !self.layout.unread.is_empty() {
            Some("a part of the input was not read")
        } else if self.survival.has_untried_disks() {
            Some("one failure can take the disks of a majority of the voters")
        } else {
            self.doubt
        }
    }

    /// Returns the causes of the losses by one broker or rack, and of those during the reassignment.
    fn losses(&self) -> impl Iterator<Item = Option<&Cause>> {
        let of_moves = self.reassignment.iter().flat_map(Reassignment::losses);
        let of_moves = of_moves.map(|loss| Some(&loss.cause));
        self.survival.single_losses().chain(of_moves)
    }

    fn has_unaccepted_loss(&self) -> bool {
        let base = &self.layout.cluster.base;
        let threshold = expected::of_flags(base, self.args.fail_on, None).fail_on;
        self.losses()
            .any(|cause| cause.map_or(threshold == FailOn::Any, |cause| cause.fails(threshold)))
    }
}
