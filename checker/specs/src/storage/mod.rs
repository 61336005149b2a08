//! Small models of the files of one log, each with the guards that it needs. `sim spec` searches them.

pub mod cleaner;
pub mod recovery;
pub mod timestamps;
