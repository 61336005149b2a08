//! Imports each public path of `models`. Generated.

use models::terms::faults::Fault::{Kill as _, Power as _, PowerAll as _, Wipe as _, Pause as _, Stop as _, Reset as _,
    Cut as _, CutOneWay as _, Late as _, SlowDisk as _, DirFail as _, FullDisk as _, Expiry as _, Admin as _,
    Snapshot as _};
use models::terms::ids::{BrokerEpoch as _, BrokerId as _, Brokers as _, ClientId as _, ControllerEpoch as _,
    ControllerId as _, Directory as _, GroupIndex as _, LeaderEpoch as _, Listed as _, Node as _, Offset as _,
    Partition as _, PartitionEpoch as _, RecordId as _, ServerId as _, TopicId as _, TopicIndex as _,
    TransactionIndex as _};
use models::terms::ids::Node::{Controller as _, Broker as _, Client as _, ZooKeeper as _, Voter as _, Server as _};
use models::terms::lanes::{Lane as _};
use models::terms::lanes::Lane::{Control as _, Metadata as _, Alter as _, Fetch as _, Client as _, Session as _,
    Channel as _, Ask as _, Answer as _, Markers as _, Verification as _};
use models::terms::members::{Epoch as _, Lane as _, NodeId as _, NodeSet as _, Waiting as _};
use models::terms::members::Lane::{Ask as _, Answer as _};
use models::terms::members::Waiting::{Votes as _, PreVotes as _, Nothing as _};
use models::terms::records::{Batch as _, Header as _, PartitionResult as _, Records as _, Stamp as _};
use models::terms::records::Header::{Data as _, Marker as _, Group as _, Transaction as _, Offsets as _};
use models::terms::settings::{Acks as _, Choice as _, Control as _, Election as _, TopicSettings as _,
    UncleanElection as _};
use models::terms::settings::Acks::{None as _, Leader as _, All as _};
use models::terms::settings::Choice::{Clean as _, LastKnown as _, Unclean as _};
use models::terms::settings::Control::{Kraft as _, Quorum as _, ZooKeeper as _};
use models::terms::settings::Election::{Online as _, Preferred as _, Unclean as _};
use models::terms::settings::UncleanElection::{Refused as _, Allowed as _};
use models::world::{authority as _, authority_of as _, authority_slot as _, clock as _, latency as _, settle as _,
    start_state as _};
use models::world::clock::{Delay as _, advance as _, perform as _};
use models::world::settle::{ends_a_fault as _, goes_on as _, needs_nobody as _, next_harmless as _, settle as _,
    settled as _};
use models::world::start_state::{Preparation as _, earlier_record as _, prepare as _};
use models::zab::{Client as _, ClientSide as _, Command as _, Config as _, Context as _, Fact as _, Ledger as _,
    Log as _, Member as _, Rules as _, Side as _, Stages as _, Timer as _, Value as _, World as _, Zab as _,
    broadcast as _, client as _, config as _, connections as _, election as _, ledger as _, member as _, message as _,
    process as _, rules as _, service as _, session as _, settle as _, slots as _, step as _};
use models::zab::Command::{Write as _, Read as _, Go as _};
use models::zab::Fact::{Accepted as _, Established as _, Committed as _, Truncated as _, LostTail as _, Shown as _,
    Answered as _};
use models::zab::Timer::{Election as _, Flush as _};
use models::zab::Value::{Lent as _, Faults as _, Links as _, Member as _, Log as _, Client as _, Queue as _,
    Ledger as _};
use models::zab::broadcast::{on_ack as _, on_commit as _, on_flush as _, on_proposal as _, on_synced as _,
    on_write as _};
use models::zab::client::{Client as _, Place as _, on_closed as _, on_go as _, on_read as _, on_shown as _,
    on_write as _, on_written as _};
use models::zab::client::Place::{Nowhere as _, Asking as _, Served as _, Reading as _};
use models::zab::config::{Config as _};
use models::zab::connections::{Connection as _, Service as _};
use models::zab::connections::Connection::{Asked as _, Open as _};
use models::zab::election::{on_ack_epoch as _, on_bye as _, on_election as _, on_info as _, on_lead as _,
    on_new_epoch as _, on_sync as _, on_vote as _};
