//! What can be seen of a partition from outside after each step, for the judge of `sim-steps`.

use std::collections::BTreeMap;

use models::config::Config;
use models::terms::Control;
use sim_formats::scenario::event::AdminCommand;
use sim_steps::judge::Run;
use sim_steps::pattern::{ANY_RECORD, Change, Clause, Condition, Event, IsrSize, Listing, Who};
use sim_steps::{Steps, is_same_set};
use sim_tools::command::ProduceResult;
use sim_tools::deployment::Process;
use sim_tools::ids::{NodeId, TopicPartition};

use super::script::partitions;
use crate::cluster::{Cluster, Placement};
use crate::confirm::plan::{Act, Plan, Subject};

pub(super) struct Snapshots {
    pub partition: TopicPartition,
    pub is_settled: bool,
    /// Only the log of a single KRaft controller has the ELR. Otherwise the brokers are asked.
    has_metadata_log: bool,
    /// Whether the local files of this partition must have each record.
    has_all_records: bool,
    deletes_topic: bool,
    /// The records that were sent before the topic was deleted. They are gone, and not lost.
    of_deleted_topic: Vec<String>,
    /// The records that a high watermark was seen to pass, each with its state.
    commits: Vec<(usize, String)>,
    /// The records that a consumer has got where a line says so, each with its state.
    reads: Vec<(usize, String)>,
    all: Vec<Snapshot>,
}

struct Snapshot {
    placement: Option<Placement>,
    logs: BTreeMap<NodeId, Vec<String>>,
    down: Vec<NodeId>,
    responses: Vec<(String, ProduceResult)>,
}

impl Snapshots {
    pub(crate) fn new(steps: &Steps, config: &Config) -> Self {
        let commands = steps.commands();
        let deletes_topic = commands.iter().any(|it| matches!(it, AdminCommand::DeleteTopic { .. }));
        let deletes_records = commands
            .iter()
            .any(|it| matches!(it, AdminCommand::DeleteRecords { .. }));
        let has_metadata_log = config.control == Control::Kraft;
        Self {
            partition: TopicPartition::new(&config.topics[0].name, 0),
            is_settled: true,
            has_metadata_log,
            has_all_records: config.partitions.len() == 1
                && config.tiers.is_empty()
                && !deletes_records
                && (has_metadata_log || !deletes_topic),
            deletes_topic,
            of_deleted_topic: Vec::new(),
            commits: Vec::new(),
            reads: Vec::new(),
            all: Vec::new(),
        }
    }

    pub(crate) fn add(&mut self, responses: Vec<(String, ProduceResult)>, cluster: &mut Cluster) {
        let placement = if self.has_metadata_log {
            cluster.metadata().partitions.get(&self.partition).cloned()
        } else {
            self.placement_at_brokers(cluster)
        };
        if placement.is_none() && self.deletes_topic {
            self.of_deleted_topic = responses.iter().map(|(record, _)| record.clone()).collect();
        }
        let mut down = cluster.head().brokers.clone();
        let values = |id| cluster.log(id, &self.partition).into_iter().map(|(_, value, _)| value);
        let logs = down.iter().map(|id| (*id, values(*id).collect())).collect();
        down.retain(|id| !cluster.is_alive(Process::Node(*id)));
        self.all.push(Snapshot {
            placement,
            logs,
            down,
            responses,
        });
    }

    fn placement_at_brokers(&self, cluster: &Cluster) -> Option<Placement> {
        let name = self.partition.to_string();
        let state = partitions(cluster).into_iter().find(|it| it.partition == name)?;
        Some(Placement {
            leader: state.leader.map(NodeId),
            epoch: state.epoch.into(),
            replicas: state.logs.into_keys().map(NodeId).collect(),
            isr: state.isr.iter().map(|id| NodeId(id.unsigned_abs())).collect(),
            ..Placement::default()
        })
    }

    /// Notes the records that a consumer has got in the last step. A consumer gets only committed ones.
    pub(crate) fn note_read(&mut self, records: impl Iterator<Item = String>) {
        let state = self.last();
        let records = Vec::from_iter(records.map(|record| (state, record)));
        self.commits.extend(records.clone());
        self.reads.extend(records);
    }

    /// Notes the high watermarks for which the last step has waited.
    pub(crate) fn note_commits(&mut self, step: &Plan) {
        let state = self.last();
        for act in step.steps.iter().flat_map(|it| &it.acts) {
            if let Act::Await(Subject::HighWatermark(id, _, offset), _) = act {
                let records = self.all[state].logs[id].iter().take(*offset as usize);
                self.commits.extend(records.map(|it| (state, it.clone())));
            }
        }
    }

