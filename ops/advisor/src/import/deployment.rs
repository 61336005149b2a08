//! The rows of the deployment: the names, ports, listeners and directories of nodes, and the other containers beside them.

use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::coverage::Gap;
use sim_tools::deployment::{Address, Instance, Process, Storage};
use sim_tools::ids::NodeId;

use super::nodes::Node;

/// Maximum ports of a range.
const RANGE_MAX: usize = 200;

/// The log directory of images without `log.dirs`, by a part of their name.
const LOG_DIRS: [(&str, &str); 4] = [
    ("bitnami", "/bitnami/kafka/data"),
    ("confluentinc/", "/var/lib/kafka/data"),
    ("apache/kafka", "/tmp/kafka-logs"),
    ("wurstmeister/", "/kafka/kafka-logs"),
];

/// A container without a node of Kafka.
#[derive(Clone, Debug)]
pub(super) struct Other {
    pub row: Instance,
    pub is_zookeeper: bool,
    /// What can make an audit wrong, if a volume holds only a part of its data.
    pub doubt: Option<Gap>,
}

/// Returns the ports of a text such as `127.0.0.1:9092:9092/tcp`. Each replica takes the next port of a range of the host.
///
/// Docker chooses a random port of the host for `9092` alone, so no command can name that one.
pub(super) fn published(text: &str, replica: usize) -> Vec<(u16, u16)> {
    let range = |text: &str| -> Option<Vec<u16>> {
        let (first, last) = text.split_once('-').unwrap_or((text, text));
        Some(
            (first.trim().parse().ok()?..=last.trim().parse().ok()?)
                .take(RANGE_MAX)
                .collect(),
        )
    };
    let mut parts = text.split('/').next().unwrap_or_default().rsplit(':').map(range);
    let (Some(Some(inner)), Some(Some(outer))) = (parts.next(), parts.next()) else {
        return Vec::new();
    };
    outer.into_iter().skip(replica * inner.len()).zip(inner).collect()
}

/// Returns the kind of a volume by its source: nothing, a name, or a path of the host. `below` is the rest of the path.
pub(super) fn storage(source: &str, below: &str) -> Storage {
    match source {
        "" => Storage::Container,
        _ if source.contains(['/', '\\']) || source.starts_with(['.', '~']) => {
            Storage::Folder(format!("{}{below}", source.trim_end_matches('/')))
        }
        _ => Storage::Volume(source.to_owned()),
    }
}

/// Returns true if the target of a volume looks like a folder for data.
pub(super) fn holds_data(target: &str) -> bool {
    let target = target.trim_end_matches('/');
    target.contains("data") || target.ends_with("zookeeper") || target == "/bitnami" || target.contains("-logs")
}

/// Adds the deployment to a scenario.
pub(super) fn add(nodes: &[(Option<u32>, Node)], others: &[Other], scenario: &mut Scenario) {
    let voters: Vec<&str> = nodes
        .iter()
        .filter_map(|(_, node)| node.get("controller.quorum.voters"))
        .collect();
    let rows = nodes.iter().filter_map(|(id, node)| of_node((*id)?, node, &voters));
    scenario.deployment = rows.collect();
    let mut others = others.to_vec();
    if matches!(scenario.control, Control::ZooKeeper { .. }) {
        let servers = nodes.iter().find_map(|(_, node)| node.get("zookeeper.connect"));
        number_servers(servers.unwrap_or_default(), &mut others);
    }
    if scenario.deployment.iter().any(Instance::is_container) {
        scenario.deployment.extend(others.into_iter().map(|other| other.row));
    }
}

fn list(text: Option<&str>) -> Vec<String> {
    let items = text.unwrap_or_default().split(',').map(str::trim);
    items.filter(|item| !item.is_empty()).map(str::to_owned).collect()
}

