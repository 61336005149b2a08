//! The parts of the metadata that most runs leave empty, behind one pointer.

use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::directories::BrokerDirectories;
use super::versions::Versions;
use crate::terms::ids::{BrokerId, TopicId, TopicIndex};

/// Searches copy the metadata often, so these parts take no room until they are used.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub(super) struct Rare(Option<Arc<Parts>>);

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub(super) struct Parts {
    /// Deleted topics, ascending. Each has the topic id of the current or next topic of that name.
    pub(super) reborn: Vec<(TopicIndex, TopicId)>,
    pub(super) versions: Option<Versions>,
    pub(super) directories: BTreeMap<BrokerId, BrokerDirectories>,
}

impl Rare {
    #[inline]
    pub(super) fn reborn(&self) -> &[(TopicIndex, TopicId)] {
        self.0.as_ref().map_or(&[], |parts| &parts.reborn)
    }

    #[inline]
    pub(super) fn versions(&self) -> Option<&Versions> {
        self.0.as_ref()?.versions.as_ref()
    }

    #[inline]
    pub(super) fn directories(&self) -> Option<&BTreeMap<BrokerId, BrokerDirectories>> {
        Some(&self.0.as_ref()?.directories)
    }

    /// The caller must leave a part that is not empty, so that equal metadata compares equal.
    pub(super) fn parts_mut(&mut self) -> &mut Parts {
        Arc::make_mut(self.0.get_or_insert_default())
    }
}
