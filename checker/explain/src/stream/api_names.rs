//! Gives a message the name that Kafka used in a release, and picks the fields that explain most.

use models::message::coordination::Call;
use models::message::log_info::LogInfo;
use models::message::migration::{DriverRequest, DriverResponse, MigrationMsg};
use models::message::zk_control::Fate;
use models::message::zookeeper::{Request as ZkRequest, Write, ZkResponse};
use models::message::{AlterPartition, EpochEnd, FetchResult, Msg, RequestedState, producing, raft};
use models::metadata::{PartitionState, Record};
use models::terms::ids::{BrokerId, LeaderEpoch, Node, Offset, Partition, RecordId};
use models::terms::{Acks, Code};

use crate::stream::scope::Scope;
use crate::stream::step::Field;

/// Number of records of a message that a stream names.
const RECORDS_MAX: usize = 3;

/// The release that has the newest name of each request.
const NEWEST: (u32, u32) = (u32::MAX, 0);

/// The names of all requests in the newest release, and those of ZooKeeper. A response has the name of its request.
#[rustfmt::skip]
pub const API_NAMES: &[&str] = &[
    "Produce", "Fetch", "ListOffsets", "Metadata", "OffsetsForLeaderEpoch", "AlterPartition", "AssignReplicasToDirs",
    "LeaderAndIsr", "StopReplica", "UpdateMetadata", "ControlledShutdown",
    "BrokerRegistration", "BrokerHeartbeat", "ControllerRegistration", "PartitionChangeRecord", "GetReplicaLogInfo",
    "Vote", "BeginQuorumEpoch", "EndQuorumEpoch", "FetchSnapshot", "AddRaftVoter", "RemoveRaftVoter",
    "JoinGroup", "SyncGroup", "Heartbeat", "LeaveGroup", "ConsumerGroupHeartbeat", "OffsetCommit", "OffsetFetch", "OffsetDelete",
    "DeleteGroups", "InitProducerId", "AddPartitionsToTxn", "EndTxn", "TxnOffsetCommit", "WriteTxnMarkers",
    "create", "getData", "setData", "getChildren", "watch", "ping", "closeSession",
];

/// Stands for the name of a coordinator's response, which only its request has.
pub(crate) const AS_REQUESTED: &str = "Coordinator";

