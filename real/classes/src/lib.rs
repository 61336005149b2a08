//! Runs of Kafka's own classes: what they can do next, which of that happens, and whether it violates a property.
//!
//! The classes run in a JVM, whose sources are in `real/harness/`. It makes no choice and checks nothing. It executes one order at a
//! time, and reports what has changed. No handler of the model takes part, so a run can show what the model lacks.
//!
//! | module | job |
//! |---|---|
//! | [`harness`] | the connection to the JVM |
//! | `order`, [`event`] | the lines that go to it, and those that come back |
//! | [`setup`] | the cluster of a scenario, and what this mode refuses |
//! | [`untrusted`] | the versions and settings that a file may give to a JVM |
//! | [`version`] | the release to which a build is compared |
//! | [`cluster`], `changes` | the state that the events describe |
//! | `disks` | the faults of files and log directories |
//! | `clients` | the producers and consumers, which are ours |
//! | [`action`], `offers` | the steps of a run, and those that are possible in a state |
//! | `judge` | shows that state to the properties of `checker` |
//! | [`run`], `history`, `settle` | one run, what it has done, and its end without faults |
//! | [`search`] | chooses the steps of many runs, and has the corpus with which they begin |
//! | [`finding`] | shrinks a violation, recognises a known bug, and asks a release for the same violation |
//! | `exceptions` | the exceptions that are no finding |
//! | [`observed`] | the states of a run after each of its steps |
//! | [`sentence`], [`narrate`] | the line for a step in a file, and the step with its effects in words |
//! | [`stream`] | shows these states to the recorder of `sim-explain`, and adds the messages |
//! | [`steps`] | writes and plays files of steps without gaps, and asks the model for the same violation |
//! | [`follow`] | plays a run of the model on the classes, and compares both after each step |

pub mod action;
mod changes;
mod clients;
pub mod cluster;
mod disks;
mod error;
pub mod event;
mod exceptions;
pub mod finding;
pub mod follow;
pub mod harness;
mod history;
mod judge;
pub mod narrate;
pub mod observed;
mod offers;
mod order;
pub mod run;
pub mod search;
pub mod sentence;
mod settle;
pub mod setup;
pub mod steps;
pub mod stream;
#[cfg(test)]
mod tests;
pub mod untrusted;
pub mod version;

pub use error::{Error, FailedRun, Failure, FailureKind};
