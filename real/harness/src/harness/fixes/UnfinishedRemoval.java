package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.metadata.PartitionChangeRecord;

/**
 * An election from outside the ISR does not complete a reassignment, although its target is then in sync.
 *
 * <p>In Kafka, {@code PartitionChangeBuilder.build} would check for completion again after such an election.
 */
public final class UnfinishedRemoval {
    private UnfinishedRemoval() {}

    @Hook.After("PartitionChangeBuilder.tryElection")
    public static Object completeReassignment(Object result, Object builder, Object[] arguments) {
        PartitionChangeRecord record = (PartitionChangeRecord) arguments[0];
        PartitionChange change = new PartitionChange(builder);
        if (record.leader() < 0
                || change.adding().isEmpty() && change.removing().isEmpty()) {
            return result;
        }
        // An unclean election writes its ISR straight to the record.
        List<Integer> isr = record.isr() == null ? change.isr() : record.isr();
        boolean isFromOutside = isr.equals(List.of(record.leader()))
                && Arrays.stream(change.before().isr).noneMatch(isr::contains);
        Object reassignment = Members.construct(
                "PartitionReassignmentReplicas", change.removing(), change.adding(), change.replicas());
        Optional<?> completed = Members.call(reassignment, "maybeCompleteReassignment", isr);
        if (isFromOutside && completed.isPresent() && Fixes.applies("unfinished-removal")) {
            Members.set(builder, "targetIsr", isr);
            Members.call(builder, "completeReassignmentIfNeeded");
            change.trimElr();
        }
        return result;
    }
}
