package harness.fixes;

import harness.release.Members;
import harness.release.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** A partition whose topic gets a new {@code min.insync.replicas}, so that the controller clears its ELR. */
record MinimumChange(Uuid topicId, int number, PartitionRegistration state, int oldMinimum, int newMinimum) {
    /** The method that adds a {@code ClearElrRecord} to the records of changed settings. */
    static final String CLEARS_ELR = "ConfigurationControlManager.createClearElrRecordsAsNeeded";

    /** The first version of {@code PartitionChangeRecord} that has an ELR. */
    private static final short RECORD_VERSION = 2;

    /**
     * Returns the partitions that a call of {@link #CLEARS_ELR} is about. Its result is empty without the ELR feature.
     */
    static List<MinimumChange> all(Object result, Object configuration, Object[] arguments) {
        List<MinimumChange> changes = new ArrayList<>();
        if (((List<?>) result).isEmpty()) {
            return changes;
        }
        for (ApiMessageAndVersion record : Values.<List<ApiMessageAndVersion>>cast(arguments[0])) {
            if (record.message() instanceof ConfigRecord setting && isMinimumOfTopic(setting)) {
                addPartitions(changes, configuration, setting);
            }
        }
        return changes;
    }

    /** Returns the minimum that is configured for a topic. */
    static int configuredMinimum(Object configuration, String topic) {
        ConfigEntry entry =
                Members.call(configuration, "getTopicConfig", topic, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
        return Integer.parseInt(entry.value());
    }

    /** Returns a record that changes nothing but the partition epoch. */
    static ApiMessageAndVersion nextEpoch(Uuid topicId, int number) {
        return new ApiMessageAndVersion(
                new PartitionChangeRecord().setTopicId(topicId).setPartitionId(number), RECORD_VERSION);
    }

    /**
     * Returns records that clear each ELR except those of some partitions. Each {@code ClearElrRecord} becomes one
     * {@code PartitionChangeRecord} for each partition that it would change, so the partition epochs stay the same.
     */
    static List<ApiMessageAndVersion> sparing(Object result, List<MinimumChange> all, Predicate<MinimumChange> keeps) {
        List<ApiMessageAndVersion> records = new ArrayList<>(Values.<List<ApiMessageAndVersion>>cast(result));
        if (records.removeIf(record -> record.message() instanceof ClearElrRecord)) {
            all.stream().filter(MinimumChange::hasElr).forEach(change -> records.add(change.clearing()));
        }
        for (MinimumChange change : all.stream().filter(keeps).toList()) {
            records.replaceAll(
                    record -> record.equals(change.clearing()) ? nextEpoch(change.topicId, change.number) : record);
        }
        return records;
    }

    /** Returns true if the partition has an ELR or a last known leader to lose. */
    boolean hasElr() {
        return state.elr.length > 0 || state.lastKnownElr.length > 0;
    }

    private ApiMessageAndVersion clearing() {
        ApiMessageAndVersion record = nextEpoch(topicId, number);
        ((PartitionChangeRecord) record.message())
                .setEligibleLeaderReplicas(List.of())
                .setLastKnownElr(List.of());
        return record;
    }

    private static boolean isMinimumOfTopic(ConfigRecord setting) {
        return setting.resourceType() == ConfigResource.Type.TOPIC.id()
                && setting.name().equals(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                && setting.value() != null;
    }

    private static void addPartitions(List<MinimumChange> changes, Object configuration, ConfigRecord setting) {
        // The manager of settings knows the controller only through this inner class.
        Object controller = Members.outer(Members.get(configuration, "existenceChecker"));
        Object replication = Members.get(controller, "replicationControl");
        Uuid topicId =
                Members.<Map<String, Uuid>>get(replication, "topicsByName").get(setting.resourceName());
        if (topicId == null) {
            return;
        }
        Object topic = Members.<Map<Uuid, ?>>get(replication, "topics").get(topicId);
        int oldMinimum = configuredMinimum(configuration, setting.resourceName());
        int newMinimum = Integer.parseInt(setting.value());
        Map<Integer, PartitionRegistration> partitions = Members.get(topic, "parts");
        new TreeMap<>(partitions)
                .forEach((number, state) ->
                        changes.add(new MinimumChange(topicId, number, state, oldMinimum, newMinimum)));
    }
}
