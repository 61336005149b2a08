import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kills a broker at the end of a move between its log directories: see docs/findings/interrupted-swap.md. */
public final class InterruptedSwap {
    private static final int CONTROLLER = 101;
    private static final int BROKER = 1;
    private static final TopicPartition PARTITION = new TopicPartition(Cluster.TOPIC, 0);
    private static final String FOLDER = PARTITION.toString();
    private static final String EXCEPTION = "Duplicate log directories for " + FOLDER;
    private static final int RECORDS = 100;
    /** The signal races with the second rename, so it can come too late. */
    private static final int ATTEMPTS = 5;

    private final Cluster cluster = new Cluster();
    private Path source = cluster.data(BROKER).toAbsolutePath();
    private Path destination = Path.of("second-" + BROKER).toAbsolutePath();

    public static void main(String[] args) throws Exception {
        InterruptedSwap experiment = new InterruptedSwap();
        experiment.cluster.exitAfter(args.length > 0 ? experiment::runControl : experiment::run);
    }

    private boolean run() throws Exception {
        prepare();
        killBetweenRenames();
        if (starts() || starts()) {
            hasAllRecords();
            return false;
        }
        Files.move(source.resolve(FOLDER), Path.of("removed-" + FOLDER));
        Cluster.say("the operator removes " + FOLDER + " from the source directory");
        return starts() && hasAllRecords();
    }

    private boolean runControl() throws Exception {
        prepare();
        moveAndKillAt(source, FOLDER + "\\..*-delete");
        return starts() && hasAllRecords();
    }

    private void prepare() throws Exception {
        cluster.isRelayed = false;
        cluster.start(List.of(CONTROLLER), List.of(BROKER), "log.dirs=" + source + "," + destination);
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.address(BROKER));
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int number = 0; number < RECORDS; number++) {
                producer.send(new ProducerRecord<>(Cluster.TOPIC, "m" + number)).get();
            }
        }
        if (!Files.exists(source.resolve(FOLDER))) {
            reverseDirection();
        }
    }

    private void killBetweenRenames() throws Exception {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            moveAndKillAt(destination, FOLDER);
            if (Files.exists(source.resolve(FOLDER))) {
                return;
            }
            if (!starts()) {
                throw new IllegalStateException("the broker does not start, although it has renamed both folders");
            }
            reverseDirection();
        }
        throw new IllegalStateException("each signal came after the second rename");
    }

    private void reverseDirection() {
        Path previous = source;
        source = destination;
        destination = previous;
    }

    /** Moves the replica, and kills the broker as soon as a matching name appears in the directory. */
    private void moveAndKillAt(Path directory, String pattern) throws Exception {
        try (WatchService watcher = FileSystems.getDefault().newWatchService();
                Admin admin = cluster.admin(BROKER)) {
            directory.register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
            admin.alterReplicaLogDirs(
                    Map.of(new TopicPartitionReplica(Cluster.TOPIC, 0, BROKER), destination.toString()));
            awaitName(watcher, pattern);
            cluster.kill(BROKER);
        }
        Cluster.say("the broker is killed; the source has " + folders(source) + ", and the destination has "
                + folders(destination));
    }

    private static void awaitName(WatchService watcher, String pattern) throws InterruptedException {
        while (true) {
            WatchKey key = watcher.poll(2, TimeUnit.MINUTES);
            if (key == null) {
                throw new IllegalStateException("the move has not ended");
            }
            if (key.pollEvents().stream()
                    .anyMatch(event -> String.valueOf(event.context()).matches(pattern))) {
                return;
            }
            key.reset();
        }
    }

    private static List<String> folders(Path directory) {
        return List.of(directory.toFile().list((parent, name) -> name.startsWith(FOLDER)));
    }

    /** Starts the broker, and returns false if it exits because of the two folders. */
    private boolean starts() throws Exception {
        Path log = Path.of(BROKER + ".log");
        int oldLines = Files.readAllLines(log).size();
        cluster.start(BROKER);
        Cluster.await("the broker serves or exits", () -> !cluster.isRunning(BROKER) || cluster.serves(BROKER));
        if (cluster.isRunning(BROKER)) {
            Cluster.say("the broker has started");
            return true;
        }
        if (Files.readAllLines(log).stream().skip(oldLines).noneMatch(line -> line.contains(EXCEPTION))) {
            throw new IllegalStateException("the broker has exited for another reason");
        }
        Cluster.say("the broker has exited with \"" + EXCEPTION + "\"");
        return false;
    }

    private boolean hasAllRecords() throws Exception {
        try (Admin admin = cluster.admin(BROKER)) {
            long end = admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
                    .partitionResult(PARTITION)
                    .get()
                    .offset();
            Cluster.say("the log ends at offset " + end + " of " + RECORDS + "; the source has " + folders(source));
            return end == RECORDS;
        }
    }
}
