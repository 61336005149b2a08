//! Files of steps without gaps: each line is one step of Kafka's classes, or a condition that holds at that point.
//!
//! The sentences and their parser are those of `sim-steps`.
//!
//! | module | job |
//! |---|---|
//! | `meaning` | the actions that a line can mean |
//! | `conditions` | whether a state fits a condition, or a step an effect |
//! | `play` | takes the lines of a file |
//! | `followed` | judges a file with gaps, whose run in the model the classes have followed |
//! | `write` | the file for a finding, or for a run without faults |
//! | `model` | asks whether the model has the same violation |

mod conditions;
mod followed;
mod meaning;
mod model;
mod play;
mod write;

pub use followed::{judge, settle_under_faults};
pub use meaning::{actions, check};
pub use model::{InModel, ask_model};
pub use play::{Played, play, scenario_of, setup_of};
pub use write::{Repeated, Written, repeat, without_faults, write};
