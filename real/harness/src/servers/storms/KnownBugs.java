package servers.storms;

import harness.release.Members;
import harness.release.Misfit;
import harness.release.Values;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.TransactionResult;
import servers.runtime.Probes;
import servers.runtime.SimulatedProcess;
import servers.state.Alarms;
import servers.state.PartitionState;
import servers.state.Replica;
import servers.storms.Problem.Symptom;

/**
 * Recognises known bugs, with the other classes named {@code Known}. None takes part in the faults or in the checks.
 *
 * <p>A problem gets the name of a bug if that bug's cause was seen in Kafka's objects or requests since the last clean
 * check, for the same partition or transaction. That is evidence, and no proof that a fix would prevent the problem.
 */
final class KnownBugs implements Probes.Observer {
    /** Kafka accepts this risk, so it is reported as an allowed loss. */
    static final String LAST_KNOWN_LEADER = "last-known-leader";

    private static final List<Symptom> OF_LOSS =
            List.of(Symptom.LOST, Symptom.READ_THEN_GONE, Symptom.DIVERGED, Symptom.INCOMPLETE);

    /** A producer that reaches any broker gets a response many times as often. */
    private static final int SILENCE_MS = 30_000;

    /** Kafka: TransactionIndex.append. The group is the folder of the partition. */
    private static final Pattern REFUSED_ABORT =
            Pattern.compile("must increase sequentially, .*/([^/]+)/\\d+\\.txnindex$");

    private final Context context;
    private final DiskFaults disks;
    private final KnownGroupBugs groupBugs;
    private final KnownQuorumBugs quorumBugs;
    private final KnownTransactionBugs transactionBugs;
    private final List<Cause> causes = new ArrayList<>();
    /** The brokers that have stayed in the ELR of a partition after they had lost its replica. */
    private final Map<TopicPartition, Set<Integer>> removedButEligible = new HashMap<>();
    /** The partitions and brokers whose recovery has emptied a segment after an error of the disk. */
    private final Set<List<String>> emptied = new HashSet<>();
    /** The emptied replicas whose transaction index has then refused an aborted transaction. */
    private final Set<List<String>> refusedAborts = new HashSet<>();
    /** The partition of each producer's entry that a broker has read from a snapshot. */
    private final Map<Object, TopicPartition> loadedProducers = new HashMap<>();

    /** The partitions and brokers that a leader was adding to the ISR when it dropped that proposal. */
    private final Set<List<String>> forgotten = new HashSet<>();
    /** The epoch that each transactional id had when its coordinator began to fence it. */
    private final Map<String, Short> fencedEpochs = new HashMap<>();
    /** The transactional ids whose epoch one fencing has raised twice. */
    private final Set<String> raisedTwice = new HashSet<>();

    /** The sequence number that a leader has taken as the first, by partition, producer id and epoch. */
    private final Map<List<Object>, Integer> firstSequences = new HashMap<>();
    /** The records without an acknowledgement when a leader last refused an evicted batch, by the same key. */
    private final Map<List<Object>, List<Ledger.Write>> pendingAtEviction = new HashMap<>();

    /** The partitions that have got another leader. */
    private final Set<TopicPartition> withNewLeader = new HashSet<>();
    /** When each host last got a response. */
    private final Map<String, Long> respondedMs = new HashMap<>();

    /** The partitions and brokers whose log has moved to another directory. */
    private final Set<List<String>> moved = new HashSet<>();
    /** The moves between log directories that have reached their two renames. */
    private final List<Swap> swaps = new ArrayList<>();
    /** The alarms that an interrupted swap has explained when they were raised. */
    private final Map<Alarms.Alarm, Cause> swapAlarms = new HashMap<>();
    /** When a follower of each partition was last out of range. */
    private final Map<TopicPartition, Long> outOfRangeMs = new HashMap<>();
    /** By partition and follower, the leader's log start offset if the follower got a batch that begins below it. */
    private final Map<List<String>, Long> splitOffsets = new HashMap<>();

    /** Why a leader has last refused a batch whose sequence number is too low, or null. */
    private Cause ofLowSequence;

