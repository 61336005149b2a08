//! Lessons. A lab is a folder with scenarios, a file of steps in English and Korean, and the expected tables.
//!
//! Learners see the output of the model. [`check`] runs a lab and compares every table with the expected one, and every
//! answer with the table that contains it.

mod check;
mod grading;
mod language;
mod options;
mod own;
mod schema;
mod shelf;
mod views;

pub use check::{LabReport, check};
pub use grading::{Grade, grade, items_as_shown};
pub use language::Language;
pub use own::begin;
pub use schema::{Choosable, Claim, Found, Lab, Level, Playing, Question, See, Step, Words};
pub use shelf::{ALL, OnShelf, find};
pub use sim_tools::tools::pasted::named_cells::{Cell, CellDifference, Style, cells, differences};
pub use views::{Plays, Unplayable};
