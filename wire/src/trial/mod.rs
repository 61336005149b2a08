//! Runs a user's program against a simulated cluster, plays aimed faults, and judges the program: `sim test`.
//!
//! | module | job |
//! |---|---|
//! | `settings`, `faults` | the input of a trial, and the named faults |
//! | `run` | plays the faults one after the other, with a recovery after each |
//! | `rehearsal` | waits for the first traffic, and ends a test that cannot work |
//! | `strikes`, `instances` | the faults of brokers and of one process; those with a second process |
//! | `runner`, `activity` | lets time pass while it feeds and supervises the program; what each process has done |
//! | `program`, `process` | the instances of the program; a process that ends with `sim` |
//! | `listing` | reads the lines of `--confirmed` and `--processed` |
//! | `feeder`, `pace`, `producer` | writes the input, as fast as the program takes it; the user's own producer |
//! | `outcome`, `unchecked`, `junit` | the result, what it does not cover, and its form as JUnit XML |

mod activity;
mod faults;
mod feeder;
mod instances;
mod junit;
mod listing;
mod outcome;
mod pace;
mod process;
mod producer;
mod program;
mod rehearsal;
mod run;
mod runner;
mod settings;
mod strikes;
mod unchecked;

pub use faults::Fault;
pub use junit::{is_junit, junit};
pub use outcome::{Outcome, Played, Unchecked};
pub use run::run;
pub use settings::{Input, ListSource, Trial, Values, create_topic, finding_kind, listeners};