    /** The step of a known bug that has happened in this run, and the problems that it explains. */
    record Cause(String name, String text, Predicate<Problem> explains) {
        /** Returns a cause that explains just this problem. */
        static Optional<Cause> only(Problem problem, String name, String text) {
            return Optional.of(new Cause(name, text, problem::equals));
        }
    }

    /** The source is Kafka's object for the old log, and the destination is the new log's folder after its rename. */
    private record Swap(String host, Object source, File destination) {
        /** Kafka gives the old log another name when it finishes the swap, so a later duplicate does not count. */
        boolean isInterrupted() {
            File folder = Members.call(source, "dir");
            return folder.getName().equals(destination.getName()) && folder.exists() && destination.exists();
        }
    }

    KnownBugs(Context context, DiskFaults disks, Collection<Member> members) {
        this.context = context;
        this.disks = disks;
        groupBugs = new KnownGroupBugs(context, members);
        quorumBugs = new KnownQuorumBugs(context);
        transactionBugs = new KnownTransactionBugs(context);
    }

    Optional<Cause> causeOf(Problem problem) {
        return causes.stream()
                .filter(cause -> cause.explains.test(problem))
                .findFirst()
                .or(() -> ofState(problem))
                .or(() -> ofSilentProducer(problem))
                .or(() -> quorumBugs.causeOf(problem))
                .or(() -> groupBugs.causeOf(problem))
                .or(() -> transactionBugs.causeOf(problem))
                .or(() -> problem.symptom() == Symptom.SERVER_DOWN ? ofSwap(problem.server()) : Optional.empty());
    }

    Optional<Cause> ofAlarm(Alarms.Alarm alarm) {
        return KnownAlarms.causeOf(alarm).or(() -> Optional.ofNullable(swapAlarms.get(alarm)));
    }

    /** Explains a broker in the ISR or the ELR that lacks committed records. */
    Optional<Cause> ofCandidate(Problem problem, int broker) {
        TopicPartition id = problem.partition();
        List<String> replica = List.of(id.toString(), String.valueOf(broker));
        if (removedButEligible.getOrDefault(id, Set.of()).contains(broker)) {
            return Cause.only(
                    problem, "moved-elr", "a reassignment removed broker " + broker + ", but not from the ELR");
        }
        if (emptied.contains(replica)) {
            return Cause.only(problem, "full-disk", "broker " + broker + " emptied a segment after a failed write");
        }
        if (forgotten.contains(replica)) {
            String text = "the leader of " + id + " forgot that it had asked to add broker " + broker + " to the ISR";
            add("forgotten-proposal", text, id, OF_LOSS);
        }
        return causeOf(problem);
    }

    Optional<Cause> ofFailedAbort(Problem problem, String transactionalId) {
        return raisedTwice.contains(transactionalId)
                ? Cause.only(
                        problem, "kafka-19367", "the coordinator raised the producer's epoch twice for one timeout")
                : Optional.empty();
    }

    /** The error is a name, because old releases lack some. */
    Optional<Cause> ofLivelock(Problem problem, String error) {
        if (error.equals("OUT_OF_ORDER_SEQUENCE_NUMBER")) {
            return Optional.ofNullable(ofLowSequence);
        }
        return error.equals("FENCED_MEMBER_EPOCH") && context.scenario.isBefore(4, 2)
                ? Cause.only(problem, "kafka-19233", "a member is fenced each time that it joins")
                : Optional.empty();
    }

    /** The checks have passed, so nothing that has happened so far explains a later problem. */
    void forget() {
        causes.clear();
        swaps.clear();
        loadedProducers.clear();
        quorumBugs.forget();
        transactionBugs.forget();
        emptied.clear();
        refusedAborts.clear();
        forgotten.clear();
        firstSequences.clear();
        pendingAtEviction.clear();
        ofLowSequence = null;
        raisedTwice.clear();
        splitOffsets.clear();
        withNewLeader.clear();
        disks.lossy.clear();
    }

