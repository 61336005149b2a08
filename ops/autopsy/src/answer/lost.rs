//! Describes the records that are gone, and the decisions of the controller that break a rule.

use models::decisions::reassignment::difference;
use models::rules::defects::{Defect, MIN_ISR, MOVED_ELR, REPLACED_TARGET};
use models::terms::ids::BrokerId;
use serde::Serialize;
use sim_core::words::prose_list;

use super::words::{self, brokers, capital, ids, offsets};
use crate::history::{Change, ElectionRisk, Finding, PartitionEntry, Step, Stop};
use crate::offsets::{Cause, Certainty, LogEnd, Loss};
use crate::time::{SECOND, Time};

/// Records of a partition that one election has replaced.
#[derive(Clone, Debug, Serialize)]
pub struct LostRecords {
    /// The partition, such as `orders-0`.
    pub partition: String,
    /// Whether the records existed, and whether they were committed.
    pub certainty: Certainty,
    /// The first offset.
    pub first: Option<u64>,
    /// The last offset that the files show.
    pub last: Option<u64>,
    /// Whether `last` is the last one. Otherwise later records may be lost, too.
    pub exact: bool,
    /// The approximate time after which the records were written.
    pub written_after: Option<Time>,
    /// The time before which they were written.
    pub written_before: Option<Time>,
    pub cause: Cause,
    /// The bug of Kafka, if the cause is one.
    pub defect: Option<&'static str>,
    /// The offset of the election in the metadata log.
    pub record: Option<i64>,
    /// The brokers that had some of the records, each with the last offset that it had.
    pub had_them: Vec<(BrokerId, u64)>,
    /// All of this in words.
    pub sentence: String,
}

/// A decision of the controller that no rule allows, or that has a known defect.
#[derive(Clone, Debug, Serialize)]
pub struct Decision {
    pub partition: String,
    /// The offset in the metadata log.
    pub record: Option<i64>,
    /// The time of the record.
    pub time: Time,
    /// The known bug that it fits.
    pub defect: Option<&'static str>,
    /// The fewest brokers that have to fail now before committed records of the partition can be lost.
    pub faults_to_loss: usize,
    /// All of this in words.
    pub sentence: String,
}

/// Returns the words that name a defect and the place of its description.
pub(crate) fn defect_name(defect: &str) -> String {
    let page = Defect::named(defect).expect("findings have the names in the list").page;
    format!("the defect {defect} of Kafka ({page})")
}

/// Describes the unclean elections of a partition that have no loss.
pub(super) fn harmless(entry: PartitionEntry<'_>, losses: &[Loss]) -> Vec<String> {
    let unclean = entry
        .partition
        .steps
        .iter()
        .filter(|step| step.doubt.is_some_and(|doubt| doubt != ElectionRisk::Restarted));
    let sentence = |step: &Step| {
        let (time, leader) = (step.time.seen_from(entry.history.end()), step.state.leader?);
        Some(format!(
            "The unclean election of {} at {time} lost nothing: broker {leader} had all records.",
            entry.label()
        ))
    };
    unclean
        .filter(|step| losses.iter().all(|loss| loss.epoch != Some(step.epochs.leader)))
        .filter_map(sentence)
        .collect()
}

impl Loss {
    /// Returns the records in words.
    pub(crate) fn records(&self) -> String {
        match self.from {
            Some(0) if self.to.offset == 0 => "all earlier records".to_owned(),
            Some(from) if self.to.offset == 0 => format!("earlier records from offset {from} on"),
            Some(from) => offsets(from, self.to),
            None => "records".to_owned(),
        }
    }

