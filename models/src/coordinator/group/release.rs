//! The rules of a group coordinator that differ between releases of Kafka.

/// The rules that a release has. Each names the first such release, and the place in Kafka's source.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Release {
    /// 4.0: the first `JoinGroup` writes the empty group to the log. Kafka: `classicGroupJoinToClassicGroup`.
    pub stores_new_groups: bool,
    /// 4.0: a commit of a member to a missing group gets `GROUP_ID_NOT_FOUND`. Kafka: `OffsetMetadataManager.validateOffsetCommit`.
    pub reports_missing_groups: bool,
    /// 4.0: `DescribeGroups` has the last assignments also during a rebalance. Kafka: `ClassicGroupMember.describeNoMetadata`.
    pub describes_last_assignments: bool,
    /// 4.1: members that have a surplus partition keep it. Before, the first members get one. Kafka: `UniformHomogeneousAssignmentBuilder`.
    pub keeps_surplus: bool,
    /// 4.2: a member keeps its epoch until it has revoked all that it must. Kafka: `CurrentAssignmentBuilder.build`.
    pub keeps_epoch_while_revoking: bool,
    /// 4.2: a member at once loses the partitions of topics that it no longer subscribes to. Kafka: `updateCurrentAssignment`.
    pub revokes_unsubscribed: bool,
    /// 4.2: a member gets a partition back in the step that confirms its revocation. Kafka: `computeNextAssignment`.
    pub returns_revoked: bool,
    /// 4.2: a known member may join again with epoch 0. Kafka: `throwIfConsumerGroupMemberEpochIsInvalid`.
    pub readmits: bool,
    /// 4.2: a static member with other topics that makes its group classic starts a rebalance. Kafka: `convertToClassicGroup`.
    pub rebalances_after_downgrade: bool,
    /// 4.3: a group acts on the epoch of its target, which may be behind its own. A new group starts at epoch 1.
    pub follows_target_epoch: bool,
    /// 4.3: a commit may have any epoch since the member got the partition. Kafka: `ConsumerGroup.createAssignmentEpochValidator`.
    pub accepts_older_epochs: bool,
    /// 4.4: another preferred assignor raises the epoch of the group. Kafka: `hasPreferredServerAssignorChanged`.
    pub follows_assignor: bool,
    /// 4.4: the target of a group reaches its epoch when the last member leaves. Kafka: `consumerGroupFenceMembers`.
    pub settles_when_empty: bool,
    /// 4.4: `ConsumerGroupDescribe` includes the partitions that a member has yet to revoke (KAFKA-20431).
    pub describes_unrevoked: bool,
    /// All releases: the successor of a static member of the classic protocol keeps its `client.id`.
    pub keeps_first_client: bool,
}

impl Release {
    /// The rules of the newest release, which has every change.
    pub(crate) const LATEST: Self = Self::of((u32::MAX, 0));

    /// The newest rules for a search. It omits the entry of a new group, which adds states and changes only error codes.
    /// A member has the `client.id` of its current process, because a search finds the sessions of a client by it.
    ///
    /// Differs from Kafka: in a search, a new classic group has no record in `__consumer_offsets` before its first
    /// generation. Kafka writes one, but that changes only error codes.
    pub(crate) const SEARCHED: Self = Self {
        stores_new_groups: false,
        keeps_first_client: false,
        ..Self::LATEST
    };

    /// Returns the rules of a major and a minor version.
    pub const fn of(version: (u32, u32)) -> Self {
        const fn since(version: (u32, u32), minor: u32) -> bool {
            version.0 > 4 || version.0 == 4 && version.1 >= minor
        }
        Self {
            stores_new_groups: since(version, 0),
            reports_missing_groups: since(version, 0),
            describes_last_assignments: since(version, 0),
            keeps_surplus: since(version, 1),
            keeps_epoch_while_revoking: since(version, 2),
            revokes_unsubscribed: since(version, 2),
            returns_revoked: since(version, 2),
            readmits: since(version, 2),
            rebalances_after_downgrade: since(version, 2),
            follows_target_epoch: since(version, 3),
            accepts_older_epochs: since(version, 3),
            follows_assignor: since(version, 4),
            settles_when_empty: since(version, 4),
            describes_unrevoked: since(version, 4),
            keeps_first_client: true,
        }
    }
}
