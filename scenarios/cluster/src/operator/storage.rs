//! `kafka-storage`

use models::config::roster::Roster;
use models::levels::{Feature, metadata_version};
use models::message::Command;
use models::message::upgrade::UpgradeCommand;
use models::terms::disks::{DirectoryChange, DirectoryIndex, DiskEvent};
use models::terms::ids::{ControllerId, Node};
use models::terms::{Code, Event};
use sim_core::Action;
use sim_formats::scenario::schema::Start;
use sim_tools::command::tools::nodes::{Format, StorageVerb};
use sim_tools::ids::NodeId;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::storage;
use sim_tools::tools::storage::{AlreadyFormatted, DirectoryKind, DirectoryState, LogDirectory};

use super::session::OperatorContext;
use crate::execution::NotModelled;
use crate::processes::{directories_of, is_running};
use crate::state::{controlled, directory};
use crate::view::CLUSTER_ID;

/// `kafka-storage`
pub(crate) fn run_storage(
    context: &mut dyn OperatorContext<'_>,
    verb: &StorageVerb,
) -> Result<ToolOutput, NotModelled> {
    let StorageVerb::Format(flags) = verb else {
        return Ok(ToolOutput::success(vec![CLUSTER_ID.to_owned()]));
    };
    let config = context.world().shared_config();
    let has_run = context
        .choices()
        .setup()
        .is_some_and(|(built, _)| built.start == Start::Settled);
    let given = flags.release_version.as_deref();
    let version = given.and_then(metadata_version::parse);
    if let (Some(text), None) = (given, version) {
        let error = format!("Unknown metadata.version '{text}'.");
        return Ok(ToolOutput::failure(Vec::new(), vec![error]));
    }
    if !has_run && version.is_some_and(|level| level != config.releases.levels.get(Feature::Metadata)) {
        let help = "write the metadata.version of a new cluster into `features` of its scenario";
        return Err(NotModelled(format!("this --release-version is not modelled: {help}")));
    }
    if has_run
        && context.has_blank_disk(flags.node)
        && has_other_controllers(context, flags.node)
        && let Some(refusal) = format_voter(context, flags)?
    {
        return Ok(ToolOutput::failure(Vec::new(), vec![refusal.to_owned()]));
    }
    let already = if flags.ignore_formatted {
        AlreadyFormatted::Ignore
    } else {
        AlreadyFormatted::Refuse
    };
    let directories = format_emptied(context, flags.node, already).unwrap_or_else(|| vec![format_only(context, flags)]);
    let is_newer = super::upgrade::is_newer_than_tools(context);
    let default = is_newer.then(|| config.releases.release.metadata_version());
    let release = context.settings().release();
    Ok(storage::format_at(release, version.or(default), &directories, already))
}

/// Formats the log directories of a broker that were emptied one by one, unless the tool refuses because of the others. Returns
/// the state that the tool finds, or `None` if there is no such directory.
fn format_emptied(
    context: &mut dyn OperatorContext<'_>,
    id: NodeId,
    already: AlreadyFormatted,
) -> Option<Vec<LogDirectory>> {
    let indexes = directories_of(context.world(), id, None).ok()?;
    let paths = context.settings().directory_paths(id);
    let is_empty = |index: &DirectoryIndex| directory(context.world(), id, *index).is_some_and(|own| own.id.is_none());
    let empty: Vec<DirectoryIndex> = indexes.iter().copied().filter(is_empty).collect();
    let with_metadata = indexes
        .first()
        .filter(|_| !context.world().config().disks.has_metadata_directory);
    let found = indexes
        .iter()
        .zip(indexes.iter().filter_map(|index| paths.get(usize::from(index.0))));
    let found = found.map(|(index, path)| LogDirectory {
        path: path.clone(),
        kind: if with_metadata == Some(index) {
            DirectoryKind::Metadata
        } else {
            DirectoryKind::Data
        },
        state: if empty.contains(index) {
            DirectoryState::Empty
        } else {
            DirectoryState::Formatted
        },
    });
    let found = found.collect();
    if already == AlreadyFormatted::Ignore || empty == indexes {
        for index in &empty {
            context.inject(Event::Disk(id, DiskEvent::Directory(*index, DirectoryChange::Format)));
        }
    }
    (!empty.is_empty()).then_some(found)
}

/// Formats the disk of a node if it was wiped. Returns the state that the tool finds.
fn format_only(context: &mut dyn OperatorContext<'_>, flags: &Format) -> LogDirectory {
    let mut directory = LogDirectory::empty(context.settings().log_directory(flags.node));
    if flags.standalone || flags.initial_controllers.is_some() {
        directory.kind = DirectoryKind::DynamicVoter;
    }
    if context.format_disk(flags.node) {
        context
            .observer_mut()
            .on_disk_formatted(flags.node, flags.cluster_id.as_deref().unwrap_or(CLUSTER_ID));
    } else {
        directory.state = DirectoryState::Formatted;
    }
    directory
}

/// Returns true if a node is one of several controllers. Kafka: `StorageTool.runFormatCommand`.
fn has_other_controllers(context: &dyn OperatorContext<'_>, node: NodeId) -> bool {
    let rosters = context.world().config().quorum.iter();
    let controllers: Vec<u32> = rosters.flat_map(Roster::controllers).map(|(_, id)| id.0).collect();
    !context.choices().has_real_ids() && controllers.len() > 1 && controllers.contains(&node.0)
}

/// Writes the voters onto the new disk of a controller. Returns the tool's message if it refuses.
fn format_voter(context: &mut dyn OperatorContext<'_>, flags: &Format) -> Result<Option<&'static str>, NotModelled> {
    let config = context.world().config();
    if !flags.standalone {
        let are_listed = controlled(context.world()).levels(config).get(Feature::Kraft) == 0;
        let is_refused =
            flags.initial_controllers.is_some() && are_listed && config.controller.standalone_check.is_on();
        return Ok(is_refused.then_some(storage::LISTED_VOTERS));
    }
    if is_running(context.world(), flags.node) {
        return Err(NotModelled(format!("node {} runs", flags.node)));
    }
    let command = UpgradeCommand::FormatStandalone(ControllerId(flags.node.0));
    context.perform(&Action::Command(Node::Controller, Command::Upgrade(command)));
    Ok(match context.operator().response() {
        Some(Err(Code::UnsupportedVersion)) => Some("kafka-storage: error: unrecognized arguments: '--standalone'"),
        Some(Err(_)) => Some(storage::LISTED_VOTERS),
        Some(Ok(())) | None => None,
    })
}
