//! The numbered steps of a bug report, as a file that becomes a trace, and a trace that becomes such a file.
//!
//! Each line is a sentence of a closed vocabulary, which stands for a pattern over the values of `sim-stream`. A search finds a run in
//! which the lines happen in their order, and inserts steps without faults between them. `docs/steps.md` is the manual.
//! The tests are in `scenarios/tests/steps/` and `cli/tests/steps.rs`.
//!
//! | module | job |
//! |---|---|
//! | `file` | reads a file into [`Steps`] |
//! | `header` | the cluster that its first lines describe |
//! | `line`, `nearest` | turn a line into clauses, or find the sentences that are most like it |
//! | `grammar` | words, templates, and the phrases for nodes, records and messages |
//! | [`vocabulary`] | the tables of sentences |
//! | [`pattern`], `timers`, `disks` | the meaning of a sentence, the names of timers, and the budgets of disk faults |
//! | `events`, `conditions` | whether a step or a state fits a pattern |
//! | `search` | finds the run |
//! | `play` | [`Played`]: the run as a trace, or the line that is impossible, and whether that was expected |
//! | `harm` | whether a file is meant to show a harm |
//! | `summary` | that outcome in words |
//! | `describe` | the sentence for a step |
//! | [`export`] | reduces a trace to a few lines |

mod conditions;
mod describe;
pub mod disks;
mod events;
pub mod export;
mod file;
mod grammar;
mod harm;
mod header;
mod line;
mod nearest;
pub mod pattern;
mod play;
mod search;
mod summary;
mod timers;
pub mod vocabulary;

pub use file::{ENDING, EXACT_LINES_MAX, Line, Scenarios, Steps};
pub use grammar::record_number;
pub use play::{Certainty, Mark, Obstacle, Played, STEPS_MAX, Verdict};
