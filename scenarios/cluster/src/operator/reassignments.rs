//! `kafka-reassign-partitions`: proposes, starts, verifies, cancels and lists reassignments.

use models::World;
use models::decisions::reassignment::difference;
use models::message::Command;
use models::terms::Code;
use models::terms::disks::LogCommand;
use models::terms::ids::{BrokerId, Brokers};
use sim_core::Span;
use sim_formats::names::{name, partition, topic};
use sim_tools::command::tools::admin::ReassignPartitions;
use sim_tools::command::tools::values::{FolderMove, Plan};
use sim_tools::ids::TopicPartition;
use sim_tools::tools::configs::Move;
use sim_tools::tools::log_dirs;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::reassign::{
    Limits, Progress, Row, Throttles, cancel, cancel_and_clear, execute, existing, limited, list, not_cancelled,
    unknown_broker, unknown_topic, verify,
};
use sim_tools::tools::view::Reassignment;

use crate::applications::ApplicationContext;
use crate::context::Context;
use crate::driver::{Driver, Goal};
use crate::execution::Origin;
use crate::files::{FolderKind, log_command};
use crate::growth;
use crate::state::{controlled, image, life, live, replica, replica_log};
use crate::view::proposal::{ProposalRequest, answering, proposal_by_racks, usable};
use crate::view::{brokers, moving, unmoved, unreverted};

/// The default of `--timeout`.
const MOVE_TIMEOUT: Span = Span::from_s(10);

/// `kafka-reassign-partitions`
pub(crate) fn run_reassign_partitions(
    context: &mut dyn ApplicationContext<'_>,
    flags: &ReassignPartitions,
    origin: Origin,
) -> ToolOutput {
    let Plan { targets, folders } = &flags.reassignment_json_file.clone().unwrap_or_default();
    let throttles = if flags.preserve_throttles {
        Throttles::Preserve
    } else {
        Throttles::Clear
    };
    if flags.generate {
        let topics = flags.topics_to_move_json_file.as_deref().unwrap_or_default();
        propose_reassignment(context, origin.line, origin.asked, topics, flags)
    } else if flags.execute {
        let limits = Limits {
            between_brokers: flags.throttle.clone(),
            between_folders: flags.replica_alter_log_dirs_throttle.clone(),
        };
        let mut output = reassign(context, targets, flags.additional, &limits);
        if output.exit_code == 0 {
            move_between_directories(context, folders, &limits, &mut output);
        }
        output
    } else if flags.verify {
        verify_replicas(context, targets, folders, throttles)
    } else if flags.cancel {
        cancel_moves(context, folders);
        let partitions: Vec<TopicPartition> = targets.iter().map(|(name, _)| name.clone()).collect();
        cancel_reassignment(context, &partitions, throttles)
    } else {
        list(&reassignments(context.world()))
    }
}

/// `--generate`: the tool reads the assignment from the broker `asked`, or from the controller, and places the replicas
/// itself.
fn propose_reassignment(
    context: &mut dyn Context<'_>,
    line: usize,
    asked: Option<BrokerId>,
    topics: &[String],
    flags: &ReassignPartitions,
) -> ToolOutput {
    let among = &flags.broker_list;
    let (chooser, core) = context.choices_and_core();
    let config = core.world().config();
    let cluster = match asked {
        Some(id) => image(core.world(), id),
        None => controlled(core.world()),
    };
    let usable = usable(cluster, among);
    let mut wanted = Vec::new();
    let mut choices = Vec::new();
    for topic_name in topics {
        let index = topic(config, topic_name).filter(|index| cluster.topic(*index).is_some());
        let Some(index) = index else {
            return unknown_topic(topic_name);
        };
        let partitions = config.partitions_of(index);
        wanted.push(partitions.map(|id| (id, name(config, id))).collect());
        choices.extend(chooser.placement_choices(line, topic_name, &usable));
    }
    let wish = ProposalRequest {
        edition: core.settings.release(),
        topics: &wanted,
        among,
    };
    let mut choices = choices.into_iter();
    let mut choose = |_: &'static str, of: usize| choices.next().unwrap_or(0).min(of.max(1) - 1);
    let mut racks = config.racks.clone();
    racks.retain(|_, _| !flags.disable_rack_aware);
    proposal_by_racks(cluster, &wish, &racks, &mut choose, |id| {
        core.settings.log_directory(id)
    })
}

