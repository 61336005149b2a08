//! The properties of upgrades, and of the membership of a KRaft cluster.

pub mod level_is_quiet;
pub mod levels_supported;
pub mod minimum_kept;
pub mod upgrade_ends;
pub mod voter_stays_removed;
