package harness.fixes;

import harness.boot.Hook;

/**
 * Before 4.1, the controller elects the last known leader although it is fenced.
 *
 * <p>KAFKA-19522 has added the missing {@code return} to {@code PartitionChangeBuilder.canElectLastKnownLeader}.
 */
public final class Kafka19522 {
    private Kafka19522() {}

    @Hook.After("PartitionChangeBuilder.canElectLastKnownLeader")
    public static Object refuseFencedBroker(Object result, Object builder, Object[] arguments) {
        PartitionChange change = new PartitionChange(builder);
        boolean isFenced = (Boolean) result && !change.acceptor().test(change.before().lastKnownElr[0]);
        return isFenced && Fixes.applies("kafka-19522") ? Boolean.FALSE : result;
    }
}
