//! Ids and numbers of the protocol, each as a type of its own.

use core::fmt;
use core::num::ParseIntError;
use core::str::FromStr;

use serde::{Deserialize, Serialize};
use sim_core::SmallVec;
use sim_core::words::joined;

/// A small set or list of brokers. The order matters, as in an assignment or a stored ISR.
pub type Brokers = SmallVec<BrokerId, 4>;

/// The limit of each offset and epoch. A timed run stops when a counter reaches it, well before the counter would overflow.
///
/// It is below `i32::MAX`, because Kafka's protocol has signed epochs.
pub const COUNTER_MAX: u32 = 2_000_000_000;

/// Returns the next value of a counter.
pub(crate) fn next_count(count: u32) -> u32 {
    count
        .checked_add(1)
        .expect("a run stops when a counter reaches COUNTER_MAX")
}

pub(crate) fn signed_count(count: u32) -> i32 {
    i32::try_from(count).expect("a run stops when a counter reaches COUNTER_MAX")
}

macro_rules! numbers {
    ($($(#[$meta:meta])* $name:ident($inner:ty) $prefix:literal;)*) => { $(
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
        $(#[$meta])*
        pub struct $name(pub $inner);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                match $prefix {
                    "" => fmt::Display::fmt(&self.0, f),
                    prefix => write!(f, "{prefix}{}", self.0),
                }
            }
        }
    )* };
}

numbers! {
    /// Kafka's `node.id` of a broker.
    #[serde(transparent)]
    BrokerId(u32) "";
    /// Kafka's `node.id` of a controller. A controller and a broker with the same id share a process.
    ControllerId(u32) "";
    /// A server of the ZooKeeper ensemble (`myid`).
    ServerId(u8) "";
    /// A producer or consumer, by its index in the scenario.
    ClientId(u16) "c";
    /// A partition, by its index in the configuration. `Config::partition_name` returns Kafka's name.
    Partition(u16) "p";
    /// A topic, by its index in the configuration.
    TopicIndex(u16) "topic ";
    /// The id of a topic (KIP-516).
    ///
    /// Differs from Kafka: in a trace, the id of a topic counts the topics that were deleted under the same name. Kafka
    /// uses a random UUID. `ReplicaManager.hasConsistentTopicId` only tests ids for equality, so this hides nothing.
    TopicId(u32) "id ";
    /// An offset in a log. As an end offset, it is the one after the last record.
    Offset(u32) "";
    /// The leader epoch of a partition. The leader writes it into each batch that it appends.
    LeaderEpoch(u32) "e";
    /// The number of changes to a partition's metadata.
    PartitionEpoch(u32) "v";
    /// The broker epoch.
    ///
    /// Differs from Kafka: a broker epoch counts the broker's starts, or its sessions with ZooKeeper, so that
    /// equivalent states compare equal. KRaft uses the metadata offset of the registration (KIP-631). So a late registration
    /// brings back the epoch of its process, where Kafka assigns a new one. That only adds runs, in which a second late
    /// request of a process is accepted.
    BrokerEpoch(u32) "life ";
    /// The directory id of a broker's disk. Formatting the disk creates a new one (KIP-858).
    Directory(u32) "dir ";
    /// A consumer group, by its index in the configuration.
    GroupIndex(u8) "group ";
    /// A `transactional.id`, by its index in the configuration.
    TransactionIndex(u8) "transactional id ";
    /// The controller epoch in ZooKeeper. Also the data version of `/controller_epoch`.
    ControllerEpoch(u32) "c";
}

/// The id of a record from a client. It is the same in every log.
///
/// Markers and the entries of coordinators have a label instead, which all records of their kind share.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct RecordId(pub u32);

impl RecordId {
    const LABELS: [&str; 11] = [
        "COMMIT",
        "ABORT",
        "offset",
        "group",
        "tombstone",
        "Empty",
        "Ongoing",
        "PrepareCommit",
        "PrepareAbort",
        "CompleteCommit",
        "CompleteAbort",
    ];
    /// The id of the first label. The ids of clients are below it, and those of a start state far above.
    const FIRST_LABEL: u32 = 0xff00_0000;

