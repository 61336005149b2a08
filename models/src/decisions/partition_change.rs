//! Builds a partition change: the new ISR and ELR, the resulting election, and the fields of the record. Kafka: `PartitionChangeBuilder`;
//! KIP-966.

use crate::metadata::{Assignment, PartitionChange, PartitionState, Recovery};
use crate::rules::Rules;
use crate::terms::{BrokerId, Brokers, Election, UncleanElection};

pub use crate::terms::Choice;

#[deprecated(note = "renamed to `PartitionChangeBuilder`")]
#[allow(missing_docs)]
pub type Change<'a> = PartitionChangeBuilder<'a>;

/// Input for a partition change: the current state, and the targets.
pub struct PartitionChangeBuilder<'a> {
    /// Current state of the partition.
    pub state: &'a PartitionState,
    /// Rules of the controller.
    pub features: Rules<'a>,
    /// Returns true if a broker can become leader.
    pub acceptable: &'a dyn Fn(BrokerId) -> bool,
    /// New ISR.
    pub target_isr: Brokers,
    /// New assignment.
    pub assignment: Assignment,
    /// Brokers that are no longer eligible because of an unclean shutdown.
    pub unclean_shutdown: &'a [BrokerId],
    /// Type of the election.
    pub election: Election,
    /// Effective `min.insync.replicas`.
    pub min_isr: usize,
    /// New recovery state, if one was requested.
    pub recovery: Option<Recovery>,
}

/// Returns the election type for changes without an explicit election request.
pub fn default_election(unclean: UncleanElection) -> Election {
    match unclean {
        UncleanElection::Allowed => Election::Unclean,
        UncleanElection::Refused => Election::Online,
    }
}

