package org.apache.kafka.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.KafkaConfigSchema;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.config.ConfigSynonym;
import org.apache.kafka.timeline.SnapshotRegistry;
import plane.Plane;
import plane.Releases;

/** The managers of an active controller, loaded from a snapshot. Kafka: the constructor of `QuorumController`. */
final class Managers {
    static final String CLUSTER_ID = "plane";
    static final String MIN_ISR = "min.insync.replicas";
    static final String UNCLEAN = "unclean.leader.election.enable";
    /** The directory of a replica on a disk that its broker no longer has. */
    private static final int LOST_DISK = -1;
    private static final long SESSION_NS = 9_000_000_000L;
    private static final KafkaConfigSchema SCHEMA = schema();

    final FeatureControlManager features;
    final ConfigurationControlManager configs;
    final ClusterControlManager cluster;
    final ReplicationControlManager replication;
    private long nanoseconds;

    Managers(boolean elr, JsonNode state) {
        var registry = (SnapshotRegistry) Releases.make(SnapshotRegistry.class, Releases.LOG);
        var time = (Time) Releases.proxy(Time.class,
            (self, method, arguments) -> method.getName().equals("nanoseconds") ? nanoseconds : nanoseconds / 1_000_000);
        var supported = new QuorumFeatures(0, Releases.call(QuorumFeatures.class, "defaultSupportedFeatureMap|defaultFeatureMap", true), List.of(0));
        features = shared(new FeatureControlManager.Builder()).setSnapshotRegistry(registry).setQuorumFeatures(supported).build();
        var ofConfigs = shared(new ConfigurationControlManager.Builder()).setSnapshotRegistry(registry).setKafkaConfigSchema(SCHEMA);
        Releases.set(ofConfigs, "setFeatureControl", features);
        configs = ofConfigs.build();
        var ofCluster = shared(new ClusterControlManager.Builder()).setSnapshotRegistry(registry).setClusterId(CLUSTER_ID)
            .setTime(time).setSessionTimeoutNs(SESSION_NS).setFeatureControlManager(features);
        Releases.set(ofCluster, "setInterBrokerListenerName", "PLAINTEXT");
        Releases.setMade(ofCluster, "setMetrics", type -> Releases.make(type, time));
        for (String setter : List.of("setBrokerShutdownHandler", "setBrokerUncleanShutdownHandler")) {
            Releases.setMade(ofCluster, setter, type -> Releases.proxy(type, (self, method, arguments) -> shutDown(arguments)));
        }
        cluster = ofCluster.build();
        var ofReplication = shared(new ReplicationControlManager.Builder()).setSnapshotRegistry(registry)
            .setConfigurationControl(configs).setClusterControl(cluster).setFeatureControl(features);
        Releases.set(ofReplication, "setEligibleLeaderReplicasEnabled", elr);
        replication = ofReplication.build();
        enable(elr);
        load(state);
        cluster.activate();
    }

    private static <B> B shared(B builder) {
        Releases.set(builder, "setLogContext", Releases.LOG);
        return builder;
    }

    private Object shutDown(Object[] arguments) {
        return Releases.call(replication, "handleBrokerShutdown|handleBrokerUncleanShutdown", arguments);
    }

    private static KafkaConfigSchema schema() {
        ConfigDef settings = new ConfigDef()
            .define(MIN_ISR, ConfigDef.Type.INT, 1, ConfigDef.Importance.HIGH, "")
            .define(UNCLEAN, ConfigDef.Type.BOOLEAN, false, ConfigDef.Importance.HIGH, "");
        return new KafkaConfigSchema(
            Map.of(ConfigResource.Type.TOPIC, settings, ConfigResource.Type.BROKER, settings),
            Map.of(MIN_ISR, List.of(new ConfigSynonym(MIN_ISR)), UNCLEAN, List.of(new ConfigSynonym(UNCLEAN))));
    }

    /** Before 4.0, eligible leader replicas need a metadata version that is not stable. */
    private void enable(boolean elr) {
        boolean isFeature = Releases.has(features, "isElrFeatureEnabled");
        MetadataVersion version = elr && !isFeature ? MetadataVersion.latestTesting() : MetadataVersion.latestProduction();
        replay(new FeatureLevelRecord().setName(MetadataVersion.FEATURE_NAME).setFeatureLevel(version.featureLevel()));
        if (elr && isFeature) {
            replay(new FeatureLevelRecord().setName("eligible.leader.replicas.version").setFeatureLevel((short) 1));
        }
    }

    /** Applies a record to each manager that takes it. */
    void replay(ApiMessage record) {
        for (Object manager : List.of(features, configs, cluster, replication)) {
            for (Method method : Releases.methods(manager, "replay")) {
                if (method.getParameterTypes()[0].isInstance(record)) {
                    Releases.invoke(method, manager, record);
                }
            }
        }
    }

    /** Lets a session timeout pass, in which all brokers but one send heartbeats and read all metadata. */
    void keepSessions(int silent) {
        nanoseconds += SESSION_NS + 1;
        for (BrokerRegistration broker : cluster.brokerRegistrations().values()) {
            if (broker.id() != silent) {
                cluster.heartbeatManager().touch(broker.id(), broker.fenced(), 1);
                if (Releases.has(cluster, "trackBrokerHeartbeat")) {
                    Releases.call(cluster, "trackBrokerHeartbeat", broker.id(), broker.epoch());
                }
            }
            if (broker.inControlledShutdown()) {
                cluster.heartbeatManager().maybeUpdateControlledShutdownOffset(broker.id(), 0);
            }
        }
    }

