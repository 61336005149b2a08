//! The time that the work of brokers and controllers takes in a timed run.

use sim_core::Span;

/// The time of one kind of work, which grows with the partitions that it concerns.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct WorkCost {
    pub fixed: Span,
    pub per_partition: Span,
}

impl WorkCost {
    /// Returns the time for this number of partitions.
    pub fn of(self, partitions: usize) -> Span {
        self.fixed + self.per_partition * partitions as u64
    }
}

/// The costs of all kinds of work. By default, work takes no time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct WorkCosts {
    /// A process starts, and a broker loads the logs of its replicas.
    pub start: WorkCost,
    /// A broker that starts after an unclean shutdown also recovers these logs.
    pub recovery: WorkCost,
    /// A broker that has handed over its partitions closes its logs.
    pub shutdown: WorkCost,
    /// A new controller loads the state of all partitions.
    pub controller_load: WorkCost,
    /// The controller changes partitions, and the brokers take up their new roles.
    pub election: WorkCost,
    /// The bytes that a follower outside the ISR copies in a second. `None` is no limit.
    pub copy_rate: Option<u64>,
}
