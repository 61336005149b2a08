//! Determines the current condition of a partition, and how near it is to a loss.

use models::metadata::{Assignment, PartitionState};
use models::rules::defects::MOVED_ELR;
use models::terms::UncleanElection;
use models::terms::ids::{BrokerId, Brokers};
use sim_core::words::plural;

use super::lost::defect_name;
use super::verdict::Verdict;
use super::words::brokers;
use crate::fact::Basis;
use crate::history::{Change, EmptyLogCause, PartitionEntry, Reason, Stop};
use crate::judge::{self, brokers_where};
use crate::offsets::{Comparison, Logs, is_set_aside, kept_log};
use crate::stored_log::Damage;

/// A problem that a partition has now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Condition {
    /// A replica without the records would be elected as if it had them.
    EligibleButIncomplete(BrokerId, Option<EmptyLogCause>),
    /// A replica that a reassignment adds is in the ELR, and no file shows how it got there or what its log has.
    EligibleButAdded(BrokerId),
    /// No replica is eligible, so only an unclean election gives a leader.
    NoneEligible,
    /// There is no leader until these brokers are back.
    Offline(Brokers),
    /// There is no leader, and no file shows the eligible replicas. These brokers are not known to run.
    EligibilityUnknown(Brokers),
    /// The leader has ended, and no controller has elected another one.
    LeaderDown(BrokerId),
    /// The leader has a damaged batch at this offset.
    Damaged(BrokerId, u64),
    /// A replica in sync lacks this offset below its end, which another one has.
    Hole(BrokerId, u64),
    /// The reassignment cannot complete.
    Endless,
    /// The reassignment waits for these brokers, which are down.
    Waiting(Brokers),
    UnderMinIsr,
    /// These replicas are not in sync.
    Behind(Brokers),
}

impl Condition {
    pub(crate) fn verdict(&self) -> Verdict {
        match self {
            Self::EligibleButIncomplete(..) | Self::EligibleButAdded(_) | Self::Hole(..) => Verdict::AtRisk,
            Self::Damaged(..) | Self::NoneEligible | Self::Endless | Self::Waiting(_) => Verdict::Stuck,
            Self::Offline(_) | Self::EligibilityUnknown(_) | Self::LeaderDown(_) => Verdict::Offline,
            Self::UnderMinIsr | Self::Behind(_) => Verdict::Degraded,
        }
    }
}

/// A partition whose state at the end of the files is known. Only this type gives advice, so an earlier state cannot.
pub(crate) struct PartitionHealth<'h> {
    pub entry: PartitionEntry<'h>,
    pub state: &'h PartitionState,
    pub basis: Basis,
    pub logs: Logs<'h>,
    /// The comparison of the segments of all replicas, or the replicas whose segments are missing.
    pub comparison: Result<Comparison, Brokers>,
}

impl<'h> PartitionHealth<'h> {
    pub fn of(entry: PartitionEntry<'h>) -> Option<Self> {
        let (basis, state) = (entry.state_now().basis(), entry.state_now().known()?);
        let logs = Logs::of(entry);
        Some(Self {
            entry,
            basis,
            state,
            comparison: logs.compare(&state.replicas),
            logs,
        })
    }

    /// Returns the problems, the worst first.
    pub(crate) fn conditions(&self) -> Vec<Condition> {
        let state = self.state;
        let incomplete = self.eligible().into_iter().filter(|id| self.is_incomplete(*id));
        let mut all: Vec<Condition> = incomplete
            .map(|id| Condition::EligibleButIncomplete(id, self.entry.partition.lack(id)))
            .collect();
        let has_no_past = self.entry.partition.steps.len() == 1;
        if has_no_past && self.comparison.is_err() && MOVED_ELR.is_unfixed(&self.entry.history.rules()) {
            let added = state.elr.iter().filter(|id| state.adding.contains(id));
            all.extend(added.map(|id| Condition::EligibleButAdded(*id)));
        }
        let Some(leader) = state.leader else {
            all.push(self.without_leader());
            return all;
        };
        // A controller that works takes the leadership from a broker before its shutdown.
        if self.entry.history.is_down(leader) && !self.entry.partition.is_in_table {
            all.push(Condition::LeaderDown(leader));
            return all;
        }
        if self.entry.seems_served() {
            let holes = state
                .isr
                .iter()
                .filter_map(|id| Some(Condition::Hole(*id, self.hole(*id)?)));
            match self.logs.served_damage(leader) {
                Some(at) => all.push(Condition::Damaged(leader, at)),
                None => all.extend(holes),
            }
        }
        let waited_for = self.down(&state.adding);
        // Only newer releases leave a reassignment stuck, so the guess of an older one from a table must not hide that.
        let release = &self.entry.history.release;
        let of_newest = release.known().is_none().then(|| release.rules_of(release.preset()));
        let mut possible = of_newest.into_iter().chain([release.rules()]);
        if possible.any(|rules| judge::never_completes(state, &rules.features)) {
            all.push(Condition::Endless);
        } else if !waited_for.is_empty() {
            all.push(Condition::Waiting(waited_for));
        }
        let behind = self.behind();
        if state.isr.len() < self.entry.min_isr() {
            all.push(Condition::UnderMinIsr);
        } else if !behind.is_empty() {
            all.push(Condition::Behind(behind));
        }
        all
    }

