//! Sampling strategies, one file each. `Uniform` works with all models, the others only with clusters or quorums.

mod class_uniform;
mod fault_plan;
mod guided;
pub(crate) mod kind;
mod pct;
mod pos;
mod quorum_swarm;
mod swarm;
mod timed;
mod uniform;

pub(crate) use class_uniform::ClassUniform;
pub use fault_plan::{Planned, plan_in_time};
pub(crate) use guided::{EVENTS_MAX, StateArchive};
pub use pct::Pct;
pub(crate) use pos::Pos;
pub use quorum_swarm::QuorumSwarm;
pub use swarm::Swarm;
pub(crate) use timed::TimedRun;
pub use uniform::Uniform;
