//! The cluster of a scenario as the JVM builds it, and the parts of a scenario that Kafka's classes cannot run with.

use std::collections::{BTreeMap, BTreeSet};

use checker::properties::{no_silent_skip, reads_catch_up};
use models::config::{Balance, ClientKind, Config, Creation, TimeModel};
use models::message::Command;
use models::rules::defects::DEFECTS;
use models::state::slots::Value;
use models::terms::disks::LogCommand;
use models::terms::faults::Fault;
use models::terms::ids::TopicIndex;
use models::terms::{Control, Election, UncleanElection};
use models::world::settle::settled;
use scenarios::diagnosis::known::Known;
use serde_json::json;
use sim_formats::build::{ClusterSetup, MIN_ISR, UNCLEAN, build};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::names::switch_value;
use sim_formats::scenario::schema::{Scenario, Start};

use crate::Error;
use crate::action::Setting;
use crate::untrusted::is_harmless;

/// These judge a consumer's own code, and the consumer is ours.
const OF_OUR_CLIENTS: [&str; 2] = [no_silent_skip::ABOUT.name, reads_catch_up::ABOUT.name];
const UNSUPPORTED_FAULTS: [Fault; 3] = [Fault::SlowDisk, Fault::Snapshot, Fault::Store];
/// The only switch of the model that is a feature of a real cluster.
const ELR: &str = "elr";
/// The limit keeps a run within some tenths of a second.
const REPLICAS_MAX: usize = 200;

/// A scenario, ready to run on Kafka's classes.
#[derive(Clone)]
pub struct Setup {
    scenario: Scenario,
    built: ClusterSetup,
    /// The known defects whose fixes Kafka's classes get.
    fixes: BTreeSet<String>,
    not_checked: Vec<&'static str>,
    /// The changes of settings that a run may make, beside the commands of the scenario.
    settings: Vec<Setting>,
    /// The level down to which the events include Kafka's own log, such as `INFO`.
    log_level: Option<String>,
    /// The class and the place of an exception that a run watches for in place of the properties.
    pub(crate) exception: Option<String>,
    /// The bugs of its release that a later one has fixed. In that later one, they would be new.
    pub(crate) fixed_later: Vec<&'static Known>,
    /// The slots of a settled cluster, which the judge overwrites with Kafka's state.
    pub(crate) slots: Vec<Value>,
    /// The order that starts a run.
    pub(crate) order: String,
}

impl Setup {
    /// Prepares a scenario. A switch that fixes a known defect of the model gives Kafka's classes that fix, if it is in `fixable`.
    ///
    /// # Errors
    /// If the scenario has anything that this mode lacks. The error names all of it.
    pub fn new(scenario: &Scenario, fixable: &[&str]) -> Result<Self, Error> {
        let mut unsupported = of_scenario(scenario);
        let settings: Vec<Setting> = scenario.faults.admin.iter().filter_map(Setting::of_command).collect();
        unsupported.extend(settings.iter().filter_map(refusal_of));
        let scenario = &for_model(scenario);
        let (fixes, other_switches) = fixes_of(scenario, fixable);
        unsupported.extend(other_switches.iter().map(|switch| format!("the switch `{switch}`")));
        let built = build(scenario, Some(TimeModel::Free));
        let mut built = match built {
            Ok(built) => built,
            Err(_) if !unsupported.is_empty() => return Err(Error::Unsupported(unsupported)),
            Err(problem) => return Err(Error::Unsupported(vec![problem.message.to_string()])),
        };
        unsupported.extend(of_config(&built.config));
        if !unsupported.is_empty() {
            return Err(Error::Unsupported(unsupported));
        }
        let not_checked = OF_OUR_CLIENTS.into_iter().filter(|name| leave_out(&mut built, name));
        let mut setup = Self {
            not_checked: not_checked.collect(),
            scenario: scenario.clone(),
            slots: settled(&built.config).into_values(),
            built,
            fixes,
            settings,
            log_level: None,
            exception: None,
            fixed_later: Vec::new(),
            order: String::new(),
        };
        setup.order = setup.cluster_order();
        Ok(setup)
    }

