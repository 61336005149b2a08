//! Switches of coordinators, and of the leaders' checks of producers. All brokers of a cluster have the same ones.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::release_table::release_named;
use super::switch_table;
use super::values::{Switch, switch_values};

switch_values! {
    /// The committed offsets that expire while their group has members (KIP-211).
    pub enum OffsetExpiry {
        /// Each offset expires after the retention time, counted from its commit (up to 2.0).
        SinceCommit = "since-commit",
        /// During the first rebalance of a group that was empty, no topic counts as subscribed (2.4 to 2.8.1, KAFKA-13636).
        InRebalance = "in-rebalance",
        /// An offset that was loaded from an entry of version 1 has expired already (2.1, KAFKA-8069).
        Loaded = "loaded",
        /// Only offsets of topics that no member subscribes to expire.
        Unused = "unused",
    }
}

switch_values! {
    /// The first sequence number that a leader accepts from a producer without a batch in its log.
    pub enum UnknownProducer {
        /// Only 0. Other numbers get `UNKNOWN_PRODUCER_ID`, also after the producer's records were deleted (up to 2.4).
        Refused = "refused",
        /// Any number (2.5, KIP-360).
        Accepted = "accepted",
        /// Only 0 in a log that never had a record, and any number otherwise (KAFKA-15591).
        UnlessEmpty = "unless-empty",
    }
}

switch_values! {
    /// The producer epoch that a leader requires of a marker, if each transaction has its own epoch.
    pub enum MarkerEpoch {
        /// At least the epoch in its log (4.0 and 4.1).
        AtLeast = "at-least",
        /// A greater epoch than the one in its log (KIP-1228 before KAFKA-19999).
        Greater = "greater",
        /// A greater epoch, or the same one if no transaction is open (4.2).
        GreaterOrRetry = "greater-or-retry",
    }
}

switch_values! {
    /// The timeout that removes a member which sends heartbeats, but no `SyncGroup`.
    pub enum SyncTimeout {
        /// Its session, because heartbeats do not extend it before the assignment (up to 2.6.0).
        Session = "session",
        /// There is no such timeout (2.6.1 to 2.8.0).
        Missing = "missing",
        /// The rebalance timeout (KAFKA-12890).
        Rebalance = "rebalance",
    }
}

switch_values! {
    /// The action in which a new leader of an internal topic loads its coordinator.
    pub enum Loading {
        /// The action that makes it the leader. A search has fewer states.
        AtOnce = "at-once",
        /// A later action, as in Kafka. It refuses requests until then.
        Later = "later",
        /// The action in which its high watermark reaches the end of its log. No release waits for this.
        Replicated = "replicated",
    }
}

switch_values! {
    /// The end of an idempotent batch that gets an error after a delivery timeout which its Java producer has not noticed.
    pub enum MissedDeadline {
        /// It fails like a refused batch, so the later batches get new sequence numbers at once (KAFKA-14397).
        Renumbers = "renumbers",
        /// It fails like an expired batch, so the later batches keep their numbers. No release does this.
        Expires = "expires",
        /// The producer notices each timeout at once, as in the traces of sim 0.3.0.
        Never = "never",
    }
}