    /// Returns the records with this name that were sent. Nothing is known about those of Kafka's own clients.
    fn sent(&self, name: &str) -> Option<Vec<&String>> {
        let all = self.all[self.last()].responses.iter().map(|(record, _)| record);
        Some(Vec::from_iter(all.filter(|it| *it == name || name == ANY_RECORD)))
            .filter(|it| !it.is_empty() && self.has_all_records)
            .filter(|it| it.iter().all(|record| !self.of_deleted_topic.contains(record)))
    }

    /// Whether a record is in none of these logs, although its producer or a consumer may rely on it.
    fn is_missing(&self, name: &str, state: usize, brokers: &[NodeId]) -> Option<bool> {
        let now = &self.all[state];
        let is_promised =
            |it: &String| now.has_ack(it) || self.commits.iter().any(|(at, record)| *at <= state && record == it);
        let is_gone = |it: &String| !brokers.is_empty() && brokers.iter().all(|id| !now.logs[id].contains(it));
        Some(self.sent(name)?.into_iter().any(|it| is_promised(it) && is_gone(it)))
    }

    fn state(&self, clause: &Clause, state: usize) -> Option<&Snapshot> {
        let is_other = clause.partition.iter().any(|it| *it != self.partition.to_string());
        (!is_other).then_some(&self.all[state])
    }
}

impl Snapshot {
    fn has_ack(&self, record: &String) -> bool {
        (self.responses.iter()).any(|(it, result)| it == record && matches!(result, ProduceResult::At(..)))
    }

    fn error(&self, record: &String) -> Option<&String> {
        match self.responses.iter().rfind(|(it, _)| it == record)? {
            (_, ProduceResult::Error(name)) => Some(name),
            _ => None,
        }
    }

    fn brokers(&self, who: &Who) -> Option<Vec<NodeId>> {
        match who {
            Who::Broker(id) => Some(vec![*id]),
            Who::Leader => Some(Vec::from_iter(
                self.placement.as_ref()?.leader.filter(|id| !self.down.contains(id)),
            )),
            Who::AnyBroker | Who::Anyone => Some(self.logs.keys().copied().collect()),
            _ => None,
        }
    }
}

/// The leader epoch only rises, but a change of the ISR can have been undone between two snapshots.
fn has_change(change: Change, old: &Placement, new: &Placement) -> Option<bool> {
    let has_joined = |id: &NodeId| new.isr.contains(id) && !old.isr.contains(id);
    match change {
        Change::LeaderEpoch => Some(old.epoch != new.epoch),
        Change::IsrExpands => new.isr.iter().any(has_joined).then_some(true),
        Change::IsrShrinks => old.isr.iter().any(|id| !new.isr.contains(id)).then_some(true),
        Change::JoinsIsr(id) => has_joined(&id).then_some(true),
        _ => None,
    }
}

impl Run for Snapshots {
    fn last(&self) -> usize {
        self.all.len() - 1
    }