    pub(crate) fn labelled(label: &str) -> Self {
        let at = Self::LABELS.iter().position(|known| *known == label);
        Self(Self::FIRST_LABEL + at.expect("each kind of entry has a label") as u32)
    }

    /// Whether a client has written the record during the run.
    pub(crate) fn is_of_client(self) -> bool {
        self.0 < Self::FIRST_LABEL
    }

    /// Returns the length of its name in bytes, without formatting it.
    pub fn name_length(self) -> usize {
        let digits = self.0.checked_ilog10().unwrap_or(0) + 1;
        self.label().map_or("m".len() + digits as usize, str::len)
    }

    /// Returns the label of a marker or an entry. `None` for the record of a client.
    pub fn label(self) -> Option<&'static str> {
        Self::LABELS
            .get(self.0.checked_sub(Self::FIRST_LABEL)? as usize)
            .copied()
    }
}

impl fmt::Display for RecordId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.label() {
            Some(label) => f.write_str(label),
            None => write!(f, "m{}", self.0),
        }
    }
}

impl FromStr for BrokerId {
    type Err = ParseIntError;

    fn from_str(text: &str) -> Result<Self, ParseIntError> {
        text.parse().map(Self)
    }
}

/// The stored form of a broker id in the steps of a trace: `(1)`, like all other ids there. Scenario files have `1`.
pub(crate) mod in_trace {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use super::BrokerId;

    #[derive(Serialize, Deserialize)]
    #[serde(rename = "BrokerId")]
    struct Stored(u32);

    pub(crate) fn serialize<S: Serializer>(id: &BrokerId, serializer: S) -> Result<S::Ok, S::Error> {
        Stored(id.0).serialize(serializer)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<BrokerId, D::Error> {
        Stored::deserialize(deserializer).map(|stored| BrokerId(stored.0))
    }

    /// The same form for each id of a list.
    pub(crate) mod list {
        use super::{BrokerId, Deserialize, Deserializer, Serializer, Stored};
        use crate::terms::ids::Brokers;

        pub(crate) fn serialize<S: Serializer>(ids: &Brokers, serializer: S) -> Result<S::Ok, S::Error> {
            serializer.collect_seq(ids.iter().map(|id| Stored(id.0)))
        }

        pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Brokers, D::Error> {
            let stored = alloc::vec::Vec::<Stored>::deserialize(deserializer)?;
            Ok(stored.iter().map(|id| BrokerId(id.0)).collect())
        }
    }
}

impl Offset {
    /// The first offset of a log.
    pub const ZERO: Self = Self(0);

    /// The offset after this number of records.
    #[must_use]
    pub fn plus(self, records: usize) -> Self {
        Self(self.0 + records as u32)
    }
}

macro_rules! counters {
    ($($name:ident),*) => { $(
        impl $name {
            /// Returns the value that follows this one.
            #[must_use]
            pub fn next(self) -> Self {
                Self(next_count(self.0))
            }

            /// Returns the value as Kafka's protocol has it, where -1 stands for no value.
            pub fn signed(self) -> i32 {
                signed_count(self.0)
            }
        }
    )* };
}

counters!(
    LeaderEpoch,
    PartitionEpoch,
    BrokerEpoch,
    ControllerEpoch,
    TopicId,
    Directory
);

/// A participant that handles inputs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Node {
    /// The active controller.
    Controller,
    Broker(#[serde(with = "in_trace")] BrokerId),
    /// A producer or a consumer.
    Client(ClientId),
    /// The ZooKeeper ensemble as one ideal server.
    ZooKeeper,
    /// A controller of a KRaft quorum.
    Voter(ControllerId),
    /// A server of the ZooKeeper ensemble, if servers are simulated individually.
    Server(ServerId),
}

impl fmt::Display for Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Controller => f.write_str("controller"),
            Self::Broker(id) => write!(f, "broker {id}"),
            Self::Client(id) => write!(f, "client {id}"),
            Self::ZooKeeper => f.write_str("zookeeper"),
            Self::Voter(id) => write!(f, "controller {id}"),
            Self::Server(id) => write!(f, "zookeeper server {id}"),
        }
    }
}

/// Formats broker ids as Kafka's tools do: `1,2,3`.
pub struct Listed<'a>(pub &'a [BrokerId]);

impl fmt::Display for Listed<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&joined(self.0, ","))
    }
}