switch_table! {
    /// The rules of groups, transactions and numbered batches.
    pub struct Rules {
        /// A commit of offsets needs the id and the generation of a current member.
        commit_fencing: Switch, "0.9";
        /// The response to a commit of offsets waits for the high watermark.
        commit_replicated: Switch, "offsets.commit.required.acks";
        /// A new coordinator loads its log up to the log end offset, not only up to its high watermark.
        load_whole_log: Switch, "CoordinatorLoaderImpl";
        /// With the consumer protocol, a partition goes to its new owner only after the old one has revoked it.
        revoke_first: Switch, "KIP-848";
        /// When committed offsets expire while their group has members.
        offset_expiry: OffsetExpiry, "KIP-211, KAFKA-13636";
        /// A leader recognizes the last five batches of a producer, not only the last one.
        five_batches: Switch, "KAFKA-5494";
        /// How a leader checks the first sequence number of a producer without a batch in its log.
        unknown_producer: UnknownProducer, "KIP-360, KAFKA-15591";
        /// The abort of a transaction after its timeout raises the producer epoch.
        timeout_fences: Switch, "KAFKA-6119";
        /// A leader refuses a marker if its log has one of a later coordinator.
        coordinator_epoch: Switch, "KIP-98";
        /// Before the first record of a transaction, a leader asks the coordinator whether the transaction has its partition.
        txn_verification: Switch, "KIP-890";
        /// The end of each transaction raises the producer epoch, and leaders add their partitions (`transaction.version=2`).
        txn_epoch_bump: Switch, "KIP-890";
        /// How a leader checks the producer epoch of a marker, if each transaction has its own epoch.
        marker_epoch: MarkerEpoch, "KIP-1228, KAFKA-19999";
        /// When a new coordinator loads its log.
        coordinator_load: Loading, "CoordinatorLoaderImpl";
        /// A new group coordinator creates its groups after the last read of its log, not after the first one.
        load_all_buffers: Switch, "KAFKA-5600";
        /// A group coordinator that stays leader in a new epoch keeps its groups, with the requests that wait.
        reload_keeps_groups: Switch, "KAFKA-2841";
        /// The session of a new member starts when its first `JoinGroup` is complete.
        new_member_session: Switch, "KAFKA-9752";
        /// How a coordinator removes a member that sends heartbeats, but no `SyncGroup`.
        sync_timeout: SyncTimeout, "KAFKA-12890";
        /// The response to an old version of `JoinGroup` leaves the instance ids of static members out.
        instance_ignorable: Switch, "KAFKA-14422";
        /// A commit of offsets in a transaction has the id and the generation of its member.
        txn_offset_fencing: Switch, "KIP-447";
        /// A member that commits in transactions gets no offset while an open transaction has another one.
        stable_offsets: Switch, "KIP-447";
        /// An empty group stays while an open transaction has offsets for it.
        pending_keeps_group: Switch, "KAFKA-19163";
        /// A leader reads its high watermark only once when it computes the last stable offset.
        stable_offset_once: Switch, "KAFKA-9807";
        /// A coordinator sends a marker again after `KAFKA_STORAGE_ERROR`.
        marker_storage_retry: Switch, "KAFKA-9749";
        /// The response to a marker of an earlier coordinator epoch leaves the markers of the current one alone.
        markers_by_epoch: Switch, "KAFKA-16352";
        /// A transactional id accepts requests again after the append for its expiry has failed.
        failed_expiry_ends: Switch, "KAFKA-7519";
        /// Attempts to fence a producer use up no epochs while their appends fail.
        failed_fence_keeps_epoch: Switch, "KAFKA-9666";
        /// A coordinator that fences a producer raises its epoch once, also if each transaction has its own epoch.
        fence_bumps_once: Switch, "KAFKA-19367";
        /// A producer numbers its batches again in the order of their sequence numbers, not in that of a heap.
        renumber_in_order: Switch, "KAFKA-8483";
        /// A producer distinguishes its batches in flight by epoch and sequence number, not by the sequence number alone.
        inflight_by_epoch: Switch, "KAFKA-13794";
        /// A transaction coordinator that becomes a follower drops its state without a read from ZooKeeper.
        unload_without_zk: Switch, "KAFKA-9307";
        /// A coordinator that becomes a follower drops its state, and refuses the requests that wait for its appends.
        coordinator_unloads: Switch, "CoordinatorRuntime";
        /// A transaction coordinator responds and sends markers only when its entry is below the high watermark.
        txn_replicated: Switch, "KIP-98";
        /// A leader refuses a batch whose sequence number is neither the next nor a recent one.
        sequence_order: Switch, "KIP-98";
        /// A consumer with `read_committed` gets records up to the last stable offset, not up to the high watermark.
        last_stable_offset: Switch, "KIP-98";
        /// A static member that gets a new id between `JoinGroup` and the assignment starts another rebalance.
        static_rebalance: Switch, "KAFKA-9801";
        /// The cooperative assignor respects the partitions of a member that has missed a generation.
        older_claims: Switch, "KAFKA-14639";
        /// A follower accepts any first sequence number of a producer without a batch in its log.
        follower_any_sequence: Switch, "KAFKA-6003";
        /// With KRaft, a transaction coordinator that restarts within its session loads its log before it is registered.
        early_coordinator: Switch, "BrokerServer";
        /// How an idempotent batch ends that gets an error after its delivery timeout, while it is in flight behind a younger one.
        missed_deadline: MissedDeadline, "KAFKA-14397";
    }
}

