//! Properties, sampling and shrinking of Kafka's clusters.
//!
//! | module | job |
//! |---|---|
//! | [`sample`] | one random run of any system, with one file per sampling strategy |
//! | [`explore`] | many random runs of a cluster on several threads, with the results in the order of the seeds |
//! | [`exact`] | the default search of a cluster: symbolic, with breadth-first searches beside it |
//! | [`reduction`] | steps of a cluster that a search takes at once |
//! | [`cluster`] | the cluster world as a searchable system |
//! | [`clients`] | consumer groups and transactions, for the properties of clients |
//! | [`properties`] | properties of a cluster, one file each |
//! | [`watch`], [`witness`] | the properties to check after each step; conditions that a run should reach |
//! | [`quiescence`] | runs a world without new faults until it is quiescent |
//! | [`settling`] | detects that a cluster with a clock has settled |
//! | [`shrink`] | smaller traces with the same violation |
//! | [`losses`], `copies` | all acknowledged records that are gone, with the reason and the fate of each copy |
//! | [`damage`], `spread` | what faults of files have done to a log, and how that reaches the other replicas |
//!
//! The exhaustive search is the crate `sim-search`. This crate re-exports what the manual uses: [`System`], [`Search`] and [`engine`].

pub mod clients;
pub mod cluster;
mod copies;
pub mod damage;
pub mod exact;
pub mod explore;
pub mod losses;
pub mod properties;
pub mod quiescence;
pub mod reduction;
pub mod sample;
pub mod settling;
pub mod shrink;
mod spread;
pub mod watch;
pub mod witness;

pub use sim_search::search::{Search, Verdict};
pub use sim_search::{Findings, Steps, System, engine};
