package harness.runtime;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how much of a segment counts as durable. {@code CommandsTest} has the power losses of a broker. */
final class DiskTest {
    private Disk disk;
    private Machine machine;
    private File segment;

    @BeforeEach
    void makeDisk(@TempDir File folder) {
        disk = new Disk(folder);
        machine = new BareMachine(disk);
        segment = new File(folder, "0" + Disk.SEGMENT);
    }

    @AfterEach
    void closeFiles() {
        disk.closeAll();
    }

    @Test
    void onlyForcedBytesAreDurable() {
        machine.run(() -> forcedSegment(10).write(ByteBuffer.allocate(5)));
        assertEquals(15, segment.length());
        assertEquals(10, disk.durableBytes(segment));
    }

    @Test
    void bytesThatReplaceTruncatedOnesAreNotDurable() {
        machine.run(() -> Disk.truncate(forcedSegment(10), 4).write(ByteBuffer.allocate(6)));
        assertEquals(4, disk.durableBytes(segment));
    }

    @Test
    void newSegmentInheritsNothingFromADeletedOne() {
        machine.run(() -> {
            forcedSegment(10).close();
            Disk.delete(segment);
            Disk.open(segment.toPath(), CREATE, WRITE).write(ByteBuffer.allocate(10));
        });
        assertEquals(0, disk.durableBytes(segment));
    }

    @Test
    void endOfTheProcessClosesItsFiles() {
        machine.run(() -> {
            FileChannel channel = forcedSegment(1);
            disk.closeAll();
            assertFalse(channel.isOpen());
        });
    }

    private FileChannel forcedSegment(int size) throws IOException {
        FileChannel channel = Disk.open(segment.toPath(), CREATE, WRITE);
        channel.write(ByteBuffer.allocate(size));
        Disk.force(channel, true);
        return channel;
    }
}