    void onChange(PartitionState before, PartitionState after) {
        if (after.leader() >= 0 && after.leader() != before.leader()) {
            withNewLeader.add(after.id());
        }
        onEligibility(before, after);
        try {
            before.isr().stream()
                    .filter(broker -> !after.isr().contains(broker))
                    .forEach(broker -> quorumBugs.onLeavingIsr(after.id(), broker));
        } catch (Misfit | ClassCastException e) {
            context.remarks.add("the heartbeat channel has changed, so a known bug in it would be reported as new");
        }
    }

    private void onEligibility(PartitionState before, PartitionState after) {
        TopicPartition id = after.id();
        Set<Integer> removed = removedButEligible.computeIfAbsent(id, absent -> new TreeSet<>());
        if (removed.contains(after.leader())) {
            add(
                    "moved-elr",
                    "broker " + after.leader() + " stayed in the ELR of " + id
                            + " without its replica, and was elected",
                    id,
                    OF_LOSS);
        }
        boolean wasInSync = before.leader() >= 0 && before.isr().contains(after.leader());
        if (!wasInSync && emptied.contains(List.of(id.toString(), String.valueOf(after.leader())))) {
            add(
                    "full-disk",
                    "broker " + after.leader() + " emptied a segment of " + id
                            + " after a failed write, and was elected",
                    id,
                    OF_LOSS);
        }
        removed.retainAll(after.elr());
        after.elr().stream()
                .filter(broker -> !after.replicas().contains(broker))
                .forEach(removed::add);
        if (before.leader() < 0 && disks.lossy.contains(after.leader())) {
            onLossyLeader(before, after.leader());
        }
        if (after.leader() < 0
                && !before.lastKnownElr().isEmpty()
                && after.elr().isEmpty()
                && after.lastKnownElr().isEmpty()) {
            add(
                    "min-isr",
                    "the ELR and the last known leader of " + id + " were cleared while it had no leader",
                    id,
                    List.of(Symptom.NO_LEADER));
        }
    }

    void onResponse(String receiver) {
        respondedMs.put(receiver, context.nowMs());
    }

    /** A request arrives after its sender has closed the connection, whichever fault has delayed it. */
    void onLateRequest(String api, String sender, String receiver) {
        long nowMs = context.nowMs();
        boolean hasNewProtocol = context.state.featureLevel("transaction.version") >= 2;
        Predicate<Problem> isWithin = problem -> problem.symptom() == Symptom.BROKEN_TRANSACTION
                && problem.write().transaction.beganMs <= nowMs
                && nowMs <= problem.write().transaction.endedMs;
        if (api.equals("END_TXN") && !hasNewProtocol) {
            causes.add(new Cause(
                    "kafka-17754",
                    "an EndTxn request of " + sender + " arrived within its next transaction",
                    isWithin.and(problem -> problem.write().host.equals(sender))));
        } else if (api.equals("WRITE_TXN_MARKERS") && (!hasNewProtocol || context.scenario.isBefore(4, 2))) {
            List<TopicPartition> led = context.scenario.partitions.stream()
                    .map(PartitionState::id)
                    .filter(id -> context.state
                            .replica(Integer.parseInt(receiver), id)
                            .filter(Replica::isLeader)
                            .isPresent())
                    .toList();
            causes.add(new Cause(
                    "kafka-19446",
                    "a marker arrived at broker " + receiver + " within a later transaction",
                    isWithin.and(problem -> problem.write().transaction.writes.stream()
                            .anyMatch(write -> led.contains(write.partition)))));
        }
    }

