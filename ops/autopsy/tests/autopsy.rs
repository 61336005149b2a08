//! Tests the answers for incidents that were recorded on real clusters, whole and damaged.

mod advice;
mod archives;
mod incidents;
mod missing;
mod mixtures;
mod outages;
mod recorded;
mod rules;
mod simulated;
mod truth;
mod week;
