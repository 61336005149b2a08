//! The process of `sim`: its streams, its threads and its memory.
//!
//! | module | job |
//! |---|---|
//! | [`output`], [`progress`] | write answers, hints and progress |
//! | [`crash`] | the report of a panic |
//! | [`interrupt`] | Ctrl-C |
//! | [`jobs`], [`memory`] | the threads and the memory that a command may use |
//! | [`program_name`] | the name by which the program was called, for the commands that it suggests |

pub mod crash;
pub mod interrupt;
pub mod jobs;
pub mod memory;
pub mod output;
pub mod program_name;
pub mod progress;
