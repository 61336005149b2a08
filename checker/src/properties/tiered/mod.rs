//! The properties of tiered storage, one file each.

pub(crate) mod epochs_complete;
pub(crate) mod remote_cleaned;
pub(crate) mod replica_rebuilds;
pub(crate) mod retention_kept;
pub mod tiered_readable;
pub mod unclean_bounded;
mod view;
