//! Puts groups, transactions and numbering producers into the slots of a world without a script and without a clock.

use std::borrow::Cow;
use std::collections::BTreeSet;

use models::config::coordination::{Coordinated, Coordination, MemberConfig, NumberingConfig, Stop, Workload};
use models::config::{ClientConfig, ClientKind, ConsumerConfig, TRANSACTION_STATE, TimeModel, Wants};
use models::coordinator::TxnResult;
use models::coordinator::group::assignor::Assignor;
use models::coordinator::group::member::Strategy;
use models::levels::Feature;
use models::rules::Switch;
use models::rules::coordination::Rules;
use models::terms::ids::{Brokers, ClientId, GroupIndex, Partition, TransactionIndex};
use sim_tools::command::steps::Isolation;
use sim_tools::groups::Protocol;
use sim_tools::ids::PartitionIndex;
use sim_tools::tools::java_hash::string_hash;

use super::topics::{Placed, internal_topic, placed_partitions, uses_groups, uses_transactions};
use super::{Refusal, apply_switches, byte, refuse};
use crate::internal_topics::{GROUP_OFFSETS, plain_producer};
use crate::scenario::producer::IN_FLIGHT_MAX;
use crate::scenario::schema::{Client, MemberStop, Reset, Scenario, Source, TransactionEnd};

/// The settings with the number of partitions of each internal topic.
const COUNTS: [(&str, &str); 2] = [
    (GROUP_OFFSETS, "offsets.topic.num.partitions"),
    (TRANSACTION_STATE, "transaction.state.log.num.partitions"),
];

/// Returns true if the world of a scenario without a clock has coordinators or numbering producers in its slots.
pub fn is_hosted(scenario: &Scenario) -> bool {
    let is_application =
        |client: &Client| client.needs_slots() || client.is_pipelined() || matches!(client, Client::Group { .. });
    !scenario.has_time() && scenario.clients.iter().any(is_application)
}

/// Returns the scenario with the internal topics that its clients need. Each has one partition, unless a setting says otherwise.
///
/// # Errors
/// If a client needs slots, and the run has a clock.
pub(super) fn with_internal_topics(scenario: &Scenario, pace: TimeModel) -> Result<Cow<'_, Scenario>, Refusal> {
    let mut whole = Cow::Borrowed(scenario);
    if pace == TimeModel::Clock || !is_hosted(scenario) {
        let needs_slots = |client: &Client| client.needs_slots() && !scenario.loads_with(client);
        let Some(at) = scenario.clients.iter().position(needs_slots) else {
            return Ok(whole);
        };
        let sentence = format!("client `{}` runs only without a clock", scenario.clients[at].id());
        let help = "use `sim check` or `sim explore`; a script has the events `Consume` and `Transaction`";
        return Err(Box::new(refuse(format!("clients[{at}]"), sentence).help(help)));
    }
    for (name, count) in COUNTS {
        let is_needed = scenario
            .clients
            .iter()
            .any(|client| internal_topics_of(client).contains(&name));
        if is_needed && scenario.topics.iter().all(|topic| topic.name != name) {
            let mut topic = internal_topic(scenario, name, scenario.brokers.len());
            topic.partitions = topic
                .partitions
                .filter(|_| scenario.settings.contains_key(count))
                .or(Some(1));
            whole.to_mut().topics.push(topic);
        }
    }
    Ok(whole)
}

impl Scenario {
    /// Returns true if its clients or its script need a topic of coordinators that it does not list.
    pub(crate) fn creates_internal_topics(&self) -> bool {
        let of_script = [
            (GROUP_OFFSETS, uses_groups(self)),
            (TRANSACTION_STATE, uses_transactions(self)),
        ];
        let of_script = of_script
            .into_iter()
            .filter_map(|(name, is_used)| is_used.then_some(name));
        let of_clients = self.clients.iter().flat_map(internal_topics_of).copied();
        of_script
            .chain(of_clients)
            .any(|name| self.all_topics().all(|topic| topic.name != name))
    }
}

pub(super) fn internal_topics_of(client: &Client) -> &'static [&'static str] {
    match client {
        Client::Group { .. } | Client::Member { .. } => &[GROUP_OFFSETS],
        Client::Transactional { reads: Some(_), .. } => &[GROUP_OFFSETS, TRANSACTION_STATE],
        Client::Transactional { .. } => &[TRANSACTION_STATE],
        Client::Producer { .. }
        | Client::Consumer { .. }
        | Client::Idempotent { .. }
        | Client::KafkaProducer { .. } => &[],
    }
}

/// Returns the rules of coordinators and of numbered batches.
pub(super) fn rules(scenario: &Scenario) -> Result<Rules, Refusal> {
    with_switches(Rules::of_preset(&scenario.preset), scenario)
}

