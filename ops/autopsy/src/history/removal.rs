//! Evidence of records that Kafka removes on purpose: by retention, by a command, or as a stray log.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::ids::BrokerId;
use sim_tools::ids::TopicId;

use crate::evidence::{Latest, LogTime};
use crate::time::Time;

/// Stray logs, and ids of deleted topics, that are kept.
const STRAYS_MAX: usize = 10_000;
const DELETED_MAX: usize = 100_000;

#[derive(Debug, Default)]
pub(crate) struct Removals {
    /// The latest deletions of topics, with the names for an answer.
    pub topics: Vec<(Time, String)>,
    deleted_ids: BTreeSet<TopicId>,
    /// With ZooKeeper: whether the last line about the life of a topic is that of its deletion.
    pub in_zookeeper: BTreeMap<String, Latest<bool>>,
    /// The logs that brokers have put aside, by topic, partition and broker.
    pub strays: BTreeMap<(String, u32, BrokerId), Stray>,
}

/// A log whose folder a broker has renamed to `*-stray`, because the metadata does not assign it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stray {
    /// The line of the broker. A folder alone has no time.
    pub at: Option<LogTime>,
    pub topic: Option<TopicId>,
    pub end: u64,
}

/// A change of a setting that limits the records of a topic.
#[derive(Clone, Debug)]
pub(crate) struct RetentionChange {
    pub time: Time,
    pub name: String,
    pub value: String,
}

impl RetentionChange {
    pub(crate) fn is_about(name: &str) -> bool {
        ["retention.ms", "retention.bytes", "cleanup.policy"].contains(&name)
    }
}

impl Removals {
    pub(crate) fn add_stray(&mut self, key: (String, u32, BrokerId), stray: Stray) {
        if stray.end > 0 && self.strays.len() < STRAYS_MAX {
            let known = self.strays.entry(key).or_insert(stray);
            known.end = known.end.max(stray.end);
        }
    }

    pub(crate) fn add_deleted(&mut self, id: TopicId) {
        if self.deleted_ids.len() < DELETED_MAX {
            self.deleted_ids.insert(id);
        }
    }

    /// Whether a topic may have been deleted in the metadata log.
    pub(crate) fn may_be_deleted(&self, id: TopicId) -> bool {
        self.deleted_ids.contains(&id) || self.deleted_ids.len() >= DELETED_MAX
    }
}
