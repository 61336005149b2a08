//! Messages between nodes, with one file per protocol.
//!
//! # Short forms
//!
//! | Short form | Meaning |
//! |---|---|
//! | `m1@0` | the record `m1` at offset 0 |
//! | `[m1@0 m2@1 e0]` | a batch written in leader epoch 0 |
//! | `v1` | partition epoch 1 |
//! | `p0`, `topic 0`, `client c0` | the first partition, topic or client of the scenario |
//! | `life 2`, `dir 1` | a broker epoch, which counts starts; a directory id, which counts formats |
//! | `node 1` | a member of the metadata quorum, numbered with the controllers first |
//! | `broker 2 -> broker 1 fetch p0` | one direction of a connection |
//! | `deliver`, `deliver late` | the next message of a connection arrives; a message arrives after its connection has ended |
//! | `broker 1: heartbeat` | a timer or a command at that node |
//! | `kill broker 1 [1]` | an action with its choices |
//! | `Fetch 1 e2 last e0` | a fetch from offset 1 in leader epoch 2, for a log that ends in epoch 0 |
//! | `Fetched 0 [m1@0 e0] hw 0` | the response: the requested offset, the batches and the leader's high watermark |
//! | `Fetched 2 diverging e1 ended at 1` | the logs diverge, because epoch 1 ends at offset 1 on the leader |
//! | `Altered isr 1,2 v2` | the response to `AlterPartition` |
//! | `Read 0`, `ReadAnswer 0 m1@0 end 1` | a consumer's fetch and its response |
//! | `12.345s`, `(1, 100)` | a virtual time, truncated to milliseconds; a probability of 1 in 100 |

mod command;
mod controller;
pub mod coordination;
pub mod log_info;
pub mod migration;
pub mod producing;
pub mod raft;
mod relayed;
pub(crate) mod replication;
mod text;
pub mod upgrade;
pub mod zab;
pub mod zk_control;
pub mod zookeeper;

use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::metadata::{Cluster, DirectoryIds, Record};
use crate::terms::ids::{BrokerEpoch, BrokerId, Directory, LeaderEpoch, Offset, Partition, RecordId, TopicId};
use crate::terms::{Acks, Code, Lane, Records, members};

pub use command::{Command, InitialMetadata};
pub use controller::{AlterPartition, Altered, ProposalId, RequestedState, Standing};
pub use relayed::{Relayed, Sequence};
pub use replication::{EpochEnd, Fetch, FetchResult, Fetched, LeaderOffsets, MovedToTier, Visible};
use zk_control::{LeaderAndIsr, StopReplica, StorageError, UpdateMetadata};

