package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * The controller rejects the retry of an ISR proposal, and accepts the first attempt when that arrives late.
 *
 * <p>In Kafka, a broker would mark a request that it repeats. {@code ReplicationControlManager.alterPartition} would
 * raise the partition epoch when it rejects such a request, so that no other copy is valid afterwards.
 */
public final class LateProposal {
    private record Proposal(Uuid topicId, int number, int partitionEpoch) {}

    /** Has each builder of a request that was sent, and each proposal that was sent again. */
    private static final Notes<Boolean> SENT = new Notes<>();

    private LateProposal() {}

    /** Kafka builds a request anew for each attempt. */
    @Hook.After("AlterPartitionRequest$Builder.build")
    public static Object markRetry(Object result, Object builder, Object[] arguments) {
        if (SENT.get(builder) != null) {
            proposals(((AlterPartitionRequest) result).data()).forEach(proposal -> SENT.put(proposal, true));
        }
        SENT.put(builder, true);
        return result;
    }

    @Hook.After("ReplicationControlManager.alterPartition")
    public static Object raiseEpoch(Object result, Object replication, Object[] arguments) {
        for (Proposal proposal : proposals((AlterPartitionRequestData) arguments[1])) {
            boolean mayHaveCopy = SENT.get(proposal) != null;
            if (mayHaveCopy && rejects(Members.get(result, "response"), proposal) && Fixes.applies("late-proposal")) {
                List<ApiMessageAndVersion> records =
                        new ArrayList<>(Members.<List<ApiMessageAndVersion>>get(result, "records"));
                records.add(MinimumChange.nextEpoch(proposal.topicId(), proposal.number()));
                Members.set(result, "records", records);
            }
        }
        return result;
    }

    private static List<Proposal> proposals(AlterPartitionRequestData request) {
        List<Proposal> all = new ArrayList<>();
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                all.add(new Proposal(topic.topicId(), partition.partitionIndex(), partition.partitionEpoch()));
            }
        }
        return all;
    }

    private static boolean rejects(AlterPartitionResponseData response, Proposal proposal) {
        return response.topics().stream()
                .filter(topic -> topic.topicId().equals(proposal.topicId()))
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.partitionIndex() == proposal.number()
                        && partition.errorCode() == Errors.INELIGIBLE_REPLICA.code());
    }
}
