//! `kafka-storage`

use sim_tools::command::tools::nodes::StorageVerb;
use sim_tools::tools::storage::{AlreadyFormatted, DirectoryKind, DirectoryState, LogDirectory};
use sim_tools::tools::{ToolOutput, storage};

use super::session::OperatorContext;
use crate::view::CLUSTER_ID;

/// `kafka-storage`
pub(crate) fn run_storage(context: &mut dyn OperatorContext<'_>, verb: &StorageVerb) -> ToolOutput {
    let StorageVerb::Format(flags) = verb else {
        return ToolOutput::success(vec![CLUSTER_ID.to_owned()]);
    };
    let mut directory = LogDirectory::empty(context.settings().log_directory(flags.node));
    if flags.standalone || flags.initial_controllers.is_some() {
        directory.kind = DirectoryKind::DynamicVoter;
    }
    match context.format_disk(flags.node) {
        true => context
            .observer_mut()
            .on_disk_formatted(flags.node, flags.cluster_id.as_deref().unwrap_or(CLUSTER_ID)),
        false => directory.state = DirectoryState::Formatted,
    }
    let already = match flags.ignore_formatted {
        true => AlreadyFormatted::Ignore,
        false => AlreadyFormatted::Refuse,
    };
    storage::format(context.settings().release(), &[directory], already)
}
