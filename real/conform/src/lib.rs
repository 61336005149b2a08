//! Repeats a recording on a simulated cluster, and compares the results cell by cell.
//!
//! 1. [`Recording::parse`](sim_formats::recording::Recording::parse) reads the file, [`Preset::of`](sim_formats::preset::Preset::of) returns its preset.
//! 2. [`Hints::of`] takes the random choices from it. [`SimulatedCluster`] makes the same ones. The cluster gets
//!    only these choices, and the steps with their times.
//! 3. [`conform`] performs the steps and returns the [`FileReport`]; a [`Report`] prints them all.

mod align;
mod bad_number;
mod cells;
mod changes;
mod disk_rows;
mod free_changes;
mod hints;
mod history;
mod joining;
mod output_rows;
mod plain;
mod recorded;
mod report;
mod request;
mod run;
mod simulated;
mod state_rows;
mod tally;

pub use cells::{Kind, Kinds};
pub use hints::{Hints, ToolOutcome};
pub use report::{Difference, FileReport, Loss, NotCompared, NotUnderstood, Report};
pub use run::{cells, conform, not_modelled};
pub use simulated::{Blueprint, RecordingGuide, SimulatedCluster};
