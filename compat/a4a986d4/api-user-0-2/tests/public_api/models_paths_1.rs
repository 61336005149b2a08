//! Imports each public path of `models`. Generated.

use models::{Context as _, Kafka as _, Stage as _, World as _, actions as _, application as _, authority as _,
    authority_of as _, authority_slot as _, broker as _, client as _, cluster as _, config as _, consensus as _,
    control as _, controller as _, coordinator as _, decisions as _, fact as _, faults as _, features as _,
    hosting as _, ids as _, kafka_controller as _, kraft as _, latency as _, ledger as _, library as _, log as _,
    message as _, metadata as _, quorum as _, raft as _, replication as _, rules as _, settle as _, slots as _,
    state as _, terms as _, world as _, zab as _, zookeeper as _};
use models::actions::{BatchTimer as _, CoordinatorTimer as _, Disk as _, End as _, Event as _, Local as _, Mark as _,
    Moment as _, Silence as _, Timer as _};
use models::actions::BatchTimer::{Linger as _, Backoff as _, Request as _, Delivery as _, Blocked as _, Sticky as _};
use models::actions::CoordinatorTimer::{InitialDelay as _, Session as _, Retention as _, Timeout as _, Markers as _,
    Rebalance as _, Expiry as _, Load as _};
use models::actions::Disk::{Healthy as _, Stalled as _, Failed as _};
use models::actions::End::{Kill as _, Power as _, Clean as _, Exit as _};
use models::actions::Event::{Start as _, Stop as _, Kill as _, Power as _, PowerAll as _, Wipe as _, Pause as _,
    Resume as _, Stall as _, Unstall as _, FailDisk as _, FillDisk as _, Cut as _, CutOneWay as _, Heal as _,
    Reset as _, Late as _, Merge as _, KillServer as _, StartServer as _, KillZooKeeper as _, PowerZooKeeper as _,
    StartZooKeeper as _, StartController as _, KillController as _, PowerController as _, WipeController as _,
    StopController as _, PauseController as _, ResumeController as _, Snapshot as _, AddReplica as _, AddClient as _,
    AddBroker as _};
use models::actions::Local::{Start as _, Stop as _, End as _, EndReplica as _, Publish as _, Disk as _, Wipe as _,
    WipeReplica as _, CheckIsr as _, Session as _, Expired as _, Reconnected as _, LossNoticed as _, EndController as _,
    Told as _, AskAgain as _, Servers as _, Majority as _, StartMember as _, EndMember as _, WipeMember as _,
    Refused as _, Claimed as _, Snapshot as _, Follow as _, Unanswered as _, Abandoned as _, Lookup as _,
    StorageFailed as _};
use models::actions::Mark::{Freeze as _, Thaw as _, Silence as _, Unsilence as _, Close as _, Heal as _, Gone as _,
    Dead as _, Apart as _, Outdated as _, Heard as _, Applied as _, Unused as _, Ended as _, Leader as _,
    HeartbeatDue as _, Stopped as _, Produced as _};
use models::actions::Moment::{LastFetch as _, CaughtUp as _, Active as _};
use models::actions::Silence::{Missed as _, Cut as _, Pause as _};
use models::actions::Timer::{Session as _, Balance as _, Retry as _, Heartbeat as _, Lag as _, FetchWait as _,
    FetchBackoff as _, Checkpoint as _, Slice as _, ProduceWait as _, Request as _, ClientRetry as _, Delivery as _,
    ReadReplica as _, IsrCheck as _, Propose as _, IsrNotice as _, Leave as _, Halt as _, Exit as _, LookAgain as _,
    Election as _, FetchTimeout as _, CheckQuorum as _, QuorumWait as _, Channel as _, Idle as _, Backoff as _,
    MetadataAge as _, FirstBalance as _, Flush as _, Coordinator as _, Lookup as _, Batch as _, Respond as _};
use models::application::{next_command as _, on_input as _, on_lookup as _, timers as _};
use models::broker::{BrokerSide as _, Disk as _, ImageSide as _, Life as _, LifeSide as _, Stage as _,
    ZkBrokerSide as _, on_control_lost as _, on_controller_lost as _, on_disk as _, on_duplicate as _, on_end as _,
    on_heartbeat_answer as _, on_heartbeat_due as _, on_isr_check as _, on_leave_due as _, on_let_go as _,
    on_metadata as _, on_retry as _, on_snapshot as _, on_start as _, on_stop as _, on_topic_metadata as _,
    on_update_metadata as _, on_who as _, on_wipe as _, on_zk_answer as _, on_zk_lost as _, on_zk_stop as _};
use models::broker::Disk::{Healthy as _, Stalled as _, Failed as _};
use models::broker::Stage::{Down as _, Registering as _, Loaded as _, Serving as _, Stopping as _, Leaving as _};
use models::client::{Client as _, ClientSide as _, Consuming as _, InFlight as _, Relay as _, Sending as _, Work as _,
    on_connection_lost as _, on_delivery_timeout as _, on_end as _, on_leader as _, on_metadata_age as _, on_poll as _,
    on_produced as _, on_read_answer as _, on_read_replica_expired as _, on_refresh as _, on_refused as _,
    on_relay as _, on_request_timeout as _, on_response as _, on_retry as _, on_send as _, on_send_next as _,
    on_validated as _};
use models::client::Work::{Producer as _, Consumer as _, Relay as _, Application as _, Sender as _};
use models::cluster::{Assignment as _, BrokerState as _, Cluster as _, LogRecord as _, PartitionChange as _,
    PartitionState as _, Record as _, Recovery as _, Registration as _};
use models::cluster::BrokerState::{Fenced as _, Unfenced as _, ShuttingDown as _, Controlling as _};
use models::cluster::LogRecord::{RegisterBroker as _, BrokerChange as _, Topic as _, RemoveTopic as _, Config as _,
    ClearElr as _, Partition as _, PartitionChange as _, Directories as _};
use models::cluster::Record::{Broker as _, Topic as _, Partition as _, Placed as _, NoTopic as _, NoPartition as _};
use models::cluster::Recovery::{Recovered as _, Recovering as _};
use models::config::{Balance as _, Birth as _, BrokerConfig as _, ClientConfig as _, ClientKind as _, Config as _,
    ConsumerConfig as _, Control as _, Coordination as _, Flush as _, MessageFormat as _, Pace as _,
    PartitionConfig as _, PartitionStart as _, Placement as _, ProducerConfig as _, ProducerTimes as _, Reset as _,
    Roster as _, SenderConfig as _, Times as _, TopicConfig as _, TopicSettings as _, UncleanElection as _, Wants as _,
    coordination as _, roster as _, sender as _};
use models::config::Balance::{Automatic as _, Manual as _};
use models::config::Birth::{WithTopic as _, Added as _};
use models::config::ClientKind::{Producer as _, Consumer as _};
use models::config::Control::{Kraft as _, Quorum as _, ZooKeeper as _};
use models::config::Flush::{Never as _, EveryAppend as _};
use models::config::MessageFormat::{WithEpochs as _, WithoutEpochs as _};
use models::config::Pace::{Clock as _, Free as _};
use models::config::Placement::{Given as _, Chosen as _};
use models::config::Reset::{Earliest as _, Latest as _, Fail as _};
use models::config::UncleanElection::{Refused as _, Allowed as _};
use models::config::Wants::{Records as _, EndOffset as _};
use models::config::coordination::{Coordinated as _, Coordination as _, MemberConfig as _, NumberingConfig as _,
    Stop as _, Workload as _};
use models::config::coordination::Stop::{Exit as _, Hang as _};
use models::config::roster::{MEMBERS_MAX as _, Roster as _, Voters as _};
use models::config::roster::Voters::{Listed as _, Logged as _};
use models::config::sender::{Library as _, SenderConfig as _, Settings as _, Stickiness as _};
use models::config::sender::Library::{Java as _, Librdkafka as _};
use models::config::sender::Stickiness::{RoundRobin as _, None as _, Batch as _, Bytes as _, Time as _};
use models::consensus::{net as _, raft as _, zab as _};
use models::consensus::net::{End as _, Epoch as _, Event as _, Fault as _, Faults as _, Healing as _, Kind as _,
    Lane as _, Layer as _, Links as _, Local as _, Mark as _, MemberEvent as _, NodeId as _, NodeSet as _, Quorum as _,
    Slot as _, Waiting as _, lanes as _, of_links as _, of_process as _, of_queue as _, offered_by as _, on_queue as _};
use models::consensus::net::End::{Kill as _, Power as _};
use models::consensus::net::Fault::{Of as _, Write as _};
use models::consensus::net::Healing::{Possible as _, Never as _};
use models::consensus::net::Kind::{Election as _, Expiry as _, Kill as _, Power as _, Wipe as _, Cut as _,
    CutOneWay as _, Reset as _, Late as _, Snapshot as _, Reconfigure as _, Fail as _};
use models::consensus::net::Lane::{Ask as _, Answer as _};
use models::consensus::net::Layer::{Absent as _, Attached as _};
use models::consensus::net::Local::{Start as _, End as _, EndController as _, Wipe as _, Snapshot as _, Fail as _};
use models::consensus::net::Mark::{Close as _, Open as _, Gone as _, Dead as _, Outdated as _};
use models::consensus::net::MemberEvent::{Start as _, Kill as _, Power as _, Wipe as _, Fail as _, Snapshot as _,
    Cut as _, CutOneWay as _, Heal as _, Reset as _, Late as _};
use models::consensus::net::Slot::{Faults as _, Links as _, Member as _, Log as _, Controller as _, Queue as _,
    Ledger as _, Client as _};
use models::consensus::net::Waiting::{Votes as _, PreVotes as _, Nothing as _};
use models::consensus::raft::{Command as _, Config as _, Context as _, Controller as _, ControllerSide as _, Fact as _,
    Flushing as _, Ledger as _, Log as _, Member as _, Raft as _, Rules as _, Side as _, Stage as _, Timer as _,
    Value as _, World as _, WriteSide as _, config as _, controller as _, ledger as _, log as _, machine as _,
    member as _, message as _, mirror as _, rules as _, settle as _, slots as _};