/// Returns a gap for each controller that does not listen on the port that `controller.quorum.voters` has for its container.
pub(super) fn unreachable_voters(nodes: &[Node]) -> impl Iterator<Item = Gap> {
    let voters = Vec::from_iter(nodes.iter().flat_map(|node| list(node.get("controller.quorum.voters"))));
    nodes
        .iter()
        .filter(|node| node.is_controller())
        .filter_map(move |node| {
            let listeners = list(node.get("listeners"));
            let ports: Option<Vec<u16>> = listeners.iter().map(|text| Address::of(text).port).collect();
            let ports = ports.filter(|ports| !ports.is_empty())?;
            let addresses = voters
                .iter()
                .filter_map(|voter| Some(Address::of(voter.split_once('@')?.1)));
            let mut of_this_node = addresses.filter(|address| node.hosts.iter().any(|host| host == address.host));
            let port = of_this_node.find_map(|address| address.port.filter(|port| !ports.contains(port)))?;
            Some(Gap {
                name: format!("{}:{port} in controller.quorum.voters", node.name),
                reason: "the controller listens on another port, so it cannot be reached".to_owned(),
            })
        })
}

/// Completes the row of a node from its settings. `voters` has the values of `controller.quorum.voters`.
fn of_node(id: u32, node: &Node, voters: &[&str]) -> Option<Instance> {
    let mut row = node.row.clone()?;
    row.process = Some(Process::Node(NodeId(id)));
    let image = row.image.clone().unwrap_or_default();
    let of_controllers = list(node.get("controller.listener.names").or(Some("CONTROLLER")));
    let is_for_controllers = |text: &String| of_controllers.iter().any(|name| name == Address::of(text).listener);
    let (controller, listeners): (Vec<_>, Vec<_>) =
        list(node.get("listeners")).into_iter().partition(is_for_controllers);
    row.listeners.extend(listeners);
    row.advertised = list(node.get("advertised.listeners"));
    row.advertised.retain(|text| !is_for_controllers(text));
    // Other images derive the listeners from the advertised ones.
    let port = node
        .get("port")
        .or((image.contains("bitnami") && node.is_broker()).then_some("9092"));
    if let (true, Some(port)) = (row.listeners.is_empty(), port) {
        row.listeners.push(format!("PLAINTEXT://:{port}"));
    }
    let mut voters = voters.iter().flat_map(|all| all.split(','));
    let as_voter = voters.find_map(|voter| voter.trim().strip_prefix(&format!("{id}@")).map(str::to_owned));
    let host = if row.is_container() {
        row.name()
    } else {
        "localhost".to_owned()
    };
    let own = controller
        .first()
        .and_then(|text| Address::of(text).port)
        .map(|port| format!("{host}:{port}"));
    row.controller = as_voter.or(own).filter(|_| node.is_controller());
    if node.shares_host_network {
        row.ports = row.listening().into_iter().map(|port| (port, port)).collect();
    }
    let usual = LOG_DIRS
        .iter()
        .find(|(name, _)| image.contains(name))
        .map(|(_, folder)| *folder);
    row.log_dirs
        .extend(list(node.get("log.dirs").or(node.get("log.dir")).or(usual)));
    let holds = |(source, target): &(String, String)| match row.log_dirs.first() {
        Some(folder) => {
            let below = folder.strip_prefix(target.trim_end_matches('/'))?;
            (below.is_empty() || below.starts_with('/')).then(|| storage(source, below))
        }
        None => holds_data(target).then(|| storage(source, "")),
    };
    if let Some(storage) = node.volumes.iter().find_map(holds) {
        row.storage = storage;
    }
    Some(row)
}

/// Gives the containers of ZooKeeper their numbers in `zookeeper.connect`: by name, by port, or else in their order.
fn number_servers(connect: &str, others: &mut [Other]) {
    let addresses = connect
        .split('/')
        .next()
        .unwrap_or_default()
        .split(',')
        .map(Address::of);
    let addresses: Vec<Address<'_>> = addresses.collect();
    let tests: [fn(&Other, &Address<'_>) -> bool; 3] = [
        |other, address| other.row.is_called(address.host) || other.row.is_called(address.short_host()),
        |other, address| other.is_zookeeper && other.row.ports.iter().any(|(outer, _)| Some(*outer) == address.port),
        |other, _| other.is_zookeeper,
    ];
    for is_meant in tests {
        for (address, number) in addresses.iter().zip(1..) {
            let process = Some(Process::ZooKeeper(number));
            if others.iter().all(|other| other.row.process != process)
                && let Some(other) = others
                    .iter_mut()
                    .find(|other| other.row.process.is_none() && is_meant(other, address))
            {
                other.row.process = process;
            }
        }
    }
}
