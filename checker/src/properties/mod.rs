//! The properties of the cluster world, one file each, and the table that lists them.
//!
//! State properties are checked when one of their slots changes. Step properties are checked on each fact, before the
//! ledger records it. Liveness properties are checked once, on the quiescent world at the end of a run. Properties of clients
//! concern consumer groups and transactions. They have a check for plays, and most have one for worlds with coordinators in their slots.
//! A state property about whole logs reads only what a step has changed (`changes.rs`).
//! To add a property, write its file, its row in [`PROPERTIES`], and a test in which it fails.
//!
//! # Formulas
//!
//! `sim list properties NAME` states a property for one partition in first-order logic. `□` means "always", `⇝` means
//! "leads to", and a prime marks the value after a step.
//!
//! | Symbol | Meaning |
//! |---|---|
//! | `C.leader`, `C.isr`, `C.elr`, `C.replicas`, `C.le` | the controller's state, where `le` is the leader epoch |
//! | `log(b)`, `hw(b)`, `leo(b)`, `v(b)` | broker `b`'s log, high watermark, log end offset and metadata |
//! | `up(b)`, `Live(b)` | `b` is running; `b` acts as the leader according to its own metadata |
//! | `counted(b)` | the replicas that `b` counted for its high watermark |
//! | `(o, r, e)` | record `r` at offset `o`, written in leader epoch `e` |
//! | `Committed`, `Acked`, `Read`, `Delivered` | the records ever committed, acknowledged with `acks=all`, or given to a consumer |
//! | `lossy`, `lost_by(r)`, `copies(r)` | the brokers whose disks lost data; those that lost `r`; the copies promised for `r` |
//! | `crashed` | the brokers with a promised copy that had an unclean shutdown, and are not back in sync |
//! | `unclean`, `Declared` | the number of unclean elections; the records that were deleted, or whose loss has an excuse |
//! | `Damaged`, `damaged_by(r)`, `damaged` | the committed records whose only excuse is silent damage; the brokers whose disks have damaged `r`; those with any such fault |
//! | `minIsr`, `trueHW`, `shown_end` | the effective `min.insync.replicas`; the end of all that was ever committed; the end shown to consumers |

mod acks_respect_min_isr;
pub mod applies;
mod certain_timeouts;
pub(crate) mod changes;
pub(crate) mod client_ledger;
mod complete_replica_leads;
mod controller_agreement;
mod controller_fenced;
mod disks;
mod end_offset_monotone;
mod ensemble_agreement;
pub mod exactly_once;
mod excused_losses;
pub mod group_owns_once;
mod harm;
pub(crate) mod isr_active;
pub mod isr_complete;
mod isr_recovers;
mod lag_adds_up;
mod leader_complete;
mod leader_in_isr;
mod leader_returns;
mod log_agreement;
mod metadata_agreement;
mod metadata_complete;
mod migration;
mod need;
pub mod no_acked_loss;
pub mod no_committed_loss;
mod no_cut_below_hw;
mod no_duplicate;
pub mod no_duplicate_idempotent;
mod no_needless_reset;
mod no_promised_loss;
mod no_read_loss;
mod no_sent_loss;
mod no_sequence_gap;
pub mod no_silent_skip;
mod nothing_skipped;
pub mod offsets_kept;
mod one_controller_per_epoch;
mod one_leader_per_epoch;
mod one_view;
pub mod order_per_key;
mod partition_recovers;
pub mod quorum_superset;
mod reads_below_hw;
pub mod reads_catch_up;
mod reads_stable;
mod reassignment_completes;
mod reassignment_keeps_copies;
pub mod rebalance_ends;
pub mod shared;
mod shutdown_ends;
mod table;
pub mod tiered;
pub mod transaction_ends;
mod upgrade;
mod workloads;
mod write_answered;
mod writes_end_with_leadership;

use models::Kafka;
use sim_core::{Registered, StepProperty};

use disks::{damage_stays_local, gap_stays_local, intact_records_readable, log_start_stays_local};
use disks::{offsets_rise, start_keeps_batches, writes_resume};
use harm::Harm::*;
use migration::{epoch_once, migration_ends, one_ruler, rollback_safe, topics_kept, tree_follows};
use need::Need::*;
use table::{checks, clients, ends, incremental, states, steps};
use tiered::{epochs_complete, remote_cleaned, replica_rebuilds, retention_kept, tiered_readable, unclean_bounded};
use upgrade::{level_is_quiet, levels_supported, minimum_kept, upgrade_ends, voter_stays_removed};