use models::consensus::raft::Command::{Write as _, AddVoter as _, RemoveVoter as _};
use models::consensus::raft::Fact::{Elected as _, Deposed as _, Follows as _, Left as _, Committed as _, Truncated as _,
    LostTail as _, Reconfigured as _, Active as _, Renounced as _};
use models::consensus::raft::Flushing::{Later as _, AtOnce as _};
use models::consensus::raft::Timer::{Election as _, CheckQuorum as _, Flush as _};
use models::consensus::raft::Value::{Lent as _, Faults as _, Links as _, Member as _, Log as _, Controller as _,
    Queue as _, Ledger as _};
use models::consensus::raft::config::{Config as _, Flushing as _};
use models::consensus::raft::config::Flushing::{Later as _, AtOnce as _};
use models::consensus::raft::controller::{Controller as _, on_end as _, on_fail as _, on_notice as _, on_write as _};
use models::consensus::raft::ledger::{Committed as _, Fact as _, Ledger as _};
use models::consensus::raft::ledger::Fact::{Elected as _, Deposed as _, Follows as _, Left as _, Committed as _,
    Truncated as _, LostTail as _, Reconfigured as _, Active as _, Renounced as _};
use models::consensus::raft::log::{Content as _, Decision as _, Entry as _, Log as _, entries as _};
use models::consensus::raft::log::Content::{LeaderChange as _, Metadata as _, Voters as _, Decision as _};
use models::consensus::raft::machine::{Controller as _};
use models::consensus::raft::member::{Contact as _, Fetching as _, Following as _, Leading as _, Member as _,
    Parked as _, QuorumState as _, Role as _};
use models::consensus::raft::member::Contact::{None as _, Fetched as _, Ended as _};
use models::consensus::raft::member::Fetching::{Idle as _, UnderWay as _};
use models::consensus::raft::member::Role::{Down as _, Unattached as _, Prospective as _, Candidate as _, Leader as _,
    Follower as _, Resigned as _};
use models::consensus::raft::message::{Ballot as _, Content as _, Decision as _, Entry as _, Fetch as _, Fetched as _,
    Msg as _, Notice as _, Tip as _, Vote as _, VoterKey as _, entries as _};
use models::consensus::raft::message::Ballot::{Binding as _, Pre as _};
use models::consensus::raft::message::Content::{LeaderChange as _, Metadata as _, Voters as _, Decision as _};
use models::consensus::raft::message::Fetched::{Entries as _, Diverging as _, Snapshot as _};
use models::consensus::raft::message::Msg::{Vote as _, Voted as _, Begin as _, End as _, Current as _, Fetch as _,
    Fetched as _, FetchSnapshot as _, Snapshot as _, Notice as _};
use models::consensus::raft::message::Notice::{Committed as _, Leads as _, Lost as _, Loaded as _};
use models::consensus::raft::mirror::{Mirror as _};
use models::consensus::raft::rules::{PendingReconfig as _, PreVote as _, ReconfigGate as _, Rules as _,
    VoterIdentity as _};
use models::consensus::raft::rules::PendingReconfig::{Many as _, One as _};
use models::consensus::raft::rules::PreVote::{Off as _, Naive as _, Kip996 as _};
use models::consensus::raft::rules::ReconfigGate::{None as _, CommittedInEpoch as _};
use models::consensus::raft::rules::VoterIdentity::{Id as _, IdAndDir as _};
use models::consensus::raft::settle::{goes_on as _, settled as _};
use models::consensus::raft::slots::{Command as _, Context as _, ControllerSide as _, Raft as _, Side as _, Stage as _,
    Timer as _, Value as _, World as _, WriteSide as _};
use models::consensus::raft::slots::Command::{Write as _, AddVoter as _, RemoveVoter as _};
use models::consensus::raft::slots::Timer::{Election as _, CheckQuorum as _, Flush as _};
use models::consensus::raft::slots::Value::{Lent as _, Faults as _, Links as _, Member as _, Log as _, Controller as _,
    Queue as _, Ledger as _};
use models::consensus::zab::{Client as _, ClientSide as _, Command as _, Config as _, Context as _, Fact as _,
    Ledger as _, Log as _, Member as _, Rules as _, Side as _, Stages as _, Timer as _, Value as _, World as _,
    Zab as _, broadcast as _, client as _, config as _, connections as _, election as _, ledger as _, member as _,
    message as _, process as _, rules as _, service as _, session as _, settle as _, slots as _, step as _};
use models::consensus::zab::Command::{Write as _, Read as _, Go as _};
use models::consensus::zab::Fact::{Accepted as _, Established as _, Committed as _, Truncated as _, LostTail as _,
    Shown as _, Answered as _};
use models::consensus::zab::Timer::{Election as _, Flush as _};
use models::consensus::zab::Value::{Lent as _, Faults as _, Links as _, Member as _, Log as _, Client as _, Queue as _,
    Ledger as _};
use models::consensus::zab::broadcast::{on_ack as _, on_commit as _, on_flush as _, on_proposal as _, on_synced as _,
    on_write as _};
use models::consensus::zab::client::{Client as _, Place as _, on_closed as _, on_go as _, on_read as _, on_shown as _,
    on_write as _, on_written as _};
use models::consensus::zab::client::Place::{Nowhere as _, Asking as _, Served as _, Reading as _};
use models::consensus::zab::config::{Config as _};
use models::consensus::zab::connections::{Connection as _, Service as _};
use models::consensus::zab::connections::Connection::{Asked as _, Open as _};
use models::consensus::zab::election::{on_ack_epoch as _, on_bye as _, on_election as _, on_info as _, on_lead as _,
    on_new_epoch as _, on_sync as _, on_vote as _};
use models::consensus::zab::ledger::{Committed as _, Fact as _, Ledger as _};
use models::consensus::zab::ledger::Fact::{Accepted as _, Established as _, Committed as _, Truncated as _,
    LostTail as _, Shown as _, Answered as _};
use models::consensus::zab::member::{Content as _, Leading as _, Log as _, Member as _, Phase as _, Role as _,
    Stage as _, Tip as _, Txn as _, Zxid as _, last as _, txns as _};
use models::consensus::zab::member::Content::{Number as _, Order as _};
use models::consensus::zab::member::Phase::{Discovery as _, Synchronization as _, Logging as _, Broadcast as _};
use models::consensus::zab::member::Role::{Down as _, Looking as _, Following as _, Leading as _};
use models::consensus::zab::member::Stage::{Proposed as _, Accepted as _, Established as _};
use models::consensus::zab::message::{Content as _, Msg as _, Tip as _, Txn as _, Zxid as _, last as _, txns as _};
use models::consensus::zab::message::Content::{Number as _, Order as _};
use models::consensus::zab::message::Msg::{Vote as _, Lead as _, Info as _, NewEpoch as _, AckEpoch as _, Sync as _,
    Synced as _, Proposal as _, Ack as _, Commit as _, Bye as _, Connect as _, Read as _, Write as _, Request as _,
    Revalidate as _, Validated as _, Tree as _, Written as _, Closed as _, Moved as _};
use models::consensus::zab::process::{on_end as _, on_start as _, on_wipe as _};
use models::consensus::zab::rules::{Rules as _};
use models::consensus::zab::service::{Connection as _, Service as _, on_connect as _, on_forwarded as _, on_read as _,
    on_request as _, on_revalidate as _, on_validated as _};
use models::consensus::zab::service::Connection::{Asked as _, Open as _};
use models::consensus::zab::session::{Client as _, Place as _};
use models::consensus::zab::session::Place::{Nowhere as _, Asking as _, Served as _, Reading as _};
use models::consensus::zab::settle::{goes_on as _, settled as _};
use models::consensus::zab::slots::{ClientSide as _, Command as _, Context as _, Side as _, Stages as _, Timer as _,
    Value as _, World as _, Zab as _};
use models::consensus::zab::slots::Command::{Write as _, Read as _, Go as _};
use models::consensus::zab::slots::Timer::{Election as _, Flush as _};
use models::consensus::zab::slots::Value::{Lent as _, Faults as _, Links as _, Member as _, Log as _, Client as _,
    Queue as _, Ledger as _};
use models::consensus::zab::step::{at_server as _, step as _};
use models::control::{kraft as _, raft_host as _, zk as _, zookeeper as _};
use models::control::kraft::{Controller as _, ControllerSide as _, Departures as _, Read as _, Silences as _,
    on_alter_partition as _, on_assign as _, on_balance as _, on_command as _, on_heartbeat as _, on_register as _,
    on_session_end as _, quorum as _};
use models::control::kraft::quorum::{ActiveSide as _, Committed as _, ObserverSide as _, Part as _,
    QuorumController as _, QuorumControllerSide as _, RaftManager as _, Roster as _, VoterSide as _, committed as _,
    controller as _, manager as _, roster as _};
use models::control::kraft::quorum::committed::{Committed as _};
use models::control::kraft::quorum::controller::{ActiveSide as _, QuorumController as _, QuorumControllerSide as _,
    on_command as _, on_early as _, on_end as _, on_notice as _, on_request as _, on_timer as _};
use models::control::kraft::quorum::manager::{ObserverSide as _, Part as _, RaftManager as _, VoterSide as _,
    on_connection_lost as _, on_end as _, on_message as _, on_snapshot_due as _, on_start as _, on_stop as _,
    on_wipe as _};
use models::control::kraft::quorum::roster::{MEMBERS_MAX as _, Roster as _, Voters as _};
use models::control::kraft::quorum::roster::Voters::{Listed as _, Logged as _};
use models::control::raft_host::{ActiveSide as _, Committed as _, ObserverSide as _, Part as _, QuorumController as _,
    QuorumControllerSide as _, RaftManager as _, Roster as _, VoterSide as _, committed as _, controller as _,
    manager as _, roster as _};
use models::control::raft_host::committed::{Committed as _};
use models::control::raft_host::controller::{ActiveSide as _, QuorumController as _, QuorumControllerSide as _,
    on_command as _, on_early as _, on_end as _, on_notice as _, on_request as _, on_timer as _};
use models::control::raft_host::manager::{ObserverSide as _, Part as _, RaftManager as _, VoterSide as _,
    on_connection_lost as _, on_end as _, on_message as _, on_snapshot_due as _, on_start as _, on_stop as _,
    on_wipe as _};
