//! Determines the ends of the logs of a partition, and the records that it has lost.
//!
//! A leader epoch that starts at an offset replaces all older records from that offset on. The evidence for such records is a
//! truncation, a disk that has shrunk, or a replica that still has them.

mod comparison;
mod replica;

use std::collections::BTreeMap;

use models::metadata::PartitionState;
use models::rules::defects::{MISSED_DEPOSITION, MOVED_DIRECTORY, MOVED_ELR};
use models::terms::ids::{BrokerId, Brokers};
use serde::Serialize;

use crate::history::{Change, ElectionRisk, EmptyLogCause, PartitionEntry, Step, Stop, doubted_epochs};
use crate::judge::brokers_where;
use crate::stored_log::Damage;
use crate::time::{MINUTE, Time};
use comparison::Validation;
pub(crate) use comparison::{Comparison, destroyed_batches, is_set_aside, kept_log, left_behind, missing_offsets};
pub(crate) use replica::LogEnd;
use replica::{DropCause, ReplicaHistory, Term};

/// The time after the change of a directory in which its copy may still be behind.
const MOVE_TIME: i64 = 2 * MINUTE;

/// The cause of a loss.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    /// `unclean.leader.election.enable` has allowed an unclean election.
    UncleanBySetting,
    /// An operator has ordered an unclean election.
    UncleanByCommand,
    /// An unclean election whose origin the files do not show.
    Unclean,
    /// The last eligible replica came back with an empty disk.
    EmptyDisk,
    /// The last eligible replica came back with a shorter log, as after a power loss.
    ShorterLog,
    /// The bug `moved-elr`.
    MovedElr,
    /// The bug `moved-directory`.
    MovedDirectory,
    /// The bug `missed-deposition`.
    MissedDeposition,
    /// A clean election: the records had not reached the new leader.
    CleanElection,
    /// The files do not show the election, or why the new leader lacked the records.
    Unknown,
}

impl Cause {
    /// Returns the name of the defect of Kafka, if it is one.
    pub(crate) fn defect(self) -> Option<&'static str> {
        match self {
            Self::MovedElr => Some(MOVED_ELR.name),
            Self::MovedDirectory => Some(MOVED_DIRECTORY.name),
            Self::MissedDeposition => Some(MISSED_DEPOSITION.name),
            Self::UncleanBySetting | Self::UncleanByCommand | Self::Unclean => None,
            Self::EmptyDisk | Self::ShorterLog | Self::CleanElection | Self::Unknown => None,
        }
    }
}

/// The kind of records that are gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Certainty {
    /// Records that were not committed. Only a producer with `acks=1` or `acks=0` has lost them.
    Uncommitted,
    /// The files do not show whether there were such records.
    Possible,
    /// The records existed, and are gone.
    Lost,
}

/// Records that one election has replaced.
#[derive(Clone, Debug)]
pub(crate) struct Loss {
    pub epoch: Option<u32>,
    /// The index of the step of the election.
    pub step: Option<usize>,
    pub leader: Option<BrokerId>,
    pub from: Option<u64>,
    pub to: LogEnd,
    pub cause: Cause,
    pub certainty: Certainty,
    /// The brokers that had some of the records, each with the end of its log.
    pub holders: BTreeMap<BrokerId, LogEnd>,
    /// The brokers that have dropped the records, with the times.
    pub cuts: BTreeMap<BrokerId, Time>,
    /// The leader that missed an election, and the time at which it went on.
    pub missed: Option<(BrokerId, Time)>,
    /// Whether the files do not rule out that the new leader had the records, and lost them with its power or its disk.
    pub may_be_of_disk: bool,
    committed: u64,
    disk: Option<DropCause>,
}

/// The logs of a partition.
pub(crate) struct Logs<'h> {
    entry: PartitionEntry<'h>,
    walks: BTreeMap<BrokerId, ReplicaHistory>,
    /// The start offset of each leader epoch.
    starts: BTreeMap<u32, u64>,
}

impl<'h> Logs<'h> {
    pub fn of(entry: PartitionEntry<'h>) -> Self {
        let replicas = entry.partition.replicas.iter();
        let walks: BTreeMap<_, _> = replicas
            .filter_map(|(id, replica)| Some((*id, ReplicaHistory::of(entry, *id, replica)?)))
            .collect();
        let mut starts = BTreeMap::new();
        // The first entry of a checkpoint moves when old records are deleted, so the log of the leader has priority.
        let cached = walks.values().flat_map(|walk| &walk.stored_starts);
        for (epoch, start) in walks.values().flat_map(|walk| &walk.starts).chain(cached) {
            let known: &mut u64 = starts.entry(*epoch).or_insert(*start);
            *known = (*known).min(*start);
        }
        Self { entry, walks, starts }
    }

