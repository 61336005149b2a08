//! Turns a scenario into the commands and clients of whole servers, and names each part that they cannot run.

use std::collections::BTreeSet;

use models::config::TimeModel;
use models::state::slots::{Slot, Value};
use models::terms::ids::BrokerId;
use scenarios::diagnosis::answer::Allowed;
use sim_formats::build::{ClusterSetup, build, model_acks};
use sim_formats::recording::{Head, Mode};
use sim_formats::scenario::event::{Disk, Event};
use sim_formats::scenario::load::event_to_ron;
use sim_formats::scenario::schema::{Control, Expectation, Scenario, Start};
use sim_tools::command::client::{ClientCommand, Produce};
use sim_tools::command::process::{ProcessChange, ProcessCommand};
use sim_tools::command::{Command, Words};
use sim_tools::deployment::Process;
use sim_tools::ids::{NodeId, TopicPartition};

use super::clients::{Application, applications, assignor_class};
use super::outcome::{Happened, allowed_loss};
use crate::cluster::{Runtime, application_request, check_mode, guard, unsupported_change, unsupported_tool};
use crate::{Error, Kafka};

/// All servers and clients share one JVM with two gigabytes.
const BROKERS_MAX: usize = 12;
const CLIENTS_MAX: usize = 32;
const REPLICAS_MAX: u64 = 200;
const RECORDS_MAX: u64 = 10_000;

/// A scenario that whole servers can run.
pub struct Setup {
    pub(super) scenario: Scenario,
    /// That of Kafka, such as `4.4.0`.
    pub version: String,
    /// The commands that create the topics, with the replicas that they have in the model.
    pub(super) creations: Vec<Command>,
    pub(super) applications: Vec<Application>,
    /// With ZooKeeper, the broker that is the first controller in the model.
    pub(super) controller: Option<NodeId>,
    /// See [`Self::for_timing`].
    pub(super) is_for_timing: bool,
}

impl Setup {
    /// Checks a scenario without starting Java.
    ///
    /// # Errors
    /// With each part that cannot run.
    pub fn new(scenario: &Scenario, kafka: &Kafka) -> Result<Self, Error> {
        let has_zookeeper = matches!(scenario.control, Control::ZooKeeper { .. });
        check_mode(if has_zookeeper { Mode::Zk } else { Mode::Kraft }, kafka.release())?;
        let mut setup = Self {
            scenario: scenario.clone(),
            version: kafka.version().to_owned(),
            creations: Vec::new(),
            applications: Vec::new(),
            controller: None,
            is_for_timing: false,
        };
        let mut lacking = lacking_fields(scenario);
        for client in &scenario.clients {
            match applications(client, scenario) {
                Ok(applications) => setup.applications.extend(applications),
                Err(part) => lacking.push(part.to_owned()),
            }
        }
        let records: u64 = setup.applications.iter().map(Application::records).sum();
        lacking.extend((records > RECORDS_MAX).then(|| format!("more than {RECORDS_MAX} records")));
        lacking.extend((setup.applications.len() > CLIENTS_MAX).then(|| format!("more than {CLIENTS_MAX} clients")));
        lacking.extend(scenario.events().filter_map(|event| setup.commands(event).err()));
        refuse(lacking)?;
        let of_topics = scenario.topics.iter().flat_map(|topic| &topic.config);
        let of_servers = scenario
            .settings
            .iter()
            .chain(of_topics)
            .map(|(name, value)| (name.clone(), value.to_string()));
        let of_clients = setup
            .applications
            .iter()
            .flat_map(|each| each.producer.0.clone().into_iter().chain(each.consumer.0.clone()));
        Error::refuse_if(guard::of_settings(&Vec::from_iter(of_servers.chain(of_clients))))?;
        Error::refuse_if(guard::of_racks(&scenario.racks))?;
        let built = only_topics(scenario)?;
        setup.creations = creations(scenario, &built)?;
        setup.controller = has_zookeeper.then(|| first_controller(&built)).flatten();
        Ok(setup)
    }

    /// Makes the durations of a user's script comparable with those of real machines and of the model: a power loss is silent,
    /// and the first voter leads the quorum. A scenario with a fault budget keeps its run, because a search may have saved it.
    #[must_use]
    pub fn for_timing(mut self) -> Self {
        self.is_for_timing = self.scenario.faults == Default::default();
        self
    }

    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Returns a setting with which faults may lose acknowledged records, whether or not a run shows that.
    pub(crate) fn risk(&self) -> Option<Allowed> {
        let mut acks = self
            .applications
            .iter()
            .filter_map(|application| application.producer.0.get("acks"));
        let of_producer = acks.find_map(|acks| match acks.as_str() {
            "0" => Some(Allowed::AcksNone),
            "1" => Some(Allowed::AcksOne),
            _ => None,
        });
        let happened = Happened {
            commands: &self.creations,
            unclean_topics: &[],
            has_all_elections: false,
        };
        of_producer.or_else(|| {
            self.scenario
                .topics
                .iter()
                .find_map(|topic| allowed_loss(&topic.name, &self.scenario, happened))
        })
    }