use models::control::raft_host::roster::{MEMBERS_MAX as _, Roster as _, Voters as _};
use models::control::raft_host::roster::Voters::{Listed as _, Logged as _};
use models::control::zk::{Active as _, Allegiance as _, ControllerEndSide as _, ControllerEvent as _, Doing as _,
    Fate as _, KafkaController as _, KafkaControllerSide as _, LeaderAndIsr as _, Leaving as _, Occasion as _,
    Phase as _, Plan as _, Planned as _, Resume as _, Sender as _, Session as _, Stop as _, StopReplica as _, Then as _,
    UpdateMetadata as _, on_alter_partition as _, on_answer as _, on_balance as _, on_command as _,
    on_controlled_shutdown as _, on_end as _, on_expired as _, on_reconnected as _, on_session as _};
use models::control::zk::ControllerEvent::{BrokerChange as _, IsrChange as _, Recheck as _, Alter as _, Shutdown as _,
    Order as _, Balance as _, Move as _, Delete as _, Reelect as _};
use models::control::zk::Doing::{ReadingBrokers as _, ReadingIsrChanges as _, ReadingState as _, Writing as _};
use models::control::zk::Fate::{Kept as _, Deleted as _};
use models::control::zk::Occasion::{Beginning as _, Change as _};
use models::control::zk::Phase::{Listed as _, Left as _, Begun as _, Led as _, Settled as _};
use models::control::zk::Resume::{Always as _, WhenDone as _};
use models::control::zk::Session::{Alive as _, Replaced as _};
use models::control::zk::Then::{Nothing as _, Answer as _, Welcome as _, LetGo as _, Moved as _, Deleted as _};
use models::control::zookeeper::{Changed as _, Order as _, Path as _, Request as _, Stored as _, Watch as _, Write as _,
    ZkResponse as _, Znode as _, ZooKeeper as _, ZooKeeperSide as _, ensemble as _, on_isr_notice as _,
    on_isr_write as _, on_majority_back as _, on_request as _, on_server as _, on_session_end as _};
use models::control::zookeeper::Order::{Request as _, Isr as _, End as _, Notice as _};
use models::control::zookeeper::Path::{Controller as _, ControllerEpoch as _, Broker as _, Topic as _, Config as _,
    State as _};
use models::control::zookeeper::Request::{Connect as _, Ping as _, Close as _, Elect as _, ReadBrokers as _,
    ReadIsrChanges as _, ReadState as _, Multi as _};
use models::control::zookeeper::Watch::{Controller as _, Brokers as _, IsrChanges as _};
use models::control::zookeeper::Write::{Topic as _, Assignment as _, Delete as _, NoTopic as _, Config as _,
    State as _};
use models::control::zookeeper::ZkResponse::{Connected as _, NodeExists as _, Expired as _, Elected as _,
    NotElected as _, Fired as _, Brokers as _, IsrChanges as _, State as _, Done as _, ControllerMoved as _,
    Config as _};
use models::control::zookeeper::Znode::{Controller as _, ControllerEpoch as _, Broker as _, Topic as _, Config as _,
    State as _};
use models::control::zookeeper::ensemble::{Agreed as _, ServerSide as _, SessionSide as _, ZkServer as _,
    ZkSession as _, server as _, session as _};
use models::control::zookeeper::ensemble::server::{ServerSide as _, ZkServer as _, on_end as _, on_lost as _,
    on_message as _, on_start as _, on_timer as _, on_touch as _};
use models::control::zookeeper::ensemble::session::{SessionSide as _, ZkSession as _, on_closed as _,
    on_loss_noticed as _, on_message as _, on_reply as _, on_request as _, on_retry as _};
use models::controller::{isr as _, partition_change as _, placement as _, producers as _, reassignment as _,
    sequence as _, zk_election as _};
use models::controller::isr::{Candidate as _, Progress as _};
use models::controller::partition_change::{Change as _, Choice as _, PartitionChangeBuilder as _, default_election as _,
    without as _};
use models::controller::partition_change::Choice::{Clean as _, LastKnown as _, Unclean as _};
use models::controller::placement::{Choose as _, ORDER as _, SHIFT as _, START as _, cached as _, of_new as _,
    shifted as _, striped as _, unfenced_first as _};
use models::controller::producers::{ProducerState as _, aborted as _, admit as _, admit_marker as _, admit_several as _,
    code as _, decided as _, follower_refuses as _, last_stable_offset as _, needs_verification as _, states as _,
    unverified as _};
use models::controller::reassignment::{Assignment as _, Revert as _, difference as _};
use models::controller::sequence::{BATCHES_RETAINED as _, Numbered as _, place as _};
use models::controller::zk_election::{Outcome as _, controlled_shutdown as _, first as _, is_new as _, next_epoch as _,
    offline as _, preferred as _, reassigned as _, without_replica as _, without_state as _};
use models::coordinator::{CoordinatorError as _, PartitionCounts as _, Partitions as _, RequestId as _,
    TopicPartition as _, TxnResult as _, group as _, txn as _};
use models::coordinator::CoordinatorError::{CoordinatorNotAvailable as _, NotCoordinator as _, IllegalGeneration as _,
    InconsistentGroupProtocol as _, UnknownMemberId as _, InvalidSessionTimeout as _, RebalanceInProgress as _,
    InvalidRequest as _, InvalidProducerEpoch as _, InvalidTxnState as _, InvalidProducerIdMapping as _,
    InvalidTransactionTimeout as _, ConcurrentTransactions as _, TransactionCoordinatorFenced as _, NonEmptyGroup as _,
    GroupIdNotFound as _, MemberIdRequired as _, FencedInstanceId as _, GroupSubscribedToTopic as _,
    UnstableOffsetCommit as _, ProducerFenced as _, FencedMemberEpoch as _, UnreleasedInstanceId as _,
    UnsupportedAssignor as _, StaleMemberEpoch as _, UnknownServerError as _};
use models::coordinator::TxnResult::{Commit as _, Abort as _};
use models::coordinator::group::{Assignment as _, CONSUMER_TYPE as _, ClassicGroup as _, ClassicMember as _,
    Client as _, Commit as _, Committed as _, Config as _, ConsumerGroup as _, ConsumerHeartbeat as _,
    ConsumerMember as _, Context as _, Effect as _, Entry as _, Expiry as _, Fetched as _, Group as _, Input as _,
    Join as _, Joined as _, LEAVE_EPOCH as _, Membership as _, Metadata as _, Migration as _, Offsets as _, Phase as _,
    Progress as _, Protocol as _, Reconciled as _, Release as _, Request as _, Response as _, STATIC_LEAVE_EPOCH as _,
    Safeguards as _, Sender as _, Subscription as _, SyncGroup as _, Timer as _, assignor as _, member as _};
use models::coordinator::group::Effect::{Respond as _, SetTimer as _, CancelTimer as _, Append as _};
use models::coordinator::group::Entry::{Offset as _, PendingOffset as _, Marker as _, Group as _};
use models::coordinator::group::Expiry::{All as _, Unused as _, UnusedOrUnknown as _, UnusedOrLoaded as _};
use models::coordinator::group::Input::{Request as _, Fired as _, Appended as _, RetentionChecked as _,
    TopicDeleted as _, Resigned as _};
use models::coordinator::group::Membership::{Absent as _, Classic as _, Consumer as _};
use models::coordinator::group::Migration::{Bidirectional as _, Upgrade as _, Downgrade as _, Disabled as _};
use models::coordinator::group::Phase::{Empty as _, PreparingRebalance as _, CompletingRebalance as _, Assigning as _,
    Reconciling as _, Stable as _};
use models::coordinator::group::Progress::{Stable as _, Unrevoked as _, Unreleased as _};
use models::coordinator::group::Request::{Join as _, Sync as _, Heartbeat as _, Leave as _, ConsumerHeartbeat as _,
    Commit as _, Fetch as _, DeleteOffsets as _, Delete as _, EndTransaction as _};
use models::coordinator::group::Response::{Done as _, Refused as _, MemberIdRequired as _, Joined as _, Synced as _,
    Reconciled as _, Fetched as _};
use models::coordinator::group::Timer::{InitialDelay as _, Join as _, Sync as _, Session as _, Rebalance as _,
    MemberJoin as _, MemberSync as _};
use models::coordinator::group::assignor::{Assignment as _, Assignor as _, Library as _, Subscriber as _};
use models::coordinator::group::assignor::Assignor::{Range as _, RoundRobin as _, Sticky as _, CooperativeSticky as _,
    Uniform as _};
use models::coordinator::group::assignor::Library::{Java as _, Librdkafka as _};
use models::coordinator::group::member::{Member as _, Settings as _, Stage as _, Strategy as _};
use models::coordinator::group::member::Stage::{Joining as _, Syncing as _, Confirming as _, Stable as _, Failed as _};
use models::coordinator::group::member::Strategy::{Classic as _, Consumer as _};
use models::coordinator::txn::{Config as _, Context as _, Effect as _, Input as _, Marker as _, Metadata as _,
    Producer as _, ProducerEntry as _, Request as _, Response as _, Safeguards as _, Timer as _, Transaction as _,
    TransactionState as _, Version as _};
use models::coordinator::txn::Effect::{Respond as _, SetTimer as _, Append as _, WriteMarker as _, TakeProducerId as _};
use models::coordinator::txn::Input::{Request as _, Fired as _, Appended as _, AppendRefused as _, MarkerWritten as _,
    Resigned as _};
use models::coordinator::txn::Request::{Init as _, Add as _, Verify as _, End as _};
use models::coordinator::txn::Timer::{Timeout as _, Expiry as _};
use models::coordinator::txn::TransactionState::{Empty as _, Ongoing as _, Prepared as _, Complete as _};
use models::coordinator::txn::Version::{One as _, Two as _};
use models::decisions::{isr as _, partition_change as _, placement as _, producers as _, reassignment as _,
    sequence as _, zk_election as _};
use models::decisions::isr::{Candidate as _, Progress as _};
use models::decisions::partition_change::{Change as _, Choice as _, PartitionChangeBuilder as _, default_election as _,
    without as _};
