//! The names that a scenario may use, and the properties that it checks.

use std::sync::LazyLock;

use checker::clients::ClientProperty;
use checker::explore::SAMPLERS;
use checker::properties::applies::{self, Need, NotApplicable};
use checker::properties::tiered::tiered_readable;
use checker::properties::{
    Checked, Entry, Liveness, Losses, PROPERTIES, no_acked_loss, no_duplicate_idempotent, order_per_key,
};
use checker::witness;
use models::Kafka;
use models::config::TimeModel;
use models::consensus::raft::rules::Rules;
use models::consensus::zab;
use models::rules::{Features, PRESETS, coordination};
use models::terms::faults::Fault;
use sim_core::{Registered, StepProperty};
use sim_tools::command::Command;
use sim_tools::command::process::{DiskChange, ProcessCommand};
use sim_tools::command::steps::Transacting;

use crate::build::coordination::{internal_topics_of, is_hosted};
use crate::build::ensemble::has_servers;
use crate::build::topics::uses_transactions;
use crate::internal_topics::{GROUP_OFFSETS, has_relay};
use crate::scenario::event::{AdminCommand, Event};
use crate::scenario::names::{Names, SwitchName};
use crate::scenario::nodes::has_quorum;
use crate::scenario::producer::configured;
use crate::scenario::schema::{Acks, Client, Control, Scenario, Wants};

static PRESET_NAMES: LazyLock<Vec<&'static str>> = LazyLock::new(|| PRESETS.iter().map(|preset| preset.name).collect());

static PROPERTY_NAMES: LazyLock<Vec<&'static str>> =
    LazyLock::new(|| PROPERTIES.iter().map(|property| property.about.name).collect());

static WITNESS_NAMES: LazyLock<Vec<&'static str>> =
    LazyLock::new(|| witness::ALL.iter().map(|(name, _)| *name).collect());

static SWITCH_WORDS: LazyLock<Vec<(&'static str, Vec<&'static str>)>> = LazyLock::new(|| {
    let of_quorums = Rules::values().into_iter().chain(zab::Rules::values());
    Features::values()
        .into_iter()
        .chain(of_quorums)
        .chain(coordination::Rules::values())
        .collect()
});

static SWITCH_NAMES: LazyLock<Vec<SwitchName<'static>>> = LazyLock::new(|| {
    SWITCH_WORDS
        .iter()
        .map(|(name, values)| SwitchName { name, values })
        .collect()
});

static SAMPLER_NAMES: LazyLock<Vec<&'static str>> = LazyLock::new(|| SAMPLERS.iter().map(|(name, ..)| *name).collect());

/// All names that a scenario may use.
pub fn names() -> Names<'static> {
    Names {
        presets: &PRESET_NAMES,
        default_release: None,
        properties: &PROPERTY_NAMES,
        witnesses: &WITNESS_NAMES,
        switches: &SWITCH_NAMES,
        samplers: &SAMPLER_NAMES,
    }
}

/// Returns the state properties that a scenario checks.
pub fn properties(scenario: &Scenario) -> Vec<Registered<Kafka>> {
    checked(scenario)
        .filter_map(|property| property.states.or(property.hosted.states))
        .collect()
}

/// Returns the step properties that a scenario checks.
pub fn step_properties(scenario: &Scenario) -> Vec<StepProperty<Kafka>> {
    checked(scenario).filter_map(|property| property.steps).collect()
}

/// Returns the liveness properties that a scenario checks.
pub fn liveness(scenario: &Scenario) -> Vec<Liveness> {
    checked(scenario)
        .filter_map(|property| property.end.or(property.hosted.end))
        .collect()
}

/// Returns the properties of groups and transactions that a scenario checks at this pace.
pub fn client_properties(scenario: &Scenario, pace: TimeModel) -> Vec<ClientProperty> {
    let requested = PROPERTIES.iter().filter(|property| is_requested(scenario, property));
    let applies = requested.filter(|property| lacking(scenario, pace, property.about.name).is_none());
    applies
        .filter_map(|property| property.clients.filter(|_| pace == TimeModel::Clock))
        .collect()
}

