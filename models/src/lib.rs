//! Kafka's replication as pure handlers: brokers and their logs, controllers, producers and consumers.
//!
//! [`Kafka`] implements [`sim_core::Model`]. A [`config::Config`] defines brokers, partitions, clients, timeouts and
//! the fault budget.
//! [`rules::Features`] has one switch per protocol rule that has changed over time. Handlers do not depend on the
//! driver that runs them.
//!
//! Each layer imports only layers above it in this table. `cli/tests/import_circles.rs` checks it.
//!
//! | layer | content |
//! |---|---|
//! | [`coordinator`] | the coordinators of groups and transactions as models of their own |
//! | [`terms`] | ids, error codes, settings, and names of timers, events and marks |
//! | [`levels`] | releases, feature levels, and the decision whether a level may change |
//! | [`metadata`] | brokers, topics and partitions, and the records that change them |
//! | [`rules`], [`fact`] | switches and presets, events that handlers announce |
//! | [`message`] | messages of all protocols, one file each |
//! | [`consensus`] | the metadata quorum and the ZooKeeper ensemble as models of their own |
//! | [`config`] | the configuration of a run |
//! | [`decisions`] | elections, reassignment and placement as pure functions |
//! | [`state`] | values of the slots |
//! | [`library`] | the rules of client libraries |
//! | [`replication`], `broker`, `client`, `control` | handlers |
//! | [`hosting`], `application` | coordinators on the leaders of the internal topics, and their clients |
//! | `migration` | the way from ZooKeeper to KRaft, between the handlers of both control planes |
//! | `upgrade` | handlers of releases, feature levels and registrations |
//! | [`world`] | offers, dispatch, the settled start, and the implementation of [`sim_core::Model`] |

#![no_std]
extern crate alloc;

mod application;
mod broker;
mod client;
pub mod config;
pub mod consensus;
mod control;
pub mod coordinator;
pub mod decisions;
mod disks;
pub mod fact;
pub mod hosting;
mod kafka;
pub mod levels;
pub mod library;
pub mod message;
pub mod metadata;
mod migration;
pub mod replication;
pub mod rules;
pub mod state;
pub mod terms;
mod upgrade;
pub mod world;

pub use kafka::{Context, Kafka, Stage, World};
