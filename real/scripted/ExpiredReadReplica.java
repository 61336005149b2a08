import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Delays fetches to a follower that has lost records until the preference expires: see
 * docs/findings/expired-read-replica.md.
 */
public final class ExpiredReadReplica {
    private static final int LEADER = 1;
    private static final int FOLLOWER = 2;
    /**
     * Longer than the restart of the follower, but so short that the delayed fetch stays within `request.timeout.ms`.
     */
    private static final int SHORT_AGE_MS = 20_000;

    private static final int DEFAULT_AGE_MS = 300_000;

    private final Cluster cluster = new Cluster();
    private final List<Reader> readers = new ArrayList<>();

    /** A consumer in the rack of the follower. Those with the default `metadata.max.age.ms` are the controls. */
    private final class Reader extends Thread {
        final String protocol;
        final String reset;
        final int maxAgeMs;
        /** The offsets of the records that `poll` has returned, and its exception. */
        final List<String> seen = new CopyOnWriteArrayList<>();

        Reader(String protocol, String reset, int maxAgeMs) {
            super("reader-" + protocol + "-" + reset + "-" + maxAgeMs);
            this.protocol = protocol;
            this.reset = reset;
            this.maxAgeMs = maxAgeMs;
        }

        @Override
        public void run() {
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers",
                    cluster.address(LEADER),
                    "client.id",
                    getName(),
                    "client.rack",
                    "rack-" + FOLLOWER,
                    "group.protocol",
                    protocol,
                    "auto.offset.reset",
                    reset,
                    "metadata.max.age.ms",
                    maxAgeMs);
            try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                TopicPartition partition = new TopicPartition(Cluster.TOPIC, 0);
                consumer.assign(List.of(partition));
                consumer.seek(partition, 0);
                while (true) {

                    consumer.poll(Duration.ofMillis(200)).forEach(record -> seen.add(Long.toString(record.offset())));
                }
            } catch (OffsetOutOfRangeException failure) {
                seen.add("OffsetOutOfRangeException");
            }
        }

        String expected() {
            if (maxAgeMs == DEFAULT_AGE_MS) {
                return "0 1 2 3";
            }
            return reset.equals("none") ? "0 1 2 OffsetOutOfRangeException" : "0 1 2 0 1 2 3";
        }
    }

    public static void main(String[] args) throws Exception {
        ExpiredReadReplica experiment = new ExpiredReadReplica();
        experiment.cluster.exitAfter(experiment::run);
    }

    private boolean run() throws Exception {
        String selector = "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector";
        cluster.start(List.of(101), List.of(LEADER, FOLLOWER), selector);
        Path segment = cluster.data(FOLLOWER).resolve(Cluster.TOPIC + "-0/00000000000000000000.log");
        produce();
        produce();
        long flushedBytes = Files.size(segment);
        produce();
        for (String protocol : List.of("classic", "consumer")) {
            for (String reset : List.of("earliest", "none")) {
                readers.add(new Reader(protocol, reset, SHORT_AGE_MS));
                readers.add(new Reader(protocol, reset, DEFAULT_AGE_MS));
            }
        }
        readers.forEach(Thread::start);
        Cluster.await(
                "each consumer has 3 records", () -> readers.stream().allMatch(reader -> reader.seen.size() == 3));

        // The consumers lose their connections, and the leader sends them back to the follower, which is still in the
        // ISR.
        CountDownLatch restarted = new CountDownLatch(1);
        CountDownLatch expired = new CountDownLatch(1);
        Set<String> inFlight = ConcurrentHashMap.newKeySet();
        cluster.kill(FOLLOWER);
        cluster.relay.rule = request -> {
            if (request.to() == FOLLOWER && request.clientId().startsWith("reader-")) {
                if (!(request.body() instanceof FetchRequest)) {
                    restarted.await();
                    return true;
                }
                // A fetch on a connection from before the power loss must fail.
                if (restarted.getCount() > 0) {
                    return false;
                }
                inFlight.add(request.clientId());
                expired.await();
            }
            // The follower must not get the lost record back yet.
            return !(request.to() == LEADER && request.body() instanceof FetchRequest fetch && fetch.isFromFollower());
        };
        long expiryMs = System.currentTimeMillis() + SHORT_AGE_MS;
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(flushedBytes);
        }
        Cluster.say("each consumer has read offsets 0 to 2; the follower is killed, and loses offset 2");
        cluster.start(FOLLOWER);
        Cluster.await(
                "the follower serves clients", () -> !cluster.isr(FOLLOWER).isEmpty());
        restarted.countDown();
        Cluster.await("each consumer fetches from the follower", () -> inFlight.size() == readers.size());
        Cluster.say("the follower has restarted, and a fetch of each consumer is in flight to it");

        Set<String> outOfRange = ConcurrentHashMap.newKeySet();
        cluster.relay.onResponse = (request, response) -> {
            if (response.errorCounts().containsKey(Errors.OFFSET_OUT_OF_RANGE)) {

                outOfRange.add(request.clientId() + "@" + request.to());
            }
        };
        // The margin covers the time in which the leader has renewed the preferences after the power loss.
        Thread.sleep(Math.max(0, expiryMs + 4000 - System.currentTimeMillis()));
        expired.countDown();
        Cluster.await(
                "the follower answers OFFSET_OUT_OF_RANGE to each consumer",
                () -> readers.stream().allMatch(reader -> outOfRange.contains(reader.getName() + "@" + FOLLOWER)));
        Cluster.say("the follower has answered each fetch with OFFSET_OUT_OF_RANGE");

        // A new record would move the positions, and a consumer discards a response for an earlier position.
        Thread.sleep(3000);
        cluster.relay.rule = request -> true;
        produce();
        Thread.sleep(5000);
        for (Reader reader : readers) {
            Cluster.say(String.format(
                    "group.protocol=%-8s auto.offset.reset=%-8s metadata.max.age.ms=%-6d  %s",
                    reader.protocol, reader.reset, reader.maxAgeMs, String.join(" ", reader.seen)));
        }
        boolean isOnlyFromFollower = outOfRange.size() == readers.size();
        return isOnlyFromFollower
                && readers.stream()
                        .allMatch(reader -> String.join(" ", reader.seen).equals(reader.expected()));
    }

    private void produce() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.address(LEADER), "acks", "all");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(Cluster.TOPIC, "record")).get();
        }
    }
}