    fn fits(&self, clause: &Clause, event: &Event, step: usize, _: Option<(&Clause, usize)>) -> Option<bool> {
        let before = self.state(clause, step - 1)?;
        let after = &self.all[step];
        let (old, new) = before.placement.as_ref().zip(after.placement.as_ref())?;
        let leads = |who| Some(after.brokers(who)?.iter().any(|id| new.leader == Some(*id)));
        // A change that was undone between two snapshots is not seen, so most events can only be confirmed.
        match event {
            Event::Refuses(request, wanted) => {
                let record = self.sent(request.records.first()?)?[0];
                let error = after.error(record).filter(|it| before.error(record) != Some(it));
                let is_refused =
                    error.is_some_and(|it| wanted.as_ref().is_none_or(|wanted| it.eq_ignore_ascii_case(wanted)));
                // A retry of the producer hides a refusal.
                (is_refused || !clause.is_expected()).then_some(is_refused)
            }
            // The producer of a script gives up sooner than a follower leaves the ISR.
            Event::Acknowledges(_, record) if after.error(record).is_some_and(|it| it.ends_with("TIMED_OUT")) => None,
            Event::Acknowledges(who, record) => {
                let is_new = self
                    .sent(record)
                    .map(|_| after.has_ack(record) && !before.has_ack(record))?;
                (!is_new || leads(who)?).then_some(is_new)
            }
            Event::Elects {
                broker,
                is_unclean: false,
            } => {
                let is_elected = old.leader != new.leader && leads(broker)?;
                (is_elected || new.epoch <= old.epoch + 1).then_some(is_elected)
            }
            Event::Stores {
                broker,
                record,
                offset: None,
            } => {
                let gains = |id: &NodeId| after.logs[id].contains(record) && !before.logs[id].contains(record);
                let is_stored = self.sent(record).and(after.brokers(broker))?.iter().any(gains);
                (is_stored || old.epoch == new.epoch).then_some(is_stored)
            }
            Event::Elects {
                broker,
                is_unclean: true,
            } => {
                let is_outsider = new
                    .leader
                    .is_some_and(|id| !old.isr.contains(&id) && !old.elr.contains(&id));
                (is_outsider && new.epoch == old.epoch + 1 && old.leader.is_none() && leads(broker)?).then_some(true)
            }
            Event::Truncates {
                broker,
                to: None,
                record,
            } => {
                let is_lost = |id: &NodeId, it: &String| {
                    record.as_ref().is_none_or(|record| record == it) && !after.logs[id].contains(it)
                };
                let truncates =
                    |id: &NodeId| !after.down.contains(id) && before.logs[id].iter().any(|it| is_lost(id, it));
                (self.has_all_records && !self.deletes_topic && after.brokers(broker)?.iter().any(truncates))
                    .then_some(true)
            }
            // Each read is that of a new consumer, so it cannot show that one consumer gets a record twice.
            Event::Receives(read) if read.to == Who::Consumer && read.from == Who::Anyone && !clause.is_expected() => {
                let is_read = |record: &String| self.reads.contains(&(step, record.clone()));
                (!read.records.is_empty() && read.records.iter().all(is_read)).then_some(true)
            }
            Event::Changes(change) => has_change(*change, old, new),
            _ => None,
        }
    }

    fn holds(&self, clause: &Clause, condition: &Condition, state: usize) -> Option<bool> {
        let now = self.state(clause, state)?;
        let placement = now.placement.as_ref();
        let any = |who, test: &dyn Fn(&NodeId) -> bool| Some(now.brokers(who)?.iter().any(test));
        let list = |listing: &Listing| match listing {
            Listing::Isr => Some(&placement?.isr),
            Listing::Elr => self.has_metadata_log.then_some(&placement?.elr),
            Listing::Replicas => Some(&placement?.replicas),
        };
        let is_repeated =
            |record: &String| (now.logs.values()).any(|log| log.iter().filter(|it| *it == record).count() > 1);
        let holds = match condition {
            Condition::IsLost(record) => return self.is_missing(record, state, &now.brokers(&Who::Leader)?),
            Condition::IsDestroyed(record) => return self.is_missing(record, state, &now.brokers(&Who::Anyone)?),
            Condition::IsDuplicated(record) => self.sent(record)?.into_iter().any(is_repeated),
            Condition::IsDown(who @ Who::Broker(_)) => any(who, &|id| now.down.contains(id))?,
            Condition::Leads {
                broker,
                epoch: None,
                is_elected: true,
            } => now
                .brokers(&Who::Leader)
                .and_then(|it| any(broker, &|id| it.contains(id)))?,
            Condition::IsElected(broker) => placement.and_then(|it| any(broker, &|id| it.leader == Some(*id)))?,
            Condition::HasNoLeader => placement?.leader.is_none(),
            Condition::List(listing, brokers) => is_same_set(list(listing)?, brokers),
            Condition::IsListed { broker, listing, is_in } => {
                list(listing).and_then(|it| any(broker, &|id| it.contains(id) == *is_in))?
            }
            Condition::HasJoined(Who::Broker(id)) => placement?.isr.contains(id) && !now.down.contains(id),
            Condition::IsrBelow(IsrSize::Replicas) => {
                placement?.isr.len() + placement?.adding.len() < placement?.replicas.len()
            }
            Condition::IsReassigned(target) if self.has_metadata_log => {
                placement.map(|it| it.replicas == *target && it.adding.is_empty() && it.removing.is_empty())?
            }
            Condition::IsReassigned(target) => placement
                .filter(|it| is_same_set(&it.isr, target))
                .map(|it| is_same_set(&it.replicas, target))?,
            Condition::Has { broker, record, has } => {
                self.sent(record)
                    .and(any(broker, &|id| now.logs[id].contains(record)))?
                    == *has
            }
            _ => return None,
        };
        // A denied state may have held between two snapshots.
        (holds || !clause.is_denied()).then_some(holds)
    }

    fn is_settled(&self) -> bool {
        self.is_settled
    }
}