/// A message between two nodes. Each is cloned into its queue and out of it, so the frequent large ones share their contents.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Msg {
    /// `BrokerRegistrationRequest`: a broker registers.
    Register {
        /// The new broker epoch.
        epoch: BrokerEpoch,
        /// The broker epoch that ended with a clean shutdown, from the clean shutdown file (`previousBrokerEpoch`).
        previous: Option<BrokerEpoch>,
        /// The directory id of its disk.
        directory: Directory,
    },
    /// The broker's previous incarnation still has a session (`DUPLICATE_BROKER_REGISTRATION`).
    DuplicateRegistration,
    /// `BrokerHeartbeatRequest`, with the state that the broker requests.
    Heartbeat(BrokerEpoch, RequestedState),
    /// `BrokerHeartbeatResponse`.
    HeartbeatAnswer(BrokerEpoch, Standing),
    /// The full metadata for a newly registered broker, in response to its registration.
    Snapshot(Box<Cluster>),
    /// One committed batch of metadata records.
    Metadata(Arc<[Record]>),
    /// A broker reports the directory of a replica (`AssignReplicasToDirs`). New metadata is the response.
    AssignDirectory {
        epoch: BrokerEpoch,
        partition: Partition,
        /// The directory id of its disk.
        directory: Directory,
    },
    /// `AlterPartitionRequest`: a leader proposes an ISR.
    AlterPartition(Box<AlterPartition>),
    /// `AlterPartitionResponse`: the controller accepts or rejects a proposed ISR.
    Altered(Box<Altered>),
    /// `FetchRequest` of a follower.
    Fetch(Arc<Fetch>),
    /// `FetchResponse` to a follower.
    Fetched(Arc<Fetched>),
    /// `ProduceRequest`: a producer sends a batch.
    Produce {
        partition: Partition,
        records: Records,
        /// The `acks` setting.
        acks: Acks,
    },
    /// `ProduceResponse`.
    Produced {
        partition: Partition,
        /// The first record of the batch.
        first: RecordId,
        /// The offset of that record, or the error.
        result: Result<Offset, Code>,
        /// The current leader and its epoch, in an error response (KIP-951).
        leader: Option<(BrokerId, LeaderEpoch)>,
    },
    /// `FetchRequest` of a consumer.
    Read {
        partition: Partition,
        /// The consumer's leader epoch.
        epoch: Option<LeaderEpoch>,
        /// The fetch offset.
        from: Offset,
    },
    /// `FetchResponse` to a consumer.
    ReadAnswer {
        partition: Partition,
        /// The fetch offset of the request.
        from: Offset,
        /// The records and the visible range of the log, or the error.
        result: Result<Visible, Code>,
        /// The current leader and its epoch, in an error response (KIP-951).
        leader: Option<(BrokerId, LeaderEpoch)>,
    },
    /// `MetadataRequest`: a client looks for the leader.
    Who(Partition),
    /// `MetadataResponse`: the leader according to this broker.
    Leader {
        partition: Partition,
        /// The leader and its epoch.
        leader: Option<(BrokerId, LeaderEpoch)>,
        topic: TopicId,
    },
    /// `OffsetsForLeaderEpochRequest`: a follower requests the end offset of its last epoch (before KIP-595).
    AskEpochEnd {
        partition: Partition,
        /// The follower's leader epoch, if such requests carry one.
        current: Option<LeaderEpoch>,
        /// The epoch to look up.
        epoch: LeaderEpoch,
    },
    /// `OffsetsForLeaderEpochResponse` to a follower.
    EpochEnded {
        partition: Partition,
        /// The leader epoch of the request.
        current: Option<LeaderEpoch>,
        /// The epoch that the request asked for.
        asked: LeaderEpoch,
        /// The end offset, or the error.
        result: Result<EpochEnd, Code>,
    },
    /// `OffsetsForLeaderEpochRequest`: a consumer requests the end offset of the epoch of its last record (KIP-320).
    Validate {
        partition: Partition,
        /// The consumer's leader epoch.
        current: LeaderEpoch,
        /// The epoch of the record before its position.
        epoch: LeaderEpoch,
    },
    /// `OffsetsForLeaderEpochResponse` to a consumer.
    Validated {
        partition: Partition,
        /// The epoch that the request asked for.
        asked: LeaderEpoch,
        /// The end offset, or the error.
        result: Result<EpochEnd, Code>,
    },
    /// `ListOffsetsRequest`: a client requests the latest offset.
    AskEnd {
        partition: Partition,
        /// The client's leader epoch.
        current: LeaderEpoch,
    },
    /// `ListOffsetsResponse`.
    End {
        partition: Partition,
        /// The high watermark, or the error.
        result: Result<Offset, Code>,
    },
    /// A request of a ZooKeeper session.
    Zk(BrokerEpoch, Box<zookeeper::Request>),
    /// A response of ZooKeeper, or a fired watch.
    ZkAnswer(Box<zookeeper::ZkResponse>),
    /// A controller makes a replica leader or follower.
    LeaderAndIsr(Arc<LeaderAndIsr>),
    /// A controller sends a broker the metadata for its clients.
    UpdateMetadata(Arc<UpdateMetadata>),
    /// A controller stops a replica.
    StopReplica(StopReplica),
    /// Drops the controller's unsent requests to this broker. Never travels itself.
    CloseChannel,
    /// `ControlledShutdownRequest`: a broker asks the controller to move its leaderships.
    ControlledShutdown(BrokerEpoch),
    /// `ControlledShutdownResponse`: the number of partitions that the broker still leads, or the error.
    ControlledShutdownAnswer(Result<u8, Code>),
    /// A message between members of the quorum, or from the metadata log to the controller on the same node.
    Raft(Box<raft::Msg>),
    /// A broker's request on its way to the active controller. Kafka: `NodeToControllerChannelManager`.
    Forwarded(Box<Msg>),
    /// The controller is not active, or no longer (`NOT_CONTROLLER`). Names the partition if the request was about one.
    NotController(Option<Partition>),
    /// A broker learns that another controller is active.
    NewController,
    /// A message between ZooKeeper servers, or between a server and a client.
    Zab(Box<zab::Msg>),
    /// A ZooKeeper server's response to a session, with the server's last zxid.
    ZkReply(zab::Zxid, Box<Msg>),
    /// A ZooKeeper server forwards the activity of a session to its leader.
    ZkTouch(BrokerId, BrokerEpoch),
    /// A message of a coordinator, or a numbered batch.
    Call(Box<coordination::Call>),
    /// A request of a producer with the rules of a library.
    Request(Box<producing::Request>),
    /// The response to such a request.
    Response(Box<producing::Response>),
    /// A message that only a migration from ZooKeeper to KRaft has.
    Migration(Box<migration::MigrationMsg>),
    /// A registration or a change of voters during an upgrade.
    Upgrade(upgrade::UpgradeMsg),
    /// A broker with several log directories names those that are online. In Kafka this is a part of its registration
    /// (`logDirs`) and of its heartbeats (`offlineLogDirs`). New metadata is the response.
    OnlineDirectories(BrokerEpoch, DirectoryIds),
    /// A broker refuses a `LeaderAndIsr` request. It has the lane of those requests, because the controller repeats one until it
    /// has the response.
    StorageError(StorageError),
    /// `GetReplicaLogInfoRequest` of an unclean recovery, with the leader epoch in which the partition has no leader.
    AskLogInfo(Partition, LeaderEpoch),
    /// `GetReplicaLogInfoResponse`.
    LogInfo(log_info::LogInfo),
}