    @Override
    public void onCall(String method, Object receiver, Object[] arguments) {
        try {
            switch (method) {
                case Probes.MARKERS -> onMarkers(receiver, arguments);
                case Probes.TRUNCATION -> onTruncation(receiver);
                case Probes.LOADED_PRODUCER ->
                    loadedProducers.put(arguments[0], Members.get(receiver, "topicPartition"));
                case Probes.DUPLICATE -> onBatchOfLoadedProducer(receiver, arguments[0]);
                case Probes.APPEND -> onAppend(receiver, arguments[0]);
                case Probes.LEADERSHIP -> {
                    onLeadership(receiver, arguments[0]);
                    onEmptiedLeader(Members.get(receiver, "topicPartition"));
                }
                case Probes.FENCING, Probes.COMPLETION -> onTransition(method, receiver);
                case Probes.LOADED_TRANSACTIONS -> transactionBugs.onLoadedTransactions(receiver, arguments[2]);
                case Probes.UPGRADE -> groupBugs.onUpgrade(arguments[0]);
                case Probes.DOWNGRADE -> groupBugs.onDowngrade(arguments);
                case Probes.CONTROLLER_RESPONSE -> quorumBugs.onResponse(receiver, arguments[0], arguments[1]);
                case Probes.SESSION -> groupBugs.onSessionTimer(receiver, arguments);
                case Probes.GROUP_HEARTBEAT -> groupBugs.onHeartbeat(arguments);
                case Probes.MOVED_LOG -> onMovedLog(arguments);
                case Probes.OUT_OF_RANGE -> outOfRangeMs.put((TopicPartition) arguments[0], context.nowMs());
                case Probes.FETCHED ->
                    onFetched(SimulatedProcess.current().host, arguments[0], arguments[arguments.length - 1]);
                default -> throw new IllegalArgumentException("no rule reads this probe");
            }
        } catch (Misfit | ClassCastException e) {
            context.remarks.add(method + " has changed, so a known bug in it would be reported as new");
        }
    }

    void onAlarm(Alarms.Alarm alarm) {
        KnownAlarms.causeOf(alarm).ifPresent(causes::add);
        if (alarm.reaction() != Alarms.Reaction.EXIT
                && alarm.kind().matches("IllegalStateException in .*LogManager\\.loadLog")) {
            ofSwap(SimulatedProcess.current().host).ifPresent(cause -> swapAlarms.put(alarm, cause));
        }
    }

    void onShortenedSegment(String host, Path segment) {
        String name = segment.getFileName().toString();
        File folder = segment.getParent().toFile();
        boolean hasSuccessor =
                Stream.of(folder.list()).anyMatch(other -> other.endsWith(".log") && other.compareTo(name) > 0);
        if (hasSuccessor && folder.getName().equals("__cluster_metadata-0")) {
            causes.add(new Cause(
                    "segment-gap",
                    "a power loss shortened a segment of the metadata log of node " + host + ", and kept the next one",
                    problem -> problem.symptom() == Symptom.SERVER_DOWN && host.equals(problem.server())));
        }
        for (PartitionState partition : context.state.partitions()) {
            if (hasSuccessor && partition.id().toString().equals(folder.getName())) {
                add(
                        "segment-gap",
                        "a power loss shortened a segment of " + partition.id() + ", and kept the next one",
                        partition.id(),
                        OF_LOSS);
            }
        }
    }

    /** These bugs leave their cause in the metadata of a partition that is stuck. */
    private Optional<Cause> ofState(Problem problem) {
        PartitionState state = Optional.ofNullable(problem.partition())
                .flatMap(context.state::partition)
                .orElse(null);
        if (state == null) {
            return Optional.empty();
        }
        if (problem.symptom() == Symptom.MOVING
                && !context.scenario.isBefore(4, 3)
                && !Collections.disjoint(state.adding(), state.removing())) {
            return Cause.only(
                    problem, "replaced-target", "a second reassignment removes a broker that the first still adds");
        }
        if (problem.symptom() == Symptom.NO_LEADER
                && !state.elr().isEmpty()
                && Collections.disjoint(state.elr(), state.replicas())) {
            return Cause.only(problem, "moved-elr", "the ELR only has brokers that a reassignment has removed");
        }
        return ofSplitBatch(problem, state, broker -> context.state.replica(broker, state.id()))
                .or(() -> ofRefusedAbort(problem, state))
                .or(() -> ofMovedLeader(problem, state));
    }

    /** Kafka: TransactionIndex.append keeps the offset of an entry that the recovery has failed to write. */
    void onError(String host, Throwable root) {
        Matcher message = REFUSED_ABORT.matcher(String.valueOf(root.getMessage()));
        if (message.find() && emptied.contains(List.of(message.group(1), host))) {
            refusedAborts.add(List.of(message.group(1), host));
        }
    }