    /// Like [`Setup::new`], but ignores the switches that only the model has, because a lock step is there to show their effect.
    ///
    /// # Errors
    /// If the scenario has anything else that this mode lacks.
    pub fn without_switches(scenario: &Scenario, fixable: &[&str]) -> Result<Self, Error> {
        let (_, of_model) = fixes_of(scenario, fixable);
        let mut scenario = scenario.clone();
        scenario.switches.retain(|switch, _| !of_model.contains(switch));
        // The model has kept to this bound in the run that the classes follow.
        scenario.bounds.leader_epochs = None;
        let setup = Self::new(&scenario, fixable)?;
        match setup.lacking_in_lock_step() {
            lacking if lacking.is_empty() => Ok(setup),
            lacking => Err(Error::Unsupported(lacking)),
        }
    }

    /// Returns the commands with which Kafka's classes cannot follow a run of the model.
    pub(crate) fn lacking_in_lock_step(&self) -> Vec<String> {
        let commands = self.config().admin.iter();
        let lacking = commands.filter(|command| {
            matches!(
                command,
                Command::DeleteTopic(_) | Command::CreateTopic(_) | Command::Log(..)
            )
        });
        lacking
            .map(|command| format!("the command `{command}` in a run of the model"))
            .collect()
    }

    pub fn settings(&self) -> &[Setting] {
        &self.settings
    }

    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    pub fn built(&self) -> &ClusterSetup {
        &self.built
    }

    pub fn config(&self) -> &Config {
        &self.built.config
    }

    pub fn fixes(&self) -> &BTreeSet<String> {
        &self.fixes
    }

    /// Returns the properties of the scenario that this mode does not check.
    pub fn not_checked(&self) -> &[&'static str] {
        &self.not_checked
    }

    /// Returns the same cluster with the fixes of exactly these defects.
    #[must_use]
    pub fn with_fixes(&self, fixes: BTreeSet<String>) -> Self {
        let mut setup = Self { fixes, ..self.clone() };
        setup.order = setup.cluster_order();
        setup
    }

    #[must_use]
    pub(crate) fn with_fix(&self, bug: &str) -> Self {
        self.with_fixes(self.fixes.iter().cloned().chain([bug.to_owned()]).collect())
    }

    /// Returns the same cluster, in which a run may also make these changes.
    #[must_use]
    pub(crate) fn with_settings(mut self, settings: impl IntoIterator<Item = Setting>) -> Self {
        self.settings.extend(settings);
        self.order = self.cluster_order();
        self
    }

    /// Returns the same cluster, whose steps report Kafka's own log down to a level such as `info`.
    #[must_use]
    pub fn with_log(mut self, level: Option<&str>) -> Self {
        self.log_level = level.map(str::to_uppercase);
        self.order = self.cluster_order();
        self
    }

    /// Returns the same cluster with a further setting of the brokers, unless the scenario has that setting.
    #[must_use]
    pub(crate) fn with_default(mut self, name: &str, value: i64) -> Self {
        let setting = self.scenario.settings.entry(name.to_owned());
        setting.or_insert(ConfigValue::Int(value));
        self.order = self.cluster_order();
        self
    }

    /// Returns the same cluster without the check of a property.
    #[must_use]
    pub fn without(&self, property: &str) -> Self {
        let mut setup = self.clone();
        leave_out(&mut setup.built, property);
        setup
    }

    /// Returns the number of races at locks that a run may have.
    pub(crate) fn races(&self) -> u8 {
        self.scenario.faults.race
    }

    /// Returns true if the brokers have several log directories, or if the budget has a fault of files or a roll.
    pub(crate) fn has_disks(&self) -> bool {
        let mut faults = Fault::OF_FILES.into_iter().chain([Fault::Roll]);
        self.config().disks.directories > 1 || faults.any(|fault| self.scenario.faults.number(fault) > 0)
    }

    pub(crate) fn balances_leaders(&self) -> bool {
        self.config().balance == Balance::Automatic
    }