    fn without_leader(&self) -> Condition {
        let (state, eligible) = (self.state, self.eligible());
        // Logs do not show an ELR that was cleared. All replicas run then, and none of them is elected.
        let is_passed_over = self.basis == Basis::Bounded && state.replicas.iter().all(|id| self.is_back(*id));
        if is_passed_over || eligible.is_empty() && self.is_eligibility_seen() {
            return Condition::NoneEligible;
        }
        if eligible.is_empty() {
            let may_be_down = |id: &BrokerId| self.entry.history.is_up(*id) != Some(true);
            return Condition::EligibilityUnknown(brokers_where(&state.replicas, may_be_down));
        }
        Condition::Offline(self.to_start())
    }

    /// Whether a file shows all replicas that the controller may elect. A cluster with an ELR leaves no ISR without a leader.
    pub(crate) fn is_eligibility_seen(&self) -> bool {
        let seen = self.entry.partition.steps.last().map(|step| step.seen);
        let has_isr = self.state.leader.is_some() || !self.state.isr.is_empty();
        seen.is_some_and(|seen| seen.isr && (has_isr || seen.elr && self.basis == Basis::Seen))
    }

    /// Whether the segments of all replicas, and a clean stop, show that an eligible replica has all committed records.
    pub(crate) fn has_all_records(&self, id: BrokerId) -> bool {
        let lacks_nothing = self.comparison.as_ref().is_ok_and(|logs| logs.lacks(id).is_empty());
        lacks_nothing
            && self.complete().contains(&id)
            && self.has_stopped_cleanly(id)
            && self.logs.first_damage(id).is_none()
    }

    /// Whether a replica has a hole or a damaged batch. A follower fetches only behind its end, so it would keep that.
    pub(crate) fn has_lasting_damage(&self, id: BrokerId) -> bool {
        kept_log(self.entry, id).is_some_and(|log| !log.flaws.is_empty()) || self.hole(id).is_some()
    }

    /// Returns the first offset that a replica lacks below its end, and that another one has.
    fn hole(&self, id: BrokerId) -> Option<u64> {
        let log = kept_log(self.entry, id)?;
        let is_hole = |offset: &u64| *offset < log.end && !log.runs.iter().any(|run| run.offsets.contains(offset));
        let lacks = self.comparison.as_ref().ok()?.lacks(id);
        lacks.iter().map(|range| range.start).find(is_hole)
    }

    /// Returns another replica whose checkpoint is ahead of that of the last leader, with both high watermarks.
    ///
    /// A leader that stops cleanly writes its last high watermark, and its followers learn theirs from it.
    pub(crate) fn higher_checkpoint(&self, id: BrokerId) -> Option<((BrokerId, u64), u64)> {
        let replicas = &self.entry.partition.replicas;
        let own = replicas.get(&id)?.checkpoint?;
        let all = replicas
            .iter()
            .filter_map(|(other, replica)| Some((*other, replica.checkpoint?)));
        let highest = all.max_by_key(|(_, checkpoint)| *checkpoint)?;
        (highest.1 > own && self.has_stopped_cleanly(id) && self.logs.last_leader() == Some(id))
            .then_some((highest, own))
    }

    /// Describes what is wrong with the segments of a replica.
    fn damage(&self, id: BrokerId) -> Option<String> {
        let end = self.logs.end(id).map_or(0, |end| end.offset);
        let lacks = self.comparison.as_ref().map_or(&[][..], |logs| logs.lacks(id));
        Some(match self.logs.first_damage(id) {
            _ if is_set_aside(self.entry, id) => {
                "its folder has no partition.metadata, so it would begin with an empty log".to_owned()
            }
            // The write that a crash has interrupted was not acknowledged.
            Some(_) if self.comparison.is_ok() && lacks.is_empty() => return None,
            Some((offset, Damage::Checksum)) => format!("its batch at offset {offset} has a wrong checksum"),
            Some((offset, Damage::Unreadable | Damage::Header)) => {
                format!("its segment cannot be read from offset {offset} on")
            }
            Some((offset, Damage::Misplaced)) => {
                format!("its batch at offset {offset} has a wrong offset or leader epoch")
            }
            None => format!(
                "its segment with offset {} is missing",
                lacks.iter().find(|range| range.end < end)?.start
            ),
        })
    }

