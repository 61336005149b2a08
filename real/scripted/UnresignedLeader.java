import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RemoveRaftVoterOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;

/** Removes the active controller while another voter is paused: see docs/findings/unresigned-leader.md. */
public final class UnresignedLeader {
    private static final int FIRST = 101;
    private static final int SECOND = 102;
    private static final int THIRD = 103;
    private static final int BROKER = 1;
    /** This is half of the time after which the removal times out. */
    private static final long SHORT_PAUSE_MS = 1000;

    private static final long WATCH_MS = 10_000;

    /** The pause ends just after the removal has timed out. In the control, it ends in time. */
    private enum Variant {
        LATE,
        CONTROL
    }

    private final Cluster cluster = new Cluster();
    private final DynamicQuorum quorum = new DynamicQuorum(cluster);

    public static void main(String[] args) throws Exception {
        UnresignedLeader experiment = new UnresignedLeader();
        experiment.cluster.exitAfter(() -> experiment.run(Variant.valueOf(args[0].toUpperCase(Locale.ROOT))));
    }

    private boolean run(Variant variant) throws Exception {
        startCluster();
        int leader = failOver();
        removeLeader(leader, variant);
        Thread.sleep(WATCH_MS);
        boolean leadsWithoutVote = leadsWithoutVote(leader);
        boolean createsTopic = createsTopic("a");
        if (variant == Variant.CONTROL) {
            return !leadsWithoutVote && createsTopic;
        }
        if (!leadsWithoutVote || createsTopic || !leadsWithoutVote(leader)) {
            return false;
        }
        cluster.kill(leader);
        Cluster.say("controller " + leader + " is killed");
        return createsTopic("b") && !leadsWithoutVote(leader);
    }

    private void startCluster() throws Exception {
        cluster.isRelayed = false;
        cluster.hasDynamicQuorum = true;
        cluster.launch(List.of(FIRST, SECOND, THIRD), List.of(BROKER), "");
        Cluster.await("the broker serves clients", () -> cluster.serves(BROKER));
        try (Admin admin = quorum.admin(FIRST)) {
            quorum.addVoter(admin, SECOND);
            quorum.addVoter(admin, THIRD);
        }
        // The new voters first finish their start.
        Thread.sleep(WATCH_MS);
    }

    /** Returns the new leader. The broker's idle channels keep the address of the old one. */
    private int failOver() throws Exception {
        cluster.signal(FIRST, "STOP");
        Thread.sleep(WATCH_MS);
        cluster.signal(FIRST, "CONT");
        Thread.sleep(WATCH_MS);
        int leader = quorum.report(FIRST).orElseThrow().leaderId();
        if (leader == FIRST) {
            throw new IllegalStateException("the leader has not changed");
        }
        return leader;
    }

    private void removeLeader(int leader, Variant variant) throws Exception {
        int paused = leader == SECOND ? THIRD : SECOND;
        try (Admin admin = quorum.admin(leader)) {
            // This opens the connection, so that the pause is not spent on that.
            DynamicQuorum.describe(admin).orElseThrow();
            Uuid directory = quorum.directoryId(leader);
            RemoveRaftVoterOptions options = new RemoveRaftVoterOptions().timeoutMs((int) WATCH_MS);
            cluster.signal(paused, "STOP");
            long startMs = System.currentTimeMillis();
            KafkaFuture<Void> removal =
                    admin.removeRaftVoter(leader, directory, options).all();
            if (variant == Variant.CONTROL) {
                Thread.sleep(SHORT_PAUSE_MS);
            } else {
                awaitTimeout(removal);
            }
            cluster.signal(paused, "CONT");
            Cluster.say("controller " + paused + " was paused for " + (System.currentTimeMillis() - startMs) + " ms");
            if (variant == Variant.CONTROL) {
                removal.get();
                Cluster.say("the removal of the leader has succeeded");
            }
        }
    }

    private static void awaitTimeout(KafkaFuture<Void> removal) throws Exception {
        try {
            removal.get();
        } catch (ExecutionException failure) {
            if (!(failure.getCause() instanceof TimeoutException)) {
                throw failure;
            }
            Cluster.say("the removal of the leader has failed with " + failure.getCause());
            return;
        }
        throw new IllegalStateException("the removal has succeeded without the paused voter");
    }

    private boolean leadsWithoutVote(int removed) throws Exception {
        QuorumInfo info = quorum.report(FIRST).orElseThrow();
        if (DynamicQuorum.voters(info).contains(removed)) {
            throw new IllegalStateException("the removal has not taken effect");
        }
        if (Files.readString(Path.of(removed + ".log")).contains("Did not receive fetch request from the majority")) {
            throw new IllegalStateException("the pause was so long that the leader has lost its majority");
        }
        return info.leaderId() == removed;
    }

    /** The broker has to forward this request to the active controller. */
    private boolean createsTopic(String name) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.address(BROKER)))) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
            Cluster.say("the topic " + name + " is created");
            return true;
        } catch (ExecutionException failure) {
            if (!(failure.getCause() instanceof TimeoutException)) {
                throw failure;
            }
            Cluster.say("the creation of the topic " + name + " has timed out");
            return false;
        }
    }
}