    pub(super) fn head(&self, runtime: &Runtime) -> Head {
        const SESSION: &str = "zookeeper.session.timeout.ms";
        let mut head = runtime.head_of(&self.scenario);
        if let Control::ZooKeeper { session, .. } = self.scenario.control
            && head.setting(SESSION).is_none()
        {
            let ms = session.map(|time| time.micros() / 1_000);
            head.settings.extend(ms.map(|ms| (SESSION.to_owned(), ms.to_string())));
        }
        head
    }

    /// Returns the arguments of `kafka-storage format` for the feature levels.
    pub(super) fn features(&self) -> Vec<String> {
        let arguments = self.scenario.features.iter().map(|(name, level)| match name.as_str() {
            "metadata.version" => format!("--release-version={level}"),
            _ => format!("--feature={name}={level}"),
        });
        arguments.collect()
    }

    /// Returns the commands of an event, or else names the event. One that only waits, or that the JVM handles, has none.
    pub(super) fn commands(&self, event: &Event) -> Result<Vec<Command>, String> {
        let named = || format!("`{}`", event_to_ron(event));
        let mut commands = self.translate(event).ok_or_else(named)?;
        for command in &mut commands {
            if let Command::Client(ClientCommand::Join { properties, .. }) = command {
                let strategies = properties
                    .iter_mut()
                    .filter(|(name, _)| name == "partition.assignment.strategy");
                strategies.for_each(|(_, value)| *value = assignor_class(value));
            }
            if let Some(why) = guard::of_command(command).or_else(|| self.unsupported(command)) {
                return Err(format!("{} ({why})", named()));
            }
        }
        Ok(commands)
    }

    pub(super) fn application(&self, name: &str) -> Option<&Application> {
        self.applications.iter().find(|application| application.name == name)
    }

    fn translate(&self, event: &Event) -> Option<Vec<Command>> {
        let ensemble = |change| {
            let Control::ZooKeeper { ensemble, .. } = self.scenario.control else {
                return None;
            };
            Some(Command::Process(ProcessCommand::Change(
                change,
                (1..=ensemble).map(Process::ZooKeeper).collect(),
                Vec::new(),
            )))
        };
        Some(vec![match event {
            Event::Settle { .. } | Event::Wait(_) | Event::Label(_) => return Some(Vec::new()),
            Event::SlowMessages { .. } | Event::PauseWrites { .. } => return Some(Vec::new()),
            Event::Start {
                disk: Disk::OtherCluster,
                ..
            }
            | Event::AddPartitions {
                assignment: Some(_), ..
            } => return None,
            Event::StopZooKeeper { .. } => ensemble(ProcessChange::Kill)?,
            Event::StartZooKeeper { .. } => ensemble(ProcessChange::Start)?,
            Event::Run { command, .. } => Command::in_script(command, &self.scenario.nodes()).ok()?,
            Event::AlterConfig { topic, key, value, .. } => {
                let words = Words::new("kafka-configs", ["--alter", "--topic", topic]);
                let text = value.to_string();
                let value = if text.contains(',') { format!("[{text}]") } else { text };
                words.with("--add-config", format!("{key}={value}")).try_into().ok()?
            }
            Event::Produce {
                client,
                topic,
                partition,
                value,
                acks,
                ..
            } => {
                let mut produce = Produce::new(TopicPartition::new(topic, *partition), None, vec![Some(value.clone())]);
                // The producer of a scenario has Kafka's timeouts, and not the short ones of a recording.
                let defaults = [
                    ("acks", model_acks(*acks).text()),
                    ("delivery.timeout.ms", "120000"),
                    ("request.timeout.ms", "30000"),
                ];
                produce.properties = defaults.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
                if let Some(name) = client {
                    produce.properties.extend(self.application(name)?.producer.0.clone());
                }
                produce.client.clone_from(client);
                Command::Client(ClientCommand::Produce(produce))
            }
            _ if !event.faults().is_empty() => return Some(event.faults().into_iter().map(Command::Process).collect()),
            _ => match event.client_action() {
                Some((action, _)) => Command::Client(action),
                None => event.command(&|topic| self.partitions_before(event, topic))?.0.ok()?,
            },
        }])
    }

