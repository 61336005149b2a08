//! How each container image makes the settings of its node from variables and from mounted files.

use std::collections::BTreeMap;

use sim_text::input::given::Given;
use sim_tools::coverage::Gap;

use super::nodes::IgnoredSetting;
use super::release::repository;
use super::variables::{self, BITNAMI_PREFIX, PREFIX};

type Settings = Vec<(String, Given)>;

/// The `config/server.properties` of a release gives the internal topics one replica, although the defaults are greater.
const SHIPPED: &[(&str, &str)] = &[
    ("offsets.topic.replication.factor", "1"),
    ("transaction.state.log.replication.factor", "1"),
    ("transaction.state.log.min.isr", "1"),
];

/// The node that an image starts if it is not told otherwise.
const SINGLE_NODE: &[(&str, &str)] = &[
    ("node.id", "1"),
    ("process.roles", "broker,controller"),
    ("log.dirs", "/tmp/kraft-combined-logs"),
];

/// The variables that Bitnami's image also reads without `CFG_`, and that then win. Bitnami:
/// `kafka_create_alias_environment_variables` in `libkafka.sh`. Those that only tune threads and sockets are left out.
const BITNAMI_ALIASES: &str = "ADVERTISED_LISTENERS AUTO_CREATE_TOPICS_ENABLE BROKER_ID CONTROLLER_QUORUM_VOTERS \
    DEFAULT_REPLICATION_FACTOR DELETE_TOPIC_ENABLE INTER_BROKER_LISTENER_NAME LISTENERS LISTENER_SECURITY_PROTOCOL_MAP \
    LOG_DIRS LOG_FLUSH_INTERVAL_MESSAGES LOG_FLUSH_INTERVAL_MS LOG_MESSAGE_FORMAT_VERSION LOG_RETENTION_BYTES \
    LOG_RETENTION_HOURS LOG_SEGMENT_BYTES MESSAGE_MAX_BYTES NODE_ID NUM_PARTITIONS OFFSETS_TOPIC_REPLICATION_FACTOR \
    PROCESS_ROLES TRANSACTION_STATE_LOG_MIN_ISR TRANSACTION_STATE_LOG_REPLICATION_FACTOR ZOOKEEPER_CONNECT \
    ZOOKEEPER_CONNECTION_TIMEOUT_MS";

/// The scripts with which the images turn variables into settings.
const SETUP_SCRIPTS: [&str; 5] = ["docker/run", "docker/configure", "run.sh", "setup.sh", "start-kafka.sh"];

/// What the start script of an image does.
struct Image {
    /// The ends of its repositories.
    names: &'static [&'static str],
    /// The prefix of the variables that become settings.
    prefix: &'static str,
    /// The folders in which it reads a `server.properties`.
    folders: &'static [&'static str],
    /// Whether that file makes it ignore all variables. Otherwise the variables win.
    is_file_exclusive: bool,
    /// The settings that it has unless a file is mounted or a variable replaces them.
    defaults: &'static [&'static [(&'static str, &'static str)]],
    /// Whether any variable discards all the defaults.
    has_defaults_only_if_bare: bool,
}

/// Confluent: `kafka.properties.template`, which overwrites a mounted file.
const CONFLUENT: Image = Image {
    names: &["cp-kafka", "cp-server", "cp-enterprise-kafka"],
    prefix: PREFIX,
    folders: &[],
    is_file_exclusive: false,
    defaults: &[],
    has_defaults_only_if_bare: false,
};

