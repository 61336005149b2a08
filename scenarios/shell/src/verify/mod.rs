//! Notes as tests: runs their commands, and compares each output with the one that the notes show.
//!
//! The expected output of a command is in the lines, the comments or the code block below it. It may leave out columns,
//! headers and warnings, and have `...` for any text. Captions, wrapped lines and carets below a cell are no differences.
//! The broker ids, the placement of replicas, and topics that no command creates are taken from the notes.
//!
//! The comparison allows for the things that vary between real runs:
//!
//! - Generated ids, hosts, times and proposed reassignments may differ, but an id must stand for the same thing
//!   throughout.
//! - Rows, the members of an ISR, and the records of different partitions may have any order.
//! - For records without a key only the sum of the offsets counts. A consumer may show records that a later producer
//!   writes.
//! - Of JVM logs, only the names of exceptions in errors count.
//!
//! The state of the quorum, lists of processes or files, and a table from which a topic was taken are not compared.
//!
//! | module | job |
//! |---|---|
//! | `placements` | finds the brokers and the replicas in the tables of notes |
//! | `guide` | gives the cluster these random results |
//! | `run` | runs the commands, and keeps the output of each |
//! | `forms` | decides whether the output of a command can be compared |
//! | `items` | parses an output into rows and sentences |
//! | `values` | compares two cells or words by their meaning |
//! | `compare` | pairs the items of two outputs |
//! | `judge` | finds the command to which an output of the notes belongs |
//! | `releases` | the same cluster under other releases |
//! | `report` | the result as text and as JSON |

mod compare;
mod forms;
mod guide;
mod items;
mod judge;
mod placements;
mod releases;
mod report;
mod run;
mod values;

use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Scenario;

use crate::notes::Notes;

pub use placements::shown_brokers;

pub use report::{Counts, Verdict, Verification};
pub use run::Setup;

/// Runs notes on the cluster of a scenario, and compares their outputs.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn verify(notes: &Notes, scenario: &Scenario, setup: Setup<'_>) -> Result<Verification, Refusal> {
    let run = run::run(&notes.commands, scenario, setup)?;
    let outputs = judge::outputs(&run);
    Ok(Verification::new(scenario, run, outputs))
}
