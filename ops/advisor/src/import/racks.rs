//! The racks of brokers, controllers and ZooKeeper servers: from `broker.rack`, and from the zones that containers are bound to.

use std::collections::BTreeMap;

use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::ids::NodeId;

use super::nodes::Node;
use super::yaml::Yaml;

/// The zone of each service, workload or node pool that runs in only one.
pub(super) type Zones = BTreeMap<String, String>;

/// Returns the labels that the machine of a pod must have, each with its only allowed value.
pub(super) fn required_labels(pod: &Yaml) -> BTreeMap<String, String> {
    let selector = pod.texts(&["nodeSelector"]).into_iter();
    let mut labels: BTreeMap<_, _> = selector.map(|(name, value)| (name, value.text)).collect();
    let required = "requiredDuringSchedulingIgnoredDuringExecution";
    let terms = pod.at(&["affinity", "nodeAffinity", required, "nodeSelectorTerms"]);
    // Several terms are alternatives.
    let Some([term]) = terms.map(Yaml::list) else {
        return labels;
    };
    for rule in term.list_at(&["matchExpressions"]) {
        if let Some([value]) = rule.at(&["values"]).map(Yaml::list)
            && rule.has("operator", "In")
        {
            labels.extend(rule.string(&["key"]).zip(value.given().map(|value| value.text)));
        }
    }
    labels
}

/// Returns the labels in the constraints of a compose service, such as `node.labels.zone == a`.
pub(super) fn constraints(service: &Yaml) -> BTreeMap<String, String> {
    let constraints = service.list_at(&["deploy", "placement", "constraints"]);
    let label = |text: String| {
        let (name, value) = text.split_once("==")?;
        Some((name.trim().to_owned(), value.trim().to_owned()))
    };
    let known = constraints.iter().filter_map(|one| label(one.given()?.text));
    known.filter(|(_, value)| !value.contains('$')).collect()
}

/// Returns the value of the label for zones, such as `topology.kubernetes.io/zone`.
pub(super) fn zone(labels: &BTreeMap<String, String>) -> Option<String> {
    let is_zone = |name: &str| matches!(name.rsplit(['/', '.']).next(), Some("zone" | "rack"));
    labels
        .iter()
        .find(|(name, _)| is_zone(name))
        .map(|(_, zone)| zone.clone())
}

/// Adds the racks of all nodes to a scenario.
pub(super) fn add(nodes: &[(Option<u32>, Node)], zones: &Zones, scenario: &mut Scenario) {
    let racked = || {
        nodes
            .iter()
            .filter_map(|(_, node)| Some((node, node.get("broker.rack")?)))
    };
    // A zone and the rack in it may have different names. A new name is another site only if all racks have a known zone.
    let rack_of = |host: &str| {
        let zone = zone_of(zones, host)?;
        let is_there = |(node, rack): &(&Node, &str)| rack == zone || zone_of(zones, &node.name) == Some(zone);
        let is_other = racked().next().is_some() && racked().all(|(node, _)| zone_of(zones, &node.name).is_some());
        let known = racked().find(is_there).map(|(_, rack)| rack.to_owned());
        known.or_else(|| is_other.then(|| zone.clone()))
    };
    for (id, node) in nodes.iter().filter_map(|(id, node)| Some((NodeId((*id)?), node))) {
        let own = node.get("broker.rack").map(str::to_owned);
        let rack = match &scenario.control {
            // Kafka places replicas only by `broker.rack`, so a zone is not the rack of a broker.
            _ if scenario.brokers.contains(&id) => own,
            Control::Kraft { controllers: ids } | Control::KraftCombined { nodes: ids } if ids.contains(&id) => {
                own.or_else(|| rack_of(&node.name))
            }
            Control::Kraft { .. } | Control::KraftCombined { .. } | Control::ZooKeeper { .. } => None,
        };
        scenario.racks.extend(rack.map(|rack| (id, rack)));
    }
    let servers = nodes.iter().find_map(|(_, node)| node.get("zookeeper.connect"));
    if let (Some(servers), Control::ZooKeeper { ensemble, .. }) = (servers, &scenario.control) {
        let hosts = servers
            .split(',')
            .filter_map(|server| server.trim().split([':', '.', '/']).next());
        let racks = (1..=*ensemble)
            .zip(hosts)
            .filter_map(|(number, host)| Some((number, rack_of(host)?)));
        scenario.zookeeper_racks = racks.collect();
    }
}

/// Returns the zone of a host. The pod `zk-0` belongs to the workload `zk`.
fn zone_of<'z>(zones: &'z Zones, host: &str) -> Option<&'z String> {
    let numbered = host
        .rsplit_once('-')
        .filter(|(_, number)| number.parse::<u32>().is_ok());
    zones.get(host).or_else(|| zones.get(numbered?.0))
}