    fn cluster_order(&self) -> String {
        let config = self.config();
        let settings = self.scenario.settings.iter();
        let mut settings: BTreeMap<_, _> = settings
            .map(|(name, value)| (name.as_str(), value.to_string()))
            .collect();
        if self.has_disks() {
            // The batches are tiny. With this, each but the first of a segment has an index entry, as a batch of 4 KiB does.
            settings.entry("log.index.interval.bytes").or_insert("0".to_owned());
        }
        let topics = (0..config.topics.len()).map(|index| self.topic(TopicIndex(index as u16)));
        let mut cluster = json!({
            "brokers": config.broker_ids().map(|id| id.0).collect::<Vec<_>>(),
            "settings": settings,
            "hasElr": config.controller.elr.is_on(),
            "topics": topics.collect::<Vec<_>>(),
            "fixes": self.fixes,
        });
        if self.has_disks() {
            let (directories, is_apart) = (config.disks.directories, config.disks.has_metadata_directory);
            cluster["disks"] = json!({ "directories": directories, "hasMetadataDirectory": is_apart });
        }
        if self.settings.iter().any(|setting| setting.topic.is_none()) {
            cluster["hasDynamicSettings"] = json!(true);
        }
        if let Some(level) = &self.log_level {
            cluster["log"] = json!(level);
        }
        format!("cluster {cluster}")
    }

    fn topic(&self, index: TopicIndex) -> serde_json::Value {
        let config = self.config();
        let topic = &config.topics[usize::from(index.0)];
        let declared = self.scenario.topics.iter().filter(|own| own.name == topic.name);
        let declared = declared.flat_map(|own| &own.config);
        let mut settings: BTreeMap<_, _> = declared
            .map(|(name, value)| (name.as_str(), value.to_string()))
            .collect();
        settings.insert(MIN_ISR, topic.settings.min_isr.to_string());
        settings.insert(
            UNCLEAN,
            (topic.settings.unclean == UncleanElection::Allowed).to_string(),
        );
        let replicas = |partition| config.placed(partition).assignment.iter().map(|id| id.0).collect();
        let assignment: Vec<Vec<u32>> = config.partitions_of(index).map(replicas).collect();
        json!({ "name": topic.name, "assignment": assignment, "settings": settings })
    }
}

/// Returns a scenario without the changes of settings that the model lacks.
pub(crate) fn for_model(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    scenario
        .faults
        .admin
        .retain(|command| Setting::of_command(command).is_none());
    scenario
}

/// Returns the name of a change that no run may make, with the reason.
pub(crate) fn refusal_of(setting: &Setting) -> Option<String> {
    let reason = match &*setting.name {
        name if !is_harmless(name, &setting.value) => "it could load code or read a file",
        name if name.contains("remote.") => "it needs tiered storage",
        MIN_ISR | UNCLEAN => "each topic has a value of its own, so set it for the topic",
        _ => return None,
    };
    Some(format!("a change of `{}` ({reason})", setting.name))
}

/// Returns the defects that the scenario's switches fix, and the switches that mean nothing to Kafka's classes.
fn fixes_of(scenario: &Scenario, fixable: &[&str]) -> (BTreeSet<String>, BTreeSet<String>) {
    let mut others: BTreeSet<String> = scenario.switches.keys().filter(|name| *name != ELR).cloned().collect();
    let mut fixes = BTreeSet::new();
    let is_set =
        |(switch, value): &(&str, &str)| scenario.switches.get(*switch).map(switch_value).as_deref() == Some(value);
    for defect in DEFECTS.iter().filter(|defect| fixable.contains(&defect.name)) {
        if !defect.fix.is_empty() && defect.fix.iter().all(is_set) {
            fixes.insert(defect.name.to_owned());
            others.retain(|other| defect.fix.iter().all(|(switch, _)| switch != other));
        }
    }
    (fixes, others)
}

/// Stops checking a property. Returns true if it was checked.
fn leave_out(built: &mut ClusterSetup, property: &str) -> bool {
    let count = |built: &ClusterSetup| built.properties.len() + built.step_properties.len() + built.liveness.len();
    let before = count(built);
    built.properties.retain(|own| own.name != property);
    built.step_properties.retain(|own| own.name != property);
    built.liveness.retain(|own| own.name != property);
    count(built) < before
}

