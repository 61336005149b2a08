//! `kafka-storage`

use models::config::Roster;
use models::levels::{Feature, metadata_version};
use models::message::upgrade::UpgradeCommand;
use models::message::{Code, Command};
use models::terms::ids::{ControllerId, Node};
use sim_core::Action;
use sim_formats::scenario::schema::{NodeId, Start};
use sim_tools::command::tools::nodes::{Format, StorageVerb};
use sim_tools::tools::storage::{AlreadyFormatted, DirectoryKind, DirectoryState, LogDirectory};
use sim_tools::tools::{ToolOutput, storage};

use super::session::OperatorContext;
use crate::execution::NotModelled;
use crate::processes::is_running;
use crate::state::controlled;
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
    let version = flags
        .release_version
        .as_deref()
        .map(|text| metadata_version::parse(text).ok_or(text))
        .transpose();
    let version = match version {
        Ok(version) => version,
        Err(text) => {
            return Ok(ToolOutput::failure(
                Vec::new(),
                vec![format!("Unknown metadata.version '{text}'.")],
            ));
        }
    };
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
    let is_newer = super::upgrade::is_newer_than_tools(context);
    let default = is_newer.then(|| config.releases.release.metadata_version());
    Ok(storage::format_at(
        context.settings().release(),
        version.or(default),
        &[directory],
        already,
    ))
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
