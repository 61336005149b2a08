package servers.state;

import harness.release.Members;
import harness.release.Values;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import servers.runtime.Calls;
import servers.runtime.Probes;
import servers.runtime.SimulatedProcess;

/** Reads the state of a KRaft cluster from the objects of its servers, without a request and without a lock. */
public final class KafkaState implements Probes.Observer {
    /** It gets the probes that this class does not use. */
    public Probes.Observer onOtherCall = (method, receiver, arguments) -> {};
    /** It gets a partition before and after each change. */
    public BiConsumer<PartitionState, PartitionState> onChange = (before, after) -> {};

    private final Map<String, Server> servers = new HashMap<>();
    private Map<String, PartitionState> partitions = new TreeMap<>();
    private Consumer<String> notes;
    /** The newest metadata that any server has loaded. Servers load only what the quorum has committed. */
    private Object image;

    private long offset = -1;

    /** One process of a host. */
    private static final class Server {
        Object broker;
        long offset = -1;
    }

    /** From now on, follows the partitions, and reports each change. */
    public void narrate(Consumer<String> listener) {
        notes = listener;
        if (image != null) {
            readPartitions();
        }
    }

    @Override
    public void onCall(String method, Object receiver, Object[] arguments) {
        switch (method) {
            case Probes.BROKER -> currentServer().broker = receiver;
            case Probes.IMAGE -> load(receiver);
            default -> onOtherCall.onCall(method, receiver, arguments);
        }
    }

    public Collection<PartitionState> partitions() {
        return partitions.values();
    }

    public Optional<PartitionState> partition(TopicPartition id) {
        return Optional.ofNullable(partitions.get(id.toString()));
    }

    public int partitionEpoch(TopicPartition id) {
        Map<String, ?> topics = Members.get(Members.get(image, "topics"), "topicsByName");
        Map<Integer, ?> registrations = Members.get(topics.get(id.topic()), "partitions");
        return Members.<Integer>get(registrations.get(id.partition()), "partitionEpoch");
    }

    public long metadataOffset() {
        return offset;
    }

    public long metadataOffset(String host) {
        return servers.getOrDefault(host, new Server()).offset;
    }

    public int quorumEpoch() {
        return Members.<Integer>get(Members.get(image, "provenance"), "lastContainedEpoch");
    }

    public int featureLevel(String name) {
        Map<String, Short> levels = Members.get(Members.get(image, "features"), "finalizedVersions");
        return levels.getOrDefault(name, (short) 0);
    }

    /** Whether a broker has completed its start, and is not fenced. */
    public boolean serves(String host) {
        Map<Integer, ?> registrations = Members.get(Members.get(image, "cluster"), "brokers");
        Object registration = registrations.get(Integer.valueOf(host));
        return runningBroker(host).isPresent() && registration != null && !Members.<Boolean>get(registration, "fenced");
    }

    /** Whether a broker follows a quorum leader that is not among its voters. This needs Kafka 3.9 or newer. */
    public boolean followsNonVoter(String host) {
        Object broker = runningBroker(host).orElse(null);
        if (broker == null) {
            return false;
        }
        Object client = Members.call(Members.call(Members.call(broker, "sharedServer"), "raftManager"), "client");
        OptionalInt leader = Members.call(Members.call(client, "leaderAndEpoch"), "leaderId");
        Object history = Members.get(Members.get(client, "partitionState"), "voterSetHistory");
        Collection<Integer> voters = Members.call(Members.call(history, "lastValue"), "voterIds");
        return leader.isPresent() && !voters.contains(leader.getAsInt());
    }

    /** Whether a leader waits for the controller's response to a change of the ISR. */
    public boolean awaitsIsrChange(int broker, TopicPartition id) {
        return onlinePartition(broker, id)
                .map(partition -> Members.<Boolean>call(Members.get(partition, "partitionState"), "isInflight"))
                .orElse(false);
    }

