//! The properties of a migration from ZooKeeper to KRaft, one file each. Only a migrating cluster has instances of them.

pub(crate) mod epoch_once;
pub(crate) mod migration_ends;
pub(crate) mod one_ruler;
pub(crate) mod rollback_safe;
pub(crate) mod topics_kept;
pub(crate) mod tree_follows;
