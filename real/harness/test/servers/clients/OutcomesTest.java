package servers.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Each outcome has a history that shows it. */
final class OutcomesTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final History history = new History();
    private final Outcomes.Log log = new Outcomes.Log();
    private History.Sender sender = new History.Sender("p", "-1", true);

    @Test
    void anAcknowledgedRecordHasToBeThereOnce() {
        acknowledge("a", 0);
        acknowledge("b", 1);
        assertEquals(List.of(), harmsWith("a", "b"));
        assertEquals(List.of("Lost"), harmsWith("a"));
        assertEquals(List.of("Duplicated"), harmsWith("a", "b", "b"));
    }

    @Test
    void theSettingsOfAProducerAllowItsOutcomes() {
        sender = new History.Sender("p", "1", false);
        acknowledge("a", 0);
        assertEquals(List.of("Lost with acks=1"), harmsWith());
        assertEquals(List.of("Duplicated with enable.idempotence=false"), harmsWith("a", "a"));
    }

    @Test
    void recordsKeepTheOrderOfTheirSends() {
        acknowledge("a", 1);
        acknowledge("b", 0);
        assertEquals(List.of("Reordered"), harmsWith("b", "a"));
    }

    @Test
    void aReadRecordStaysAndAGroupReadsEach() {
        history.reads.add(new History.Read("g", true, PARTITION, 0, "a"));
        assertEquals(List.of("ReadThenGone"), harmsWith("b"));
        assertEquals(List.of("BrokenTransaction"), harmsWith("aborted a"));
        assertEquals(List.of(), harmsWith("a", "b"));
        assertEquals(
                Optional.of("g has not read offset 1 of t-0"),
                new Outcomes(history, Map.of(PARTITION, log)).unread("g", "t"));
    }

    @Test
    void aReaderThatBeginsAtTheEndSkipsOnlyRecordsAfterItsFirst() {
        Outcomes outcomes = new Outcomes(history, Map.of(PARTITION, log));
        log.committed.putAll(Map.of(0L, "a", 1L, "b"));
        assertEquals(Optional.empty(), outcomes.skipped("g", "t"));
        history.reads.add(new History.Read("g", true, PARTITION, 1, "b"));
        assertEquals(Optional.empty(), outcomes.skipped("g", "t"));
        log.committed.put(2L, "c");
        assertEquals(Optional.of("g has not read offset 2 of t-0"), outcomes.skipped("g", "t"));
    }

    @Test
    void aGroupThatCopiesCommitsAnOutputForEachInput() {
        Outcomes.Log target = new Outcomes.Log();
        Outcomes outcomes = new Outcomes(history, Map.of(PARTITION, log, new TopicPartition("out", 0), target));
        log.committed.put(0L, "a");
        History.Send output = history.add(sender, "out", History.outputOf("g", PARTITION, 0));
        output.isCopy = true;
        output.transaction = new History.Transaction();
        output.transaction.end = History.End.ABORTED;
        target.all.put(0L, output.value);
        assertEquals(Optional.of("g has committed no output for offset 0 of t-0"), outcomes.uncopied("g", "t"));
        output.transaction.end = History.End.COMMITTED;
        assertEquals(Optional.empty(), outcomes.uncopied("g", "t"));
        output.transaction.end = History.End.UNKNOWN;
        target.committed.put(0L, output.value);
        assertEquals(Optional.empty(), outcomes.uncopied("g", "t"));
    }

    @Test
    void aTransactionIsWholeAndEndsAsItsProducerWasTold() {
        History.Transaction transaction = new History.Transaction();
        acknowledge("a", 0).transaction = transaction;
        acknowledge("b", 1).transaction = transaction;
        for (History.End end : History.End.values()) {
            transaction.end = end;
            assertEquals(List.of("BrokenTransaction"), harmsWith("a", "aborted b"));
            assertEquals(
                    end == History.End.UNKNOWN || end == History.End.COMMITTED,
                    harmsWith("a", "b").isEmpty());
            assertEquals(
                    end != History.End.COMMITTED,
                    harmsWith("aborted a", "aborted b").isEmpty());
        }
    }

    @Test
    void aRecordBelowTheLogStartIsNeitherLostNorSafe() {
        acknowledge("a", 0);
        log.start = 1;
        assertEquals(List.of(), harmsWith());
        assertEquals(Set.of("the records below the log start offset of t-0"), history.unchecked);
    }

    private History.Send acknowledge(String value, long offset) {
        History.Send send = history.add(sender, "t", value);
        send.partition = PARTITION;
        send.offset = offset;
        return send;
    }

    private List<String> harmsWith(String... values) {
        log.all.clear();
        log.committed.clear();
        for (String value : values) {
            long offset = log.all.size();
            log.all.put(offset, value.replace("aborted ", ""));
            if (!value.startsWith("aborted")) {
                log.committed.put(offset, value);
            }
        }
        Outcomes outcomes = new Outcomes(history, Map.of(PARTITION, log));
        outcomes.judge(true);
        return outcomes.found().stream()
                .map(found -> found.get("harm") + (found.get("allowed") == null ? "" : " with " + found.get("allowed")))
                .toList();
    }
}
