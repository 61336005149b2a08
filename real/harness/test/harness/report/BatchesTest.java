package harness.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads batches that are written field by field, in the order of Kafka's record format 2. */
final class BatchesTest {
    private static final int BATCH_BYTES = 70;
    private static final int FIRST_CHECKED = 21;

    @Test
    void eachRecordHasItsOffsetNumberAndEpoch() {
        ByteBuffer bytes = ByteBuffer.allocate(2 * BATCH_BYTES)
                .put(batch(5, 1, 7, 2))
                .put(batch(7, 3, 1, 1))
                .flip();
        assertEquals("5:7:1,6:8:1,7:1:3", Batches.text(Batches.of(bytes)));
        assertEquals(BATCH_BYTES, Batches.of(bytes).get(1).position());
    }

    @Test
    void incompleteBatchIsLeftOut() {
        assertEquals(List.of(), Batches.of(ByteBuffer.wrap(batch(0, 0, 1, 1), 0, BATCH_BYTES - 1)));
    }

    @Test
    void batchBehindADamagedOneIsFound() {
        ByteBuffer bytes =
                ByteBuffer.allocate(2 * BATCH_BYTES).put(batch(0, 0, 1, 1)).put(batch(1, 0, 2, 1));
        assertEquals(
                "1:2:0",
                Batches.text(Batches.of(bytes.put(BATCH_BYTES - 1, (byte) 1).flip())));
    }

    @Test
    void zerosAreNoBatch() {
        assertEquals("-", Batches.text(Batches.of(ByteBuffer.allocate(BATCH_BYTES))));
    }

    @Test
    void folderHasTheRecordsOfItsSegmentsInOrder(@TempDir Path folder) throws IOException {
        Files.write(folder.resolve("01.log"), batch(1, 0, 2, 1));
        Files.write(folder.resolve("00.log"), batch(0, 0, 1, 1));
        Files.write(folder.resolve("02.log.deleted"), batch(2, 0, 3, 1));
        assertEquals("0:1:0,1:2:0", Batches.text(folder.toFile()));
        assertEquals("-", Batches.text(folder.resolve("absent").toFile()));
    }

    private static byte[] batch(long baseOffset, int leaderEpoch, int firstRecord, int count) {
        ByteBuffer bytes = ByteBuffer.allocate(BATCH_BYTES);
        bytes.putLong(baseOffset)
                .putInt(BATCH_BYTES - Long.BYTES - Integer.BYTES)
                .putInt(leaderEpoch);
        // The format's version, the checksum, the attributes, and the distance of the last offset.
        bytes.put((byte) 2).putInt(0).putShort((short) 0).putInt(count - 1);
        bytes.putLong(Batches.timestampOf(firstRecord)).putLong(Batches.timestampOf(firstRecord + count - 1));
        // The producer's id, its epoch, and the first sequence number.
        bytes.putLong(-1).putShort((short) -1).putInt(-1);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.putInt(count).array(), FIRST_CHECKED, BATCH_BYTES - FIRST_CHECKED);
        return bytes.putInt(FIRST_CHECKED - Integer.BYTES, (int) checksum.getValue())
                .array();
    }
}
