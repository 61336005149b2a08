//! Describes the changes of an action in sentences: metadata, processes, logs, and responses to clients.

use std::collections::BTreeMap;

use models::fact::{DiskFact, Fact};
use models::metadata::{BrokerState, Cluster, LogRecord, PartitionState};
use models::state::migration::DriverState;
use models::terms::disks::DiskEffect;
use models::terms::ids::{BrokerEpoch, BrokerId, ControllerEpoch, Listed, Node, Partition, RecordId, TopicIndex};
use models::terms::{Acks, Choice, Code, Timer};
use models::world::authority_slot;
use models::world::migration::MigrationView;
use models::{Kafka, World};
use sim_core::{Action, Op, Scratch};
use sim_formats::build::ClusterSetup;

use super::entries::{About, Values};
use crate::state::{controlled, has_lost_directories, life, tree};

/// Number of records that a sentence lists.
const NAMES_MAX: usize = 24;

/// The last described state.
#[derive(Clone)]
pub(super) struct Changes {
    metadata: Cluster,
    /// The epoch of the last controller with ZooKeeper.
    controller_epoch: ControllerEpoch,
    /// The brokers that are registered in ZooKeeper.
    registered: BTreeMap<BrokerId, BrokerEpoch>,
    /// The state of the driver of a migration.
    driver: Option<DriverState>,
    /// A topic whose partitions have no lines.
    hidden: Vec<TopicIndex>,
}

fn controller_epoch(world: &World<'_>) -> ControllerEpoch {
    tree(world).map_or_else(ControllerEpoch::default, |tree| tree.controller_epoch)
}

fn registered(world: &World<'_>) -> BTreeMap<BrokerId, BrokerEpoch> {
    let brokers = tree(world).into_iter().flat_map(|tree| tree.cluster.brokers());
    brokers.map(|(id, registration)| (*id, registration.epoch)).collect()
}

fn driver_state(world: &World<'_>) -> Option<DriverState> {
    MigrationView::of(world).map(|view| view.driver.memory.state)
}

impl Changes {
    /// Describes a new state of the driver of a migration. Some states share a name in Kafka, and get one line.
    fn driver_change(&mut self, world: &World<'_>) -> Option<String> {
        let now = driver_state(world)?;
        let before = self.driver.replace(now)?;
        (before != now && before.to_string() != now.to_string())
            .then(|| format!("controller: the migration driver is in {now}"))
    }

    /// Describes registrations, ended sessions and new controllers with ZooKeeper.
    fn sessions(&mut self, world: &World<'_>) -> Vec<String> {
        let mut lines = Vec::new();
        let Some(tree) = tree(world) else {
            return lines;
        };
        for id in world.config().broker_ids() {
            match (self.registered.get(&id), tree.cluster.broker(id)) {
                (Some(old), Some(new)) if *old == new.epoch => {}
                (_, Some(new)) => lines.push(format!(
                    "zookeeper: broker {id} registers (broker epoch {})",
                    new.epoch.0
                )),
                (Some(_), None) => lines.push(format!("zookeeper: the session of broker {id} is over")),
                (None, None) => {}
            }
        }
        if !lines.is_empty() {
            self.registered = registered(world);
        }
        if tree.controller_epoch > self.controller_epoch
            && let Some(id) = tree.controller
        {
            let kind = if world.config().is_migration_controller(id) {
                "KRaft node"
            } else {
                "broker"
            };
            lines.push(format!(
                "zookeeper: {kind} {id} is the controller (controller epoch {})",
                tree.controller_epoch.0
            ));
        }
        self.controller_epoch = tree.controller_epoch;
        lines
    }

    /// Returns the current state. The partitions of `hidden` get no lines.
    pub(super) fn of(world: &World<'_>, hidden: Vec<TopicIndex>) -> Self {
        Self {
            hidden,
            metadata: controlled(world).clone(),
            controller_epoch: controller_epoch(world),
            registered: registered(world),
            driver: driver_state(world),
        }
    }

