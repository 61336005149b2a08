//! The shared state of a tiered partition: its objects in the remote store, and its events in `__remote_log_metadata`.

use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::metadata::{Epochs, MetadataCache, RemoteSegment, SegmentId};
use crate::terms::Batch;
use crate::terms::ids::TopicId;
use crate::terms::tiered::{Expired, StoreHealth, TierSettings};

/// The files of one segment in the store. Kafka: `LogSegmentData`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct StoredSegment {
    /// The uploader's batches up to the end of the segment. Those before the segment stand for its producer snapshot.
    pub batches: Arc<[Batch]>,
    /// The uploader's epoch cache up to the end of the segment.
    pub epochs: Epochs,
}

/// The remote state of a partition. A deposed leader is not fenced here.
///
/// Differs from Kafka: `__remote_log_metadata` is one list that is always available and loses nothing. Each broker
/// reads it at a time of its own, but gets all new events at once. In Kafka it is an ordinary topic, which can be
/// offline or lose records. A search whose faults can destroy all copies of its records is inconclusive, and so are
/// settings that keep fewer.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct RemoteStore {
    /// The newest topic of this name that has used the store.
    pub topic: TopicId,
    pub objects: BTreeMap<SegmentId, StoredSegment>,
    pub health: StoreHealth,
    /// The metadata topic.
    pub events: Vec<RemoteSegment>,
    /// The result of all events. Only properties and tools read it, because each broker has its own position.
    pub metadata: MetadataCache,
    /// The settings of the topic.
    ///
    /// Differs from Kafka: a broker learns of a topic's new settings for tiered storage when it reads the remote log metadata. In
    /// Kafka they come from the controller.
    pub settings: TierSettings,
    pub expired: Expired,
}

impl RemoteStore {
    /// Returns a store without segments.
    pub fn new(settings: TierSettings) -> Self {
        Self {
            settings,
            ..Self::default()
        }
    }

    /// Returns the files of a segment. `None` if the request fails, because they are deleted or the store is down.
    pub(crate) fn fetch(&self, id: SegmentId) -> Option<&StoredSegment> {
        self.objects.get(&id).filter(|_| self.health == StoreHealth::Up)
    }

    /// Drops the segments of a deleted topic when the next one of its name begins.
    pub(crate) fn begin_topic(&mut self, topic: TopicId) {
        if self.topic < topic {
            *self = Self {
                topic,
                health: self.health,
                ..Self::new(self.settings)
            };
        }
    }
}