const IMAGES: [Image; 5] = [
    CONFLUENT,
    // Confluent: `local/include/etc/confluent/docker/configureDefaults`.
    Image {
        names: &["confluent-local"],
        defaults: &[SHIPPED, SINGLE_NODE],
        ..CONFLUENT
    },
    // Kafka: KafkaDockerWrapper.prepareServerConfigs, and `docker/server.properties`.
    Image {
        names: &["apache/kafka", "apache/kafka-native"],
        folders: &["/mnt/shared/config"],
        defaults: &[SHIPPED, SINGLE_NODE],
        has_defaults_only_if_bare: true,
        ..CONFLUENT
    },
    // Bitnami: `setup.sh`, and `kafka_initialize` in `libkafka.sh`. For the defaults, see bitnami/containers#45043.
    Image {
        names: &["bitnami/kafka", "bitnamilegacy/kafka", "bitnamisecure/kafka"],
        prefix: BITNAMI_PREFIX,
        folders: &["/bitnami/kafka/config", "/opt/bitnami/kafka/config"],
        is_file_exclusive: true,
        defaults: &[SHIPPED],
        has_defaults_only_if_bare: false,
    },
    // Its `start-kafka.sh` edits the file of the release.
    Image {
        names: &["wurstmeister/kafka"],
        folders: &["/opt/kafka/config"],
        defaults: &[SHIPPED],
        ..CONFLUENT
    },
];

/// What a container gives the start script of its image.
pub(super) struct ImageInput<'c> {
    pub image: Option<&'c str>,
    pub is_service: bool,
    pub variables: &'c Settings,
    /// The settings of its mounted file, and the folder of that file if it is known.
    pub settings: &'c Settings,
    pub settings_folder: Option<&'c str>,
    pub command: &'c str,
}

/// The settings with which a container starts Kafka.
#[derive(Default)]
pub(super) struct Translation {
    /// The last value of a setting counts.
    pub settings: Settings,
    pub defaults: Vec<(&'static str, &'static str)>,
    pub ignored: Vec<IgnoredSetting>,
    pub assumed: Option<String>,
}

/// Returns the settings that the image of a container passes to Kafka, and those that it drops.
pub(super) fn translate(container: &ImageInput<'_>) -> Translation {
    let name = container.image.unwrap_or_default();
    match known(name) {
        Some(image) => image.translate(repository(name), container),
        None => of_unknown_image(container),
    }
}

fn is_called(image: &str, name: &str) -> bool {
    let repository = repository(image);
    repository == name || repository.ends_with(&format!("/{name}"))
}

fn known(image: &str) -> Option<&'static Image> {
    let is_meant = |known: &&Image| known.names.iter().any(|name| is_called(image, name));
    IMAGES.iter().find(is_meant)
}

/// Returns the gap of an answer about an image whose start script is unknown.
pub(super) fn gap(image: &str) -> Option<Gap> {
    (known(image).is_none() && !image.contains("strimzi/")).then(|| Gap {
        name: format!("the image {image}"),
        reason: "it may have other defaults and an older release than assumed below".to_owned(),
    })
}

/// Whether Bitnami has built an image. It has published no release after 4.0 for free, so `latest` is no newer.
pub(super) fn ends_with_4_0(image: &str) -> bool {
    is_called(image, "bitnami/kafka") || is_called(image, "bitnamilegacy/kafka")
}

/// Returns the folders for the snapshots and the transaction log, if an image runs only ZooKeeper. The list is empty if they are unknown.
pub(super) fn zookeeper_folders(image: &str) -> Option<&'static [&'static str]> {
    match repository(image).trim_start_matches("docker.io/") {
        "zookeeper" | "library/zookeeper" => Some(&["/data", "/datalog"]),
        _ if is_called(image, "cp-zookeeper") => Some(&["/var/lib/zookeeper/data", "/var/lib/zookeeper/log"]),
        _ => is_called(image, "zookeeper").then_some(&[]),
    }
}

/// Takes the mounted file, and then the variables with either prefix.
pub(super) fn of_unknown_image(container: &ImageInput<'_>) -> Translation {
    let of_variable = |(name, given): &(String, Given)| Some((variables::property(name)?, given.clone()));
    let of_variables: Settings = container.variables.iter().filter_map(of_variable).collect();
    // An environment file has no image, and its reader knows that.
    let unnamed = container.is_service.then_some("a service without `image`");
    let subject = container.image.or(unnamed).filter(|_| !of_variables.is_empty());
    Translation {
        assumed: subject.map(|subject| {
            format!(
                "{subject} applies each variable {PREFIX}* and {BITNAMI_PREFIX}*: sim does not know its start script"
            )
        }),
        settings: [container.settings.clone(), of_variables].concat(),
        ..Translation::default()
    }
}

