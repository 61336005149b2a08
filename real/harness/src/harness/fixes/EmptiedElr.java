package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;

/**
 * Before 4.3, the report of a replica's directory clears the ELR, because its builder does not know of that feature.
 *
 * <p>Since then, {@code ReplicationControlManager.handleAssignReplicasToDirs} enables the feature as other callers do.
 */
public final class EmptiedElr {
    private EmptiedElr() {}

    @Hook.Before("PartitionChangeBuilder.setDirectory")
    public static void enableElr(Object builder, Object[] arguments) {
        PartitionChange change = new PartitionChange(builder);
        boolean hasElr = change.before().elr.length > 0 || change.before().lastKnownElr.length > 0;
        if (hasElr && !change.hasElrFeature() && Fixes.applies("emptied-elr")) {
            Members.set(builder, "eligibleLeaderReplicasEnabled", true);
        }
    }
}
