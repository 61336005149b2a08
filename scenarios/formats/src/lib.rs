//! Stored files, and the world that they describe.
//!
//! | module | job |
//! |---|---|
//! | [`scenario`] | the scenario file: schema, loader, validation |
//! | [`build`] | builds the configuration and the first state of a scenario |
//! | [`workload`] | changes the producers and the replication factor of a scenario |
//! | [`expect`] | compares a verdict with the expectation of a scenario |
//! | [`trace`] | the trace file: writing, reading, replay |
//! | [`recording`] | parses transcripts of real clusters |
//! | [`preset`] | finds the preset for the release and the settings of a real cluster |
//! | [`fixes`] | the later fixes that a release gets from its preset |
//! | [`internal_topics`] | Kafka's internal topics, and the clients of the model that write to them |
//! | [`names`] | converts between the numbers of the model and the names in files |

mod action_text;
pub mod build;
pub mod expect;
pub mod fixes;
pub mod internal_topics;
pub mod names;
pub mod preset;
pub mod recording;
pub mod scenario;
pub mod trace;
pub mod workload;
