//! Kafka's command-line tools: their flags, their output, and pasted tables.
//!
//! | module | job |
//! |---|---|
//! | [`command`] | one value for a typed line, a line of a recording, an event of a script, and a fault of a plan |
//! | [`coverage`] | the one table of settings, flags and files: modelled, harmless, or able to change an answer |
//! | [`deployment`] | the containers, names, ports and files of a cluster |
//! | [`tools`] | prints the output of each tool, and reads pasted output |
//! | [`groups`] | consumer groups: their settings, pasted tables, and lag |
//! | [`ids`] | nodes, partitions, offsets and epochs |

extern crate alloc;

pub mod command;
pub mod coverage;
pub mod deployment;
pub mod groups;
pub mod ids;
pub mod tools;
