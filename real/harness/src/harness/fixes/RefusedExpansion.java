package harness.fixes;

import harness.boot.Hook;
import java.util.concurrent.CompletableFuture;
import kafka.cluster.Partition;
import org.apache.kafka.common.protocol.Errors;

/**
 * A write that has waited for a proposed member of the ISR waits on after the controller has refused that member.
 *
 * <p>In Kafka, {@code Partition.submitAlterPartition} would check the high watermark after a rejection, too.
 */
public final class RefusedExpansion {
    private RefusedExpansion() {}

    @Hook.After("Partition.submitAlterPartition")
    public static Object checkAfterRejection(Object result, Object self, Object[] arguments) {
        Partition partition = (Partition) self;
        return ((CompletableFuture<?>) result).whenComplete((accepted, failure) -> {
            boolean isRefused = failure != null && Errors.forException(failure) == Errors.INELIGIBLE_REPLICA;
            if (isRefused && HighWatermark.isBehind(partition) && Fixes.applies("refused-expansion")) {
                HighWatermark.check(partition);
            }
        });
    }
}
