//! Properties, sampling, shrinking and explanation of Kafka's clusters.
//!
//! | module | job |
//! |---|---|
//! | [`sample`] | random runs of clusters, quorums and any system, with one file per sampling strategy |
//! | [`exact`] | the default search of a cluster: symbolic, with breadth-first searches beside it |
//! | [`reduction`] | steps of a cluster that a search takes at once |
//! | [`spec`] | small models of single mechanisms |
//! | [`cluster`] | the cluster world as a searchable system |
//! | [`clients`] | consumer groups and transactions, for the properties of clients |
//! | [`properties`] | properties of a cluster, one file each |
//! | [`quorum`] | the two models of a quorum: their properties, searches, and the rules that they need |
//! | [`watch`], [`witness`] | the properties to check after each step; conditions that a run should reach |
//! | [`quiescence`] | runs a world without new faults until it is quiescent |
//! | [`settling`] | detects that a cluster with a clock has settled |
//! | [`shrink`] | smaller traces with the same violation |
//! | [`steps`] | the changes of a step to processes, replicas and logs, as values |
//! | [`narrate`] | a trace in words, step by step |
//! | [`history`] | anomalies in what clients saw |
//! | [`causality`] | causes of each step, and of the loss of a record |
//! | [`losses`], `copies` | all acknowledged records that are gone, with the reason and the fate of each copy |
//! | [`damage`], `spread` | what faults of files have done to a log, and how that reaches the other replicas |
//!
//! The exhaustive search is the crate `sim-search`. This crate re-exports what the manual uses: [`System`], [`Search`] and [`engine`].

pub mod causality;
pub mod clients;
pub mod cluster;
mod copies;
pub mod damage;
pub mod exact;
pub mod history;
pub mod losses;
pub mod narrate;
pub mod properties;
pub mod quiescence;
pub mod quorum;
pub mod reduction;
pub mod sample;
pub mod settling;
pub mod shrink;
pub mod spec;
mod spread;
pub mod steps;
pub mod watch;
pub mod witness;

pub use sample::cluster as explore;
pub use sim_search::{Findings, Report, Search, Steps, System, Verdict, engine};
