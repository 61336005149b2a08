package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import harness.release.Values;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;

/**
 * A write that waits for a larger ISR waits on after {@code min.insync.replicas} was lowered.
 *
 * <p>In Kafka, {@code TopicConfigHandler.updateLogConfig} would let each leader of the topic check its high watermark.
 */
public final class UncheckedMinimum {
    private UncheckedMinimum() {}

    @Hook.After("TopicConfigHandler.updateLogConfig")
    public static Object checkLeaders(Object result, Object handler, Object[] arguments) {
        ReplicaManager replicas = Members.get(handler, "replicaManager");
        Object logs = replicas.logManager().logsByTopic((String) arguments[0]);
        for (Object log : Values.collection(logs)) {
            var partition = replicas.onlinePartition(Members.<TopicPartition>call(log, "topicPartition"));
            if (partition.exists(HighWatermark::isBehind) && Fixes.applies("unchecked-minimum")) {
                HighWatermark.check(partition.get());
            }
        }
        return result;
    }
}