impl Image {
    fn translate(&self, repository: &str, container: &ImageInput<'_>) -> Translation {
        let mut translation = Translation::default();
        let command = container.command;
        let folder = container.settings_folder;
        let variables: BTreeMap<&str, &Given> = container
            .variables
            .iter()
            .filter(|(name, _)| variables::property(name).is_some())
            .map(|(name, given)| (name.as_str(), given))
            .collect();
        let is_in_place = folder.is_some_and(|folder| self.folders.contains(&folder));
        // A command can copy the file to any place.
        let is_unread = !is_in_place && command.is_empty() && !variables.is_empty();
        if is_unread && let Some(folder) = folder {
            translation.ignored = self.unread_file(repository, folder, container.settings);
        } else {
            translation.settings.clone_from(container.settings);
        }
        let has_file = !translation.settings.is_empty();
        let skips_setup =
            command.contains("kafka-server-start") && !SETUP_SCRIPTS.iter().any(|name| command.contains(name));
        if skips_setup && !has_file && !variables.is_empty() {
            translation.assumed = Some(format!(
                "the variables reach Kafka, although the command replaces the start script of {repository}"
            ));
        }
        let is_exclusive = has_file && (skips_setup || is_in_place && self.is_file_exclusive);
        // Bitnami's aliases come last, because they win.
        let (prefixed, plain): (Vec<_>, Vec<_>) =
            variables.iter().partition(|(name, _)| name.starts_with(BITNAMI_PREFIX));
        for (variable, given) in prefixed.into_iter().chain(plain) {
            let name = variables::property(variable).expect("the other variables were filtered out");
            let reason = if is_exclusive && !command.contains(variable) {
                format!("{repository} reads only the mounted file. Set {name} there")
            } else if !self.reads(variable) {
                format!("{repository} does not read it. Write {}", self.variable(&name))
            } else {
                translation.settings.push((name, (*given).clone()));
                continue;
            };
            let sentence = format!("{variable}={} has no effect, because {reason}", given.text);
            translation
                .ignored
                .push(IgnoredSetting::new(&name, &given.text, sentence));
        }
        if !has_file && (variables.is_empty() || !self.has_defaults_only_if_bare) {
            translation.defaults = self.defaults.concat();
        } else if is_exclusive && translation.settings.iter().all(|(name, _)| name != "log.dir") {
            // The image does not add its own folder for data then.
            translation.defaults.push(("log.dirs", "/tmp/kafka-logs"));
        }
        translation
    }

    /// Reports the settings of a file in a folder that the image does not read.
    fn unread_file(&self, repository: &str, folder: &str, settings: &Settings) -> Vec<IgnoredSetting> {
        let ignored = |(name, given): &(String, Given)| {
            let (value, variable) = (&given.text, self.variable(name));
            let sentence = format!(
                "{name}={value} has no effect, because {repository} does not read a file in {folder}. Set {variable}"
            );
            IgnoredSetting::new(name, value, sentence)
        };
        settings.iter().map(ignored).collect()
    }

    fn reads(&self, variable: &str) -> bool {
        if self.prefix != BITNAMI_PREFIX {
            return !variable.starts_with(BITNAMI_PREFIX);
        }
        let is_alias = |alias: &str| variable.strip_prefix(PREFIX) == Some(alias);
        variable.starts_with(BITNAMI_PREFIX) || BITNAMI_ALIASES.split_whitespace().any(is_alias)
    }

    /// Returns the variable for a setting.
    fn variable(&self, setting: &str) -> String {
        format!("{}{}", self.prefix, setting.to_uppercase().replace('.', "_"))
    }
}
