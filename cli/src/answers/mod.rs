//! The parts of an answer that several commands print or save.

pub mod harmed;
pub mod known;
pub mod outcomes;
pub mod search_report;
