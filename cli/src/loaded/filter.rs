//! Filters the steps of a trace by broker, partition or record.

use std::collections::BTreeSet;

use models::config::Config;
use models::state::slots::Slot;
use models::terms::Lane;
use models::terms::ids::{BrokerId, ClientId, Node, Partition, RecordId};
use sim_cluster::play;
use sim_core::Action;
use sim_explain::narrate::{ReplayedTrace, Step, entry};
use sim_formats::trace::TraceStep;

use crate::exit::CallError;

/// Subjects of the steps to show. Without subjects, all steps are shown.
pub struct StepFilter(Vec<FilterSubject>);

enum FilterSubject {
    Broker(u32),
    Partition(String),
    Record(String),
    /// A client, a group or a `transactional.id`. The faults are shown with it.
    Client(String),
    Fault,
}

impl StepFilter {
    /// Parses `broker:2`, `partition:t-0`, `message:m1` and `client:shop`.
    pub fn parse(words: &[String]) -> Result<StepFilter, CallError> {
        let about = |word: &String| {
            let known = word.split_once(':').and_then(|(kind, name)| match kind {
                "broker" => name.parse().ok().map(FilterSubject::Broker),
                "partition" => Some(FilterSubject::Partition(name.to_owned())),
                "message" => Some(FilterSubject::Record(name.to_owned())),
                "client" => Some(FilterSubject::Client(name.to_owned())),
                _ => None,
            });
            let expected = "broker:2, partition:t-0, message:m1 or client:shop";
            known.ok_or_else(|| CallError::usage(format!("--only expects {expected}, got `{word}`")))
        };
        words.iter().map(about).collect::<Result<_, _>>().map(StepFilter)
    }

    /// Shows the faults, and the steps that name a record or the first one of its batch.
    pub fn following((record, first): (RecordId, RecordId)) -> StepFilter {
        let named = BTreeSet::from([record, first])
            .into_iter()
            .map(|id| FilterSubject::Record(id.to_string()));
        StepFilter([FilterSubject::Fault].into_iter().chain(named).collect())
    }

    /// Returns true if the filter shows a step.
    pub fn shows(&self, replayed_trace: &ReplayedTrace<'_>, step: &Step) -> bool {
        self.0.is_empty() || self.0.iter().any(|about| about.is_in(replayed_trace, step))
    }

    /// Returns true if the filter shows a line of a group or a transaction.
    pub fn shows_line(&self, line: &str) -> bool {
        let names = |about: &FilterSubject| match about {
            FilterSubject::Broker(id) => play::has_word(line, &format!("broker {id}")),
            FilterSubject::Partition(name) | FilterSubject::Record(name) | FilterSubject::Client(name) => {
                play::has_word(line, name)
            }
            FilterSubject::Fault => false,
        };
        self.0.is_empty() || self.0.iter().any(names)
    }

    /// Returns the words of all filters by broker or partition that show a step.
    pub fn showing(config: &Config, step: &Step) -> Vec<String> {
        let brokers = brokers(config, step).into_iter().map(|id| format!("broker:{id}"));
        let named = |partition| format!("partition:{}", config.partition_name(partition));
        brokers.chain(partitions(step).into_iter().map(named)).collect()
    }

    /// Returns true if the filter shows a step that exists only as recorded.
    pub fn shows_recorded(&self, config: &Config, step: &TraceStep) -> bool {
        self.0.is_empty() || self.0.iter().any(|about| about.is_in_record(config, step))
    }
}

impl FilterSubject {
    /// Returns true if the action or the description of a recorded step names the subject.
    fn is_in_record(&self, config: &Config, step: &TraceStep) -> bool {
        let action = step.action();
        match self {
            FilterSubject::Broker(id) => {
                action.and_then(acting_node) == Some(Node::Broker(BrokerId(*id)))
                    || play::has_word(&step.what, &format!("broker {id}"))
            }
            FilterSubject::Partition(name) => {
                let slot = match action {
                    Some(Action::Deliver(slot) | Action::DeliverOverdue(slot)) => Some(*slot),
                    Some(Action::Fire(..) | Action::Command(..) | Action::Environment(_)) | None => None,
                };
                let partition = slot.and_then(partition_of);
                let concerned = partition.is_some_and(|partition| config.partition_name(partition) == *name);
                concerned || has_word(&step.what, name)
            }
            FilterSubject::Record(name) => has_word(&step.what, name),
            FilterSubject::Fault | FilterSubject::Client(_) => matches!(action, Some(Action::Environment(_))),
        }
    }

    fn is_in(&self, replayed_trace: &ReplayedTrace<'_>, step: &Step) -> bool {
        match self {
            FilterSubject::Broker(id) => brokers(replayed_trace.config(), step).contains(&BrokerId(*id)),
            FilterSubject::Partition(name) => {
                let mut partitions = partitions(step).into_iter();
                partitions.any(|partition| replayed_trace.config().partition_name(partition) == *name)
            }
            FilterSubject::Record(name) => mentions(replayed_trace, step, name),
            FilterSubject::Client(name) => {
                step.is_fault() || clients(step).any(|id| has_name(replayed_trace.config(), id, name))
            }
            FilterSubject::Fault => step.is_fault(),
        }
    }
}

