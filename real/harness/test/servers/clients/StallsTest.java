package servers.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import servers.clients.Stalls.Stall;
import servers.clients.Stalls.Write;

/** Checks the definition of the time without writes. */
final class StallsTest {
    private final Stalls stalls = new Stalls();

    @Test
    void aStallBeginsAtTheLaterOfASendAndAnAcknowledgement() {
        Write first = stalls.send("p", "t-0", 1);
        Write second = stalls.send("p", "t-0", 2);
        stalls.acknowledge(first, "t-0", 5);
        stalls.acknowledge(second, "t-0", 7);
        stalls.acknowledge(stalls.send("p", "t-0", 20), "t-0", 21);
        assertEquals(List.of(4L, 2L, 1L), lengths());
    }

    @Test
    void aFailedRecordDoesNotEndAStall() {
        stalls.fail(stalls.send("p", "t-0", 1), "t-0", 5);
        stalls.acknowledge(stalls.send("p", "t-0", 6), "t-0", 9);
        assertEquals(List.of(8L), lengths());
    }

    @Test
    void anotherPartitionDoesNotEndAStall() {
        Write slow = stalls.send("p", "t", 1);
        stalls.acknowledge(stalls.send("p", "t", 2), "t-1", 3);
        stalls.acknowledge(slow, "t-0", 9);
        assertEquals(List.of(new Stall("p", "t-0", 1, 9), new Stall("p", "t-1", 2, 3)), stalls.all());
    }

    @Test
    void aStallWithoutAnAcknowledgementEndsWithItsProducer() {
        stalls.send("p", "t-0", 1);
        stalls.abandon("p", 30);
        assertEquals(List.of(29L), lengths());
    }

    private List<Long> lengths() {
        return stalls.all().stream().map(Stall::lengthNs).toList();
    }
}
