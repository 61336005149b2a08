//! The input of the judges: the history, the final logs and groups, and the claims of the user.

use std::collections::{BTreeMap, BTreeSet};
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize};

use crate::judge::history::{Event, Partition};

/// The state of a cluster at the end of a run, with the history of its clients.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Evidence<'h> {
    #[serde(skip)]
    pub history: &'h [Event],
    /// True if the history has reached its limit, and lacks the later events.
    pub is_history_cut: bool,
    #[serde(deserialize_with = "pairs")]
    pub logs: BTreeMap<Partition, FinalLog>,
    /// The partitions without a leader.
    pub offline: Vec<Partition>,
    pub groups: BTreeMap<String, FinalGroup>,
    /// The last request of each client apart from heartbeats, fetches and metadata, with its time.
    pub last_requests: BTreeMap<String, (String, u64)>,
    /// The connections that clients still have.
    pub connections: BTreeSet<u64>,
    pub now_ms: u64,
    /// The time since which the cluster has had no fault.
    pub healthy_since_ms: Option<u64>,
}

/// Reads a list of pairs, because the key of a JSON object cannot be a partition.
fn pairs<'de, D: Deserializer<'de>, V: Deserialize<'de>>(input: D) -> Result<BTreeMap<Partition, V>, D::Error> {
    Vec::<(Partition, V)>::deserialize(input).map(BTreeMap::from_iter)
}

/// A record of a final log with its partition.
pub(crate) type Placed<'e> = (&'e Partition, &'e FinalRecord);

impl Evidence<'_> {
    /// Returns some records of some topics.
    pub(crate) fn records(
        &self,
        is_meant: impl Fn(&str) -> bool,
        is_wanted: fn(&FinalRecord) -> bool,
    ) -> Vec<Placed<'_>> {
        let logs = self.logs.iter().filter(|(partition, _)| is_meant(&partition.topic));
        let all = logs.flat_map(|(partition, log)| log.records.iter().map(move |record| (partition, record)));
        all.filter(|(_, record)| is_wanted(record)).collect()
    }

    /// Returns true if all records that these topics ever had are in the final logs.
    pub(crate) fn is_whole(&self, is_meant: impl Fn(&str) -> bool) -> bool {
        let mut logs = self.logs.iter();
        !self.offline.iter().any(|partition| is_meant(&partition.topic))
            && logs.all(|(partition, log)| !is_meant(&partition.topic) || log.start == 0)
    }
}

/// The log of a leader.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct FinalLog {
    /// The log start offset.
    pub start: i64,
    /// In the order of their offsets, without the markers of transactions.
    pub records: Vec<FinalRecord>,
    /// The reason why the acknowledged record at an offset is gone.
    pub losses: BTreeMap<i64, String>,
}

/// A record of a [`FinalLog`].
#[derive(Clone, Debug, Deserialize)]
pub struct FinalRecord {
    pub offset: i64,
    pub id: u32,
    /// See `Content`.
    pub digest: u64,
    pub key: String,
    pub value: String,
    pub state: RecordState,
    /// The time at which its broker has got it.
    pub time_ms: u64,
}

/// Whether a consumer with `read_committed` gets a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum RecordState {
    Plain,
    /// Its transaction is committed.
    Committed,
    Aborted,
    /// It is not replicated yet, or its transaction has not ended.
    Undecided,
}

impl FinalLog {
    pub(crate) fn at(&self, offset: i64) -> Option<&FinalRecord> {
        let place = self.records.binary_search_by_key(&offset, |record| record.offset);
        place.ok().map(|place| &self.records[place])
    }

    pub(crate) fn visible(&self) -> impl Iterator<Item = &FinalRecord> {
        self.records.iter().filter(|record| record.is_visible())
    }
}

impl FinalRecord {
    pub(crate) fn is_visible(&self) -> bool {
        matches!(self.state, RecordState::Plain | RecordState::Committed)
    }
}

/// A group at its coordinator.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct FinalGroup {
    #[serde(deserialize_with = "pairs")]
    pub committed: BTreeMap<Partition, i64>,
    pub members: usize,
    /// The time since which the group has had no rebalance and no silent member.
    pub calm_since_ms: Option<u64>,
}