/// `--execute` with `log_dirs`: sets the throttle of the brokers, and starts their copies (`AlterReplicaLogDirs`).
fn move_between_directories(
    context: &mut dyn ApplicationContext<'_>,
    moves: &[FolderMove],
    limits: &Limits,
    output: &mut ToolOutput,
) {
    let release = context.settings().release();
    if let Some(rate) = &limits.between_folders {
        let brokers = moves.iter().map(|(_, id, _)| *id);
        context.configs_mut().limit_moves(rate, brokers);
    }
    for (name, id, folder) in moves {
        let Some(partition) = partition(context.world().config(), name) else {
            continue;
        };
        let mut directories = context.log_manager().directories(*id).into_iter();
        let states = || life(context.world(), *id).directories.as_ref();
        let is_usable = |index| states().is_none_or(|all| all.is_online(index));
        let found = directories.find(|(index, path)| path == folder.trim_end_matches('/') && is_usable(*index));
        let Some((target, path)) = found else {
            output.stdout.extend(log_dirs::not_moved(release, name, *id));
            output.exit_code = 1;
            return;
        };
        if context.world().config().disks.directories > 1 {
            // The tool retries until a new replica exists.
            context.run(context.now() + MOVE_TIMEOUT, &Goal::Loaded(*id, partition));
            context.perform(&log_command((*id, partition), LogCommand::Move(target)));
            context.disturb();
        }
        output.stdout.push(log_dirs::moved(release, name, *id, &path));
    }
}

/// `--cancel` with `log_dirs`: a move to the present directory deletes the copy.
fn cancel_moves(context: &mut dyn ApplicationContext<'_>, moves: &[FolderMove]) {
    for (name, id, _) in moves {
        let Some(partition) = partition(context.world().config(), name) else {
            continue;
        };
        let manager = context.log_manager();
        let copy = manager.directory_of_folder(*id, partition, FolderKind::Future);
        if let Some(present) = copy.and(manager.directory_of(*id, partition)) {
            context.perform(&log_command((*id, partition), LogCommand::Move(present)));
        }
    }
}

/// `--verify` with `log_dirs`
fn verify_replicas(
    context: &mut dyn ApplicationContext<'_>,
    replicas: &[Row],
    folders: &[FolderMove],
    throttles: Throttles,
) -> ToolOutput {
    let (mut lines, mut is_copying) = (Vec::new(), false);
    for wanted @ (name, id, _) in folders {
        let partition = partition(context.world().config(), name);
        let partition = partition.filter(|one| replica_log(context.world(), *id, *one).is_some());
        let partition = partition.filter(|one| !replica(context.world(), *id, *one).has_failed_log);
        let manager = context.log_manager();
        let [found, future] = [FolderKind::Current, FolderKind::Future].map(|kind| {
            let index = manager.directory_of_folder(*id, partition?, kind)?;
            let (_, path) = manager.directories(*id).into_iter().nth(index.0.into())?;
            Some(path)
        });
        is_copying |= future.is_some();
        lines.push(log_dirs::move_status(wanted, found.as_deref(), future.as_deref()));
    }
    let throttles = if is_copying { Throttles::Preserve } else { throttles };
    let mut output = verify_reassignment(context, replicas, throttles);
    if !lines.is_empty() {
        // The tool then prints no empty line.
        let empty = output.stdout.iter().position(String::is_empty);
        let end = output.stdout.len();
        output.stdout.splice(empty.map_or(end..end, |at| at..at + 1), lines);
    }
    output
}