impl Rules {
    /// The rules of the newest release.
    pub const NEWEST: Self = Self {
        commit_fencing: Switch::On,
        commit_replicated: Switch::On,
        load_whole_log: Switch::On,
        revoke_first: Switch::On,
        offset_expiry: OffsetExpiry::Unused,
        five_batches: Switch::On,
        unknown_producer: UnknownProducer::Accepted,
        timeout_fences: Switch::On,
        coordinator_epoch: Switch::On,
        txn_verification: Switch::On,
        txn_epoch_bump: Switch::On,
        marker_epoch: MarkerEpoch::GreaterOrRetry,
        coordinator_load: Loading::AtOnce,
        load_all_buffers: Switch::On,
        reload_keeps_groups: Switch::On,
        new_member_session: Switch::On,
        sync_timeout: SyncTimeout::Rebalance,
        instance_ignorable: Switch::On,
        txn_offset_fencing: Switch::On,
        stable_offsets: Switch::On,
        pending_keeps_group: Switch::On,
        stable_offset_once: Switch::On,
        marker_storage_retry: Switch::On,
        markers_by_epoch: Switch::On,
        failed_expiry_ends: Switch::On,
        failed_fence_keeps_epoch: Switch::On,
        fence_bumps_once: Switch::On,
        renumber_in_order: Switch::On,
        inflight_by_epoch: Switch::On,
        unload_without_zk: Switch::On,
        coordinator_unloads: Switch::On,
        txn_replicated: Switch::On,
        sequence_order: Switch::On,
        last_stable_offset: Switch::On,
        static_rebalance: Switch::On,
        older_claims: Switch::On,
        follower_any_sequence: Switch::On,
        early_coordinator: Switch::On,
        missed_deadline: MissedDeadline::Renumbers,
    };

    /// Returns the rules of the release that a preset names, or those of 3.9 if it names none.
    pub fn of_preset(name: &str) -> Self {
        let release = release_named(name).map_or((3, 9), |(_, version)| version);
        let since = |first| if release >= first { Switch::On } else { Switch::Off };
        Self {
            offset_expiry: match release {
                (0 | 1, _) | (2, 0) => OffsetExpiry::SinceCommit,
                (2, 4..=7) => OffsetExpiry::InRebalance,
                _ => OffsetExpiry::Unused,
            },
            unknown_producer: if release >= (2, 5) {
                UnknownProducer::Accepted
            } else {
                UnknownProducer::Refused
            },
            txn_verification: since((3, 6)),
            txn_epoch_bump: since((4, 0)),
            marker_epoch: if release >= (4, 2) {
                MarkerEpoch::GreaterOrRetry
            } else {
                MarkerEpoch::AtLeast
            },
            sync_timeout: if release >= (2, 8) {
                SyncTimeout::Rebalance
            } else {
                SyncTimeout::Session
            },
            instance_ignorable: since((3, 3)),
            txn_offset_fencing: since((2, 5)),
            stable_offsets: since((2, 5)),
            stable_offset_once: since((2, 5)),
            marker_storage_retry: since((2, 5)),
            markers_by_epoch: since((3, 8)),
            failed_expiry_ends: since((2, 0)),
            failed_fence_keeps_epoch: since((2, 6)),
            renumber_in_order: since((2, 3)),
            inflight_by_epoch: if release >= (2, 5) {
                since((3, 0))
            } else {
                // These producers take a new id after an expiry, and drop the set of their batches.
                Switch::On
            },
            missed_deadline: if release >= (2, 5) {
                MissedDeadline::Renumbers
            } else {
                // These producers never renumber a batch in flight (KIP-360).
                MissedDeadline::Expires
            },
            unload_without_zk: if release >= (1, 1) {
                since((2, 4))
            } else {
                // The ZooKeeper client of these releases repeats a read in the next session.
                Switch::On
            },
            static_rebalance: since((2, 5)),
            older_claims: if release >= (2, 8) {
                since((3, 4))
            } else {
                // The assignor of these releases reads no generations.
                Switch::On
            },
            ..Self::NEWEST
        }
    }

    /// Returns true if this table has a switch of this name.
    pub fn has(switch: &str) -> bool {
        Self::TABLE.iter().any(|(name, ..)| *name == switch)
    }
}
