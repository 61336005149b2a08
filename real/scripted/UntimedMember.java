import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Kills a classic consumer whose join waits for a paused follower: see docs/findings/untimed-member.md. */
public final class UntimedMember {
    private static final String GROUP = "g";
    private static final String JOIN = "joins the consumer group using the classic protocol";
    /** The coordinator's write times out after five seconds. */
    private static final long LONG_PAUSE_MS = 6000;

    private static final long SHORT_PAUSE_MS = 2000;
    /** This is six session timeouts and three rebalance timeouts of the classic consumer. */
    private static final long WATCH_MS = 60_000;

    private final Cluster cluster = new Cluster();
    private volatile int partitionsOfSurvivor;

    public static void main(String[] args) throws Exception {
        UntimedMember experiment = new UntimedMember();
        experiment.cluster.exitAfter(() -> experiment.run(args.length > 0));
    }

    private boolean run(boolean isControl) throws Exception {
        cluster.isRelayed = false;
        cluster.start(
                List.of(101), List.of(1, 2), "offsets.topic.num.partitions=1\noffsets.topic.replication.factor=2");
        try (Admin admin = cluster.admin(1)) {
            admin.createPartitions(Map.of(Cluster.TOPIC, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            startSurvivor();
            int coordinator = describe(admin).coordinator().id();
            int follower = coordinator == 1 ? 2 : 1;
            killDuringJoin(coordinator, follower, isControl ? SHORT_PAUSE_MS : LONG_PAUSE_MS);
            Thread.sleep(WATCH_MS);
            if (hasRecovered(admin)) {
                return isControl;
            }
            cluster.signal(coordinator, "TERM");
            Cluster.say("the coordinator is shut down");
            Cluster.await("a has both partitions again", () -> partitionsOfSurvivor == 2);
            Cluster.say("a has both partitions again");
            return !isControl;
        }
    }

    private void startSurvivor() throws Exception {
        Thread thread = new Thread(() -> {
            KafkaConsumer<String, String> consumer =
                    consumer(cluster.address(1), Map.of("client.id", "a", "group.protocol", "consumer"));
            consumer.subscribe(List.of(Cluster.TOPIC));
            while (true) {
                consumer.poll(Duration.ofMillis(200));
                partitionsOfSurvivor = consumer.assignment().size();
            }
        });
        thread.setDaemon(true);
        thread.start();
        Cluster.await("a has both partitions", () -> partitionsOfSurvivor == 2);
        Cluster.say("a has both partitions");
    }

    private void killDuringJoin(int coordinator, int follower, long pauseMs) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("java.class.path");
        String main = ClassicConsumer.class.getName();
        Process process = new ProcessBuilder(java, "-Dlevel=INFO", "-cp", classPath, main, cluster.address(coordinator))
                .redirectErrorStream(true)
                .redirectOutput(new File("b.log"))
                .start();
        try {
            Cluster.await("b is connected", () -> logContains("b", ClassicConsumer.READY));
            cluster.signal(follower, "STOP");
            process.getOutputStream().close();
            if (!Cluster.becomesTrue(SHORT_PAUSE_MS, () -> logContains(String.valueOf(coordinator), JOIN))) {
                throw new IllegalStateException("b has not joined at the start of the pause");
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
        Cluster.say("broker " + follower + " is paused, and b is killed during its join");
        Thread.sleep(pauseMs);
        cluster.signal(follower, "CONT");
        Cluster.say("broker " + follower + " continues");
    }

    private boolean hasRecovered(Admin admin) throws Exception {
        ConsumerGroupDescription group = describe(admin);
        List<String> members = group.members().stream()
                .map(member -> member.clientId() + " with the target "
                        + member.targetAssignment().orElseThrow().topicPartitions())
                .sorted()
                .toList();
        Cluster.say("the group is " + group.groupState() + ", and its members are " + members);
        Cluster.say("a reads " + partitionsOfSurvivor + " of 2 partitions");
        return partitionsOfSurvivor == 2 && members.size() == 1;
    }

    private static ConsumerGroupDescription describe(Admin admin) throws Exception {
        return admin.describeConsumerGroups(List.of(GROUP)).all().get().get(GROUP);
    }

    private static boolean logContains(String name, String text) throws IOException {
        return Files.readString(Path.of(name + ".log")).contains(text);
    }

    private static KafkaConsumer<String, String> consumer(String address, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(Map.of("bootstrap.servers", address, "group.id", GROUP));
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /** The process of the consumer b, which joins the group when its standard input is closed. */
    public static final class ClassicConsumer {
        static final String READY = "ready to join";

        private ClassicConsumer() {}

        public static void main(String[] args) throws IOException {
            Map<String, Object> settings =
                    Map.of("client.id", "b", "session.timeout.ms", 10_000, "max.poll.interval.ms", 20_000);
            try (KafkaConsumer<String, String> consumer = consumer(args[0], settings)) {
                // This finds the coordinator now, so that the consumer does not ask the paused broker for it.
                consumer.committed(Set.of(new TopicPartition(Cluster.TOPIC, 0)));
                System.out.println(READY);
                System.in.readAllBytes();
                consumer.subscribe(List.of(Cluster.TOPIC));
                consumer.poll(Duration.ofMillis(WATCH_MS));
            }
        }
    }
}