/// Returns the properties that a scenario requests and that do not apply to it, in the order of the table. Those of groups and
/// transactions are listed only if the scenario names them.
pub fn not_applicable(scenario: &Scenario, pace: TimeModel) -> Vec<NotApplicable> {
    let requested = PROPERTIES.iter().filter(|property| is_requested(scenario, property));
    requested
        .filter(|property| property.clients.is_none() || !scenario.properties.is_empty())
        .filter_map(|property| lacking(scenario, pace, property.about.name))
        .collect()
}

/// Returns the requested properties that apply to a scenario. `build` removes those that do not apply with a clock.
fn checked(scenario: &Scenario) -> impl Iterator<Item = &'static Entry> {
    let applies = |property: &&Entry| lacking(scenario, TimeModel::Free, property.about.name).is_none();
    let requested = PROPERTIES.iter().filter(|property| is_requested(scenario, property));
    requested.filter(applies)
}

/// Returns true if the scenario names this property, or names none and the property is checked by default.
pub(super) fn is_requested(scenario: &Scenario, property: &Entry) -> bool {
    let name = property.about.name;
    let is_named = scenario.properties.iter().any(|wanted| wanted == name);
    let is_default = scenario.properties.is_empty() && is_checked_by_default(scenario, property);
    let is_omitted = scenario.omit.iter().any(|omission| omission.property == name);
    let is_implied = name == tiered_readable::ABOUT.name && names_losses(scenario) && scenario.has_tiers();
    (is_named || is_default || is_implied) && !is_omitted
}

/// Whether a scenario names a property about lost records. These do not look into the remote store themselves.
fn names_losses(scenario: &Scenario) -> bool {
    let mut named = scenario
        .properties
        .iter()
        .filter_map(|name| checker::properties::find(name));
    named.any(|property| property.losses != Losses::NotCovered || property.about == no_acked_loss::ABOUT)
}

/// Whether Kafka promises this property to the clients of a scenario. Idempotence counts only where it applies, so that other scenarios do
/// not list it as not applicable.
fn is_checked_by_default(scenario: &Scenario, property: &Entry) -> bool {
    let name = property.about.name;
    let applies = || lacking(scenario, TimeModel::Free, name).is_none();
    match property.checked {
        Checked::ByDefault => {
            let mut optional = property.needs.iter().filter(|need| need.is_optional());
            optional.all(|need| meets_need(scenario, TimeModel::Free, *need))
        }
        Checked::IfNamed if name == no_duplicate_idempotent::ABOUT.name => applies(),
        Checked::IfNamed if name == order_per_key::ABOUT.name => applies() && !can_reorder(scenario),
        // A load deletes old records, so their loss would not show at the end.
        Checked::IfNamed if name == no_acked_loss::ABOUT.name => scenario.load.is_some() && applies(),
        Checked::IfNamed => false,
    }
}

/// Whether a producer without idempotence has several requests in flight, so that a retry can overtake.
fn can_reorder(scenario: &Scenario) -> bool {
    let mut producers = scenario.clients.iter().filter_map(Client::properties);
    producers.any(|set| {
        let settings = configured(&scenario.preset, &set).map(|own| own.settings);
        settings.is_ok_and(|settings| !settings.idempotent && settings.in_flight > 1)
    })
}

/// A property that applies to a scenario, but is not checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LeftOut {
    pub name: &'static str,
    /// Whether Kafka promises it to the clients of the scenario.
    pub is_promised: bool,
}