/// Returns these rules with the first feature levels and the switches of a scenario.
///
/// # Errors
/// If a switch cannot have its value.
pub fn with_switches(mut rules: Rules, scenario: &Scenario) -> Result<Rules, Refusal> {
    if scenario.has_own_levels() && scenario.levels().get(Feature::Transaction) < 2 {
        rules.txn_epoch_bump = Switch::Off;
    }
    apply_switches(scenario, Rules::has, |switch, value| rules.set(switch, value))?;
    Ok(rules)
}

/// Collects the clients that talk to coordinators or number their batches.
pub(super) struct Applications<'p> {
    placed: &'p Placed,
    names: BTreeSet<String>,
    pub(super) coordination: Coordination,
}

impl<'p> Applications<'p> {
    pub(super) fn new(scenario: &Scenario, placed: &'p Placed) -> Result<Self, Refusal> {
        let rules = rules(scenario)?;
        Ok(Self {
            placed,
            names: BTreeSet::new(),
            coordination: Coordination {
                ids_expire: scenario.settings.contains_key("transactional.id.expiration.ms"),
                ..Coordination::new(rules)
            },
        })
    }

    /// Returns the clients of the model for a client of the scenario, numbered from `first`. Plain producers and consumers have none here.
    pub(super) fn add(&mut self, client: &Client, first: usize, path: &str) -> Result<Vec<ClientConfig>, Refusal> {
        let all = self.partitions_of(client.topic(), client.partition(), path)?;
        let id = |offset: usize| ClientId((first + offset) as u16);
        let mut added = Vec::new();
        match client {
            Client::Producer { .. } | Client::Consumer { .. } | Client::KafkaProducer { .. } => {}
            Client::Group {
                id: group,
                members,
                reset,
                ..
            } => {
                for number in 1..=*members {
                    self.member(id(added.len()), group, Protocol::Classic, path)?;
                    added.push(consumer(format!("{group}-{number}"), all[0], *reset));
                }
            }
            Client::Member {
                id: name,
                group,
                protocol,
                reset,
                ..
            } => {
                configure(self.member(id(0), group, *protocol, path)?, client, path)?;
                added.push(consumer(name.clone(), all[0], *reset));
            }
            Client::Idempotent {
                id: name,
                records,
                in_flight,
                ..
            } => {
                added.push(plain_producer(name, all[0], *records, u8::MAX));
                self.numbering(id(0), all, in_flight.unwrap_or(IN_FLIGHT_MAX) as u8, None);
            }
            Client::Transactional {
                id: name,
                transactional_id,
                records,
                ends,
                reads,
                epoch,
                ..
            } => {
                let workload = self.workload(transactional_id.as_ref().unwrap_or(name), *records, ends, path)?;
                self.first_epoch(workload.id, *epoch, path)?;
                reads.iter().try_for_each(|source| self.source(id(0), source, path))?;
                added.push(plain_producer(name, all[0], records * ends.len() as u32, u8::MAX));
                self.numbering(id(0), all, 1, Some(workload));
            }
        }
        match added.iter().find(|config| !self.names.insert(config.name.clone())) {
            Some(config) => Err(refuse(path, format!("two clients are called `{}`", config.name))),
            None => Ok(added),
        }
    }

    fn partitions_of(
        &self,
        topic: &str,
        partition: Option<PartitionIndex>,
        path: &str,
    ) -> Result<Vec<Partition>, Refusal> {
        match placed_partitions(self.placed, topic, partition) {
            _ if COUNTS.iter().any(|(name, _)| *name == topic) => {
                Err(refuse(path, format!("only its coordinators use `{topic}` here")))
            }
            all if all.is_empty() => Err(refuse(path, format!("topic `{topic}` has no such partition"))),
            all => Ok(all),
        }
    }

    fn member(
        &mut self,
        client: ClientId,
        group: &str,
        protocol: Protocol,
        path: &str,
    ) -> Result<&mut MemberConfig, Refusal> {
        let home = self.home(GROUP_OFFSETS, group);
        let group = GroupIndex(index(&mut self.coordination.groups, group, home, path)?);
        let strategy = match protocol {
            Protocol::Classic => Strategy::Classic(vec![Assignor::Range]),
            Protocol::Consumer => Strategy::Consumer(None),
        };
        Ok(self
            .coordination
            .members
            .entry(client)
            .or_insert(MemberConfig::new(group, strategy)))
    }

    /// Makes a transactional producer a member that reads committed records.
    fn source(&mut self, client: ClientId, source: &Source, path: &str) -> Result<(), Refusal> {
        let path = &format!("{path}.reads");
        if source.group.is_empty() {
            return Err(refuse(path, "`group.id` is empty"));
        }
        let first = self.partitions_of(&source.topic, None, path)?[0];
        let member = self.member(client, &source.group, source.protocol, path)?;
        (member.source, member.reads_committed) = (Some(first), true);
        Ok(())
    }

