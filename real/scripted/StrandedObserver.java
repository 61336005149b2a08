import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.VoteRequest;

/** Lets broker 1 adopt the epoch of a candidate that then crashes: see docs/findings/stranded-observer.md. */
public final class StrandedObserver {
    private static final List<Integer> CONTROLLERS = List.of(101, 102, 103);
    private static final String RAFT_CLIENT = "raft-client-";
    private static final long WATCH_MS = 90_000;

    /**
     * Whether broker 1 starts during the election or runs throughout. In the control, it starts and cannot reach the
     * candidate.
     */
    private enum Variant {
        STARTING,
        RUNNING,
        CONTROL
    }

    /** The content of a node's file `quorum-state`. */
    private record Election(int epoch, int leader) {}

    private final Cluster cluster = new Cluster();
    private final Map<String, Integer> fetchResults = new ConcurrentSkipListMap<>();
    private int candidate;
    private int winner;
    private int voter;

    public static void main(String[] args) throws Exception {
        StrandedObserver experiment = new StrandedObserver();
        experiment.cluster.exitAfter(() -> experiment.run(Variant.valueOf(args[0].toUpperCase(Locale.ROOT))));
    }

    private boolean run(Variant variant) throws Exception {
        cluster.start(CONTROLLERS, List.of(2, 1), "");
        if (variant != Variant.RUNNING) {
            cluster.kill(1);
            Cluster.await("broker 1 leaves the ISR", () -> cluster.isr(2).equals(Set.of(2)));
        }
        Election won = forceElection();

        // The majority works again. Only broker 1 can reach the candidate, and in the control no node can.
        cluster.relay.rule = request -> {
            boolean isToCandidate = request.to() == candidate;
            if (sender(request) == 1 && variant != Variant.CONTROL) {
                return isToCandidate;
            }
            return !isToCandidate && sender(request) != candidate;
        };
        if (variant != Variant.RUNNING) {
            cluster.start(1);
        }
        int adoptedEpoch = variant == Variant.CONTROL ? won.epoch() : won.epoch() + 1;
        Cluster.await("broker 1 stores epoch " + adoptedEpoch, () -> election(1).epoch() == adoptedEpoch);
        cluster.kill(candidate);
        cluster.relay.onResponse = (request, response) -> {
            if (sender(request) == 1 && response instanceof FetchResponse fetch) {
                Errors error = Errors.forCode(
                        fetch.data().responses().get(0).partitions().get(0).errorCode());
                fetchResults.merge(error + " from " + request.to(), 1, Integer::sum);
            }
        };
        cluster.relay.rule = request -> true;
        Cluster.say("broker 1 has stored epoch " + adoptedEpoch + "; controller " + candidate
                + " is killed, and all links work");
        if (!election(winner).equals(won)) {
            throw new IllegalStateException("the quorum has had another election");
        }

        if (variant == Variant.CONTROL) {

            return rejoins(WATCH_MS) && election(winner).equals(won);
        }
        Cluster.await("broker 1 is outside the ISR", () -> cluster.isr(2).equals(Set.of(2)));
        if (rejoins(WATCH_MS)) {
            return false;
        }
        if (variant == Variant.RUNNING) {
            Cluster.say("controller " + candidate + " starts again");
            cluster.start(candidate);
        } else {
            Cluster.say("broker 1 is restarted");
            cluster.kill(1);
            cluster.start(1);
            if (rejoins(25_000)) {
                return false;
            }
            Cluster.say("the active controller " + winner + " is restarted");
            cluster.kill(winner);
            cluster.start(winner);
        }
        return rejoins(WATCH_MS);
    }

    /**
     * Lets one controller win an epoch, and another become a candidate in the next. Returns the election that was won.
     */
    private Election forceElection() throws Exception {
        Election first = election(2);
        List<Integer> followers = new ArrayList<>(CONTROLLERS);
        candidate = first.leader();
        followers.remove(Integer.valueOf(candidate));
        winner = followers.get(0);
        voter = followers.get(1);

        // The voter is cut off first, so that its log is the shortest and it can vote for both others.
        cluster.relay.rule = request -> sender(request) != voter;
        Thread.sleep(1500);
        cluster.relay.rule = request -> false;
        Cluster.await("the first leader resigns", () -> election(candidate).epoch() > first.epoch());

        // Without BeginQuorumEpoch and Fetch, the other two do not learn who has won.
        deliverOnly(request -> sender(request) == winner && request.body() instanceof VoteRequest);
        Cluster.await("controller " + winner + " wins", () -> election(winner).leader() == winner);
        Election won = election(winner);

        deliverOnly(request -> sender(request) == candidate
                && request.to() == voter
                && request.body() instanceof VoteRequest vote
                && vote.data().topics().get(0).partitions().get(0).preVote());
        Cluster.await(
                "controller " + candidate + " is a candidate",
                () -> election(candidate).epoch() == won.epoch() + 1);
        Cluster.say("controller " + winner + " leads epoch " + won.epoch() + "; " + candidate
                + " is a candidate in the next");
        return won;
    }

    private void deliverOnly(Relay.Rule rule) {
        // Each connection begins with ApiVersions.
        cluster.relay.rule = request -> request.body() instanceof ApiVersionsRequest || rule.delivers(request);
    }

    /** Returns true if broker 1 joins the ISR in this time, and prints the state. */
    private boolean rejoins(long timeoutMs) throws Exception {
        fetchResults.clear();
        boolean hasJoined = Cluster.becomesTrue(timeoutMs, () -> cluster.isr(2).contains(1));
        Cluster.say("ISR " + cluster.isr(2) + "; controller " + winner + " has " + election(winner) + ", broker 2 "
                + election(2));
        Cluster.say("  broker 1 " + (cluster.isRunning(1) ? "runs" : "has exited") + " with " + election(1)
                + " and ISR " + cluster.isr(1));
        Cluster.say("  responses to its fetches: " + fetchResults);
        return hasJoined;
    }

    private Election election(int node) throws IOException {
        JsonNode state = new ObjectMapper()
                .readTree(cluster.data(node)
                        .resolve("__cluster_metadata-0/quorum-state")
                        .toFile());
        return new Election(
                state.get("leaderEpoch").asInt(), state.get("leaderId").asInt());
    }

    /** Returns the node whose Raft client has sent this request, or -1 for any other client. */
    private static int sender(Relay.Request request) {
        return request.clientId().startsWith(RAFT_CLIENT)
                ? Integer.parseInt(request.clientId().substring(RAFT_CLIENT.length()))
                : -1;
    }
}
