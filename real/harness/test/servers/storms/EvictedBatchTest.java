package servers.storms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import harness.release.Unchecked;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import servers.runtime.Scheduler;
import servers.state.KafkaState;
import servers.storms.Problem.Symptom;

/** In each test, the leader remembers the batches of a producer in epoch 0 from sequence number 74 on. */
class EvictedBatchTest {
    private static final TopicPartition U0 = new TopicPartition("u", 0);
    private static final long PRODUCER = 2000;
    private static final String ORDER = """
        {"release": [4, 4], "scenario": {"brokers": [1], "settings": {}, "topics": []}, "applications": []}
        """;

    private final Scenario scenario = new Scenario(Unchecked.get(() -> new ObjectMapper().readTree(ORDER)));
    private final Context context = new Context(new Scheduler(0), scenario, new KafkaState(), note -> {});
    private final KnownBugs bugs = new KnownBugs(context, new DiskFaults(context, null), List.of());
    private final Ledger.Write pending = context.ledger.add("client q", U0, null);

    /** Stands for ProducerAppendInfo. */
    public record Append(String origin, TopicPartition topicPartition, Entry currentEntry) {}

    /** Stands for ProducerStateEntry. */
    public record Entry(short producerEpoch, int firstSeq) {}

    /** Stands for RecordBatch. */
    public record Batch(long producerId, short producerEpoch, int baseSequence) {}

    @Test
    void anEvictionExplainsOnlyRecordsThatWerePending() {
        Ledger.Write acknowledged = context.ledger.add("client q", U0, null);
        context.ledger.acknowledge(acknowledged, 74);
        Ledger.Write elsewhere = context.ledger.add("client q", new TopicPartition("u", 1), null);
        append(PRODUCER, 0, 68);
        Ledger.Write later = context.ledger.add("client q", U0, null);
        append(PRODUCER, 1, 5);
        append(PRODUCER, 2, 0);
        assertEquals("evicted-batch", bugOf(pending));
        assertEquals("", bugOf(acknowledged));
        assertEquals("", bugOf(elsewhere));
        assertEquals("", bugOf(later));
    }

    @Test
    void anEvictionNeedsANewEpochOfTheSameProducer() {
        append(PRODUCER, 0, 68);
        append(PRODUCER + 1, 1, 0);
        assertEquals("", bugOf(pending));
    }

    @Test
    void aNewEpochAfterAGapIsAnotherBug() {
        append(PRODUCER, 0, 90);
        append(PRODUCER, 1, 0);
        assertEquals("", bugOf(pending));
    }

    private void append(long producerId, int epoch, int sequence) {
        bugs.onAppend(
                new Append("CLIENT", U0, new Entry((short) 0, 74)), new Batch(producerId, (short) epoch, sequence));
    }

    private String bugOf(Ledger.Write write) {
        return bugs.causeOf(new Problem(Symptom.DUPLICATED, "", write.partition, write))
                .map(KnownBugs.Cause::name)
                .orElse("");
    }
}
