package harness.fixes;

import harness.boot.Hook;
import java.util.List;
import org.apache.kafka.metadata.PartitionRegistration;

/**
 * Setting {@code min.insync.replicas} clears the ELR, so the loss of the leader's disk can lose an older record.
 *
 * <p>In Kafka, {@code createClearElrRecordsAsNeeded} would spare a partition whose ISR is below the new minimum, too,
 * because its high watermark still cannot move.
 */
public final class ForgottenElr {
    private ForgottenElr() {}

    @Hook.After(MinimumChange.CLEARS_ELR)
    public static Object keepElr(Object result, Object configuration, Object[] arguments) {
        List<MinimumChange> all = MinimumChange.all(result, configuration, arguments);
        boolean keeps = all.stream().anyMatch(ForgottenElr::staysComplete) && Fixes.applies("forgotten-elr");
        return keeps ? MinimumChange.sparing(result, all, ForgottenElr::staysComplete) : result;
    }

    private static boolean staysComplete(MinimumChange change) {
        PartitionRegistration state = change.state();
        int minimum = Math.min(change.newMinimum(), state.replicas.length);
        return state.hasLeader() && state.elr.length > 0 && state.isr.length < minimum;
    }
}
