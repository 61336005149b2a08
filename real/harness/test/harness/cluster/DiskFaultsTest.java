package harness.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives each fault of a disk to a follower with m1 in one segment, and m2 and m3 in the next. See docs/disks.md. */
final class DiskFaultsTest {
    /** The word with the list in the events {@code records} and {@code segments}. */
    private static final int LIST = 3;

    private static final int ROLE = 3;
    private static final int LOG_START = 7;
    private static final int HIGH_WATERMARK = 8;
    private static final int LOG_END = 9;
    private static final int EPOCHS = 11;
    private static final int ISR = 8;

    private Script script;

    @BeforeEach
    void startCluster(@TempDir File root) {
        script = new Script(root).withDirectories(2).begin("[[1,2,3]]", 2, true, List.of());
        script.produce(1).order("roll 3 0").produce(1).produce(1).rest();
    }

    @AfterEach
    void closeCluster() {
        script.close();
    }

    @Test
    void rollBeginsASegmentAtTheLogEnd() {
        assertEquals("0:0,1:1:2", script.last("segments 3 0", LIST));
    }

    @Test
    void damageChangesOnlyItsOwnBatch() {
        assertEquals("0:1:0,2:3:0", script.order("file 3 0 damage 1 header 0").last("records 3 0", LIST));
        assertEquals("0:1:0,2:3:64", script.order("file 3 0 damage 2 epoch 64").last("records 3 0", LIST));
        assertEquals(
                "0:1:0,12:3:64", script.order("file 3 0 damage 2 offset 10").last("records 3 0", LIST));
        assertEquals("12:3:64", script.order("file 3 0 damage 0 body 0").last("records 3 0", LIST));
    }

    @Test
    void onlyAStartWithoutTheMarkerCutsADamagedBody() {
        assertEquals("3", afterStop("file 3 0 damage 1 body 0", LOG_END));
        assertEquals("1", afterStop("directory 3 0 remove .kafka_cleanshutdown", LOG_END));
    }

    @Test
    void logStartsAtItsFirstSegment() {
        assertEquals("1", afterStop("file 3 0 remove 00000000000000000000.log", LOG_START));
    }

    @Test
    void shortenedSegmentEndsTheLog() {
        assertEquals("2", afterStop("file 3 0 shorten 2 before within", LOG_END));
    }

    @Test
    void replicaOfAnotherTopicBeginsEmpty() {
        assertEquals("0", afterStop("file 3 0 other-topic partition.metadata", LOG_END));
    }

    @Test
    void wrongNumbersAreBelieved() {
        assertEquals("1", afterStop("file 3 0 checkpoint replication-offset-checkpoint 1", HIGH_WATERMARK));
        assertEquals("0:2", afterStop("file 3 0 last-epoch leader-epoch-checkpoint 2", EPOCHS));
    }

    @Test
    void malformedFileTakesItsDirectoryOffline() {
        assertEquals("offline", afterStop("file 3 0 spoil leader-epoch-checkpoint", ROLE));
    }

    @Test
    void restoredCopyHasTheEarlierRecords() {
        stop().order("directory 3 0 save", "start 3").rest().produce(1);
        assertEquals("3", afterStop("directory 3 0 restore", LOG_END));
    }

    @Test
    void fullDirectoryLeavesTheIsrWithTheNextAppend() {
        script.order("directory 3 0 fill").produce(1).rest();
        assertEquals("1,2", script.last("decision 0", ISR));
        assertTrue(script.has("offline 0 3"));
        assertFalse(script.has("ended 3"));
    }

    @Test
    void brokerHaltsWithItsLastDirectory() {
        script.order("directory 3 0 fail", "directory 3 1 fail");
        script.on("take", "background 3 highwatermark-checkpoint")
                .order("roll 3 0")
                .deliver();
        script.on("take", "background 3 kafka-recovery-point-checkpoint").deliver();
        assertTrue(script.has("ended 3 halted"));
    }

    /** Returns a word of the replica after a clean stop, this order and a start, before it fetches. */
    private String afterStop(String order, int word) {
        stop().order(order, "start 3").hold("REQUEST 3 1").rest();
        String found = script.last("replica 3 0", word);
        script.release("REQUEST 3 1");
        return found;
    }

    private Script stop() {
        return script.order("stop 3").rest().on("take", "exit 3");
    }
}
