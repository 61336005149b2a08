//! Services of a compose file.

use std::collections::BTreeMap;
use std::rc::Rc;

use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::{Document, Given};
use sim_text::input::properties;
use sim_tools::deployment::Storage;

use super::container::{Container, volume};
use super::inventory::{Inventory, Readers};
use super::nodes::{Node, Numbering};
use super::yaml::{self, Yaml};
use super::{deployment, environment, racks, variables};

/// Maximum services that extend each other.
const EXTENDS_MAX: usize = 16;

/// Folders that images read a `server.properties` from.
const MOUNTED: [&str; 4] = [
    "/mnt/shared/config",
    "/opt/bitnami/kafka/config",
    "/bitnami/kafka/config",
    "/opt/kafka/config",
];

/// A compose file.
struct Compose<'c> {
    readers: Readers<'c>,
    /// Variables of the file `.env`.
    values: BTreeMap<String, String>,
    /// Variables without a value.
    missing: Vec<String>,
    /// The name of the project, if the files have it.
    project: Option<String>,
}

/// Adds the nodes and topics of all services.
///
/// A list or map of variables alone is one container, called `name`.
pub(super) fn read(
    file: &Rc<Yaml>,
    name: &str,
    readers: Readers<'_>,
    found: &mut Inventory,
) -> Result<(), Box<Diagnostic>> {
    let values = match (readers.neighbours)(".env") {
        None => BTreeMap::new(),
        Some(text) => {
            let read = environment::lines(&Document::new(".env", &text));
            read.into_iter().map(|(name, given)| (name, given.text)).collect()
        }
    };
    let mut compose = Compose {
        readers,
        project: values.get("COMPOSE_PROJECT_NAME").cloned().or(file.string(&["name"])),
        values,
        missing: Vec::new(),
    };
    let has_variables = file
        .entries()
        .any(|(name, _)| variables::property(&name.text).is_some());
    if has_variables || !file.list().is_empty() || file.get("environment").is_some_and(|one| one.get("image").is_none())
    {
        let environment = file.get("environment").unwrap_or(file);
        let mut variables = Vec::new();
        compose.environment(environment, &mut variables)?;
        return found.add_container(&Container {
            name: name.to_owned(),
            image: file.text(&["image"]).map(|image| compose.interpolate(&image).text),
            variables,
            ..Container::default()
        });
    }
    let services = file.get("services").unwrap_or(file);
    // A key with `x-` is an extension, which only holds anchors.
    let is_service = |(name, service): &(Given, &Rc<Yaml>)| service.is_map() && !name.text.starts_with("x-");
    for (name, service) in services.entries().filter(is_service) {
        compose.missing.clear();
        let container = compose.container(&name.text, services, service, found)?;
        if let Some(zone) = racks::zone(&racks::constraints(service)) {
            found
                .zones
                .extend(container.hosts.iter().map(|host| (host.clone(), zone.clone())));
        }
        let scale = found.scales.get(&name.text).copied();
        let nodes = compose.nodes(&container, service, scale, &mut found.assumed)?;
        let is_node = !nodes.is_empty();
        found.others.extend(container.other().filter(|_| !is_node));
        for node in nodes {
            found.add_node(node)?;
        }
        let topics = container.topics(&mut found.assumed);
        let has_topics = !topics.is_empty();
        found.topics.extend(topics);
        if !compose.missing.is_empty() && (is_node || has_topics) {
            compose.missing.sort_unstable();
            compose.missing.dedup();
            let names = compose.missing.join(", ");
            let sentence = format!("{}: no value of {names}, which `.env` or the shell gives", name.text);
            found.assumed.push(sentence);
        }
    }
    Ok(())
}

