package servers.state;

import harness.release.Members;
import harness.release.Values;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import servers.runtime.Probes;

/** Follows the partitions that the controllers of a ZooKeeper cluster have written or read. This needs Kafka 2.6. */
final class ZooKeeperMetadata implements Probes.Observer {
    private final Map<TopicPartition, PartitionState> partitions =
            new TreeMap<>(Comparator.comparing(TopicPartition::toString));
    /** The version of each partition's znode. A former controller can still report an older one. */
    private final Map<TopicPartition, Integer> versions = new HashMap<>();

    private final Map<TopicPartition, List<Integer>> assignments = new HashMap<>();
    private final Consumer<String> notes;

    ZooKeeperMetadata(Consumer<String> notes) {
        this.notes = notes;
    }

    Collection<PartitionState> partitions() {
        return partitions.values();
    }

    @Override
    public void onCall(String method, Object receiver, Object[] arguments) {
        switch (method) {
            case Probes.ZK_ASSIGNMENT -> assign((TopicPartition) arguments[0], arguments[1]);
            case Probes.ZK_LEADER_AND_ISR -> lead((TopicPartition) arguments[0], arguments[1]);
            case Probes.ZK_DELETION -> {
                partitions.keySet().removeIf(id -> id.topic().equals(arguments[0]));
                versions.keySet().retainAll(partitions.keySet());
            }
            default -> {}
        }
    }

    private void assign(TopicPartition id, Object assignment) {
        assignments.put(id, ids(Members.call(assignment, "replicas")));
        PartitionState known = partitions.get(id);
        if (known != null) {
            update(id, known.leader(), known.isr());
        }
    }

    private void lead(TopicPartition id, Object withControllerEpoch) {
        Object state = Members.call(withControllerEpoch, "leaderAndIsr");
        int version = Members.<Integer>get(state, Members.has(state, "zkVersion") ? "zkVersion" : "partitionEpoch");
        if (version >= versions.getOrDefault(id, 0)) {
            versions.put(id, version);
            update(id, Members.<Integer>call(state, "leader"), ids(Members.call(state, "isr")));
        }
    }

    private void update(TopicPartition id, int leader, List<Integer> isr) {
        List<Integer> replicas = assignments.getOrDefault(id, isr);
        List<Integer> none = List.of();
        PartitionState state = new PartitionState(id, "", leader, replicas, isr, none, none, none, none);
        if (!state.equals(partitions.put(id, state))) {
            notes.accept(state.toString());
        }
    }

    private static List<Integer> ids(Object brokers) {
        return Values.collection(brokers).stream().map(Integer.class::cast).toList();
    }
}
