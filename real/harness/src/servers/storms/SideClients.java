package servers.storms;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import servers.runtime.Scheduler;
import servers.runtime.SimulatedProcess;

/** The clients of the features. They work on the side topics during storms, and no fault hits them directly. */
final class SideClients {
    static final String TRANSACTIONAL_ID = "sim-transactions";

    private static final int KEYS = 8;
    private static final int MEMBERS = 2;
    private static final int PAUSE_MS_MIN = 100;
    private static final int PAUSE_MS_MAX = 1_600;

    private final Context context;
    private final CompactedLogs compacted;
    private final CommittedOffsets offsets;
    private SimulatedProcess process;
    /** The number of the current storm, or 0. */
    private int storm;

    /** One step of a client. */
    private interface Step {
        void take(Draws draws) throws Exception;
    }

    SideClients(Context context, CompactedLogs compacted, CommittedOffsets offsets) {
        this.context = context;
        this.compacted = compacted;
        this.offsets = offsets;
    }

    void start() {
        spawnIf(Feature.COMPACTION, () -> write(SideTopic.COMPACTED, "all", "none"));
        spawnIf(Feature.RETENTION, () -> write(SideTopic.SCRATCH, "1", "gzip"));
        spawnIf(Feature.OFFSETS, this::commit);
        spawnIf(Feature.TRANSACTIONAL_OFFSETS, new Transactions()::run);
        for (int count = 0; count < MEMBERS; count++) {
            SideGroup member = new SideGroup(context);
            spawnIf(Feature.PATTERNS, () -> repeat(member::step, member::leave));
        }
    }

    void resume(int number) {
        storm = number;
        offsets.beginStorm();
    }

    void rest() {
        storm = 0;
    }

    private void spawnIf(Feature feature, SimulatedProcess.Task task) {
        if (context.features.contains(feature)) {
            process = process == null ? new SimulatedProcess(context.scheduler, "application") : process;
            process.spawn(feature.word(), task);
        }
    }

    private void repeat(Step step) throws Exception {
        repeat(step, () -> {});
    }

    /** Each storm has its own random numbers, so that its work stays the same if an earlier storm is removed. */
    private void repeat(Step step, Runnable afterStorm) throws Exception {
        while (true) {
            Thread.sleep(Context.POLL_MS - context.nowMs() % Context.POLL_MS + 1);
            int current = storm;
            if (current > 0) {
                Draws draws = context.draws(Thread.currentThread().getName() + " in storm " + current);
                while (storm == current) {
                    step.take(draws);
                    Thread.sleep(draws.span(PAUSE_MS_MIN, PAUSE_MS_MAX));
                }
                afterStorm.run();
            }
        }
    }

    private KafkaProducer<String, String> producer(Map<String, String> given) {
        Map<String, Object> properties = context.clientProperties(given);
        // Otherwise it would still retry long after the storm.
        properties.putAll(Map.of("delivery.timeout.ms", "4000", "max.block.ms", "4000"));
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    private void write(SideTopic side, String acks, String compression) throws Exception {
        KafkaProducer<String, String> producer = producer(Map.of("acks", acks, "compression.type", compression));
        repeat(draws -> {
            try {
                send(producer, side, draws, side == SideTopic.COMPACTED);
            } catch (KafkaException | IllegalStateException e) {
                context.note("the producer of " + side.topic + " gets " + Context.describe(e));
            }
        });
    }

    private void send(KafkaProducer<String, String> producer, SideTopic side, Draws draws, boolean isPromise) {
        for (int left = draws.span(1, KEYS); left > 0; left--) {
            TopicPartition id = draws.pick(side.partitions());
            String key = "k" + draws.below(KEYS);
            String value = draws.below(6) == 0 ? null : context.nowMs() + "v".repeat(draws.span(1, 256));
            long timestamp = Scheduler.EPOCH_NS / Scheduler.MS + context.nowMs() - draws.below(2) * draws.below(3_000);
            producer.send(new ProducerRecord<>(id.topic(), id.partition(), timestamp, key, value), (result, error) -> {
                if (error == null && isPromise) {
                    compacted.acknowledge(id, key, result.offset());
                }
            });
        }
    }

    private void commit() throws Exception {
        Admin admin = Admin.create(context.clientProperties(Administrator.TIMEOUTS));
        repeat(draws -> {
            CommittedOffsets.Commit commit = offsets.next();
            admin.alterConsumerGroupOffsets(commit.group(), commit.offsets())
                    .all()
                    .thenApply(none -> offsets.acknowledge(commit));
        });
    }

    /** Writes to the side topics and commits an offset, all in one transaction. */
    private final class Transactions {
        private KafkaProducer<String, String> producer;

        void run() throws Exception {
            repeat(draws -> {
                try {
                    transact(draws);
                } catch (KafkaException | IllegalStateException e) {
                    context.note("the producer " + TRANSACTIONAL_ID + " restarts after " + Context.describe(e));
                    producer.close(Duration.ZERO);
                    producer = null;
                }
            });
        }

        // Later releases want the metadata of a real member, but an application may still commit without one.
        @SuppressWarnings("removal")
        private void transact(Draws draws) throws InterruptedException {
            if (producer == null) {
                producer = producer(Map.of("transactional.id", TRANSACTIONAL_ID));
                producer.initTransactions();
                return;
            }
            CommittedOffsets.Commit commit = offsets.next();
            producer.beginTransaction();
            context.begunTransactionalCommit = commit;
            send(producer, draws.pick(SideTopic.of(context.features)), draws, false);
            producer.sendOffsetsToTransaction(commit.offsets(), new ConsumerGroupMetadata(commit.group()));
            context.lastTransactionalCommit = commit;
            Thread.sleep(draws.span(10, 640));
            if (draws.below(3) == 0) {
                producer.abortTransaction();
                return;
            }
            producer.commitTransaction();
            // Before 4.2 and with the older protocol, a late marker of an earlier transaction can abort this one.
            if (context.state.featureLevel("transaction.version") >= 2 && !context.scenario.isBefore(4, 2)) {
                offsets.acknowledge(commit);
            }
        }
    }
}