impl Compose<'_> {
    /// Returns the node of a service, or one for each of its replicas.
    fn nodes(
        &self,
        container: &Container,
        service: &Yaml,
        scale: Option<u32>,
        assumed: &mut Vec<String>,
    ) -> Result<Vec<Node>, Box<Diagnostic>> {
        let replicas = [&["deploy", "replicas"][..], &["scale"]]
            .iter()
            .find_map(|path| service.text(path));
        let count = replicas.and_then(|count| variables::interpolate(&count.text, &self.values).text.parse().ok());
        let count = count.max(scale.filter(|scale| *scale > 1));
        let Some(count) = count.filter(|count| *count != 1) else {
            return Ok(container.node(assumed)?.into_iter().collect());
        };
        let mut nodes = container.replicas(super::nodes::node_count(service, count)?, |_| Numbering::Kafka, assumed)?;
        for (at, row) in nodes.iter_mut().filter_map(|node| node.row.as_mut()).enumerate() {
            let project = self.project.as_ref().map(|project| format!("{project}-"));
            row.names = vec![format!("{}{}-{}", project.unwrap_or_default(), container.name, at + 1)];
            row.ports = container.published(at);
        }
        Ok(nodes)
    }

    /// Adds the names, the ports and the volumes of a service.
    fn add_placement(&self, service: &Yaml, container: &mut Container) {
        // Variables that are missing here change no setting.
        let fill = |given: Given| variables::interpolate(&given.text, &self.values).text;
        let pair = |item: &Yaml, first: &str| {
            let long = || {
                Some(format!(
                    "{}:{}",
                    fill(item.text(&[first])?),
                    fill(item.text(&["target"])?)
                ))
            };
            item.given().map(fill).or_else(long)
        };
        let ports = service.list_at(&["ports"]).iter();
        container.ports.extend(ports.filter_map(|item| pair(item, "published")));
        let mounts = service.list_at(&["volumes"]);
        let volumes = mounts.iter().filter_map(|item| pair(item, "source"));
        container.volumes.extend(volumes.map(|text| volume(&text)));
        container.shares_host_network |= service.has("network_mode", "host");
        container.shown_name = service
            .text(&["container_name"])
            .map(fill)
            .or(container.shown_name.take());
        for (_, network) in service.entries_at(&["networks"]) {
            let aliases = network.list_at(&["aliases"]).iter().filter_map(|alias| alias.given());
            container
                .hosts
                .extend(aliases.chain(network.text(&["ipv4_address"])).map(fill));
        }
    }

    fn container(
        &mut self,
        name: &str,
        services: &Rc<Yaml>,
        service: &Rc<Yaml>,
        found: &mut Inventory,
    ) -> Result<Container, Box<Diagnostic>> {
        let mut container = Container {
            name: name.to_owned(),
            hosts: vec![name.to_owned()],
            shown_name: self.project.as_ref().map(|project| format!("{project}-{name}-1")),
            service: Some(name.to_owned()),
            ..Container::default()
        };
        let chain = self.extends_chain(services, service, found)?;
        for part in chain.iter().rev() {
            for key in ["hostname", "container_name"] {
                container
                    .hosts
                    .extend(part.text(&[key]).map(|host| self.interpolate(&host).text));
            }
            if let Some(image) = part.text(&["image"]) {
                container.image = Some(self.interpolate(&image).text);
            }
            if let Some(command) = part.command(["entrypoint", "command"]) {
                // Compose files write `$$` for a `$` of the command.
                container.command = command.replace("$$", "$");
            }
            for volume in part.list_at(&["volumes"]) {
                self.read_mounted_file(volume, &mut container, found)?;
            }
            self.add_placement(part, &mut container);
            self.env_files(part, &mut container)?;
        }
        // Compose merges the services first, so an inherited `environment` wins over each `env_file`.
        for environment in chain.iter().rev().filter_map(|part| part.get("environment")) {
            self.environment(environment, &mut container.variables)?;
        }
        Ok(container)
    }

    /// Returns a service and those that it extends, the nearest first.
    fn extends_chain(
        &self,
        services: &Rc<Yaml>,
        service: &Rc<Yaml>,
        found: &mut Inventory,
    ) -> Result<Vec<Rc<Yaml>>, Box<Diagnostic>> {
        let mut chain = vec![Rc::clone(service)];
        let mut services = Rc::clone(services);
        while let Some(extends) = chain.last().and_then(|last| last.get("extends").cloned()) {
            let Some(name) = extends.given().or(extends.text(&["service"])) else {
                break;
            };
            if let Some(file) = extends.text(&["file"]) {
                let Some(text) = (self.readers.neighbours)(&file.text) else {
                    found.assume_without_file(format!("without {}, which was not read", file.text));
                    break;
                };
                let documents = yaml::parse(&Document::new(&file.text, &text))?;
                let Some(other) = documents.first().and_then(|document| document.get("services").cloned()) else {
                    return Err(file.refuse("this file has no services"));
                };
                services = other;
            }
            let Some(base) = services.get(&name.text) else {
                return Err(name.refuse(format!("there is no service `{}`", name.text)));
            };
            if chain.len() > EXTENDS_MAX {
                return Err(name.refuse("these services extend each other"));
            }
            chain.push(Rc::clone(base));
        }
        Ok(chain)
    }

    /// Adds the variables of `env_file`: a name, a list of names, or a list of maps with `path`.
    fn env_files(&mut self, service: &Yaml, container: &mut Container) -> Result<(), Box<Diagnostic>> {
        let Some(files) = service.get("env_file") else {
            return Ok(());
        };
        let files = match files.list() {
            [] => std::slice::from_ref(files),
            list => list,
        };
        for file in files {
            let Some(path) = file.given().or(file.text(&["path"])) else {
                continue;
            };
            let is_optional = file.has("required", "false");
            let variables = match environment::of_named_file(&self.interpolate(&path), self.readers.env_files) {
                Ok(variables) => variables,
                Err(_) if is_optional => continue,
                Err(problem) => {
                    let help = "add the file, or write `env_file: [{path: FILE, required: false}]`";
                    return Err(Box::new(problem.help(help)));
                }
            };
            for (name, given) in variables {
                let filled = variables::interpolate(&given.text, &self.values);
                // What follows a `$` in a password looks like the name of a missing variable.
                if environment::can_change_answer(&name) {
                    self.missing.extend(filled.missing);
                }
                container.variables.push((name, given.with(filled.text)));
            }
        }
        Ok(())
    }

    /// Reads a mounted file with settings, such as `./server.properties:/opt/kafka/config/server.properties`.
    fn read_mounted_file(
        &mut self,
        volume: &Yaml,
        container: &mut Container,
        found: &mut Inventory,
    ) -> Result<(), Box<Diagnostic>> {
        let short = volume.given().map(|short| self.interpolate(&short).text);
        let pair = match &short {
            Some(short) => short.split_once(':').map(|(from, to)| (from.to_owned(), to.to_owned())),
            None => volume.string(&["source"]).zip(volume.string(&["target"])),
        };
        let Some((source, target)) = pair else { return Ok(()) };
        let target = target.split(':').next().unwrap_or_default().trim_end_matches('/');
        // A named volume is no folder beside the Compose file.
        let is_named = matches!(deployment::storage(&source, ""), Storage::Volume(_));
        let (file, folder) = if MOUNTED.contains(&target) && !is_named {
            (format!("{}/server.properties", source.trim_end_matches('/')), target)
        } else if target == "/bitnami/kafka" && !is_named {
            // The folder for Bitnami's data rarely has settings, too.
            let file = format!("{}/config/server.properties", source.trim_end_matches('/'));
            if (self.readers.neighbours)(&file).is_none() {
                return Ok(());
            }
            (file, "/bitnami/kafka/config")
        } else if target.ends_with("server.properties") || target.ends_with("kafka.properties") {
            (source, target.rsplit_once('/').map_or("", |(folder, _)| folder))
        } else {
            return Ok(());
        };
        let Some(text) = (self.readers.neighbours)(&file) else {
            found.assume_without_file(format!("{}: without {file}, which was not read", container.name));
            return Ok(());
        };
        container.settings_folder = Some(folder.to_owned());
        for property in properties::parse(&Document::new(&file, &text))? {
            container.settings.push((property.name, property.value));
        }
        Ok(())
    }

    /// Adds the variables of a map, or of a list of `NAME=value`.
    fn environment(&mut self, environment: &Yaml, found: &mut Vec<(String, Given)>) -> Result<(), Box<Diagnostic>> {
        for (name, value) in environment.entries() {
            match value.given() {
                Some(value) => found.push((name.text, self.interpolate(&value))),
                None if value.is_null() => self.of_shell(&name, found),
                None => return Err(value.refuse(format!("`{}` needs a text or a number", name.text))),
            }
        }
        for item in environment.list() {
            let Some(item) = item.given() else {
                return Err(item.refuse("expected NAME=value"));
            };
            match item.text.split_once('=') {
                Some((name, value)) => {
                    let value = self.interpolate(&item.with(value.to_owned()));
                    found.push((name.trim().to_owned(), value));
                }
                None => self.of_shell(&item, found),
            }
        }
        Ok(())
    }

    /// Adds a variable without a value, which has that of the shell.
    fn of_shell(&mut self, name: &Given, found: &mut Vec<(String, Given)>) {
        // The variable replaces that of an `env_file` even if the shell has no value.
        found.retain(|(other, _)| *other != name.text);
        match self.values.get(&name.text) {
            Some(value) => found.push((name.text.clone(), name.with(value.clone()))),
            None if variables::property(&name.text).is_some() => self.missing.push(name.text.clone()),
            None => {}
        }
    }

    fn interpolate(&mut self, given: &Given) -> Given {
        let filled = variables::interpolate(&given.text, &self.values);
        self.missing.extend(filled.missing);
        given.with(filled.text)
    }
}
