//! Finds the files of the cluster that notes come with, and prepares its scenario for their commands.
//!
//! A Compose file inside the notes is used unless the user gives `--from` or `--brokers`, or the commands [use other
//! names](super::Fit). Of several, the one whose names and ports fit the commands best is used. A service starts with the
//! largest `--scale` in the notes. Compose profiles and override files are not read.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use scenarios::diagnosis::case::first_error;
use sim_formats::scenario::nodes::has_quorum;
use sim_formats::scenario::schema::{Control, Scenario};

use super::command_words::words_of_commands;
use super::inventory::ReadRelativeFile;
use super::read::Form;

/// The files that `docker compose` reads without `-f`, in its order.
const USUAL_NAMES: [&str; 4] = [
    "compose.yaml",
    "compose.yml",
    "docker-compose.yaml",
    "docker-compose.yml",
];
/// Maximum depth of the folders in which properties files are searched, as in `server-1/config/`.
const DEPTH_MAX: usize = 3;
/// Maximum entries of a folder that are looked at.
const ENTRIES_MAX: usize = 500;

/// Programs that take the name of a container or of a service.
const MANAGERS: &str = "docker docker-compose podman podman-compose nerdctl kubectl oc systemctl service brew";

/// Returns true if scripts run a tool or a container of ZooKeeper, and no tool that only KRaft has.
pub fn need_zookeeper<'s>(scripts: impl IntoIterator<Item = &'s str>) -> bool {
    let commands = words_of_commands(scripts);
    let has_any = |prefixes: &[&str]| {
        let mut words = commands.iter().flatten();
        words.any(|word| prefixes.iter().any(|prefix| word.starts_with(prefix)))
    };
    let names_server = |words: &Vec<String>| {
        let mut arguments = words
            .iter()
            .skip_while(|word| !MANAGERS.split(' ').any(|manager| manager == *word));
        arguments.any(|word| word.starts_with("zookeeper"))
    };
    let has_tool = has_any(&[
        "--zookeeper",
        "zookeeper-server-",
        "zookeeper-shell",
        "zkCli",
        "zkServer",
    ]);
    (has_tool || commands.iter().any(names_server))
        && !has_any(&["kafka-storage", "kafka-metadata-", "--bootstrap-controller"])
}

/// Returns the code blocks of a Markdown text that are compose files, also inside a here-document.
pub fn compose_blocks(markdown: &str) -> Vec<String> {
    let is_fence = |line: &&str| ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence));
    let (mut blocks, mut lines) = (Vec::new(), markdown.lines());
    while lines.any(|line| is_fence(&line)) {
        let mut block: Vec<&str> = lines.by_ref().take_while(|line| !is_fence(line)).collect();
        let Some(services) = block.iter().position(|line| line.trim() == "services:") else {
            continue;
        };
        let indent = block[services].len() - block[services].trim_start().len();
        let is_command =
            |line: &&str| line.contains("<<") && !line.contains("<<:") || line.trim_start().starts_with("$ ");
        let first = block[..services].iter().rposition(is_command).map_or(0, |at| at + 1);
        block.drain(..first);
        let file = block.into_iter().take_while(|line| line.trim() != "EOF");
        let file = file.map(|line| {
            line.get(..indent)
                .filter(|start| start.trim().is_empty())
                .map_or(line, |_| &line[indent..])
        });
        blocks.push(file.collect::<Vec<_>>().join("\n"));
    }
    blocks
}

/// Returns the greatest count of each service in commands such as `docker compose up --scale kafka=3`.
pub(super) fn scales(notes: &str) -> BTreeMap<String, u32> {
    let commands = notes.lines().filter(|line| line.contains("compose"));
    let words = commands.filter_map(|line| Some(line.split_once("scale")?.1.split([' ', '`'])));
    let counts = words.flatten().filter_map(|word| {
        let (service, count) = word
            .trim_start_matches("--scale")
            .trim_start_matches('=')
            .split_once('=')?;
        Some((service, count.trim().parse::<u32>().ok()?))
    });
    let mut greatest = BTreeMap::new();
    for (service, count) in counts {
        let known = greatest.entry(service.to_owned()).or_default();
        *known = count.max(*known);
    }
    greatest
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let all = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = all.map(|entry| entry.path()).collect();
    paths.sort();
    paths.truncate(ENTRIES_MAX);
    paths
}