/// Returns the brokers that act in a step, or whose state it changes.
fn brokers(config: &Config, step: &Step) -> BTreeSet<BrokerId> {
    let acting = step
        .inputs
        .iter()
        .map(|(node, _)| *node)
        .chain(acting_node(&step.action));
    let nodes = acting.chain(slots(step).filter_map(|slot| owner(config, slot)));
    let broker = |node| if let Node::Broker(id) = node { Some(id) } else { None };
    nodes.filter_map(broker).collect()
}

/// Returns the clients whose state or connections a step changes.
fn clients(step: &Step) -> impl Iterator<Item = ClientId> + '_ {
    slots(step).filter_map(|slot| match slot {
        Slot::Client(id) | Slot::Queue(Node::Client(id), ..) | Slot::Queue(_, Node::Client(id), _) => Some(id),
        _ => None,
    })
}

/// Returns true if a client or its group has this name.
fn has_name(config: &Config, id: ClientId, name: &str) -> bool {
    let group = config
        .coordination
        .as_ref()
        .and_then(|all| Some(all.group(all.members.get(&id)?.group)));
    config.clients[usize::from(id.0)].name == name || group.is_some_and(|group| group.name == name)
}

fn partitions(step: &Step) -> BTreeSet<Partition> {
    slots(step).filter_map(partition_of).collect()
}

/// Returns the slots that a step changed, and the queues that it pushed to.
fn slots(step: &Step) -> impl Iterator<Item = Slot> + '_ {
    step.changed
        .iter()
        .copied()
        .chain(step.ops.iter().map(|(slot, _)| *slot))
}

fn acting_node(action: &Action<models::Kafka>) -> Option<Node> {
    match action {
        Action::Deliver(Slot::Queue(_, to, _)) | Action::DeliverOverdue(Slot::Queue(_, to, _)) => Some(*to),
        Action::Fire(node, _) | Action::Command(node, _) => Some(*node),
        Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Environment(_) => None,
    }
}

/// Returns the node that owns a slot.
fn owner(config: &Config, slot: Slot) -> Option<Node> {
    match slot {
        Slot::MigratingBroker(id) => Some(Node::Broker(id)),
        Slot::MigrationStatus => None,
        Slot::Controller | Slot::MigrationDriver => Some(Node::Controller),
        Slot::ZooKeeper | Slot::MigrationNodes => Some(Node::ZooKeeper),
        Slot::Allegiance(id) | Slot::KafkaController(id) => Some(Node::Broker(id)),
        Slot::Life(id) | Slot::Image(id) | Slot::Replica(id, _) | Slot::Log(id, _) => Some(Node::Broker(id)),
        Slot::Client(id) => Some(Node::Client(id)),
        Slot::RaftManager(id) | Slot::QuorumController(id) => Some(config.roster().node(id)),
        Slot::ZkServer(id) => Some(Node::Server(id)),
        Slot::ZkSession(id) | Slot::Coordinator(id, _) | Slot::Purgatory(id, _) | Slot::Connection(id, _) => {
            Some(Node::Broker(id))
        }
        Slot::RemoteStore(_) => None,
        Slot::Queue(..) | Slot::Faults | Slot::Links | Slot::Ledger | Slot::Committed | Slot::Agreed => None,
    }
}

fn partition_of(slot: Slot) -> Option<Partition> {
    match slot {
        Slot::Replica(_, at) | Slot::Log(_, at) | Slot::Coordinator(_, at) | Slot::Purgatory(_, at) => Some(at),
        Slot::Queue(_, _, Lane::Fetch(at) | Lane::Alter(at)) | Slot::RemoteStore(at) => Some(at),
        Slot::Queue(_, _, Lane::Control | Lane::Metadata | Lane::Client | Lane::Session | Lane::Channel) => None,
        Slot::Queue(_, _, Lane::Ask | Lane::Answer | Lane::Markers | Lane::Verification) => None,
        Slot::ZooKeeper | Slot::Allegiance(_) | Slot::KafkaController(_) => None,
        Slot::RaftManager(_) | Slot::QuorumController(_) | Slot::Committed => None,
        Slot::MigratingBroker(_) | Slot::MigrationDriver | Slot::MigrationNodes | Slot::MigrationStatus => None,
        Slot::ZkServer(_) | Slot::ZkSession(_) | Slot::Agreed => None,
        Slot::Controller | Slot::Life(_) | Slot::Image(_) | Slot::Client(_) => None,
        Slot::Faults | Slot::Links | Slot::Ledger | Slot::Connection(..) => None,
    }
}

/// Returns true if the full description of a step mentions a record.
fn mentions(replayed_trace: &ReplayedTrace<'_>, step: &Step, record: &str) -> bool {
    let told = entry(replayed_trace, step);
    let changes = told.changes.iter().map(|line| format!("{} {}", line.what, line.detail));
    let notes = told.notes.iter().map(|note| note.text.clone());
    let texts = std::iter::once(told.sentence.clone())
        .chain(changes)
        .chain(notes)
        .chain(told.messages.iter().cloned());
    texts.into_iter().any(|text| has_word(&text, record))
}

/// Returns true if the text contains the name as a whole word.
fn has_word(text: &str, name: &str) -> bool {
    let hyphen = name.contains('-');
    let is_name = |letter: char| letter.is_alphanumeric() || letter == '_' || (hyphen && letter == '-');
    text.split(|letter: char| !is_name(letter)).any(|word| word == name)
}
