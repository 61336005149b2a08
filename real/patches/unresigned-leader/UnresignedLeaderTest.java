package org.apache.kafka.raft;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

public class UnresignedLeaderTest {
    private final ReplicaKey local = ReplicaKey.of(101, Uuid.randomUuid());
    private final ReplicaKey follower = ReplicaKey.of(102, Uuid.randomUuid());
    private final ReplicaKey slowFollower = ReplicaKey.of(103, Uuid.randomUuid());

    @Test
    public void testLeaderResignsIfItsRemovalCommitsAfterTheTimeout() throws Exception {
        RaftClientTestContext context = new RaftClientTestContext.Builder(local.id(), local.directoryId().get())
            .withRaftProtocol(RaftClientTestContext.RaftProtocol.KIP_853_PROTOCOL)
            .withBootstrapSnapshot(Optional.of(VoterSetTest.voterSet(Stream.of(local, follower, slowFollower))))
            .withUnknownLeader(3)
            .build();
        context.unattachedToLeader();
        int epoch = context.currentEpoch();
        fetchLogEnd(context, follower, epoch);

        context.deliverRequest(context.removeVoterRequest(local));
        context.pollUntil(() -> !context.client.quorum().isVoter(local));
        fetchLogEnd(context, follower, epoch);

        context.time.sleep(context.requestTimeoutMs());
        context.pollUntilResponse();
        context.assertSentRemoveVoterResponse(Errors.REQUEST_TIMED_OUT);

        // The leader has to stay until the new voter set is committed.
        context.client.poll();
        assertTrue(context.client.quorum().isLeader());

        fetchLogEnd(context, slowFollower, epoch);
        context.client.poll();
        assertFalse(context.client.quorum().isLeader(), "The leader is not in the committed voter set");
        assertTrue(context.client.quorum().isResigned());
    }

    private void fetchLogEnd(RaftClientTestContext context, ReplicaKey voter, int epoch) throws Exception {
        context.deliverRequest(context.fetchRequest(epoch, voter, context.log.endOffset().offset(), epoch, 0));
        context.pollUntilResponse();
        context.assertSentFetchPartitionResponse(Errors.NONE, epoch, OptionalInt.of(local.id()));
    }
}
