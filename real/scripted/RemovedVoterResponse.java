import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Uuid;

/** Removes a paused controller from the voters: see docs/findings/removed-voter-response.md. */
public final class RemovedVoterResponse {
    private static final int LEADER = 101;
    private static final int FOLLOWER = 102;
    private static final int REMOVED = 103;
    private static final String EXCEPTION = "Unexpected acknowledgement from non-voter " + REMOVED;
    /** By then, the leader has sent BeginQuorumEpoch to a silent voter, and that request has not timed out. */
    private static final long PAUSE_MS = 2000;

    private static final long WATCH_MS = 10_000;

    /** The state of the controller when the operator removes it. In the control, its pause is over. */
    private enum Variant {
        PAUSED,
        STOPPED,
        CONTROL
    }

    private final Cluster cluster = new Cluster();

    public static void main(String[] args) throws Exception {
        RemovedVoterResponse experiment = new RemovedVoterResponse();
        experiment.cluster.exitAfter(() -> experiment.run(Variant.valueOf(args[0].toUpperCase(Locale.ROOT))));
    }

    private boolean run(Variant variant) throws Exception {
        cluster.isRelayed = false;
        cluster.hasDynamicQuorum = true;
        cluster.launch(List.of(LEADER, FOLLOWER, REMOVED), List.of(), "");
        try (Admin admin = admin(LEADER)) {
            addVoter(admin, FOLLOWER);
            Uuid directory = addVoter(admin, REMOVED);
            if (quorum(admin).orElseThrow().leaderId() != LEADER) {
                throw new IllegalStateException("the leader has changed");
            }
            remove(admin, directory, variant);
        }
        if (!leaderExits()) {
            return variant != Variant.PAUSED && hasLeader();
        }
        if (hasLeader()) {
            return false;
        }
        cluster.start(LEADER);
        Cluster.say("controller " + LEADER + " is started again");
        Cluster.await("the quorum has a leader", this::hasLeader);
        return variant == Variant.PAUSED;
    }

    /** Returns the directory id of the new voter. */
    private Uuid addVoter(Admin admin, int node) throws Exception {
        DynamicQuorum quorum = new DynamicQuorum(cluster);
        quorum.addVoter(admin, node);
        return quorum.directoryId(node);
    }

    private void remove(Admin admin, Uuid directory, Variant variant) throws Exception {
        // The new voter first finishes its start.
        Thread.sleep(WATCH_MS);
        if (variant == Variant.STOPPED) {
            cluster.kill(REMOVED);
            Cluster.say("controller " + REMOVED + " is killed");
        } else {
            cluster.signal(REMOVED, "STOP");
        }
        Thread.sleep(PAUSE_MS);
        if (variant == Variant.CONTROL) {
            cluster.signal(REMOVED, "CONT");
            Thread.sleep(WATCH_MS);
        }
        admin.removeRaftVoter(REMOVED, directory).all().get();
        if (variant == Variant.PAUSED) {
            cluster.signal(REMOVED, "CONT");
        }
        Cluster.say("the removal of controller " + REMOVED + " has succeeded");
    }

    private boolean leaderExits() throws Exception {
        if (!Cluster.becomesTrue(WATCH_MS, () -> !cluster.isRunning(LEADER))) {
            Cluster.say("controller " + LEADER + " keeps running");
            return false;
        }
        String exception = Files.readAllLines(Path.of(LEADER + ".log")).stream()
                .filter(line -> line.contains(EXCEPTION))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the leader has exited for another reason"));
        Cluster.say("controller " + LEADER + " has exited with " + exception);
        return true;
    }

    private boolean hasLeader() throws InterruptedException {
        try (Admin admin = admin(FOLLOWER)) {
            Optional<QuorumInfo> quorum = quorum(admin);
            Cluster.say(quorum.map(info -> "the leader is " + info.leaderId() + ", and the voters are "
                            + info.voters().stream()
                                    .map(QuorumInfo.ReplicaState::replicaId)
                                    .toList())
                    .orElse("no leader has answered for " + WATCH_MS / 1000 + " s"));
            return quorum.isPresent();
        }
    }

    private Admin admin(int controller) {
        return Admin.create(Map.of("bootstrap.controllers", cluster.address(controller)));
    }

    /** Returns nothing if no leader answers. */
    private static Optional<QuorumInfo> quorum(Admin admin) throws InterruptedException {
        try {
            DescribeMetadataQuorumOptions options = new DescribeMetadataQuorumOptions().timeoutMs((int) WATCH_MS);
            return Optional.of(
                    admin.describeMetadataQuorum(options).quorumInfo().get());
        } catch (ExecutionException noLeader) {
            return Optional.empty();
        }
    }
}
