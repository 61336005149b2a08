//! Causality graph of a trace: the messages, slots and timers that link its steps.
//!
//! | module | job |
//! |---|---|
//! | `graph`, `cause` | the graph, and the kinds of its edges |
//! | `slice` | all steps that a step depends on |
//! | `dot` | the graph as text for Graphviz |
//! | `why` | causes of a value |
//! | `loss` | how a promised record was lost |
//! | `disks` | the damage to files, and the rules behind it |
//! | `explain` | explanation of a violated property |
//! | `judge` | properties to check in a rerun |
//! | `counterfactual` | reruns of the trace with one change |

mod cause;
mod counterfactual;
mod disks;
mod dot;
mod explain;
mod graph;
mod judge;
mod loss;
mod queues;
mod slice;
mod text;
mod why;

pub use cause::{Cause, LostMessage, principal};
pub use counterfactual::{AlternativeRules, Counterfactual, Outcome, TraceChange, counterfactuals, table, under};
pub use explain::{Explanation, Finding, ViolationCauses, explain};
pub use graph::Causality;
pub use judge::{Judge, first_failure};
pub use loss::{Committed, FinalElection, Gone, LaggingFollower, LastElectableCopy, Loss, UnelectableCopy};
pub use text::{Paragraph, paragraph};
pub use why::{Branch, PathError, Why, why};
