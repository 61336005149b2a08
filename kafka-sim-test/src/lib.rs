//! Property-based tests over scripts of writes, faults and operator commands, for a simulated Kafka cluster.
//!
//! ```
//! use kafka_sim_test::prelude::*;
//!
//! proptest!(ProptestConfig::with_cases(4), |(script in survivable_scripts(1))| {
//!     Model::newest().check(&script, |outcome| outcome.lost.is_empty())?;
//! });
//! ```
//!
//! By default the cluster has three brokers, and one partition of the topic [`TOPIC`] with three replicas and `min.insync.replicas=2`.
//! Each script ends by repairing the cluster. A failure prints its script as a plain test, and a `sim` command that shows the loss.
//! The prelude includes that of proptest, so a test needs no other dependency.
//!
//! | module | job |
//! |---|---|
//! | `model`, `live` | the two drivers: [`Model`] under virtual time, and `Live` with a real client (feature `live`, on by default) |
//! | `setup` | the cluster, as the user has described it |
//! | `consumer` | reads the partition of a live cluster |
//! | `outcome` | the input of a property, the cause of a loss, and the report of a failure |
//! | `player` | turns a script into commands for a driver, and repairs the cluster |
//! | `trace` | the trace of a failure |
//! | `strategy`, `survivable` | generate scripts: with any faults, and with a limit of crashed brokers |
//! | `shrinking`, `script` | shrinks the scripts of `survivable`; the types of a script |

#[cfg(feature = "live")]
mod consumer;
#[cfg(feature = "live")]
mod live;
mod model;
mod outcome;
mod player;
mod script;
mod setup;
mod shrinking;
mod strategy;
mod survivable;
mod trace;

#[cfg(feature = "live")]
pub use live::Live;
pub use model::Model;
pub use outcome::{Cause, Outcome};
pub use script::{Action, Change, Moment, Operation, Role, Script, TOPIC};
pub use strategy::{actions, lossy_actions, lossy_scripts, scripts, scripts_of};
pub use survivable::survivable_scripts;

/// The items of this crate, and the prelude of proptest.
pub mod prelude {
    pub use models::terms::Acks;
    pub use proptest::prelude::*;
    pub use proptest::test_runner::RngSeed;

    #[cfg(feature = "live")]
    pub use crate::Live;
    pub use crate::{
        Action, Cause, Change, Model, Moment, Operation, Outcome, Role, Script, TOPIC, actions, lossy_actions,
        lossy_scripts, scripts, scripts_of, survivable_scripts,
    };
}
