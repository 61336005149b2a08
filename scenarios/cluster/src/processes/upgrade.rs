//! `.upgrade`: restarts a node with another release or mode.

use models::World;
use models::levels::{Program, Release};
use models::message::Command;
use models::message::upgrade::UpgradeCommand;
use models::terms::ids::Node;
use sim_core::{Action, Span};
use sim_formats::build::process_node;
use sim_tools::command::process::ProcessChange;
use sim_tools::ids::NodeId;
use sim_tools::tools::output::ToolOutput;

use super::events::{Process, find_process, is_running};
use super::migration;
use crate::driver::{Driver, Goal};
use crate::execution::{NotModelled, refuse};
use crate::state::controlled;

/// The time after which a node that has not shut down is killed. Kafka: `BrokerServer.shutdown`.
const STOP_MAX: Span = Span::from_s(300);

/// The longest wait for a restarted node and its replicas.
const START_MAX: Span = Span::from_s(60);

/// Restarts nodes one after the other, and lets the cluster settle after each. Stops at a node that does not stay up.
pub(super) fn restart_as(
    context: &mut dyn Driver<'_>,
    nodes: &[NodeId],
    program: Program,
) -> Result<ToolOutput, NotModelled> {
    check(context.world(), nodes, program)?;
    for node in nodes {
        // A controller without a quorum has no process that could stop.
        let process = find_process(context.world(), node.0);
        if let Some(process) = process {
            stop(context, *node, process);
        }
        install(context, *node, program);
        if process.is_some_and(|process| !context.inject(process.event(ProcessChange::Start))) {
            return refuse(format!("node {node} cannot start, because its disk has failed"));
        }
        context.disturb();
        context.run(context.now() + START_MAX, &Goal::SettledOrThrottled);
        if let Some(error) = program
            .release
            .and_then(|release| failure(context.world(), *node, release))
        {
            return Ok(ToolOutput::failure(Vec::new(), vec![error]));
        }
    }
    Ok(ToolOutput::default())
}

fn check(world: &World<'_>, nodes: &[NodeId], program: Program) -> Result<(), NotModelled> {
    if let Some(mode) = program.mode {
        migration::check_mode(world.config(), nodes, mode)?;
    }
    if program.release.is_some() && world.config().has_zookeeper() {
        return refuse("a node can change its release only with KRaft");
    }
    Ok(())
}

fn stop(context: &mut dyn Driver<'_>, node: NodeId, process: Process) {
    if context.inject(process.event(ProcessChange::Stop)) {
        let can_start = Goal::Possible(Action::Environment(process.event(ProcessChange::Start)));
        context.run(context.now() + STOP_MAX, &can_start);
    }
    if is_running(context.world(), node) {
        context.inject(process.event(ProcessChange::Kill));
    }
}

/// Gives a stopped node the program of its next start.
fn install(context: &mut dyn Driver<'_>, node: NodeId, program: Program) {
    if let Some(mode) = program.mode {
        migration::configure(context, node, mode);
    }
    if let Some(release) = program.release {
        let command = UpgradeCommand::RestartAs(process_node(context.world().config(), node), release);
        context.perform(&Action::Command(Node::Controller, Command::Upgrade(command)));
    }
}

/// Returns the reason why a node does not run this release now, if a level is that reason.
fn failure(world: &World<'_>, node: NodeId, release: Release) -> Option<String> {
    let levels = controlled(world).levels(world.config());
    let feature = release.unsupported(&levels).next()?;
    let effect = match find_process(world, node.0) {
        None => "keeps its release",
        Some(_) if is_running(world, node) => return None,
        Some(_) => "has ended",
    };
    let level = feature.level_name(levels.get(feature));
    Some(format!(
        "node {node} {effect}, because {release} does not support the finalized {feature}={level}"
    ))
}
