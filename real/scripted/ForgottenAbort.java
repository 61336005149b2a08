import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/**
 * Shows with the UnifiedLog of 4.4.0 how a follower forgets an aborted transaction if its recovery cannot write the
 * transaction index. This is a consequence of `full-disk`.
 *
 * <p>The arguments are an empty folder, and `control` to let the write succeed. The exit code is 0 if a read with
 * `read_committed` returns the aborted record without its aborted transaction, and 1 otherwise.
 */
public final class ForgottenAbort {
    private static final long PRODUCER_ID = 7;
    private static final short PRODUCER_EPOCH = 0;
    private static final int HOUR_MS = 3_600_000;

    private ForgottenAbort() {}

    public static void main(String[] args) throws IOException {
        File folder = Files.createDirectory(Path.of(args[0], "t-0")).toFile();
        try (UnifiedLog log = open(folder, false)) {
            replicate(log);
        }
        try (UnifiedLog log = args.length == 1 ? recoverWithFailedWrite(folder) : open(folder, false)) {
            System.out.println("recovered: log end offset " + log.logEndOffset());
            replicate(log);
            read("replicated", log);
        }
        FetchDataInfo data = read("after a clean restart", open(folder, true));
        boolean isForgotten = data.records.sizeInBytes() > 0
                && data.abortedTransactions.orElseThrow().isEmpty();
        Runtime.getRuntime().halt(isForgotten ? 0 : 1);
    }

    /** A link into a missing folder makes the write of the index fail, as a full disk does. */
    private static UnifiedLog recoverWithFailedWrite(File folder) throws IOException {
        Path index = LogFileUtils.transactionIndexFile(folder, 0).toPath();
        Files.delete(index);
        Files.createSymbolicLink(index, Path.of("missing", "index"));
        try {
            return open(folder, false);
        } catch (IOException failure) {
            System.out.println("the recovery fails: " + failure);
        } finally {
            Files.delete(index);
        }
        return open(folder, false);
    }

    /** Appends what the log lacks of a transactional record, its abort marker and a later record. */
    private static void replicate(UnifiedLog log) {
        long nowMs = System.currentTimeMillis();
        SimpleRecord record = new SimpleRecord(nowMs, new byte[1]);
        EndTransactionMarker abort = new EndTransactionMarker(ControlRecordType.ABORT, 0);
        MemoryRecords[] batches = {
            MemoryRecords.withTransactionalRecords(0, Compression.NONE, PRODUCER_ID, PRODUCER_EPOCH, 0, 0, record),
            MemoryRecords.withEndTransactionMarker(1, nowMs, 0, PRODUCER_ID, PRODUCER_EPOCH, abort),
            MemoryRecords.withRecords(2, Compression.NONE, 0, record)
        };
        for (int offset = (int) log.logEndOffset(); offset < batches.length; offset++) {
            try {
                log.appendAsFollower(batches[offset], 0);
            } catch (IllegalArgumentException refusal) {
                // A broker stops fetching the partition here, and continues in the next leader epoch.
                System.out.println("the append at offset " + offset + " throws " + refusal);
            }
        }
    }

    private static FetchDataInfo read(String when, UnifiedLog log) throws IOException {
        log.updateHighWatermark(log.logEndOffset());
        FetchDataInfo data = log.read(0, Integer.MAX_VALUE, FetchIsolation.TXN_COMMITTED, true);
        System.out.println(when + ": log end offset " + log.logEndOffset() + ", last stable offset "
                + log.lastStableOffset() + ", aborted transactions " + data.abortedTransactions.orElseThrow());
        return data;
    }

    private static UnifiedLog open(File folder, boolean hadCleanShutdown) throws IOException {
        KafkaScheduler scheduler = new KafkaScheduler(1);
        scheduler.startup();
        return UnifiedLog.create(
                folder,
                new LogConfig(Map.of()),
                0,
                0,
                scheduler,
                new BrokerTopicStats(),
                Time.SYSTEM,
                HOUR_MS,
                new ProducerStateManagerConfig(HOUR_MS, false),
                HOUR_MS,
                new LogDirFailureChannel(1),
                hadCleanShutdown,
                Optional.empty());
    }
}
