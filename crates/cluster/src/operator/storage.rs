//! `kafka-storage`

use sim_tools::command::tools::nodes::StorageVerb;
use sim_tools::tools::ToolOutput;
use sim_tools::tools::storage::{self, AlreadyFormatted, DirectoryKind, DirectoryState, LogDirectory};

use crate::Cluster;
use crate::driver::Guide;
use crate::view::CLUSTER_ID;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// `kafka-storage`
    pub(crate) fn storage(&mut self, verb: &StorageVerb) -> ToolOutput {
        let StorageVerb::Format(flags) = verb else {
            return ToolOutput::success(vec![CLUSTER_ID.to_owned()]);
        };
        let mut directory = LogDirectory::empty((self.folder)(flags.node));
        if flags.standalone || flags.initial_controllers.is_some() {
            directory.kind = DirectoryKind::DynamicVoter;
        }
        match self.blank_disks.remove(&flags.node) {
            true => self
                .guide
                .formatted(flags.node, flags.cluster_id.as_deref().unwrap_or(CLUSTER_ID)),
            false => directory.state = DirectoryState::Formatted,
        }
        let already = match flags.ignore_formatted {
            true => AlreadyFormatted::Ignore,
            false => AlreadyFormatted::Refuse,
        };
        storage::format(self.edition, &[directory], already)
    }
}