    /// Returns the number of partitions that a topic has when the script reaches an event.
    fn partitions_before(&self, event: &Event, name: &str) -> u32 {
        let listed = self.scenario.topics.iter().find(|topic| topic.name == name);
        let earlier = self.scenario.script.iter().take_while(|earlier| *earlier != event);
        earlier.fold(
            listed.map_or(1, |topic| topic.partition_count() as u32),
            |count, earlier| match earlier {
                Event::CreateTopic { topic, .. } if topic.name == name => topic.partition_count() as u32,
                Event::AddPartitions { topic, partitions, .. } if topic == name => *partitions,
                _ => count,
            },
        )
    }

    fn unsupported(&self, command: &Command) -> Option<String> {
        let why = match command {
            Command::Tool(call) => return unsupported_tool(&call.words),
            Command::Process(ProcessCommand::Between(..) | ProcessCommand::Link(..)) | Command::Wait(_) => None,
            Command::Process(ProcessCommand::Disk(..) | ProcessCommand::Disks(..) | ProcessCommand::Files(_)) => {
                Some("only a procedure of `sim confirm` can damage, fail or fill a disk")
            }
            Command::Process(change) => unsupported_change(change, &[]),
            Command::Client(ClientCommand::Produce(_) | ClientCommand::Consume(..)) => None,
            Command::Client(ClientCommand::Change(_, name)) if self.application(name).is_some() => None,
            Command::Client(action) => application_request(action).err(),
            Command::Ls(_) | Command::Inspect(_) => Some("it shows a state of the model"),
        };
        why.map(str::to_owned)
    }
}

/// Returns an error unless the list of the parts that cannot run is empty.
pub(super) fn refuse(lacking: Vec<String>) -> Result<(), Error> {
    let parts = Vec::from_iter(BTreeSet::from_iter(lacking));
    if parts.is_empty() {
        return Ok(());
    }
    let error = Error::new(format!("real Kafka servers cannot run {}", parts.join(", or ")));
    Err(error.help("without --kafka, the model runs it; see docs/real-kafka.md#limits-of-real-kafka-servers"))
}

fn lacking_fields(scenario: &Scenario) -> Vec<String> {
    let replicas: u64 = scenario
        .topics
        .iter()
        .map(|topic| topic.partition_count() * topic.replication_factor())
        .sum();
    let parts = [
        ("`start: Cold`", scenario.start == Start::Cold),
        ("the field `state`", scenario.state != Default::default()),
        (
            "a `migration` that has begun",
            scenario
                .migration
                .as_ref()
                .is_some_and(|given| given.phase != Default::default()),
        ),
        ("the field `first_partition`", !scenario.first_partition.is_empty()),
        (
            "several releases (`broker_releases`)",
            !scenario.broker_presets.is_empty(),
        ),
        (
            "the field `controller_settings`",
            !scenario.controller_settings.is_empty(),
        ),
        (
            "a dynamic quorum (`initial_controllers`)",
            !scenario.initial_controllers.is_empty(),
        ),
        ("steps of the model before the search", scenario.prelude.is_some()),
        (
            &format!("more than {BROKERS_MAX} brokers"),
            scenario.brokers.len() > BROKERS_MAX,
        ),
        (&format!("more than {REPLICAS_MAX} replicas"), replicas > REPLICAS_MAX),
    ];
    let used = parts
        .into_iter()
        .filter(|(_, is_used)| *is_used)
        .map(|(part, _)| part.to_owned());
    used.chain(
        scenario
            .switches
            .keys()
            .map(|switch| format!("the model's switch `{switch}`")),
    )
    .collect()
}

/// Builds the cluster of the model, without clients and faults.
fn only_topics(scenario: &Scenario) -> Result<ClusterSetup, Error> {
    let only_topics = Scenario {
        clients: Vec::new(),
        script: Vec::new(),
        meanwhile: Vec::new(),
        faults: Default::default(),
        properties: Vec::new(),
        witnesses: Vec::new(),
        expect: Expectation::Any,
        ..scenario.clone()
    };
    build(&only_topics, Some(TimeModel::Clock)).map_err(|problem| Error::new(problem.message.to_string()))
}

fn first_controller(built: &ClusterSetup) -> Option<NodeId> {
    let world = built.initial();
    let is_active = |id: &BrokerId| matches!(world.get(Slot::KafkaController(*id)), Value::KafkaController(it) if it.active.is_some());
    built.config.broker_ids().find(is_active)
}

fn creations(scenario: &Scenario, built: &ClusterSetup) -> Result<Vec<Command>, Error> {
    let commands = scenario.topics.iter().map(|topic| {
        topic
            .creation(&built.config)
            .ok_or_else(|| Error::new(format!("`kafka-topics` cannot create {}", topic.name)))
    });
    commands.collect()
}
