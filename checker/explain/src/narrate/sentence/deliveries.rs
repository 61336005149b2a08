//! Describes in words how a receiver handles a message.

use models::fact::Fact;
use models::message::raft::{Msg as RaftMsg, Notice};
use models::message::{
    AlterPartition, Altered, EpochEnd, Fetch, FetchResult, Fetched, Msg, RequestedState, Standing, Visible,
};
use models::state::replica::{FetchSession, Replica, Role};
use models::state::slots::{Slot, Value};
use models::terms::Code;
use models::terms::ids::{BrokerEpoch, BrokerId, LeaderEpoch, Listed, Node, Offset, Partition, RecordId};

use super::super::names::records;
use super::StepFormatter;

impl StepFormatter<'_, '_> {
    pub(super) fn delivery(&self, to: Node, from: Node, msg: &Msg) -> String {
        match msg {
            Msg::Register { epoch, .. } => self.registration(from, *epoch),
            Msg::DuplicateRegistration => format!("{} receives DUPLICATE_BROKER_REGISTRATION", self.node(to)),
            Msg::Heartbeat(_, wish) => self.heartbeat(from, *wish),
            Msg::HeartbeatAnswer(_, standing) => self.standing(to, *standing),
            Msg::Snapshot(_) => format!("{} loads all metadata{}", self.node(to), self.roles_after(to)),
            Msg::Metadata(records) => match to {
                Node::Broker(id) => self.metadata(id, Some(records)),
                Node::Controller | Node::Client(_) | Node::ZooKeeper | Node::Voter(_) | Node::Server(_) => {
                    format!("{} receives metadata", self.node(to))
                }
            },
            Msg::AssignDirectory { partition, .. } => format!(
                "{} reports the log directory of its replica{}",
                self.node(from),
                self.names.within(*partition)
            ),
            Msg::OnlineDirectories(..) => format!("{} reports which log directories it has online", self.node(from)),
            Msg::AskLogInfo(..) => format!("the controller asks {} for the end of its log", self.node(to)),
            Msg::LogInfo(info) => {
                let decision = self.decision("no election yet");
                format!("{} reports log end offset {}; {decision}", self.node(from), info.end)
            }
            Msg::AlterPartition(alter) => self.alter(from, alter),
            Msg::Altered(altered) => self.altered(to, altered),
            Msg::Fetch(fetch) => self.fetch(to, from, fetch),
            Msg::Fetched(fetched) => self.fetched(to, from, fetched),
            Msg::Produce { records, partition, .. } => self.produce(to, records, *partition),
            Msg::Produced { first, result, .. } => self.produced(to, from, *first, *result),
            Msg::Read {
                from: offset,
                partition,
                ..
            } => {
                let within = self.names.within(*partition);
                let (client, broker) = (self.node(from), self.node(to));
                format!("{client} reads offset {offset}{within} from {broker}")
            }
            Msg::ReadAnswer { result, .. } => self.read_answer(to, from, result),
            Msg::Who(_) => format!("{} requests the leader from {}", self.node(from), self.node(to)),
            Msg::Leader { leader, partition, .. } => self.leader(to, *partition, *leader),
            Msg::Zk(_, request) => self.request(from, request),
            Msg::ZkAnswer(answer) => self.zk_answer(to, answer),
            Msg::LeaderAndIsr(_) | Msg::UpdateMetadata(_) | Msg::StopReplica(_) | Msg::CloseChannel => {
                self.order(to, from, msg)
            }
            Msg::StorageError(_) => self.order(to, from, msg),
            Msg::ControlledShutdown(_) | Msg::ControlledShutdownAnswer(_) => self.shutdown(to, from, msg),
            Msg::Raft(said) => self.quorum(to, from, said),
            Msg::Forwarded(request) => self.delivery(to, from, request),
            Msg::NotController(_) | Msg::Upgrade(_) => {
                format!("{} receives from {}: {msg}", self.node(to), self.node(from))
            }
            Msg::Migration(said) => format!("{} -> {}: {said}", self.node(from), self.node(to)),
            Msg::Zab(said) => format!("{} -> {}: {said}", self.node(from), self.node(to)),
            Msg::ZkReply(_, answer) => format!("{} answers {}: {answer}", self.node(from), self.node(to)),
            Msg::ZkTouch(id, _) => format!(
                "{} forwards to {} the ping of broker {id}",
                self.node(from),
                self.node(to)
            ),
            Msg::NewController => format!("{} detects a new active controller", self.node(to)),
            Msg::Call(call) => self.call(to, from, call),
            Msg::Request(request) => self.producer_request(to, from, request),
            Msg::Response(response) => self.producer_response(to, from, response),
            other => self.about_ends(to, from, other),
        }
    }

