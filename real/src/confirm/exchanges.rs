//! The messages of a trace that a plan has passed through the relay so far.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::ids::{BrokerId, Partition, RecordId};

use super::plan::{Act, FetchPosition};

/// A follower, its leader, and their partition.
pub(super) type Link = (BrokerId, BrokerId, Partition);

/// The requests that the plan has passed so far.
#[derive(Default)]
pub(super) struct Exchanges {
    /// The last fetch on each link.
    pub places: BTreeMap<Link, FetchPosition>,
    /// The steps that deliver a held response.
    pub deliveries: BTreeMap<usize, Act>,
    /// The first records of the batches that were sent.
    pub sent: BTreeSet<RecordId>,
}
