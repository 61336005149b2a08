import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;

/** Describes and extends the dynamic quorum of a cluster. */
final class DynamicQuorum {
    private static final int TIMEOUT_MS = 10_000;

    private final Cluster cluster;

    DynamicQuorum(Cluster cluster) {
        this.cluster = cluster;
    }

    Admin admin(int controller) {
        return Admin.create(Map.of("bootstrap.controllers", cluster.address(controller)));
    }

    Uuid directoryId(int controller) throws Exception {
        String file = cluster.data(controller).resolve("meta.properties").toString();
        return Uuid.fromString(Utils.loadProps(file).getProperty("directory.id"));
    }

    void addVoter(Admin admin, int controller) throws Exception {
        Cluster.await(
                "controller " + controller + " has caught up",
                () -> describe(admin).stream()
                        .flatMap(quorum -> quorum.observers().stream())
                        .anyMatch(observer -> observer.replicaId() == controller
                                && observer.lastCaughtUpTimestamp().isPresent()));
        String address = cluster.address(controller);
        RaftVoterEndpoint endpoint =
                new RaftVoterEndpoint("CONTROLLER", Utils.getHost(address), Utils.getPort(address));
        admin.addRaftVoter(controller, directoryId(controller), Set.of(endpoint))
                .all()
                .get();
        Cluster.say("controller " + controller + " is a voter");
    }

    /** Prints the leader and the voters, and returns nothing if no leader answers. */
    Optional<QuorumInfo> report(int controller) throws InterruptedException {
        try (Admin admin = admin(controller)) {
            Optional<QuorumInfo> quorum = describe(admin);
            Cluster.say(quorum.map(info -> "the leader is " + info.leaderId() + ", and the voters are " + voters(info))
                    .orElse("no leader has answered for " + TIMEOUT_MS / 1000 + " s"));
            return quorum;
        }
    }

    static List<Integer> voters(QuorumInfo quorum) {
        return quorum.voters().stream().map(QuorumInfo.ReplicaState::replicaId).toList();
    }

    /** Returns nothing if no leader answers. */
    static Optional<QuorumInfo> describe(Admin admin) throws InterruptedException {
        try {
            DescribeMetadataQuorumOptions options = new DescribeMetadataQuorumOptions().timeoutMs(TIMEOUT_MS);
            return Optional.of(
                    admin.describeMetadataQuorum(options).quorumInfo().get());
        } catch (ExecutionException noLeader) {
            return Optional.empty();
        }
    }
}