    /// Returns the part of a sentence that follows the name of the partition.
    pub(crate) fn headline(&self, entry: PartitionEntry<'_>) -> String {
        let leader = self
            .leader
            .map_or("the new leader".to_owned(), |id| format!("broker {id}"));
        let why = match self.cause {
            _ if self.is_doubt_about_last_leader(entry) => {
                format!("{leader} was the last leader, and lacks records only if it has lost power or its disk")
            }
            Cause::ShorterLog if self.certainty == Certainty::Possible => {
                format!(
                    "{leader} cut its log at a damaged batch, which is harmless only if that was an interrupted write"
                )
            }
            Cause::UncleanBySetting => {
                format!("unclean.leader.election.enable let {leader} lead although it was not in sync")
            }
            Cause::UncleanByCommand => format!("an operator forced the election of {leader}, which was not in sync"),
            Cause::Unclean => format!("{leader} was elected uncleanly"),
            Cause::EmptyDisk => format!("{leader} came back with an empty disk, and was elected as the last leader"),
            Cause::ShorterLog => format!(
                "{leader} came back with a shorter log, as after a power loss, and was elected as the last leader"
            ),
            Cause::MovedElr => format!("{leader} was elected from the ELR although a reassignment had deleted its log"),
            Cause::MovedDirectory if self.proven_defect().is_none() => {
                format!(
                    "{leader} crashed while the replica moved to another directory, and was elected as the last leader"
                )
            }
            Cause::MovedDirectory => format!(
                "{leader} crashed while the replica moved to another directory, and kept the copy instead of the log"
            ),
            Cause::MissedDeposition => {
                let old = self
                    .missed
                    .map_or("a leader".to_owned(), |(id, _)| format!("broker {id}"));
                format!(
                    "{old} missed an election and counted a follower that had truncated its log, and then {leader} was elected"
                )
            }
            Cause::CleanElection if self.certainty == Certainty::Lost => {
                format!("{leader} was elected cleanly without these committed records, which no rule allows")
            }
            Cause::CleanElection => format!("they had not reached {leader} when it was elected cleanly"),
            Cause::Unknown => format!("{leader} did not have them"),
        };
        match self.certainty {
            Certainty::Lost => format!("has lost {}: {why}", self.records()),
            Certainty::Possible if self.holders.is_empty() => format!("may have lost {}: {why}", self.records()),
            Certainty::Possible => format!("has dropped {}, which may have been committed: {why}", self.records()),
            Certainty::Uncommitted if entry.is_internal() => {
                format!("has dropped uncommitted {}: {why}", self.records())
            }
            Certainty::Uncommitted => format!(
                "has dropped {}, never committed and lost only to producers with acks=1 or acks=0: {why}",
                self.records()
            ),
        }
    }

    fn is_of_unclean_election(&self) -> bool {
        matches!(
            self.cause,
            Cause::UncleanBySetting | Cause::UncleanByCommand | Cause::Unclean
        )
    }

    /// Whether an unclean election has chosen the last leader again, and no file shows a record that it lacks.
    fn is_doubt_about_last_leader(&self, entry: PartitionEntry<'_>) -> bool {
        let previous = self.step.and_then(|at| entry.partition.last_leader(at));
        self.is_of_unclean_election() && self.holders.is_empty() && previous.is_some() && previous == self.leader
    }

    /// Says whether Kafka is at fault.
    fn blame(&self) -> String {
        match (self.cause.defect(), self.cause, self.certainty) {
            (Some(defect), ..) if self.proven_defect().is_none() => {
                format!("A power loss explains this, and so does {}.", defect_name(defect))
            }
            (Some(defect), _, Certainty::Lost) => format!("This is {}.", defect_name(defect)),
            (Some(defect), ..) => format!("This would be {}.", defect_name(defect)),
            (None, Cause::CleanElection, Certainty::Lost) => "This fits no known defect.".to_owned(),
            (None, Cause::Unknown, certainty)
                if self.may_be_of_disk
                    && (certainty == Certainty::Lost || self.missed.is_some() || self.step.is_some()) =>
            {
                "The files do not show why. A power loss or an empty disk of the new leader would explain it."
                    .to_owned()
            }
            (None, Cause::Unknown, _) => "The files do not show the election.".to_owned(),
            (None, ..) => "Kafka followed its rules.".to_owned(),
        }
    }

    /// Returns the advice that prevents the next loss of this kind. `{partitions}` stands for the partitions.
    pub(super) fn prevention(&self, min_isr: usize) -> Option<&'static str> {
        match (self.certainty, self.cause) {
            (Certainty::Uncommitted, _) => Some(
                "If a producer writes to {partitions} with acks=1 or acks=0, send the dropped records again, and use acks=all.",
            ),
            (Certainty::Possible, Cause::ShorterLog) => None,
            (Certainty::Possible, Cause::UncleanBySetting) => Some(
                "Compare {partitions} with what the producers have sent, and turn unclean.leader.election.enable off unless availability matters more.",
            ),
            (_, Cause::UncleanBySetting) => Some(
                "Send the lost records of {partitions} again (unless already done), and turn unclean.leader.election.enable off unless availability matters more.",
            ),
            (_, Cause::EmptyDisk | Cause::ShorterLog | Cause::MovedDirectory) if min_isr < 2 => Some(
                "Send the lost records of {partitions} again (unless already done). With min.insync.replicas=2, no acknowledged record is on one disk only.",
            ),
            (Certainty::Lost, _) => Some(
                "Send the lost records of {partitions} again (unless already done). Its consumers may have offsets that now mean other records.",
            ),
            (Certainty::Possible, _) => None,
        }
    }
}

