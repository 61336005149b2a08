import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Runs one command of client.py for each line of standard input, and responds with one line. */
public final class Client {
    private static final List<List<Integer>> ASSIGNMENTS = List.of(
            List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2), List.of(1, 3, 2), List.of(2, 1, 3), List.of(3, 2, 1));
    private static final int PARTITIONS_PER_TOPIC = 50;
    private static final TopicPartition LARGE = new TopicPartition("large", 0);

    private final String bootstrap;
    private final Admin admin;
    private final List<TopicPartition> partitions = new ArrayList<>();

    private Client(String bootstrap) {
        this.bootstrap = bootstrap;
        this.admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    public static void main(String[] arguments) throws Exception {
        var client = new Client(arguments[0]);
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ");
            var numbers = Arrays.stream(words).skip(1).map(Integer::valueOf).toList();
            try {
                System.out.println("ok " + client.run(words[0], numbers));
            } catch (Exception error) {
                System.out.println("error " + error.toString().replace('\n', ' '));
            }
        }
    }

    private String run(String command, List<Integer> numbers) throws Exception {
        switch (command) {
            case "create" -> create(numbers.getFirst());
            case "write" -> write(partitions, 100, 1);
            case "elect" -> electPreferredLeaders();
            case "fill-large" -> fillLarge(numbers.getFirst());
            case "assign-large" -> assignLarge(numbers);
            case "describe" -> {
                return describe();
            }
            default -> throw new IllegalArgumentException("unknown command " + command);
        }
        return "";
    }

    private void create(int size) throws Exception {
        Map<String, Map<Integer, List<Integer>>> topics = new HashMap<>();
        for (int index = 0; index < size; index++) {
            var partition = new TopicPartition("t" + index / PARTITIONS_PER_TOPIC, index % PARTITIONS_PER_TOPIC);
            partitions.add(partition);
            topics.computeIfAbsent(partition.topic(), _ -> new HashMap<>())
                    .put(partition.partition(), ASSIGNMENTS.get(index % ASSIGNMENTS.size()));
        }

        for (var topic : topics.entrySet()) {
            admin.createTopics(List.of(new NewTopic(topic.getKey(), topic.getValue()))).all().get();
        }
    }

    private void electPreferredLeaders() throws Exception {
        // An older admin client would keep sending this request to a former ZooKeeper controller until its metadata expires.
        try (var fresh = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            fresh.electLeaders(ElectionType.PREFERRED, null).partitions().get();
        }
    }

    /** Returns a word such as `t0-7:2:2:3` for each partition: the name, the leader, the preferred leader and the ISR's size. */
    private String describe() throws Exception {
        var names = partitions.stream().map(TopicPartition::topic).distinct().toList();
        List<String> words = new ArrayList<>();
        for (var topic : admin.describeTopics(names).allTopicNames().get().values()) {
            for (var state : topic.partitions()) {
                int leader = state.leader() == null ? -1 : state.leader().id();
                int preferred = state.replicas().getFirst().id();
                words.add("%s-%d:%d:%d:%d".formatted(topic.name(), state.partition(), leader, preferred, state.isr().size()));
            }
        }
        return String.join(" ", words);
    }

    /** Writes with acks=all. The producer is new, so that it has no stale metadata and is in no backoff. */
    private void write(List<TopicPartition> targets, int recordBytes, int recordsPerPartition) throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrap,
                "acks", "all",
                "enable.idempotence", "false",
                "linger.ms", "20",
                "batch.size", "1024",
                "retry.backoff.ms", "50",
                "retry.backoff.max.ms", "50");
        byte[] value = new byte[recordBytes];

        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> results = new ArrayList<>();
            for (var target : targets) {
                for (int record = 0; record < recordsPerPartition; record++) {
                    results.add(producer.send(new ProducerRecord<>(target.topic(), target.partition(), null, value)));
                }
            }
            for (var result : results) {
                result.get();
            }
        }
    }

    /** Creates a partition whose only replica is on broker 1, and writes ten batches for each megabyte. */
    private void fillLarge(int megabytes) throws Exception {
        admin.createTopics(List.of(new NewTopic(LARGE.topic(), Map.of(0, List.of(1))))).all().get();
        write(List.of(LARGE), 100_000, 10 * megabytes);
    }

    private void assignLarge(List<Integer> replicas) throws Exception {
        // If a replica is removed while it is still being added, a KRaft controller may never finish the reassignment.
        while (!admin.listPartitionReassignments().reassignments().get().isEmpty()) {
            Thread.sleep(100);
        }

        admin.alterPartitionReassignments(Map.of(LARGE, Optional.of(new NewPartitionReassignment(replicas)))).all().get();
    }
}
