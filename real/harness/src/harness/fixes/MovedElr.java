package harness.fixes;

import harness.boot.Hook;

/**
 * A replica that a reassignment has removed stays in the ELR, although its broker deletes the log.
 *
 * <p>In Kafka, {@code PartitionChangeBuilder.maybePopulateTargetElr} would keep only candidates that are replicas.
 */
public final class MovedElr {
    private MovedElr() {}

    @Hook.After("PartitionChangeBuilder.maybePopulateTargetElr")
    public static Object dropRemovedReplicas(Object result, Object builder, Object[] arguments) {
        PartitionChange change = new PartitionChange(builder);
        if (!change.replicas().containsAll(change.elr()) && Fixes.applies("moved-elr")) {
            change.trimElr();
        }
        return result;
    }
}