use models::decisions::partition_change::Choice::{Clean as _, LastKnown as _, Unclean as _};
use models::decisions::placement::{Choose as _, ORDER as _, SHIFT as _, START as _, cached as _, of_new as _,
    shifted as _, striped as _, unfenced_first as _};
use models::decisions::producers::{ProducerState as _, aborted as _, admit as _, admit_marker as _, admit_several as _,
    code as _, decided as _, follower_refuses as _, last_stable_offset as _, needs_verification as _, states as _,
    unverified as _};
use models::decisions::reassignment::{Assignment as _, Revert as _, difference as _};
use models::decisions::sequence::{BATCHES_RETAINED as _, Numbered as _, place as _};
use models::decisions::zk_election::{Outcome as _, controlled_shutdown as _, first as _, is_new as _, next_epoch as _,
    offline as _, preferred as _, reassigned as _, without_replica as _, without_state as _};
use models::fact::{Ending as _, Fact as _, Moved as _, Polled as _, Progress as _, Stored as _};
use models::fact::Ending::{Requested as _, Confirmed as _};
use models::fact::Fact::{Wrote as _, Decided as _, Assigned as _, Registered as _, Led as _, Committed as _,
    Promised as _, TookLate as _, Acked as _, GaveUp as _, Delivered as _, StartedOver as _, Skipped as _, EndTold as _,
    Truncated as _, Lost as _, IsrProposed as _, Ordered as _, Ended as _, ToldLate as _, Deleted as _, Dropped as _,
    WrittenBy as _, Purged as _, Forgotten as _, Progress as _};
use models::fact::Progress::{OffsetCommitted as _, Commit as _, Processing as _, ReadCommitted as _};
use models::faults::{Fault as _, Faults as _};
use models::faults::Fault::{Kill as _, Power as _, PowerAll as _, Wipe as _, Pause as _, Stop as _, Reset as _,
    Cut as _, CutOneWay as _, Late as _, SlowDisk as _, DirFail as _, FullDisk as _, Expiry as _, Admin as _,
    Snapshot as _};
use models::features::{BounceDetection as _, ExpiredController as _, Features as _, FollowerEnds as _,
    FollowerState as _, HwRecheck as _, IsrAuthority as _, IsrCasFailure as _, IsrEligible as _, IsrOrder as _,
    LongerFollower as _, MaximalIsr as _, NEWEST as _, NEWEST_WITH_ZOOKEEPER as _, NotASwitch as _, PRESETS as _,
    Planes as _, Preset as _, ReadBounds as _, Reads as _, ReassignmentCompletion as _, ReassignmentIsr as _,
    RedirectBy as _, RedirectTo as _, Rules as _, ShutdownTarget as _, StrayCleanup as _, Switch as _,
    TopicIdentity as _, TruncateOn as _, Truncation as _, UncleanShutdown as _, UnfenceAt as _, ZkWriteFencing as _,
    coordination as _, is_readable as _, preset as _, readable as _};
use models::features::BounceDetection::{ById as _, ByEpoch as _};
use models::features::ExpiredController::{Continues as _, Resigns as _};
use models::features::FollowerEnds::{Kept as _, ForgottenAfterGap as _};
use models::features::FollowerState::{Split as _, Atomic as _};
use models::features::HwRecheck::{Off as _, Accepted as _, Answered as _};
use models::features::IsrAuthority::{ZkCas as _, AlterPartition as _};
use models::features::IsrCasFailure::{RetrySame as _, CheckData as _, Refresh as _};
use models::features::IsrEligible::{Off as _, Unfenced as _, NotStopping as _, On as _};
use models::features::IsrOrder::{Appended as _, Hashed as _};
use models::features::LongerFollower::{Halt as _, Truncate as _};
use models::features::MaximalIsr::{Off as _, ExpandOnly as _, ShrinkOnly as _, On as _};
use models::features::NotASwitch::{UnknownName as _, UnknownValue as _};
use models::features::Planes::{Both as _, Kraft as _, ZooKeeper as _};
use models::features::ReadBounds::{Reread as _, Snapshot as _};
use models::features::ReassignmentCompletion::{AnyTarget as _, AllTargets as _, EnoughTargets as _};
use models::features::ReassignmentIsr::{AfterLeader as _, WithLeader as _};
use models::features::RedirectBy::{Nobody as _, AnyReplica as _, Leader as _};
use models::features::RedirectTo::{AnyCopy as _, LiveCopy as _, InSync as _};
use models::features::ShutdownTarget::{Moving as _, Fixed as _};
use models::features::StrayCleanup::{AfterReplicas as _, BeforeReplicas as _};
use models::features::Switch::{Off as _, On as _};
use models::features::TopicIdentity::{Name as _, LogId as _, Id as _};
use models::features::TruncateOn::{LeaderChange as _, EveryEpoch as _};
use models::features::Truncation::{HighWatermark as _, EndOfEpoch as _, EpochAndEnd as _, DivergingFetch as _};
use models::features::UncleanShutdown::{Ignored as _, LeavesElr as _};
use models::features::UnfenceAt::{LogEnd as _, Registration as _};
use models::features::ZkWriteFencing::{None as _, ControllerEpoch as _};
use models::features::coordination::{Loading as _, MarkerEpoch as _, OffsetExpiry as _, Rules as _, SyncTimeout as _,
    UnknownProducer as _};
use models::features::coordination::Loading::{AtOnce as _, Later as _, Replicated as _};
use models::features::coordination::MarkerEpoch::{AtLeast as _, Greater as _, GreaterOrRetry as _};
use models::features::coordination::OffsetExpiry::{SinceCommit as _, InRebalance as _, Loaded as _, Unused as _};
use models::features::coordination::SyncTimeout::{Session as _, Missing as _, Rebalance as _};
use models::features::coordination::UnknownProducer::{Refused as _, Accepted as _, UnlessEmpty as _};
use models::hosting::{CoordinatorSide as _, Cost as _, leader as _, offsets as _, on_call as _, on_replica_changed as _,
    on_storage_failed as _, on_timer as _, on_unanswered as _, runtime as _, stored_group as _, timers as _,
    unloading as _};
use models::hosting::Cost::{Free as _, Expiry as _};
use models::hosting::leader::{PurgatorySide as _, on_abandoned as _, on_batch as _, on_marker as _,
    on_replica_changed as _, on_unanswered as _, on_verified as _};
use models::hosting::offsets::{on_abandoned as _, on_marker as _, on_unanswered as _};
use models::hosting::runtime::{Host as _, Record as _, Runtime as _, Stored as _};
use models::hosting::runtime::Record::{Group as _, Transaction as _};
use models::hosting::unloading::{UnloadSide as _, on_replica_changed as _, reads_zookeeper as _};
use models::ids::{BrokerEpoch as _, BrokerId as _, Brokers as _, ClientId as _, ControllerEpoch as _, ControllerId as _,
    Directory as _, GroupIndex as _, LeaderEpoch as _, Listed as _, Node as _, Offset as _, Partition as _,
    PartitionEpoch as _, RecordId as _, ServerId as _, TopicId as _, TopicIndex as _, TransactionIndex as _};
use models::ids::Node::{Controller as _, Broker as _, Client as _, ZooKeeper as _, Voter as _, Server as _};
use models::kafka_controller::{Active as _, Allegiance as _, ControllerEndSide as _, ControllerEvent as _, Doing as _,
    Fate as _, KafkaController as _, KafkaControllerSide as _, LeaderAndIsr as _, Leaving as _, Occasion as _,
    Phase as _, Plan as _, Planned as _, Resume as _, Sender as _, Session as _, Stop as _, StopReplica as _, Then as _,
    UpdateMetadata as _, on_alter_partition as _, on_answer as _, on_balance as _, on_command as _,
    on_controlled_shutdown as _, on_end as _, on_expired as _, on_reconnected as _, on_session as _};
use models::kafka_controller::ControllerEvent::{BrokerChange as _, IsrChange as _, Recheck as _, Alter as _,
    Shutdown as _, Order as _, Balance as _, Move as _, Delete as _, Reelect as _};
use models::kafka_controller::Doing::{ReadingBrokers as _, ReadingIsrChanges as _, ReadingState as _, Writing as _};
use models::kafka_controller::Fate::{Kept as _, Deleted as _};
use models::kafka_controller::Occasion::{Beginning as _, Change as _};
use models::kafka_controller::Phase::{Listed as _, Left as _, Begun as _, Led as _, Settled as _};
use models::kafka_controller::Resume::{Always as _, WhenDone as _};
use models::kafka_controller::Session::{Alive as _, Replaced as _};
use models::kafka_controller::Then::{Nothing as _, Answer as _, Welcome as _, LetGo as _, Moved as _, Deleted as _};
use models::kraft::{Controller as _, ControllerSide as _, Departures as _, Read as _, Silences as _,
    on_alter_partition as _, on_assign as _, on_balance as _, on_command as _, on_heartbeat as _, on_register as _,
    on_session_end as _, quorum as _};
use models::kraft::quorum::{ActiveSide as _, Committed as _, ObserverSide as _, Part as _, QuorumController as _,
    QuorumControllerSide as _, RaftManager as _, Roster as _, VoterSide as _, committed as _, controller as _,
    manager as _, roster as _};
use models::kraft::quorum::committed::{Committed as _};
use models::kraft::quorum::controller::{ActiveSide as _, QuorumController as _, QuorumControllerSide as _,
    on_command as _, on_early as _, on_end as _, on_notice as _, on_request as _, on_timer as _};
use models::kraft::quorum::manager::{ObserverSide as _, Part as _, RaftManager as _, VoterSide as _,
    on_connection_lost as _, on_end as _, on_message as _, on_snapshot_due as _, on_start as _, on_stop as _,
    on_wipe as _};
use models::kraft::quorum::roster::{MEMBERS_MAX as _, Roster as _, Voters as _};
use models::kraft::quorum::roster::Voters::{Listed as _, Logged as _};
use models::ledger::{Commitment as _, Copies as _, Ledger as _, Promise as _, Promises as _};
use models::library::{consumer as _, producer as _, subscription as _, transactional as _};
use models::library::consumer::{Consumer as _, Delivery as _, Fatal as _, Found as _, Host as _, Leader as _,
    Notice as _, Offsets as _, POLL as _, Purpose as _, Query as _, Question as _, Record as _, ResetPolicy as _,
    Settings as _};
