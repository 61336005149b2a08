//! The features of the controller's state of a partition, and of its logs.

use std::cmp::Ordering;

use models::fact::Stored;
use models::state::ledger::Ledger;
use models::terms::ids::BrokerId;

use super::{Subject, View, records_for};
use crate::action::Action;
use crate::cluster::{Ending, Race, Replica};

impl View<'_> {
    pub(super) fn of_controller(&mut self) {
        let state = self.state;
        let min_isr = usize::from(self.cluster.settings[&self.partition].min_isr);
        let sizes = [&state.isr, &state.elr].map(|list| list.len().min(2));
        let is_moving = !state.adding.is_empty() || !state.removing.is_empty();
        let are_enough = (state.isr.len() >= min_isr, state.isr.len() + state.elr.len() >= min_isr);
        let relation = (state.leader.is_some(), sizes, is_moving, are_enough, state.recovery);
        let dangers = [!are_enough.0 && !state.elr.is_empty(), state.leader.is_none()];
        self.add_risk(Subject::Controller, ("partition", relation), &dangers, None);

        let is_preferred = state.leader == state.replicas.first().copied();
        let changes = (state.adding.is_empty(), state.removing.is_empty());
        let outsiders = state.replicas.len().saturating_sub(state.isr.len()).min(2);
        let relation = (is_preferred, changes, state.replicas.len().min(4), outsiders);
        let has_no_spare = state.replicas.len() <= min_isr;
        self.add_risk(
            Subject::Controller,
            ("assignment", relation),
            &[is_moving || has_no_spare],
            None,
        );
    }

    /// Describes together the replicas that can be elected, because a loss needs the failure of each complete one.
    pub(super) fn of_copies(&mut self, ledger: &Ledger) {
        let state = self.state;
        let is_last_leader = |id: &BrokerId| state.leader == Some(*id) || state.last_known_elr.contains(id);
        let candidates = state
            .replicas
            .iter()
            .filter(|id| self.is_electable(**id) || is_last_leader(id));
        let describe = |id: &BrokerId| {
            let broker = self.cluster.broker(*id);
            let has_crashed = ledger.is_lossy(*id) || !broker.is_up() && broker.ending != Some(Ending::Exited);
            let process = (broker.is_active(), broker.is_up(), has_crashed);
            (self.is_complete(*id), self.standing(*id), is_last_leader(id), process)
        };
        let mut copies: Vec<_> = candidates.map(describe).collect();
        copies.sort_unstable();
        let complete = || copies.iter().filter(|(is_complete, ..)| *is_complete);
        let dangers = [
            complete().count() < copies.len(),
            complete().count() == 1,
            complete().all(|(.., (is_active, is_up, _))| !(*is_active && *is_up)),
        ];
        self.add_risk(Subject::Controller, ("copies", &copies), &dangers, None);
    }

    pub(super) fn of_replica(&mut self, id: BrokerId, is_lossy: bool) {
        let (broker, is_complete) = (self.cluster.broker(id), self.is_complete(id));
        let is_chosen = self.state.leader == Some(id) || self.state.last_known_elr.contains(&id);
        let standing = (self.standing(id), is_chosen, self.state.replicas.contains(&id));
        let process = (
            broker.is_active(),
            broker.is_up(),
            broker.ending == Some(Ending::Exited),
        );
        let dangers = [self.is_electable(id) && (is_lossy || !broker.is_up()), !is_complete];
        let relation = ("replica", standing, is_complete, is_lossy, process);
        self.add_risk(
            Subject::Controller,
            relation,
            &dangers,
            (!broker.is_up()).then_some(Action::Start(id)),
        );

        let Some(replica) = self.cluster.replica(id, self.partition) else {
            return;
        };
        self.of_log(id, replica);
        if let Some(Race::Stalled { broker, method, .. }) = &self.cluster.race
            && *broker == id
        {
            let role = (replica.leadership.is_some(), self.epochs_behind(replica) > 0);
            let relation = (method, role, replica.high_watermark < replica.end);
            self.add_risk(Subject::Race, relation, &[], None);
        }
    }

    fn of_log(&mut self, id: BrokerId, replica: &Replica) {
        let Some(leader) = self.state.leader else { return };
        let records = self.cluster.records(id, self.partition);
        let theirs = self.cluster.records(leader, self.partition);
        let (length, differs) = compare(records, theirs);
        let ending = (leader != id).then(|| records_for(id, leader));
        let dangers = [differs || length == Ordering::Greater];

        let knows_commits = self
            .last_committed
            .is_none_or(|last| replica.high_watermark > last.offset);
        let leader_start = self.cluster.replica(leader, self.partition).map(|own| own.start);
        let starts = (replica.start.0 > 0, Some(replica.end) < leader_start);
        let place = (leader == id, self.is_electable(id), self.epochs_behind(replica) == 0);
        let relation = ("offsets", place, length, differs, knows_commits, starts);
        self.add_risk(Subject::Log, relation, &dangers, ending.clone());

        let last_epoch = |records: &[Stored]| records.last().map(|last| last.epoch);
        let is_shared = theirs.iter().any(|stored| Some(stored.epoch) == last_epoch(records));
        let order = last_epoch(records).cmp(&last_epoch(theirs));
        let relation = ("epochs", length, differs, order, is_shared, replica.epochs.len().min(3));
        self.add_risk(Subject::Log, relation, &dangers, ending);
    }
}

/// Returns whether a log is shorter or longer than another, and whether the two differ at some offset.
fn compare(own: &[Stored], other: &[Stored]) -> (Ordering, bool) {
    let end = |records: &[Stored]| records.last().map(|last| last.offset);
    let differs = |stored: &Stored| {
        other
            .iter()
            .any(|theirs| theirs.offset == stored.offset && theirs != stored)
    };
    (end(own).cmp(&end(other)), own.iter().any(differs))
}
