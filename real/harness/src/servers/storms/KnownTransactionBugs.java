package servers.storms;

import harness.release.Members;
import harness.release.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.requests.TransactionResult;
import servers.runtime.SimulatedProcess;
import servers.storms.KnownBugs.Cause;
import servers.storms.Problem.Symptom;

/** Recognises the known bugs of a transaction coordinator, for {@link KnownBugs}. */
final class KnownTransactionBugs {
    private final Context context;
    private final List<Cause> causes = new ArrayList<>();
    /** The latest load of each transactional id. */
    private final Map<String, Load> loads = new HashMap<>();
    /** The offset that {@link SideClients} was committing at the latest load of its transactional id, or null. */
    private CommittedOffsets.Commit commitAtLoad;

    /** The last entry of a transactional id in {@code __transaction_state}. */
    record Entry(short producerEpoch, String state, Set<Object> partitions) {
        boolean isOngoingIn(TopicPartition partition) {
            return state.equals("ONGOING") && partitions.contains(partition);
        }
    }

    /** An entry that a new coordinator has loaded, with the offsets that its log had at that time. */
    record Load(String broker, long timeMs, long highWatermark, long endOffset, Entry entry) {}

    KnownTransactionBugs(Context context) {
        this.context = context;
    }

    Optional<Cause> causeOf(Problem problem) {
        return causes.stream().filter(cause -> cause.explains().test(problem)).findFirst();
    }

    void forget() {
        causes.clear();
        loads.clear();
        commitAtLoad = null;
    }

    /** Without its commit marker, an offset stays pending, and the producer's next abort marker discards it. */
    void onSkippedMarker(String transactionalId, TransactionResult result, TopicPartition partition) {
        // The offset of the next transaction is not accepted until the coordinator has completed this one.
        CommittedOffsets.Commit commit = context.lastTransactionalCommit;
        if (commit != null
                && result == TransactionResult.COMMIT
                && transactionalId.equals(SideClients.TRANSACTIONAL_ID)) {
            causes.add(new Cause(
                    "skipped-marker",
                    "the coordinator dropped the commit marker for " + partition + ", because it knew no leader",
                    problem -> commit.equals(problem.commit()) && partition.equals(problem.partition())));
        }
    }

    void onLoadedTransactions(Object manager, Object transactions) {
        for (Object each : Values.collection(Members.call(transactions, "values"))) {
            String id = Members.get(each, "transactionalId");
            TopicPartition partition = new TopicPartition(
                    Topic.TRANSACTION_STATE_TOPIC_NAME, Members.<Integer>call(manager, "partitionFor", id));
            Object log = Values.orNull(Members.call(Members.get(manager, "replicaManager"), "getLog", partition));
            if (log == null) {
                return;
            }
            Entry entry = new Entry(
                    Members.<Short>get(each, "producerEpoch"),
                    Members.<Object>get(each, "state").toString(),
                    Set.copyOf(Values.collection(Members.get(each, "topicPartitions"))));
            long highWatermark = Members.<Long>call(log, "highWatermark");
            long endOffset = Members.<Long>call(log, "logEndOffset");
            onLoad(id, new Load(SimulatedProcess.current().host, context.nowMs(), highWatermark, endOffset, entry));
        }
    }

    /** Kafka: TransactionStateManager acts on the entries above the high watermark as soon as it has loaded them. */
    void onLoad(String transactionalId, Load load) {
        Load previous = loads.put(transactionalId, load);
        CommittedOffsets.Commit commit = swapCommitAtLoad(transactionalId);
        if (previous == null || load.endOffset >= previous.endOffset || load.entry.equals(previous.entry)) {
            return;
        }
        // A log that ends below the previous high watermark has lost committed entries, which is another bug.
        if (load.endOffset < previous.highWatermark) {
            return;
        }
        List<String> hosts = context.scenario.clients(Scenario.Role.TRANSACTIONAL).stream()
                .filter(client -> transactionalId.equals(client.properties().get("transactional.id")))
                .map(Scenario.Client::host)
                .toList();
        Predicate<Problem> breaksTransaction = problem -> problem.symptom() == Symptom.BROKEN_TRANSACTION
                && hosts.contains(problem.write().host)
                && previous.entry.partitions.contains(problem.partition())
                && problem.write().transaction.beganMs <= previous.timeMs
                && previous.timeMs <= problem.write().transaction.endedMs;
        // The next coordinator sends no marker to a partition of __consumer_offsets that only the lost entry added.
        Predicate<Problem> losesOffset = problem -> commit != null
                && commit.equals(problem.commit())
                && previous.entry.isOngoingIn(problem.partition())
                && !load.entry.isOngoingIn(problem.partition());
        causes.add(new Cause(
                "half-commit",
                "broker " + previous.broker + " loaded an unreplicated entry of the transactional id " + transactionalId
                        + ", and the next coordinator, broker " + load.broker + ", did not have that entry",
                breaksTransaction.or(losesOffset)));
    }

    /** Remembers the offset that this transactional id is committing, and returns the one from the previous load. */
    private CommittedOffsets.Commit swapCommitAtLoad(String transactionalId) {
        if (!transactionalId.equals(SideClients.TRANSACTIONAL_ID)) {
            return null;
        }
        CommittedOffsets.Commit previous = commitAtLoad;
        commitAtLoad = context.begunTransactionalCommit;
        return previous;
    }
}
