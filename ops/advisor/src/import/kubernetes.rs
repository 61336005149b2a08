//! Manifests of Kubernetes: containers with their variables, and the resources of Strimzi and Confluent.

use std::collections::BTreeMap;
use std::rc::Rc;

use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::{Document, Given};
use sim_text::input::properties;
use sim_tools::deployment::Storage;

use super::commands::{add_configs, declared_topic};
use super::container::Container;
use super::deployment::Other;
use super::inventory::Inventory;
use super::nodes::Numbering;
use super::racks::{required_labels, zone};
use super::resource::{kind, name, number, replicas};
use super::strimzi::Pool;
use super::variables;
use super::yaml::Yaml;

/// Maximum depth of lists of resources.
const LISTS_MAX: usize = 4;

/// The data of config maps, by name.
type ConfigMaps = BTreeMap<String, Vec<(String, Given)>>;

/// Adds the nodes and topics of all resources.
pub(super) fn read(documents: &[Rc<Yaml>], found: &mut Inventory) -> Result<(), Box<Diagnostic>> {
    let mut resources = Vec::new();
    documents
        .iter()
        .for_each(|document| items(document, LISTS_MAX, &mut resources));
    let mut maps = ConfigMaps::new();
    for map in resources.iter().filter(|one| kind(one) == "ConfigMap") {
        maps.insert(name(map), map.texts(&["data"]));
    }
    let mut has_node = false;
    for resource in &resources {
        let api_version = resource.string(&["apiVersion"]).unwrap_or_default();
        has_node |= matches!(kind(resource).as_str(), "Kafka" | "KafkaNodePool" | "KRaftController");
        let pods = [
            &["spec", "template", "spec"][..],
            &["spec", "template", "pod"],
            &["spec", "podTemplate"],
            &["spec"],
        ];
        let bound = pods.iter().find_map(|path| zone(&required_labels(resource.at(path)?)));
        found.zones.extend(bound.map(|zone| (name(resource), zone)));
        match kind(resource).as_str() {
            "Kafka" if api_version.starts_with("platform.confluent.io") => confluent(resource, "broker", found)?,
            "KRaftController" => confluent(resource, "controller", found)?,
            "Kafka" => {
                found.strimzi.add_cluster(resource, &mut found.assumed)?;
                let parts = ["tieredStorage", "quotas"].into_iter();
                for part in parts.filter(|part| resource.at(&["spec", "kafka", part]).is_some()) {
                    found
                        .gate
                        .drop_part(&name(resource), &format!("{part} of a Kafka resource"));
                }
            }
            "KafkaNodePool" => found.strimzi.pools.push(Pool::of(resource)?),
            "KafkaTopic" => topic(resource, found)?,
            "Pod" => has_node |= containers(&name(resource), resource.at(&["spec"]), None, &maps, found)?,
            "StatefulSet" | "Deployment" | "ReplicaSet" | "DaemonSet" | "Job" => {
                let replicas = replicas(resource, &["spec", "replicas"])?.unwrap_or(1);
                let spec = resource.at(&["spec", "template", "spec"]);
                has_node |= containers(&name(resource), spec, Some(replicas), &maps, found)?;
            }
            _ => {}
        }
    }
    add_services(&resources, found);
    if !has_node {
        // A config map alone: the settings of all nodes.
        for (map, data) in &maps {
            found.add_container(&Container {
                name: map.clone(),
                settings: settings(data)?,
                variables: data.clone(),
                ..Container::default()
            })?;
        }
    }
    Ok(())
}

/// Adds the resources in a `List`, or the resource itself.
fn items(document: &Rc<Yaml>, depth: usize, resources: &mut Vec<Rc<Yaml>>) {
    match document
        .get("items")
        .filter(|_| depth > 0 && kind(document).ends_with("List"))
    {
        Some(list) => list.list().iter().for_each(|item| items(item, depth - 1, resources)),
        None => resources.push(Rc::clone(document)),
    }
}