/// Returns the files with one of these endings whose text has a property.
fn files_with(
    paths: &[PathBuf],
    endings: &[&str],
    read: ReadRelativeFile<'_>,
    is_meant: fn(&str) -> bool,
) -> Vec<String> {
    let names = paths
        .iter()
        .filter(|path| path.is_file())
        .filter_map(|path| path.to_str());
    let names = names.filter(|name| endings.iter().any(|ending| name.ends_with(ending)));
    names
        .filter(|name| read(name).is_some_and(|text| is_meant(&text)))
        .map(|name| name.replace(std::path::MAIN_SEPARATOR, "/"))
        .collect()
}

/// Returns the compose files with Kafka in a folder. The first one that the notes name after `-f` is the only one, and so is one
/// with a usual name.
pub fn compose_files(folder: &Path, notes: &str, read: ReadRelativeFile<'_>) -> Vec<String> {
    let is_compose =
        |text: &str| text.lines().any(|line| line.trim() == "services:") && text.to_lowercase().contains("kafka");
    let files = files_with(&entries(folder), &[".yaml", ".yml"], read, is_compose);
    let named = notes
        .split(" -f ")
        .skip(1)
        .filter_map(|rest| rest.split_whitespace().next()?.rsplit('/').next());
    let mut names = named.filter(|name| !name.is_empty()).chain(USUAL_NAMES);
    let only = names.find_map(|name| files.iter().find(|file| Path::new(file).ends_with(name)));
    only.cloned().map_or(files, |file| vec![file])
}

/// Returns the files of the cluster in a folder: its compose file, else its manifests, else the properties files of its nodes.
///
/// # Errors
/// If the folder has no cluster, or several.
pub fn cluster_files(folder: &Path, notes: &str, read: ReadRelativeFile<'_>) -> Result<Vec<String>, String> {
    let mut files = compose_files(folder, notes, read);
    if files.len() > 1 {
        return Err(format!(
            "{} has several compose files: name one of {}",
            folder.display(),
            files.join(", ")
        ));
    }
    let mut paths = entries(folder);
    if files.is_empty() {
        let is_manifest = |text: &str| {
            let has_kind = |kind: &&str| {
                text.lines()
                    .any(|line| line.trim_end().strip_prefix("kind: ") == Some(kind))
            };
            ["Kafka", "KafkaNodePool", "KafkaTopic"].iter().any(has_kind)
                || has_kind(&"StatefulSet") && text.contains("KAFKA_")
        };
        files = files_with(&paths, &[".yaml", ".yml"], read, is_manifest);
    }
    let is_node = |text: &str| {
        let has_id = text
            .lines()
            .any(|line| line.starts_with("broker.id") || line.starts_with("node.id"));
        has_id && Form::of("", text) == Some(Form::Properties)
    };
    for _ in 0..DEPTH_MAX {
        if files.is_empty() {
            files = files_with(&paths, &["properties"], read, is_node);
            // A log directory has the id of its node in `meta.properties`.
            files.retain(|file| !file.ends_with("meta.properties"));
            paths = paths.iter().flat_map(|path| entries(path)).take(ENTRIES_MAX).collect();
        }
    }
    if files.is_empty() {
        Err(format!(
            "{} has no compose file, manifest or properties file of a node",
            folder.display()
        ))
    } else {
        Ok(files)
    }
}

/// Removes the settings and the topics for which the scenario would be refused, and lists them as not modelled. Lets the only
/// controller fail, because commands can stop its container.
pub fn prepare_for_commands(scenario: &mut Scenario) {
    if let (Control::Kraft { controllers }, false) = (&scenario.control, has_quorum(scenario)) {
        let declared = controllers
            .iter()
            .filter(|id| scenario.deployment.iter().any(|row| row.node() == Some(**id)));
        scenario.racks.extend(declared.map(|id| (*id, "quorum".to_owned())));
    }
    let error = |scenario: &Scenario| first_error(scenario).map(|problem| problem.message.to_string());
    let mut bare = Scenario {
        settings: Default::default(),
        topics: Vec::new(),
        ..scenario.clone()
    };
    if error(scenario).is_none() || error(&bare).is_some() {
        return;
    }
    for (name, value) in &scenario.settings {
        bare.settings.insert(name.clone(), value.clone());
        if let Some(why) = error(&bare) {
            bare.settings.remove(name);
            bare.not_modelled.insert(format!("{name}={value}"), why);
        }
    }
    for topic in &scenario.topics {
        bare.topics.push(topic.clone());
        if let Some(why) = error(&bare) {
            bare.topics.pop();
            bare.not_modelled.insert(format!("the topic {}", topic.name), why);
        }
    }
    *scenario = bare;
}
