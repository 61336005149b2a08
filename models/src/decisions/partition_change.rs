//! Builds a partition change: the new ISR and ELR, the resulting election, and the fields of the record. Kafka: `PartitionChangeBuilder`;
//! KIP-966.

use crate::metadata::{Assignment, PartitionChange, PartitionState, Recovery};
use crate::rules::{RecoveryStrategy, Rules};
use crate::terms::ids::{BrokerId, Brokers};
use crate::terms::{Choice, Election, UncleanElection};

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
    /// Returns the change for the record, and how the leader was chosen. A field of the change is `None` if its value stays.
    pub fn build(mut self) -> (PartitionChange, Choice) {
        // The order is Kafka's. A completed reassignment can remove the leader, and the election needs the new ELR.
        self.complete_reassignment_if_needed();
        let mut change = PartitionChange::default();
        let mut isr = self.target_isr.clone();
        let mut elr = self.target_elr();
        let choice = self.try_election(&mut change, &mut isr, &mut elr);
        // A record that names a leader raises the leader epoch, even if that leader is the current one.
        if change.leader.is_none() && self.needs_leader_epoch_bump(&isr) {
            change.leader = Some(self.state.leader);
        }
        // Kafka: `maybeUpdateRecordElr`. The members are dropped even if the ISR is empty and none of them was elected.
        if !elr.is_empty() && !self.features.elr().is_on() {
            elr.clear();
        }
        if elr != self.state.elr {
            change.elr = Some(elr);
        }
        // Without ELR, the last member stays in the ISR, because nothing else records which replica may be elected.
        if isr != self.state.isr && (!isr.is_empty() || self.features.elr().is_on()) {
            change.isr = Some(isr);
        }
        change.last_known_elr = if self.tracks_last_known_elr() {
            self.last_known_elr_update(&change)
        } else {
            self.last_known_leader_update(&change)
        };
        // Differs from Kafka: if one change has an unclean election and also a leader's report that it has recovered,
        // the partition is `RECOVERING` afterwards. In Kafka, the report wins. In `PartitionChangeBuilder.build`, this
        // affects only the recovery state, and not the leader or the ISR.
        if change.recovery.is_none() {
            change.recovery = self.recovery.filter(|recovery| *recovery != self.state.recovery);
        }
        // Kafka: `setAssignmentChanges`.
        let if_changed = |target: &Brokers, current: &Brokers| (target != current).then(|| target.clone());
        change.replicas = if_changed(&self.assignment.replicas, &self.state.replicas);
        change.adding = if_changed(&self.assignment.adding, &self.state.adding);
        change.removing = if_changed(&self.assignment.removing, &self.state.removing);
        (change, choice)
    }

    /// Completes the reassignment if the new ISR allows it. Removed replicas leave the replica list and the ISR in the same
    /// change. Kafka: `completeReassignmentIfNeeded`.
    fn complete_reassignment_if_needed(&mut self) {
        if !self.assignment.is_moving() {
            return;
        }
        let rule = self.features.reassignment_completion();
        if let Some((replicas, isr)) = self.assignment.completed(rule, &self.target_isr) {
            self.target_isr = isr;
            self.assignment = Assignment::settled(replicas);
        }
    }

    /// Returns the replicas outside the target ISR that still have all committed records. Kafka: `maybePopulateTargetElr`.
    ///
    /// Differs from Kafka: the ELR is in ascending order. Kafka's is in the order of a hash set, which is the same only
    /// for broker ids below 16. No election depends on that order. `PartitionChangeBuilder.electAnyLeader` tries the
    /// replicas in the order of the assignment.
    fn target_elr(&self) -> Brokers {
        if !self.features.elr().is_on() {
            // Members from the time before the feature was turned off can still win this election.
            return self.state.elr.clone();
        }
        let mut elr = Brokers::new();
        if self.target_isr.len() < self.min_isr {
            // The high watermark stands still below the minimum, so replicas that leave the ISR now miss no committed record.
            elr.extend(self.state.elr.iter().chain(&self.state.isr).copied());
            elr.sort_unstable();
            elr.dedup();
        } else if !self.features.elr_cleared().is_on() {
            // Kafka empties the ELR here, because the leader commits without its members again. The switch shows the
            // loss that this prevents.
            elr.extend(self.state.elr.iter().copied());
        }
        // After an unclean shutdown, a replica may have lost records that it had not flushed.
        elr.retain(|id| !self.target_isr.contains(id) && !self.unclean_shutdown.contains(id));
        // No release does this, so a replica that a reassignment has removed stays in the ELR (the finding `moved-elr`).
        if self.features.elr_assigned().is_on() {
            elr.retain(|id| self.assignment.replicas.contains(id));
        }
        elr
    }

    /// Elects a leader. If it is a new one, puts it into the change, and adjusts the ISR and the ELR. Kafka: `tryElection`.
    fn try_election(&self, change: &mut PartitionChange, isr: &mut Brokers, elr: &mut Brokers) -> Choice {
        let (leader, choice) = self.elect_leader(isr, elr);
        if leader == self.state.leader {
            return choice;
        }
        change.leader = Some(leader);
        let Some(leader) = leader else { return choice };
        match choice {
            // The leader may lack committed records, and its log is the truth from now on. No other replica is known
            // to match it, so none stays in the ISR or in the ELR.
            Choice::Unclean | Choice::LastKnown | Choice::BestLog => {
                *isr = [leader].into_iter().collect();
                elr.clear();
                change.recovery = Some(Recovery::Recovering);
            }
            // The leader comes from the ELR.
            Choice::Clean if isr.is_empty() => {
                assert!(elr.contains(&leader));
                isr.push(leader);
                elr.retain(|id| *id != leader);
                // Kafka fills the ELR before it elects, which is safe as long as a lower minimum clears the ELR.
                let commits_alone = !elr.is_empty() && self.min_isr <= 1;
                if commits_alone && self.features.elr_cleared_by_election().is_on() {
                    elr.clear();
                }
            }
            Choice::Clean => {}
        }
        assert!(isr.contains(&leader), "a new leader is in the ISR");
        choice
    }

    /// Kafka: `electPreferredLeader`, `electAnyLeader`.
    fn elect_leader(&self, isr: &[BrokerId], elr: &[BrokerId]) -> (Option<BrokerId>, Choice) {
        // The ELR counts only if the ISR is empty, not if its members are merely unacceptable. Kafka: `isValidNewLeader`.
        let is_valid =
            |id: &BrokerId| (self.acceptable)(*id) && (isr.contains(id) || (isr.is_empty() && elr.contains(id)));
        let replicas = &self.assignment.replicas;
        let preferred = replicas
            .first()
            .filter(|id| self.election == Election::Preferred && is_valid(id));
        // A valid leader stays, so that a change of the ISR does not move the leadership.
        let current = self.state.leader.as_ref().filter(|id| is_valid(id));
        // The order of the assignment decides, not that of the ISR. The controller does not know the lengths of the logs.
        let first_valid = || replicas.iter().find(|id| is_valid(id));
        if let Some(leader) = preferred.or(current).or_else(first_valid) {
            return (Some(*leader), Choice::Clean);
        }
        // Kafka treats this as an unclean election, but holds it even if `unclean.leader.election.enable` is false.
        if let Some(leader) = self.electable_last_known_leader(isr, elr) {
            return (Some(leader), Choice::LastKnown);
        }
        let first_acceptable = replicas.iter().copied().find(|id| (self.acceptable)(*id));
        match first_acceptable.filter(|_| self.election == Election::Unclean) {
            Some(leader) => (Some(leader), Choice::Unclean),
            // The partition is offline rather than lose committed records.
            None => (None, Choice::Clean),
        }
    }

    /// Returns the last leader if no replica is known to have all committed records. Kafka: `canElectLastKnownLeader`.
    fn electable_last_known_leader(&self, isr: &[BrokerId], elr: &[BrokerId]) -> Option<BrokerId> {
        // Despite its name, Kafka's `lastKnownElr` holds only the last leader.
        let [last_known_leader] = self.state.last_known_elr[..] else {
            return None;
        };
        // While the ELR has a member, the partition waits for it, even if it is fenced.
        let has_no_candidate = self.features.elr().is_on() && isr.is_empty() && elr.is_empty();
        // Before KAFKA-19522 this check has no effect, so a fenced broker is elected.
        let is_acceptable = (self.acceptable)(last_known_leader) || !self.features.last_known_acceptable().is_on();
        (has_no_candidate && is_acceptable && !self.tracks_last_known_elr()).then_some(last_known_leader)
    }

    /// Whether a change that keeps the leader must still raise the leader epoch.
    fn needs_leader_epoch_bump(&self, isr: &[BrokerId]) -> bool {
        // The new epoch fences the fetches of a removed replica. Kafka: `triggerLeaderEpochBumpForReplicaReassignmentIfNeeded`.
        let removes_replica = self
            .state
            .replicas
            .iter()
            .any(|id| !self.assignment.replicas.contains(id));
        // Before KAFKA-15021, a leader's high watermark waits for a removed member that was recently caught up, until a
        // new epoch resets that time. Kafka: `triggerLeaderEpochBumpForIsrShrinkIfNeeded`.
        //
        // Differs from Kafka: below `metadata.version` 3.6, the attempt to remove the last member of the ISR of a
        // partition without a leader raises the leader epoch, as up to Kafka 3.7. Kafka 3.9 keeps the epoch, because
        // the ISR stays. No broker leads in either epoch, and the next election raises it again, so only the numbers
        // differ.
        let shrinks_isr = self.state.isr.iter().any(|id| !isr.contains(id));
        removes_replica || (shrinks_isr && !self.features.shrink_keeps_epoch().is_on())
    }

    /// Whether `lastKnownElr` has the former members of the ELR, for an unclean recovery, instead of the last leader. Kafka:
    /// `useLastKnownLeaderInBalancedRecovery` is false.
    fn tracks_last_known_elr(&self) -> bool {
        let can_matter = self.target_isr.len() < self.min_isr || !self.state.last_known_elr.is_empty();
        can_matter && self.features.recovery_in_force() != RecoveryStrategy::Off
    }

    /// Returns the replicas that have stopped being eligible since the ISR fell below the minimum, if they change. No record was
    /// committed since, so each has them all unless its disk has lost some. Kafka: `maybePopulateTargetElr`.
    fn last_known_elr_update(&self, change: &PartitionChange) -> Option<Brokers> {
        let (before, next) = (self.state, change.merged(self.state));
        // `maybeUpdateRecordElr` clears the list at an unclean election, but the specification of KIP-966 keeps it.
        let is_recovered = before.leader.is_none() && self.recovery == Some(Recovery::Recovering);
        let is_cleared =
            next.isr.len() >= self.min_isr || (is_recovered && !self.features.unclean_recovery_members().is_on());
        let mut members = Brokers::new();
        if !is_cleared {
            members.extend(self.assignment.replicas.iter().copied());
            members
                .retain(|id| before.isr.contains(id) || before.elr.contains(id) || before.last_known_elr.contains(id));
            members.retain(|id| !next.isr.contains(id) && !next.elr.contains(id));
        }
        (members != before.last_known_elr).then_some(members)
    }

    /// Returns the new value of `lastKnownElr`, if it changes. Kafka: `maybeUpdateLastKnownLeader`.
    ///
    /// Differs from Kafka: if a partition has no previous leader, the controller stores no last known leader for it.
    /// Kafka stores -1. `PartitionChangeBuilder.canElectLastKnownLeader` then finds no acceptable broker. Before
    /// KAFKA-19522 it did not check that, so there this can hide an election of -1.
    fn last_known_leader_update(&self, change: &PartitionChange) -> Option<Brokers> {
        if !self.features.elr().is_on() {
            return None;
        }
        let stored = &self.state.last_known_elr;
        let previous_leader = || {
            self.state
                .leader
                .map(|leader| [leader].into_iter().collect::<Brokers>())
        };
        let cleared = || (!stored.is_empty()).then(Brokers::new);
        if self.features.last_known_at_loss().is_on() {
            return match change.leader? {
                // The partition loses its leader. A stored one stays until the next election.
                None => previous_leader().filter(|_| stored.is_empty()),
                Some(_) => cleared(),
            };
        }
        // Earlier releases store the leader when the ISR becomes empty.
        let empties_isr = change.isr.as_ref().is_some_and(|isr| isr.is_empty());
        if empties_isr {
            return previous_leader().filter(|leader| leader != stored);
        }
        let has_leader = change.leader.unwrap_or(self.state.leader).is_some();
        cleared().filter(|_| has_leader)
    }
}

/// Returns the ISR without `member`, in the same order.
pub fn without(isr: &[BrokerId], member: BrokerId) -> Brokers {
    isr.iter().copied().filter(|id| *id != member).collect()
}
