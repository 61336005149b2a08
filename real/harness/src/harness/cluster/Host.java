package harness.cluster;

import harness.release.Unchecked;
import harness.report.Batches;
import harness.report.Batches.Batch;
import harness.report.Report;
import harness.report.Topics;
import harness.runtime.Disk;
import java.io.File;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.Uuid;

/** What outlives the process of a broker: its settings and its disk. */
final class Host {
    /** Parsing the settings takes longer than a run, and no run changes them. */
    private static final Map<Properties, KafkaConfig> CONFIGS = new HashMap<>();

    private final int id;
    private final Disk disk;
    private final Topics topics;
    private final KafkaConfig config;
    private int formats;

    Host(int id, File root, Setup setup, Topics topics) {
        this.id = id;
        this.topics = topics;
        disk = new Disk(new File(root, "broker-" + id));
        config = CONFIGS.computeIfAbsent(properties(setup), all -> KafkaConfig.fromProps(all, false));
    }

    int id() {
        return id;
    }

    Disk disk() {
        return disk;
    }

    KafkaConfig config() {
        return config;
    }

    /** Empties the disk, and gives it a new directory id. */
    void format() {
        disk.erase();
        // The first hundred ids are reserved.
        Uuid directory = new Uuid(id + 1L, 100 + formats++);
        String identity =
                "version=1\nnode.id=" + id + "\ncluster.id=" + Cluster.ID + "\ndirectory.id=" + directory + "\n";
        Unchecked.run(() -> Files.writeString(new File(disk.folder(), "meta.properties").toPath(), identity));
        reportRecords();
    }

    /**
     * Removes the last records of each log, in whole batches, and only those that Kafka has not forced to disk.
     *
     * @param records the largest number of lost records for each partition, or one number for all of them
     */
    void losePower(List<Integer> records) {
        for (int partition = 0; partition < topics.count(); partition++) {
            List<File> segments = Batches.segments(folderOf(partition));
            int left = records.get(Math.min(partition, records.size() - 1));
            for (int index = segments.size() - 1; index >= 0 && left > 0; index--) {
                left = cut(segments, index, left);
            }
            segments.forEach(disk::persist);
        }
        reportRecords();
    }

    /** Cuts a segment, and returns the number of records that earlier ones may still lose. */
    private int cut(List<File> segments, int index, int records) {
        File segment = segments.get(index);
        List<Batch> batches = Batches.of(segment);
        int left = records;
        for (int last = batches.size() - 1; last >= 0; last--) {
            Batch batch = batches.get(last);
            if (batch.count() > left || batch.position() < disk.durableBytes(segment)) {
                return 0;
            }
            left -= batch.count();
            truncate(segment, batch.position());
            // A file system that keeps a later segment would leave a gap. It is unknown whether any does.
            segments.subList(index + 1, segments.size()).forEach(Disk::delete);
        }
        return left;
    }

    private static void truncate(File segment, long size) {
        Unchecked.run(() -> {
            try (RandomAccessFile file = new RandomAccessFile(segment, "rw")) {
                file.setLength(size);
            }
        });
    }

    private void reportRecords() {
        for (int partition = 0; partition < topics.count(); partition++) {
            Report.add("records").number(id).number(partition).word(Batches.text(folderOf(partition)));
        }
    }

    File folderOf(int partition) {
        return new File(disk.folder(), topics.get(partition).toString());
    }

    private Properties properties(Setup setup) {
        Properties all = new Properties();
        all.putAll(setup.settings());
        all.put("process.roles", "broker");
        all.put("node.id", String.valueOf(id));
        all.put("log.dirs", disk.folder().getPath());
        all.put("listeners", Envelope.LISTENER + "://broker" + id + ":9092");
        all.put("controller.listener.names", "CONTROLLER");
        all.put("controller.quorum.voters", Controller.ID + "@localhost:9093");
        all.put("log.cleaner.enable", "false");
        all.put("log.index.size.max.bytes", "1024");
        // A clock advances with each timer that fires, and that must not end these waits. Only a fault does.
        all.put("initial.broker.registration.timeout.ms", String.valueOf(Integer.MAX_VALUE));
        all.put("replica.lag.time.max.ms", String.valueOf(Integer.MAX_VALUE));
        return all;
    }
}
