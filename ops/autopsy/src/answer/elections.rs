//! Determines the records that the election of each replica would lose.

use std::ops::Range;

use models::terms::ids::BrokerId;
use serde::Serialize;
use sim_core::words::prose_list;

use super::condition::PartitionHealth;
use super::words::{brokers, offsets, some};
use crate::offsets::{LogEnd, left_behind};
use crate::stored_log::StoredLog;

/// The cost if the files do not show where a log parts from the others. That may be before its end, so no offset is given.
const UNKNOWN_COST: &str = "the records that it has not copied";
pub(super) const NO_COST: &str = "nothing";

/// The records that an election of a replica would lose.
#[derive(Clone, Debug, Serialize)]
pub struct Election {
    /// The broker of the replica.
    pub broker: BrokerId,
    /// The first offset, if the files show the end of its log.
    pub first: Option<u64>,
    /// The last offset that the files show.
    pub last: Option<u64>,
    /// Whether both offsets are exact. Otherwise later records are lost, too.
    pub exact: bool,
    /// The records in words, or `nothing`.
    pub loses: String,
}

/// Intact records in one folder that the leader will lack.
pub(super) struct Rescue<'h> {
    pub holder: BrokerId,
    pub folder: String,
    pub log: &'h StoredLog,
    pub records: String,
}

impl<'h> PartitionHealth<'h> {
    /// Returns the replicas that an election could choose although they may lack records, with the cost.
    pub(super) fn elections(&self) -> Vec<Election> {
        let complete = self.complete();
        let others = self.state.replicas.iter().filter(|id| !complete.contains(id));
        let mut all: Vec<Election> = others.map(|id| self.election(*id)).collect();
        all.sort_by_key(|election| (std::cmp::Reverse(election.first), election.broker));
        all
    }

    /// Returns the intact records in any folder that one of these leaders would lack, each only once.
    pub(super) fn left_behind(&self, leaders: &[BrokerId]) -> Vec<Rescue<'h>> {
        let (mut rescues, mut saved) = (Vec::new(), Vec::new());

        for (&holder, replica) in &self.entry.partition.replicas {
            // The copy of a log that is in use can be newer than that of its leader.
            let runs = self.state.isr.contains(&holder) || !self.entry.history.is_down_or_unknown(holder);
            let is_in_use = runs && self.entry.seems_served();
            for (suffix, log) in replica.folders().filter(|(suffix, _)| !is_in_use || !suffix.is_empty()) {
                let lacking = |leader: &BrokerId| left_behind(self.entry, log, *leader, &mut saved);
                let ranges: Vec<_> = leaders.iter().flat_map(lacking).collect();
                if !ranges.is_empty() {
                    rescues.push(Rescue {
                        holder,
                        folder: self.entry.label() + suffix,
                        log,
                        records: prose_list(in_words(&ranges), "and"),
                    });
                }
            }
        }
        rescues
    }

    /// Describes the records that only a damaged log had, if no complete replica is left.
    pub(super) fn stranded(&self, left_behind: &[Rescue<'_>]) -> Option<String> {
        if !left_behind.is_empty() {
            let places: Vec<String> = left_behind
                .iter()
                .map(|rescue| format!("{} on broker {}", rescue.records, rescue.holder))
                .collect();
            return Some(format!(
                "{}: no replica has all records after its start. Unless you save them first, that costs {}.",
                self.entry.label(),
                some(&places)
            ));
        }
        let eligible = self.eligible();
        if eligible.is_empty() || !self.complete().is_empty() {
            return None;
        }
        let (label, damaged) = (self.entry.label(), brokers(&eligible));
        let Some(best) = self.least_loss() else {
            return Some(format!(
                "{label}: any records that only {damaged} had, unless its data is restored."
            ));
        };
        match (best.first, best.last) {
            _ if best.loses == NO_COST => None,
            (_, Some(_)) => Some(format!(
                "{label}: {}, unless the data of {damaged} is restored. No other replica has them.",
                best.loses
            )),
            (first, None) => {
                let from = first.map_or(String::new(), |first| format!(" from offset {first} on"));
                Some(format!(
                    "{label}: no record that these files show. Only {damaged} can have had later ones{from}."
                ))
            }
        }
    }

    /// Returns the cheapest election, if the files show the exact ends of all logs.
    fn least_loss(&self) -> Option<Election> {
        let with_end = |id: &BrokerId| Some((self.logs.end(*id).filter(|end| end.is_exact)?, *id));
        let best = match &self.comparison {
            Ok(comparison) => *comparison.best().first()?,
            Err(_) => {
                let ends: Option<Vec<_>> = self.state.replicas.iter().map(with_end).collect();
                ends?.into_iter().max()?.1
            }
        };
        Some(self.election(best))
    }

    /// Returns the election of a replica that lacks records before the end of its log, or that only the segments show.
    fn election_with_holes(&self, broker: BrokerId) -> Option<Election> {
        let (lacks, end) = (self.comparison.as_ref().ok()?.lacks(broker), self.logs.end(broker)?);
        let (first, last) = lacks
            .first()
            .zip(lacks.last())
            .filter(|(first, last)| first.end < end.offset || last.end > self.logs.longest().offset)?;

        Some(Election {
            broker,
            first: Some(first.start),
            last: Some(last.end - 1),
            exact: lacks.len() == 1,
            loses: some(&in_words(lacks)),
        })
    }

    pub(super) fn election(&self, broker: BrokerId) -> Election {
        if let Some(election) = self.election_with_holes(broker) {
            return election;
        }
        let (partition, longest) = (self.entry.partition, self.logs.longest());
        let empty = partition.lack(broker).map(|_| LogEnd::default());
        // The end of the longest log proves nothing if a later leader may have written other records there.
        let is_doubtful = |end: &LogEnd| {
            self.comparison.is_err() && end.offset >= longest.offset && self.logs.may_be_replaced(broker)
        };
        let replica_end = self.logs.end(broker).filter(|end| !is_doubtful(end)).or(empty);
        let left = partition
            .left_isr(broker, partition.steps.len())
            .map(|time| time.seen_from(self.entry.history.end()));
        let loses = match (replica_end, left) {
            (Some(replica_end), _) if longest.is_exact && replica_end.offset >= longest.offset => NO_COST.to_owned(),
            (Some(replica_end), _) if replica_end.is_exact => offsets(replica_end.offset, longest),
            (Some(replica_end), Some(left)) if empty.is_none() => format!(
                "the records written since it left the ISR at {left}, at worst from offset {} on",
                replica_end.offset
            ),
            (Some(replica_end), _) if replica_end.offset < longest.offset => {
                format!("about {}", offsets(replica_end.offset, LogEnd::exact(longest.offset)))
            }
            _ if empty.is_some() => "all records that it has not copied".to_owned(),
            (_, Some(left)) => format!("the records written since it left the ISR at {left}"),
            (_, None) => UNKNOWN_COST.to_owned(),
        };
        let first = replica_end
            .map(|replica_end| replica_end.offset)
            .filter(|_| loses != NO_COST && loses != UNKNOWN_COST);
        Election {
            broker,
            first,
            last: longest
                .offset
                .checked_sub(1)
                .filter(|last| first.is_some_and(|first| first <= *last)),
            exact: longest.is_exact && replica_end.is_some_and(|replica_end| replica_end.is_exact),
            loses,
        }
    }
}

pub(super) fn in_words(ranges: &[Range<u64>]) -> Vec<String> {
    let range = |range: &Range<u64>| offsets(range.start, LogEnd::exact(range.end));
    ranges.iter().map(range).collect()
}