    /// Returns true if a fact is about the disk of a topic without lines.
    fn is_hidden(&self, built: &ClusterSetup, fact: &Fact) -> bool {
        match fact {
            Fact::Lost { partition, .. } | Fact::Disk(partition, _) => {
                self.hidden.contains(&built.config.placed(*partition).topic)
            }
            _ => false,
        }
    }

    /// Returns the sentences about the last action, in order.
    pub(super) fn after(
        &mut self,
        (built, values): (&ClusterSetup, &Values),
        world: &World<'_>,
        scratch: &Scratch<Kafka>,
        action: &Action<Kafka>,
    ) -> Vec<(About, String)> {
        let facts = || {
            scratch.ops.iter().filter_map(|(_, op)| match op {
                Op::Record(node, fact) => Some((*node, fact)),
                _ => None,
            })
        };
        let mut lines: Vec<(About, String)> = facts()
            .filter(|(_, fact)| !self.is_repeated(fact) && !self.is_hidden(built, fact))
            .filter_map(|(node, fact)| {
                Some((
                    about(node, fact),
                    sentence((built, values), node, fact, (action, scratch))?,
                ))
            })
            .collect();
        if let Action::Fire(node @ Node::Broker(id), Timer::Halt) = *action
            && has_lost_directories(life(world, id))
        {
            lines.retain(|(_, line)| *line != format!("{node} has stopped"));
            lines.insert(
                0,
                (
                    About::Cluster,
                    format!("{node} halts, because it cannot use a log directory"),
                ),
            );
        }
        let keeper = authority_slot(&built.config);
        if scratch.touched.contains(&world.index(keeper)) {
            let sessions = self.sessions(world).into_iter().chain(self.driver_change(world));
            lines.extend(sessions.map(|line| (About::ControlPlane, line)));
            let now = controlled(world);
            if *now == self.metadata {
                return lines;
            }
            let unclean = |partition| facts().any(|(_, fact)| is_unclean(fact, partition));
            for partition in now.partitions_since(&self.metadata) {
                let Some(state) = now.partition(partition) else {
                    continue;
                };
                if self.hidden.contains(&built.config.placed(partition).topic) {
                    continue;
                }
                let change = difference(self.metadata.partition(partition), state, unclean(partition));
                let line = |change| format!("{}  {change}", built.config.partition_name(partition));
                lines.extend(change.map(|change| (About::Cluster, line(change))));
            }
            self.metadata = now.clone();
        }
        lines
    }

    /// Returns true if a broker is fenced again after a clean shutdown. Since 4.0 the controller does that when its session expires.
    fn is_repeated(&self, fact: &Fact) -> bool {
        let Fact::Wrote(record) = fact else {
            return false;
        };
        let LogRecord::BrokerChange(id, epoch, state) = &**record else {
            return false;
        };
        let known = self.metadata.broker(*id);
        known.is_some_and(|known| known.state == *state && known.epoch == *epoch)
    }
}

fn is_unclean(fact: &Fact, partition: Partition) -> bool {
    matches!(fact, Fact::Decided { partition: other, choice, .. } if *other == partition && *choice != Choice::Clean)
}

/// Returns the subject of the line about a fact.
fn about(node: Node, fact: &Fact) -> About {
    match node {
        Node::Controller | Node::ZooKeeper | Node::Voter(_) | Node::Server(_) => About::ControlPlane,
        Node::Broker(_) | Node::Client(_) if matches!(fact, Fact::Wrote(_)) => About::ControlPlane,
        Node::Broker(_) | Node::Client(_) => About::Cluster,
    }
}

