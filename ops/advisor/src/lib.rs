//! Answers questions about a user's cluster.
//!
//! | module | job |
//! |---|---|
//! | [`import`] | makes a scenario from the files of a real cluster |
//! | [`audit`] | finds the fewest faults that stop a partition or lose its records |
//! | [`survival`] | says what each usual failure and operation does to writes and to records |
//! | [`racks`] | spreads the nodes of a scenario over racks |
//! | [`plan`] | plans for the operator of a cluster, such as the order of restarts |
//! | [`infer`] | finds the events that lead from one table to another |
//! | [`rules`] | the rules that audits and plans take from a cluster, and the parts that they leave out |

pub mod audit;
pub mod import;
pub mod infer;
mod lines;
pub mod plan;
pub mod racks;
pub mod rules;
pub mod survival;
mod table;