/// The statements of a user about the program.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Claims {
    pub flows: Vec<Flow>,
    /// The values that the program has promised to store, each with the time of the promise.
    pub confirmed: Option<Vec<(String, u64)>>,
    /// The time from which the program must work. `None` if its clients may come and go.
    pub running_since_ms: Option<u64>,
    /// Whether findings show the beginning of the value of each record.
    #[serde(skip)]
    pub shows_values: bool,
}

/// The further statements that only `sim test` takes.
#[derive(Clone, Debug, Default, Deserialize)]
pub(crate) struct TrialClaims {
    pub(crate) processed: Option<Processed>,
    /// Whether even a program without transactions must ignore the input of an aborted transaction.
    pub(crate) ignores_aborted: bool,
    #[serde(default)]
    pub(crate) observed: Observed,
}

/// What `sim test --kafka` sees beyond the history, because the program runs in its JVM. It is empty for other tests.
#[derive(Clone, Debug, Default, Deserialize)]
pub(crate) struct Observed {
    /// By [`Event::life`].
    pub(crate) processes: BTreeMap<u32, Process>,
    /// The records that a producer has accepted, and that no consumer can read. `None` if they are not all known.
    pub(crate) sends: Option<Vec<Unstored>>,
    pub(crate) lookups: Vec<OffsetLookup>,
    /// The topics that have one replica.
    pub(crate) unreplicated: BTreeSet<String>,
}

/// A process of the program.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Process {
    /// Such as `instance 0`.
    pub(crate) name: String,
    /// The time and the way in which it has ended, such as `was killed`. `None` if it ran until the end of the test.
    pub(crate) end: Option<(u64, String)>,
    /// Whether it has called `commitSync` or `commitAsync`.
    pub(crate) calls_commit: bool,
}

/// A record that the program has passed to a producer.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Unstored {
    pub(crate) time_ms: u64,
    pub(crate) life: u32,
    pub(crate) topic: String,
    pub(crate) key: String,
    pub(crate) value: String,
    pub(crate) digest: u64,
}

/// A response with the committed offset, which a member requests for each partition that a rebalance assigns to it.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct OffsetLookup {
    pub(crate) time_ms: u64,
    pub(crate) life: u32,
    pub(crate) partition: Partition,
    /// It is -1 if the group has none.
    pub(crate) offset: i64,
}

impl Observed {
    /// Names the process of an event if that is known, and otherwise its client.
    pub(crate) fn name_of(&self, event: &Event) -> String {
        let process = self.processes.get(&event.life);
        process.map_or_else(|| format!("client `{}`", event.client), |process| process.name.clone())
    }

    /// Returns the last lookup of a process for a partition up to a time.
    pub(crate) fn lookup_before(&self, life: u32, partition: &Partition, time_ms: u64) -> Option<&OffsetLookup> {
        let mut lookups = self.lookups.iter();
        lookups.rfind(|one| one.life == life && one.partition == *partition && one.time_ms <= time_ms)
    }
}

/// The inputs that a program says it has processed.
#[derive(Clone, Debug, Default, Deserialize)]
pub(crate) struct Processed {
    /// Each has the value of an input, a word that only this input has, or its place such as `orders-0@17`.
    pub(crate) lines: Vec<String>,
    /// The topics of the inputs.
    pub(crate) topics: BTreeSet<String>,
    /// As in a [`Flow`].
    pub(crate) is_once: bool,
}

/// Each record of one topic must lead to a record in another one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Flow {
    pub input: String,
    pub output: String,
    /// Whether a record that Kafka delivers again must not be processed again. Transactions imply that.
    pub is_once: bool,
}

impl FromStr for Flow {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let parts: Vec<&str> = text.split(':').collect();
        match parts[..] {
            [input, output] | [input, output, "once"] if !input.is_empty() && !output.is_empty() && input != output => {
                Ok(Self {
                    input: input.to_owned(),
                    output: output.to_owned(),
                    is_once: parts.len() == 3,
                })
            }
            _ => Err("a flow names two topics, such as orders:shipments or orders:shipments:once".to_owned()),
        }
    }
}
