import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogOffsetsListener;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;

/**
 * Recovers an intact log on a full file system with Kafka's own UnifiedLog, of 3.9 or 4.x.
 *
 * <p>The arguments are a folder on a small file system of its own, and `control` to leave the space free. The exit code
 * is 0 if records are lost, and 1 if none is. A tmpfs does not work, because it needs space even to read a hole of a
 * mapped index. The releases differ in packages and parameters, so the program uses reflection.
 */
public final class FullDisk {
    private static final int RECORDS = 25;
    private static final int RECORD_BYTES = 1_000;
    private static final long FILE_SYSTEM_BYTES_MAX = 64 << 20;
    private static final int HOUR_MS = 3_600_000;

    private FullDisk() {}

    public static void main(String[] args) throws Exception {
        Path disk = Path.of(args[0]);
        if (Files.getFileStore(disk).getTotalSpace() > FILE_SYSTEM_BYTES_MAX) {
            System.err.println("this program fills the file system of " + disk + ", so that must have at most 64 MiB");
            System.exit(2);
        }
        File folder = Files.createDirectory(disk.resolve("t-0")).toFile();
        Object log = open(folder);
        for (int count = 0; count < RECORDS; count++) {
            append(log);
        }
        log.getClass().getMethod("flush", boolean.class).invoke(log, true);
        System.out.println("written and flushed: " + describe(log, folder));

        Path filler = disk.resolve("filler");
        if (args.length == 1) {
            fill(filler);
        }
        try {
            System.out.println("recovered: " + describe(open(folder), folder));
        } catch (InvocationTargetException failure) {
            System.out.println("the recovery fails: " + failure.getCause());
        }

        Files.deleteIfExists(filler);
        log = open(folder);
        boolean isLost = endOffset(log) < RECORDS;
        System.out.println("recovered with free space: " + describe(log, folder));
        Runtime.getRuntime().halt(isLost ? 0 : 1);
    }

    private static void fill(Path filler) {
        try (OutputStream out = Files.newOutputStream(filler)) {
            while (true) {
                out.write(new byte[4096]);
            }
        } catch (IOException full) {
            System.out.println("filled: " + full.getMessage());
        }
    }

    /** Describes a log. The caller abandons it as a crash does, because a close would write the producer snapshot. */
    private static String describe(Object log, File folder) throws Exception {
        return "log end offset " + endOffset(log) + ", " + new File(folder, "0".repeat(20) + ".log").length()
                + " bytes";
    }

    private static long endOffset(Object log) throws Exception {
        return (long) log.getClass().getMethod("logEndOffset").invoke(log);
    }

    /** Loads a log as a broker does after an unclean shutdown. */
    private static Object open(File folder) throws Exception {
        Class<?> type = find("org.apache.kafka.storage.internals.log.UnifiedLog", "kafka.log.UnifiedLog");
        boolean isScala = type.getName().startsWith("kafka.");
        Object statistics = find(
                        "org.apache.kafka.storage.log.metrics.BrokerTopicStats", "kafka.server.BrokerTopicStats")
                .getConstructor(boolean.class)
                .newInstance(false);
        KafkaScheduler scheduler = new KafkaScheduler(1);
        scheduler.startup();
        List<Object> arguments = new ArrayList<>(List.of(
                folder,
                new LogConfig(Map.of()),
                0L,
                0L,
                scheduler,
                statistics,
                Time.SYSTEM,
                HOUR_MS,
                new ProducerStateManagerConfig(HOUR_MS, false),
                HOUR_MS,
                new LogDirFailureChannel(1),
                false));
        arguments.addAll(
                isScala
                        ? List.of(
                                scala.Option.empty(),
                                true,
                                new ConcurrentHashMap<>(),
                                false,
                                LogOffsetsListener.NO_OP_OFFSETS_LISTENER)
                        : List.of(Optional.empty()));
        return shortest(type, isScala ? "apply" : "create").invoke(null, arguments.toArray());
    }

    private static void append(Object log) throws Exception {
        String[] packages = {"org.apache.kafka.common.record.internal.", "org.apache.kafka.common.record."};
        Class<?> record = find(packages[0] + "SimpleRecord", packages[1] + "SimpleRecord");
        Object one = Array.newInstance(record, 1);
        Array.set(one, 0, record.getConstructor(byte[].class).newInstance((Object) new byte[RECORD_BYTES]));
        Object batch = find(packages[0] + "MemoryRecords", packages[1] + "MemoryRecords")
                .getMethod("withRecords", Compression.class, one.getClass())
                .invoke(null, Compression.NONE, one);
        Method append = shortest(log.getClass(), "appendAsLeader");
        List<Object> arguments = new ArrayList<>(List.of(batch, 0));
        while (arguments.size() < append.getParameterCount()) {
            // Scala compiles each default argument to a method.
            arguments.add(log.getClass()
                    .getMethod("appendAsLeader$default$" + (arguments.size() + 1))
                    .invoke(log));
        }
        append.invoke(log, arguments.toArray());
    }

    private static Method shortest(Class<?> type, String name) {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals(name))
                .min(Comparator.comparingInt(Method::getParameterCount))
                .orElseThrow();
    }

    private static Class<?> find(String name, String earlierName) throws ClassNotFoundException {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException moved) {
            return Class.forName(earlierName);
        }
    }
}
