package servers.storms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import harness.release.Unchecked;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import servers.net.Endpoint;
import servers.net.Network;
import servers.runtime.Scheduler;
import servers.state.Alarms;
import servers.state.KafkaState;
import servers.state.PartitionState;
import servers.state.Replica;
import servers.storms.Problem.Symptom;

/** The parts of a storm that need no server. */
class StormsTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final String ORDER = """
        {"release": [4, 4],
         "scenario": {"brokers": [1, 2, 3], "control": {"Kraft": {"controllers": [101, 102, 103]}},
                      "settings": {"min.insync.replicas": 2}, "topics": [{"name": "t", "replication": 3}]},
         "applications": [{"name": "p", "target": "t", "partitions": [], "burst": 1, "ends": [], "producer": {}}]}
        """;

    private final Scenario scenario = new Scenario(Unchecked.get(() -> new ObjectMapper().readTree(ORDER)));
    private final Context context = new Context(new Scheduler(0), scenario, new KafkaState(), note -> {});
    private final KnownBugs bugs = new KnownBugs(context, new DiskFaults(context, null), List.of());
    private final List<Object> seen = new ArrayList<>();
    private final Refusals refusals = new Refusals(context, (problem, error) -> seen.add(error));
    private final Candidates candidates = new Candidates(context, (problem, broker) -> seen.add(broker));
    private final Endpoint client = new Network(context.scheduler, null).connect("client a", 1);

    StormsTest() {
        scenario.partitions.add(state(1, List.of(1, 2, 3), List.of()));
    }

    @Test
    void eachFaultIsReadAsItWasWritten() {
        drawn().flatMap(List::stream).forEach(fault -> assertEquals(fault, Fault.parse(fault.toString())));
        assertThrows(IllegalStateException.class, () -> Fault.parse("storm 1 at 0 ms for 5 ms: kill(1, 2)"));
    }

    @Test
    void aStormTakesThePowerOfFewerBrokersThanMinIsr() {
        assertEquals(1, powerLossesMax());
        scenario.settings.clear();
        assertEquals(0, powerLossesMax());
    }

    @Test
    void someStormsStopAllReplicasOfAPartitionWhileTheOperatorWorks() {
        assertTrue(drawn().anyMatch(storm -> {
            List<Fault> stops = storm.stream()
                    .filter(fault -> fault.kind() == Fault.Kind.STOP)
                    .toList();
            return storm.stream()
                    .filter(command -> command.kind().target == Fault.Target.TOPIC)
                    .anyMatch(command -> hostsAt(command.atMs(), stops).containsAll(scenario.brokers));
        }));
    }

    @Test
    void eachFaultOfADiskCanHitTheRecoveryAfterACrash() {
        for (Fault.Kind kind : List.of(Fault.Kind.POWER, Fault.Kind.DISK_ERROR, Fault.Kind.IO_ERROR)) {
            assertTrue(drawn().anyMatch(storm -> storm.stream()
                    .filter(fault -> fault.kind() == kind)
                    .anyMatch(fault -> storm.contains(
                            new Fault(1, fault.atMs(), 0, Fault.Kind.KILL, List.of(fault.argument(0)))))));
        }
    }

    @Test
    void aNeedlessMoveIsNewFromTheReleaseWithTheFixOn() throws IOException {
        Problem move = Symptom.NEEDLESS_MOVE.of("", null).orElseThrow();
        assertTrue(Outcome.of(move, bugs.causeOf(move)).endsRun());
        Scenario old = new Scenario(new ObjectMapper().readTree(ORDER.replace("[4, 4]", "[4, 0]")));
        Context before = new Context(new Scheduler(0), old, new KafkaState(), note -> {});
        Outcome known = Outcome.of(move, new KnownBugs(before, null, List.of()).causeOf(move));
        assertEquals("kafka-18688", known.bug().name());
        assertFalse(known.endsRun());
    }

    @Test
    void aTimeoutOfTheUserKeepsItsFamilyAndExtendsTheWait() {
        long patienceMs = new Timeouts(scenario).patienceMs();
        scenario.settings.put("broker.heartbeat.interval.ms", "4000");
        assertFalse(Timeouts.ofServers(scenario.settings).containsKey("broker.session.timeout.ms"));
        assertTrue(Timeouts.ofServers(scenario.settings).containsKey("replica.lag.time.max.ms"));
        assertTrue(new Timeouts(scenario).patienceMs() > patienceMs);
    }

    @Test
    void aKnownBugExplainsOnlyItsOwnSymptomInItsOwnPartition() {
        Problem loss = Symptom.LOST.of("", T0).orElseThrow();
        PartitionState moved = state(1, List.of(1, 2), List.of(3));
        bugs.onChange(scenario.partitions.getFirst(), moved);
        assertTrue(bugs.causeOf(loss).isEmpty());
        bugs.onChange(moved, state(3, List.of(1, 2, 3), List.of()));
        assertEquals("moved-elr", bugs.causeOf(loss).orElseThrow().name());
        assertTrue(Symptom.DUPLICATED.of("", T0).flatMap(bugs::causeOf).isEmpty());
        assertTrue(Symptom.LOST
                .of("", new TopicPartition("t", 1))
                .flatMap(bugs::causeOf)
                .isEmpty());
    }

    @Test
    void aFaultOfTheControllerExplainsAMissingBrokerOnlyIfItsRegistrationHasFailed() {
        Problem down = Symptom.SERVER_DOWN.of("", null).orElseThrow();
        String innermost = "ReplicationControlManager.generateLeaderAndIsrUpdates";
        bugs.onAlarm(fault(innermost, "ReplicationControlManager.handleBrokerFenced"));
        assertTrue(bugs.causeOf(down).isEmpty());
        bugs.onAlarm(fault(innermost, "ClusterControlManager.registerBroker"));
        assertEquals("stale-elr-index", bugs.causeOf(down).orElseThrow().name());
    }

    @Test
    void aKnownBugExplainsOnlyTheAlarmWithItsOwnException() {
        for (String exception : List.of("IllegalStateException", "NullPointerException")) {
            String kind = exception + " in log.LogCleanerManager.allCleanerCheckpoints";
            Alarms.Alarm alarm = new Alarms.Alarm(Alarms.Reaction.DEAD_THREAD, kind, "", List.of());
            assertEquals(
                    exception.startsWith("Illegal"), KnownAlarms.causeOf(alarm).isPresent());
        }
    }

    @Test
    void aNullFieldIsKnownOnlyInAFetchSnapshotResponse() {
        String prefix = "NullPointerException in org.apache.kafka.common.message.";
        for (String type : List.of("FetchSnapshotResponseData$PartitionSnapshot", "FetchResponseData$PartitionData")) {
            Alarms.Alarm alarm = new Alarms.Alarm(Alarms.Reaction.LOG, prefix + type + ".addSize", "", List.of());
            assertEquals(
                    type.startsWith("FetchSnapshot") ? "lost-snapshot-error" : "",
                    KnownAlarms.causeOf(alarm).map(KnownBugs.Cause::name).orElse(""));
        }
    }

    @Test
    void theCallerTellsWhichIndexHasADeletedTopic() {
        String innermost = "ReplicationControlManager.generateLeaderAndIsrUpdates";
        Alarms.Alarm alarm = fault(innermost, "ReplicationControlManager.handleDirectoriesOffline");
        assertEquals(
                "stale-directory-index",
                KnownAlarms.causeOf(alarm).orElseThrow().name());
        assertTrue(KnownAlarms.causeOf(fault(innermost)).isEmpty());
    }

    @Test
    void aFaultOfTheQuorumIsKnownOnlyInTheHandlerOfItsOwnResponse() {
        for (List<String> bug : List.of(
                List.of(
                        "unattached-with-leader",
                        "IllegalStateException in raft.QuorumState.followerStateOrThrow",
                        "Fetch"),
                List.of(
                        "removed-voter-response",
                        "IllegalArgumentException in raft.LeaderState.ensureValidVoter",
                        "BeginQuorumEpoch"))) {
            for (String api : List.of(bug.get(2), "Vote")) {
                List<String> methods = List.of("KafkaRaftClient.handle" + api + "Response");
                Alarms.Alarm alarm = new Alarms.Alarm(Alarms.Reaction.FAULT, bug.get(1), "", methods);
                assertEquals(
                        api.equals("Vote") ? "" : bug.getFirst(),
                        KnownAlarms.causeOf(alarm).map(KnownBugs.Cause::name).orElse(""));
            }
        }
    }

    @Test
    void aSplitBatchExplainsOnlyAFollowerWhoseLogStillEndsInsideIt() {
        bugs.onFetched("2", T0, new Fetched(17, 17));
        assertEquals("", splitBatch(Symptom.OUT_OF_SYNC, List.of(1, 2), 17));
        bugs.onFetched("2", T0, new Fetched(17, 9));
        assertEquals("deleted-divergence", splitBatch(Symptom.OUT_OF_SYNC, List.of(1, 2), 17));
        assertEquals("", splitBatch(Symptom.OUT_OF_SYNC, List.of(1, 2), 18));
        assertEquals("", splitBatch(Symptom.OUT_OF_SYNC, List.of(1, 2, 3), 17));
        assertEquals("", splitBatch(Symptom.LOST, List.of(1, 2), 17));
        bugs.onFetched("3", new TopicPartition("t", 1), new Fetched(17, 9));
        assertEquals("", splitBatch(Symptom.OUT_OF_SYNC, List.of(1, 3), 17));
    }

    @Test
    void aGapInTheMetadataLogExplainsOnlyItsOwnServer(@TempDir Path folder) throws IOException {
        Path log = Files.createDirectory(folder.resolve("__cluster_metadata-0"));
        Files.createFile(log.resolve("00000000000000000009.log"));
        bugs.onShortenedSegment("2", log.resolve("00000000000000000000.log"));
        assertEquals(
                "segment-gap",
                Problem.serverDown("2", "").flatMap(bugs::causeOf).orElseThrow().name());
        assertTrue(Problem.serverDown("3", "").flatMap(bugs::causeOf).isEmpty());
    }

    @Test
    void twoFoldersAreExplainedOnlyByAnUnfinishedSwapOfTheirBroker(@TempDir Path folder) throws IOException {
        /** It stands in for Kafka's log. */
        record Log(File dir) {}
        Path source = Files.createDirectories(folder.resolve("data/t-0"));
        Path destination = folder.resolve("data2/t-0");
        bugs.onSwap("2", new Log(source.toFile()), destination.toFile());
        assertTrue(Problem.serverDown("2", "").flatMap(bugs::causeOf).isEmpty());
        Files.createDirectories(destination);
        assertEquals(
                "interrupted-swap",
                Problem.serverDown("2", "").flatMap(bugs::causeOf).orElseThrow().name());
        Path renamed = Files.createDirectory(source.resolveSibling("t-0.1-delete"));
        bugs.onSwap("3", new Log(renamed.toFile()), destination.toFile());
        assertTrue(Problem.serverDown("3", "").flatMap(bugs::causeOf).isEmpty());
    }

    @Test
    void aHungLeaderExplainsOnlyAProducerThatGetsNoResponseAfterAnElection() {
        Problem stuck = Symptom.NO_MAJORITY_WRITES.of("", T0).orElseThrow();
        context.scheduler.run(60_000 * Scheduler.MS, () -> false);
        assertTrue(bugs.causeOf(stuck).isEmpty());
        bugs.onChange(scenario.partitions.getFirst(), state(2, List.of(1, 2, 3), List.of()));
        assertEquals("hung-leader", bugs.causeOf(stuck).orElseThrow().name());
        bugs.onResponse("client p");
        assertTrue(bugs.causeOf(stuck).isEmpty());
    }

    @Test
    void onlyASecondTimeoutInARowIsAMisdirectedHeartbeat() {
        KnownQuorumBugs quorumBugs = new KnownQuorumBugs(context);
        quorumBugs.onHeartbeatTimeout("1", true);
        quorumBugs.onHeartbeatResponse("1");
        quorumBugs.onHeartbeatTimeout("1", true);
        quorumBugs.onHeartbeatTimeout("1", false);
        assertFalse(quorumBugs.hasJustMisdirectedHeartbeat("1"));
        quorumBugs.onHeartbeatTimeout("1", true);
        assertTrue(quorumBugs.hasJustMisdirectedHeartbeat("1"));
        assertFalse(quorumBugs.hasJustMisdirectedHeartbeat("2"));
    }

    @Test
    void anUpgradeHasDroppedARebalanceOnlyIfTheEpochHasStayed() {
        Member.Generation classic = new Member.Generation(7, "classic", List.of("t"));
        for (int epoch : List.of(7, 8)) {
            Member.Generation upgraded = new Member.Generation(epoch, "consumer", List.of("t"));
            assertEquals(epoch == 7, KnownGroupBugs.keepsEpochInUpgrade(7, List.of(classic, upgraded)));
        }
    }

    @Test
    void anUntimedMemberExplainsOnlyThePartitionsOfItsTarget() {
        Uuid topicId = new Uuid(1, 2);
        Map<Object, Set<Integer>> target = Map.of(topicId, Set.of(1));
        assertTrue(KnownGroupBugs.includes(target, topicId.toString(), 1));
        assertFalse(KnownGroupBugs.includes(target, topicId.toString(), 0));
        assertFalse(KnownGroupBugs.includes(target, new Uuid(1, 3).toString(), 1));
    }

    @Test
    void aDowngradeExplainsNothingAfterALaterRebalance() {
        Member.Generation waiting = new Member.Generation(7, "classic", List.of("t"));
        Member.Generation rebalanced = new Member.Generation(8, "classic", List.of("t"));
        assertTrue(KnownGroupBugs.staysInClassicGeneration(7, List.of(waiting)));
        assertFalse(KnownGroupBugs.staysInClassicGeneration(7, List.of(waiting, rebalanced)));
    }

    @Test
    void aClientIsRefusedUntilARequestOfThatKindSucceeds() {
        for (Errors error : List.of(Errors.UNKNOWN_MEMBER_ID, Errors.NONE)) {
            respond(error, 1);
            assertEquals(error != Errors.NONE, refusals.current().isPresent());
        }
    }

    @Test
    void aLivelockIsAClientThatKeepsGettingAnErrorWhichIsNotRetriable() {
        respond(Errors.NOT_COORDINATOR, 50);
        respond(Errors.UNKNOWN_MEMBER_ID, 19);
        respond(Errors.NONE, 50);
        respond(Errors.UNKNOWN_MEMBER_ID, 19);
        assertEquals(List.of(), seen);
        respond(Errors.UNKNOWN_MEMBER_ID, 1);
        assertEquals(List.of(Errors.UNKNOWN_MEMBER_ID), seen);
    }

    @Test
    void commitsThatAreInFlightTogetherCountAsOneRequest() {
        refuseCommits(0, 50);
        for (int id = 50; id < 68; id++) {
            refuseCommits(id, id + 1);
        }
        assertEquals(List.of(), seen);
        refuseCommits(68, 70);
        assertEquals(List.of(Errors.UNKNOWN_MEMBER_ID), seen);
    }

    @Test
    void eachBrokerInTheElrNeedsItsReplicaAndTheCommittedRecords() {
        Replica leader = replica(true, 5);
        candidates.check(state(1, List.of(1, 2, 3), List.of(2)), 7, Map.of(1, leader, 2, replica(false, 5)));
        candidates.check(state(1, List.of(1, 2, 3), List.of(2)), 7, Map.of(3, replica(false, 0)));
        assertEquals(List.of(), seen);
        candidates.check(state(1, List.of(1, 2, 3), List.of(2)), 7, Map.of(2, replica(false, 4)));
        candidates.check(state(1, List.of(1, 2), List.of(3)), 7, Map.of());
        assertEquals(List.of(2, 3), seen);
    }

    @Test
    void metadataThatIsOlderThanTheLeadersProvesNothing() {
        Map<Integer, Replica> replicas = Map.of(1, replica(true, 5), 2, replica(false, 4));
        candidates.check(state(1, List.of(1, 2, 3), List.of(2)), 6, replicas);
        assertEquals(List.of(), seen);
    }

    @Test
    void aRefusedAbortMarkerIsKnownOnlyInAnEmptiedReplica() {
        Throwable refusal = new IllegalArgumentException("The last offset of appended transactions must increase"
                + " sequentially, but 13 is not greater than current last offset 13 of index"
                + " n2/data/t-0/00000000000000000013.txnindex");
        bugs.onEmptiedSegment("2", "t-1");
        bugs.onEmptiedSegment("3", "t-0");
        bugs.onError("2", refusal);
        assertEquals("", refusedAbort(Symptom.OUT_OF_SYNC, List.of(1, 2)));

        bugs.onEmptiedSegment("2", "t-0");
        bugs.onError("2", new IllegalArgumentException());
        assertEquals("", refusedAbort(Symptom.OUT_OF_SYNC, List.of(1, 2)));

        bugs.onError("2", refusal);
        assertEquals("full-disk", refusedAbort(Symptom.OUT_OF_SYNC, List.of(1, 2)));
        assertEquals("", refusedAbort(Symptom.OUT_OF_SYNC, List.of(1, 2, 3)));
        assertEquals("", refusedAbort(Symptom.OUT_OF_SYNC, List.of(1)));
        assertEquals("", refusedAbort(Symptom.NO_WRITES, List.of(1, 2)));
    }

    @Test
    void aScenarioChoosesTheNumberOfStorms() throws IOException {
        String order = ORDER.replace("\"settings\"", "\"faults\": {\"storm\": 2}, \"settings\"");
        assertEquals(2, new Scenario(new ObjectMapper().readTree(order)).storms);
        assertEquals(5, scenario.storms);
    }

    /** The messages are version 0 of a heartbeat, with the correlation id 0. */
    private void respond(Errors error, int times) {
        for (int count = 0; count < times; count++) {
            refusals.onArrival(
                    client,
                    ByteBuffer.allocate(14).putShort(4, ApiKeys.HEARTBEAT.id).array());
            refusals.onArrival(
                    client.peer(),
                    ByteBuffer.allocate(10).putShort(8, error.code()).array());
        }
    }

    /** Sends version 2 of an offset commit with each of these correlation ids, and then refuses them one by one. */
    private void refuseCommits(int firstId, int endId) {
        List<byte[]> commits = new ArrayList<>();
        for (int id = firstId; id < endId; id++) {
            ByteBuffer commit = ByteBuffer.allocate(14).putShort(4, ApiKeys.OFFSET_COMMIT.id);
            commits.add(commit.putShort(6, (short) 2).putInt(8, id).array());
            refusals.onSend(client, commits.getLast());
        }
        for (int id = firstId; id < endId; id++) {
            refusals.onArrival(client, commits.get(id - firstId));
            // The response contains one topic with an empty name and one partition.
            ByteBuffer response =
                    ByteBuffer.allocate(24).putInt(4, id).putInt(8, 1).putInt(14, 1);
            refusals.onArrival(
                    client.peer(),
                    response.putShort(22, Errors.UNKNOWN_MEMBER_ID.code()).array());
        }
    }

    /** Stands for a fetch response and its records, whose classes differ between releases. */
    public record Fetched(long logStartOffset, long baseOffset) {
        public Fetched records() {
            return this;
        }

        public ByteBuffer buffer() {
            return ByteBuffer.allocate(Long.BYTES).putLong(0, baseOffset);
        }
    }

    /** Only broker 1 is in the ISR. Returns the name of the bug, or an empty text. */
    private String splitBatch(Symptom symptom, List<Integer> replicas, long endOffset) {
        PartitionState state = state(1, replicas, List.of());
        return symptom.of("", T0)
                .flatMap(problem -> bugs.ofSplitBatch(problem, state, broker -> Optional.of(replica(false, endOffset))))
                .map(KnownBugs.Cause::name)
                .orElse("");
    }

    /** Only broker 1 is in the ISR. Returns the name of the bug, or an empty text. */
    private String refusedAbort(Symptom symptom, List<Integer> replicas) {
        return symptom.of("", T0)
                .flatMap(problem -> bugs.ofRefusedAbort(problem, state(1, replicas, List.of())))
                .map(KnownBugs.Cause::name)
                .orElse("");
    }

    private static Alarms.Alarm fault(String... methods) {
        return new Alarms.Alarm(Alarms.Reaction.FAULT, "RuntimeException in " + methods[0], "", List.of(methods));
    }

    /** It knows the partition epoch 7. */
    private static Replica replica(boolean isLeader, long endOffset) {
        return new Replica("id", isLeader, 7, endOffset, endOffset, null);
    }

    private static List<String> hostsAt(long ms, List<Fault> faults) {
        return faults.stream()
                .filter(fault -> fault.atMs() <= ms && ms < fault.atMs() + fault.lengthMs())
                .map(fault -> fault.argument(0))
                .toList();
    }

    private long powerLossesMax() {
        return drawn().mapToLong(storm -> storm.stream()
                        .filter(fault -> fault.kind() == Fault.Kind.POWER)
                        .count())
                .max()
                .orElseThrow();
    }

    private Stream<List<Fault>> drawn() {
        return IntStream.range(0, 200)
                .mapToObj(seed -> FaultPlan.draw(
                        scenario,
                        Workload.of(seed, scenario),
                        EnumSet.noneOf(Feature.class),
                        context.draws("test"),
                        1));
    }

    private static PartitionState state(int leader, List<Integer> replicas, List<Integer> elr) {
        return new PartitionState(T0, "id", leader, replicas, List.of(leader), elr, List.of(), List.of(), List.of());
    }
}
