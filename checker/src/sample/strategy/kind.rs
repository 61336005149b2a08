//! The names of the sampling strategies.

/// Strategy that picks the next action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SamplerKind {
    /// Each run draws its own fault kinds and weights.
    Swarm,
    /// All enabled actions are equally likely.
    Uniform,
    /// A virtual clock with random latencies; faults at random times.
    Timed,
    /// First a class of actions, then one of its actions, with equal chances.
    ClassUniform,
    /// Partial order sampling.
    Pos,
    /// Probabilistic concurrency testing.
    Pct,
    /// Continues from states that it reached before.
    Guided,
}

/// All samplers with their descriptions.
pub const SAMPLERS: &[(&str, SamplerKind, &str)] = &[
    (
        "swarm",
        SamplerKind::Swarm,
        "each run draws its own fault kinds and weights",
    ),
    (
        "uniform",
        SamplerKind::Uniform,
        "all enabled actions are equally likely",
    ),
    (
        "timed",
        SamplerKind::Timed,
        "a virtual clock with random latencies; faults at random times",
    ),
    (
        "class-uniform",
        SamplerKind::ClassUniform,
        "all classes of actions are equally likely, and all actions of a class",
    ),
    (
        "pos",
        SamplerKind::Pos,
        "events have random priorities, drawn anew where they race; few faults, close together",
    ),
    (
        "pct",
        SamplerKind::Pct,
        "lanes and nodes have random priorities that change at a few steps; few faults, close together",
    ),
    (
        "guided",
        SamplerKind::Guided,
        "goes on, as pct does, from situations that it has reached before and seldom left",
    ),
];