    /** Each replica outside the ISR must have refused an aborted transaction, which stops its fetcher. */
    Optional<Cause> ofRefusedAbort(Problem problem, PartitionState state) {
        List<Integer> missing = outsideIsr(state);
        if (problem.symptom() != Symptom.OUT_OF_SYNC
                || missing.isEmpty()
                || !missing.stream()
                        .allMatch(broker ->
                                refusedAborts.contains(List.of(state.id().toString(), broker.toString())))) {
            return Optional.empty();
        }
        return Cause.only(
                problem,
                "full-disk",
                "broker " + missing.getFirst()
                        + " emptied a segment after a failed write, and its transaction index refuses an abort marker");
    }

    private static List<Integer> outsideIsr(PartitionState state) {
        return state.replicas().stream()
                .filter(broker -> !state.isr().contains(broker))
                .toList();
    }

    /** Kafka: Partition.appendRecordsToFollowerOrFutureReplica accepts such a batch only if the log is empty. */
    void onFetched(String follower, Object partition, Object response) {
        long logStartOffset = Members.<Long>call(response, "logStartOffset");
        Object records = Members.call(response, "records");
        if (logStartOffset <= 0 || records == null) {
            return;
        }
        // A batch begins with its base offset. Kafka's parser is not used, because it throws if the batch is damaged.
        ByteBuffer bytes = Members.call(records, "buffer");
        if (bytes.remaining() >= Long.BYTES && bytes.getLong(bytes.position()) < logStartOffset) {
            splitOffsets.put(List.of(partition.toString(), follower), logStartOffset);
        }
    }

    /** The log of each replica outside the ISR must still end inside the batch that it has refused. */
    Optional<Cause> ofSplitBatch(Problem problem, PartitionState state, IntFunction<Optional<Replica>> replicas) {
        List<Integer> missing = outsideIsr(state);
        if (problem.symptom() != Symptom.OUT_OF_SYNC || missing.isEmpty()) {
            return Optional.empty();
        }
        for (int broker : missing) {
            Long offset = splitOffsets.get(List.of(state.id().toString(), String.valueOf(broker)));
            if (offset == null
                    || !replicas.apply(broker).map(Replica::endOffset).equals(Optional.of(offset))) {
                return Optional.empty();
            }
        }
        return Cause.only(
                problem,
                "deleted-divergence",
                "the log of broker " + missing.getFirst() + " ends at the leader's log start offset, inside a batch");
    }

    private Optional<Cause> ofMovedLeader(Problem problem, PartitionState state) {
        boolean isLockedOut = problem.symptom() == Symptom.OUT_OF_SYNC
                && moved.contains(List.of(state.id().toString(), String.valueOf(state.leader())))
                && context.nowMs() - outOfRangeMs.getOrDefault(state.id(), 0L) < Timeouts.SESSION_MS;
        return isLockedOut
                ? Cause.only(
                        problem,
                        "kafka-20961",
                        "the leader has moved to another directory, and finds its follower out of range")
                : Optional.empty();
    }

    /** The method has two forms. The one that does the work takes the old log and the copy. */
    private void onMovedLog(Object[] arguments) {
        if (arguments.length < 2) {
            return;
        }
        TopicPartition id = Members.call(arguments[1], "topicPartition");
        String host = SimulatedProcess.current().host;
        moved.add(List.of(id.toString(), host));
        Object source = Values.orNull(arguments[0]);
        if (source != null) {
            onSwap(host, source, new File(Members.<String>call(arguments[1], "parentDir"), id.toString()));
        }
        if (isWithin("recoverAbandonedFutureLogs")) {
            String text = "broker " + host + " has restarted during a move of " + id + ", and kept only the copy";
            add("moved-directory", text, id, OF_LOSS);
        }
    }

    void onSwap(String host, Object source, File destination) {
        swaps.add(new Swap(host, source, destination));
    }

