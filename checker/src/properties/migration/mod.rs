//! The properties of a migration from ZooKeeper to KRaft, one file each. Only a migrating cluster has instances of them.

pub mod epoch_once;
pub mod migration_ends;
pub mod one_ruler;
pub mod rollback_safe;
pub mod topics_kept;
pub mod tree_follows;