use models::library::consumer::Delivery::{Once as _, Repeated as _};
use models::library::consumer::Fatal::{Refused as _, NoOffset as _, OutOfRange as _, Truncated as _};
use models::library::consumer::Found::{Offset as _, EpochEnd as _, Records as _, Error as _};
use models::library::consumer::Notice::{Listener as _, SessionOver as _, PollOver as _, Begins as _, Reset as _,
    Truncated as _, Read as _, CommitFailed as _};
use models::library::consumer::Purpose::{Membership as _, Background as _, Fetch as _, Commit as _, Leave as _};
use models::library::consumer::Query::{Offset as _, EpochEnd as _, Records as _};
use models::library::consumer::ResetPolicy::{Earliest as _, Latest as _, Age as _, Fail as _};
use models::library::producer::{DRAW as _, is_next as _, on_input as _};
use models::library::subscription::{Remedy as _, Validation as _, commit_request as _, fetch_request as _,
    fetched_position as _, follow_assignment as _, offsets_refused as _, remedy as _, validate as _};
use models::library::subscription::Remedy::{Reset as _, FindLeader as _};
use models::library::subscription::Validation::{Valid as _, Truncated as _, Unknown as _};
use models::library::transactional::{CallResult as _, Host as _, Transactional as _};
use models::library::transactional::CallResult::{Done as _, Fenced as _, TimedOut as _, NoTransaction as _,
    Unfinished as _, Unknown as _, MustAbort as _, InvalidTimeout as _, InTransaction as _, OtherResult as _};
use models::log::{Batch as _, Log as _, Outline as _};
use models::message::{Acks as _, AlterPartition as _, Altered as _, Code as _, Command as _, Election as _,
    EpochEnd as _, Fetch as _, FetchResult as _, Fetched as _, Knowledge as _, Lane as _, Msg as _, ProposalId as _,
    Records as _, Relayed as _, Sequence as _, Standing as _, Visible as _, Wish as _, command as _, controller as _,
    coordination as _, producing as _, raft as _, relayed as _, replication as _, zab as _, zk_control as _,
    zookeeper as _};
use models::message::Acks::{None as _, Leader as _, All as _};
use models::message::Code::{OffsetOutOfRange as _, OffsetNotAvailable as _, NotLeaderOrFollower as _,
    LeaderNotAvailable as _, UnknownTopicOrPartition as _, InconsistentTopicId as _, RequestTimedOut as _,
    NotEnoughReplicas as _, NotEnoughReplicasAfterAppend as _, FencedLeaderEpoch as _, UnknownLeaderEpoch as _,
    StaleBrokerEpoch as _, InvalidRequest as _, InvalidUpdateVersion as _, IneligibleReplica as _,
    NewLeaderElected as _, NotController as _, StorageError as _, NetworkException as _, ElectionNotNeeded as _,
    PreferredLeaderNotAvailable as _, EligibleLeadersNotAvailable as _, InvalidReplicaAssignment as _,
    NoReassignmentInProgress as _, InvalidPartitions as _, DuplicateVoter as _, VoterNotFound as _,
    UnsupportedVersion as _, UnknownServerError as _, InvalidTopic as _, InvalidReplicationFactor as _,
    OutOfOrderSequence as _, InvalidProducerEpoch as _, UnknownProducerId as _, InvalidTxnState as _,
    ConcurrentTransactions as _, TransactionCoordinatorFenced as _};
use models::message::Command::{SendNext as _, Send as _, Poll as _, Refresh as _, CreateTopic as _, AlterTopic as _,
    SetMinIsr as _, Elect as _, Reassign as _, CancelReassignment as _, AddPartitions as _, DeleteTopic as _,
    AddController as _, RemoveController as _, DeleteRecords as _, Restore as _, Relay as _, Write as _};
use models::message::Election::{Online as _, Preferred as _, Unclean as _};
use models::message::EpochEnd::{Unknown as _, Unnamed as _, Named as _};
use models::message::FetchResult::{Records as _, Diverging as _, OutOfRange as _, Fenced as _, Error as _};
use models::message::Knowledge::{Fresh as _, Kept as _};
use models::message::Lane::{Control as _, Metadata as _, Alter as _, Fetch as _, Client as _, Session as _,
    Channel as _, Ask as _, Answer as _, Markers as _, Verification as _};
use models::message::Msg::{Register as _, DuplicateRegistration as _, Heartbeat as _, HeartbeatAnswer as _,
    Snapshot as _, Metadata as _, AssignDirectory as _, AlterPartition as _, Altered as _, Fetch as _, Fetched as _,
    Produce as _, Produced as _, Read as _, ReadAnswer as _, Who as _, Leader as _, AskEpochEnd as _, EpochEnded as _,
    Validate as _, Validated as _, AskEnd as _, End as _, Zk as _, ZkAnswer as _, LeaderAndIsr as _,
    UpdateMetadata as _, StopReplica as _, CloseChannel as _, ControlledShutdown as _, ControlledShutdownAnswer as _,
    Raft as _, Forwarded as _, NotController as _, NewController as _, Zab as _, ZkReply as _, ZkTouch as _, Call as _,
    Request as _, Response as _};
use models::message::Relayed::{Produce as _, Expire as _, Read as _, EndOffset as _, EpochEnd as _, Forget as _};
use models::message::Sequence::{Next as _, Repeated as _, OutOfOrder as _, Fenced as _};
use models::message::Standing::{Fenced as _, Unfenced as _, ShuttingDown as _, ShutDownNow as _, Stale as _};
use models::message::Wish::{StayFenced as _, Serve as _, ShutDown as _};
use models::message::command::{Command as _, Knowledge as _};
use models::message::command::Command::{SendNext as _, Send as _, Poll as _, Refresh as _, CreateTopic as _,
    AlterTopic as _, SetMinIsr as _, Elect as _, Reassign as _, CancelReassignment as _, AddPartitions as _,
    DeleteTopic as _, AddController as _, RemoveController as _, DeleteRecords as _, Restore as _, Relay as _,
    Write as _};
use models::message::command::Knowledge::{Fresh as _, Kept as _};
use models::message::controller::{AlterPartition as _, Altered as _, ProposalId as _, Standing as _, Wish as _};
use models::message::controller::Standing::{Fenced as _, Unfenced as _, ShuttingDown as _, ShutDownNow as _,
    Stale as _};
use models::message::controller::Wish::{StayFenced as _, Serve as _, ShutDown as _};
use models::message::coordination::{Call as _, Marking as _, Turn as _, Verification as _};
use models::message::coordination::Call::{Group as _, GroupResponse as _, Transaction as _, TransactionResponse as _,
    Produce as _, Verify as _, Verified as _, Mark as _, Marked as _, CommitInTransaction as _};
use models::message::producing::{Led as _, PartitionBatch as _, Record as _, Request as _, Response as _, Target as _,
    Then as _, Write as _};
use models::message::producing::Request::{Produce as _, Append as _, Metadata as _};
use models::message::producing::Response::{Produced as _, Metadata as _};
use models::message::producing::Target::{Partition as _, Hash as _, Any as _};
use models::message::producing::Then::{Wait as _, Flush as _, Close as _};
use models::message::producing::Write::{Open as _, Send as _};
use models::message::raft::{Ballot as _, Content as _, Decision as _, Entry as _, Fetch as _, Fetched as _, Msg as _,
    Notice as _, Tip as _, Vote as _, VoterKey as _, entries as _};
use models::message::raft::Ballot::{Binding as _, Pre as _};
use models::message::raft::Content::{LeaderChange as _, Metadata as _, Voters as _, Decision as _};
use models::message::raft::Fetched::{Entries as _, Diverging as _, Snapshot as _};
use models::message::raft::Msg::{Vote as _, Voted as _, Begin as _, End as _, Current as _, Fetch as _, Fetched as _,
    FetchSnapshot as _, Snapshot as _, Notice as _};
use models::message::raft::Notice::{Committed as _, Leads as _, Lost as _, Loaded as _};
use models::message::relayed::{Relayed as _, Sequence as _};
use models::message::relayed::Relayed::{Produce as _, Expire as _, Read as _, EndOffset as _, EpochEnd as _,
    Forget as _};
use models::message::relayed::Sequence::{Next as _, Repeated as _, OutOfOrder as _, Fenced as _};
use models::message::replication::{EpochEnd as _, Fetch as _, FetchResult as _, Fetched as _, Visible as _};
use models::message::replication::EpochEnd::{Unknown as _, Unnamed as _, Named as _};
use models::message::replication::FetchResult::{Records as _, Diverging as _, OutOfRange as _, Fenced as _, Error as _};
use models::message::zab::{Content as _, Msg as _, Tip as _, Txn as _, Zxid as _, last as _, txns as _};
use models::message::zab::Content::{Number as _, Order as _};
use models::message::zab::Msg::{Vote as _, Lead as _, Info as _, NewEpoch as _, AckEpoch as _, Sync as _, Synced as _,
    Proposal as _, Ack as _, Commit as _, Bye as _, Connect as _, Read as _, Write as _, Request as _, Revalidate as _,
    Validated as _, Tree as _, Written as _, Closed as _, Moved as _};
use models::message::zk_control::{Fate as _, LeaderAndIsr as _, Occasion as _, Sender as _, StopReplica as _,
    UpdateMetadata as _};
use models::message::zk_control::Fate::{Kept as _, Deleted as _};
use models::message::zk_control::Occasion::{Beginning as _, Change as _};
use models::message::zookeeper::{Answer as _, Changed as _, Order as _, Request as _, Stored as _, Watch as _,
    Write as _, ZkResponse as _};
use models::message::zookeeper::Order::{Request as _, Isr as _, End as _, Notice as _};
use models::message::zookeeper::Request::{Connect as _, Ping as _, Close as _, Elect as _, ReadBrokers as _,
    ReadIsrChanges as _, ReadState as _, Multi as _};
