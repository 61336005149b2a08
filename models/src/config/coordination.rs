//! The groups, transactional ids and numbering producers of a world without a clock.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

use crate::coordinator::group::member::Strategy;
use crate::coordinator::{TxnResult, group, txn};
use crate::rules::coordination::{OffsetExpiry, Rules};
use crate::terms::ids::{ClientId, GroupIndex, Partition, TransactionIndex};

/// The part of a configuration that needs coordinators, or the state of producers in leaders.
#[derive(Clone, Debug)]
pub struct Coordination {
    /// The switches.
    pub rules: Rules,
    /// The consumer groups, by index.
    pub groups: Vec<Coordinated>,
    /// The transactional ids, by index.
    pub transactions: Vec<Coordinated>,
    /// The consumers that are members of a group. They subscribe to the topic of their partition.
    pub members: BTreeMap<ClientId, MemberConfig>,
    /// The producers that number their batches.
    pub producers: BTreeMap<ClientId, NumberingConfig>,
    /// The epoch of the first producer of a transactional id, if earlier producers have used the lower ones.
    pub first_epochs: BTreeMap<TransactionIndex, i16>,
    /// Whether an idle transactional id may reach `transactional.id.expiration.ms`.
    pub ids_expire: bool,
}

/// A `group.id` or a `transactional.id`.
#[derive(Clone, Debug)]
pub struct Coordinated {
    /// The id.
    pub name: String,
    /// Its partition of the internal topic. The leader of that partition is its coordinator.
    pub home: Partition,
}

/// A member of a group.
#[derive(Clone, Debug)]
pub struct MemberConfig {
    pub group: GroupIndex,
    /// Its protocol and assignors.
    pub strategy: Strategy,
    /// `group.instance.id`
    pub instance: Option<String>,
    /// The version of its `JoinGroup`, if it is an old one.
    pub join_version: Option<i16>,
    /// `isolation.level=read_committed`
    pub reads_committed: bool,
    /// The way in which it may stop.
    pub stops: Option<Stop>,
    /// For a transactional producer that is a member, too: a partition of the topic that it reads.
    pub source: Option<Partition>,
}

/// The way in which a member stops without leaving its group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// Its process ends at any time.
    Exit,
    /// It sends only heartbeats after a `JoinGroup`.
    Hang,
}

impl MemberConfig {
    /// Returns a dynamic member that reads all records and never stops.
    pub fn new(group: GroupIndex, strategy: Strategy) -> Self {
        Self {
            group,
            strategy,
            instance: None,
            join_version: None,
            reads_committed: false,
            stops: None,
            source: None,
        }
    }
}

/// An idempotent or transactional producer.
#[derive(Clone, Debug)]
pub struct NumberingConfig {
    /// The partitions that get its records, in turn.
    pub partitions: Vec<Partition>,
    /// `max.in.flight.requests.per.connection`
    pub in_flight: u8,
    /// Its transactions, if it has a `transactional.id`.
    pub transactions: Option<Workload>,
}

/// The transactions of a producer.
#[derive(Clone, Debug)]
pub struct Workload {
    /// Its `transactional.id`.
    pub id: TransactionIndex,
    /// The number of records in each transaction.
    pub records: u32,
    /// The end that the producer requests for each transaction.
    pub ends: Vec<TxnResult>,
}

impl Coordination {
    /// Returns a configuration with these rules and without clients.
    pub fn new(rules: Rules) -> Self {
        Self {
            rules,
            groups: Vec::new(),
            transactions: Vec::new(),
            members: BTreeMap::new(),
            producers: BTreeMap::new(),
            first_epochs: BTreeMap::new(),
            ids_expire: false,
        }
    }

    /// Returns the group with this index.
    pub fn group(&self, group: GroupIndex) -> &Coordinated {
        &self.groups[usize::from(group.0)]
    }

    /// Returns the transactional id with this index.
    pub fn transaction(&self, id: TransactionIndex) -> &Coordinated {
        &self.transactions[usize::from(id.0)]
    }

