//! Finds the sentence of the vocabulary that says most about a step.

use checker::damage::event_sentence;
use checker::losses::CopyLossCause;
use models::config::Config;
use models::message::Command;
use models::state::slots::Slot;
use models::terms::disks::{DiskEffect, LogCommand};
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, Node, Partition};
use models::terms::migration::MigrationCommand;
use models::terms::{Event as Environment, Timer};
use sim_core::Action;
use sim_explain::steps::ReplicaRole;
use sim_explain::stream::{API_NAMES, Fact, Field, Message, Observed, View};
use sim_formats::build::commands;
use sim_formats::scenario::event::{AdminCommand, ElectionKind};
use sim_formats::scenario::schema::Scenario;

use crate::events::{
    Trial, error_of, field, first_words, happening, is_cluster_metadata, is_loss_of_entries, removed_records,
    timer_subject,
};
use crate::pattern::{Happening, TierStep, Who, listed};
use crate::roles::is_same_set;
use crate::timers::TIMERS;

/// The verbs of the lines that an export keeps for its reader.
pub(crate) const APPENDS: &str = "appends";
pub(crate) const IS_ACKNOWLEDGED: &str = "is acknowledged";
pub(crate) const TRUNCATES: &str = "truncates";
pub(crate) const ACTS_AS_LEADER: &str = "acts as leader";

/// How much a reader needs a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    Background,
    Traffic,
    Replication,
    Decision,
    Fault,
    /// An export keeps it, although a search would find the run without it.
    Telling,
}

pub(crate) struct Describer<'d> {
    /// It has the commands of the operator.
    pub(crate) scenario: &'d Scenario,
    /// Whether the lines can name single clients.
    pub(crate) has_client_names: bool,
    /// The record or the partition of a story, whose reader does not know the vocabulary. `None` for the lines of a file.
    pub(crate) story_about: Option<&'d str>,
}

/// A step with its describer.
struct Telling<'t, 'c> {
    describer: &'t Describer<'t>,
    step: &'t Observed<'t, 'c>,
}

impl Describer<'_> {
    /// Returns `None` for a step that no line needs to name, such as one inside a process.
    pub(crate) fn describe<'t>(&'t self, step: &'t Observed<'t, '_>) -> Option<(Weight, String)> {
        let telling = Telling { describer: self, step };
        let is_fault = step.offer.spends.is_some();
        match step.action() {
            Action::Environment(Environment::Merge(_)) | Action::Deliver(_) | Action::DeliverOverdue(_) => {
                telling.effect().or_else(|| telling.delivery())
            }
            Action::Environment(event) => Some((Weight::Fault, telling.environment(*event)?)),
            Action::Fire(node, timer) if is_fault => Some((Weight::Fault, telling.timer(*node, *timer)?)),
            Action::Fire(node, timer @ Timer::Session(_)) => Some((Weight::Decision, telling.timer(*node, *timer)?)),
            Action::Fire(node, timer) => telling
                .effect()
                .or_else(|| Some((Weight::Traffic, telling.timer(*node, *timer)?))),
            Action::Command(node @ Node::Client(_), command) => telling.call(*node, command),
            Action::Command(node, Command::Log(partition, command)) => {
                Some((Weight::Fault, telling.log_command(*node, *partition, *command)?))
            }
            Action::Command(_, command) => Some((Weight::Fault, telling.command(command)?)),
        }
    }
}

pub(crate) fn process_name(node: Node) -> String {
    match node {
        Node::Broker(id) => format!("broker {id}"),
        Node::Controller => "the controller".to_owned(),
        Node::Voter(id) => format!("controller {}", id.0),
        Node::ZooKeeper => "ZooKeeper".to_owned(),
        Node::Server(id) => format!("ZooKeeper server {}", id.0),
        Node::Client(_) => "the client".to_owned(),
    }
}

impl Telling<'_, '_> {
    fn config(&self) -> &Config {
        self.step.before.world.config()
    }

    fn node(&self, node: Node) -> String {
        match node {
            Node::Client(id) if self.describer.has_client_names => {
                format!("client {}", self.config().clients[usize::from(id.0)].name)
            }
            Node::Client(_) if Who::Producer.is(node, &self.step.before, None) => "the producer".to_owned(),
            Node::Client(_) => "the consumer".to_owned(),
            process => process_name(process),
        }
    }

