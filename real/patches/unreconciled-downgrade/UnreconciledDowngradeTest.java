package org.apache.kafka.coordinator.group;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.common.runtime.MetadataImageBuilder;
import org.apache.kafka.coordinator.group.assignor.UniformAssignor;
import org.apache.kafka.coordinator.group.modern.MemberState;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest.LEAVE_GROUP_STATIC_MEMBER_EPOCH;
import static org.apache.kafka.common.requests.JoinGroupRequest.UNKNOWN_MEMBER_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;

public class UnreconciledDowngradeTest {
    private static final String GROUP = "group";
    private static final String TOPIC = "foo";
    private static final String INSTANCE = "instance";

    private final GroupMetadataManagerTestContext context = new GroupMetadataManagerTestContext.Builder()
        .withConfig(GroupCoordinatorConfig.CONSUMER_GROUP_ASSIGNORS_CONFIG, List.of(new UniformAssignor()))
        .withConfig(GroupCoordinatorConfig.CONSUMER_GROUP_ASSIGNMENT_INTERVAL_MS_CONFIG, 0)
        .withMetadataImage(new MetadataImageBuilder().addTopic(Uuid.randomUuid(), TOPIC, 2).addRacks().buildCoordinatorMetadataImage())
        .build();

    @Test
    public void testMemberWaitingForPartitionIsAskedToRejoinAfterDowngrade() throws Exception {
        // The static member gets both partitions, and keeps them when it stops.
        String staticMemberId = Uuid.randomUuid().toString();
        context.consumerGroupHeartbeat(new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(staticMemberId)
            .setInstanceId(INSTANCE).setMemberEpoch(0).setRebalanceTimeoutMs(5000)
            .setSubscribedTopicNames(List.of(TOPIC)).setTopicPartitions(List.of()));
        context.consumerGroupHeartbeat(new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(staticMemberId)
            .setInstanceId(INSTANCE).setMemberEpoch(LEAVE_GROUP_STATIC_MEMBER_EPOCH));

        JoinGroupResponseData waiting = joinWithClassicProtocol("other-instance");
        assertEquals(MemberState.UNRELEASED_PARTITIONS, context.consumerGroupMemberState(GROUP, waiting.memberId()));

        joinWithClassicProtocol(INSTANCE);
        assertEquals(Group.GroupType.CLASSIC, context.groupMetadataManager.group(GROUP).type());

        HeartbeatRequestData heartbeat = new HeartbeatRequestData().setGroupId(GROUP)
            .setMemberId(waiting.memberId()).setGenerationId(waiting.generationId());
        assertEquals(Errors.REBALANCE_IN_PROGRESS, Errors.forCode(context.sendClassicGroupHeartbeat(heartbeat).response().errorCode()));
    }

    private JoinGroupResponseData joinWithClassicProtocol(String instanceId) throws Exception {
        GroupMetadataManagerTestContext.JoinResult result = context.sendClassicGroupJoin(
            new GroupMetadataManagerTestContext.JoinGroupRequestBuilder().withGroupId(GROUP)
                .withMemberId(UNKNOWN_MEMBER_ID).withGroupInstanceId(instanceId)
                .withProtocols(GroupMetadataManagerTestContext.toConsumerProtocol(List.of(TOPIC), List.of())).build());
        result.appendFuture.complete(null);
        return result.joinFuture.get();
    }
}
