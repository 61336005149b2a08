//! Finds the single brokers that may fail, and the fewest faults that stop a partition or lose its records.
//!
//! Partitions in the same condition survive the same faults, so each condition is tried once. Each trial begins in the state
//! of the table. The cluster settles after each fault, and in the end all brokers return.
//!
//! For a partition without a leader, the faults are aimed at the stopped brokers that have all its records.
//!
//! | module | job |
//! |---|---|
//! | `changes` | compares changes of a topic, with the defects of Kafka that they can trigger |
//! | `condition` | groups the partitions of a table |
//! | `faults` | lists the faults to try |
//! | `fewest` | the search for the fewest faults |
//! | `implied` | the topics that the settings of a cluster imply |
//! | `oversized` | reads the layout of a scenario that exceeds the limits of a simulation |
//! | `questions` | the questions about a partition, and their answers |
//! | `release` | the rules of a release that decide what a condition means |
//! | `search` | answers the questions about one partition |
//! | `shrink` | removes the steps of a run that its effect does not need |
//! | `single` | decides which single broker or rack may fail |
//! | `summary` | says so in short sentences |
//! | `site` | simulates the failure of a node or site with all voters |
//! | `tiered` | the risks of topics with tiered storage |
//! | `trial` | simulates faults |
//! | `voters` | the controllers or ZooKeeper servers, and their racks |
//! | `warnings` | problems that the table shows by itself |

mod changes;
pub(crate) mod condition;
pub(crate) mod faults;
mod fewest;
mod implied;
mod oversized;
mod questions;
mod release;
mod search;
mod shrink;
mod single;
pub(crate) mod site;
mod summary;
mod tiered;
pub(crate) mod trial;
mod voters;
mod warnings;

#[cfg(test)]
mod tests;

use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Scenario;

use search::Search;
use trial::Trial;

pub use changes::{Change, Effects};
pub use condition::{Condition, ElectableReplicas, Group};
pub use faults::{ALL_ORDERS_MAX, Fault, FaultKind};
pub use implied::{Implied, NEW_TOPIC, implied};
pub use oversized::{OversizedScenario, is_large, large};
pub use questions::{Answer, Limits, Question, Weakness};
pub use release::Release;
pub use single::{ControlPlane, Failure, FailureDomain, Impact, SingleFailures, single_failures};
pub use voters::{Voter, Voters};
pub use warnings::warnings;

/// Returns the answers to these questions for a partition with this name, such as `orders-0`.
///
/// # Errors
/// If the cluster cannot be simulated.
pub fn answers(
    base: &Scenario,
    (partition, condition): (&str, &Condition),
    limits: &Limits,
    questions: &[Question],
) -> Result<Vec<Answer>, Refusal> {
    let trial = Trial {
        base,
        release: Release::of(base)?,
        condition,
        partition,
    };
    let search = Search::new(trial, limits);
    questions.iter().map(|question| search.answer(*question)).collect()
}
