//! The way of an admin tool to a broker: its start, its timeouts, and its warnings.
//!
//! A tool takes 0.6 seconds, or times out after 60 if it lacks a broker or the majority that it needs.

use models::World;
use models::terms::ids::BrokerId;
use models::world::migration::MigrationView;
use sim_core::Span;
use sim_explain::stream::availability::has_majority;
use sim_tools::command::tools::{Tool, ToolCall};
use sim_tools::command::unavailable::{Needed, controller_timeout};
use sim_tools::tools::KafkaRelease;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::topics::{AdminCall, Failure, Timeout, TimeoutPhase, failed};

use super::configs::check_flags;
use super::topics::reserve_for_topics;
use crate::agenda::ToolRequest;
use crate::context::Context;
use crate::driver::Driver;
use crate::execution::{NotModelled, refuse};
use crate::state::{has_controller, has_lost_zookeeper, is_working, tree};

/// The time from the start of a tool to its request.
const TOOL_START: Span = Span::from_ms(600);

/// `default.api.timeout.ms` of the admin client.
pub const CALL_TIMEOUT: Span = Span::from_s(60);

/// The interval at which a tool tries again.
const RETRY: Span = Span::from_ms(500);

/// The time in an error message, in milliseconds since 1970. Only its form matters.
pub(super) const SOME_TIME: i64 = 1_600_000_000_000;

/// Returns the time from the start of a tool to its request.
pub(crate) fn start_delay(context: &dyn Context<'_>) -> Span {
    context
        .choices()
        .tool_start()
        .map_or(TOOL_START, |start| start.min(TOOL_START))
}

/// Returns the first server of a tool that responds, or else its first server.
pub(crate) fn bootstrap_server(world: &World<'_>, call: &ToolCall) -> Result<BrokerId, NotModelled> {
    let all: Vec<BrokerId> = world.config().broker_ids().collect();
    let servers = match &call.servers[..] {
        [first, ..] if !all.contains(first) && call.bootstrap.starts_with("node-") => {
            return refuse(format!("there is no broker {first}"));
        }
        [_, ..] if call.servers.iter().all(|id| all.contains(id)) => &call.servers,
        _ => &all,
    };
    let working = servers.iter().find(|id| is_working(world, **id));
    let first = working.or(servers.first()).copied();
    first.ok_or_else(|| NotModelled("the cluster has no broker".to_owned()))
}

/// Lets a tool retry until the nodes that it needs are available. Returns its output if it times out.
pub(crate) fn await_cluster(context: &mut dyn Driver<'_>, call: &ToolCall) -> Result<Option<ToolOutput>, NotModelled> {
    let Some(needed) = Needed::by(call).filter(|_| !reads_zookeeper(context.world(), call)) else {
        return Ok(None);
    };
    let limit = context.now() + CALL_TIMEOUT;
    loop {
        let (world, release) = (context.world(), context.settings().release());
        let asked = bootstrap_server(world, call)?;
        let is_available = match needed {
            Needed::Broker => true,
            Needed::Controller => has_controller(world),
            Needed::MetadataWrite => can_write_metadata(world),
        };
        let is_over = context.now() >= limit || context.observer().is_over();
        match (is_working(world, asked), is_available, is_over) {
            (true, true, _) => return Ok(None),
            (false, _, true) => return Ok(Some(no_response_output(release, call))),
            (true, false, true) => return Ok(Some(controller_timeout(release, call, asked, SOME_TIME))),
            (_, _, false) => context.wait(RETRY),
        }
    }
}

/// Returns true if a tool reads its answer from ZooKeeper, so that the state of brokers does not matter.
///
/// Kafka: `TopicCommand.ZookeeperTopicService`. It was removed before there were migrations.
pub(crate) fn reads_zookeeper(world: &World<'_>, call: &ToolCall) -> bool {
    call.reads_zookeeper() && tree(world).is_some() && MigrationView::of(world).is_none()
}

/// Returns true if a controller works, and reaches a majority of its quorum or of ZooKeeper.
fn can_write_metadata(world: &World<'_>) -> bool {
    if MigrationView::of(world).is_some_and(|view| view.has_left_zookeeper()) {
        return has_controller(world);
    }
    let reaches_zookeeper = |id| is_working(world, id) && !has_lost_zookeeper(world, id);
    has_majority(world)
        && has_controller(world)
        && tree(world).is_none_or(|tree| tree.controller.is_some_and(reaches_zookeeper))
}

