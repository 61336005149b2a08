package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/**
 * A broker reports its replaced disk after it is unfenced, and the report elects no leader.
 *
 * <p>In Kafka, the {@code LeaderAcceptor} of {@code ReplicationControlManager.handleAssignReplicasToDirs} would look at
 * the reported directory, and not at the one that the partition had before.
 */
public final class LateDirectory {
    private LateDirectory() {}

    @Hook.Before("PartitionChangeBuilder.build")
    public static void acceptNewDirectory(Object builder, Object[] arguments) {
        PartitionChange change = new PartitionChange(builder);
        PartitionRegistration state = change.before();
        if (state.hasLeader()) {
            return;
        }
        Map<Integer, Uuid> directories = Members.get(builder, "targetDirectories");
        for (int id : state.replicas) {
            boolean isCandidate = Replicas.contains(state.isr, id)
                    || Replicas.contains(state.elr, id)
                    || Replicas.contains(state.lastKnownElr, id);
            boolean isRejectedForOldDirectory = isCandidate
                    && !directories.get(id).equals(state.directory(id))
                    && !change.acceptor().test(id)
                    && Members.<Boolean>call(change.brokers(), "isActive", id)
                    && Members.<Boolean>call(change.brokers(), "hasOnlineDir", id, directories.get(id));
            if (isRejectedForOldDirectory && Fixes.applies("late-directory")) {
                Members.set(builder, "isAcceptableLeader", change.acceptor().or(other -> other == id));
                return;
            }
        }
    }
}
