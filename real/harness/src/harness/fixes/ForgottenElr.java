package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * Setting {@code min.insync.replicas} clears the ELR, so the loss of the leader's disk can lose an older record.
 *
 * <p>In Kafka, {@code createClearElrRecordsAsNeeded} would spare a partition whose ISR is below the new minimum, too,
 * because its high watermark still cannot move. A minimum that lets it move is refused while there is an ELR. Only an
 * election of the longest log, which KIP-966 calls unclean recovery, could make that change safe.
 */
public final class ForgottenElr {
    private static final Notes<ApiError> REFUSAL = new Notes<>();

    private ForgottenElr() {}

    @Hook.After(MinimumChange.CLEARS_ELR)
    public static Object keepElr(Object result, Object configuration, Object[] arguments) {
        List<MinimumChange> all = MinimumChange.all(result, configuration, arguments);
        if (all.stream().noneMatch(ForgottenElr::losesElr) || !Fixes.applies("forgotten-elr")) {
            return result;
        }
        if (all.stream().filter(ForgottenElr::losesElr).allMatch(ForgottenElr::staysBelowMinimum)) {
            return MinimumChange.sparing(result, all, ForgottenElr::losesElr);
        }
        REFUSAL.put(configuration, new ApiError(Errors.INVALID_CONFIG, "A partition depends on its ELR."));
        ((List<?>) arguments[0]).clear();
        return List.of();
    }

    @Hook.After("ConfigurationControlManager.incrementalAlterConfigs")
    public static Object refuse(Object result, Object configuration, Object[] arguments) {
        ApiError refusal = REFUSAL.take(configuration);
        if (refusal != null) {
            Members.<Map<?, ApiError>>get(result, "response").replaceAll((resource, error) -> refusal);
        }
        return result;
    }

    private static boolean losesElr(MinimumChange change) {
        return change.state().hasLeader() && change.state().elr.length > 0;
    }

    private static boolean staysBelowMinimum(MinimumChange change) {
        return change.state().isr.length < Math.min(change.newMinimum(), change.state().replicas.length);
    }
}