fn of_scenario(scenario: &Scenario) -> Vec<String> {
    let fields = [
        ("script", !scenario.script.is_empty() || !scenario.meanwhile.is_empty()),
        ("clock", scenario.script.is_empty() && scenario.has_time()),
        ("start", scenario.start == Start::Cold),
        ("state", scenario.state != Default::default()),
        ("migration", scenario.migration.is_some()),
        ("grown", !scenario.grown.is_empty()),
        ("first_partition", !scenario.first_partition.is_empty()),
        ("broker_presets", !scenario.broker_presets.is_empty()),
        ("features", !scenario.features.is_empty()),
        ("controller_settings", !scenario.controller_settings.is_empty()),
        ("bounds.leader_epochs", scenario.bounds.leader_epochs.is_some()),
    ];
    let fields = fields.into_iter().filter(|(_, is_used)| *is_used);
    let mut found: Vec<String> = fields.map(|(name, _)| format!("the field `{name}`")).collect();
    let faults = UNSUPPORTED_FAULTS.into_iter();
    let faults = faults.filter(|fault| scenario.faults.number(*fault) > 0);
    found.extend(faults.map(|fault| format!("the fault `{fault}`")));
    found.extend((scenario.faults.storm > 0).then(|| "the fault `storm` (it needs --servers)".to_owned()));
    let named = OF_OUR_CLIENTS.into_iter();
    let named = named.filter(|name| scenario.properties.iter().any(|own| own == name));
    found.extend(named.map(|name| format!("the property `{name}`")));
    let of_topics = scenario.topics.iter().flat_map(|topic| &topic.config);
    for (name, value) in scenario.settings.iter().chain(of_topics) {
        if !is_harmless(name, &value.to_string()) {
            found.push(format!("the setting `{name}` (it could load code or read a file)"));
        }
    }
    for command in &scenario.faults.admin {
        if let AdminCommand::CreateTopic { topic } = command
            && scenario
                .topics
                .iter()
                .any(|first| first.name == topic.name && first != topic)
        {
            found.push(format!("a second topic {} that differs from the first", topic.name));
        }
    }
    if scenario.prelude.is_some() {
        found.push("steps of the model before the search".to_owned());
    }
    found
}

fn of_config(config: &Config) -> Vec<String> {
    let reads_from_follower = config.clients.iter().any(|client| match &client.kind {
        ClientKind::Consumer(consumer) => !consumer.nearby.is_empty(),
        ClientKind::Producer(_) => false,
    });
    let is_created_later = config.topics.iter().any(|topic| !topic.exists)
        || config.partitions.iter().any(|own| own.birth == Creation::Added);
    let replicas: usize = config.partitions.iter().map(|own| own.hosts.len()).sum();
    let parts = [
        ("ZooKeeper", config.has_zookeeper()),
        ("a quorum of controllers", config.control == Control::Quorum),
        ("groups, transactions or `Idempotent`", config.coordination.is_some()),
        ("`KafkaProducer`", !config.senders.is_empty()),
        ("a consumer that reads from a follower", reads_from_follower),
        ("tiered storage", !config.tiers.is_empty()),
        ("topics or partitions that are created later", is_created_later),
        ("more than 200 replicas", replicas > REPLICAS_MAX),
    ];
    let parts = parts.into_iter().filter(|(_, is_used)| *is_used);
    let mut found: Vec<String> = parts.map(|(name, _)| name.to_owned()).collect();
    let commands = config.admin.iter().filter(|command| !is_supported(command));
    found.extend(commands.map(|command| format!("the command `{command}`")));
    found
}

/// Returns true if the JVM can execute a command of an operator.
pub(crate) fn is_supported(command: &Command) -> bool {
    matches!(
        command,
        Command::Elect(_, Election::Preferred | Election::Unclean)
            | Command::Reassign(..)
            | Command::CancelReassignment(_)
            | Command::SetMinIsr { topic: Some(_), .. }
            | Command::AlterTopic(..)
            | Command::DeleteRecords(..)
            | Command::DeleteTopic(_)
            | Command::CreateTopic(_)
            | Command::Log(_, LogCommand::Move(_))
    )
}