/// Makes room for what a tool creates.
pub(crate) fn prepare_tool(context: &mut dyn Driver<'_>, tool: &Tool) -> Result<(), NotModelled> {
    match tool {
        Tool::Topics(flags) => reserve_for_topics(context, flags),
        Tool::Configs(flags) => check_flags(flags),
        Tool::MetadataQuorum(_) if !context.world().config().has_quorum() => refuse(
            "kafka-metadata-quorum is not modelled with one controller: a scenario with three controllers has a quorum",
        ),
        _ => Ok(()),
    }
}

/// Returns true if the request of a tool is handled. A broker that is down or suspended never responds.
pub(crate) fn is_served(world: &World<'_>, request: &ToolRequest) -> bool {
    if reads_zookeeper(world, &request.call) {
        return has_majority(world);
    }
    if world.config().broker_ids().any(|id| id == request.bootstrap) {
        return is_working(world, request.bootstrap);
    }
    // With `--bootstrap-controller`, settings can be changed while no broker runs.
    matches!(&request.call.tool, Tool::Configs(flags) if flags.alter) && has_controller(world)
}

/// Returns the output of a command that times out, because a broker does not reach ZooKeeper or a controller.
pub(crate) fn timeout_output(
    context: &mut dyn Context<'_>,
    request: &ToolRequest,
    asked: BrokerId,
) -> Option<ToolOutput> {
    let sent = TimeoutPhase::ForAnswer {
        correlation_id: 0,
        node: asked,
        next_allowed_try_ms: SOME_TIME,
    };
    let Tool::Topics(flags) = &request.call.tool else {
        return None;
    };
    if reads_zookeeper(context.world(), &request.call) {
        return None;
    }
    let (call, waited) = if flags.describe && has_lost_zookeeper(context.world(), asked) {
        // The tool also asks the controller for reassignments, and prints that error first.
        if context.choices_mut().finds_no_controller(request.line) {
            (AdminCall::ListPartitionReassignments, TimeoutPhase::ForNode)
        } else {
            (AdminCall::DescribeConfigs, sent)
        }
    } else if has_controller(context.world()) {
        return None;
    } else if flags.describe {
        (AdminCall::ListPartitionReassignments, sent)
    } else if flags.create {
        (AdminCall::CreateTopics, sent)
    } else {
        return None;
    };
    let mut output = timed_out(context.settings().release(), call, waited);
    if matches!(waited, TimeoutPhase::ForAnswer { .. }) {
        let (choices, core) = context.choices_and_core();
        let warnings = choices.connection_warnings(&core.timed, request.line, asked);
        output.stderr.splice(0..0, warnings);
    }
    Some(output)
}

/// Adds warnings to a table. Its tool may try any broker that `asked` considers alive.
pub(crate) fn with_warnings(
    context: &mut dyn Context<'_>,
    request: &ToolRequest,
    asked: BrokerId,
    mut output: ToolOutput,
) -> ToolOutput {
    let reads = match &request.call.tool {
        Tool::Topics(flags) => (flags.describe || flags.list) && !reads_zookeeper(context.world(), &request.call),
        Tool::MetadataQuorum(_) => request.call.words.has("describe"),
        tool => matches!(tool, Tool::GetOffsets(_)),
    };
    if reads && output.exit_code == 0 {
        let (choices, core) = context.choices_and_core();
        output
            .stderr
            .extend(choices.connection_warnings(&core.timed, request.line, asked));
    }
    output
}

/// Returns the output of a tool that reaches no broker.
pub(crate) fn no_response_output(edition: KafkaRelease, call: &ToolCall) -> ToolOutput {
    match &call.tool {
        Tool::Topics(_) if call.reads_zookeeper() => {
            let error = "kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING";
            ToolOutput::failure(Vec::new(), vec![error.to_owned()])
        }
        Tool::Topics(flags) if flags.create => timed_out(edition, AdminCall::CreateTopics, TimeoutPhase::ForNode),
        // Kafka: all other verbs list the topics first.
        Tool::Topics(_) => timed_out(edition, AdminCall::ListTopics, TimeoutPhase::ForNode),
        Tool::Kcat(_) => sim_tools::tools::kcat::no_broker(),
        _ => {
            let program = &call.words.program;
            let error = format!("{program} gets no response: the broker does not run, or waits for others");
            ToolOutput::failure(Vec::new(), vec![error])
        }
    }
}

/// Returns the output of `kafka-topics` for a call without a response.
pub fn timed_out(edition: KafkaRelease, call: AdminCall, waited: TimeoutPhase) -> ToolOutput {
    let timeout = Timeout {
        call,
        waited,
        deadline_ms: SOME_TIME,
        timed_out_at_ms: SOME_TIME,
    };
    failed(edition, &Failure::TimedOut(timeout))
}