/// Returns the values of records.
fn names(values: &Values, list: &[RecordId]) -> String {
    let name = |record: &RecordId| values.get(record).cloned().unwrap_or_else(|| record.to_string());
    let names: Vec<String> = list.iter().take(NAMES_MAX).map(name).collect();
    if list.len() > NAMES_MAX {
        format!("{}, ... ({} records)", names.join(", "), list.len())
    } else {
        names.join(", ")
    }
}

const ACKNOWLEDGED: &str = "acknowledged";
const GIVEN_UP: &str = "given up";

/// Removes the name from `p: m1 acknowledged at ...`, to compare the results of producers that have other names.
pub fn without_client(text: &str) -> &str {
    let has_result = |rest: &str| {
        [ACKNOWLEDGED, GIVEN_UP]
            .iter()
            .any(|word| rest.contains(&format!(" {word} ")))
    };
    match text.split_once(": ") {
        Some((_, rest)) if has_result(rest) => rest,
        Some(_) | None => text,
    }
}

/// Returns a sentence about a fact. Changes of partitions have their own sentences.
fn sentence(
    (built, values): (&ClusterSetup, &Values),
    node: Node,
    fact: &Fact,
    step: (&Action<Kafka>, &Scratch<Kafka>),
) -> Option<String> {
    let partition = |partition: &Partition| built.config.partition_name(*partition);
    let records = |list: &[RecordId]| names(values, list);
    let who = node_name(built, node);
    match fact {
        Fact::Wrote(record) => metadata(built, record),
        Fact::Acked {
            partition: p,
            acks,
            base,
            records: list,
            ..
        } => Some(format!(
            "{who}: {} {ACKNOWLEDGED} at {} offset {base} (acks={})",
            records(list),
            partition(p),
            acks.text()
        )),
        Fact::GaveUp {
            first,
            rest,
            code,
            last,
        } => Some(format!(
            "{who}: {} {}",
            records(&[&[*first], &rest[..]].concat()),
            given_up(*code, *last, sent_without_answer(built, node, step))
        )),
        Fact::Delivered {
            partition: p,
            records: list,
            ..
        } if !list.is_empty() => {
            let names: Vec<models::terms::ids::RecordId> = list.iter().map(|(_, record)| *record).collect();
            Some(format!("{who}: read {} from {}", records(&names), partition(p)))
        }
        Fact::Truncated {
            partition: p,
            to,
            records: list,
            ..
        } if !list.is_empty() => {
            let names: Vec<models::terms::ids::RecordId> = list.iter().map(|stored| stored.record).collect();
            let (partition, gone) = (partition(p), records(&names));
            Some(format!("{partition}  {who} cuts its log to offset {to}: {gone} goes"))
        }
        Fact::Skipped { .. } | Fact::StartedOver { .. } | Fact::EndTold { .. } => of_position(built, &who, fact),
        Fact::Lost { partition: p, from, .. } => {
            Some(format!("{}  {who} keeps what is below offset {from}", partition(p)))
        }
        Fact::Ended if !matches!(step.0, Action::Environment(_)) => Some(format!("{who} has stopped")),
        Fact::Delivered { .. } | Fact::Truncated { .. } | Fact::Ended | Fact::Crashed | Fact::Decided { .. } => None,
        Fact::Registered(..) | Fact::Led { .. } | Fact::Committed { .. } | Fact::Promised { .. } => None,
        Fact::TookLate { .. } | Fact::Assigned { .. } | Fact::WrittenBy { .. } | Fact::Limited(..) => None,
        Fact::Dropped(p) => Some(format!("{}  {who} deletes its replica", partition(p))),
        Fact::Purged {
            partition: p, below, ..
        } => Some(format!("{}  {who} deletes what is below offset {below}", partition(p))),
        Fact::Tier(p, fact) => Some(format!("{} {who} {fact}", partition(p))),
        Fact::Disk(p, fact) => Some(format!("{}  {}", partition(p), of_disk(values, &who, fact))),
        Fact::Upgrade(fact) => Some(fact.to_string()),
        Fact::Forgotten(..) | Fact::Progress(_) => None,
        Fact::IsrProposed { .. } | Fact::Ordered(_) | Fact::ToldLate | Fact::Deleted(_) => None,
    }
}

