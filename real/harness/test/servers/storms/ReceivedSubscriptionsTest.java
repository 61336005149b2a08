package servers.storms;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which partitions without an owner a late heartbeat explains. */
class ReceivedSubscriptionsTest {
    private static final List<String> OLD = List.of("t", "both");
    private static final List<String> CURRENT = List.of("u", "both");

    private final ReceivedSubscriptions subscriptions = new ReceivedSubscriptions();

    @Test
    void aLateJoinExplainsOnlyTheTopicsThatItAddsOrRemoves() {
        subscriptions.onHeartbeat(5, CURRENT);
        subscriptions.onHeartbeat(0, OLD);
        subscriptions.onHeartbeat(5, null);
        assertTrue(subscriptions.isRevertedFor("t", CURRENT));
        assertTrue(subscriptions.isRevertedFor("u", CURRENT));
        assertFalse(subscriptions.isRevertedFor("both", CURRENT));
        assertFalse(subscriptions.isRevertedFor("other", CURRENT));
    }

    @Test
    void aLateJoinExplainsNothingAfterTheMemberHasRejoined() {
        subscriptions.onHeartbeat(5, CURRENT);
        subscriptions.onHeartbeat(0, OLD);
        subscriptions.onHeartbeat(0, CURRENT);
        assertFalse(subscriptions.isRevertedFor("t", CURRENT));
    }

    @Test
    void aSubscriptionThatNeverArrivedIsNotReverted() {
        subscriptions.onHeartbeat(0, OLD);
        assertFalse(subscriptions.isRevertedFor("u", CURRENT));
    }

    @Test
    void aLateHeartbeatWithAnEpochIsAnotherCause() {
        subscriptions.onHeartbeat(5, CURRENT);
        subscriptions.onHeartbeat(5, OLD);
        assertFalse(subscriptions.isRevertedFor("u", CURRENT));
    }
}