    static Uuid directory(int broker, int disk) {
        return new Uuid(1L + broker, disk);
    }

    static Uuid incarnation(long epoch) {
        return new Uuid(1, epoch);
    }

    static List<Integer> ids(JsonNode array) {
        List<Integer> ids = new ArrayList<>();
        array.forEach(id -> ids.add(id.asInt()));
        return ids;
    }

    private void load(JsonNode state) {
        for (JsonNode broker : state.get("brokers")) {
            int id = broker.get("id").asInt();
            long epoch = broker.get("epoch").asLong();
            String standing = broker.get("state").asText();
            replay(new RegisterBrokerRecord().setBrokerId(id).setBrokerEpoch(epoch).setIncarnationId(incarnation(epoch))
                .setFenced(standing.equals("fenced")).setInControlledShutdown(standing.equals("shutting down"))
                .setLogDirs(List.of(directory(id, broker.get("directory").asInt()))));
        }
        long number = 0;
        for (JsonNode topic : state.get("topics")) {
            String name = topic.get("name").asText();
            var id = new Uuid(1, ++number);
            replay(new TopicRecord().setName(name).setTopicId(id));
            settings(topic).forEach((key, value) -> replay(new ConfigRecord()
                .setResourceType(ConfigResource.Type.TOPIC.id()).setResourceName(name).setName(key).setValue(value)));
            topic.get("partitions").forEach(partition -> replay(record(partition).setTopicId(id)));
        }
    }

    static Map<String, String> settings(JsonNode topic) {
        return new TreeMap<>(Map.of(MIN_ISR, topic.get("min_isr").asText(), UNCLEAN, topic.get("unclean").asText()));
    }

    private PartitionRecord record(JsonNode partition) {
        List<Integer> replicas = ids(partition.get("replicas"));
        List<Integer> misplaced = ids(partition.get("misplaced"));
        List<Uuid> directories = replicas.stream()
            .map(id -> misplaced.contains(id) ? directory(id, LOST_DISK) : cluster.defaultDir(id)).toList();
        return new PartitionRecord().setPartitionId(partition.get("number").asInt())
            .setReplicas(replicas).setDirectories(directories)
            .setAddingReplicas(ids(partition.get("adding"))).setRemovingReplicas(ids(partition.get("removing")))
            .setIsr(ids(partition.get("isr"))).setEligibleLeaderReplicas(ids(partition.get("elr")))
            .setLastKnownElr(ids(partition.get("last_known_elr"))).setLeader(partition.get("leader").asInt(-1))
            .setLeaderRecoveryState((byte) (partition.get("recovering").asBoolean() ? 1 : 0))
            .setLeaderEpoch(partition.get("leader_epoch").asInt()).setPartitionEpoch(partition.get("partition_epoch").asInt());
    }

    /** Returns the metadata in the form from which it was loaded. */
    ObjectNode snapshot() {
        ObjectNode state = Plane.JSON.createObjectNode();
        ArrayNode brokers = state.putArray("brokers");
        new TreeMap<>(cluster.brokerRegistrations()).forEach((id, broker) -> brokers.addObject()
            .put("id", id).put("epoch", broker.epoch())
            .put("state", broker.fenced() ? "fenced" : broker.inControlledShutdown() ? "shutting down" : "unfenced")
            .put("directory", broker.directories().get(0).getLeastSignificantBits()));
        ArrayNode topics = state.putArray("topics");
        new TreeMap<>(replication.findAllTopicIds(Long.MAX_VALUE)).forEach((name, id) -> {
            Map<String, String> settings = configs.getConfigs(new ConfigResource(ConfigResource.Type.TOPIC, name));
            ArrayNode partitions = topics.addObject().put("name", name).put("min_isr", Integer.parseInt(settings.get(MIN_ISR)))
                .put("unclean", Boolean.parseBoolean(settings.get(UNCLEAN))).putArray("partitions");
            for (int number = 0; replication.getPartition(id, number) != null; number++) {
                describe(replication.getPartition(id, number), partitions.addObject().put("number", number));
            }
        });
        return state;
    }

    private void describe(PartitionRegistration partition, ObjectNode row) {
        row.putPOJO("replicas", partition.replicas).putPOJO("adding", partition.addingReplicas)
            .putPOJO("removing", partition.removingReplicas).putPOJO("isr", partition.isr).putPOJO("elr", partition.elr)
            .putPOJO("last_known_elr", partition.lastKnownElr).put("leader", partition.hasLeader() ? partition.leader : null)
            .put("recovering", partition.leaderRecoveryState.value() == 1)
            .put("leader_epoch", partition.leaderEpoch).put("partition_epoch", partition.partitionEpoch);
        ArrayNode misplaced = row.putArray("misplaced");
        for (int id : partition.replicas) {
            if (!cluster.hasOnlineDir(id, partition.directory(id))) {
                misplaced.add(id);
            }
        }
    }
}
