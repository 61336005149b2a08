//! Scenario files and traces, recordings of real clusters, Kafka's tool output, and the clusters that they describe.
//!
//! | module | job |
//! |---|---|
//! | `arbitrary` | proptest strategies for scenarios (feature `proptest`) |
//! | [`audit`] | finds the fewest faults that stop a partition or lose its records |
//! | [`bugs`] | the catalogue of real bugs: cards, budgets, trials |
//! | [`builtin`] | scenarios that are embedded in the program |
//! | [`cluster`] | a simulated cluster under virtual time, with its operators and clients |
//! | [`cause`] | finds by experiment the rules that cause a violation |
//! | [`command`] | one value for a typed line, a line of a recording, an event of a script, and a fault of a plan |
//! | [`compare`] | one experiment under several rules |
//! | [`scenario`] | the scenario file: schema, loader, validation |
//! | [`encoding`] | decodes text files |
//! | [`expect`] | compares a verdict with the expectation of a scenario |
//! | [`groups`] | consumer groups: assignors, the rebalance protocol, and lag |
//! | [`ids`] | nodes, partitions, offsets and epochs |
//! | [`input`] | texts that people write, and their problems |
//! | [`import`] | makes a scenario from the files of a real cluster |
//! | [`lab`] | lessons: scenarios, steps in two languages, expected tables |
//! | [`losses`] | acknowledged records that are gone, in words |
//! | [`plan`] | plans for the operator of a cluster, such as the order of restarts |
//! | [`play`] | plays the script of a scenario on a [`cluster`] |
//! | [`recording`] | parses transcripts of real clusters |
//! | [`conform`] | repeats a transcript on a [`cluster`], and compares the results cell by cell |
//! | [`shell`] | runs notes and scripts with the syntax of Bash, command by command |
//! | [`testing`] | seeds and traces as ordinary tests: `sim_test!`, `replay_all!` |
//! | [`tools`] | output of Kafka's command-line tools |
//! | [`trace`] | the trace file: writing, reading, replay |
//! | [`whence`] | finds the events that lead from one table to another |
//! | [`whole_file`] | writes files that are always complete |

extern crate alloc;

#[cfg(any(test, feature = "proptest"))]
pub mod arbitrary;
pub mod audit;
pub mod bugs;
pub mod builtin;
pub mod cause;
pub mod cluster;
pub mod command;
pub mod compare;
pub mod conform;
pub mod encoding;
pub mod expect;
pub mod groups;
pub mod ids;
pub mod import;
pub mod input;
pub mod lab;
pub mod losses;
pub mod plan;
pub mod play;
pub mod recording;
pub mod scenario;
pub mod shell;
pub mod testing;
pub mod tools;
pub mod trace;
pub mod whence;
pub mod whole_file;

pub use cluster::{build, view};
/// Another path of [`models::replication::segments`].
#[doc(no_inline)]
pub use models::replication::segments;
pub use play as player;