    /** Whether a broker sends its heartbeats to a former controller. Its Raft client may not know the new one yet. */
    public boolean heartbeatsToFormerController(String host) {
        Object broker = runningBroker(host).orElse(null);
        if (broker == null) {
            return false;
        }
        Object lifecycle = Members.get(broker, "lifecycleManager");
        Object channel =
                Members.get(lifecycle, Members.has(lifecycle, "channelManager") ? "channelManager" : "_channelManager");
        Node cached = Values.orNull(Members.call(Members.get(channel, "requestThread"), "activeControllerAddress"));
        Object raftClient = Members.call(Members.call(broker, "raftManager"), "client");
        Object known = Members.call(raftClient, "leaderAndEpoch");
        OptionalInt leader = Members.call(known, "leaderId");
        return cached != null
                && leader.isPresent()
                && (leader.getAsInt() != cached.id() || Members.<Integer>call(known, "epoch") < quorumEpoch());
    }

    public Optional<Replica> replica(int broker, TopicPartition id) {
        return onlinePartition(broker, id).flatMap(KafkaState::replicaOf);
    }

    /** No other thread runs while it reads the log. */
    public Optional<LastValues> lastValues(int broker, TopicPartition id) {
        Calls.beginUnobserved();
        try {
            return onlinePartition(broker, id)
                    .map(partition -> Values.orNull(Members.call(partition, "log")))
                    .map(LastValues::of);
        } finally {
            Calls.endUnobserved();
        }
    }

    private Optional<Object> onlinePartition(int broker, TopicPartition id) {
        return runningBroker(String.valueOf(broker))
                .map(server -> Members.call(server, "replicaManager"))
                .map(manager -> Values.orNull(Members.call(manager, "onlinePartition", id)));
    }

    private static Optional<Replica> replicaOf(Object partition) {
        return Optional.ofNullable(Values.orNull(Members.call(partition, "log")))
                .map(log -> new Replica(
                        String.valueOf(Values.<Object>orNull(Members.call(log, "topicId"))),
                        Members.<Boolean>call(partition, "isLeader"),
                        Members.<Integer>get(partition, "partitionEpoch"),
                        Members.<Long>call(log, "highWatermark"),
                        Members.<Long>call(log, "logEndOffset"),
                        Members.call(log, "dir")));
    }

    private Optional<Object> runningBroker(String host) {
        return Optional.ofNullable(servers.get(host))
                .map(server -> server.broker)
                .filter(broker -> Members.call(broker, "brokerState").toString().equals("RUNNING"));
    }

    private Server currentServer() {
        SimulatedProcess process = SimulatedProcess.current();
        return servers.computeIfAbsent(process.host, host -> {
            process.status.thenRun(() -> servers.remove(host));
            return new Server();
        });
    }

    private void load(Object loaded) {
        // The images of early KRaft releases have other fields.
        Object provenance = Members.has(loaded, "provenance") ? Members.get(loaded, "provenance") : null;
        if (provenance == null || !Members.has(provenance, "lastContainedOffset")) {
            return;
        }
        Server server = currentServer();
        server.offset = Members.<Long>get(provenance, "lastContainedOffset");
        if (server.offset > offset) {
            offset = server.offset;
            image = loaded;
            if (notes != null) {
                readPartitions();
            }
        }
    }

    private void readPartitions() {
        Map<String, PartitionState> earlier = partitions;
        partitions = new TreeMap<>();
        Map<String, ?> topics = Members.get(Members.get(image, "topics"), "topicsByName");
        topics.forEach((name, topic) -> Members.<Map<Integer, ?>>get(topic, "partitions")
                .forEach((index, registration) -> {
                    TopicPartition id = new TopicPartition(name, index);
                    partitions.put(
                            id.toString(),
                            PartitionState.of(id, Members.get(topic, "id").toString(), registration));
                }));
        earlier.keySet().stream()
                .filter(name -> !partitions.containsKey(name))
                .forEach(name -> notes.accept(name + " is deleted"));
        partitions.forEach((name, after) -> {
            PartitionState before = earlier.get(name);
            if (!after.equals(before)) {
                notes.accept(after.toString());
                if (before != null && before.topicId().equals(after.topicId())) {
                    onChange.accept(before, after);
                }
            }
        });
    }
}