    fn has_stopped_cleanly(&self, id: BrokerId) -> bool {
        self.entry.history.current_stop(id) == Some(Stop::Clean)
    }

    /// Returns the brokers that the controller may elect without an unclean election, now or when they are back.
    ///
    /// If no file shows them, the rules leave at least the last leader.
    pub(crate) fn eligible(&self) -> Brokers {
        let state = self.state;
        if state.leader.is_none() && !self.is_eligibility_seen() {
            return self.logs.last_leader().into_iter().collect();
        }
        let all: Brokers = state.isr.iter().chain(&state.elr).copied().collect();
        if all.is_empty() {
            state.last_known_elr.clone()
        } else {
            all
        }
    }

    /// Whether a broker has started since the last change of the partition.
    fn is_back(&self, id: BrokerId) -> bool {
        let last = self.entry.history.changes(id).last();
        last.zip(self.entry.partition.steps.last())
            .is_some_and(|((time, change), step)| *change == Change::Up && *time > step.time)
    }

    /// Whether an eligible replica lacks committed records. A leader that runs has its log by definition.
    pub(crate) fn is_incomplete(&self, id: BrokerId) -> bool {
        let history = self.entry.history;
        // Without a controller, the ISR stays as it was when the brokers ended.
        let is_at_rest = history.control.unanswered().is_some() && history.is_down_or_unknown(id);
        let is_damaged = || self.logs.has_shrunk(id) || self.damage(id).is_some();
        let has_shrunk = (self.state.leader.is_none() || is_at_rest) && is_damaged();
        (self.entry.partition.lack(id).is_some() || has_shrunk) && (self.state.leader != Some(id) || is_at_rest)
    }

    /// Returns the eligible replicas that have all committed records.
    pub(crate) fn complete(&self) -> Brokers {
        let is_complete = |id: &BrokerId| !self.is_incomplete(*id) && self.state.replicas.contains(id);
        brokers_where(&self.eligible(), is_complete)
    }

    /// Returns the replicas outside the ISR, without those that a reassignment is adding.
    pub(crate) fn behind(&self) -> Brokers {
        let origin = Assignment::of(self.state).origin();
        origin.into_iter().filter(|id| !self.state.isr.contains(id)).collect()
    }

    /// Returns the brokers among these that are down, or have lost the directory of the replica.
    pub(crate) fn down(&self, among: &[BrokerId]) -> Brokers {
        let is_down =
            |id: &BrokerId| self.entry.history.is_up(*id) == Some(false) || self.entry.has_failed_directory(*id);
        brokers_where(among, is_down)
    }

    /// Returns the brokers that give the partition a leader. After a crash a broker leaves the ELR, and can lead only as the
    /// last known leader, when the ELR is empty.
    fn to_start(&self) -> Brokers {
        let (state, complete) = (self.state, self.complete());
        let stop = |id: &BrokerId| self.entry.history.brokers.get(id).and_then(|broker| broker.last_stop());
        let sound = brokers_where(&complete, |id| !matches!(stop(id), Some((_, Stop::Crash))));
        if !self.is_eligibility_seen() {
            return complete;
        }
        if state.elr.is_empty() || sound.iter().any(|id| matches!(stop(id), Some((_, Stop::Clean)))) {
            return if state.elr.is_empty() { complete } else { sound };
        }
        let last = self
            .down(&state.last_known_elr)
            .into_iter()
            .filter(|id| !complete.contains(id) && !self.is_incomplete(*id));
        complete.iter().copied().chain(last).collect()
    }

    pub(crate) fn running_complete_count(&self) -> usize {
        let complete = self.complete();
        complete.iter().filter(|id| self.entry.is_acceptable(**id)).count()
    }

    /// Returns the fewest brokers that have to stop, or to lose their disks, before committed records can be lost.
    pub(crate) fn faults_to_loss(&self) -> usize {
        let (state, complete) = (self.state, self.complete());
        let is_unsafe_candidate = |id: &BrokerId| {
            if self.eligible().contains(id) {
                !complete.contains(id)
            } else {
                self.entry.unclean() == UncleanElection::Allowed
            }
        };
        if state.replicas.iter().any(is_unsafe_candidate) {
            return self.running_complete_count();
        }
        // The only way out is an unclean election.
        complete.len().max(1)
    }

