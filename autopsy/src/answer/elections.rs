//! Determines the records that the election of each replica would lose.

use models::terms::ids::BrokerId;
use serde::Serialize;

use super::condition::PartitionHealth;
use super::words::{brokers, offsets};
use crate::offsets::LogEnd;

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

impl PartitionHealth<'_> {
    /// Returns the replicas that an election could choose although they may lack records, with the cost.
    pub(super) fn elections(&self) -> Vec<Election> {
        let complete = self.complete();
        let others = self.state.replicas.iter().filter(|id| !complete.contains(id));
        let mut all: Vec<Election> = others.map(|id| self.election(*id)).collect();
        all.sort_by_key(|election| (std::cmp::Reverse(election.first), election.broker));
        all
    }

    /// Describes the records that only a damaged log had, if no complete replica is left.
    pub(super) fn stranded(&self) -> Option<String> {
        let eligible = self.eligible();
        if eligible.is_empty() || !self.complete().is_empty() {
            return None;
        }
        let (label, damaged) = (self.entry.label(), brokers(&eligible));
        let Some(best) = self.best().first().map(|id| self.election(*id)) else {
            return Some(format!(
                "{label}: any records that only {damaged} had, unless its data is restored."
            ));
        };
        match (best.first, best.last) {
            _ if best.loses == "nothing" => None,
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

    pub(super) fn election(&self, broker: BrokerId) -> Election {
        let (partition, longest) = (self.entry.partition, self.logs.longest());
        let empty = partition.lack(broker).map(|_| LogEnd::default());
        let replica_end = self.logs.end(broker).or(empty);
        let left = partition
            .left_isr(broker, partition.steps.len())
            .map(|time| time.seen_from(self.entry.history.end()));
        let loses = match (replica_end, left) {
            (Some(replica_end), _) if longest.is_exact && replica_end.offset >= longest.offset => "nothing".to_owned(),
            (Some(replica_end), _) if replica_end.is_exact => offsets(replica_end.offset, longest),
            (Some(replica_end), Some(left)) if empty.is_none() => format!(
                "the records written since it left the ISR at {left}, at worst from offset {} on",
                replica_end.offset
            ),
            (Some(replica_end), _) if replica_end.offset < longest.offset => format!(
                "about {}",
                offsets(
                    replica_end.offset,
                    LogEnd {
                        is_exact: true,
                        ..longest
                    }
                )
            ),
            _ if empty.is_some() => "all records that it has not copied".to_owned(),
            (_, Some(left)) => format!("the records written since it left the ISR at {left}"),
            (_, None) => "the records that it has not copied".to_owned(),
        };
        let first = replica_end
            .map(|replica_end| replica_end.offset)
            .filter(|_| loses != "nothing");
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