    fn first_epoch(&mut self, id: TransactionIndex, epoch: Option<u16>, path: &str) -> Result<(), Refusal> {
        match epoch.map(i16::try_from) {
            None | Some(Ok(0)) => {}
            Some(Ok(epoch)) if epoch < i16::MAX => drop(self.coordination.first_epochs.insert(id, epoch)),
            Some(_) => {
                return Err(refuse(
                    format!("{path}.epoch"),
                    "the last epoch that a producer gets is 32766",
                ));
            }
        }
        Ok(())
    }

    fn workload(&mut self, id: &str, records: u32, ends: &[TransactionEnd], path: &str) -> Result<Workload, Refusal> {
        byte(path, "a number of transactions of", ends.len() as u64)?;
        let home = self.home(TRANSACTION_STATE, id);
        Ok(Workload {
            id: TransactionIndex(index(&mut self.coordination.transactions, id, home, path)?),
            records,
            ends: ends.iter().map(|end| outcome(*end)).collect(),
        })
    }

    fn numbering(
        &mut self,
        client: ClientId,
        partitions: Vec<Partition>,
        in_flight: u8,
        transactions: Option<Workload>,
    ) {
        let own = NumberingConfig {
            partitions,
            in_flight,
            transactions,
        };
        self.coordination.producers.insert(client, own);
    }

    /// Returns the partition of an internal topic that stores this id. Kafka: `partitionFor`.
    fn home(&self, topic: &str, id: &str) -> Partition {
        let all = placed_partitions(self.placed, topic, None);
        all[string_hash(id).checked_abs().unwrap_or(0) as usize % all.len()]
    }
}

/// Gives a member the settings that only `Member` has.
fn configure(member: &mut MemberConfig, client: &Client, path: &str) -> Result<(), Refusal> {
    let Client::Member {
        protocol,
        assignor,
        isolation,
        instance,
        join_version,
        stops,
        ..
    } = client
    else {
        return Ok(());
    };
    if *protocol != Protocol::Classic && (join_version.is_some() || *stops == Some(MemberStop::Hang)) {
        return Err(refuse(
            path,
            "`join_version` and `stops: Hang` need `JoinGroup`, which only the classic protocol has",
        ));
    }
    if instance
        .as_ref()
        .is_some_and(|id| id.is_empty() || join_version.is_some_and(|version| version < 5))
    {
        return Err(refuse(
            path,
            "`instance` needs a name, and `JoinGroup` from version 5 on",
        ));
    }
    if let Some(name) = assignor {
        member.strategy = strategy(*protocol, name, path)?;
    }
    member.instance.clone_from(instance);
    member.join_version = join_version.map(i16::from);
    member.reads_committed = *isolation == Isolation::ReadCommitted;
    member.stops = stops.map(|stop| match stop {
        MemberStop::Exit => Stop::Exit,
        MemberStop::Hang => Stop::Hang,
    });
    Ok(())
}

fn strategy(protocol: Protocol, name: &str, path: &str) -> Result<Strategy, Refusal> {
    let known: &[Assignor] = match protocol {
        Protocol::Classic => &Assignor::ALL,
        Protocol::Consumer => &Assignor::REMOTE,
    };
    match (protocol, Assignor::named(name).filter(|own| known.contains(own))) {
        (Protocol::Classic, Some(assignor)) => Ok(Strategy::Classic(vec![assignor])),
        (Protocol::Consumer, Some(assignor)) => Ok(Strategy::Consumer(Some(assignor))),
        (_, None) => {
            let names: Vec<&str> = known.iter().map(|own| own.name()).collect();
            let problem = refuse(
                format!("{path}.assignor"),
                format!("this protocol has no assignor `{name}`"),
            );
            Err(Box::new(problem.help(format!("write one of {}", names.join(", ")))))
        }
    }
}

/// Returns the index of a group or a transactional id, and adds it if it is new.
fn index(known: &mut Vec<Coordinated>, name: &str, home: Partition, path: &str) -> Result<u8, Refusal> {
    let at = known.iter().position(|own| own.name == name).unwrap_or_else(|| {
        let name = name.to_owned();
        known.push(Coordinated { name, home });
        known.len() - 1
    });
    Ok(byte(path, "a number of groups or transactional ids of", at as u64 + 1)? - 1)
}

fn consumer(name: String, partition: Partition, reset: Reset) -> ClientConfig {
    let kind = ClientKind::Consumer(ConsumerConfig {
        partition,
        reset: model_reset(reset),
        wants: Wants::Records,
        nearby: Brokers::new(),
    });
    ClientConfig { name, kind }
}

fn outcome(end: TransactionEnd) -> TxnResult {
    match end {
        TransactionEnd::Commit => TxnResult::Commit,
        TransactionEnd::Abort => TxnResult::Abort,
    }
}

pub(super) fn model_reset(reset: Reset) -> models::config::Reset {
    match reset {
        Reset::Earliest => models::config::Reset::Earliest,
        Reset::Latest => models::config::Reset::Latest,
        Reset::None => models::config::Reset::Fail,
    }
}
