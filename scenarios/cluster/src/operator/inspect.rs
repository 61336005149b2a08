//! Shows the containers of a cluster and the nodes of its ZooKeeper.

use models::World;
use models::message::migration::MigrationZnode;
use models::state::slots::{Slot, Value};
use models::state::zookeeper::ZooKeeper;
use models::terms::ids::{BrokerId, Partition};
use models::world::migration::MigrationView;
use sim_core::Action;
use sim_formats::names;
use sim_tools::command::inspect::Containers;
use sim_tools::command::logs::LogQuery;
use sim_tools::command::process::ProcessChange;
use sim_tools::deployment::{Instance, Process};
use sim_tools::tools::containers::{Container, ContainerState};
use sim_tools::tools::dump_log::TIME;
use sim_tools::tools::output::{ToolOutput, comma_list};

use crate::context::{Context, Core};
use crate::execution::{NotModelled, refuse};
use crate::processes;
use crate::state::{live, tree};
use crate::view::CLUSTER_ID;

/// `docker ps`
pub(crate) fn list_containers(core: &Core<'_>, flags: &Containers) -> Result<ToolOutput, String> {
    let (world, nodes) = (core.world(), &core.settings.nodes);
    let container = |row: Instance| Container {
        image: row
            .image
            .clone()
            .unwrap_or_else(|| format!("kafka:{}", core.settings.release_name())),
        state: match row.process {
            Some(Process::Node(id)) if !processes::is_running(world, id) => ContainerState::Exited,
            Some(Process::Node(id)) if is_paused(world, id) => ContainerState::Paused,
            Some(Process::ZooKeeper(number)) if is_server_down(world, number) => ContainerState::Exited,
            None if row.exits => ContainerState::Exited,
            Some(_) | None => ContainerState::Running,
        },
        row,
    };
    flags.list(nodes, nodes.containers().into_iter().map(container).collect())
}

fn is_paused(world: &World<'_>, id: BrokerId) -> bool {
    let resume = processes::find_process(world, id.0).map(|process| process.event(ProcessChange::Resume));
    resume.is_some_and(|event| world.find(&Action::Environment(event)).is_some())
}

/// Returns true if a ZooKeeper server is down. Without Zab, the world only counts them, and they are taken to be the first ones.
fn is_server_down(world: &World<'_>, number: u32) -> bool {
    match world.config().servers().find(|id| u32::from(id.0) == number) {
        Some(id) => matches!(world.get(Slot::ZkServer(id)), Value::ZkServer(server) if !server.member.is_up()),
        None => tree(world).is_some_and(|tree| number <= u32::from(tree.servers_down)),
    }
}

/// `docker logs`, and `cat` of a file such as `server.log`.
pub(crate) fn print_logs(context: &dyn Context<'_>, query: &LogQuery) -> Result<ToolOutput, NotModelled> {
    let core = context.core();
    let recorder = core.logs.as_ref();
    let recorder =
        recorder.ok_or_else(|| NotModelled("only the cluster of a shell or a server keeps logs".to_owned()))?;
    let deployment = crate::server_logs::Deployment {
        config: core.world().config(),
        version: core.settings.version(),
        cluster_id: CLUSTER_ID,
        address: &|id| context.choices().address(id),
        directories: &|id| core.settings.directory_paths(id),
    };
    let (lines, notes) = crate::server_logs::print(recorder, &deployment, query, core.time_of_day());
    Ok(ToolOutput::success(lines).after(notes.iter().map(|note| format!("sim: {note}"))))
}

/// Reads a node of ZooKeeper.
pub(crate) fn read_znode(
    core: &Core<'_>,
    path: &str,
    read: impl Fn(&ZooKeeper, &[&str]) -> Result<Option<String>, NotModelled>,
) -> Result<ToolOutput, NotModelled> {
    let world = core.world();
    let tree = tree(world).ok_or_else(|| NotModelled("the cluster has no ZooKeeper".to_owned()))?;
    let failure = |text: &str| ToolOutput::failure(Vec::new(), vec![format!("{text} {path}")]);
    if !world.config().has_majority(tree.servers_down) {
        return Ok(failure("KeeperErrorCode = ConnectionLoss for"));
    }
    let parts: Vec<&str> = path.split('/').filter(|part| !part.is_empty()).collect();
    Ok(match read(tree, &parts)? {
        Some(line) => ToolOutput::success(vec![line]),
        None => failure("Node does not exist:"),
    })
}