    /// Describes messages between quorum members, and notices from a member to its controller.
    fn quorum(&self, to: Node, from: Node, said: &RaftMsg) -> String {
        match said {
            RaftMsg::Notice(Notice::Leads(epoch)) => format!("{} is active (epoch {epoch})", self.node(to)),
            RaftMsg::Notice(Notice::Lost) => format!("{} is no longer active", self.node(to)),
            RaftMsg::Notice(Notice::Committed(..)) => format!("{} receives committed metadata", self.node(to)),
            RaftMsg::Notice(Notice::Loaded(..)) => format!("{} loads a snapshot of the metadata", self.node(to)),
            said => format!("{} receives from {}: {said}", self.node(to), self.node(from)),
        }
    }

    /// Describes requests for the end of an epoch or of the log, and their responses.
    fn about_ends(&self, to: Node, from: Node, msg: &Msg) -> String {
        match msg {
            Msg::AskEpochEnd { partition, epoch, .. } => {
                let within = self.names.within(*partition);
                let (asks, leader) = (self.node(from), self.node(to));
                format!(
                    "{asks} requests the end offset of epoch {}{within} from {leader}",
                    epoch.0
                )
            }
            Msg::EpochEnded {
                partition,
                asked,
                result,
                ..
            } => self.epoch_ended(to, *partition, *asked, *result),
            Msg::Validate { epoch, .. } => {
                let (asks, leader) = (self.node(from), self.node(to));
                format!("{asks} requests the end offset of epoch {} from {leader}", epoch.0)
            }
            Msg::Validated { asked, result, .. } => {
                format!("{} {}", self.node(to), receives_end(*asked, *result))
            }
            Msg::AskEnd { .. } => format!("{} requests the log end offset from {}", self.node(from), self.node(to)),
            Msg::End { result: Ok(end), .. } => {
                format!(
                    "{} receives log end offset {end} from {}",
                    self.node(to),
                    self.node(from)
                )
            }
            Msg::End { result: Err(code), .. } => format!("{} receives {code} from {}", self.node(to), self.node(from)),
            other => other.to_string(),
        }
    }

    pub(super) fn produce(&self, to: Node, list: &[RecordId], partition: Partition) -> String {
        let (me, list, within) = (self.node(to), records(list), self.names.within(partition));
        match (self.appended_at(), self.produce_error()) {
            (Some(base), _) => format!("{me} appends {list}{within} at offset {base}"),
            (None, Some(code)) => format!("{me} rejects {list}{within}: {code}"),
            (None, None) => format!("{me} drops {list}{within}"),
        }
    }

    fn produced(&self, to: Node, from: Node, first: RecordId, result: Result<Offset, Code>) -> String {
        let (client, broker, late) = (self.node(to), self.node(from), self.if_ignored());
        match result {
            Ok(_) => {
                let list = self.acknowledged().unwrap_or_else(|| first.to_string());
                format!("{broker} acknowledges {list} to {client}{late}")
            }
            Err(code) => format!("{client} receives {code} for {first} from {broker}{late}"),
        }
    }

