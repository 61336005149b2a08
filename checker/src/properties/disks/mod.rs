//! The properties of files and log directories. `docs/disks.md` has the rules that they name.
//!
//! Kafka promises nothing about a record that a disk has damaged without an error, so the general properties exempt it
//! ([`Excuse::SilentDamage`](models::state::ledger::Excuse::SilentDamage)). Those in `spread`, `readable` and `writes_resume` take
//! over. A violation of one of them is a limit of Kafka, and no defect.

pub mod offsets_rise;
pub mod readable;
pub mod spread;
pub mod start_keeps_batches;
pub mod writes_resume;