    fn words(&self, in_file: &'static str, in_story: &'static str) -> &'static str {
        self.describer.story_about.map_or(in_file, |_| in_story)
    }

    /// Returns ` in t-1`, unless the cluster has a single partition.
    fn place(&self, partition: Option<&str>) -> String {
        let named = partition.filter(|_| self.step.before.partitions.len() > 1);
        named.map(|name| format!(" in {name}")).unwrap_or_default()
    }

    fn place_of(&self, partition: Partition) -> String {
        self.place(Some(&self.config().partition_name(partition)))
    }

    fn environment(&self, event: Environment) -> Option<String> {
        let between = |a, b| format!("between {} and {}", self.node(a), self.node(b));
        let (what, node) = match event {
            Environment::PowerAll => return Some(format!("all brokers lose power{}", self.damage())),
            Environment::Cut(a, b) => return Some(format!("{} is cut off from {}", self.node(a), self.node(b))),
            Environment::CutOneWay(a, b) => return Some(format!("{} cannot reach {}", self.node(a), self.node(b))),
            Environment::Heal(a, b) => return Some(format!("the link {} is restored", between(a, b))),
            Environment::Reset(a, b, _) => return Some(format!("the connection {} breaks", between(a, b))),
            Environment::Late(a, b, _) => {
                return Some(format!(
                    "the connection {} breaks, but one message still arrives",
                    between(a, b)
                ));
            }
            Environment::Disk(id, event) | Environment::KillAndDisk(id, event) => {
                return Some(event_sentence(self.config(), id, event));
            }
            event => happening(event)?,
        };
        let node = self.node(node);
        Some(match what {
            Happening::Start => format!("{node} {}", self.words("starts", "restarts")),
            Happening::Stop => format!("{node} starts a controlled shutdown"),
            Happening::Kill => format!("{node} {}", self.words("is killed", "crashes")),
            Happening::Power => format!("{node} loses power{}", self.damage()),
            Happening::Wipe => format!("the disk of {node} is wiped"),
            Happening::Pause => format!("{node} is paused"),
            Happening::Resume => format!("{node} resumes"),
            Happening::Stall => format!("the disk of {node} stalls"),
            Happening::Unstall => format!("the disk of {node} works again"),
            Happening::FailDisk => format!("the disk of {node} fails"),
            Happening::FillDisk => format!("the disk of {node} is full"),
            Happening::Snapshot => format!("{node} takes a snapshot"),
        })
    }

    fn damage(&self) -> String {
        let records = removed_records(self.step);
        let mut choices = self.step.scratch.choices.iter();
        let lost = match choices.find(|choice| is_loss_of_entries(choice.what) && choice.taken > 0) {
            Some(_) if !records.is_empty() && records.iter().all(|name| is_record(name)) => {
                let subject = records
                    .iter()
                    .find(|name| Some(name.as_str()) == self.describer.story_about);
                subject.cloned().unwrap_or_else(|| records.join(", "))
            }
            Some(lost) if lost.taken + 1 == lost.of => "its unflushed data".to_owned(),
            Some(lost) if matches!(self.step.action(), Action::Environment(Environment::PowerController(_))) => {
                format!("its last {} entries", lost.taken)
            }
            Some(_) | None => return String::new(),
        };
        format!("{} {lost}{}", self.words(" and", ", and"), self.words("", " with it"))
    }

    fn timer(&self, node: Node, timer: Timer) -> Option<String> {
        let (subject, partition) = timer_subject(timer);
        let place = partition.map(|partition| self.place_of(partition)).unwrap_or_default();
        let name = TIMERS.iter().find(|known| (known.fits)(timer))?.name;
        let is_timeout = ["timeout", "wait", "backoff", "time", "delay", "interval", "age"]
            .iter()
            .any(|end| name.ends_with(end));
        let verb = if is_timeout { "expires" } else { "runs" };
        let peer = subject
            .filter(|subject| *subject != node)
            .map(|subject| format!(" for {}", self.node(subject)));
        Some(match (timer, name, subject) {
            (Timer::Halt, ..) if self.step.offer.spends == Some(Fault::Kill) => {
                format!("{} {}", self.node(node), self.words("is killed", "crashes"))
            }
            (Timer::Halt, ..) if self.step.offer.spends == Some(Fault::Pause) => format!("{} hangs", self.node(node)),
            (Timer::Lag(_, follower), ..) if place.is_empty() => {
                format!("broker {follower} {}", self.words("lags", "lags for too long"))
            }
            (Timer::Lag(_, follower), ..) => format!("broker {follower} lags{place}"),
            (_, "session timeout" | "member timeout", Some(subject)) => {
                format!(
                    "the session of {} {}",
                    self.node(subject),
                    self.words("ends", "times out")
                )
            }
            _ => format!(
                "the {name} of {} {verb}{}{place}",
                self.node(node),
                peer.unwrap_or_default()
            ),
        })
    }

    fn call(&self, client: Node, command: &Command) -> Option<(Weight, String)> {
        let mut sent = self.step.sent().filter_map(|packet| self.step.before.message(packet));
        let client = self.node(client);
        match (sent.find_map(|message| message.records.into_iter().next()), command) {
            (_, Command::Refresh) => None,
            (Some((record, _)), _) if is_record(&record) => Some((Weight::Traffic, format!("{client} sends {record}"))),
            _ => Some((Weight::Background, format!("{client} calls its client"))),
        }
    }

    fn log_command(&self, node: Node, partition: Partition, command: LogCommand) -> Option<String> {
        let (node, place) = (self.node(node), self.place_of(partition));
        match command {
            LogCommand::Roll(_) => Some(format!("{node} rolls a segment{place}")),
            LogCommand::Move(target) => Some(format!("the operator moves the replica of {node} to {target}{place}")),
            // Only a run with a clock has these.
            LogCommand::Join(_) | LogCommand::DeleteSegments(_) | LogCommand::Forget(_) => None,
        }
    }

    fn command(&self, command: &Command) -> Option<String> {
        let name = |partition: &Partition| self.config().partition_name(*partition);
        let mut admin = self.describer.scenario.faults.admin.iter();
        let listed_command = admin.find(|listed| commands(self.config(), listed).contains(command));
        let text = match (command, listed_command) {
            (Command::Migration(MigrationCommand::FailOver), _) => {
                return Some("the quorum elects another leader".to_owned());
            }
            (Command::Migration(MigrationCommand::Planned(_)), None) => {
                "takes the next step of the migration".to_owned()
            }
            (Command::Reassign(partition, target), _) => format!("reassigns {} to {}", name(partition), listed(target)),
            (Command::CancelReassignment(partition), _) => format!("cancels the reassignment of {}", name(partition)),
            (Command::Elect(partition, _), Some(AdminCommand::Elect { kind, .. })) => match kind {
                ElectionKind::Preferred => format!("runs a preferred election{}", self.place_of(*partition)),
                ElectionKind::Unclean => format!("runs an unclean election{}", self.place_of(*partition)),
            },
            (_, listed_command) => operator(listed_command?, self.describer.scenario)?,
        };
        Some(format!("the operator {text}"))
    }

    /// Describes the most important change of a step.
    fn effect(&self) -> Option<(Weight, String)> {
        let facts = self.step.facts();
        let of_facts = facts.iter().filter_map(|fact| self.fact(fact));
        let trial = Trial::new(self.step, None);
        let brokers = || self.config().broker_ids();
        let unfenced = brokers().filter(|id| trial.changes_session(&Who::Broker(*id), true));
        let verb = if self.config().has_zookeeper() {
            "registers"
        } else {
            "is unfenced"
        };
        let unfenced = unfenced.map(|id| (Weight::Replication, format!("broker {id} {verb}")));
        let appended = trial
            .appended(&Who::Anyone)
            .into_iter()
            .filter(|(_, record)| is_record(&record.name));
        let appended =
            appended.map(|(id, record)| (Weight::Replication, format!("broker {id} {APPENDS} {}", record.name)));
        let proposed = brokers().flat_map(|id| self.proposal(id));
        let roles = brokers().flat_map(|id| {
            self.step
                .before
                .partitions
                .iter()
                .filter_map(move |it| self.role(id, *it))
        });
        let all = of_facts.chain(roles).chain(proposed).chain(appended).chain(unfenced);
        all.min_by_key(|(weight, _)| std::cmp::Reverse(*weight))
    }

    fn proposal(&self, leader: BrokerId) -> Option<(Weight, String)> {
        let trial = Trial::new(self.step, None);
        let mut sent = self.step.sent().filter_map(|packet| self.step.before.message(packet));
        let is_own = |message: &Message| {
            message.api == "AlterPartition" && !message.response && message.connection.0 == Node::Broker(leader)
        };
        let text = match sent.find(is_own).as_ref().map(|message| &message.fields[..]) {
            Some([("isr", Field::Brokers(isr))]) => format!("requests ISR {}", listed(isr)),
            _ => format!(
                "decides to request ISR {}",
                listed(trial.proposals(&Who::Broker(leader)).first()?)
            ),
        };
        Some((Weight::Replication, format!("broker {leader} {text}")))
    }

    fn fact(&self, fact: &Fact) -> Option<(Weight, String)> {
        Some(match fact {
            Fact::Acknowledged { record, .. } if is_record(record) => {
                (Weight::Decision, format!("{record} {IS_ACKNOWLEDGED}"))
            }
            Fact::Elected { partition, leader, .. } => (
                Weight::Decision,
                format!("the controller elects broker {leader}{}", self.place(Some(partition))),
            ),
            Fact::Removed { cause, .. } if !cause.is_truncation() && *cause != CopyLossCause::Otherwise => return None,
            Fact::Disk {
                partition,
                broker,
                event: DiskEffect::Moved(_),
            } => (
                Weight::Decision,
                format!("broker {broker} finishes its move{}", self.place(Some(partition))),
            ),
            Fact::Removed { broker, record, .. } if is_record(&record.name) => {
                (Weight::Decision, format!("broker {broker} {TRUNCATES} {}", record.name))
            }
            Fact::Tier {
                partition,
                broker,
                event,
            } => {
                let text = match TierStep::of(*event)? {
                    TierStep::Rolls => "rolls a segment",
                    TierStep::Uploads => "uploads a segment",
                    TierStep::FinishesCopy => "finishes an upload",
                    TierStep::DeletesLocal => "deletes a local segment",
                    TierStep::DeletesRemote => "deletes a remote segment",
                };
                (
                    Weight::Replication,
                    format!("broker {broker} {text}{}", self.place(Some(partition))),
                )
            }
            _ => return None,
        })
    }

    fn role(&self, id: BrokerId, partition: Partition) -> Option<(Weight, String)> {
        let role = |view: &View<'_, '_>| Some(view.replica(id, partition)?.role);
        let place = self.place_of(partition);
        let text = match (role(&self.step.before)?, role(&self.step.after)?) {
            (ReplicaRole::Leader(_), ReplicaRole::Leader(_)) => return None,
            (_, ReplicaRole::Leader(_)) if self.step.after.leader(partition) == Some(id) => {
                format!("broker {id} {ACTS_AS_LEADER}{place}")
            }
            (before, after @ ReplicaRole::Follower { leader: Some(leader) }) if before != after => {
                format!("broker {id} follows broker {leader}{place}")
            }
            _ => return None,
        };
        Some((Weight::Replication, text))
    }

    fn delivery(&self) -> Option<(Weight, String)> {
        if let Some((node, peer)) = self.step.disconnected() {
            let text = format!(
                "{} detects that its connection to {} is closed",
                self.node(node),
                self.node(peer)
            );
            return Some((Weight::Background, text));
        }
        let packet = self.step.received().next()?;
        let (Slot::Queue(from, to, _), message) = (packet.queue, self.step.before.message(packet)?) else {
            return None;
        };
        let (sender, receiver) = (self.node(from), self.node(to));
        let place = self.place(message.partition.as_deref());
        let weight = if message.is_background {
            Weight::Background
        } else {
            Weight::Traffic
        };
        Some(
            match (
                message.api.as_str(),
                message.response,
                (from, to),
                field(&message, "offset"),
                field(&message, "isr"),
            ) {
                ("Fetch", false, (Node::Broker(_), Node::Broker(_)), Some(Field::Number(offset)), _) => {
                    (Weight::Traffic, format!("{sender} fetches offset {offset}{place}"))
                }
                ("AlterPartition", false, _, _, Some(Field::Brokers(isr))) if self.makes_isr(isr) => (
                    Weight::Decision,
                    format!("the controller accepts ISR {} of {sender}{place}", listed(isr)),
                ),
                (api, ..)
                    if api != "LeaderAndIsr" && is_cluster_metadata(&message) && matches!(to, Node::Broker(_)) =>
                {
                    (weight, format!("{receiver} applies metadata"))
                }
                (api, ..) if !API_NAMES.contains(&api) => return None,
                _ => (
                    weight,
                    format!(
                        "{receiver} receives {} from {sender}{}{place}",
                        kind(&message),
                        details(&message)
                    ),
                ),
            },
        )
    }

    fn makes_isr(&self, isr: &[BrokerId]) -> bool {
        let is_so =
            |view: &View<'_, '_>, partition| view.decision(partition).is_some_and(|it| is_same_set(&it.isr, isr));
        let mut partitions = self.step.before.partitions.iter();
        partitions.any(|partition| is_so(&self.step.after, *partition) && !is_so(&self.step.before, *partition))
    }
}