    /** Kafka: LogManager.replaceCurrentWithFutureLog renames the new log first, and loadLog refuses two logs. */
    private Optional<Cause> ofSwap(String host) {
        return swaps.stream()
                .filter(swap -> swap.host.equals(host) && swap.isInterrupted())
                .findFirst()
                .map(swap -> new Cause(
                        "interrupted-swap",
                        "broker " + host + " has stopped between the two renames of a move of "
                                + swap.destination.getName(),
                        problem -> false));
    }

    private static boolean isWithin(String method) {
        return Stream.of(new Throwable().getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals(method));
    }

    /** Kafka: NetworkClient.leastLoadedNode waits for a connection that is being made, and tries no other broker. */
    private Optional<Cause> ofSilentProducer(Problem problem) {
        if (problem.symptom() != Symptom.NO_MAJORITY_WRITES || !withNewLeader.contains(problem.partition())) {
            return Optional.empty();
        }
        return context.scenario.clients(Scenario.Role.PRODUCER).stream()
                .filter(client -> client.topic().equals(problem.partition().topic()))
                .filter(client -> context.nowMs() - respondedMs.getOrDefault(client.host(), 0L) > SILENCE_MS)
                .findFirst()
                .flatMap(client -> Cause.only(
                        problem,
                        "hung-leader",
                        client.host() + " has asked no other broker for metadata since its leader stopped responding"));
    }

    private void onLossyLeader(PartitionState before, int leader) {
        String text = "broker " + leader + " lost power, and then led " + before.id() + " again";
        if (context.state.featureLevel("eligible.leader.replicas.version") == 0) {
            if (before.isr().equals(List.of(leader))) {
                add("kip-966", text + " as the last replica in its ISR", before.id(), OF_LOSS);
            }
        } else if (before.elr().isEmpty() && before.lastKnownElr().contains(leader)) {
            add(LAST_KNOWN_LEADER, text, before.id(), OF_LOSS);
        }
    }

    private void onMarkers(Object manager, Object[] arguments) {
        if (context.scenario.isBefore(4, 3)) {
            return;
        }
        Object cache = Members.get(manager, "metadataCache");
        Object listener = Members.get(manager, "interBrokerListenerName");
        for (Object each : Values.collection(arguments[arguments.length - 1])) {
            TopicPartition id = (TopicPartition) each;
            if (Values.orNull(Members.call(cache, "getPartitionLeaderEndpoint", id.topic(), id.partition(), listener))
                    == null) {
                add(
                        "skipped-marker",
                        "the coordinator dropped a marker for " + id + ", because it knew no leader",
                        id,
                        List.of(Symptom.BROKEN_TRANSACTION, Symptom.UNREADABLE));
                transactionBugs.onSkippedMarker(
                        Members.get(arguments[3], "transactionalId"), (TransactionResult) arguments[2], id);
            }
        }
    }

    /** Kafka: ProducerStateManager.writeSnapshot stores only the last of the five batches that an entry has. */
    private void onBatchOfLoadedProducer(Object entry, Object batch) {
        if (loadedProducers.containsKey(entry)
                && Members.call(batch, "producerEpoch").equals(Members.call(entry, "producerEpoch"))
                && Members.<Integer>call(batch, "lastSequence") < Members.<Integer>call(entry, "firstSeq")) {
            TopicPartition id = loadedProducers.get(entry);
            add(
                    "forgotten-batch",
                    "the leader of " + id
                            + " did not recognise a retry, because its snapshot has only a producer's last batch",
                    id,
                    List.of(Symptom.DUPLICATED));
        }
    }

