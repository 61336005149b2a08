//! The properties of files and log directories. `docs/disks.md` has the rules that they name.
//!
//! Kafka promises nothing about a record that a disk has damaged without an error, so the general properties exempt it
//! ([`Excuse::SilentDamage`](models::state::ledger::Excuse::SilentDamage)). The three that share `spread`, and two about liveness,
//! take over. A violation of one of them is a limit of Kafka, and no defect.

pub(crate) mod damage_stays_local;
pub(crate) mod gap_stays_local;
pub(crate) mod intact_records_readable;
pub(crate) mod log_start_stays_local;
pub(crate) mod offsets_rise;
mod spread;
pub(crate) mod start_keeps_batches;
pub(crate) mod writes_resume;