/// Returns the properties that apply to a scenario at this pace and that it does not request, in the order of the table.
pub fn left_out(scenario: &Scenario, pace: TimeModel) -> impl Iterator<Item = LeftOut> {
    let unrequested = PROPERTIES.iter().filter(|property| !is_requested(scenario, property));
    // `no-committed-loss` and `leader-complete` stand for this one.
    let unrequested = unrequested.filter(|property| property.about.name != "no-promised-loss");
    let applying = unrequested.filter(move |property| lacking(scenario, pace, property.about.name).is_none());
    applying.map(|property| LeftOut {
        name: property.about.name,
        is_promised: is_checked_by_default(scenario, property),
    })
}

/// Returns the reason why a property does not apply to this scenario, if there is one.
fn lacking(scenario: &Scenario, pace: TimeModel, name: &str) -> Option<NotApplicable> {
    let mut lacking = applies::not_applicable(name, |need| meets_need(scenario, pace, need))?;
    // These properties do not cover the records of a script's transactions, which have their own.
    let of_producers = [Need::Writes, Need::Answers, Need::AcksAll].map(Need::reason);
    if uses_transactions(scenario)
        && !meets_need(scenario, pace, Need::Writes)
        && of_producers.contains(&lacking.reason)
    {
        lacking.reason = "no write outside of a transaction";
    }
    Some(lacking)
}

/// Returns true if the cluster, clients, script or faults of a scenario meet a requirement of a property.
pub fn meets_need(scenario: &Scenario, pace: TimeModel, need: Need) -> bool {
    let zookeeper = matches!(scenario.control, Control::ZooKeeper { .. });
    let has_client = |is_one: fn(&Client) -> bool| scenario.clients.iter().any(is_one);
    match need {
        Need::Writes
        | Need::Answers
        | Need::AcksAll
        | Need::Reads
        | Need::Consumer
        | Need::Reader
        | Need::Followers
            if has_relay(scenario) =>
        {
            true
        }
        Need::Kraft => !zookeeper,
        Need::ZooKeeper => zookeeper,
        Need::Quorum => has_quorum(scenario),
        Need::Servers => has_servers(scenario),
        Need::Writes => acks(scenario).next().is_some(),
        Need::Answers => acks(scenario).any(|acks| acks != Acks::None),
        Need::AcksAll => acks(scenario).any(|acks| acks == Acks::All),
        Need::AcksNone => acks(scenario).any(|acks| acks == Acks::None),
        Need::NotIdempotent => scenario
            .clients
            .iter()
            .any(|client| lacks_idempotence(scenario, client)),
        Need::Reads => scenario.clients.iter().any(reads),
        Need::Consumer => scenario.clients.iter().any(reads_records),
        Need::Reader => scenario.clients.iter().any(reads_records) || scenario.has_time() && has_groups(scenario),
        Need::Followers | Need::Reassignment if !scenario.grown.is_empty() => true,
        Need::Followers => has_followers(scenario),
        Need::Reassignment => {
            let ordered = |event: &Event| matches!(event, Event::Reassign { .. });
            let possible = |command: &AdminCommand| matches!(command, AdminCommand::Reassign { .. });
            scenario.events().any(ordered) || scenario.faults.admin.iter().any(possible)
        }
        Need::Shutdown => scenario.has_clean_stop() || scenario.migration.is_some(),
        Need::Idempotent => has_client(Client::is_idempotent) || has_numbering(scenario),
        Need::Order => has_client(Client::is_idempotent) || has_client(|client| client.properties().is_some()),
        Need::NoClock => pace == TimeModel::Free,
        Need::Clock => pace == TimeModel::Clock,
        Need::Groups => has_groups(scenario),
        Need::Transactions => {
            uses_transactions(scenario) || has_client(|client| matches!(client, Client::Transactional { .. }))
        }
        Need::Coordinators => pace == TimeModel::Clock || is_hosted(scenario),
        Need::Tiers => scenario.has_tiers(),
        Need::Migration => scenario.migration.is_some(),
        Need::Upgrade => super::upgrade::is_used(scenario),
        Need::AutoJoin => scenario.has_auto_join(),
        Need::SilentDamage => {
            Fault::SILENT.iter().any(|fault| scenario.faults.number(*fault) > 0) || has_fault(scenario, is_silent)
        }
        Need::FullDisk => scenario.faults.full_disk > 0 || has_fault(scenario, fills_disk),
        Need::Numbering => has_numbering(scenario),
    }
}