    fn read_answer(&self, to: Node, from: Node, result: &Result<Visible, Code>) -> String {
        let (client, broker) = (self.node(to), self.node(from));
        match result {
            Ok(Visible {
                preferred: Some(replica),
                ..
            }) => format!("{broker} redirects {client} to broker {replica}"),
            Ok(visible) if visible.records.is_empty() => {
                format!("{client} receives no new records from {broker} (end {})", visible.end)
            }
            Ok(visible) => {
                let list: Vec<_> = visible.records.iter().map(|(_, record)| *record).collect();
                format!(
                    "{client} receives {} from {broker} (end {})",
                    records(&list),
                    visible.end
                )
            }
            Err(code) => format!("{client} receives {code} from {broker}"),
        }
    }

    fn leader(&self, to: Node, partition: Partition, leader: Option<(BrokerId, LeaderEpoch)>) -> String {
        let (me, within) = (self.node(to), self.names.within(partition));
        match leader {
            Some((leader, epoch)) => format!("{me} receives the leader{within}: broker {leader} (epoch {})", epoch.0),
            None => format!("{me} receives the leader{within}: none"),
        }
    }

    pub(super) fn if_ignored(&self) -> &'static str {
        let silent = self.step.is_idle() && self.step.sent().next().is_none();
        let ignored = silent && self.step.facts().next().is_none();
        if ignored { ", ignored" } else { "" }
    }

    fn registration(&self, from: Node, epoch: BrokerEpoch) -> String {
        let (broker, epoch) = (self.node(from), epoch.0);
        if self.refused() {
            format!("{broker} registers too early: its old session is still active")
        } else if self.replaces_newer_registration(from) {
            format!(
                "the registration of a dead process of {broker} (broker epoch {epoch}) replaces that of a later one"
            )
        } else {
            format!("{broker} registers (broker epoch {epoch})")
        }
    }

    fn replaces_newer_registration(&self, from: Node) -> bool {
        let change = self.replayed.change(self.step, Slot::Controller);
        let (Node::Broker(id), Some((Value::Controller(before), Value::Controller(after)))) = (from, change) else {
            return false;
        };
        let epochs = [before, after].map(|own| own.cluster.broker(id).map(|known| known.epoch));
        epochs[1] < epochs[0]
    }

    /// Returns a follower's fetch session before the step, and after it.
    fn sessions(&self, to: Node, partition: Partition) -> [FetchSession; 2] {
        let session_after = |number| match to {
            Node::Broker(id) => match self.replayed.value(Slot::Replica(id, partition), number) {
                Some(Value::Replica(Replica {
                    role: Role::Follower(following),
                    ..
                })) => following.session,
                _ => FetchSession::default(),
            },
            _ => FetchSession::default(),
        };
        [self.step.number - 1, self.step.number].map(session_after)
    }

    fn refused(&self) -> bool {
        self.step
            .sent()
            .any(|(_, msg)| matches!(msg, Msg::DuplicateRegistration))
    }

    fn acknowledged(&self) -> Option<String> {
        self.step.facts().find_map(|(_, fact)| {
            let Fact::Acked { records: list, .. } = fact else {
                return None;
            };
            Some(records(list))
        })
    }

    fn heartbeat(&self, from: Node, wish: RequestedState) -> String {
        let me = self.node(from);
        let granted = self.step.sent().find_map(|(_, msg)| {
            let Msg::HeartbeatAnswer(_, standing) = msg else {
                return None;
            };
            Some(*standing)
        });
        let unfenced = matches!(granted, Some(Standing::Unfenced));
        match (wish, granted) {
            (_, Some(Standing::Stale)) => format!("controller rejects a heartbeat of {me} with an old broker epoch"),
            (RequestedState::Serve, _) if unfenced && !self.step.is_idle() => {
                format!("controller unfences {me}{}", self.and_decision())
            }
            (RequestedState::ShutDown, _) => format!("{me} requests its controlled shutdown{}", self.and_decision()),
            (RequestedState::Serve | RequestedState::StayFenced, _) => {
                format!("controller receives a heartbeat of {me}{}", self.and_decision())
            }
        }
    }

    fn and_decision(&self) -> String {
        match self.decision("").as_str() {
            "" => String::new(),
            decision => format!("; {decision}"),
        }
    }

    fn standing(&self, to: Node, standing: Standing) -> String {
        let me = self.node(to);
        match standing {
            Standing::Unfenced => format!("{me} is unfenced and serves clients"),
            Standing::Fenced => format!("{me} detects that it is fenced"),
            Standing::ShuttingDown => format!("{me} waits until the controller has moved its leaders"),
            Standing::ShutDownNow => format!("{me} completes its controlled shutdown"),
            Standing::Stale => format!("{me} receives STALE_BROKER_EPOCH"),
        }
    }

    fn alter(&self, from: Node, alter: &AlterPartition) -> String {
        let isr: Vec<BrokerId> = alter.isr.iter().map(|(id, _)| *id).collect();
        let (isr, within) = (Listed(&isr), self.names.within(alter.partition));
        let answer = self.step.sent().find_map(|(_, msg)| {
            let Msg::Altered(altered) = msg else { return None };
            Some(altered.result.as_ref().map(|_| ()).map_err(|code| *code))
        });
        match answer {
            // NEW_LEADER_ELECTED is the response to a change that has completed a reassignment. Kafka: `Partition.handleAlterPartitionError`.
            Some(Ok(()) | Err(Code::NewLeaderElected)) => {
                format!("controller accepts ISR {isr}{within} of {}", self.node(from))
            }
            Some(Err(code)) => format!("controller rejects ISR {isr}{within} of {}: {code}", self.node(from)),
            None => format!("controller receives ISR {isr}{within} of {}", self.node(from)),
        }
    }

    fn altered(&self, to: Node, altered: &Altered) -> String {
        let (me, late) = (self.node(to), self.if_ignored());
        match &altered.result {
            Ok((isr, _)) => format!("{me} receives the new ISR {}{late}", Listed(isr)),
            Err(code) => format!("{me} receives {code} for its ISR change{late}"),
        }
    }

    fn fetch(&self, to: Node, from: Node, fetch: &Fetch) -> String {
        let within = self.names.within(fetch.partition);
        let fetches = format!("{} fetches offset {}{within}", self.node(from), fetch.from);
        let answer = self.step.sent().find_map(|(_, msg)| {
            let Msg::Fetched(fetched) = msg else { return None };
            Some(&fetched.result)
        });
        match answer {
            Some(FetchResult::Error(code)) => format!("{fetches}; {} answers {code}", self.node(to)),
            Some(FetchResult::MovedToTier(moved)) if moved.out_of_range.is_some() => {
                format!(
                    "{fetches}; the log of {} starts at offset {}",
                    self.node(to),
                    moved.start
                )
            }
            Some(FetchResult::MovedToTier(_)) => {
                format!("{fetches}; {} has it only in the remote store", self.node(to))
            }
            Some(FetchResult::Fenced(epoch)) => {
                format!("{fetches}; {} answers: epoch {} is fenced", self.node(to), epoch.0)
            }
            Some(FetchResult::Diverging { epoch, end }) => {
                format!("{fetches}; {} answers: epoch {} ended at {end}", self.node(to), epoch.0)
            }
            Some(FetchResult::OutOfRange { start, .. }) if *start > fetch.from => {
                format!("{fetches}; {} answers: its log starts at {start}", self.node(to))
            }
            Some(FetchResult::OutOfRange { end, .. }) => {
                format!("{fetches}; {} answers: its log ends at {end}", self.node(to))
            }
            Some(FetchResult::Records { .. }) | None => fetches,
        }
    }

    fn fetched(&self, to: Node, from: Node, fetched: &Fetched) -> String {
        let (me, within) = (self.node(to), self.names.within(fetched.partition));
        let [before, after] = self.sessions(to, fetched.partition);
        // Such a response changes only the session, which counts its offsets as sent.
        let is_of_earlier_epoch = fetched.epoch.is_some() && fetched.epoch == before.unanswered_epoch;
        let late = if is_of_earlier_epoch {
            ", ignored"
        } else {
            self.if_ignored()
        };
        let is_omitted = late.is_empty() && after.ignored.is_some();
        let cut = self.step.truncated_to(to, fetched.partition);
        let cut = cut.map_or_else(String::new, |end| format!(" and truncates its log to {end}"));
        match &fetched.result {
            FetchResult::Records { high_watermark, .. } if is_omitted => {
                format!("{me} receives an empty response{within}: its fetch session counts HW {high_watermark} as sent")
            }
            FetchResult::Records {
                batches,
                high_watermark,
                ..
            } if batches.is_empty() => {
                format!(
                    "{me} receives HW {high_watermark}{within} from {}{late}",
                    self.node(from)
                )
            }
            FetchResult::Records {
                batches,
                high_watermark,
                ..
            } => {
                let list: Vec<_> = batches.iter().flat_map(|batch| batch.records.iter().copied()).collect();
                format!(
                    "{me} receives {}{within} (HW {high_watermark} in the response){late}",
                    records(&list)
                )
            }
            FetchResult::Diverging { epoch, end } => {
                format!(
                    "{me} receives the end offset of epoch {}{within}: {end}{cut}{late}",
                    epoch.0
                )
            }
            FetchResult::OutOfRange { start, .. } if *start > fetched.from => {
                format!(
                    "{me} is out of range{within}: the log of {} starts at {start}{late}",
                    self.node(from)
                )
            }
            FetchResult::OutOfRange { end, .. } => {
                format!(
                    "{me} is out of range{within}: the log of {} ends at {end}{cut}{late}",
                    self.node(from)
                )
            }
            FetchResult::MovedToTier(moved) => self.moved_to_tier(&me, moved) + &within + late,
            FetchResult::Error(code) => format!("{me} receives {code} for its fetch{within}{late}"),
            FetchResult::Fenced(epoch) => {
                format!(
                    "{me} receives an error for its fetch{within}: epoch {} is fenced{late}",
                    epoch.0
                )
            }
        }
    }

    fn epoch_ended(
        &self,
        to: Node,
        partition: Partition,
        asked: LeaderEpoch,
        result: Result<EpochEnd, Code>,
    ) -> String {
        let (within, late) = (self.names.within(partition), self.if_ignored());
        let cut = self.step.truncated_to(to, partition);
        let cut = cut.map_or_else(String::new, |end| format!(" and truncates its log to {end}"));
        format!("{} {}{within}{cut}{late}", self.node(to), receives_end(asked, result))
    }

    pub(super) fn appended_at(&self) -> Option<Offset> {
        self.replayed.changes(self.step).find_map(|change| {
            let (_, Value::Log(before), Value::Log(after)) = change else {
                return None;
            };
            (after.end() > before.end()).then(|| before.end())
        })
    }

    pub(super) fn produce_error(&self) -> Option<Code> {
        self.step.sent().find_map(|(_, msg)| {
            let Msg::Produced { result, .. } = msg else { return None };
            result.err()
        })
    }
}

/// Describes a leader's response about the end of an epoch.
fn receives_end(asked: LeaderEpoch, result: Result<EpochEnd, Code>) -> String {
    match result {
        Ok(EpochEnd::Unknown) => format!("receives no end offset for epoch {}", asked.0),
        Ok(EpochEnd::Unnamed(end)) => format!("receives end offset {end} for epoch {}", asked.0),
        Ok(EpochEnd::Named(epoch, end)) if epoch == asked => format!("receives end offset {end} for epoch {}", asked.0),
        Ok(EpochEnd::Named(epoch, end)) => {
            format!(
                "receives epoch {} instead of {}, with end offset {end}",
                epoch.0, asked.0
            )
        }
        Err(code) => format!("receives {code} for epoch {}", asked.0),
    }
}