use models::message::zookeeper::Watch::{Controller as _, Brokers as _, IsrChanges as _};
use models::message::zookeeper::Write::{Topic as _, Assignment as _, Delete as _, NoTopic as _, Config as _,
    State as _};
use models::message::zookeeper::ZkResponse::{Connected as _, NodeExists as _, Expired as _, Elected as _,
    NotElected as _, Fired as _, Brokers as _, IsrChanges as _, State as _, Done as _, ControllerMoved as _,
    Config as _};
use models::metadata::{Assignment as _, BrokerState as _, Cluster as _, LogRecord as _, PartitionChange as _,
    PartitionState as _, Record as _, Recovery as _, Registration as _};
use models::metadata::BrokerState::{Fenced as _, Unfenced as _, ShuttingDown as _, Controlling as _};
use models::metadata::LogRecord::{RegisterBroker as _, BrokerChange as _, Topic as _, RemoveTopic as _, Config as _,
    ClearElr as _, Partition as _, PartitionChange as _, Directories as _};
use models::metadata::Record::{Broker as _, Topic as _, Partition as _, Placed as _, NoTopic as _, NoPartition as _};
use models::metadata::Recovery::{Recovered as _, Recovering as _};
use models::quorum::{End as _, Epoch as _, Event as _, Fault as _, Faults as _, Healing as _, Kind as _, Lane as _,
    Layer as _, Links as _, Local as _, Mark as _, MemberEvent as _, NodeId as _, NodeSet as _, Quorum as _, Slot as _,
    Waiting as _, lanes as _, of_links as _, of_process as _, of_queue as _, offered_by as _, on_queue as _};
use models::quorum::End::{Kill as _, Power as _};
use models::quorum::Fault::{Of as _, Write as _};
use models::quorum::Healing::{Possible as _, Never as _};
use models::quorum::Kind::{Election as _, Expiry as _, Kill as _, Power as _, Wipe as _, Cut as _, CutOneWay as _,
    Reset as _, Late as _, Snapshot as _, Reconfigure as _, Fail as _};
use models::quorum::Lane::{Ask as _, Answer as _};
use models::quorum::Layer::{Absent as _, Attached as _};
use models::quorum::Local::{Start as _, End as _, EndController as _, Wipe as _, Snapshot as _, Fail as _};
use models::quorum::Mark::{Close as _, Open as _, Gone as _, Dead as _, Outdated as _};
use models::quorum::MemberEvent::{Start as _, Kill as _, Power as _, Wipe as _, Fail as _, Snapshot as _, Cut as _,
    CutOneWay as _, Heal as _, Reset as _, Late as _};
use models::quorum::Slot::{Faults as _, Links as _, Member as _, Log as _, Controller as _, Queue as _, Ledger as _,
    Client as _};
use models::quorum::Waiting::{Votes as _, PreVotes as _, Nothing as _};
use models::raft::{Command as _, Config as _, Context as _, Controller as _, ControllerSide as _, Fact as _,
    Flushing as _, Ledger as _, Log as _, Member as _, Raft as _, Rules as _, Side as _, Stage as _, Timer as _,
    Value as _, World as _, WriteSide as _, config as _, controller as _, ledger as _, log as _, machine as _,
    member as _, message as _, mirror as _, rules as _, settle as _, slots as _};
use models::raft::Command::{Write as _, AddVoter as _, RemoveVoter as _};
use models::raft::Fact::{Elected as _, Deposed as _, Follows as _, Left as _, Committed as _, Truncated as _,
    LostTail as _, Reconfigured as _, Active as _, Renounced as _};
use models::raft::Flushing::{Later as _, AtOnce as _};
use models::raft::Timer::{Election as _, CheckQuorum as _, Flush as _};
use models::raft::Value::{Lent as _, Faults as _, Links as _, Member as _, Log as _, Controller as _, Queue as _,
    Ledger as _};
use models::raft::config::{Config as _, Flushing as _};
use models::raft::config::Flushing::{Later as _, AtOnce as _};
use models::raft::controller::{Controller as _, on_end as _, on_fail as _, on_notice as _, on_write as _};
use models::raft::ledger::{Committed as _, Fact as _, Ledger as _};
use models::raft::ledger::Fact::{Elected as _, Deposed as _, Follows as _, Left as _, Committed as _, Truncated as _,
    LostTail as _, Reconfigured as _, Active as _, Renounced as _};
use models::raft::log::{Content as _, Decision as _, Entry as _, Log as _, entries as _};
use models::raft::log::Content::{LeaderChange as _, Metadata as _, Voters as _, Decision as _};
use models::raft::machine::{Controller as _};
use models::raft::member::{Contact as _, Fetching as _, Following as _, Leading as _, Member as _, Parked as _,
    QuorumState as _, Role as _};
use models::raft::member::Contact::{None as _, Fetched as _, Ended as _};
use models::raft::member::Fetching::{Idle as _, UnderWay as _};
use models::raft::member::Role::{Down as _, Unattached as _, Prospective as _, Candidate as _, Leader as _,
    Follower as _, Resigned as _};
use models::raft::message::{Ballot as _, Content as _, Decision as _, Entry as _, Fetch as _, Fetched as _, Msg as _,
    Notice as _, Tip as _, Vote as _, VoterKey as _, entries as _};
use models::raft::message::Ballot::{Binding as _, Pre as _};
use models::raft::message::Content::{LeaderChange as _, Metadata as _, Voters as _, Decision as _};
use models::raft::message::Fetched::{Entries as _, Diverging as _, Snapshot as _};
use models::raft::message::Msg::{Vote as _, Voted as _, Begin as _, End as _, Current as _, Fetch as _, Fetched as _,
    FetchSnapshot as _, Snapshot as _, Notice as _};
use models::raft::message::Notice::{Committed as _, Leads as _, Lost as _, Loaded as _};
use models::raft::mirror::{Mirror as _};
use models::raft::rules::{PendingReconfig as _, PreVote as _, ReconfigGate as _, Rules as _, VoterIdentity as _};
use models::raft::rules::PendingReconfig::{Many as _, One as _};
use models::raft::rules::PreVote::{Off as _, Naive as _, Kip996 as _};
use models::raft::rules::ReconfigGate::{None as _, CommittedInEpoch as _};
use models::raft::rules::VoterIdentity::{Id as _, IdAndDir as _};
use models::raft::settle::{goes_on as _, settled as _};
use models::raft::slots::{Command as _, Context as _, ControllerSide as _, Raft as _, Side as _, Stage as _, Timer as _,
    Value as _, World as _, WriteSide as _};
use models::raft::slots::Command::{Write as _, AddVoter as _, RemoveVoter as _};
use models::raft::slots::Timer::{Election as _, CheckQuorum as _, Flush as _};
use models::raft::slots::Value::{Lent as _, Faults as _, Links as _, Member as _, Log as _, Controller as _, Queue as _,
    Ledger as _};
use models::replication::{FetchState as _, Following as _, Leadership as _, Leading as _, OrderedSide as _,
    PartitionSide as _, Peer as _, Proposal as _, Reader as _, Replica as _, ReplicaSide as _, Role as _, Slice as _,
    StoppingSide as _, Waiting as _, connection as _, on_alter_lane_lost as _, on_altered as _, on_ask_again as _,
    on_ask_end as _, on_ask_epoch_end as _, on_checkpoint as _, on_delete_records as _, on_end as _,
    on_epoch_ended as _, on_fetch as _, on_fetch_answer_lost as _, on_fetch_backoff as _, on_fetch_lane_lost as _,
    on_fetch_wait as _, on_fetched as _, on_isr_check as _, on_lag as _, on_leader_and_isr as _, on_look_again as _,
    on_numbered as _, on_produce as _, on_produce_wait as _, on_propose as _, on_publish as _,
    on_publish_unless_stopping as _, on_read as _, on_relayed as _, on_slice as _, on_stop_replica as _, on_told as _,
    on_validate as _, on_wipe as _, segments as _};
use models::replication::FetchState::{Idle as _, InFlight as _, Asking as _, BackingOff as _, BackingOffToAsk as _,
    Failed as _};
use models::replication::Role::{Offline as _, Leader as _, Follower as _};
use models::replication::connection::{ConnectionSide as _, on_append as _, on_closed as _, on_request as _,
    on_respond as _};
use models::replication::segments::{BATCH_BYTES as _, Bounds as _, Cleaned as _, Intervals as _, LogFiles as _,
    LogSettings as _, MARKER as _, Needs as _, NewStart as _, Segment as _, Standing as _, StoredBatch as _,
    StoredRecord as _, Task as _, Upkeep as _, WHOLE as _, record_bytes as _};
use models::replication::segments::Cleaned::{StartsAt as _, Removed as _};
use models::replication::segments::Task::{Compaction as _, Retention as _};
use models::rules::{BounceDetection as _, ExpiredController as _, Features as _, FollowerEnds as _, FollowerState as _,
    HwRecheck as _, IsrAuthority as _, IsrCasFailure as _, IsrEligible as _, IsrOrder as _, LongerFollower as _,
    MaximalIsr as _, NEWEST as _, NEWEST_WITH_ZOOKEEPER as _, NotASwitch as _, PRESETS as _, Planes as _, Preset as _,
    ReadBounds as _, Reads as _, ReassignmentCompletion as _, ReassignmentIsr as _, RedirectBy as _, RedirectTo as _,
    Rules as _, ShutdownTarget as _, StrayCleanup as _, Switch as _, TopicIdentity as _, TruncateOn as _,
    Truncation as _, UncleanShutdown as _, UnfenceAt as _, ZkWriteFencing as _, coordination as _, is_readable as _,
    preset as _, readable as _};