    /// Returns the current end of the log of a replica, if a file bears on it.
    pub(crate) fn end(&self, id: BrokerId) -> Option<LogEnd> {
        if self.entry.has_empty_disk(id) && self.entry.history.is_up(id) != Some(true) {
            return Some(LogEnd::exact(0));
        }
        self.last_end(id)
    }

    /// Returns the end of a log in its last observation, also if its disk was replaced since.
    fn last_end(&self, id: BrokerId) -> Option<LogEnd> {
        let open = &self.walks.get(&id)?.open;
        // Records that a later leader has replaced do not count.
        let replaced = self
            .starts
            .iter()
            .filter(|(epoch, _)| open.epoch.is_some_and(|open_epoch| **epoch > open_epoch));
        let offset = replaced.map(|(_, start)| *start).fold(open.end, u64::min);
        (open.is_final || open.end > 0).then_some(LogEnd {
            offset,
            is_exact: open.is_final,
        })
    }

    /// Whether another leader may have replaced the end of a log, from an offset that the files do not show.
    pub(crate) fn may_be_replaced(&self, id: BrokerId) -> bool {
        let partition = self.entry.partition;
        let is_eligible = |state: &PartitionState| state.isr.contains(&id) || state.elr.contains(&id);
        let Some(walk) = self
            .walks
            .get(&id)
            .filter(|_| !partition.state().is_some_and(is_eligible))
        else {
            return false;
        };
        let Some(last) = walk.open.epoch else {
            // A former leader can have records that its successor has never fetched.
            let last_led = partition.steps.iter().rposition(|step| step.state.leader == Some(id));
            let has_leader = |step: &&Step| step.state.leader.is_some();
            let successor = last_led.and_then(|at| partition.steps[at + 1..].iter().find(has_leader));
            return self.starts.values().any(|start| (1..walk.open.end).contains(start))
                || successor.is_some_and(|step| !self.starts.contains_key(&step.epochs.leader));
        };
        let (earlier, later): (Vec<&Step>, Vec<&Step>) = (partition.steps.iter())
            .filter(|step| step.state.leader.is_some())
            .partition(|step| step.epochs.leader <= last);
        let followed = earlier.last().and_then(|step| step.state.leader);
        let mut others = later
            .iter()
            .filter(|step| ![followed, Some(id)].contains(&step.state.leader));
        others
            .next()
            .is_some_and(|step| !self.starts.contains_key(&step.epochs.leader))
    }

    /// Compares the logs of these replicas.
    ///
    /// # Errors
    /// Returns the replicas whose logs the files do not have, or the damaged ones if the choice depends on where a start cuts them,
    /// or if a dump hides what follows the damage, or which bytes a repair has to remove.
    pub(crate) fn compare(&self, replicas: &[BrokerId]) -> Result<Comparison, Brokers> {
        let comparison = self.compare_after(replicas, Validation::Full)?;
        let best_if_uncut = self.compare_after(replicas, Validation::Skipped)?.best();
        let is_readable = |id: &BrokerId| {
            let flaws = kept_log(self.entry, *id).unwrap_or_default().flaws;
            let stored = self.entry.partition.stored_log(*id);
            let mut segments = stored.iter().flat_map(|log| &log.segments);
            !segments.any(|(base, file)| file.has_unread_rest || file.size.is_none() && flaws.contains_key(base))
        };
        if replicas.iter().all(is_readable) && comparison.best().iter().all(|id| best_if_uncut.contains(id)) {
            return Ok(comparison);
        }
        Err(brokers_where(replicas, |id| self.first_damage(*id).is_some()))
    }

    fn compare_after(&self, replicas: &[BrokerId], validation: Validation) -> Result<Comparison, Brokers> {
        let is_current = |id: &&BrokerId| self.walks.get(id).is_none_or(|walk| !walk.has_outdated_copy);
        let read = replicas.iter().filter(is_current);
        let read: BTreeMap<_, _> = read
            .filter_map(|id| Some((*id, comparison::candidate(self.entry, *id, validation)?)))
            .collect();
        if read.len() == replicas.len() {
            Ok(Comparison::of(&read))
        } else {
            Err(replicas.iter().copied().filter(|id| !read.contains_key(id)).collect())
        }
    }

