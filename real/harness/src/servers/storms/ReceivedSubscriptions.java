package servers.storms;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** The subscriptions that the heartbeats of one member id have brought to the coordinator, for `late-heartbeat`. */
final class ReceivedSubscriptions {
    private final Set<Set<String>> received = new HashSet<>();
    private Set<String> last = Set.of();
    private boolean isLastFromJoin;

    /** The topics are null if the subscription has not changed since the member's previous heartbeat. */
    void onHeartbeat(int memberEpoch, Collection<String> topics) {
        if (topics != null) {
            last = Set.copyOf(topics);
            isLastFromJoin = memberEpoch == 0;
            received.add(last);
        }
    }

    /** Whether a join has replaced the consumer's current subscription, and has thereby added or removed this topic. */
    boolean isRevertedFor(String topic, Collection<String> current) {
        return isLastFromJoin
                && received.contains(Set.copyOf(current))
                && last.contains(topic) != current.contains(topic);
    }
}
