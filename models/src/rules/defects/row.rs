//! One row of the table of defects.

/// A defect of Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Defect {
    /// The name that all commands use.
    pub name: &'static str,
    /// The path of its description in the repository.
    pub page: &'static str,
    /// The switches that fix it, with their values. The first one removes the defect, and the others keep that change from
    /// causing another violation. The list is empty if the model has no fix.
    pub fix: &'static [(&'static str, &'static str)],
    /// Another value of the first switch that removes the defect.
    pub(super) also_fixed_by: Option<&'static str>,
    pub(super) needs: Needs,
}

/// What a cluster must have for a defect to occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Needs {
    Nothing,
    ZooKeeper,
    Kraft,
    /// KRaft with eligible leader replicas.
    Elr,
    /// Brokers that go on without a failed log directory.
    OfflineDirectories,
}
