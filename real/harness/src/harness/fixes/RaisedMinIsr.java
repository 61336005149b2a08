package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import harness.release.Values;
import java.util.ArrayList;
import java.util.List;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * A leader commits under the old {@code min.insync.replicas}, while the controller fills the ELR under the new one.
 *
 * <p>In Kafka, a higher minimum would raise each partition epoch, so that no proposal from before it is accepted. And
 * {@code BrokerMetadataPublisher.onMetadataUpdate} would apply the settings before the partitions.
 */
public final class RaisedMinIsr {
    private RaisedMinIsr() {}

    @Hook.After(MinimumChange.CLEARS_ELR)
    public static Object raiseEpochs(Object result, Object configuration, Object[] arguments) {
        List<ApiMessageAndVersion> records = new ArrayList<>(Values.<List<ApiMessageAndVersion>>cast(result));
        for (MinimumChange change : MinimumChange.all(result, configuration, arguments)) {
            // Kafka raises the epoch itself where it clears an ELR.
            boolean keepsEpoch = change.state().hasLeader() && !change.hasElr();
            if (keepsEpoch && change.newMinimum() > change.oldMinimum() && Fixes.applies("raised-min-isr")) {
                records.add(MinimumChange.nextEpoch(change.topicId(), change.number()));
            }
        }
        return records;
    }

    @Hook.Before("BrokerMetadataPublisher.onMetadataUpdate")
    public static void applySettingsFirst(Object publisher, Object[] arguments) {
        MetadataDelta delta = (MetadataDelta) arguments[0];
        MetadataImage image = (MetadataImage) arguments[1];
        if (delta.configsDelta() == null || delta.topicsDelta() == null) {
            return;
        }
        ReplicaManager replicas = Members.get(publisher, "replicaManager");
        var led = delta.topicsDelta().localChanges(replicas.config().nodeId()).leaders();
        if (led.keySet().stream().anyMatch(name -> rises(replicas, name, image)) && Fixes.applies("raised-min-isr")) {
            Members.call(Members.get(publisher, "dynamicConfigPublisher"), "onMetadataUpdate", delta, image);
        }
    }

    private static boolean rises(ReplicaManager replicas, TopicPartition name, MetadataImage image) {
        var partition = replicas.onlinePartition(name);
        String minimum = image.configs()
                .configMapForResource(new ConfigResource(ConfigResource.Type.TOPIC, name.topic()))
                .get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
        return minimum != null
                && partition.isDefined()
                && partition.get().log().exists(log -> log.config().minInSyncReplicas < Integer.parseInt(minimum));
    }
}
