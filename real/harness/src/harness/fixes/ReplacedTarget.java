package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import java.util.List;

/**
 * A reassignment that replaces another one inherits its adding or removing replicas, and never reaches its target.
 *
 * <p>In Kafka, {@code ReplicationControlManager.changePartitionReassignment} would always set both lists. A replica
 * that is being added stays in its list if the new target has it, so that the reassignment still waits for it.
 */
public final class ReplacedTarget {
    private static final Notes<List<Integer>> REMOVING = new Notes<>();

    private ReplacedTarget() {}

    /** The constructor from two assignments runs only for a new reassignment, just before its change is built. */
    @Hook.After("PartitionReassignmentReplicas.<init>")
    public static Object noteReassignment(Object result, Object reassignment, Object[] arguments) {
        if (arguments.length == 2) {
            REMOVING.put(Thread.currentThread(), Members.get(reassignment, "removing"));
        }
        return result;
    }

    @Hook.Before("PartitionChangeBuilder.build")
    public static void replaceLists(Object builder, Object[] arguments) {
        List<Integer> removing = REMOVING.take(Thread.currentThread());
        if (removing == null) {
            return;
        }
        PartitionChange change = new PartitionChange(builder);
        List<Integer> adding =
                change.adding().stream().filter(id -> !removing.contains(id)).toList();
        boolean isStale = !adding.equals(change.adding()) || !removing.equals(change.removing());
        if (isStale && Fixes.applies("replaced-target")) {
            Members.set(builder, "targetAdding", adding);
            Members.set(builder, "targetRemoving", removing);
        }
    }
}
