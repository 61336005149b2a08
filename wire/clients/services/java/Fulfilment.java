import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes a shipment for each order exactly once, with transactions.
 *
 * <p>With the mistake offsets-outside-transaction, the consumer commits its offsets automatically, as it does by default. A crash then
 * repeats the shipments since the last commit, and the orders of an aborted transaction can be skipped.
 */
public final class Fulfilment {
    private Fulfilment() {}

    public static void main(String[] args) throws InterruptedException {
        if (args.length != 1 || !args[0].matches("none|offsets-outside-transaction")) {
            System.err.println("usage: java-fulfilment none|offsets-outside-transaction");
            System.exit(2);
        }
        boolean autoCommit = args[0].equals("offsets-outside-transaction");
        String bootstrap = System.getenv("KAFKA_BOOTSTRAP_SERVERS");
        Map<String, Object> producerConfig = Map.of(
                "bootstrap.servers", bootstrap,
                "transactional.id", "fulfilment-1",
                "transaction.timeout.ms", 20_000,
                "request.timeout.ms", 5_000,
                "delivery.timeout.ms", 15_000,
                "max.block.ms", 15_000);
        Map<String, Object> consumerConfig = Map.of(
                "bootstrap.servers", bootstrap,
                "group.id", "fulfilment",
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed",
                "enable.auto.commit", autoCommit,
                "session.timeout.ms", 8_000,
                "heartbeat.interval.ms", 2_000,
                "request.timeout.ms", 10_000);
        while (true) {
            var producer = new KafkaProducer<>(producerConfig, new StringSerializer(), new StringSerializer());
            try (var consumer = new KafkaConsumer<>(consumerConfig, new StringDeserializer(), new StringDeserializer())) {
                ship(consumer, producer, autoCommit);
            } catch (KafkaException | IllegalStateException error) {
                // New clients recover from each error, even if the outcome of a commit is unknown: initTransactions completes or
                // aborts the open transaction, and the consumer then starts at the committed offsets.
                System.err.println("restarting the clients: " + error);
            } finally {
                producer.close(Duration.ZERO);
            }
            Thread.sleep(500);
        }
    }

    private static void ship(Consumer<String, String> consumer, Producer<String, String> producer, boolean autoCommit) {
        producer.initTransactions();
        consumer.subscribe(List.of("orders"));
        while (true) {
            ConsumerRecords<String, String> orders = consumer.poll(Duration.ofMillis(200));
            if (orders.isEmpty()) {
                continue;
            }
            producer.beginTransaction();
            for (ConsumerRecord<String, String> order : orders) {
                producer.send(new ProducerRecord<>("shipments", order.key(), "shipment for " + order.value()));
            }
            if (!autoCommit) {
                producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
            }
            // The commit fails if any send of the transaction has failed.
            producer.commitTransaction();
        }
    }
}
