//! Small models of the files of one log, each with the guards that it needs. `sim spec` searches them, and `checker::spec` re-exports them.

pub mod cleaner;
pub mod directories;
pub mod recovery;
pub mod timestamps;
