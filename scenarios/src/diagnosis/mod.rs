//! Judges violations: whether one is a known defect, which rule causes it, and what a changed rule cures or breaks.
//!
//! | module | job |
//! |---|---|
//! | [`answer`] | what can happen to the records and why, and its wording |
//! | [`survey`] | the short searches that find these outcomes |
//! | [`catalogue`] | the stored traces of the known bugs |
//! | [`known`] | the known bugs and accepted risks with their releases, fixes and signatures |
//! | [`case`], [`mark`], [`skips`], [`small`] | a violation with its scenario, the events of its trace, and the scenario that has only these |
//! | [`attribution`], `ranking`, `repeatable`, [`judge`] | a shrunk violation with the known bug that it shows |
//! | [`search`], [`remaining`] | a bounded search that goes on past known defects |
//! | [`assumptions`], [`gaps`], [`unmodelled`], [`witnesses`], [`within_reach`] | what a search without a violation has not exercised |
//! | [`kinds`], `roles` | small clusters that stand for a large one, and the steps of one cluster in another |
//! | `triage` | the seeds of `sim explore`, which go on past them, too |
//! | [`cause`] | the rules that cause a violation |
//! | [`sweep`] | all small combinations of commands and faults, under two sets of rules |

pub mod answer;
pub mod assumptions;
pub mod attribution;
pub mod case;
pub mod catalogue;
pub mod cause;
pub mod gaps;
pub mod judge;
pub mod kinds;
pub mod known;
pub mod mark;
mod migration_marks;
mod ranking;
pub mod remaining;
mod repeatable;
mod roles;
pub mod search;
pub mod skips;
pub mod small;
pub mod survey;
pub mod sweep;
pub(crate) mod triage;
pub mod unmodelled;
pub mod within_reach;
pub mod witnesses;
