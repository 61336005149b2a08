//! Plans for changes that roll through all nodes: an upgrade, and the migration from ZooKeeper to KRaft.
//!
//! The readers `configured` and `pasted` collect [`Evidence`]. [`upgrade()`] and [`migration()`] turn it into a [`Procedure`].
//!
//! ```
//! use models::levels::Release;
//! use sim_advisor::plan::rollout::{Evidence, WayBack, upgrade};
//!
//! let mut evidence = Evidence::default();
//! let row = "Feature: metadata.version SupportedMinVersion: 3.0-IV1 SupportedMaxVersion: 3.8-IV0 FinalizedVersionLevel: 3.8-IV0";
//! evidence.add_output("features.txt", row).expect("the row is whole");
//! let plan = upgrade(&evidence, Some(Release::new(4, 1)));
//! assert_eq!((plan.steps[0].name, plan.way_back), ("restart-controllers", WayBack::Open));
//! ```

mod configured;
mod evidence;
mod health;
mod levels;
mod migration;
mod migration_checks;
mod pasted;
mod procedure;
mod protocol;
mod rollback;
mod stage;
mod upgrade;

#[cfg(test)]
mod tests;

pub use configured::parse_release;
pub use evidence::Evidence;
pub use levels::summary;
pub use migration::migration;
pub use procedure::{OperatorStep, Procedure, Unknown, WayBack};
pub use upgrade::upgrade;