    /** Kafka: ProducerAppendInfo.checkSequence takes any first sequence number, and then refuses each lower one. */
    void onAppend(Object append, Object batch) {
        if (!Members.get(append, "origin").toString().equals("CLIENT")) {
            return;
        }
        TopicPartition id = Members.get(append, "topicPartition");
        List<Object> key = List.of(id, Members.call(batch, "producerId"), Members.call(batch, "producerEpoch"));
        int sequence = Members.<Integer>call(batch, "baseSequence");
        Object entry = Members.get(append, "currentEntry");
        Short epoch = Members.call(entry, "producerEpoch");
        if (epoch < 0) {
            firstSequences.put(key, sequence);
        } else if (sequence < firstSequences.getOrDefault(key, 0)) {
            noteLowSequence("kafka-15591", id, "did not know a producer, and accepted its later batch first");
        } else if (epoch.equals(key.getLast()) && sequence < Members.<Integer>call(entry, "firstSeq")) {
            if (loadedProducers.containsKey(entry)) {
                noteLowSequence("forgotten-batch", id, "has restarted, and no longer recognises a retry");
            } else {
                noteLowSequence("evicted-batch", id, "got a retry from before the five batches that it remembers");
                pendingAtEviction.put(key, context.ledger.unacknowledged(id));
            }
        } else if (sequence == 0 && epoch < (Short) key.getLast()) {
            onEpochBump(id, List.of(id, Members.call(batch, "producerId"), epoch));
        }
    }

    /** Kafka: TransactionManager.bumpIdempotentProducerEpoch renumbers all batches in flight, even stored ones. */
    private void onEpochBump(TopicPartition id, List<Object> oldKey) {
        List<Ledger.Write> pending = pendingAtEviction.remove(oldKey);
        if (pending != null) {
            causes.add(new Cause(
                    "evicted-batch",
                    "the leader of " + id + " refused a retry from before the five batches that it remembers,"
                            + " and the producer sent its batches again in a new epoch",
                    problem -> problem.symptom() == Symptom.DUPLICATED && pending.contains(problem.write())));
        }
    }

    private void noteLowSequence(String bug, TopicPartition id, String words) {
        String text = "the leader of " + id + " " + words;
        ofLowSequence = new Cause(bug, text, problem -> problem.symptom() == Symptom.LIVELOCK);
    }

    /** Kafka: Partition.makeLeader replaces a pending ISR, even if the metadata is no news. */
    private void onLeadership(Object partition, Object metadata) {
        Object isr = Members.get(partition, "partitionState");
        if (Members.<Integer>get(metadata, "partitionEpoch").equals(Members.get(partition, "partitionEpoch"))) {
            Set<Object> added = new HashSet<>(Values.collection(Members.call(isr, "maximalIsr")));
            added.removeAll(Values.collection(Members.call(isr, "isr")));
            String id = Members.<TopicPartition>get(partition, "topicPartition").toString();
            added.forEach(broker -> forgotten.add(List.of(id, broker.toString())));
        }
    }

    /** A restarted broker leads by its old metadata until it registers, so it needs no election to diverge. */
    private void onEmptiedLeader(TopicPartition id) {
        String host = SimulatedProcess.current().host;
        if (emptied.contains(List.of(id.toString(), host))) {
            String text = "broker " + host + " emptied a segment of " + id + " after a failed write, and led it again";
            add("full-disk", text, id, OF_LOSS);
        }
    }

    /** With the second version of transactions, the abort raises the epoch. Before 4.1, the fencing did so, too. */
    private void onTransition(String method, Object transaction) {
        String id = Members.get(transaction, "transactionalId");
        short epoch = Members.<Short>get(transaction, "producerEpoch");
        Short before = method.equals(Probes.FENCING) ? fencedEpochs.put(id, epoch) : fencedEpochs.remove(id);
        if (method.equals(Probes.COMPLETION) && before != null && before < epoch && context.scenario.isBefore(4, 1)) {
            raisedTwice.add(id);
        }
    }

    private void onTruncation(Object segment) {
        String host = SimulatedProcess.current().host;
        if (!context.scenario.isBefore(4, 0) && context.withDiskErrors.contains(host) && isWithin("recoverLog")) {
            String folder = Members.<File>call(Members.call(segment, "log"), "file")
                    .getParentFile()
                    .getName();
            onEmptiedSegment(host, folder);
        }
    }

    void onEmptiedSegment(String host, String folder) {
        emptied.add(List.of(folder, host));
    }

    private void add(String name, String text, TopicPartition id, List<Symptom> symptoms) {
        causes.add(new Cause(
                name, text, problem -> id.equals(problem.partition()) && symptoms.contains(problem.symptom())));
    }
}