/// Describes what has happened to the files of a replica, and the records that this concerns.
fn of_disk(values: &Values, who: &str, fact: &DiskFact) -> String {
    let what = match fact.effect {
        DiskEffect::Fault(fault) => format!("has a fault on its disk ({fault})"),
        DiskEffect::CheckpointLost(file) => format!("loses its entry in {}", file.name()),
        DiskEffect::CutAtBadBatch => "cuts a segment at a bad batch".to_owned(),
        DiskEffect::EndMisread => "misreads the end of its log".to_owned(),
        DiskEffect::SetAside => "renames its folder to -stray, and begins with an empty log".to_owned(),
        DiskEffect::EmptiedOnFullDisk => "empties an intact segment, because its disk is full".to_owned(),
        DiskEffect::CopyAdopted => "replaces its log by the copy of an unfinished move".to_owned(),
        DiskEffect::Recreated => "creates an empty log in another directory".to_owned(),
        DiskEffect::Offline => "takes its replica offline, because its log directory has failed".to_owned(),
        DiskEffect::Moved(directory) => format!("has moved its replica to {directory}"),
        DiskEffect::Overlapped => "appends offsets that it already has".to_owned(),
    };
    let records: Vec<RecordId> = fact.records.iter().map(|stored| stored.record).collect();
    if records.is_empty() {
        format!("{who} {what}")
    } else {
        format!("{who} {what}: this affects {}", names(values, &records))
    }
}

/// Returns the name of a node. A client has the one from its scenario.
fn node_name(setup: &ClusterSetup, node: Node) -> String {
    match node {
        Node::Client(id) => setup.config.clients[usize::from(id.0)].name.clone(),
        Node::Controller | Node::Broker(_) | Node::ZooKeeper | Node::Voter(_) | Node::Server(_) => node.to_string(),
    }
}

/// Describes the position of a consumer, and the end of the log.
fn of_position(built: &ClusterSetup, who: &str, fact: &Fact) -> Option<String> {
    let name = |partition: &Partition| built.config.partition_name(*partition);
    match fact {
        Fact::Skipped {
            partition,
            known,
            found,
            ..
        } => {
            let partition = name(partition);
            Some(format!(
                "{who}: reads on in {partition} behind {found}, where it had read {known}"
            ))
        }
        Fact::StartedOver {
            partition, position, ..
        } => {
            let partition = name(partition);
            Some(format!(
                "{who}: offset {position} of {partition} is out of range, it begins anew"
            ))
        }
        Fact::EndTold { partition, end, .. } => Some(format!("{who}: {} ends at {end}", name(partition))),
        other => panic!("this tells of no position: {other:?}"),
    }
}

/// Describes the result of a batch that a producer drops.
fn given_up(code: Option<Code>, last: Option<Code>, unasked: bool) -> String {
    match (code, last) {
        (Some(code), _) => format!("{GIVEN_UP} ({code})"),
        (None, _) if unasked => "sent, no answer wanted".to_owned(),
        (None, Some(last)) => format!("{GIVEN_UP} (delivery timeout, last error {last})"),
        (None, None) => format!("{GIVEN_UP} (delivery timeout)"),
    }
}

/// Returns the errors of the writes that failed in the last action.
pub(super) fn failed_writes<'s>(
    built: &'s ClusterSetup,
    scratch: &'s Scratch<Kafka>,
    action: &'s Action<Kafka>,
) -> impl Iterator<Item = String> + 's {
    scratch.ops.iter().filter_map(move |(_, op)| match op {
        Op::Record(node, Fact::GaveUp { code, last, .. }) if !sent_without_answer(built, *node, (action, scratch)) => {
            let code = code.or(*last);
            Some(code.map_or_else(|| "delivery timeout".to_owned(), |code| code.to_string()))
        }
        _ => None,
    })
}