pub use harm::{Harm, Kept};
pub use table::{About, Checked, Entry, Hosted, Liveness, Losses};

const NO_LEADER: &str = "leave a partition without a leader";
const OUT_OF_SYNC: &str = "keep a replica out of the ISR";
const UNREADABLE: &str = "keep a consumer from reading a record";

/// All properties, in the order in which they are listed and checked.
///
/// A row has the kind of the property (`states` or `incremental`, `steps`, `ends` for liveness, or `clients`), its description and check, the
/// requirements of [`applies`], and the harm of a violation. `only_if_named` marks a property that Kafka does not guarantee to all
/// clients. A scenario checks those of idempotence by default if its producers have the guarantee.
#[rustfmt::skip]
pub const PROPERTIES: &[Entry] = &[
    incremental::<no_committed_loss::NoCommittedLoss>(no_committed_loss::ABOUT, &[AcksAll], Lost).losses(Losses::OfLeader)
        .keeps(Kept::Acknowledged),
    incremental::<leader_complete::LeaderComplete>(leader_complete::ABOUT, &[Writes], BrokenInvariant)
        .losses(Losses::OfLeader).keeps(Kept::Committed).promise("no committed record is lost"),
    incremental::<isr_complete::IsrComplete>(isr_complete::ABOUT, &[Writes], BrokenInvariant).losses(Losses::OfElectable),
    incremental::<log_agreement::LogAgreement>(log_agreement::ABOUT, &[Writes, Followers], BrokenInvariant),
    steps(quorum_superset::ABOUT, quorum_superset::check, &[Writes], BrokenInvariant),
    steps(no_cut_below_hw::ABOUT, no_cut_below_hw::check, &[Writes, Followers], BrokenInvariant),
    incremental::<reads_stable::ReadsStable>(reads_stable::ABOUT, &[Writes, Consumer], ReadThenGone).keeps(Kept::Read),
    steps(reads_below_hw::ABOUT, reads_below_hw::check, &[Reads], BrokenInvariant),
    incremental::<end_offset_monotone::EndOffsetMonotone>(end_offset_monotone::ABOUT, &[Writes], BrokenInvariant)
        .and_steps(end_offset_monotone::check),
    steps(no_silent_skip::ABOUT, no_silent_skip::check, &[Writes, Consumer], SkippedOffset),
    steps(no_needless_reset::ABOUT, no_needless_reset::check, &[Writes, Consumer], BrokenInvariant),
    steps(leader_in_isr::ABOUT, leader_in_isr::check, &[], BrokenInvariant),
    states::<isr_active::IsrActive>(isr_active::ABOUT, &[Kraft], BrokenInvariant),
    steps(one_leader_per_epoch::ABOUT, one_leader_per_epoch::check, &[], BrokenInvariant),
    steps(writes_end_with_leadership::ABOUT, writes_end_with_leadership::check, &[Kraft, Writes], BrokenInvariant),
    steps(controller_fenced::ABOUT, controller_fenced::check, &[ZooKeeper], BrokenInvariant),
    incremental::<one_controller_per_epoch::OneControllerPerEpoch>(
        one_controller_per_epoch::ABOUT, &[Quorum], BrokenInvariant),
    incremental::<metadata_agreement::MetadataAgreement>(metadata_agreement::ABOUT, &[Quorum], BrokenInvariant),
    incremental::<metadata_complete::MetadataComplete>(metadata_complete::ABOUT, &[Quorum], BrokenInvariant),
    incremental::<controller_agreement::ControllerAgreement>(controller_agreement::ABOUT, &[Quorum], BrokenInvariant),
    incremental::<ensemble_agreement::EnsembleAgreement>(ensemble_agreement::ABOUT, &[Servers], BrokenInvariant),
    steps(acks_respect_min_isr::ABOUT, acks_respect_min_isr::check, &[AcksAll], BrokenInvariant),
    steps(reassignment_keeps_copies::ABOUT, reassignment_keeps_copies::check, &[Kraft, Reassignment], BrokenInvariant),
    ends(leader_returns::ABOUT, leader_returns::check, &[], Stuck).outage(NO_LEADER),
    ends(write_answered::ABOUT, write_answered::check, &[Answers], Stuck).outage("leave a write without a response"),
    ends(reads_catch_up::ABOUT, reads_catch_up::check, &[Writes, Consumer, NoClock], Stuck).outage(UNREADABLE),
    ends(isr_recovers::ABOUT, isr_recovers::check, &[Followers], Stuck).outage("keep the ISR from recovering"),
    ends(reassignment_completes::ABOUT, reassignment_completes::check, &[Reassignment], Stuck)
        .outage("keep a reassignment from completing"),
    ends(shutdown_ends::ABOUT, shutdown_ends::check, &[Shutdown], Stuck).outage("keep a broker from shutting down"),
    ends(partition_recovers::ABOUT, partition_recovers::check, &[], Stuck).outage(NO_LEADER),
    incremental::<no_duplicate_idempotent::NoDuplicateIdempotent>(no_duplicate_idempotent::ABOUT, &[Idempotent], Duplicated)
        .only_if_named().promise("no record is stored twice"),
    incremental::<order_per_key::OrderPerKey>(order_per_key::ABOUT, &[Order], Reordered).only_if_named()
        .promise("a producer's records keep their order"),
    incremental::<no_acked_loss::NoAckedLoss>(no_acked_loss::ABOUT, &[Answers], Lost).only_if_named()
        .keeps(Kept::Acknowledged),
    ends(complete_replica_leads::ABOUT, complete_replica_leads::check, &[], Stuck).only_if_named().outage(NO_LEADER),
    steps(one_view::ABOUT, one_view::check, &[Reads], BrokenInvariant).only_if_named(),
    clients(offsets_kept::ABOUT, offsets_kept::check, &[Groups, Coordinators], BrokenInvariant)
        .and_hosted::<offsets_kept::OffsetsKept>(),
    clients(nothing_skipped::ABOUT, nothing_skipped::check, &[Groups, Coordinators], SkippedOffset)
        .and_hosted::<nothing_skipped::NothingSkipped>(),
    clients(lag_adds_up::ABOUT, lag_adds_up::check, &[Groups, Clock], BrokenInvariant),
    clients(rebalance_ends::ABOUT, rebalance_ends::check, &[Groups, Coordinators], Stuck)
        .and_hosted_end(rebalance_ends::check_world).outage("keep a rebalance from ending"),
    clients(group_owns_once::ABOUT, group_owns_once::check, &[Groups, Coordinators], BrokenInvariant)
        .and_hosted::<group_owns_once::GroupOwnsOnce>().only_if_named(),
    clients(exactly_once::ABOUT, exactly_once::check, &[Transactions, Coordinators], BrokenTransaction)
        .and_hosted::<exactly_once::WholeTransactions>(),
    clients(transaction_ends::ABOUT, transaction_ends::check, &[Transactions, Coordinators], Stuck)
        .and_hosted_end(transaction_ends::check_world).outage("leave a transaction open"),
    states::<no_sequence_gap::NoSequenceGap>(no_sequence_gap::ABOUT, &[Numbering], BrokenInvariant).only_if_named(),
    states::<tiered_readable::TieredReadable>(tiered_readable::ABOUT, &[Tiers], Lost)
        .and_end(tiered_readable::check_end).outage(UNREADABLE),
    states::<retention_kept::RetentionKept>(retention_kept::ABOUT, &[Tiers], Lost),
    states::<epochs_complete::EpochsComplete>(epochs_complete::ABOUT, &[Tiers, Followers], BrokenInvariant),
    states::<unclean_bounded::UncleanBounded>(unclean_bounded::ABOUT, &[Tiers, Followers], BrokenInvariant),
    ends(replica_rebuilds::ABOUT, replica_rebuilds::check, &[Tiers, Followers], Stuck).outage(OUT_OF_SYNC),
    ends(remote_cleaned::ABOUT, remote_cleaned::check, &[Tiers, NoClock], Stuck),
    states::<rollback_safe::RollbackSafe>(rollback_safe::ABOUT, &[Migration, Writes], BrokenInvariant),
    states::<epoch_once::EpochOnce>(epoch_once::ABOUT, &[Migration], BrokenInvariant),
    states::<topics_kept::TopicsKept>(topics_kept::ABOUT, &[Migration, Writes], Lost).and_steps(topics_kept::check),
    states::<one_ruler::OneRuler>(one_ruler::ABOUT, &[Migration], BrokenInvariant).and_steps(one_ruler::check),
    ends(tree_follows::ABOUT, tree_follows::check, &[Migration], Stuck),
    ends(migration_ends::ABOUT, migration_ends::check, &[Migration], Stuck),
    states::<levels_supported::LevelsSupported>(levels_supported::ABOUT, &[Upgrade], BrokenInvariant),
    steps(level_is_quiet::ABOUT, level_is_quiet::check, &[Upgrade], BrokenInvariant),
    steps(minimum_kept::ABOUT, minimum_kept::check, &[Upgrade], BrokenInvariant),
    ends(upgrade_ends::ABOUT, upgrade_ends::check, &[Upgrade], Stuck).only_if_named(),
    steps(voter_stays_removed::ABOUT, voter_stays_removed::check, &[AutoJoin], BrokenInvariant),
    states::<damage_stays_local::DamageStaysLocal>(
        damage_stays_local::ABOUT, &[SilentDamage, Writes, Followers], BrokenInvariant)
        .losses(Losses::OfElectable),
    states::<log_start_stays_local::LogStartStaysLocal>(
        log_start_stays_local::ABOUT, &[SilentDamage, Writes, Followers], BrokenInvariant)
        .losses(Losses::OfElectable),
    states::<gap_stays_local::GapStaysLocal>(
        gap_stays_local::ABOUT, &[SilentDamage, Writes, Followers], BrokenInvariant)
        .losses(Losses::OfElectable),
    ends(intact_records_readable::ABOUT, intact_records_readable::check, &[SilentDamage, Writes, Followers], Stuck)
        .outage(UNREADABLE),
    ends(writes_resume::ABOUT, writes_resume::check, &[SilentDamage, Writes, Followers], Stuck),
    steps(start_keeps_batches::ABOUT, start_keeps_batches::check, &[FullDisk, Writes], BrokenInvariant),
    steps(offsets_rise::ABOUT, offsets_rise::check, &[Writes, Followers], BrokenInvariant).only_if_named(),
    incremental::<no_promised_loss::NoPromisedLoss>(no_promised_loss::ABOUT, &[Answers], Lost).losses(Losses::OfLeader)
        .only_if_named().keeps(Kept::Acknowledged),
    incremental::<no_read_loss::NoReadLoss>(no_read_loss::ABOUT, &[Writes, Reader], ReadThenGone).only_if_named()
        .and_clients(no_read_loss::check_groups).keeps(Kept::Read).promise("no record vanishes after it was read"),
    incremental::<no_duplicate::NoDuplicate>(no_duplicate::ABOUT, &[NotIdempotent], Duplicated).only_if_named()
        .promise("no record is stored twice"),
    ends(no_sent_loss::ABOUT, no_sent_loss::check, &[AcksNone, NoClock], Lost).only_if_named().keeps(Kept::Sent),
];

