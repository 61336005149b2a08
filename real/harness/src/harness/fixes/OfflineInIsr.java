package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/**
 * The controller admits a replica to the ISR although its directory is offline.
 *
 * <p>In Kafka, {@code ReplicationControlManager.ineligibleReplicasForIsr} would get the partition, and ask {@code
 * ClusterControlManager.hasOnlineDir} for each new member.
 */
public final class OfflineInIsr {
    /** The partition whose proposal each thread validates. */
    private static final Notes<PartitionRegistration> PARTITIONS = new Notes<>();

    private OfflineInIsr() {}

    @Hook.Before("ReplicationControlManager.validateAlterPartitionData")
    public static void notePartition(Object manager, Object[] arguments) {
        for (Object argument : arguments) {
            if (argument instanceof PartitionRegistration partition) {
                PARTITIONS.put(Thread.currentThread(), partition);
            }
        }
    }

    @Hook.After("ReplicationControlManager.ineligibleReplicasForIsr")
    public static Object refuseOfflineReplicas(Object result, Object manager, Object[] arguments) {
        PartitionRegistration partition = PARTITIONS.take(Thread.currentThread());
        List<Object> ineligible = new ArrayList<>((List<?>) result);
        if (!ineligible.isEmpty()) {
            return result;
        }
        Object brokers = Members.get(manager, "clusterControl");
        for (Object proposed : (List<?>) arguments[0]) {
            int id = ((BrokerState) proposed).brokerId();
            boolean isOnline = Members.call(brokers, "hasOnlineDir", id, partition.directory(id));
            if (!isOnline && !Replicas.contains(partition.isr, id) && Fixes.applies("offline-in-isr")) {
                ineligible.add(Members.construct("ReplicationControlManager$IneligibleReplica", id, "offline"));
            }
        }
        return ineligible;
    }
}
