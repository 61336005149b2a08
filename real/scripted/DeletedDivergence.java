import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Deletes the consumed records while a former leader is down: see docs/findings/deleted-divergence.md. */
public final class DeletedDivergence {
    private static final TopicPartition PARTITION = new TopicPartition(Cluster.TOPIC, 0);
    private static final int FIRST_LEADER = 1;
    private static final int NEXT_LEADER = 2;
    private static final String SHOP = "shop";

    private final Cluster cluster = new Cluster();
    private final List<String> consumed = new ArrayList<>();
    /** The control has the same faults, but deletes no record. */
    private final boolean isControl;

    private DeletedDivergence(boolean isControl) {
        this.isControl = isControl;
    }

    public static void main(String[] args) throws Exception {
        DeletedDivergence experiment = new DeletedDivergence(args.length > 0);
        experiment.cluster.exitAfter(experiment::run);
    }

    private boolean run() throws Exception {
        cluster.start(List.of(101), List.of(FIRST_LEADER, NEXT_LEADER, 3), "");
        cluster.setMinimum(FIRST_LEADER, 2);
        KafkaProducer<String, String> shop = producer(SHOP);
        KafkaProducer<String, String> other = producer("other");
        Admin admin = Admin.create(settings("operator"));
        var consumer = new KafkaConsumer<>(settings("reader"), new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(PARTITION));
        consumer.seek(PARTITION, 0);
        send(shop, "first").get();

        Future<RecordMetadata> order = sendWithoutReplication(shop);
        cluster.relay.rule = request -> !request.clientId().equals(SHOP);
        cluster.kill(FIRST_LEADER);
        Cluster.say("broker 1 has appended `order` and is killed; its producer is cut off");
        Cluster.await("broker 2 leads", () -> cluster.isr(NEXT_LEADER).equals(Set.of(NEXT_LEADER, 3)));
        send(other, "second").get();
        consumeUpTo(consumer, "second");
        if (!isControl) {
            long position = consumer.position(PARTITION);
            admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(position)))
                    .all()
                    .get();
            Cluster.say("the records that the consumer has read are deleted, below offset " + position);
        }

        cluster.start(FIRST_LEADER);
        Cluster.await("broker 1 is in the ISR", () -> cluster.isr(FIRST_LEADER).size() == 3);
        admin.electLeaders(ElectionType.PREFERRED, Set.of(PARTITION)).all().get();
        cluster.relay.rule = request -> true;
        long offset = order.get(1, TimeUnit.MINUTES).offset();
        Cluster.say("broker 1 leads again, and has acknowledged the retry of `order` with offset " + offset);
        send(shop, "last").get();
        consumeUpTo(consumer, "last");
        Cluster.say("the consumer has read " + consumed);
        return consumed.equals(
                isControl
                        ? List.of("0 first", "1 second", "2 order", "3 last")
                        : List.of("0 first", "1 second", "2 last"));
    }

    /** Returns when the leader has appended the record, and no follower can get it. */
    private Future<RecordMetadata> sendWithoutReplication(KafkaProducer<String, String> producer) throws Exception {
        cluster.relay.rule = request -> !(request.to() == FIRST_LEADER && request.body() instanceof FetchRequest);
        // The fetches that already wait at the leader end within `replica.fetch.wait.max.ms`.
        Thread.sleep(1500);
        Path segment = cluster.data(FIRST_LEADER).resolve(PARTITION + "/00000000000000000000.log");
        long bytes = Files.size(segment);
        Future<RecordMetadata> result = send(producer, "order");
        Cluster.await("broker 1 has the record", () -> Files.size(segment) > bytes);
        return result;
    }

    private void consumeUpTo(KafkaConsumer<String, String> consumer, String last) throws Exception {
        Cluster.await("the consumer has read " + last, () -> {
            consumer.poll(Duration.ofMillis(200)).forEach(own -> consumed.add(own.offset() + " " + own.value()));
            return consumed.stream().anyMatch(record -> record.endsWith(last));
        });
    }

    private static Future<RecordMetadata> send(KafkaProducer<String, String> producer, String value) {
        return producer.send(new ProducerRecord<>(Cluster.TOPIC, value));
    }

    /** By default, a producer is idempotent, and has `acks=all`. */
    private KafkaProducer<String, String> producer(String id) {
        return new KafkaProducer<>(settings(id), new StringSerializer(), new StringSerializer());
    }

    private Map<String, Object> settings(String id) {
        return Map.of("bootstrap.servers", cluster.address(NEXT_LEADER), "client.id", id);
    }
}