use models::rules::BounceDetection::{ById as _, ByEpoch as _};
use models::rules::ExpiredController::{Continues as _, Resigns as _};
use models::rules::FollowerEnds::{Kept as _, ForgottenAfterGap as _};
use models::rules::FollowerState::{Split as _, Atomic as _};
use models::rules::HwRecheck::{Off as _, Accepted as _, Answered as _};
use models::rules::IsrAuthority::{ZkCas as _, AlterPartition as _};
use models::rules::IsrCasFailure::{RetrySame as _, CheckData as _, Refresh as _};
use models::rules::IsrEligible::{Off as _, Unfenced as _, NotStopping as _, On as _};
use models::rules::IsrOrder::{Appended as _, Hashed as _};
use models::rules::LongerFollower::{Halt as _, Truncate as _};
use models::rules::MaximalIsr::{Off as _, ExpandOnly as _, ShrinkOnly as _, On as _};
use models::rules::NotASwitch::{UnknownName as _, UnknownValue as _};
use models::rules::Planes::{Both as _, Kraft as _, ZooKeeper as _};
use models::rules::ReadBounds::{Reread as _, Snapshot as _};
use models::rules::ReassignmentCompletion::{AnyTarget as _, AllTargets as _, EnoughTargets as _};
use models::rules::ReassignmentIsr::{AfterLeader as _, WithLeader as _};
use models::rules::RedirectBy::{Nobody as _, AnyReplica as _, Leader as _};
use models::rules::RedirectTo::{AnyCopy as _, LiveCopy as _, InSync as _};
use models::rules::ShutdownTarget::{Moving as _, Fixed as _};
use models::rules::StrayCleanup::{AfterReplicas as _, BeforeReplicas as _};
use models::rules::Switch::{Off as _, On as _};
use models::rules::TopicIdentity::{Name as _, LogId as _, Id as _};
use models::rules::TruncateOn::{LeaderChange as _, EveryEpoch as _};
use models::rules::Truncation::{HighWatermark as _, EndOfEpoch as _, EpochAndEnd as _, DivergingFetch as _};
use models::rules::UncleanShutdown::{Ignored as _, LeavesElr as _};
use models::rules::UnfenceAt::{LogEnd as _, Registration as _};
use models::rules::ZkWriteFencing::{None as _, ControllerEpoch as _};
use models::rules::coordination::{Loading as _, MarkerEpoch as _, OffsetExpiry as _, Rules as _, SyncTimeout as _,
    UnknownProducer as _};
use models::rules::coordination::Loading::{AtOnce as _, Later as _, Replicated as _};
use models::rules::coordination::MarkerEpoch::{AtLeast as _, Greater as _, GreaterOrRetry as _};
use models::rules::coordination::OffsetExpiry::{SinceCommit as _, InRebalance as _, Loaded as _, Unused as _};
use models::rules::coordination::SyncTimeout::{Session as _, Missing as _, Rebalance as _};
use models::rules::coordination::UnknownProducer::{Refused as _, Accepted as _, UnlessEmpty as _};
use models::settle::{ends_a_fault as _, goes_on as _, needs_nobody as _, next_harmless as _, settle as _, settled as _};
use models::slots::{Image as _, Links as _, Slot as _, Value as _, lanes as _, lanes_at as _, lanes_between as _,
    layout as _, outbound as _};
use models::slots::Slot::{Faults as _, Links as _, Controller as _, ZooKeeper as _, Life as _, Image as _,
    Allegiance as _, KafkaController as _, Replica as _, Log as _, Client as _, Queue as _, Ledger as _,
    RaftManager as _, QuorumController as _, Committed as _, ZkServer as _, ZkSession as _, Agreed as _,
    Coordinator as _, Purgatory as _, Connection as _};
use models::slots::Value::{Lent as _, Faults as _, Links as _, Controller as _, Life as _, Image as _, Replica as _,
    Log as _, Client as _, Queue as _, Ledger as _, ZooKeeper as _, Allegiance as _, KafkaController as _,
    RaftManager as _, QuorumController as _, Committed as _, ZkServer as _, ZkSession as _, Agreed as _,
    Coordinator as _, Purgatory as _, Connection as _};
use models::state::{Links as _, Slot as _, Value as _, application as _, broker as _, client as _, coordinator as _,
    departures as _, ensemble as _, kraft as _, ledger as _, log as _, raft_host as _, remarks as _, replica as _,
    sender as _, silences as _, slots as _, zk as _, zookeeper as _};
use models::state::Slot::{Faults as _, Links as _, Controller as _, ZooKeeper as _, Life as _, Image as _,
    Allegiance as _, KafkaController as _, Replica as _, Log as _, Client as _, Queue as _, Ledger as _,
    RaftManager as _, QuorumController as _, Committed as _, ZkServer as _, ZkSession as _, Agreed as _,
    Coordinator as _, Purgatory as _, Connection as _};
use models::state::Value::{Lent as _, Faults as _, Links as _, Controller as _, Life as _, Image as _, Replica as _,
    Log as _, Client as _, Queue as _, Ledger as _, ZooKeeper as _, Allegiance as _, KafkaController as _,
    RaftManager as _, QuorumController as _, Committed as _, ZkServer as _, ZkSession as _, Agreed as _,
    Coordinator as _, Purgatory as _, Connection as _};
use models::state::application::{Application as _, Attempt as _, Job as _, Network as _, Numbering as _, Position as _,
    Processing as _, Processor as _, Sequences as _, Subscriber as _, Task as _, TxnRequest as _, Unacked as _};
use models::state::application::Attempt::{New as _, Sent as _, Failed as _};
use models::state::application::Job::{Member as _, Producer as _, Processor as _};
use models::state::application::Position::{Unknown as _, Latest as _, Missing as _, At as _};
use models::state::application::Processing::{Records as _, Offsets as _, End as _};
use models::state::application::Task::{Membership as _, Offsets as _, End as _, Read as _, Commit as _, Stopped as _};
use models::state::application::TxnRequest::{Init as _, Add as _, End as _, Abandon as _};
use models::state::broker::{Allegiance as _, Image as _, Life as _, Stage as _};
use models::state::broker::Stage::{Down as _, Registering as _, Loaded as _, Serving as _, Stopping as _, Leaving as _};
use models::state::client::{Client as _, Consuming as _, InFlight as _, Relay as _, Sending as _, Work as _};
use models::state::client::Work::{Producer as _, Consumer as _, Relay as _, Application as _, Sender as _};
use models::state::coordinator::{Alarm as _, Caller as _, Contact as _, Coordinator as _, Delivery as _,
    HeldCommit as _, HostedGroup as _, HostedTransaction as _, InSlot as _, Leftover as _, Owner as _, Purgatory as _};
use models::state::coordinator::Alarm::{Group as _, Append as _, Transaction as _, Markers as _};
use models::state::coordinator::Caller::{Client as _, Leader as _};
use models::state::coordinator::Delivery::{Due as _, Sent as _, Failed as _};
use models::state::coordinator::Leftover::{Cache as _, Load as _};
use models::state::coordinator::Owner::{Group as _, Transaction as _};
use models::state::departures::{Departures as _, Read as _};
use models::state::ensemble::{Agreed as _, ZkServer as _, ZkSession as _};
use models::state::kraft::{Controller as _};
use models::state::ledger::{Commitment as _, Copies as _, Ledger as _, Promise as _, Promises as _};
use models::state::log::{Batch as _, Log as _, Outline as _};
use models::state::raft_host::{Committed as _, QuorumController as _, RaftManager as _};
use models::state::remarks::{Commits as _};
use models::state::replica::{FetchState as _, Following as _, Leading as _, Peer as _, Proposal as _, Replica as _,
    Role as _, Slice as _, Waiting as _};
use models::state::replica::FetchState::{Idle as _, InFlight as _, Asking as _, BackingOff as _, BackingOffToAsk as _,
    Failed as _};
use models::state::replica::Role::{Offline as _, Leader as _, Follower as _};
use models::state::sender::{Batch as _, Connection as _, Metadata as _, Sender as _, Sequences as _, Sticky as _};
use models::state::silences::{Silences as _};
use models::state::slots::{Image as _, Links as _, Slot as _, Value as _, lanes as _, lanes_at as _, lanes_between as _,
    layout as _, outbound as _};
use models::state::slots::Slot::{Faults as _, Links as _, Controller as _, ZooKeeper as _, Life as _, Image as _,
    Allegiance as _, KafkaController as _, Replica as _, Log as _, Client as _, Queue as _, Ledger as _,
    RaftManager as _, QuorumController as _, Committed as _, ZkServer as _, ZkSession as _, Agreed as _,
    Coordinator as _, Purgatory as _, Connection as _};
use models::state::slots::Value::{Lent as _, Faults as _, Links as _, Controller as _, Life as _, Image as _,
    Replica as _, Log as _, Client as _, Queue as _, Ledger as _, ZooKeeper as _, Allegiance as _, KafkaController as _,
    RaftManager as _, QuorumController as _, Committed as _, ZkServer as _, ZkSession as _, Agreed as _,
    Coordinator as _, Purgatory as _, Connection as _};
use models::state::zk::{Active as _, ControllerEvent as _, Doing as _, Event as _, KafkaController as _, Leaving as _,
    Phase as _, Plan as _, Planned as _, Resume as _, Session as _, Stop as _, Then as _};
use models::state::zk::ControllerEvent::{BrokerChange as _, IsrChange as _, Recheck as _, Alter as _, Shutdown as _,
    Order as _, Balance as _, Move as _, Delete as _, Reelect as _};
use models::state::zk::Doing::{ReadingBrokers as _, ReadingIsrChanges as _, ReadingState as _, Writing as _};
use models::state::zk::Phase::{Listed as _, Left as _, Begun as _, Led as _, Settled as _};
use models::state::zk::Resume::{Always as _, WhenDone as _};
use models::state::zk::Session::{Alive as _, Replaced as _};
use models::state::zk::Then::{Nothing as _, Answer as _, Welcome as _, LetGo as _, Moved as _, Deleted as _};
use models::state::zookeeper::{Path as _, Znode as _, ZooKeeper as _};
use models::state::zookeeper::Path::{Controller as _, ControllerEpoch as _, Broker as _, Topic as _, Config as _,
    State as _};
use models::state::zookeeper::Znode::{Controller as _, ControllerEpoch as _, Broker as _, Topic as _, Config as _,
    State as _};
