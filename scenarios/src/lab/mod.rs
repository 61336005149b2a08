//! Labs, the exercises of the lessons. A lab is a folder with scenarios, a file of steps in English and Korean, and the expected tables.
//!
//! Learners see the output of the model. [`check`] runs a lab and compares every table with the expected one, and every
//! answer with the table that contains it.

mod check;
mod commands;
mod embedded;
mod folder;
mod grading;
mod language;
mod options;
mod schema;
mod shell;
mod transcript;
mod views;

pub use check::{LabReport, check};
pub use commands::Passage;
pub use embedded::{ALL, LabFiles, find};
pub use folder::begin;
pub use grading::{Grade, grade, items_as_shown};
pub use language::Language;
pub use schema::{Choosable, Claim, Found, Lab, Level, Playing, Question, See, Step, Words};
pub use views::{LabError, Plays};