    /// Returns the part of a sentence that follows the name of the partition.
    pub(crate) fn sentence(&self, condition: &Condition) -> String {
        let (state, history) = (self.state, self.entry.history);
        let since = || {
            let steps = &self.entry.partition.steps;
            let step = self.entry.partition.after_last_led(steps.len());
            let step = step.filter(|step| step.reason != Reason::First && step.seen.change);
            step.map_or(String::new(), |step| {
                format!(" since {}", step.time.seen_from(history.end()))
            })
        };
        match condition {
            Condition::EligibleButIncomplete(id, _) if !state.replicas.contains(id) => format!(
                "can lose records: broker {id} is no replica any more but still eligible as leader, and would be elected with an empty log if it is added again"
            ),
            Condition::EligibleButIncomplete(id, lack) => {
                let damage = self.damage(*id);
                let why = match lack {
                    Some(EmptyLogCause::Removed) if self.entry.partition.findings.is_empty() => {
                        "a reassignment is adding it, probably with an empty log"
                    }
                    Some(EmptyLogCause::Removed) => "a reassignment has deleted its log",
                    Some(EmptyLogCause::NewDisk) if self.entry.has_empty_disk(*id) => "it has a new, empty disk",
                    Some(EmptyLogCause::NewDisk) => "it has another disk than before",
                    None => damage.as_deref().unwrap_or("its log has shrunk"),
                };
                format!("can lose records: broker {id} is eligible as leader although {why}")
            }
            Condition::EligibleButAdded(id) => format!(
                "{}may be at risk: broker {id} is eligible as leader while a reassignment adds it. Either it had joined the ISR and has the records, or {} has left it eligible with an empty log",
                if state.leader.is_none() {
                    "has no leader, and "
                } else {
                    ""
                },
                defect_name(MOVED_ELR.name)
            ),
            Condition::NoneEligible => format!(
                "has no leader{} and will not get one by itself: no replica is eligible",
                since()
            ),
            Condition::Offline(_) => format!("has no leader{}: {}", since(), self.why_offline()),
            Condition::EligibilityUnknown(_) => format!(
                "has no leader{}, and the files do not show which replicas are eligible",
                since()
            ),
            Condition::LeaderDown(id) => {
                format!("has no leader that runs: broker {id} is down, and no election is in the files")
            }
            Condition::Damaged(id, at) => format!("stops its readers at offset {at}, a damaged batch on leader {id}"),
            Condition::Hole(id, at) => {
                format!("can lose records: broker {id} is in the ISR without offset {at}, which another replica has")
            }
            Condition::Endless => {
                let both = brokers_where(&state.adding, |id| state.removing.contains(id));
                format!(
                    "has a reassignment that can never complete: it both adds and removes {}",
                    brokers(&both)
                )
            }
            Condition::Waiting(down) => format!("has a reassignment that waits for {}", self.absent(down)),
            Condition::UnderMinIsr => format!(
                "refuses writes with acks=all: the ISR has only {}, and min.insync.replicas is {}",
                brokers(&state.isr),
                self.entry.min_isr()
            ),
            Condition::Behind(behind) if self.is_served() => format!("works, but without {}", self.absent(behind)),
            Condition::Behind(behind) => format!("has an ISR without {}", self.absent(behind)),
        }
    }

    /// Whether the files show that the leader is alive. A controller fences a leader that is not.
    fn is_served(&self) -> bool {
        self.basis == Basis::Seen && self.entry.history.control.unanswered().is_none()
    }

    fn why_offline(&self) -> String {
        let eligible = self.eligible();
        if !self.is_eligibility_seen() {
            return format!("{} has led it last, and has not been elected again", brokers(&eligible));
        }
        let verb = |one, several| plural(eligible.len(), one, several);
        let has = if eligible.iter().all(|id| self.has_all_records(*id)) {
            "all committed records"
        } else {
            "the right to lead"
        };
        let is = match eligible.iter().all(|id| self.entry.has_failed_directory(*id)) {
            true => format!("{} failed", verb("its log directory has", "their log directories have")),
            false if eligible.iter().all(|id| self.entry.history.is_seen_up(*id)) => {
                "the controller has not elected it yet".to_owned()
            }
            false if eligible.iter().all(|id| self.entry.history.is_cut_off(*id)) => {
                format!("{} fenced", verb("it is", "they are"))
            }
            false => format!("{} down", verb("it is", "they are")),
        };
        format!("only {} {} {has}, and {is}", brokers(&eligible), verb("has", "have"))
    }

    /// Names brokers that are not in sync, with the reason.
    fn absent(&self, absent: &[BrokerId]) -> String {
        let is = plural(absent.len(), "is", "are");
        match self.down(absent) {
            _ if absent.iter().all(|id| self.entry.history.has_failed(*id)) => {
                format!("{}, which {is} down", brokers(absent))
            }
            _ if absent.iter().all(|id| self.entry.history.is_cut_off(*id)) => {
                format!("{}, which {is} fenced", brokers(absent))
            }
            _ if absent.iter().all(|id| self.entry.has_failed_directory(*id)) => {
                format!("{}, whose log directory has failed", brokers(absent))
            }
            down if down.len() == absent.len() => format!("{}, which {is} down", brokers(absent)),
            _ => format!("{}, which {is} not in sync", brokers(absent)),
        }
    }
}
