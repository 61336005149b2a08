package plane;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.timeline.SnapshotRegistry;

/** Hosts a `GroupCoordinatorShard` with a virtual clock. Each write is replicated at once. Kafka: `CoordinatorRuntime`. */
final class Shard {
    private static final Map<String, String> SETTINGS = Map.of(
        "group.consumer.assignment.interval.ms", "0", "group.consumer.assignor.offload.enable", "false",
        "group.consumer.assignors", Sorted.Uniform.class.getName() + "," + Sorted.Range.class.getName());
    private static final GroupCoordinatorConfig CONFIG = config();
    private static final GroupCoordinatorMetrics METRICS = new GroupCoordinatorMetrics();

    private record Timeout(long deadline, Object operation) {}

    GroupCoordinatorShard coordinator;
    private final Object image;
    private final List<Object> log = new ArrayList<>();
    /** In the order in which they were set. */
    private final Map<String, Timeout> timers = new LinkedHashMap<>();
    private long now;

    /** `topics` has the number of partitions of each topic. */
    Shard(Map<String, Integer> topics) {
        image = image(topics);
        load();
    }

    private static GroupCoordinatorConfig config() {
        if (Releases.has(GroupCoordinatorConfig.class, "fromProps")) {
            return Releases.call(GroupCoordinatorConfig.class, "fromProps", SETTINGS);
        }
        var all = new ConfigDef();
        for (Field field : GroupCoordinatorConfig.class.getFields()) {
            if (field.getType() == ConfigDef.class) {
                ((ConfigDef) Releases.unwrapped(() -> field.get(null))).configKeys().values().forEach(all::define);
            }
        }
        return new GroupCoordinatorConfig(new AbstractConfig(all, SETTINGS, false));
    }

    /** Topics have single letters as names. As in the model, their ids compare like the names, and a hash map has them in reverse. */
    static Uuid topicId(String name) {
        return new Uuid(name.charAt(0), name.charAt(0) ^ ('z' - name.charAt(0)));
    }

    static String topicName(Uuid id) {
        return String.valueOf((char) id.getMostSignificantBits());
    }

    private static Object image(Map<String, Integer> topics) {
        var builder = Releases.make(Releases.type(MetadataDelta.class.getName() + "$Builder"));
        Releases.set(builder, "setImage", MetadataImage.EMPTY);
        MetadataDelta delta = Releases.call(builder, "build");
        topics.forEach((name, count) -> {
            delta.replay(new TopicRecord().setName(name).setTopicId(topicId(name)));
            for (int number = 0; number < count; number++) {
                delta.replay(new PartitionRecord().setTopicId(topicId(name)).setPartitionId(number));
            }
        });
        MetadataImage image = delta.apply(MetadataProvenance.EMPTY);
        boolean isPlain = Releases.methods(GroupCoordinatorShard.class, "onLoaded").get(0).getParameterTypes()[0].isInstance(image);
        return isPlain ? image : Releases.make(Releases.type("org.apache.kafka.coordinator.common.runtime.KRaftCoordinatorMetadataImage"), image);
    }

    /** Starts a coordinator from the log. */
    private void load() {
        Class<?> type = GroupCoordinatorShard.Builder.class;
        Class<?>[] parameters = type.getConstructors()[0].getParameterTypes();
        Object builder = Releases.make(type, CONFIG, parameters.length > 1 ? groupSettings(parameters[1]) : CONFIG);
        Releases.set(builder, "withLogContext", Releases.LOG);
        Releases.set(builder, "withSnapshotRegistry", Releases.make(SnapshotRegistry.class, Releases.LOG));
        Releases.set(builder, "withTime", Releases.proxy(Time.class,
            (self, method, arguments) -> method.getName().equals("nanoseconds") ? now * 1_000_000 : now));
        Releases.set(builder, "withCoordinatorMetrics", METRICS);
        Releases.set(builder, "withTopicPartition", new TopicPartition("__consumer_offsets", 0));
        Releases.set(builder, "withAuthorizer", Optional.empty());
        Releases.set(builder, "withAuthorizerPlugin", Optional.empty());
        Releases.setMade(builder, "withTimer", timer -> Releases.proxy(timer, (self, method, arguments) -> timer(method, arguments)));
        Releases.setMade(builder, "withExecutor",
            executor -> Releases.proxy(executor, (self, method, arguments) -> Releases.zero(method.getReturnType())));
        coordinator = Releases.call(builder, "build");
        for (int offset = 0; offset < log.size(); offset++) {
            replay(offset);
        }
        Releases.call(coordinator, "onLoaded", image);
    }

    /** Returns a `GroupConfigManager` without settings of single groups. */
    private static Object groupSettings(Class<?> type) {
        Class<?> share = Releases.type("org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig");
        return Releases.make(type, Map.of(), CONFIG, Releases.has(share, "fromProps") ? Releases.call(share, "fromProps", Map.of()) : CONFIG);
    }

    private Object timer(Method method, Object[] arguments) {
        String key = (String) arguments[0];
        if (method.getName().equals("isScheduled")) {
            return timers.containsKey(key);
        }
        if (method.getName().equals("scheduleIfAbsent") && timers.containsKey(key)) {
            return null;
        }
        timers.remove(key);
        if (!method.getName().equals("cancel")) {
            timers.put(key, new Timeout(now + ((TimeUnit) arguments[2]).toMillis((long) arguments[1]), arguments[arguments.length - 1]));
        }
        return null;
    }

    private void replay(int offset) {
        var all = Releases.methods(coordinator, "replay").stream();
        Method replay = all.filter(method -> method.getParameterCount() == 4).findFirst().orElseThrow();
        Releases.invoke(replay, coordinator, (long) offset, -1L, (short) -1, log.get(offset));
    }

    /** Writes the records of a `CoordinatorResult`, and returns its response. */
    <T> T write(Object result) {
        for (Object record : Releases.<List<?>>call(result, "records")) {
            log.add(record);
            if (Releases.<Boolean>call(result, "replayRecords")) {
                replay(log.size() - 1);
            }
        }
        CompletableFuture<Void> appended = Releases.call(result, "appendFuture");
        if (appended != null) {
            appended.complete(null);
        }
        return Releases.call(result, "response");
    }

    void pass(long milliseconds) {
        long end = now + milliseconds;
        while (true) {
            var next = timers.entrySet().stream().min(Comparator.comparing(timer -> timer.getValue().deadline()));
            if (next.isEmpty() || next.get().getValue().deadline() > end) {
                break;
            }
            Timeout due = timers.remove(next.get().getKey());
            now = due.deadline();
            write(Releases.call(due.operation(), "generateRecords"));
        }
        now = end;
    }

    /** Replaces the coordinator by one that reads the log. */
    void failOver() {
        coordinator.onUnloaded();
        timers.clear();
        load();
    }
}
