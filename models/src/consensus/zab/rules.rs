//! Protocol rules of a ZooKeeper ensemble as switches. Zab has no KIPs, so each names its place in the protocol or a ticket.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::rules::{Switch, switch_table};

switch_table! {
    /// Protocol rules of an ensemble.
    pub struct Rules {
        /// A server follows only candidates with a greater vote: newer epoch, then greater zxid, then greater id.
        election_by_zxid: Switch, "FastLeaderElection";
        /// A leader steps down if a follower that accepts its epoch has a newer history.
        history_checked: Switch, "Leader.waitForEpochAck";
        /// The accepted epoch is flushed before it is acknowledged.
        accepted_epoch_durable: Switch, "Zab 3.3";
        /// Followers receive the leader's history before its proposals.
        sync_before_broadcast: Switch, "Zab 3.4";
        /// Followers flush the leader's history before they write the new current epoch.
        epoch_after_history: Switch, "ZOOKEEPER-4643";
        /// Transactions are flushed before they are acknowledged.
        log_before_ack: Switch, "Zab 3.5";
        /// Transactions are committed only after a quorum has acknowledged them.
        quorum_of_acks: Switch, "Zab 3.5";
        /// A server rejects clients that have seen a newer zxid than its own.
        seen_zxid_checked: Switch, "ZooKeeperServer.processConnectRequest";
        /// The leader accepts a client's writes only from the server that the client connected to last.
        session_owner_checked: Switch, "ZOOKEEPER-417";
    }
}

impl Rules {
    /// All rules on.
    pub const ALL_ON: Rules = Rules {
        election_by_zxid: Switch::On,
        history_checked: Switch::On,
        accepted_epoch_durable: Switch::On,
        sync_before_broadcast: Switch::On,
        epoch_after_history: Switch::On,
        log_before_ack: Switch::On,
        quorum_of_acks: Switch::On,
        seen_zxid_checked: Switch::On,
        session_owner_checked: Switch::On,
    };

    /// Rules of the ZooKeeper versions that Kafka shipped, from 3.3.4 (Kafka 0.8.1) to 3.8.4 (Kafka 3.9). ZOOKEEPER-4643 is fixed in
    /// 3.8.5.
    ///
    /// Differs from Kafka: ZooKeeper servers behave like 3.8.4 under every release, although older ones lose more data
    /// (ZOOKEEPER-2845, -3104, -3911 and -4646). Before Kafka 3.0, a search with `protocol: Zab` and a power loss is
    /// inconclusive.
    pub const SHIPPED: Rules = Rules {
        epoch_after_history: Switch::Off,
        ..Rules::ALL_ON
    };
}