/// Returns true for a record that a line can name. Coordinators write others.
fn is_record(name: &str) -> bool {
    crate::grammar::record_number(name).is_some()
}

fn kind(message: &Message) -> String {
    if message.response {
        format!("the {} response", message.api)
    } else {
        message.api.clone()
    }
}

fn details(message: &Message) -> String {
    let outcome = first_words(message).find(|word| ["commit", "abort"].contains(&word.to_lowercase().as_str()));
    let error = error_of(message).filter(|error| error.contains('_'));
    let record = message
        .records
        .iter()
        .map(|(name, _)| name)
        .find(|name| is_record(name));
    let detail = error.or(outcome.map(str::to_lowercase)).or(record.cloned());
    detail.map(|detail| format!(" with {detail}")).unwrap_or_default()
}

/// Returns what the operator does in a command that needs no values of its step.
fn operator(command: &AdminCommand, scenario: &Scenario) -> Option<String> {
    let node = |id| {
        if scenario.brokers.contains(id) {
            format!("broker {id}")
        } else {
            format!("controller {id}")
        }
    };
    let levels = |to: &std::collections::BTreeMap<_, _>| {
        let each = to.iter().map(|(key, value): (&String, _)| format!("{key}={value}"));
        each.collect::<Vec<_>>().join(", ")
    };
    Some(match command {
        AdminCommand::Elect { .. } | AdminCommand::Reassign { .. } | AdminCommand::CancelReassignment { .. } => {
            return None;
        }
        AdminCommand::AlterConfig { topic, key, value } => format!("sets {key}={value} for topic {topic}"),
        AdminCommand::CreateTopic { topic } => {
            let first = scenario.topics.iter().find(|it| it.name == topic.name);
            match topic.assignment.as_deref() {
                Some([replicas]) if first.is_some_and(|it| it.assignment != topic.assignment) => {
                    format!(
                        "creates topic {} on {}",
                        topic.name,
                        sim_core::words::joined(replicas, ",")
                    )
                }
                _ => format!("creates topic {}", topic.name),
            }
        }
        AdminCommand::AddPartitions { topic, partitions, .. } => format!("gives topic {topic} {partitions} partitions"),
        AdminCommand::DeleteTopic { topic } => format!("deletes topic {topic}"),
        AdminCommand::MoveToDirectory {
            topic,
            partition,
            directory,
        } => {
            format!("moves a replica of {topic}-{partition} to log directory {directory}")
        }
        AdminCommand::DeleteRecords {
            topic,
            partition,
            below,
        } => {
            let below = below.map(|offset| format!(" below offset {offset}"));
            format!(
                "deletes the records of {topic}-{}{}",
                partition.0,
                below.unwrap_or_default()
            )
        }
        AdminCommand::AddController { controller } => format!("adds {} to the voters", node(controller)),
        AdminCommand::RemoveController { controller } => format!("removes {} from the voters", node(controller)),
        AdminCommand::RestartAs {
            node: id,
            release,
            mode,
        } => {
            format!(
                "restarts {} as {}",
                node(id),
                release.as_deref().or(mode.map(|mode| mode.name()))?
            )
        }
        AdminCommand::UpgradeFeatures { to } => format!("upgrades to {}", levels(to)),
        AdminCommand::DowngradeFeatures { to } => format!("downgrades to {}", levels(to)),
        AdminCommand::Unregister { node: id } => format!("unregisters {}", node(id)),
        AdminCommand::FormatStandalone { controller } => format!("formats {} as standalone", node(controller)),
    })
}