impl Msg {
    /// The lane that carries the message.
    pub(crate) fn lane(&self) -> Lane {
        match self {
            Self::Register { .. } | Self::DuplicateRegistration => Lane::Control,
            Self::Heartbeat(..) | Self::HeartbeatAnswer(..) | Self::OnlineDirectories(..) => Lane::Control,
            Self::Snapshot(_) | Self::Metadata(_) => Lane::Metadata,
            Self::AssignDirectory { partition, .. } | Self::AskLogInfo(partition, _) => Lane::Alter(*partition),
            Self::LogInfo(response) => Lane::Alter(response.partition),
            Self::AlterPartition(alter) => Lane::Alter(alter.partition),
            Self::Altered(altered) => Lane::Alter(altered.partition),
            Self::Fetch(fetch) => Lane::Fetch(fetch.partition),
            Self::Fetched(fetched) => Lane::Fetch(fetched.partition),
            Self::Produce { .. } | Self::Produced { .. } | Self::Read { .. } | Self::ReadAnswer { .. } => Lane::Client,
            Self::Who(_) | Self::Leader { .. } => Lane::Client,
            Self::AskEpochEnd { partition, .. } | Self::EpochEnded { partition, .. } => Lane::Fetch(*partition),
            Self::Validate { .. } | Self::Validated { .. } | Self::AskEnd { .. } | Self::End { .. } => Lane::Client,
            Self::Zk(..) | Self::ZkAnswer(_) => Lane::Session,
            Self::LeaderAndIsr(_) | Self::UpdateMetadata(_) | Self::StopReplica(_) | Self::CloseChannel => {
                Lane::Channel
            }
            Self::StorageError(_) => Lane::Channel,
            Self::ControlledShutdown(_) | Self::ControlledShutdownAnswer(_) => Lane::Control,
            Self::Raft(msg) if matches!(**msg, raft::Msg::Notice(_)) => Lane::Metadata,
            Self::Raft(msg) => msg.lane().into(),
            Self::Forwarded(msg) => msg.lane(),
            Self::NotController(about) => about.map_or(Lane::Control, Lane::Alter),
            Self::NewController => Lane::Control,
            Self::Zab(msg) if msg.is_of_client() => Lane::Session,
            Self::Zab(msg) => msg.lane().into(),
            Self::ZkReply(..) => Lane::Session,
            Self::ZkTouch(..) => Lane::Ask,
            Self::Migration(msg) => msg.lane(),
            Self::Upgrade(msg) => msg.lane(),
            Self::Call(call) => call.lane(),
            Self::Request(_) | Self::Response(_) => Lane::Client,
        }
    }