use models::zab::ledger::{Committed as _, Fact as _, Ledger as _};
use models::zab::ledger::Fact::{Accepted as _, Established as _, Committed as _, Truncated as _, LostTail as _,
    Shown as _, Answered as _};
use models::zab::member::{Content as _, Leading as _, Log as _, Member as _, Phase as _, Role as _, Stage as _,
    Tip as _, Txn as _, Zxid as _, last as _, txns as _};
use models::zab::member::Content::{Number as _, Order as _};
use models::zab::member::Phase::{Discovery as _, Synchronization as _, Logging as _, Broadcast as _};
use models::zab::member::Role::{Down as _, Looking as _, Following as _, Leading as _};
use models::zab::member::Stage::{Proposed as _, Accepted as _, Established as _};
use models::zab::message::{Content as _, Msg as _, Tip as _, Txn as _, Zxid as _, last as _, txns as _};
use models::zab::message::Content::{Number as _, Order as _};
use models::zab::message::Msg::{Vote as _, Lead as _, Info as _, NewEpoch as _, AckEpoch as _, Sync as _, Synced as _,
    Proposal as _, Ack as _, Commit as _, Bye as _, Connect as _, Read as _, Write as _, Request as _, Revalidate as _,
    Validated as _, Tree as _, Written as _, Closed as _, Moved as _};
use models::zab::process::{on_end as _, on_start as _, on_wipe as _};
use models::zab::rules::{Rules as _};
use models::zab::service::{Connection as _, Service as _, on_connect as _, on_forwarded as _, on_read as _,
    on_request as _, on_revalidate as _, on_validated as _};
use models::zab::service::Connection::{Asked as _, Open as _};
use models::zab::session::{Client as _, Place as _};
use models::zab::session::Place::{Nowhere as _, Asking as _, Served as _, Reading as _};
use models::zab::settle::{goes_on as _, settled as _};
use models::zab::slots::{ClientSide as _, Command as _, Context as _, Side as _, Stages as _, Timer as _, Value as _,
    World as _, Zab as _};
use models::zab::slots::Command::{Write as _, Read as _, Go as _};
use models::zab::slots::Timer::{Election as _, Flush as _};
use models::zab::slots::Value::{Lent as _, Faults as _, Links as _, Member as _, Log as _, Client as _, Queue as _,
    Ledger as _};
use models::zab::step::{at_server as _, step as _};
use models::zookeeper::{Changed as _, Order as _, Path as _, Request as _, Stored as _, Watch as _, Write as _,
    ZkResponse as _, Znode as _, ZooKeeper as _, ZooKeeperSide as _, ensemble as _, on_isr_notice as _,
    on_isr_write as _, on_majority_back as _, on_request as _, on_server as _, on_session_end as _};
use models::zookeeper::Order::{Request as _, Isr as _, End as _, Notice as _};
use models::zookeeper::Path::{Controller as _, ControllerEpoch as _, Broker as _, Topic as _, Config as _, State as _};
use models::zookeeper::Request::{Connect as _, Ping as _, Close as _, Elect as _, ReadBrokers as _, ReadIsrChanges as _,
    ReadState as _, Multi as _};
use models::zookeeper::Watch::{Controller as _, Brokers as _, IsrChanges as _};
use models::zookeeper::Write::{Topic as _, Assignment as _, Delete as _, NoTopic as _, Config as _, State as _};
use models::zookeeper::ZkResponse::{Connected as _, NodeExists as _, Expired as _, Elected as _, NotElected as _,
    Fired as _, Brokers as _, IsrChanges as _, State as _, Done as _, ControllerMoved as _, Config as _};
use models::zookeeper::Znode::{Controller as _, ControllerEpoch as _, Broker as _, Topic as _, Config as _, State as _};
use models::zookeeper::ensemble::{Agreed as _, ServerSide as _, SessionSide as _, ZkServer as _, ZkSession as _,
    server as _, session as _};
use models::zookeeper::ensemble::server::{ServerSide as _, ZkServer as _, on_end as _, on_lost as _, on_message as _,
    on_start as _, on_timer as _, on_touch as _};
use models::zookeeper::ensemble::session::{SessionSide as _, ZkSession as _, on_closed as _, on_loss_noticed as _,
    on_message as _, on_reply as _, on_request as _, on_retry as _};