/// Adds the containers of a pod. Returns true if one of them is a node.
fn containers(
    name: &str,
    spec: Option<&Yaml>,
    replicas: Option<u32>,
    maps: &ConfigMaps,
    found: &mut Inventory,
) -> Result<bool, Box<Diagnostic>> {
    let Some(spec) = spec else { return Ok(false) };
    let mut mounted = Vec::new();
    for volume in spec.list_at(&["volumes"]) {
        let map = volume.string(&["configMap", "name"]).and_then(|name| maps.get(&name));
        mounted.extend(map.map(|data| settings(data)).transpose()?.unwrap_or_default());
    }
    let mut has_node = false;
    let all = spec.list_at(&["containers"]);
    // A second container is a sidecar, and shares the name of its pod.
    let is_single = all.len() == 1;
    for yaml in all {
        let mut container = Container {
            name: name.to_owned(),
            hosts: vec![name.to_owned()],
            image: yaml.string(&["image"]),
            command: yaml.command(["command", "args"]).unwrap_or_default(),
            ..Container::default()
        };
        container.volumes = lasting_mounts(yaml, spec);
        environment(yaml, maps, &mut container, found);
        if container.node(&mut Vec::new())?.is_none() {
            found.topics.extend(container.topics(&mut found.assumed));
            let other = container.other().filter(|_| is_single);
            found
                .others
                .extend(other.iter().flat_map(|other| pods(other, replicas)));
            continue;
        }
        has_node = true;
        container.settings.clone_from(&mounted);
        container.settings_folder = settings_folder(yaml, spec, maps);
        let nodes = match replicas {
            Some(replicas) => container.replicas(replicas, Numbering::Host, &mut found.assumed)?,
            None => container.node(&mut found.assumed)?.into_iter().collect(),
        };
        for node in nodes {
            found.add_node(node)?;
        }
    }
    Ok(has_node)
}

/// Returns the folder in which a container mounts the `server.properties` of a config map.
fn settings_folder(container: &Yaml, pod: &Yaml, maps: &ConfigMaps) -> Option<String> {
    let name = pod.list_at(&["volumes"]).iter().find_map(|volume| {
        let data = maps.get(&volume.string(&["configMap", "name"])?)?;
        data.iter().find(|(file, _)| file == "server.properties")?;
        volume.string(&["name"])
    })?;
    let mounts = container.list_at(&["volumeMounts"]).iter();
    let mut mounts = mounts.filter(|mount| mount.has("name", &name));
    let mount = mounts.find(|mount| mount.get("subPath").is_none() || mount.has("subPath", "server.properties"))?;
    let path = mount.string(&["mountPath"])?;
    Some(
        path.trim_end_matches("server.properties")
            .trim_end_matches('/')
            .to_owned(),
    )
}

/// Returns the name and the path of each volume of a container that survives its pod. A name that the pod lacks is that of a claim.
fn lasting_mounts(container: &Yaml, pod: &Yaml) -> Vec<(String, String)> {
    const OF_POD: [&str; 6] = [
        "emptyDir",
        "ephemeral",
        "configMap",
        "secret",
        "projected",
        "downwardAPI",
    ];
    let volumes = pod.list_at(&["volumes"]);
    let lasting = |mount: &Rc<Yaml>| {
        let (name, path) = (mount.string(&["name"])?, mount.string(&["mountPath"])?);
        let mut own = volumes.iter().filter(|volume| volume.has("name", &name));
        let ends_with_pod = own.any(|volume| OF_POD.iter().any(|kind| volume.get(kind).is_some()));
        (!ends_with_pod).then_some((name, path))
    };
    let mounts = container.list_at(&["volumeMounts"]);
    mounts.iter().filter_map(lasting).collect()
}

/// Returns the pods of a workload that has no node.
fn pods(workload: &Other, replicas: Option<u32>) -> Vec<Other> {
    let pod = |number| {
        let mut pod = workload.clone();
        pod.row.names.insert(0, format!("{}-{number}", workload.row.name()));
        pod
    };
    replicas.map_or_else(|| vec![workload.clone()], |count| (0..count).map(pod).collect())
}

/// Gives the pods of nodes the names of the services that select them.
fn add_services(resources: &[Rc<Yaml>], found: &mut Inventory) {
    let pairs = |map: Option<&Yaml>| -> Vec<(String, String)> {
        let texts = map.map(|map| map.texts(&[])).unwrap_or_default().into_iter();
        texts.map(|(name, value)| (name, value.text)).collect()
    };
    for service in resources.iter().filter(|one| kind(one) == "Service") {
        let selector = pairs(service.at(&["spec", "selector"]));
        for workload in resources.iter().filter(|_| !selector.is_empty()) {
            let labels = pairs(
                workload
                    .at(&["spec", "template", "metadata", "labels"])
                    .or(workload.at(&["metadata", "labels"])),
            );
            if kind(workload) != "Service" && selector.iter().all(|label| labels.contains(label)) {
                let rows = found.nodes.iter_mut().filter_map(|node| node.row.as_mut());
                for row in rows.filter(|row| row.is_called(&name(workload)) && !row.is_called(&name(service))) {
                    row.names.push(name(service));
                }
            }
        }
    }
}