impl PartitionChangeBuilder<'_> {
    /// Returns the change for the record, and how the leader was chosen.
    pub fn build(mut self) -> (PartitionChange, Choice) {
        self.complete_reassignment();
        let mut change = PartitionChange::default();
        let mut isr = self.target_isr.clone();
        let mut elr = self.target_elr();
        let (leader, choice) = self.elect(&isr, &elr);
        if leader != self.state.leader {
            change.leader = Some(leader);
            match (leader, choice) {
                (Some(leader), Choice::Unclean | Choice::LastKnown) => {
                    isr = [leader].into_iter().collect();
                    elr.clear();
                    change.recovery = Some(Recovery::Recovering);
                }
                (Some(leader), Choice::Clean) if isr.is_empty() => {
                    isr.push(leader);
                    elr.retain(|id| *id != leader);
                    // Kafka fills the ELR before it elects, which is safe as long as a lower minimum clears the ELR.
                    let commits_alone = !elr.is_empty() && self.min_isr <= 1;
                    if commits_alone && self.features.elr_cleared_by_election().is_on() {
                        elr.clear();
                    }
                }
                (Some(_) | None, _) => {}
            }
        }
        let dropped = self
            .state
            .replicas
            .iter()
            .any(|id| !self.assignment.replicas.contains(id));
        if change.leader.is_none() && dropped {
            change.leader = Some(self.state.leader);
        }
        let shrank = self.state.isr.iter().any(|id| !isr.contains(id));
        if change.leader.is_none() && shrank && !self.features.shrink_keeps_epoch().is_on() {
            change.leader = Some(self.state.leader);
        }
        // Kafka: `maybeUpdateRecordElr`. The members are dropped even if the ISR is empty and none of them was elected.
        if !elr.is_empty() && !self.features.elr().is_on() {
            elr.clear();
        }
        if elr != self.state.elr {
            change.elr = Some(elr);
        }
        if isr != self.state.isr && (!isr.is_empty() || self.features.elr().is_on()) {
            change.isr = Some(isr);
        }
        change.last_known_elr = self.last_known(&change);
        if change.recovery.is_none() {
            change.recovery = self.recovery.filter(|recovery| *recovery != self.state.recovery);
        }
        let changed = |now: &Brokers, before: &Brokers| (now != before).then(|| now.clone());
        change.replicas = changed(&self.assignment.replicas, &self.state.replicas);
        change.adding = changed(&self.assignment.adding, &self.state.adding);
        change.removing = changed(&self.assignment.removing, &self.state.removing);
        (change, choice)
    }

    /// Completes the reassignment if the new ISR allows it. Removed replicas leave the replica list and the ISR in the same change.
    fn complete_reassignment(&mut self) {
        if !self.assignment.is_moving() {
            return;
        }
        let rule = self.features.reassignment_completion();
        if let Some((replicas, isr)) = self.assignment.completed(rule, &self.target_isr) {
            self.target_isr = isr;
            self.assignment = Assignment {
                replicas,
                adding: Brokers::new(),
                removing: Brokers::new(),
            };
        }
    }

    fn target_elr(&self) -> Brokers {
        let mut elr = Brokers::new();
        if !self.features.elr().is_on() {
            // Members from the time before the feature was turned off can still win this election.
            return self.state.elr.clone();
        }
        let enough = self.target_isr.len() >= self.min_isr;
        if enough && !self.features.elr_cleared().is_on() {
            elr.extend(self.state.elr.iter().copied());
            elr.retain(|id| !self.unclean_shutdown.contains(id));
            elr.retain(|id| !self.target_isr.contains(id));
        } else if !enough {
            elr.extend(self.state.elr.iter().chain(&self.state.isr).copied());
            elr.retain(|id| !self.target_isr.contains(id) && !self.unclean_shutdown.contains(id));
            elr.sort_unstable();
            elr.dedup();
        }
        // Kafka: `maybePopulateTargetElr` does not check whether ELR members are still replicas.
        if self.features.elr_assigned().is_on() {
            elr.retain(|id| self.assignment.replicas.contains(id));
        }
        elr
    }

    fn elect(&self, isr: &[BrokerId], elr: &[BrokerId]) -> (Option<BrokerId>, Choice) {
        let valid =
            |id: &BrokerId| (self.acceptable)(*id) && (isr.contains(id) || (isr.is_empty() && elr.contains(id)));
        let replicas = &self.assignment.replicas;
        let preferred = replicas
            .first()
            .filter(|id| self.election == Election::Preferred && valid(id));
        let current = self.state.leader.as_ref().filter(|id| valid(id));
        let clean = preferred.or(current).or_else(|| replicas.iter().find(|id| valid(id)));
        if let Some(leader) = clean {
            return (Some(*leader), Choice::Clean);
        }
        let anybody = || replicas.iter().copied().find(|id| (self.acceptable)(*id));
        if let Some(leader) = self.last_known_leader(isr, elr) {
            return (Some(leader), Choice::LastKnown);
        }
        match anybody().filter(|_| self.election == Election::Unclean) {
            Some(leader) => (Some(leader), Choice::Unclean),
            None => (None, Choice::Clean),
        }
    }

    fn last_known_leader(&self, isr: &[BrokerId], elr: &[BrokerId]) -> Option<BrokerId> {
        let [last] = self.state.last_known_elr[..] else {
            return None;
        };
        let nobody_else = self.features.elr().is_on() && isr.is_empty() && elr.is_empty();
        let acceptable = (self.acceptable)(last) || !self.features.last_known_acceptable().is_on();
        (nobody_else && acceptable).then_some(last)
    }

    /// Kafka: `maybeUpdateLastKnownLeader`.
    ///
    /// Differs from Kafka: if a partition has no previous leader, the controller stores no last known leader for it.
    /// Kafka stores -1.
    fn last_known(&self, change: &PartitionChange) -> Option<Brokers> {
        if !self.features.elr().is_on() {
            return None;
        }
        let emptied = change.isr.as_ref().is_some_and(|isr| isr.is_empty());
        let known = &self.state.last_known_elr;
        if self.features.last_known_at_loss().is_on() {
            return match change.leader? {
                None => self
                    .state
                    .leader
                    .filter(|_| known.is_empty())
                    .map(|old| [old].into_iter().collect()),
                Some(_) => (!known.is_empty()).then(Brokers::new),
            };
        }
        match (emptied, self.state.leader) {
            (true, Some(leader)) if known[..] != [leader] => Some([leader].into_iter().collect()),
            (true, _) => None,
            (false, _) => {
                let leads = change.leader.unwrap_or(self.state.leader).is_some();
                (leads && !known.is_empty()).then(Brokers::new)
            }
        }
    }
}

/// Returns the ISR without `member`, in the same order.
pub fn without(isr: &[BrokerId], member: BrokerId) -> Brokers {
    isr.iter().copied().filter(|id| *id != member).collect()
}