/// `--execute`: the tool checks for active reassignments and unknown brokers before it sends the request.
fn reassign(
    context: &mut dyn ApplicationContext<'_>,
    targets: &[Row],
    additional: bool,
    limits: &Limits,
) -> ToolOutput {
    let config = &*context.world().shared_config();
    let cluster = controlled(context.world());
    if !additional && !reassignments(context.world()).is_empty() {
        return existing();
    }
    // Kafka: `ReassignPartitionsCommand.verifyBrokerIds`.
    let nodes: Vec<BrokerId> = live(cluster).collect();
    let asked = targets.iter().flat_map(|(_, replicas)| replicas).copied();
    if let Some(unknown) = asked.filter(|id| !nodes.contains(id)).min() {
        return unknown_broker(context.settings().release(), unknown);
    }
    let state = |name: &TopicPartition| cluster.partition(partition(config, name)?);
    let current = targets
        .iter()
        .filter_map(|(name, _)| Some((name.clone(), brokers(&state(name)?.replicas))));
    let current: Vec<Row> = current.collect();
    if let Some(rate) = &limits.between_brokers {
        let moves = targets.iter().filter_map(|(name, replicas)| {
            let state = state(name)?;
            let from = brokers(&difference(&state.replicas, &state.adding));
            let to = replicas.iter().filter(|id| !from.contains(id)).copied().collect();
            Some((name.clone(), from, to))
        });
        let moves: Vec<Move> = moves.collect();
        context.configs_mut().limit(rate, &moves);
    }
    let mut refused = Vec::new();
    for (name, replicas) in targets {
        let target: Brokers = replicas.iter().copied().collect();
        let result = match partition(config, name) {
            Some(partition) if growth::reserve_replicas(context, partition, &target).is_err() => {
                Some(Err(Code::InvalidReplicaAssignment))
            }
            Some(partition) => context.request_controller(Command::Reassign(partition, target)),
            None => Some(Err(Code::UnknownTopicOrPartition)),
        };
        if let Err(code) = result.unwrap_or(Err(Code::RequestTimedOut)) {
            refused.push((name.clone(), unmoved(code)));
        }
    }
    let several = context.log_manager().folder_names();
    let settings = context.settings();
    let single = answering(controlled(context.world()), |id| settings.log_directory(id));
    let folder = |partition: &TopicPartition, id| {
        let known = several.get(&(id, partition.clone())).cloned();
        single(partition, id).map(|single| known.unwrap_or(single))
    };
    limited(execute(settings.release(), current, &refused, &folder), limits)
}

/// `--verify`
fn verify_reassignment(context: &mut dyn Context<'_>, targets: &[Row], throttles: Throttles) -> ToolOutput {
    let any_active = !reassignments(context.world()).is_empty();
    if !any_active && throttles == Throttles::Clear {
        context
            .configs_mut()
            .unlimit(targets.iter().map(|(name, _)| name.topic.as_str()));
    }
    let config = context.world().config();
    let cluster = controlled(context.world());
    let progress = targets.iter().map(|(name, replicas)| {
        let state = partition(config, name).and_then(|id| cluster.partition(id));
        Progress {
            partition: name.clone(),
            wanted: replicas.clone(),
            found: state.map(|state| brokers(&state.replicas)),
            moves: state.is_some_and(|state| moving(state).is_some()),
        }
    });
    let progress: Vec<Progress> = progress.collect();
    let brokers = registered_brokers(context.world());
    verify(context.settings().release(), &progress, any_active, &brokers, throttles)
}

/// `--cancel`
fn cancel_reassignment(
    context: &mut dyn Driver<'_>,
    partitions: &[TopicPartition],
    throttles: Throttles,
) -> ToolOutput {
    let config = &*context.world().shared_config();
    let mut cancelled = Vec::new();
    let mut refused = Vec::new();
    for name in partitions {
        let Some(partition) = partition(config, name) else {
            continue;
        };
        match context.request_controller(Command::CancelReassignment(partition)) {
            Some(Ok(())) => cancelled.push(name.clone()),
            // The tool first asks for the active reassignments.
            Some(Err(Code::NoReassignmentInProgress | Code::UnknownTopicOrPartition)) => {}
            Some(Err(code)) => refused.push((name.clone(), unreverted(code, name))),
            None => refused.push((name.clone(), unmoved(Code::RequestTimedOut))),
        }
    }
    if !refused.is_empty() {
        return not_cancelled(&refused);
    }
    if throttles == Throttles::Preserve {
        return cancel(&cancelled);
    }
    let topics = || partitions.iter().map(|name| name.topic.as_str());
    context.configs_mut().unlimit(topics());
    cancel_and_clear(&cancelled, topics().collect(), &registered_brokers(context.world()))
}

/// Returns the active reassignments.
fn reassignments(world: &World<'_>) -> Vec<(TopicPartition, Reassignment)> {
    let config = world.config();
    let partitions = controlled(world).partitions();
    let active = partitions.filter_map(|(id, state)| Some((name(config, id), moving(state)?)));
    active.collect()
}

fn registered_brokers(world: &World<'_>) -> Vec<BrokerId> {
    let known = controlled(world).brokers().iter();
    known.map(|(id, _)| *id).collect()
}
