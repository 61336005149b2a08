package servers.storms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import harness.release.Unchecked;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.TransactionResult;
import org.junit.jupiter.api.Test;
import servers.runtime.Scheduler;
import servers.state.KafkaState;
import servers.storms.CommittedOffsets.Commit;
import servers.storms.KnownTransactionBugs.Entry;
import servers.storms.KnownTransactionBugs.Load;
import servers.storms.Problem.Symptom;

/** In each test, broker 4 loads a transaction with two partitions, and broker 1 is the next coordinator. */
class KnownTransactionBugsTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final TopicPartition T1 = new TopicPartition("t", 1);
    private static final TopicPartition STORE = new TopicPartition(CommittedOffsets.TOPIC, 0);
    private static final Entry BOTH = new Entry((short) 35, "ONGOING", Set.of(T0, T1));
    private static final Entry FIRST = new Entry((short) 35, "ONGOING", Set.of(T0));
    private static final String ORDER = """
        {"release": [4, 4], "scenario": {"brokers": [1, 4], "settings": {}, "topics": []}, "applications": []}
        """;

    private final Scenario scenario = new Scenario(Unchecked.get(() -> new ObjectMapper().readTree(ORDER)));
    private final Context context = new Context(new Scheduler(0), scenario, new KafkaState(), note -> {});
    private final KnownTransactionBugs bugs = new KnownTransactionBugs(context);

    KnownTransactionBugsTest() {
        scenario.clients.add(new Scenario.Client(
                "z", Scenario.Role.TRANSACTIONAL, "t", List.of(), 2, List.of(), Map.of("transactional.id", "z")));
        bugs.onLoad("z", new Load("4", 100, 326, 328, BOTH));
    }

    @Test
    void aLostEntryExplainsOnlyItsOwnTransaction() {
        bugs.onLoad("z", new Load("1", 200, 326, 327, FIRST));
        assertEquals(Optional.of("half-commit"), bugOf("client z", T1, 50, 300));
        assertTrue(bugOf("client y", T1, 50, 300).isEmpty());
        assertTrue(bugOf("client z", new TopicPartition("t", 2), 50, 300).isEmpty());
        assertTrue(bugOf("client z", T1, 10, 50).isEmpty());
        assertTrue(bugOf("client z", T1, 300, 400).isEmpty());
        bugs.forget();
        assertTrue(bugOf("client z", T1, 50, 300).isEmpty());
    }

    @Test
    void theLossOfACommittedEntryIsAnotherBug() {
        bugs.onLoad("z", new Load("1", 200, 325, 325, FIRST));
        assertTrue(bugOf("client z", T1, 50, 300).isEmpty());
    }

    @Test
    void theLossOfAnotherProducersEntryExplainsNothing() {
        bugs.onLoad("z", new Load("1", 200, 326, 327, BOTH));
        assertTrue(bugOf("client z", T1, 50, 300).isEmpty());
    }

    @Test
    void aNewerEntryExplainsNothing() {
        bugs.onLoad("z", new Load("1", 200, 330, 333, new Entry((short) 36, "ONGOING", Set.of(T0))));
        assertTrue(bugOf("client z", T1, 50, 300).isEmpty());
    }

    @Test
    void aSkippedCommitMarkerExplainsOnlyTheOffsetOfItsOwnTransaction() {
        TopicPartition store = new TopicPartition(CommittedOffsets.TOPIC, 0);
        context.lastTransactionalCommit = new Commit(3, 4);
        Optional<Problem> loss = Problem.lostCommit(new Commit(3, 4), "", store);
        bugs.onSkippedMarker(SideClients.TRANSACTIONAL_ID, TransactionResult.ABORT, store);
        bugs.onSkippedMarker(SideClients.TRANSACTIONAL_ID, TransactionResult.COMMIT, T0);
        bugs.onSkippedMarker("z", TransactionResult.COMMIT, store);
        assertTrue(loss.flatMap(bugs::causeOf).isEmpty());

        bugs.onSkippedMarker(SideClients.TRANSACTIONAL_ID, TransactionResult.COMMIT, store);
        context.lastTransactionalCommit = new Commit(4, 5);
        assertEquals("skipped-marker", loss.flatMap(bugs::causeOf).orElseThrow().name());
        assertTrue(Problem.lostCommit(new Commit(4, 5), "", store)
                .flatMap(bugs::causeOf)
                .isEmpty());
        assertTrue(Symptom.LOST.of("", store).flatMap(bugs::causeOf).isEmpty());
    }

    @Test
    void aLostEntryExplainsOnlyTheOffsetOfItsOwnTransaction() {
        loseEntryWithOffset(new Entry((short) 8, "COMPLETE_ABORT", Set.of()));
        assertEquals(Optional.of("half-commit"), bugOf(new Commit(1, 6)));
        assertTrue(bugOf(new Commit(0, 5)).isEmpty());
        assertTrue(bugOf(new Commit(2, 7)).isEmpty());
        assertTrue(Symptom.LOST.of("", STORE).flatMap(bugs::causeOf).isEmpty());
    }

    @Test
    void aLostEntryExplainsNoOffsetWhosePartitionIsStillInTheTransaction() {
        loseEntryWithOffset(new Entry((short) 8, "ONGOING", Set.of(STORE)));
        assertTrue(bugOf(new Commit(1, 6)).isEmpty());
    }

    /** Broker 4 loads the transaction that commits offset 6, and broker 1 then loads an older entry. */
    private void loseEntryWithOffset(Entry older) {
        Entry lost = new Entry((short) 8, "ONGOING", Set.of(STORE, T0));
        context.begunTransactionalCommit = new Commit(1, 6);
        bugs.onLoad(SideClients.TRANSACTIONAL_ID, new Load("4", 100, 415, 421, lost));
        context.begunTransactionalCommit = new Commit(2, 7);
        bugs.onLoad(SideClients.TRANSACTIONAL_ID, new Load("1", 200, 417, 418, older));
    }

    private Optional<String> bugOf(Commit commit) {
        return Problem.lostCommit(commit, "", STORE).flatMap(bugs::causeOf).map(KnownBugs.Cause::name);
    }

    private Optional<String> bugOf(String host, TopicPartition partition, long beganMs, long endedMs) {
        Ledger.Write write = new Ledger.Write();
        write.host = host;
        write.transaction = new Ledger.Transaction();
        write.transaction.beganMs = beganMs;
        write.transaction.endedMs = endedMs;
        return bugs.causeOf(new Problem(Symptom.BROKEN_TRANSACTION, "", partition, write))
                .map(KnownBugs.Cause::name);
    }
}