/// Returns the partitions of a topic that have a state.
fn stored_partitions(world: &World<'_>, tree: &ZooKeeper, topic: &str) -> Vec<Partition> {
    names::partitions(world.config(), topic)
        .filter(|partition| tree.cluster.partition(*partition).is_some())
        .collect()
}

/// `ls PATH`. Returns `None` if the node does not exist.
pub(crate) fn znode_children(
    world: &World<'_>,
    tree: &ZooKeeper,
    path: &[&str],
) -> Result<Option<String>, NotModelled> {
    let config = world.config();
    let mut names: Vec<String> = match path {
        ["brokers"] => ["ids", "seqid", "topics"].map(str::to_owned).into(),
        ["brokers", "ids"] => live(&tree.cluster).map(|id| id.to_string()).collect(),
        ["brokers", "topics"] => {
            let partitions = tree.cluster.partitions();
            partitions.map(|(at, _)| config.topic_of(at).name.clone()).collect()
        }
        ["brokers", "topics", topic, ..] if stored_partitions(world, tree, topic).is_empty() => return Ok(None),
        ["brokers", "topics", _] => vec!["partitions".to_owned()],
        ["brokers", "topics", topic, "partitions"] => {
            let partitions = stored_partitions(world, tree, topic).into_iter();
            partitions.map(|at| config.placed(at).number.to_string()).collect()
        }
        _ => {
            return refuse("ls is modelled for /brokers/ids and /brokers/topics");
        }
    };
    names.sort_unstable();
    names.dedup();
    Ok(Some(format!("[{}]", names.join(", "))))
}

/// Returns the content of `/migration`. Kafka: `MigrationZNode`.
fn migration_json(controller: BrokerId, znode: MigrationZnode) -> String {
    let unknown = || "-1".to_owned();
    let offset = znode.position.map_or_else(unknown, |at| at.offset.to_string());
    let log_epoch = znode.position.map_or_else(unknown, |at| at.epoch.0.to_string());
    let fields = [
        format!(r#""kraft_metadata_offset":{offset}"#),
        format!(r#""kraft_controller_id":{controller}"#),
        format!(r#""kraft_metadata_epoch":{log_epoch}"#),
        format!(r#""kraft_controller_epoch":{}"#, znode.epoch.0),
    ];
    format!(r#"{{"version":0,{}}}"#, fields.join(","))
}

/// `get PATH`. Returns `None` if the node does not exist. Kafka: `ZkData`.
pub(crate) fn znode_data(core: &Core<'_>, tree: &ZooKeeper, path: &[&str]) -> Result<Option<String>, NotModelled> {
    let state = |partition: Partition| {
        let state = tree.cluster.partition(partition)?;
        let writer = tree.written_by[usize::from(partition.0)].0;
        let epoch = state.leader_epoch.0;
        let leader = state.leader.map_or(-1, |id| i64::from(id.0));
        let isr = comma_list(&state.isr);
        Some(format!(
            r#"{{"controller_epoch":{writer},"leader":{leader},"version":1,"leader_epoch":{epoch},"isr":[{isr}]}}"#
        ))
    };
    let migration = MigrationView::of(core.world()).map(|view| view.nodes);
    let claim = migration
        .and_then(|nodes| nodes.claimed_in)
        .map_or(-1, |epoch| i64::from(epoch.0));
    // Differs from Kafka: the timestamp in ZooKeeper's node `/controller` is the start of the cluster. In Kafka it is
    // the time of the election.
    let controller = |id: BrokerId| {
        if core.settings.version() >= (3, 4) {
            format!(r#"{{"version":2,"brokerid":{id},"timestamp":"{TIME}","kraftControllerEpoch":{claim}}}"#)
        } else {
            format!(r#"{{"version":1,"brokerid":{id},"timestamp":"{TIME}"}}"#)
        }
    };
    Ok(match path {
        ["controller"] => tree.controller.map(controller),
        ["migration"] => migration
            .and_then(|nodes| nodes.migration)
            .map(|znode| migration_json(core.world().config().migration().controller, znode)),
        ["controller_epoch"] => Some(tree.controller_epoch.0.to_string()),
        ["brokers", "topics", topic, "partitions", number, "state"] => {
            let config = core.world().config();
            let mut partitions = stored_partitions(core.world(), tree, topic).into_iter();
            let named = partitions.find(|at| config.placed(*at).number.to_string() == *number);
            named.and_then(state)
        }
        _ => {
            let known = "/controller, /controller_epoch, /migration and /brokers/topics/TOPIC/partitions/0/state";
            return refuse(format!("get is modelled for {known}"));
        }
    })
}
