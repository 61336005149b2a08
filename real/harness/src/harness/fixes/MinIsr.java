package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import java.util.List;
import org.apache.kafka.common.metadata.PartitionChangeRecord;

/**
 * Setting {@code min.insync.replicas} clears the ELR of a partition without a leader, which then never gets one.
 *
 * <p>In Kafka, {@code createClearElrRecordsAsNeeded} would spare such a partition, because its high watermark cannot
 * move. {@code PartitionChangeBuilder.tryElection} would then clear the ELR if the new leader can commit alone.
 */
public final class MinIsr {
    private MinIsr() {}

    @Hook.After(MinimumChange.CLEARS_ELR)
    public static Object keepElr(Object result, Object configuration, Object[] arguments) {
        List<MinimumChange> all = MinimumChange.all(result, configuration, arguments);
        boolean keeps = all.stream().anyMatch(MinIsr::needsElr) && Fixes.applies("min-isr");
        return keeps ? MinimumChange.sparing(result, all, MinIsr::needsElr) : result;
    }

    @Hook.After("PartitionChangeBuilder.tryElection")
    public static Object clearElr(Object result, Object builder, Object[] arguments) {
        PartitionChange change = new PartitionChange(builder);
        boolean commitsAlone = ((PartitionChangeRecord) arguments[0]).leader() >= 0 && change.minIsr() <= 1;
        if (commitsAlone && change.hasElrFeature() && !change.elr().isEmpty() && Fixes.applies("min-isr")) {
            Members.set(builder, "targetElr", List.of());
        }
        return result;
    }

    private static boolean needsElr(MinimumChange change) {
        return change.hasElr() && !change.state().hasLeader();
    }
}
