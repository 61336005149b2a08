//! `kafka-storage`

use models::config::Roster;
use sim_formats::scenario::schema::{NodeId, Start};
use sim_tools::command::tools::nodes::StorageVerb;
use sim_tools::tools::storage::{AlreadyFormatted, DirectoryKind, DirectoryState, LogDirectory};
use sim_tools::tools::{ToolOutput, storage};

use super::session::OperatorContext;
use crate::execution::NotModelled;
use crate::view::CLUSTER_ID;

/// `kafka-storage`
pub(crate) fn run_storage(
    context: &mut dyn OperatorContext<'_>,
    verb: &StorageVerb,
) -> Result<ToolOutput, NotModelled> {
    let StorageVerb::Format(flags) = verb else {
        return Ok(ToolOutput::success(vec![CLUSTER_ID.to_owned()]));
    };
    if flags.standalone && context.has_blank_disk(flags.node) && has_other_controllers(context, flags.node) {
        return Err(NotModelled(format!(
            "--standalone would make node {} the only voter of a second quorum, which is not modelled: \
             a controller that joins the others needs --no-initial-controllers",
            flags.node
        )));
    }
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
    Ok(storage::format(context.settings().release(), &[directory], already))
}

/// Returns true if a node is one of several controllers of a cluster that has run. Kafka: `StorageTool.runFormatCommand`.
fn has_other_controllers(context: &dyn OperatorContext<'_>, node: NodeId) -> bool {
    let rosters = context.world().config().quorum.iter();
    let controllers: Vec<u32> = rosters.flat_map(Roster::controllers).map(|(_, id)| id.0).collect();
    let has_run = context
        .choices()
        .setup()
        .is_some_and(|(built, _)| built.start == Start::Settled);
    has_run && !context.choices().has_real_ids() && controllers.len() > 1 && controllers.contains(&node.0)
}
