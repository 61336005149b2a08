//! Judges the clients of a Kafka cluster. Each judge is a pure function of their history and of the final logs.
//!
//! | module | job |
//! |---|---|
//! | `history` | the actions of each client, as its brokers have seen them |
//! | [`evidence`] | the history, the final logs and groups, and the claims of the user |
//! | `judges` | one file for each family of mistakes |
//! | `matching` | relates the records that a program writes to those that it has read or confirmed |
//! | [`verdict`] | the findings, and the doubts that keep a run from passing |

pub mod evidence;
pub(crate) mod history;
mod judges;
mod matching;
pub mod verdict;

pub use judges::judge;
pub(crate) use judges::judge_trial;