/// Returns true if an event of a scenario stands for such a command, or runs one.
fn has_fault(scenario: &Scenario, is_one: fn(&ProcessCommand) -> bool) -> bool {
    scenario.events().any(|event| match event {
        Event::Run { command, .. } => {
            matches!(Command::in_script(command, &scenario.nodes()), Ok(Command::Process(fault)) if is_one(&fault))
        }
        _ => event.faults().iter().any(is_one),
    })
}

fn is_silent(command: &ProcessCommand) -> bool {
    matches!(command, ProcessCommand::Files(command) if command.can_damage_silently())
}

fn fills_disk(command: &ProcessCommand) -> bool {
    matches!(command, ProcessCommand::Files(command) if command.can_fill())
        || matches!(
            command,
            ProcessCommand::Disk(DiskChange::Full, _) | ProcessCommand::Disks(DiskChange::Full, _)
        )
}

/// Returns true if a producer without transactions numbers its batches.
fn has_numbering(scenario: &Scenario) -> bool {
    scenario.clients.iter().any(|client| {
        let own = client.properties().map(|set| configured(&scenario.preset, &set));
        client.is_pipelined() || matches!(own, Some(Ok(own)) if own.settings.idempotent)
    })
}

/// Returns true if a client of the scenario or of its script is in a consumer group.
fn has_groups(scenario: &Scenario) -> bool {
    let consumes = |event: &Event| {
        let has_offset = |does: &Transacting| matches!(does, Transacting::Offset { .. });
        matches!(event, Event::Consume { .. }) || matches!(event, Event::Transaction { does, .. } if has_offset(does))
    };
    let is_group = |client: &Client| internal_topics_of(client).contains(&GROUP_OFFSETS);
    scenario.events().any(consumes) || scenario.clients.iter().any(is_group)
}

fn lacks_idempotence(scenario: &Scenario, client: &Client) -> bool {
    match client.properties() {
        Some(set) => configured(&scenario.preset, &set).is_ok_and(|producer| !producer.settings.idempotent),
        None => matches!(client, Client::Producer { .. }) && !client.is_idempotent(),
    }
}

/// The `acks` of everybody who writes at least one record.
fn acks(scenario: &Scenario) -> impl Iterator<Item = Acks> + '_ {
    let writers = scenario.writes();
    let of_clients = writers.filter(|(_, records)| *records > 0).map(|(acks, _)| acks);
    let producer = move |name: &str| {
        let named = scenario.clients.iter().find(|client| client.id() == name);
        scenario.acks_of(named?)
    };
    let of_script = scenario.script.iter().filter_map(move |event| match event {
        Event::Produce { client, acks, .. } => client.as_deref().map_or(Some(*acks), producer),
        Event::ProduceBatch { .. } => Some(Acks::All),
        _ => None,
    });
    of_clients.chain(of_script)
}

fn reads(client: &Client) -> bool {
    matches!(client, Client::Consumer { .. })
}

fn reads_records(client: &Client) -> bool {
    matches!(client, Client::Consumer { wants, .. } if *wants != Wants::EndOffset)
}

/// Whether a partition has more than one replica, at first or later.
fn has_followers(scenario: &Scenario) -> bool {
    let adds_replicas = |command| match command {
        AdminCommand::Reassign { to, .. } => to.values().any(|replicas| replicas.len() > 1),
        _ => false,
    };
    scenario
        .number("default.replication.factor")
        .is_some_and(|factor: u64| factor != 1)
        || scenario.all_topics().any(|topic| scenario.replication_of(topic) > 1)
        || scenario.admin_commands().any(adds_replicas)
}