    /// Returns the offset of the first damaged batch of a replica.
    pub(crate) fn first_damage(&self, id: BrokerId) -> Option<(u64, Damage)> {
        kept_log(self.entry, id)?.first_damage
    }

    /// Returns the offset of a damaged batch that a replica keeps. The copy of a log in use can end inside a batch, which is none.
    pub(crate) fn served_damage(&self, id: BrokerId) -> Option<u64> {
        let log = kept_log(self.entry, id)?;
        let flaw = log.flaws.values().flatten().next()?;
        (flaw.offset < log.end || matches!(flaw.damage, Damage::Checksum | Damage::Header)).then_some(flaw.offset)
    }

    /// Returns the ends of all replicas.
    pub(crate) fn ends(&self) -> impl Iterator<Item = (BrokerId, LogEnd)> + '_ {
        self.walks.keys().filter_map(|id| Some((*id, self.end(*id)?)))
    }

    /// Returns the last leader, if no later election can be missing from the files.
    pub(crate) fn last_leader(&self) -> Option<BrokerId> {
        let (partition, state) = (self.entry.partition, self.entry.state_now().known()?);
        let at = partition.last_led(partition.steps.len());
        let is_last =
            |at: &usize| partition.steps[at + 1..].iter().all(|step| step.seen.change) || self.entry.has_all_roles();
        let leader = at.filter(is_last).and_then(|at| partition.steps[at].state.leader);
        leader.or_else(|| state.last_known_elr.first().copied())
    }

    /// Returns the end of all records of the partition, which is that of the log of the last leader before any damage.
    pub(crate) fn longest(&self) -> LogEnd {
        let before_damage = |id: &BrokerId| self.walks.get(id)?.end_before_deficit().or(self.last_end(*id));
        let ends = self.walks.iter().filter_map(|(id, walk)| {
            if self.may_be_replaced(*id) {
                before_damage(id).map(|end| end.offset.min(walk.open.committed))
            } else {
                before_damage(id).map(|end| end.offset)
            }
        });
        let offset = ends.chain(self.starts.values().next_back().copied()).max().unwrap_or(0);
        let of_leader = self.last_leader().as_ref().and_then(before_damage);
        let is_exact = of_leader.is_some_and(|end| end.is_exact && end.offset == offset);
        LogEnd { offset, is_exact }
    }

    /// Returns the first exact end of a replica at or after a time.
    pub(crate) fn end_after(&self, id: BrokerId, time: Time) -> Option<u64> {
        let walk = self.walks.get(&id)?;
        let later = walk.ends.iter().find(|(at, _)| *at >= time).map(|(_, end)| *end);
        let cut = walk
            .cuts
            .iter()
            .find(|cut| cut.way != DropCause::Truncation && cut.time >= time);
        later
            .max(cut.map(|cut| cut.before.end))
            .or(Some(walk.open.end).filter(|end| *end > 0))
    }

    /// Whether the disk of a replica has lost records that it has not fetched again.
    pub(crate) fn has_shrunk(&self, id: BrokerId) -> bool {
        self.walks.get(&id).is_some_and(ReplicaHistory::has_deficit) || self.is_outgrown(id)
    }

    /// Whether another replica has records that the log of an eligible replica must have had.
    fn is_outgrown(&self, id: BrokerId) -> bool {
        let partition = self.entry.partition;
        let is_on_disk = partition
            .replicas
            .get(&id)
            .is_some_and(|replica| replica.data_end.is_some());
        let Some(own) = self.end(id).filter(|end| end.is_exact && is_on_disk) else {
            return false;
        };
        let is_last_leader = self.last_leader() == Some(id);
        // A follower has only what its leader had, unless it has kept records of an earlier leader.
        let is_of_leader = |other: BrokerId| {
            let mut terms = partition.steps.iter().rev().filter(|step| step.state.leader.is_some());
            let first = terms.by_ref().take_while(|step| step.state.leader == Some(id)).last();
            let is_only_leader = first.is_some_and(|step| step.epochs.leader == 0);
            let start = first.and_then(|step| self.starts.get(&step.epochs.leader));
            is_only_leader || start.is_some_and(|start| *start > own.offset || self.walks[&other].open.epoch.is_some())
        };
        self.walks
            .iter()
            .filter(|(other, _)| **other != id)
            .any(|(other, walk)| {
                let end = self.last_end(*other).map_or(0, |end| end.offset);
                walk.open.committed.min(end) > own.offset || is_last_leader && end > own.offset && is_of_leader(*other)
            })
    }

    /// Returns the losses in the order of their elections.
    pub(crate) fn losses(&self) -> Vec<Loss> {
        let mut found: BTreeMap<(Option<u32>, u64), Loss> = BTreeMap::new();
        for (id, walk) in &self.walks {
            for cut in &walk.cuts {
                let epoch = self.election_of(cut.from, cut.epochs);
                let loss = found
                    .entry((epoch, cut.from))
                    .or_insert_with(|| self.loss(epoch, Some(cut.from)));
                // A log can grow unseen between its last observation and a crash.
                let is_fresh =
                    matches!(cut.way, DropCause::Truncation | DropCause::Swap) && cut.before.exact_at.is_some();
                loss.add(*id, &cut.before, is_fresh || cut.before.is_final);
                loss.cuts.entry(*id).or_insert(cut.time);
                if cut.way != DropCause::Truncation {
                    (loss.disk, loss.leader) = (Some(cut.way), Some(*id));
                }
            }
        }
        for (epoch, start) in &self.starts {
            for (id, term) in self
                .walks
                .keys()
                .filter_map(|id| Some((*id, self.replaced_term(*id, *epoch, *start)?)))
            {
                let loss = found
                    .entry((Some(*epoch), *start))
                    .or_insert_with(|| self.loss(Some(*epoch), Some(*start)));
                loss.add(id, &term, term.is_exact());
            }
        }
        let mut losses: Vec<Loss> = found.into_values().map(|loss| self.classified(loss)).collect();
        let doubted = doubted_epochs(&self.entry.partition.steps);
        let unproven = doubted.filter(|epoch| losses.iter().all(|loss| loss.epoch != Some(*epoch)));
        let possible: Vec<Loss> = unproven.filter_map(|epoch| self.possible(epoch)).collect();
        losses.extend(possible);
        // No line shows how many records followed the damaged batch at which a later leader has cut its log.
        for walk in self.walks.values() {
            for &(before, end) in &walk.recoveries {
                let mut starts = walk.starts.iter();
                if let Some((epoch, _)) = starts.find(|(epoch, start)| Some(*epoch) > before && *start == end)
                    && losses.iter().all(|loss| loss.from != Some(end))
                {
                    let mut loss = self.loss(Some(*epoch), Some(end));
                    (loss.cause, loss.certainty) = (Cause::ShorterLog, Certainty::Possible);
                    losses.push(loss);
                }
            }
        }
        losses.sort_by_key(|loss| loss.epoch);
        fold_repeats(losses)
    }

    fn doubt(&self, epoch: u32) -> Option<ElectionRisk> {
        let partition = self.entry.partition;
        partition.steps[partition.election(epoch)?].doubt
    }

    /// Returns the election that has replaced records from an offset on, among the epochs after one and up to another.
    fn election_of(&self, from: u64, (after, up_to): (Option<u32>, Option<u32>)) -> Option<u32> {
        let is_between = |epoch: &u32| Some(*epoch) > after && up_to.is_none_or(|last| *epoch <= last);
        let starting = self
            .starts
            .iter()
            .filter(|(_, start)| **start == from)
            .map(|(epoch, _)| *epoch);
        let doubted = doubted_epochs(&self.entry.partition.steps);
        let mut doubted =
            doubted.filter(|epoch| is_between(epoch) && self.starts.get(epoch).is_none_or(|start| *start == from));
        doubted.next().or_else(|| starting.filter(is_between).min()).or(up_to)
    }

    /// Returns the term in which a replica had records that a leader epoch replaces.
    fn replaced_term(&self, id: BrokerId, epoch: u32, start: u64) -> Option<Term> {
        let (walk, partition) = (&self.walks[&id], self.entry.partition);
        let spans = |term: &&Term| {
            term.epoch.is_some_and(|term_epoch| term_epoch < epoch) && term.until.is_none_or(|until| until >= epoch)
        };
        let mut term = *walk.terms.iter().chain([&walk.open]).find(spans)?;
        if let (None, Some(log)) = (term.until, partition.stored_log(id)) {
            // The election has also replaced the records behind a damaged batch.
            let runs = comparison::intact_runs(self.entry, log);
            term.end = runs.iter().map(|run| run.offsets.end).fold(term.end, u64::max);
        }
        let is_replaced_earlier = self
            .starts
            .iter()
            .any(|(other, earlier)| Some(*other) > term.epoch && *other < epoch && *earlier <= start);
        // A doubtful election in between may have replaced the records, if no file has its start.
        let is_unclear = |other: u32| Some(other) > term.epoch && other < epoch && !self.starts.contains_key(&other);
        let is_replaced_earlier = is_replaced_earlier || doubted_epochs(&partition.steps).any(is_unclear);
        // The files of a broker can lack a term, or end before it.
        let is_hidden = |step: &Step| {
            let is_later =
                Some(step.epochs.leader) > term.epoch && term.until.is_none_or(|until| step.epochs.leader < until);
            is_later && (step.state.leader == Some(id) || step.epochs.leader >= epoch && step.state.isr.contains(&id))
        };
        let has_server_log = self.entry.history.has_server_log(id);
        let is_proven = match term.until {
            Some(_) => self.doubt(epoch).is_some() || term.is_logged && !has_server_log,
            None => partition.replicas[&id].epochs.is_some() || self.entry.history.is_up(id) == Some(false),
        };
        let is_kept = term.end <= start || term.leads_next || is_replaced_earlier;
        (!is_kept && is_proven && !partition.steps.iter().any(is_hidden)).then_some(term)
    }

    fn loss(&self, epoch: Option<u32>, from: Option<u64>) -> Loss {
        let partition = self.entry.partition;
        let step = epoch.and_then(|epoch| partition.election(epoch));
        let has_led = |walk: &ReplicaHistory| walk.starts.iter().any(|(led, _)| Some(*led) == epoch);
        let logged = || self.walks.iter().find(|(_, walk)| has_led(walk)).map(|(id, _)| *id);
        Loss {
            epoch,
            step,
            leader: step.and_then(|at| partition.steps[at].state.leader).or_else(logged),
            from,
            to: LogEnd::default(),
            cause: Cause::Unknown,
            certainty: Certainty::Lost,
            holders: BTreeMap::new(),
            cuts: BTreeMap::new(),
            missed: None,
            may_be_of_disk: false,
            committed: 0,
            disk: None,
        }
    }

    /// Returns the leader before an election, with its last term before it.
    fn previous(&self, loss: &Loss) -> Option<(BrokerId, Option<&Term>)> {
        let partition = self.entry.partition;
        let (election, at) = (loss.step?, partition.last_led(loss.step?)?);
        let is_next = partition.steps[at + 1..=election].iter().all(|step| step.seen.change);
        let id = partition.steps[at]
            .state
            .leader
            .filter(|_| is_next || self.entry.has_all_roles())?;
        let mut terms = self
            .walks
            .get(&id)
            .into_iter()
            .flat_map(|walk| walk.terms.iter().chain([&walk.open]));
        Some((
            id,
            terms.rfind(|term| term.epoch < loss.epoch && term.until.is_none_or(|until| Some(until) >= loss.epoch)),
        ))
    }

    fn classified(&self, mut loss: Loss) -> Loss {
        let from = loss.from.unwrap_or(0);
        // Only the previous leader has all records.
        let previous = self.previous(&loss).map(|(id, _)| id);
        let previous = previous.or(loss.leader.filter(|_| loss.disk == Some(DropCause::Swap)));
        loss.to.is_exact &= previous.is_some_and(|id| loss.holders.get(&id) == Some(&loss.to));
        let missed = self
            .walks
            .iter()
            .flat_map(|(id, walk)| walk.missed.iter().map(move |missed| (*id, missed)));
        let mut missed = missed.filter(|(_, missed)| {
            Some(missed.role.epoch) < loss.epoch && (missed.role.committed..missed.role.end).contains(&from)
        });
        // The leader counts a follower only if that had the records before another leader made it drop them.
        let had_them = |id: BrokerId, epoch: u32| {
            let mut others = self.walks.iter().filter(|(other, _)| **other != id);
            others.any(|(_, walk)| {
                walk.terms
                    .iter()
                    .any(|term| term.until < Some(epoch) && term.end > from)
            })
        };
        loss.missed = missed
            .find(|(id, missed)| had_them(*id, missed.role.epoch))
            .map(|(id, missed)| (id, missed.time));
        loss.may_be_of_disk = self.may_have_restarted(&loss);
        loss.cause = match (loss.disk, loss.epoch.and_then(|epoch| self.doubt(epoch))) {
            (Some(DropCause::Swap), _) => Cause::MovedDirectory,
            (Some(DropCause::EmptyDisk), _) => Cause::EmptyDisk,
            (Some(DropCause::ShorterLog), None | Some(ElectionRisk::Restarted)) => Cause::ShorterLog,
            (_, Some(doubt)) => self.cause(doubt, &loss),
            (_, None) if loss.may_be_of_disk && (loss.missed.is_some() || loss.committed > from) => Cause::Unknown,
            (_, None) if loss.may_be_of_disk && self.has_crashed_in_sync(&loss) => Cause::Unknown,
            (_, None) if loss.missed.is_some() => Cause::MissedDeposition,
            (_, None) if self.is_seen_clean(&loss) || self.is_covered(loss.epoch) => Cause::CleanElection,
            (_, None) => Cause::Unknown,
        };
        // The new leader may have had later records on the disk that it has lost.
        loss.to.is_exact &= !(loss.cause == Cause::Unknown && loss.may_be_of_disk);
        loss.certainty = match loss.cause {
            Cause::CleanElection if loss.committed <= from => Certainty::Uncommitted,
            Cause::Unknown if loss.committed <= from => Certainty::Possible,
            _ => Certainty::Lost,
        };
        loss
    }

    /// Whether the new leader may have restarted since the records were written. A power loss or an empty disk then explains the loss.
    fn may_have_restarted(&self, loss: &Loss) -> bool {
        let (history, partition) = (self.entry.history, self.entry.partition);
        let Some(id) = loss.leader else { return true };
        let earlier = self
            .starts
            .iter()
            .filter(|(epoch, start)| Some(**epoch) < loss.epoch && Some(**start) <= loss.from);
        let written_in = earlier.map(|(epoch, _)| *epoch).next_back().unwrap_or(0);
        let restarts = self.walks.get(&id).map_or(&[][..], |walk| &walk.restarts_after);
        let is_logged = restarts
            .iter()
            .any(|epoch| *epoch >= written_in && Some(*epoch) < loss.epoch);
        let time_of = |step: Option<usize>| step.map(|at| partition.steps[at].time);
        let (written, elected) = (time_of(partition.election(written_in)), time_of(loss.step));
        let mut changes = history.changes(id).iter();
        let has_registered = changes.any(|(time, change)| {
            matches!(change, Change::Registered | Change::NewDisk)
                && Some(*time) > written
                && elected.is_none_or(|at| *time <= at)
        });
        let would_be_seen = history.log.is_whole || history.has_server_log(id) || history.has_state_changes(id);
        is_logged || has_registered || !would_be_seen
    }

    /// Whether the new leader has stayed in the ISR through a crash. Its election is then clean, whatever its disk has lost.
    fn has_crashed_in_sync(&self, loss: &Loss) -> bool {
        let Some((id, at)) = loss.leader.zip(loss.step) else {
            return false;
        };
        let steps = &self.entry.partition.steps[..=at];
        let in_sync = steps.iter().rev().take_while(|step| step.state.isr.contains(&id));
        let Some(first) = in_sync.last() else { return false };
        let mut changes = self.entry.history.changes(id).iter();
        changes.any(|(time, change)| {
            matches!(change, Change::Down(Stop::Crash | Stop::Unknown)) && (first.time..=steps[at].time).contains(time)
        })
    }

    /// Whether the files would have shown it if an election was unclean. Only the controller and the new leader log that.
    fn is_seen_clean(&self, loss: &Loss) -> bool {
        let step = loss.step.map(|at| &self.entry.partition.steps[at]);
        step.is_some_and(|step| step.record.is_some() && self.entry.history.log.is_whole || self.entry.has_all_roles())
    }

    /// Whether the metadata log has had the election of an epoch. Its step is dropped in time only if it was clean.
    fn is_covered(&self, epoch: Option<u32>) -> bool {
        let partition = self.entry.partition;
        let is_in_log = |(after, epoch): (u32, u32)| after < epoch && epoch <= partition.epochs.leader;
        self.entry.history.log.is_whole && partition.covered_after.zip(epoch).is_some_and(is_in_log)
    }

    fn cause(&self, doubt: ElectionRisk, loss: &Loss) -> Cause {
        let partition = self.entry.partition;
        let crash = loss.step.and_then(|at| partition.after_last_led(at));
        let moved = partition
            .moved
            .zip(crash)
            .filter(|((id, _), _)| Some(*id) == loss.leader);
        match doubt {
            ElectionRisk::UncleanBySetting => Cause::UncleanBySetting,
            ElectionRisk::UncleanByCommand => Cause::UncleanByCommand,
            ElectionRisk::Unclean if self.entry.is_unclean_shown() => Cause::UncleanBySetting,
            ElectionRisk::Unclean => Cause::Unclean,
            ElectionRisk::Lacking(EmptyLogCause::NewDisk) => Cause::EmptyDisk,
            ElectionRisk::Lacking(EmptyLogCause::Removed) => Cause::MovedElr,
            ElectionRisk::Restarted
                if moved.is_some_and(|((_, time), crash)| (0..MOVE_TIME).contains(&crash.time.since(time))) =>
            {
                Cause::MovedDirectory
            }
            ElectionRisk::Restarted => Cause::ShorterLog,
        }
    }

    /// Whether the files show that the new leader began exactly where the previous one had ended.
    fn has_taken_over_all(&self, loss: &Loss) -> bool {
        let (Some((id, Some(term))), Some(at)) = (self.previous(loss), loss.step) else {
            return false;
        };
        let history = self.entry.history;
        let elected_at = self.entry.partition.steps[at].time;
        let mut changes = history.changes(id).iter();
        let stop = changes.rfind(|(time, change)| *time <= elected_at && matches!(change, Change::Down(_)));
        // After a crash, only the disk shows the end of the log, and a power loss or a new disk has changed that.
        let has_logged_end =
            history.has_server_log(id) && matches!(stop, Some((_, Change::Down(Stop::Clean | Stop::Stall))));
        let is_true_end = has_logged_end && term.is_exact() && !term.has_lost_records;
        Some(id) != loss.leader && is_true_end && Some(term.end) == loss.from
    }

    /// Returns the loss that a doubtful election may have caused, unless the logs show that it had none.
    fn possible(&self, epoch: u32) -> Option<Loss> {
        let mut loss = self.loss(Some(epoch), self.starts.get(&epoch).copied());
        loss.cause = self.cause(self.doubt(epoch)?, &loss);
        let is_harmless = loss.cause != Cause::EmptyDisk && self.has_taken_over_all(&loss);
        // A swap of directories is in `server.log`.
        let is_logged = loss.leader.is_some_and(|id| self.entry.history.has_server_log(id));
        if is_harmless || loss.cause == Cause::ShorterLog || loss.cause == Cause::MovedDirectory && is_logged {
            return None;
        }
        if loss.cause == Cause::EmptyDisk {
            loss.from = Some(0);
        }
        loss.certainty = Certainty::Possible;
        Some(loss)
    }
}

