package servers.state;

import harness.release.Members;
import harness.release.Values;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import servers.net.Network;
import servers.runtime.Probes;
import servers.runtime.Scheduler;
import servers.runtime.SimulatedProcess;

/**
 * Measures how long the user's partitions have no working leader, and when their replicas are in sync again.
 *
 * <p>It only reads fields of Kafka's objects, so a run has the same messages with and without it.
 */
public final class Outages implements Probes.Observer {
    private static final long SAMPLE_NS = 10 * Scheduler.MS;
    /** The timeline leaves out shorter outages, such as the moment until a new leader learns of its election. */
    private static final long NOTABLE_NS = 50 * Scheduler.MS;

    private static final Pattern LISTENER = Pattern.compile("PLAINTEXT://[^:]*:(\\d+)");

    private final Scheduler scheduler;
    private final Network network;
    private final KafkaState kraft;
    private final ZooKeeperMetadata zooKeeper = new ZooKeeperMetadata(this::note);
    private final Map<Place, Role> roles = new HashMap<>();
    /** The port of each broker's listener for clients and followers. */
    private final Map<String, Integer> ports = new HashMap<>();
    /** The start of the outage of each partition that has no working leader now. */
    private final Map<String, Long> leaderlessSinceNs = new TreeMap<>();

    private final List<Note> timeline = new ArrayList<>();
    private String controller;
    private long longestLeaderlessNs;
    private boolean hasPartitions;
    /** The time since which all replicas are in sync, or null. */
    private Long inSyncSinceNs;

    /** A line of the timeline. */
    public record Note(long ns, String text) {}

    private record Place(String host, TopicPartition partition) {}

    /** Kafka's {@code Partition} in a process that was told to lead it. */
    private record Role(SimulatedProcess process, Object partition) {
        boolean leads() {
            Object leader = Values.orNull(Members.get(partition, "leaderReplicaIdOpt"));
            return process.isAwake() && String.valueOf(leader).equals(process.host);
        }
    }

    /** It has to exist before the servers start, because it learns of a leader only when that takes up its role. */
    public Outages(Scheduler scheduler, Network network, KafkaState kraft) {
        this.scheduler = scheduler;
        this.network = network;
        this.kraft = kraft;
    }

    public void onStart(SimulatedProcess server, Properties settings) {
        Matcher listener = LISTENER.matcher(settings.getProperty("listeners", ""));
        if (listener.find()) {
            ports.put(server.host, Integer.valueOf(listener.group(1)));
        }
        server.status.thenAccept(status -> {
            if (status != SimulatedProcess.SIGKILL_STATUS) {
                note("node " + server.host + " exits with status " + status);
            }
        });
    }

    /** Starts the measurement. */
    public void begin() {
        timeline.clear();
        if (controller != null) {
            noteController();
        }
        zooKeeper.partitions().forEach(partition -> note(partition.toString()));
        kraft.narrate(this::note);
        sample();
    }

    @Override
    public void onCall(String method, Object receiver, Object[] arguments) {
        switch (method) {
            case Probes.LEADERSHIP -> {
                SimulatedProcess process = SimulatedProcess.current();
                Place place = new Place(process.host, Members.get(receiver, "topicPartition"));
                roles.put(place, new Role(process, receiver));
            }
            case Probes.KRAFT_FAILOVER, Probes.ZK_FAILOVER -> {
                controller = SimulatedProcess.current().host;
                noteController();
            }
            default -> zooKeeper.onCall(method, receiver, arguments);
        }
    }

    /** Returns the node that was the last to become the active controller, or null. */
    public String controller() {
        return controller;
    }

    /** Returns the longest time without a working leader, or null if this release does not show its partitions. */
    public Long longestLeaderlessNs() {
        return hasPartitions ? longestLeaderlessNs : null;
    }

    /** Returns the time since which all replicas are in sync, or null if they are not known to be. */
    public Long inSyncSinceNs() {
        return hasPartitions ? inSyncSinceNs : null;
    }

    public List<Note> timeline() {
        return timeline;
    }

    private void sample() {
        // During a migration, both control planes have partitions, and KRaft has the newer ones.
        Collection<PartitionState> all = kraft.partitions().isEmpty() ? zooKeeper.partitions() : kraft.partitions();
        Set<String> leaderless = new TreeSet<>();
        boolean isInSync = true;
        for (PartitionState partition : all) {
            if (partition.id().topic().startsWith("__")) {
                continue;
            }
            hasPartitions = true;
            isInSync &= partition.isr().containsAll(partition.replicas());
            if (!hasWorkingLeader(partition)) {
                leaderless.add(partition.id().toString());
            }
        }

        updateOutages(leaderless);
        if (!isInSync || !leaderless.isEmpty()) {
            inSyncSinceNs = null;
        } else if (inSyncSinceNs == null) {
            inSyncSinceNs = scheduler.nowNs();
        }
        scheduler.at(scheduler.deadlineNs(SAMPLE_NS), this::sample);
    }

    /** A KRaft broker that restarts within its old session takes up its old role, but opens its port only later. */
    private boolean hasWorkingLeader(PartitionState partition) {
        String host = String.valueOf(partition.leader());
        Role role = roles.get(new Place(host, partition.id()));
        return role != null && role.leads() && network.isOpen(ports.get(host));
    }

    private void updateOutages(Set<String> leaderless) {
        long nowNs = scheduler.nowNs();
        leaderless.forEach(partition -> leaderlessSinceNs.putIfAbsent(partition, nowNs));
        leaderlessSinceNs.forEach((partition, sinceNs) -> {
            longestLeaderlessNs = Math.max(longestLeaderlessNs, nowNs - sinceNs);
            if (!leaderless.contains(partition) && nowNs - sinceNs >= NOTABLE_NS) {
                note("%s has a working leader after %.2f s".formatted(partition, (nowNs - sinceNs) / 1e9));
            }
        });
        leaderlessSinceNs.keySet().retainAll(leaderless);
    }

    private void noteController() {
        note("node " + controller + " is the active controller");
    }

    private void note(String text) {
        timeline.add(new Note(scheduler.nowNs(), text));
    }
}
