package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import java.util.Map;
import org.apache.kafka.metadata.PartitionRegistration;

/**
 * Clearing an ELR leaves its members in the controller's index, and they cannot register after a crash once the topic
 * is deleted.
 *
 * <p>In Kafka, {@code ReplicationControlManager.removeTopicElrs} would update {@code brokersToElrs}.
 */
public final class StaleElrIndex {
    private StaleElrIndex() {}

    @Hook.Before("ReplicationControlManager.removeTopicElrs?")
    public static void updateIndex(Object replication, Object[] arguments) {
        Object topic = arguments[0];
        Object index = Members.get(replication, "brokersToElrs");
        Members.<Map<Integer, PartitionRegistration>>get(topic, "parts").forEach((number, state) -> {
            if (state.elr.length > 0 && Fixes.applies("stale-elr-index")) {
                Members.call(index, "update", Members.get(topic, "id"), number, state.elr, null);
            }
        });
    }
}