/// The descriptions of all properties.
pub const ALL: &[About] = &table::descriptions::<{ PROPERTIES.len() }>(PROPERTIES);

/// State properties that are checked by default.
///
/// These three lists leave out tiered storage, upgrades, the migration and faults of files. A scenario adds their properties from [`PROPERTIES`].
pub const REGISTERED: &[Registered<Kafka>] = checks!(ByDefault, states: Registered<Kafka>);

/// Step properties that are checked by default. `end-offset-monotone` is a state property too.
pub const STEP: &[StepProperty<Kafka>] = checks!(ByDefault, steps: StepProperty<Kafka>);

/// Liveness properties that are checked by default.
pub const LIVENESS: &[Liveness] = checks!(ByDefault, end: Liveness);

/// Returns the row of the property with this name.
pub fn find(name: &str) -> Option<&'static Entry> {
    PROPERTIES.iter().find(|entry| entry.about.name == name)
}

/// Returns the description of the property with this name.
pub fn about(name: &str) -> Option<&'static About> {
    find(name).map(|entry| &entry.about)
}

impl Harm {
    /// Returns what a violation of a property means for a user. The checks of Kafka's own classes have no row.
    pub fn of(property: &str) -> Self {
        find(property).map_or(Self::BrokenInvariant, |entry| entry.harm)
    }
}