    /// Returns the batches of a produce request without a transaction, each with its `acks`.
    pub fn batches(&self) -> Vec<(Partition, &Records, Acks)> {
        match self {
            Self::Produce {
                partition,
                records,
                acks,
            } => alloc::vec![(*partition, records, *acks)],
            Self::Request(request) => match &**request {
                producing::Request::Produce(acks, all) => {
                    all.iter().map(|own| (own.partition, &own.records, *acks)).collect()
                }
                producing::Request::Append(..) | producing::Request::Metadata(_) => Vec::new(),
            },
            _ => Vec::new(),
        }
    }

    /// Whether the sender's session ends with this message.
    pub(crate) fn is_farewell(&self) -> bool {
        matches!(self, Self::Zk(_, request) if **request == zookeeper::Request::Close)
    }

    /// Whether this is a request. Otherwise it is a response or a notification.
    pub fn is_request(&self) -> bool {
        match self {
            Self::Register { .. } | Self::Heartbeat(..) | Self::AssignDirectory { .. } => true,
            Self::AlterPartition(_) | Self::Fetch(_) | Self::AskEpochEnd { .. } => true,
            Self::Produce { .. } | Self::Read { .. } | Self::Who(_) => true,
            Self::Validate { .. } | Self::AskEnd { .. } => true,
            Self::DuplicateRegistration | Self::HeartbeatAnswer(..) | Self::Snapshot(_) | Self::Metadata(_) => false,
            Self::Altered(_) | Self::Fetched(_) | Self::EpochEnded { .. } => false,
            Self::Produced { .. } | Self::ReadAnswer { .. } | Self::Leader { .. } => false,
            Self::Validated { .. } | Self::End { .. } => false,
            Self::Zk(..) | Self::LeaderAndIsr(_) | Self::UpdateMetadata(_) | Self::StopReplica(_) => true,
            Self::ControlledShutdown(_) | Self::Forwarded(_) => true,
            Self::Raft(msg) => msg.lane() == members::Lane::Ask,
            Self::NotController(_) | Self::NewController => false,
            Self::ZkAnswer(_) | Self::CloseChannel | Self::ControlledShutdownAnswer(_) => false,
            Self::Zab(msg) => msg.lane() == members::Lane::Ask,
            Self::ZkReply(..) | Self::StorageError(_) | Self::LogInfo(_) => false,
            Self::ZkTouch(..) | Self::OnlineDirectories(..) | Self::AskLogInfo(..) => true,
            Self::Migration(msg) => !matches!(**msg, migration::MigrationMsg::Response(_)),
            Self::Upgrade(msg) => msg.is_request(),
            Self::Call(call) => call.is_request(),
            Self::Request(_) => true,
            Self::Response(_) => false,
        }
    }
}
