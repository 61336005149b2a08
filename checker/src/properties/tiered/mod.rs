//! The properties of tiered storage, one file each.

pub mod epochs_complete;
pub mod remote_cleaned;
pub mod replica_rebuilds;
pub mod retention_kept;
pub mod tiered_readable;
pub mod unclean_bounded;
mod view;