/// Returns true if a producer drops a batch because `acks` is 0.
fn sent_without_answer(built: &ClusterSetup, node: Node, (action, scratch): (&Action<Kafka>, &Scratch<Kafka>)) -> bool {
    use models::message::Msg;
    use models::terms::BatchTimer;
    match (node, action) {
        (_, Action::Fire(_, Timer::Batch(BatchTimer::Delivery | BatchTimer::Blocked, _))) => false,
        (Node::Client(id), _) if built.config.senders.contains_key(&id) => {
            built.config.senders[&id].settings.acks == Acks::None
        }
        // A plain producer drops its batch in the step that sends it, which can follow a request for metadata.
        _ => scratch
            .ops
            .iter()
            .any(|(_, op)| matches!(op, Op::Push(Msg::Produce { acks: Acks::None, .. }))),
    }
}

fn metadata(built: &ClusterSetup, record: &LogRecord) -> Option<String> {
    match record {
        LogRecord::RegisterBroker(id, epoch) => {
            Some(format!("controller: broker {id} registers (broker epoch {})", epoch.0))
        }
        LogRecord::BrokerChange(id, _, state) => Some(match state {
            BrokerState::Fenced => format!("controller: broker {id} is fenced"),
            BrokerState::Unfenced => format!("controller: broker {id} serves"),
            BrokerState::ShuttingDown => format!("controller: broker {id} enters controlled shutdown"),
            BrokerState::Controlling => format!("controller: is broker {id}"),
        }),
        LogRecord::Topic(topic) => {
            let name = &built.config.topics[usize::from(topic.0)].name;
            Some(format!("controller: topic {name} exists"))
        }
        LogRecord::RemoveTopic(topic) => {
            let name = &built.config.topics[usize::from(topic.0)].name;
            Some(format!("controller: topic {name} is gone"))
        }
        LogRecord::Config(..) | LogRecord::ClearElr(_) => None,
        LogRecord::Partition(..) | LogRecord::PartitionChange(..) | LogRecord::Directories(..) => None,
    }
}

/// Describes the change of a partition: `leader 2 -> 3   epoch 0 -> 1   isr 2,3,1 -> 3,1`.
fn difference(before: Option<&PartitionState>, now: &PartitionState, unclean: bool) -> Option<String> {
    let Some(before) = before else {
        let leader = led_by(now.leader);
        return Some(format!(
            "leader {leader}   epoch {}   isr {}",
            now.leader_epoch.0,
            list(&now.isr)
        ));
    };
    let mut parts = Vec::new();
    if before.leader != now.leader {
        let mark = if unclean { " (unclean)" } else { "" };
        parts.push(format!(
            "leader {} -> {}{mark}",
            led_by(before.leader),
            led_by(now.leader)
        ));
    }
    if before.leader_epoch != now.leader_epoch {
        parts.push(format!("epoch {} -> {}", before.leader_epoch.0, now.leader_epoch.0));
    }
    for (what, before, now) in [
        ("replicas", &before.replicas, &now.replicas),
        ("adding", &before.adding, &now.adding),
        ("removing", &before.removing, &now.removing),
        ("isr", &before.isr, &now.isr),
        ("elr", &before.elr, &now.elr),
        ("last known elr", &before.last_known_elr, &now.last_known_elr),
    ] {
        if before != now {
            parts.push(format!("{what} {} -> {}", list(before), list(now)));
        }
    }
    (!parts.is_empty()).then(|| parts.join("   "))
}

fn led_by(leader: Option<BrokerId>) -> String {
    leader.map_or("none".to_owned(), |leader| leader.to_string())
}

fn list(ids: &[BrokerId]) -> String {
    if ids.is_empty() {
        "none".to_owned()
    } else {
        Listed(ids).to_string()
    }
}