use models::terms::{Acks as _, Batch as _, BatchTimer as _, BrokerEpoch as _, BrokerId as _, Brokers as _, Choice as _,
    ClientId as _, Code as _, Control as _, ControllerEpoch as _, ControllerId as _, CoordinatorTimer as _,
    Directory as _, Disk as _, Election as _, End as _, Event as _, Fault as _, Faults as _, GroupIndex as _,
    Header as _, Lane as _, LeaderEpoch as _, Listed as _, Local as _, Mark as _, Moment as _, Node as _, Offset as _,
    Partition as _, PartitionEpoch as _, PartitionResult as _, RecordId as _, Records as _, ServerId as _, Silence as _,
    Stamp as _, Timer as _, TopicId as _, TopicIndex as _, TopicSettings as _, TransactionIndex as _,
    UncleanElection as _, actions as _, codes as _, faults as _, ids as _, lanes as _, members as _, records as _,
    settings as _};
use models::terms::Acks::{None as _, Leader as _, All as _};
use models::terms::BatchTimer::{Linger as _, Backoff as _, Request as _, Delivery as _, Blocked as _, Sticky as _};
use models::terms::Choice::{Clean as _, LastKnown as _, Unclean as _};
use models::terms::Code::{OffsetOutOfRange as _, OffsetNotAvailable as _, NotLeaderOrFollower as _,
    LeaderNotAvailable as _, UnknownTopicOrPartition as _, InconsistentTopicId as _, RequestTimedOut as _,
    NotEnoughReplicas as _, NotEnoughReplicasAfterAppend as _, FencedLeaderEpoch as _, UnknownLeaderEpoch as _,
    StaleBrokerEpoch as _, InvalidRequest as _, InvalidUpdateVersion as _, IneligibleReplica as _,
    NewLeaderElected as _, NotController as _, StorageError as _, NetworkException as _, ElectionNotNeeded as _,
    PreferredLeaderNotAvailable as _, EligibleLeadersNotAvailable as _, InvalidReplicaAssignment as _,
    NoReassignmentInProgress as _, InvalidPartitions as _, DuplicateVoter as _, VoterNotFound as _,
    UnsupportedVersion as _, UnknownServerError as _, InvalidTopic as _, InvalidReplicationFactor as _,
    OutOfOrderSequence as _, InvalidProducerEpoch as _, UnknownProducerId as _, InvalidTxnState as _,
    ConcurrentTransactions as _, TransactionCoordinatorFenced as _};
use models::terms::Control::{Kraft as _, Quorum as _, ZooKeeper as _};
use models::terms::CoordinatorTimer::{InitialDelay as _, Session as _, Retention as _, Timeout as _, Markers as _,
    Rebalance as _, Expiry as _, Load as _};
use models::terms::Disk::{Healthy as _, Stalled as _, Failed as _};
use models::terms::Election::{Online as _, Preferred as _, Unclean as _};
use models::terms::End::{Kill as _, Power as _, Clean as _, Exit as _};
use models::terms::Event::{Start as _, Stop as _, Kill as _, Power as _, PowerAll as _, Wipe as _, Pause as _,
    Resume as _, Stall as _, Unstall as _, FailDisk as _, FillDisk as _, Cut as _, CutOneWay as _, Heal as _,
    Reset as _, Late as _, Merge as _, KillServer as _, StartServer as _, KillZooKeeper as _, PowerZooKeeper as _,
    StartZooKeeper as _, StartController as _, KillController as _, PowerController as _, WipeController as _,
    StopController as _, PauseController as _, ResumeController as _, Snapshot as _, AddReplica as _, AddClient as _,
    AddBroker as _};
use models::terms::Fault::{Kill as _, Power as _, PowerAll as _, Wipe as _, Pause as _, Stop as _, Reset as _, Cut as _,
    CutOneWay as _, Late as _, SlowDisk as _, DirFail as _, FullDisk as _, Expiry as _, Admin as _, Snapshot as _};
use models::terms::Header::{Data as _, Marker as _, Group as _, Transaction as _, Offsets as _};
use models::terms::Lane::{Control as _, Metadata as _, Alter as _, Fetch as _, Client as _, Session as _, Channel as _,
    Ask as _, Answer as _, Markers as _, Verification as _};
use models::terms::Local::{Start as _, Stop as _, End as _, EndReplica as _, Publish as _, Disk as _, Wipe as _,
    WipeReplica as _, CheckIsr as _, Session as _, Expired as _, Reconnected as _, LossNoticed as _, EndController as _,
    Told as _, AskAgain as _, Servers as _, Majority as _, StartMember as _, EndMember as _, WipeMember as _,
    Refused as _, Claimed as _, Snapshot as _, Follow as _, Unanswered as _, Abandoned as _, Lookup as _,
    StorageFailed as _};
use models::terms::Mark::{Freeze as _, Thaw as _, Silence as _, Unsilence as _, Close as _, Heal as _, Gone as _,
    Dead as _, Apart as _, Outdated as _, Heard as _, Applied as _, Unused as _, Ended as _, Leader as _,
    HeartbeatDue as _, Stopped as _, Produced as _};
use models::terms::Moment::{LastFetch as _, CaughtUp as _, Active as _};
use models::terms::Node::{Controller as _, Broker as _, Client as _, ZooKeeper as _, Voter as _, Server as _};
use models::terms::Silence::{Missed as _, Cut as _, Pause as _};
use models::terms::Timer::{Session as _, Balance as _, Retry as _, Heartbeat as _, Lag as _, FetchWait as _,
    FetchBackoff as _, Checkpoint as _, Slice as _, ProduceWait as _, Request as _, ClientRetry as _, Delivery as _,
    ReadReplica as _, IsrCheck as _, Propose as _, IsrNotice as _, Leave as _, Halt as _, Exit as _, LookAgain as _,
    Election as _, FetchTimeout as _, CheckQuorum as _, QuorumWait as _, Channel as _, Idle as _, Backoff as _,
    MetadataAge as _, FirstBalance as _, Flush as _, Coordinator as _, Lookup as _, Batch as _, Respond as _};
use models::terms::UncleanElection::{Refused as _, Allowed as _};
use models::terms::actions::{BatchTimer as _, CoordinatorTimer as _, Disk as _, End as _, Event as _, Local as _,
    Mark as _, Moment as _, Silence as _, Timer as _};
use models::terms::actions::BatchTimer::{Linger as _, Backoff as _, Request as _, Delivery as _, Blocked as _,
    Sticky as _};
use models::terms::actions::CoordinatorTimer::{InitialDelay as _, Session as _, Retention as _, Timeout as _,
    Markers as _, Rebalance as _, Expiry as _, Load as _};
use models::terms::actions::Disk::{Healthy as _, Stalled as _, Failed as _};
use models::terms::actions::End::{Kill as _, Power as _, Clean as _, Exit as _};
use models::terms::actions::Event::{Start as _, Stop as _, Kill as _, Power as _, PowerAll as _, Wipe as _, Pause as _,
    Resume as _, Stall as _, Unstall as _, FailDisk as _, FillDisk as _, Cut as _, CutOneWay as _, Heal as _,
    Reset as _, Late as _, Merge as _, KillServer as _, StartServer as _, KillZooKeeper as _, PowerZooKeeper as _,
    StartZooKeeper as _, StartController as _, KillController as _, PowerController as _, WipeController as _,
    StopController as _, PauseController as _, ResumeController as _, Snapshot as _, AddReplica as _, AddClient as _,
    AddBroker as _};
use models::terms::actions::Local::{Start as _, Stop as _, End as _, EndReplica as _, Publish as _, Disk as _,
    Wipe as _, WipeReplica as _, CheckIsr as _, Session as _, Expired as _, Reconnected as _, LossNoticed as _,
    EndController as _, Told as _, AskAgain as _, Servers as _, Majority as _, StartMember as _, EndMember as _,
    WipeMember as _, Refused as _, Claimed as _, Snapshot as _, Follow as _, Unanswered as _, Abandoned as _,
    Lookup as _, StorageFailed as _};
use models::terms::actions::Mark::{Freeze as _, Thaw as _, Silence as _, Unsilence as _, Close as _, Heal as _,
    Gone as _, Dead as _, Apart as _, Outdated as _, Heard as _, Applied as _, Unused as _, Ended as _, Leader as _,
    HeartbeatDue as _, Stopped as _, Produced as _};
use models::terms::actions::Moment::{LastFetch as _, CaughtUp as _, Active as _};
use models::terms::actions::Silence::{Missed as _, Cut as _, Pause as _};
use models::terms::actions::Timer::{Session as _, Balance as _, Retry as _, Heartbeat as _, Lag as _, FetchWait as _,
    FetchBackoff as _, Checkpoint as _, Slice as _, ProduceWait as _, Request as _, ClientRetry as _, Delivery as _,
    ReadReplica as _, IsrCheck as _, Propose as _, IsrNotice as _, Leave as _, Halt as _, Exit as _, LookAgain as _,
    Election as _, FetchTimeout as _, CheckQuorum as _, QuorumWait as _, Channel as _, Idle as _, Backoff as _,
    MetadataAge as _, FirstBalance as _, Flush as _, Coordinator as _, Lookup as _, Batch as _, Respond as _};
use models::terms::codes::{Code as _};
use models::terms::codes::Code::{OffsetOutOfRange as _, OffsetNotAvailable as _, NotLeaderOrFollower as _,
    LeaderNotAvailable as _, UnknownTopicOrPartition as _, InconsistentTopicId as _, RequestTimedOut as _,
    NotEnoughReplicas as _, NotEnoughReplicasAfterAppend as _, FencedLeaderEpoch as _, UnknownLeaderEpoch as _,
    StaleBrokerEpoch as _, InvalidRequest as _, InvalidUpdateVersion as _, IneligibleReplica as _,
    NewLeaderElected as _, NotController as _, StorageError as _, NetworkException as _, ElectionNotNeeded as _,
    PreferredLeaderNotAvailable as _, EligibleLeadersNotAvailable as _, InvalidReplicaAssignment as _,
    NoReassignmentInProgress as _, InvalidPartitions as _, DuplicateVoter as _, VoterNotFound as _,
    UnsupportedVersion as _, UnknownServerError as _, InvalidTopic as _, InvalidReplicationFactor as _,
    OutOfOrderSequence as _, InvalidProducerEpoch as _, UnknownProducerId as _, InvalidTxnState as _,
    ConcurrentTransactions as _, TransactionCoordinatorFenced as _};
use models::terms::faults::{Fault as _, Faults as _};
