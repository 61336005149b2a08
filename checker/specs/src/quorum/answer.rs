//! The result of one search in a test of a rule.

/// Result of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Answer {
    /// The violated property, if there is one.
    pub found: Option<&'static str>,
    /// Length of the shortest trace to the violation. For a liveness violation, the number of steps before the cycle.
    pub shortest_steps: Option<usize>,
    /// Number of distinct states.
    pub distinct_states: u64,
    /// Whether the search saw every state within the bounds, or found a violation.
    pub is_complete: bool,
}