impl Loss {
    /// Returns the defect of Kafka that the files prove. Only `server.log` tells a swap of directories from a power loss.
    pub(crate) fn proven_defect(&self) -> Option<&'static str> {
        let is_guess = self.cause == Cause::MovedDirectory && self.disk != Some(DropCause::Swap);
        self.cause.defect().filter(|_| !is_guess)
    }

    /// Whether the disk of the leader has lost the records.
    pub(crate) fn is_of_disk(&self) -> bool {
        self.disk.is_some()
    }

    fn add(&mut self, id: BrokerId, term: &Term, is_exact: bool) {
        // A truncation shows at least one record.
        let offset = term.end.max(self.from.unwrap_or(0).saturating_add(1));
        let end = LogEnd {
            offset,
            is_exact: is_exact && offset == term.end,
        };
        self.to = self.to.max(end);
        self.committed = self.committed.max(term.committed);
        let known = self.holders.entry(id).or_insert(end);
        *known = end.max(*known);
    }
}

/// Joins uncommitted records with the later loss of the same offsets, which the defect `missed-deposition` has.
fn fold_repeats(losses: Vec<Loss>) -> Vec<Loss> {
    let mut folded: Vec<Loss> = Vec::new();
    for mut loss in losses {
        let is_same = |earlier: &mut Loss| {
            earlier.certainty != Certainty::Lost && loss.missed.is_some() && earlier.from == loss.from
        };
        if let Some(earlier) = folded.pop_if(is_same) {
            loss.cuts = earlier.cuts.into_iter().chain(loss.cuts).collect();
        }
        folded.push(loss);
    }
    folded
}