/// The content of a message, without its way.
#[derive(Default)]
pub(crate) struct Content {
    pub(crate) api: String,
    pub(crate) is_response: bool,
    /// The partition that it is about. Of several, this is the first one that is recorded.
    pub(crate) partition: Option<Partition>,
    pub(crate) fields: Vec<(&'static str, Field)>,
    pub(crate) records: Vec<(RecordId, Option<LeaderEpoch>)>,
    pub(crate) is_background: bool,
    /// The end of its connection at which a broker acts as the controller.
    pub(crate) controller: Option<End>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum End {
    Sender,
    Receiver,
}

fn request(api: &str) -> Content {
    Content {
        api: api.to_owned(),
        ..Content::default()
    }
}

fn response(api: &str) -> Content {
    Content {
        is_response: true,
        ..request(api)
    }
}

impl Content {
    fn about(mut self, partition: Partition) -> Self {
        self.partition = Some(partition);
        self
    }

    fn background(mut self) -> Self {
        self.is_background = true;
        self
    }

    fn controller_is(mut self, end: End) -> Self {
        self.controller = Some(end);
        self
    }

    fn with(mut self, name: &'static str, value: Field) -> Self {
        self.fields.push((name, value));
        self
    }

    fn text(self, name: &'static str, value: impl ToString) -> Self {
        self.with(name, Field::Text(value.to_string()))
    }

    fn offset(self, name: &'static str, offset: Offset) -> Self {
        self.with(name, Field::Number(offset.0))
    }

    fn epoch(self, epoch: Option<LeaderEpoch>) -> Self {
        match epoch {
            Some(epoch) => self.with("epoch", Field::Number(epoch.0)),
            None => self,
        }
    }

    fn leader(self, leader: Option<(BrokerId, LeaderEpoch)>) -> Self {
        match leader {
            Some((id, epoch)) => self.with("leader", Field::Number(id.0)).epoch(Some(epoch)),
            None => self.text("leader", "none"),
        }
    }

    fn state(self, partition: Partition, state: &PartitionState) -> Self {
        let leader = state.leader.map(|leader| (leader, state.leader_epoch));
        let content = self.about(partition).leader(leader);
        content.with("isr", Field::Brokers(state.isr.to_vec()))
    }

    /// Adds the fields of a successful result, or the error.
    fn result<T>(self, result: &Result<T, Code>, success: impl FnOnce(Self, &T) -> Self) -> Self {
        match result {
            Ok(value) => success(self, value),
            Err(code) => self.text("error", code),
        }
    }

    fn carrying(mut self, records: impl Iterator<Item = (RecordId, Option<LeaderEpoch>)>) -> Self {
        self.records.extend(records.take(RECORDS_MAX));
        self
    }
}

/// Names messages as one release did.
pub(crate) struct Names<'s, 'c> {
    pub(crate) scope: Scope<'s, 'c>,
    /// The major and the minor number of the release.
    release: (u32, u32),
}

impl<'s, 'c> Names<'s, 'c> {
    /// Without a release, messages get the names of the newest one.
    pub(crate) fn new(scope: Scope<'s, 'c>, release: Option<(u32, u32)>) -> Self {
        let release = release.unwrap_or(NEWEST);
        Self { scope, release }
    }

    pub(crate) fn content(&self, from: Node, to: Node, msg: &Msg) -> Content {
        match msg {
            Msg::Forwarded(inner) | Msg::ZkReply(_, inner) => self.content(from, to, inner),
            Msg::Fetch(fetch) => {
                let content = request("Fetch").about(fetch.partition);
                content.offset("offset", fetch.from).epoch(fetch.epoch)
            }
            Msg::Fetched(fetched) => fetch_result(&fetched.result).about(fetched.partition),
            Msg::AskEpochEnd { partition, epoch, .. } | Msg::Validate { partition, epoch, .. } => {
                request("OffsetsForLeaderEpoch").about(*partition).epoch(Some(*epoch))
            }
            Msg::EpochEnded { partition, result, .. } | Msg::Validated { partition, result, .. } => {
                response("OffsetsForLeaderEpoch")
                    .about(*partition)
                    .result(result, epoch_end)
            }
            Msg::AlterPartition(alter) => self.proposal(to, alter),
            Msg::Altered(altered) => {
                let content = response(self.alter_partition(from)).about(altered.partition);
                let content = content.result(&altered.result, |content, (isr, _)| {
                    content.with("isr", Field::Brokers(isr.to_vec()))
                });
                content.controller_is(End::Sender)
            }
            Msg::Produce { .. } | Msg::Produced { .. } | Msg::Read { .. } | Msg::ReadAnswer { .. } => of_records(msg),
            Msg::Who(partition) => request("Metadata").about(*partition),
            Msg::Leader { partition, leader, .. } => response("Metadata").about(*partition).leader(*leader),
            Msg::AskEnd { partition, .. } => request("ListOffsets").about(*partition),
            Msg::End { partition, result } => list_offsets(result).about(*partition),
            Msg::Request(request) => self.producer_request(request),
            Msg::Response(response) => self.producer_response(response),
            Msg::Call(call) => of_call(call),
            Msg::Zk(_, request) => self.zookeeper_request(request),
            Msg::ZkAnswer(response) => zookeeper_response(response),
            Msg::Metadata(records) => self.metadata(records).controller_is(End::Sender),
            Msg::LeaderAndIsr(order) => {
                let content = request("LeaderAndIsr").state(order.partition, &order.state);
                content.controller_is(End::Sender)
            }
            Msg::StopReplica(order) => request("StopReplica")
                .about(order.partition)
                .text("delete", order.fate == Fate::Deleted)
                .controller_is(End::Sender),
            Msg::StorageError(error) => storage_error(error.partition),
            Msg::AskLogInfo(partition, _) => request("GetReplicaLogInfo").about(*partition),
            Msg::LogInfo(info) => log_info(info),
            Msg::OnlineDirectories(..) => request("BrokerHeartbeat"),
            Msg::AssignDirectory { partition, .. } => request("AssignReplicasToDirs").about(*partition),
            Msg::UpdateMetadata(_) | Msg::CloseChannel => {
                request("UpdateMetadata").background().controller_is(End::Sender)
            }
            Msg::Upgrade(inner) if inner.is_request() => request(inner.api()),
            Msg::Upgrade(inner) => response(inner.api()).text("error", "UNSUPPORTED_VERSION"),
            Msg::Register { .. } => request("BrokerRegistration"),
            Msg::DuplicateRegistration => response("BrokerRegistration").text("error", "DUPLICATE_BROKER_REGISTRATION"),
            Msg::Snapshot(_) => response("Fetch")
                .text("log", "__cluster_metadata")
                .controller_is(End::Sender),
            Msg::Heartbeat(_, RequestedState::ShutDown) => request("BrokerHeartbeat").text("wantShutDown", true),
            Msg::Heartbeat(..) => request("BrokerHeartbeat").background(),
            Msg::HeartbeatAnswer(..) => response("BrokerHeartbeat").background(),
            Msg::ControlledShutdown(_) => request("ControlledShutdown").controller_is(End::Receiver),
            Msg::ControlledShutdownAnswer(_) => response("ControlledShutdown").controller_is(End::Sender),
            Msg::NotController(_) | Msg::NewController => response("NOT_CONTROLLER").background(),
            Msg::Migration(inner) => of_migration(inner),
            Msg::Raft(inner) => of_quorum(inner).background(),
            Msg::Zab(_) | Msg::ZkTouch(..) => by_text(msg, !msg.is_request()).background(),
        }
    }

    /// Returns the name of the request that changes an ISR. `other` is the end of the connection that is not the leader.
    fn alter_partition(&self, other: Node) -> &'static str {
        match other {
            // Before KIP-497, a leader wrote its ISR to ZooKeeper.
            Node::ZooKeeper | Node::Server(_) => "setData",
            // KIP-704 has renamed the request.
            _ if self.release < (3, 2) => "AlterIsr",
            _ => "AlterPartition",
        }
    }

    fn proposal(&self, to: Node, alter: &AlterPartition) -> Content {
        let isr = Field::Brokers(alter.isr.iter().map(|(id, _)| *id).collect());
        let content = request(self.alter_partition(to)).about(alter.partition);
        content.with("isr", isr).controller_is(End::Receiver)
    }

    fn metadata(&self, records: &[Record]) -> Content {
        let change = records.iter().rev().find_map(|record| match record {
            Record::Partition(partition, state) if self.scope.has(*partition) => Some((*partition, state)),
            _ => None,
        });
        match change {
            Some((partition, state)) => request("PartitionChangeRecord").state(partition, state),
            None => response("Fetch").text("log", "__cluster_metadata").background(),
        }
    }

    fn zookeeper_request(&self, call: &ZkRequest) -> Content {
        let of_controller = |content: Content| content.controller_is(End::Sender);
        match call {
            ZkRequest::Connect => request("create").text("path", "/brokers/ids"),
            ZkRequest::Ping => request("ping").background(),
            ZkRequest::Close => request("closeSession"),
            ZkRequest::Elect => request("create").text("path", "/controller").background(),
            ZkRequest::LogDirEvent => request("create").text("path", "/log_dir_event_notification"),
            ZkRequest::ReadBrokers | ZkRequest::ReadIsrChanges | ZkRequest::ReadLogDirEvents => {
                of_controller(request("getChildren").background())
            }
            ZkRequest::ReadState(partition) => of_controller(request("getData").about(*partition).background()),
            ZkRequest::Multi { writes, .. } => {
                // The last write of a partition is the one that stays.
                let stored = writes.iter().rev().find_map(|write| match write {
                    Write::State(stored) if self.scope.has(stored.partition) => Some(stored),
                    _ => None,
                });
                of_controller(match stored {
                    Some(stored) => request("setData").state(stored.partition, &stored.state),
                    None => request("setData").background(),
                })
            }
        }
    }

    fn producer_request(&self, call: &producing::Request) -> Content {
        let (acks, batches) = match call {
            producing::Request::Metadata(_) => return request("Metadata").background(),
            producing::Request::Produce(acks, batches) => (acks, &batches[..]),
            producing::Request::Append(acks, batch) => (acks, std::slice::from_ref(batch)),
        };
        let recorded = batches.iter().find(|batch| self.scope.has(batch.partition));
        match recorded.or(batches.first()) {
            Some(batch) => produce(batch.partition, &batch.records, *acks),
            None => request("Produce").background(),
        }
    }

    fn producer_response(&self, call: &producing::Response) -> Content {
        match call {
            producing::Response::Produced(results) => {
                let recorded = results.iter().find(|result| self.scope.has(result.partition));
                match recorded.or(results.first()) {
                    Some(result) => produced(result.partition, &result.result),
                    None => response("Produce").background(),
                }
            }
            producing::Response::Metadata(_, _, partitions) => {
                match partitions.iter().find(|(partition, _)| self.scope.has(*partition)) {
                    Some((partition, leader)) => response("Metadata").about(*partition).leader(*leader),
                    None => response("Metadata").background(),
                }
            }
        }
    }
}

/// Describes a request or a response with the records of a client.
fn of_records(msg: &Msg) -> Content {
    match msg {
        Msg::Produce {
            partition,
            records,
            acks,
        } => produce(*partition, records, *acks),
        Msg::Produced { partition, result, .. } => produced(*partition, result),
        Msg::Read { partition, epoch, from } => {
            request("Fetch").about(*partition).offset("offset", *from).epoch(*epoch)
        }
        Msg::ReadAnswer { partition, result, .. } => {
            response("Fetch").about(*partition).result(result, |content, visible| {
                let records = visible.records.iter().map(|(_, record)| (*record, None));
                content.offset("high_watermark", visible.end).carrying(records)
            })
        }
        other => panic!("`{other}` has no records of a client"),
    }
}

fn produce(partition: Partition, records: &[RecordId], acks: Acks) -> Content {
    let content = request("Produce").about(partition).text("acks", acks.text());
    content.carrying(records.iter().map(|record| (*record, None)))
}

fn produced(partition: Partition, result: &Result<Offset, Code>) -> Content {
    let content = response("Produce").about(partition);
    content.result(result, |content, offset| content.offset("offset", *offset))
}

fn fetch_result(result: &FetchResult) -> Content {
    let content = response("Fetch");
    match result {
        FetchResult::Records {
            batches,
            high_watermark,
            ..
        } => {
            let records = batches
                .iter()
                .flat_map(|batch| batch.records.iter().map(|record| (*record, Some(batch.epoch))));
            content.offset("high_watermark", *high_watermark).carrying(records)
        }
        FetchResult::Diverging { epoch, end } => content.epoch(Some(*epoch)).offset("end_offset", *end),
        FetchResult::OutOfRange { .. } => content.text("error", "OFFSET_OUT_OF_RANGE"),
        FetchResult::MovedToTier(moved) => content.text("error", moved.error()),
        FetchResult::Fenced(_) => content.text("error", Code::FencedLeaderEpoch),
        FetchResult::Error(code) => content.text("error", code),
    }
}

fn epoch_end(content: Content, end: &EpochEnd) -> Content {
    match end {
        EpochEnd::Unknown => content.text("end_offset", "unknown"),
        EpochEnd::Unnamed(end) => content.offset("end_offset", *end),
        EpochEnd::Named(epoch, end) => content.epoch(Some(*epoch)).offset("end_offset", *end),
    }
}

fn list_offsets(result: &Result<Offset, Code>) -> Content {
    response("ListOffsets").result(result, |content, end| content.offset("offset", *end))
}

fn log_info(info: &LogInfo) -> Content {
    let content = response("GetReplicaLogInfo").about(info.partition);
    content.offset("end_offset", info.end).epoch(info.last_epoch)
}

fn storage_error(partition: Partition) -> Content {
    let content = response("LeaderAndIsr").about(partition);
    content.text("error", Code::StorageError).controller_is(End::Receiver)
}

fn zookeeper_response(response: &ZkResponse) -> Content {
    let to_controller = |content: Content| content.controller_is(End::Receiver);
    match response {
        ZkResponse::Fired(watch) => to_controller(request("watch").text("path", watch)),
        ZkResponse::Connected(_) | ZkResponse::NotElected => self::response("create").background(),
        // In the model, this response has all that a new controller reads.
        ZkResponse::Elected(..) => self::response("create").text("loads", "all topics"),
        ZkResponse::NodeExists => self::response("create").text("error", "NODEEXISTS"),
        ZkResponse::Expired(_) => self::response("ping").text("error", "SESSIONEXPIRED"),
        ZkResponse::Brokers(_) | ZkResponse::IsrChanges(_) | ZkResponse::LogDirEvents(_) => {
            to_controller(self::response("getChildren").background())
        }
        ZkResponse::State(..) => to_controller(self::response("getData").background()),
        ZkResponse::Done(_) => to_controller(self::response("setData").background()),
        ZkResponse::ControllerMoved => to_controller(self::response("setData").text("error", "BADVERSION")),
        ZkResponse::Config(..) => request("watch").text("path", "/config/changes"),
    }
}

fn of_quorum(msg: &raft::Msg) -> Content {
    match msg {
        raft::Msg::Vote(_) => request("Vote"),
        raft::Msg::Voted { .. } => response("Vote"),
        raft::Msg::Begin(_) => request("BeginQuorumEpoch"),
        raft::Msg::End(..) => request("EndQuorumEpoch"),
        raft::Msg::Fetch(_) => request("Fetch"),
        raft::Msg::Fetched(..) => response("Fetch"),
        // The model has one refusal for all requests, and most of them are fetches.
        raft::Msg::Current(..) => response("Fetch").text("error", Code::FencedLeaderEpoch),
        raft::Msg::FetchSnapshot(..) => request("FetchSnapshot"),
        raft::Msg::Snapshot(..) => response("FetchSnapshot"),
        raft::Msg::Notice(_) => by_text(msg, false),
    }
}

fn of_migration(msg: &MigrationMsg) -> Content {
    let content = match msg {
        MigrationMsg::Register(..) => request("BrokerRegistration"),
        MigrationMsg::Full(..) => request("LeaderAndIsr"),
        MigrationMsg::Request(DriverRequest::ReadMigration(_)) => request("getData"),
        MigrationMsg::Request(DriverRequest::ReadBrokers | DriverRequest::ReadTopics) => request("getChildren"),
        MigrationMsg::Request(_) => request("setData"),
        MigrationMsg::Response(DriverResponse::Migration(_)) => response("getData"),
        MigrationMsg::Response(DriverResponse::Brokers(_) | DriverResponse::Topics(..)) => response("getChildren"),
        MigrationMsg::Response(_) => response("setData"),
    };
    content.text("content", msg)
}

fn of_call(call: &Call) -> Content {
    let outcome = |api| response(api).text("result", call);
    match call {
        Call::Produce(partition, record, _) => produce(*partition, &[*record], Acks::All),
        Call::GroupResponse(..) | Call::TransactionResponse(..) => outcome(AS_REQUESTED),
        Call::Verified(..) => outcome("AddPartitionsToTxn"),
        Call::Marked(..) => outcome("WriteTxnMarkers"),
        Call::Group(..) | Call::Transaction(..) | Call::Verify(_) | Call::Mark(_) | Call::CommitInTransaction(..) => {
            by_text(call, false)
        }
    }
}

/// Describes a message whose text begins with its name.
fn by_text(message: &impl ToString, is_response: bool) -> Content {
    let text = message.to_string();
    let (api, rest) = text.split_once(' ').unwrap_or((&text, ""));
    let content = if is_response { response(api) } else { request(api) };
    match rest {
        "" => content,
        _ => content.text("content", rest),
    }
}
