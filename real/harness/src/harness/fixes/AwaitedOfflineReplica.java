package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import kafka.cluster.Partition;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.Replicas;

/**
 * The high watermark waits for a follower that has left the ISR with its directory, because its broker is unfenced.
 *
 * <p>In Kafka, {@code shouldWaitForReplicaToJoinIsr} would also ask the metadata whether that directory is online.
 */
public final class AwaitedOfflineReplica {
    /** The partition whose high watermark each thread computes. */
    private static final Notes<Object> COMPUTED = new Notes<>();

    private AwaitedOfflineReplica() {}

    @Hook.Before("Partition.maybeIncrementLeaderHW")
    public static void noteBeginning(Object partition, Object[] arguments) {
        COMPUTED.put(Thread.currentThread(), partition);
    }

    @Hook.After("Partition.maybeIncrementLeaderHW")
    public static Object noteEnd(Object result, Object partition, Object[] arguments) {
        COMPUTED.take(Thread.currentThread());
        return result;
    }

    @Hook.After("Partition.isReplicaIsrEligible")
    public static Object skipOfflineReplica(Object result, Object partition, Object[] arguments) {
        if (!(Boolean) result || COMPUTED.get(Thread.currentThread()) != partition) {
            return result;
        }
        return !isOffline((Partition) partition, (Integer) arguments[0]) || !Fixes.applies("awaited-offline-replica");
    }

    private static boolean isOffline(Partition partition, int id) {
        MetadataImage image = Members.call(Members.get(partition, "metadataCache"), "getImage");
        BrokerRegistration broker = image.cluster().broker(id);
        var topic = image.topics().getTopic(partition.topic());
        var state = topic == null ? null : topic.partitions().get(partition.partitionId());
        return state != null
                && broker != null
                && Replicas.contains(state.replicas, id)
                && !broker.hasOnlineDir(state.directory(id));
    }
}