    /// Returns the groups that this partition stores.
    pub fn groups_in(&self, home: Partition) -> impl Iterator<Item = GroupIndex> + '_ {
        stored_in(&self.groups, home).map(GroupIndex)
    }

    /// Returns the transactional ids that this partition stores.
    pub fn transactions_in(&self, home: Partition) -> impl Iterator<Item = TransactionIndex> + '_ {
        stored_in(&self.transactions, home).map(TransactionIndex)
    }

    /// Returns true if the leader of this partition is a coordinator.
    pub fn is_home(&self, partition: Partition) -> bool {
        self.groups
            .iter()
            .chain(&self.transactions)
            .any(|own| own.home == partition)
    }

    /// Returns true if a client is a member that commits its offsets in transactions.
    pub fn is_processor(&self, client: ClientId) -> bool {
        self.members.contains_key(&client) && self.producers.contains_key(&client)
    }

    /// Returns true if a client is a member with `isolation.level=read_committed`.
    pub(crate) fn reads_committed(&self, client: ClientId) -> bool {
        self.members.get(&client).is_some_and(|own| own.reads_committed)
    }

    /// Returns the partition whose leader coordinates the group of a member.
    pub(crate) fn home_of(&self, member: ClientId) -> Partition {
        self.group(self.members[&member].group).home
    }

    /// Returns true if a transactional producer writes records or offsets to this partition.
    pub fn has_transactions(&self, partition: Partition) -> bool {
        self.producers.iter().any(|(client, own)| {
            let has_offsets = self.is_processor(*client) && self.home_of(*client) == partition;
            own.transactions.is_some() && own.partitions.contains(&partition) || has_offsets
        })
    }

    /// Returns the settings of the group coordinators.
    pub fn of_groups(&self) -> group::Config {
        group::Config {
            expiry: match self.rules.offset_expiry {
                OffsetExpiry::SinceCommit => group::Expiry::All,
                OffsetExpiry::InRebalance => group::Expiry::UnusedOrUnknown,
                OffsetExpiry::Loaded => group::Expiry::UnusedOrLoaded,
                OffsetExpiry::Unused => group::Expiry::Unused,
            },
            safeguards: group::Safeguards {
                fencing: self.rules.commit_fencing.is_on(),
                revocation: self.rules.revoke_first.is_on(),
                replicated_commits: self.rules.commit_replicated.is_on(),
                new_member_session: self.rules.new_member_session.is_on(),
                pending_keeps_group: self.rules.pending_keeps_group.is_on(),
                static_rebalance: self.rules.static_rebalance.is_on(),
            },
            release: group::Release::SEARCHED,
            assignment_interval: sim_core::Span::ZERO,
            ..group::Config::default()
        }
    }

    /// Returns the settings of the transaction coordinators.
    pub fn of_transactions(&self) -> txn::Config {
        let bumps_twice = self.version() == txn::Version::Two && !self.rules.fence_bumps_once.is_on();
        txn::Config {
            fence_epochs: i16::from(self.rules.timeout_fences.is_on()) + i16::from(bumps_twice),
            safeguards: txn::Safeguards {
                storage_error_retried: self.rules.marker_storage_retry.is_on(),
                failed_expiry_ends: self.rules.failed_expiry_ends.is_on(),
                failed_fence_keeps_epoch: self.rules.failed_fence_keeps_epoch.is_on(),
            },
            ..txn::Config::default()
        }
    }

    /// Returns the version of the protocol of transactions.
    pub fn version(&self) -> txn::Version {
        if self.rules.txn_epoch_bump.is_on() {
            txn::Version::Two
        } else {
            txn::Version::One
        }
    }
}

fn stored_in(all: &[Coordinated], home: Partition) -> impl Iterator<Item = u8> + '_ {
    (0..)
        .zip(all)
        .filter(move |(_, own)| own.home == home)
        .map(|(at, _)| at)
}