/// Adds `env` and `envFrom` of a container.
fn environment(yaml: &Yaml, maps: &ConfigMaps, container: &mut Container, found: &mut Inventory) {
    let mut missing = Vec::new();
    for source in yaml.list_at(&["envFrom"]) {
        let Some(map) = source.text(&["configMapRef", "name"]) else {
            continue;
        };
        let prefix = source.string(&["prefix"]).unwrap_or_default();
        match maps.get(&map.text) {
            Some(data) => {
                let data = data
                    .iter()
                    .map(|(name, given)| (format!("{prefix}{name}"), given.clone()));
                container.variables.extend(data);
            }
            None => missing.push(format!("config map {}", map.text)),
        }
    }
    for variable in yaml.list_at(&["env"]) {
        let Some(name) = variable.string(&["name"]) else {
            continue;
        };
        let source = |key: &str| variable.string(&["valueFrom", "configMapKeyRef", key]);
        if let Some(value) = variable.text(&["value"]) {
            container.variables.push((name, value));
        } else if let Some((map, key)) = source("name").zip(source("key")) {
            let data = maps
                .get(&map)
                .and_then(|data| data.iter().find(|(name, _)| *name == key));
            match data {
                Some((_, given)) => container.variables.push((name, given.clone())),
                None => missing.push(format!("{name} (config map {map})")),
            }
        } else if let Some(property) = variables::property(&name)
            && variable.get("valueFrom").is_some()
            && !matches!(property.as_str(), "node.id" | "broker.id")
        {
            missing.push(name);
        }
    }
    if !missing.is_empty() {
        let sentence = format!("{}: without the values of {}", container.name, missing.join(", "));
        found.assumed.push(sentence);
    }
}

/// Returns the settings in the files of a config map.
fn settings(data: &[(String, Given)]) -> Result<Vec<(String, Given)>, Box<Diagnostic>> {
    let mut settings = Vec::new();
    for (_, file) in data
        .iter()
        .filter(|(name, _)| name.ends_with(".properties") && !name.contains("log4j"))
    {
        let read = properties::parse(&Document::new(&file.document.name, &file.text))?;
        let is_client = read.iter().any(|one| one.name == "bootstrap.servers");
        let own = read.into_iter().filter(|_| !is_client);
        settings.extend(own.map(|one| (one.name, file.with(one.value.text))));
    }
    Ok(settings)
}

/// Adds a `KafkaTopic` of Strimzi, or of Confluent for Kubernetes.
fn topic(resource: &Yaml, found: &mut Inventory) -> Result<(), Box<Diagnostic>> {
    let own = resource
        .text(&["spec", "topicName"])
        .or(resource.text(&["spec", "name"]));
    let topic_name = own.map_or_else(|| name(resource), |name| name.text);
    let count = |keys: [&str; 2]| {
        let given = keys.iter().find_map(|key| resource.text(&["spec", key]));
        given
            .filter(|given| given.text != "-1")
            .map(|given| number(&given))
            .transpose()
    };
    let mut topic = declared_topic(
        &topic_name,
        count(["partitions", "partitionCount"])?,
        count(["replicas", "replicas"])?,
    );
    let configs = ["config", "configs"].iter().find_map(|key| resource.at(&["spec", key]));
    let configs = configs.map(|map| map.texts(&[])).unwrap_or_default();
    let pairs = configs.iter().map(|(name, given)| (name.as_str(), given.text.as_str()));
    add_configs(&mut topic, pairs);
    found.topics.push(topic);
    Ok(())
}

/// Adds the nodes of a `Kafka` or `KRaftController` of Confluent for Kubernetes.
fn confluent(resource: &Yaml, role: &str, found: &mut Inventory) -> Result<(), Box<Diagnostic>> {
    let replicas = replicas(resource, &["spec", "replicas"])?.unwrap_or(3);
    let mut container = Container {
        name: name(resource),
        hosts: vec![name(resource)],
        image: resource.string(&["spec", "image", "application"]),
        ..Container::default()
    };
    let overrides = resource.list_at(&["spec", "configOverrides", "server"]);
    for given in overrides.iter().filter_map(|item| item.given()) {
        if let Some((name, value)) = given.text.split_once('=') {
            container
                .settings
                .push((name.trim().to_owned(), given.with(value.to_owned())));
        }
    }
    let has_zookeeper = resource.at(&["spec", "dependencies", "zookeeper"]).is_some();
    for mut node in container.replicas(replicas, Numbering::Host, &mut found.assumed)? {
        // The operator always claims a volume.
        if let Some(row) = &mut node.row {
            row.storage = Storage::Volume(String::new());
        }
        if has_zookeeper {
            node.add_default("zookeeper.connect", "zookeeper:2181");
        } else {
            node.add_default("process.roles", role);
        }
        found.add_node(node)?;
    }
    Ok(())
}
