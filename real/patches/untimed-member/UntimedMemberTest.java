package org.apache.kafka.coordinator.group;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.coordinator.common.runtime.MetadataImageBuilder;
import org.apache.kafka.coordinator.group.assignor.UniformAssignor;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

public class UntimedMemberTest {
    private static final String GROUP = "group";
    private static final String TOPIC = "foo";
    private static final int SESSION_TIMEOUT_MS = 10000;

    private final GroupMetadataManagerTestContext context = new GroupMetadataManagerTestContext.Builder()
        .withConfig(GroupCoordinatorConfig.CONSUMER_GROUP_ASSIGNORS_CONFIG, List.of(new UniformAssignor()))
        .withMetadataImage(new MetadataImageBuilder().addTopic(Uuid.randomUuid(), TOPIC, 2).addRacks().buildCoordinatorMetadataImage())
        .build();

    @Test
    public void testClassicMemberExpiresAfterWriteOfItsJoinTimesOut() {
        context.consumerGroupHeartbeat(new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId("consumer")
            .setMemberEpoch(0).setRebalanceTimeoutMs(5000).setSubscribedTopicNames(List.of(TOPIC)).setTopicPartitions(List.of()));

        GroupMetadataManagerTestContext.JoinResult join = context.sendClassicGroupJoin(
            new GroupMetadataManagerTestContext.JoinGroupRequestBuilder().withGroupId(GROUP)
                .withMemberId("classic").withSessionTimeoutMs(SESSION_TIMEOUT_MS)
                .withProtocols(GroupMetadataManagerTestContext.toConsumerProtocol(List.of(TOPIC), List.of())).build());
        // The runtime does not revert the records of a write that times out.
        join.appendFuture.completeExceptionally(new TimeoutException());
        assertEquals(Set.of("consumer", "classic"), memberIds());

        context.sleep(SESSION_TIMEOUT_MS + 1);
        assertEquals(Set.of("consumer"), memberIds());
    }

    private Set<String> memberIds() {
        return Set.copyOf(context.groupMetadataManager.consumerGroup(GROUP).members().keySet());
    }
}
