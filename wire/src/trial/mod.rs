//! Runs a user's program against a simulated cluster, plays aimed faults, and judges the program: `sim test`.
//!
//! | module | job |
//! |---|---|
//! | `faults` | the named faults, and the message that each one waits for |
//! | `run` | plays them one after the other, with a repair and a recovery after each |
//! | `program` | starts, pauses and kills the program, and reads its confirmations |
//! | `feeder` | writes the input of a program that only reads it |
//! | `outcome` | the result, and its form as JUnit XML |

mod faults;
mod feeder;
mod outcome;
mod program;
mod run;

pub use faults::Fault;
pub use feeder::Input;
pub use outcome::{Outcome, Played};
pub use program::{Confirmations, VARIABLES};
pub use run::{Trial, run};
