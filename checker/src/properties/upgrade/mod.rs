//! The properties of upgrades, and of the membership of a KRaft cluster.

pub(crate) mod level_is_quiet;
pub(crate) mod levels_supported;
pub(crate) mod minimum_kept;
pub(crate) mod upgrade_ends;
pub(crate) mod voter_stays_removed;
