import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes orders to the topic orders, and prints those that it confirms to a customer.
 *
 * <p>With the mistake resends-on-timeout, it sends an order again if there is no acknowledgement within a second. The producer
 * still retries the first copy, and idempotence does not cover a second call of send, so the order is written more than once.
 */
public final class Checkout {
    private Checkout() {}

    public static void main(String[] args) throws InterruptedException {
        if (args.length != 1 || !args[0].matches("none|resends-on-timeout")) {
            System.err.println("usage: java-checkout none|resends-on-timeout");
            System.exit(2);
        }
        boolean resendsOnTimeout = args[0].equals("resends-on-timeout");
        Map<String, Object> config = Map.of(
                "bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"),
                "client.id", "checkout",
                "acks", "all",
                "enable.idempotence", true,
                "request.timeout.ms", 5_000,
                "delivery.timeout.ms", Integer.MAX_VALUE);
        String instance = UUID.randomUUID().toString();
        try (Producer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (long number = 1; ; number++) {
                String order = "order-" + instance + "-" + number;
                ProducerRecord<String, String> record = new ProducerRecord<>("orders", order);
                try {
                    Future<RecordMetadata> acknowledgement = producer.send(record);
                    while (resendsOnTimeout && !completesWithinASecond(acknowledgement)) {
                        acknowledgement = producer.send(record);
                    }
                    acknowledgement.get();
                    System.out.println(order);
                } catch (ExecutionException error) {
                    // The order may be in the log, so it is neither confirmed nor sent again.
                    System.err.println(order + " is not confirmed: " + error.getCause());
                }
                Thread.sleep(20);
            }
        }
    }

    private static boolean completesWithinASecond(Future<?> future) throws InterruptedException, ExecutionException {
        try {
            future.get(1, TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException error) {
            return false;
        }
    }
}
