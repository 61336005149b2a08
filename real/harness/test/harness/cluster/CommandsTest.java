package harness.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests whole clusters through their orders and events. */
final class CommandsTest {
    private static final int RECORDS = 3;

    @TempDir
    private File root;

    private Script script;

    @BeforeEach
    void startCluster() {
        script = new Script(root).begin("[[1,2,3]]", 2, true, List.of());
    }

    @AfterEach
    void closeCluster() {
        script.close();
    }

    @Test
    void sameOrdersGiveTheSameEvents(@TempDir File otherRoot) {
        script.produce(1)
                .send(1)
                .on("stall 1 3 take", "REQUEST producer")
                .deliver()
                .order("continue");
        script.order("kill 1", "power 1 1", "expire 1")
                .deliver()
                .produce(2)
                .order("start 1")
                .rest();
        script.order("operator reassign 0 2,3,4", "stop 3").rest().close();
        assertTrue(script.hasAcknowledged(2));

        try (Script again = new Script(otherRoot)) {
            again.order(script.orders().toArray(String[]::new));
            assertEquals(script.events(), again.events());
        }
    }

    @Test
    void writeIsAcknowledgedWhenAllReplicasHaveIt() {
        script.hold("RESPONSE 3 1").produce(1);
        assertFalse(script.hasAcknowledged(1));
        script.release("RESPONSE 3 1").deliver();
        assertTrue(script.hasAcknowledged(1));
        assertEquals("0:1:0", script.last("records 3 0", RECORDS));
    }

    @Test
    void killLosesNoRecord() {
        script.produce(1)
                .order("kill 3", "expire 3", "start 3")
                .hold("REQUEST 3 1")
                .rest();
        assertEquals("0:1:0", script.last("records 3 0", RECORDS));
    }

    @Test
    void powerLossRemovesTheLastRecordsThatAreNotFlushed() {
        script.produce(1).produce(1).produce(1).order("kill 3", "power 3 2");
        assertEquals("0:1:0", script.last("records 3 0", RECORDS));
    }

    @Test
    void secondPowerLossKeepsWhatTheFirstHasSpared() {
        script.produce(1).produce(1).order("kill 3", "power 3 1", "power 3 1");
        assertEquals("0:1:0", script.last("records 3 0", RECORDS));
    }

    @Test
    void cleanShutdownFlushesTheLog() {
        script.produce(1).order("stop 3").rest().on("take", "exit 3").order("power 3 1");
        assertEquals("0:1:0", script.last("records 3 0", RECORDS));
    }

    @Test
    void unknownOrderIsRefusedByName() {
        Exception refusal = assertThrows(IllegalArgumentException.class, () -> script.order("melt 1"));
        assertEquals("there is no command melt", refusal.getMessage());
    }
}
