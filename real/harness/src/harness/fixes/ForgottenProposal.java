package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import kafka.cluster.Partition;

/**
 * A leader drops its pending ISR proposal when it receives metadata that a response has told it already.
 *
 * <p>In Kafka, {@code Partition.makeLeader} would keep a pending {@code partitionState} if the metadata has the
 * leader's own partition epoch and leader epoch, because the controller can still accept that proposal.
 */
public final class ForgottenProposal {
    private static final Notes<Object> METADATA = new Notes<>();
    private static final Notes<Object> KEPT = new Notes<>();

    private ForgottenProposal() {}

    @Hook.Before("Partition.makeLeader")
    public static void noteMetadata(Object partition, Object[] arguments) {
        METADATA.put(Thread.currentThread(), arguments[0]);
    }

    @Hook.Before("Partition.updateAssignmentAndIsr")
    public static void saveProposal(Object self, Object[] arguments) {
        Partition partition = (Partition) self;
        boolean staysLeader = (Boolean) arguments[1] && partition.isLeader();
        if (!staysLeader || !partition.partitionState().isInflight()) {
            return;
        }
        Object metadata = METADATA.get(Thread.currentThread());
        boolean isKnown = Members.<Integer>get(metadata, "partitionEpoch") == partition.getPartitionEpoch()
                && Members.<Integer>get(metadata, "leaderEpoch") == partition.getLeaderEpoch();
        if (isKnown && Fixes.applies("forgotten-proposal")) {
            KEPT.put(Thread.currentThread(), partition.partitionState());
        }
    }

    @Hook.After("Partition.updateAssignmentAndIsr")
    public static Object restoreProposal(Object result, Object partition, Object[] arguments) {
        Object proposal = KEPT.take(Thread.currentThread());
        if (proposal != null) {
            Members.set(partition, "partitionState", proposal);
        }
        return result;
    }
}
