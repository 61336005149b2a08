package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;

/**
 * The controller caps {@code min.insync.replicas} at the replicas of partition 0, and a leader at those of its own.
 *
 * <p>In Kafka, {@code ReplicationControlManager.getTopicEffectiveMinIsr} would take the partition as a parameter.
 */
public final class FirstPartition {
    private record Topic(Object replication, String name) {}

    private static final Notes<Topic> TOPIC = new Notes<>();

    private FirstPartition() {}

    /** The controller calls this method just before it makes a builder. */
    @Hook.Before("ReplicationControlManager.getTopicEffectiveMinIsr")
    public static void noteTopic(Object replication, Object[] arguments) {
        TOPIC.put(Thread.currentThread(), new Topic(replication, (String) arguments[0]));
    }

    @Hook.Before("PartitionChangeBuilder.maybePopulateTargetElr")
    public static void takeOwnMinimum(Object builder, Object[] arguments) {
        PartitionChange change = new PartitionChange(builder);
        if (Members.<Integer>get(builder, "partitionId") == 0 || !change.hasElrFeature()) {
            return;
        }
        Topic topic = TOPIC.get(Thread.currentThread());
        Object configuration = Members.get(topic.replication(), "configurationControl");
        int configured = MinimumChange.configuredMinimum(configuration, topic.name());
        int own = Math.min(configured, change.before().replicas.length);
        int inSync = change.isr().size();
        boolean decidesOtherwise = (inSync < own) != (inSync < change.minIsr());
        if (decidesOtherwise && Fixes.applies("first-partition")) {
            Members.set(builder, "minISR", own);
        }
    }
}
