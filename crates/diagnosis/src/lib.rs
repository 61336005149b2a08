//! Judges violations: whether one is a known defect, which rule causes it, and what a changed rule cures or breaks.
//!
//! | module | job |
//! |---|---|
//! | [`known`] | the known defects and accepted risks with their signatures, from `known.ron` |
//! | [`case`], [`mark`], [`skips`], [`small`] | a violation with its scenario, the events of its trace, and the scenario that has only these |
//! | [`search`] | a bounded search that goes on past known defects |
//! | [`gaps`] | what a search without a violation has not exercised |
//! | [`triage`] | the seeds of `sim explore`, which go on past them, too |
//! | [`cause`] | the rules that cause a violation |
//! | [`sweep`] | all small combinations of commands and faults, under two sets of rules |

pub mod case;
pub mod cause;
pub mod gaps;
pub mod known;
pub mod mark;
pub mod migration_marks;
pub mod search;
pub mod skips;
pub mod small;
pub mod sweep;
pub mod triage;
