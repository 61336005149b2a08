package servers.storms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import harness.release.Unchecked;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import servers.runtime.Calls;
import servers.runtime.Fiber;
import servers.runtime.Scheduler;
import servers.runtime.SimulatedProcess;
import servers.state.KafkaState;
import servers.state.LastValues;
import servers.state.PartitionState;
import servers.storms.Problem.Symptom;

/** The features of a run, their checks, and the pauses of single threads. */
class FeaturesTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final Fault STORM = Fault.parse("storm 1 at 0 ms for 9000 ms: storm()");
    private static final String ORDER = """
        {"release": [4, 4],
         "scenario": {"brokers": [1, 2, 3], "control": {"Kraft": {"controllers": [101, 102, 103]}},
                      "settings": {"min.insync.replicas": 2}, "topics": [{"name": "t", "replication": 3}]},
         "applications": [{"name": "p", "target": "t", "partitions": [], "burst": 1, "ends": [], "producer": {}}]}
        """;

    private final Context context = context(ORDER, 0);

    @Test
    void eachFeatureIsInSomeRunsAndNotInOthers() {
        List<Set<Feature>> runs = drawn(ORDER);
        for (Feature feature : EnumSet.complementOf(EnumSet.of(Feature.ELR))) {
            long count = runs.stream().filter(run -> run.contains(feature)).count();
            assertTrue(0 < count && count < runs.size(), feature.word());
        }
        assertTrue(drawn(ORDER.replace("[4, 4]", "[4, 0]")).stream().anyMatch(run -> run.contains(Feature.ELR)));
        assertThrows(IllegalStateException.class, () -> Feature.named("compation"));
    }

    @Test
    void theFeatureLevelsOfAScenarioStayAsTheyAre() {
        String order = ORDER.replace("\"settings\"", "\"features\": {\"transaction.version\": 2}, \"settings\"");
        assertTrue(
                drawn(order).stream().allMatch(run -> Feature.formatFlags(run).isEmpty()));
    }

    @Test
    void noOffsetIsCheckedIfOnePowerLossMayLoseIt() {
        String order = ORDER.replace("\"min.insync.replicas\": 2", "")
                .replace("\"replication\": 3", "\"replication\": 3, \"config\": {\"min.insync.replicas\": 2}");
        assertFalse(drawn(order).stream().anyMatch(run -> run.contains(Feature.OFFSETS)));
    }

    @Test
    void eachCommandIsReadAsItWasWrittenAndSparesTheRecordsOfTheScenario() {
        List<Fault> commands = IntStream.range(0, 100)
                .mapToObj(count -> context.draws("test"))
                .flatMap(draws -> CommandPlan.draw(
                        context.scenario, Workload.REPLICATION, EnumSet.allOf(Feature.class), draws, List.of(STORM))
                        .stream())
                .toList();
        commands.forEach(command -> assertEquals(command, Fault.parse(command.toString())));
        assertEquals(
                Set.of(Fault.Kind.HAND_OVER, Fault.Kind.MOVE_DIRECTORY),
                Set.copyOf(commands.stream()
                        .filter(command -> command.argument(0).equals("t"))
                        .map(Fault::kind)
                        .toList()));
    }

    @Test
    void aCommittedOffsetMayOnlyBeReplacedByALaterOne() {
        CommittedOffsets offsets = new CommittedOffsets(context);
        CommittedOffsets.Commit commit = new CommittedOffsets.Commit(0, 5);
        assertEquals(Optional.empty(), offsets.judge(commit, new OffsetAndMetadata(5)));
        assertEquals(Optional.empty(), offsets.judge(commit, new OffsetAndMetadata(9)));
        assertEquals(Symptom.LOST, symptom(offsets.judge(commit, new OffsetAndMetadata(4))));
        assertEquals(Symptom.LOST, symptom(offsets.judge(commit, null)));
        assertEquals(commit, offsets.judge(commit, null).orElseThrow().commit());
    }

    @Test
    void theReplicasOfACompactedTopicNeedTheSameLastValues() {
        CompactedLogs logs = new CompactedLogs(context);
        LastValues leader = log(9, 7, "a");
        assertEquals(Optional.empty(), logs.judge(T0, leader, Map.of(2, log(9, 7, "a"), 3, log(6, 5, "b"))));
        for (LastValues other : List.of(log(9, 5, "b"), log(9, 7, null), new LastValues(9, Map.of()))) {
            assertEquals(Symptom.DIVERGED, symptom(logs.judge(T0, leader, Map.of(2, other))));
            assertEquals(Symptom.DIVERGED, symptom(logs.judge(T0, other, Map.of(2, leader))));
        }
    }

    @Test
    void compactionMustKeepTheLastAcknowledgedValue() {
        CompactedLogs logs = new CompactedLogs(context);
        logs.acknowledge(T0, "k", 7);
        assertEquals(Optional.empty(), logs.judge(T0, log(9, 8, null), Map.of()));
        assertEquals(Symptom.LOST, symptom(logs.judge(T0, log(9, 5, "b"), Map.of())));
    }

    @Test
    void aSavedPauseHitsTheThreadThatItHasHitInTheSearch() {
        int count = 0;
        for (int seed = 0; seed < 10; seed++) {
            List<Fault> drawn = new ArrayList<>();
            List<Long> times = timesOfThread(seed, drawn::add, pauses -> {
                pauses.watch();
                pauses.draw(STORM);
            });
            List<Fault> saved =
                    drawn.stream().map(Fault::toString).map(Fault::parse).toList();
            assertEquals(times, timesOfThread(seed, fault -> {}, pauses -> pauses.repeat(STORM, saved)));
            assertEquals(saved.isEmpty(), times.equals(timesOfThread(seed, fault -> {}, pauses -> {})));
            count += saved.size();
        }
        assertTrue(count > 0);
    }

    @Test
    void eachPauseIsTriedAloneBeforeTheFeaturesAndTheSingleFaults() {
        List<String> lines = List.of(
                STORM.toString(),
                "storm 1 at 1 ms for 9 ms: kill(1)",
                "storm 1 at 2 ms for 9 ms: kill(2)",
                "storm 1 at 3 ms for 9 ms: pause-thread(1, lock in Log.read)",
                "storm 1 at 4 ms for 9 ms: pause-thread(1, lock in Log.read #2)");
        List<List<String>> sets =
                Shrinking.removableLines(lines.stream().map(Fault::parse).toList(), List.of("compaction"));
        assertEquals(
                Stream.of(lines.get(3), lines.get(4), "compaction", lines.get(1), lines.get(2))
                        .map(List::of)
                        .toList(),
                sets.stream().filter(set -> set.size() == 1).toList());
    }

    /** A thread of a broker passes each of 100 places twice, and then sleeps. */
    private static List<Long> timesOfThread(int seed, Consumer<Fault> happened, Consumer<ThreadPauses> begin) {
        Context context = context(ORDER, seed);
        begin.accept(new ThreadPauses(context, happened));
        List<Long> times = new ArrayList<>();
        new SimulatedProcess(context.scheduler, "1").spawn("handler", () -> {
            for (int round = 0; round < 3; round++) {
                Fiber.current().suspend(context.scheduler.deadlineNs(2_600 * Scheduler.MS));
                for (int place = 0; place < 200; place++) {
                    Calls.beforeSharing("lock in Log.read #" + place / 2);
                    times.add(context.nowMs());
                }
            }
        });
        context.scheduler.run(20_000 * Scheduler.MS, () -> false);
        return times;
    }

    private static Symptom symptom(Optional<Problem> problem) {
        return problem.orElseThrow().symptom();
    }

    private static LastValues log(long endOffset, long offset, String value) {
        return new LastValues(endOffset, Map.of("k", new LastValues.Value(offset, value)));
    }

    private static List<Set<Feature>> drawn(String order) {
        Context context = context(order, 0);
        return Stream.generate(() -> Feature.draw(context.scenario, Workload.REPLICATION, context.draws("test")))
                .limit(200)
                .toList();
    }

    private static Context context(String order, int seed) {
        Scenario scenario = new Scenario(Unchecked.get(() -> new ObjectMapper().readTree(order)));
        List<Integer> all = List.of(1, 2, 3);
        scenario.partitions.add(new PartitionState(T0, "id", 1, all, all, List.of(), List.of(), List.of(), List.of()));
        return new Context(new Scheduler(seed), scenario, new KafkaState(), note -> {});
    }
}