impl LostRecords {
    pub(super) fn of(entry: PartitionEntry<'_>, loss: &Loss) -> Self {
        let (partition, today) = (entry.partition, entry.history.end());
        let election = loss.step.map(|at| &partition.steps[at]);
        let deposed = loss.step.and_then(|at| partition.after_last_led(at));
        let is_unclean = loss.is_of_unclean_election();
        // A log line can repeat an old state, and a follower that has crashed or is slow lacks records before it leaves the ISR.
        let elected = loss.leader.zip(loss.step).filter(|_| is_unclean && !loss.is_of_disk());
        let left = elected.and_then(|(id, at)| {
            let left = partition.left_isr(id, at)?;
            let changes = entry.history.changes(id).iter();
            let mut stops = changes.filter(|(_, change)| *change == Change::Down(Stop::Clean));
            stops.any(|(time, _)| time.since(left).abs() <= SECOND).then_some(left)
        });
        let moved = partition
            .moved
            .filter(|_| loss.cause == Cause::MovedDirectory)
            .map(|(_, time)| time);
        let (written_after, written_before) = (
            left.or(moved),
            deposed.map(|step| step.time).or(loss.cuts.values().min().copied()),
        );
        let written_after = written_after.filter(|after| written_before.is_none_or(|before| *after <= before));
        let written = match (
            written_after.map(|time| time.seen_from(today)),
            written_before.map(|time| time.seen_from(today)),
        ) {
            (Some(after), Some(before)) => format!(", written between about {after} and {before}"),
            (None, Some(before)) => format!(", written before {before}"),
            (_, None) => String::new(),
        };
        let mut sentences = vec![format!("{}: {}{written}.", entry.label(), loss.records())];
        let had = |(id, end): (&BrokerId, &LogEnd)| {
            let verb = if loss.cuts.contains_key(id) || entry.history.is_up(*id) != Some(false) {
                "had"
            } else {
                "still has"
            };
            format!("broker {id} {verb} {}", offsets(loss.from.unwrap_or(0), *end))
        };
        let holders: Vec<String> = loss.holders.iter().map(had).collect();
        sentences.extend((!holders.is_empty()).then(|| format!("{}.", capital(&prose_list(&holders, "and")))));
        let previous = loss.step.and_then(|at| partition.last_leader(at));
        if loss.is_doubt_about_last_leader(entry) {
            sentences.push("There are none if the last leader has kept its whole log.".to_owned());
        } else if let Some(id) = previous
            && is_unclean
            && holders.is_empty()
        {
            sentences.push(format!("The partition lacks whatever broker {id} had beyond the new leader, and no file shows for sure where its log had ended."));
        }
        sentences.push(loss.blame());
        Self {
            partition: entry.label(),
            certainty: loss.certainty,
            first: loss.from,
            last: loss.to.offset.checked_sub(1),
            exact: loss.to.is_exact,
            written_after,
            written_before,
            cause: loss.cause,
            defect: loss.proven_defect(),
            record: election.and_then(|step| step.record),
            had_them: loss.holders.iter().map(|(id, end)| (*id, end.offset - 1)).collect(),
            sentence: sentences.join(" "),
        }
    }
}

impl Decision {
    pub(crate) fn of(entry: PartitionEntry<'_>, finding: &Finding, faults_to_loss: usize) -> Self {
        let (label, before, after) = (entry.label(), &finding.before, &finding.after);
        let strays = difference(&after.elr, &after.replicas);
        let does = match (finding.defect, &finding.expected) {
            (Some(name), _) if name == MOVED_ELR.name => format!(
                "keeps {} in the ELR of {label} although the replica is removed",
                brokers(&strays)
            ),
            (Some(name), _) if name == MIN_ISR.name => format!(
                "clears the ELR {} of {label} because min.insync.replicas was set while it had no leader",
                ids(&before.elr)
            ),
            (Some(name), _) if name == REPLACED_TARGET.name => format!(
                "gives {label} the replicas {} to add and {} to remove",
                ids(&after.adding),
                ids(&after.removing)
            ),
            (_, expected) => {
                let instead = expected
                    .as_ref()
                    .map_or(String::new(), |state| format!(" instead of ({})", words::state(state)));
                format!(
                    "changes {label} from ({}) to ({}){instead}",
                    words::state(before),
                    words::state(after)
                )
            }
        };
        let fits = match finding.defect {
            Some(defect) => format!("This is {}.", defect_name(defect)),
            None => format!(
                "No rule of {} allows this, and it fits no known defect.",
                entry.history.release.preset().name
            ),
        };
        let near = match faults_to_loss {
            0 => "The partition can lose records without any further fault.".to_owned(),
            1 => "The partition is 1 fault from a loss.".to_owned(),
            faults => format!("The partition is {faults} faults from a loss."),
        };
        let record = finding
            .record
            .map_or("A record".to_owned(), |offset| format!("Record {offset}"));
        Self {
            partition: label,
            record: finding.record,
            time: finding.time,
            defect: finding.defect,
            faults_to_loss,
            sentence: format!(
                "{record} at {} {does}. {fits} {near}",
                finding.time.seen_from(entry.history.end())
            ),
        }
    }
}
