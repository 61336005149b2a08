package servers.storms;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import servers.storms.Problem.Symptom;

/**
 * Checks that an acknowledged commit of an offset survives.
 *
 * <p>The late copy of a request may rightly overwrite a newer commit. So within a storm, each commit has another group
 * or partition, and only a later storm overwrites it, with a higher offset.
 */
final class CommittedOffsets {
    static final String TOPIC = "__consumer_offsets";

    private final Context context;
    /** The newest acknowledged commit for each group and partition. */
    private final Map<Integer, Commit> acknowledged = new TreeMap<>();

    private int slots;
    private long lastOffset;

    /** The slot stands for a group and a partition. */
    record Commit(int slot, long offset) {
        String group() {
            return "sim-offsets-" + slot / SideTopic.PARTITIONS;
        }

        TopicPartition partition() {
            return SideTopic.COMPACTED.partitions().get(slot % SideTopic.PARTITIONS);
        }

        Map<TopicPartition, OffsetAndMetadata> offsets() {
            return Map.of(partition(), new OffsetAndMetadata(offset));
        }
    }

    CommittedOffsets(Context context) {
        this.context = context;
    }

    void beginStorm() {
        slots = 0;
    }

    Commit next() {
        return new Commit(slots++, ++lastOffset);
    }

    Commit acknowledge(Commit commit) {
        return acknowledged.merge(commit.slot, commit, (old, next) -> next.offset > old.offset ? next : old);
    }

    boolean hasCommits() {
        return !acknowledged.isEmpty();
    }

    /** Asks the coordinators, and returns the oldest commit that they lack. */
    Optional<Problem> missing(Admin admin) {
        List<Commit> commits = acknowledged.values().stream()
                .sorted(Comparator.comparingLong(Commit::offset))
                .toList();
        Map<String, KafkaFuture<Map<TopicPartition, OffsetAndMetadata>>> responses = new HashMap<>();
        for (Commit commit : commits) {
            responses.computeIfAbsent(
                    commit.group(),
                    group -> admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        }
        return Checks.first(commits, commit -> {
            try {
                return judge(commit, responses.get(commit.group()).get().get(commit.partition()));
            } catch (ExecutionException | InterruptedException e) {
                String text = "a request for the offsets of group " + commit.group() + " gets " + Context.describe(e);
                return Symptom.UNREADABLE.of(text, storeOf(commit));
            }
        });
    }

    /** A higher offset is that of a later commit whose result is unknown. */
    Optional<Problem> judge(Commit commit, OffsetAndMetadata stored) {
        if (stored != null && stored.offset() >= commit.offset) {
            return Optional.empty();
        }
        String text = "group " + commit.group() + " has committed offset " + commit.offset + " of " + commit.partition()
                + ", but its coordinator has " + (stored == null ? "none" : stored.offset());
        return Problem.lostCommit(commit, text, storeOf(commit));
    }

    /** Kafka: GroupCoordinatorService.partitionFor. */
    private TopicPartition storeOf(Commit commit) {
        long count = context.state.partitions().stream()
                .filter(partition -> partition.id().topic().equals(TOPIC))
                .count();
        return new TopicPartition(TOPIC, Utils.abs(commit.group().hashCode()) % (int) Math.max(1, count));
    }
}
