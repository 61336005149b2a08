package harness.report;

import harness.release.Unchecked;
import harness.runtime.Disk;
import harness.runtime.Machine;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Reads record batches from their bytes, without the classes under test. A record is recognised by its timestamp. */
public final class Batches {
    /** A batch in a segment or a response. Its records have consecutive numbers. */
    public record Batch(long baseOffset, int leaderEpoch, long firstRecord, int count, int position) {}

    // The records m1, m2 and so on are a second apart, and were written an hour before the start.
    private static final long FIRST_TIMESTAMP_MS = Machine.START_MS - 3_600_000;
    private static final long RECORD_DISTANCE_MS = 1000;

    // Positions in the header of a batch.
    private static final int LENGTH = 8;
    private static final int LEADER_EPOCH = 12;
    private static final int BASE_TIMESTAMP = 27;
    private static final int RECORD_COUNT = 57;
    private static final int HEADER_BYTES = 61;

    private Batches() {}

    public static long timestampOf(int record) {
        return FIRST_TIMESTAMP_MS + record * RECORD_DISTANCE_MS;
    }

    /** Returns the segments in the folder of a partition, in order. */
    public static List<File> segments(File folder) {
        File[] files = Disk.listFiles(folder, (parent, name) -> name.endsWith(Disk.SEGMENT));
        return files == null ? List.of() : List.of(files);
    }

    public static List<Batch> of(File segment) {
        return of(ByteBuffer.wrap(Unchecked.get(() -> Files.readAllBytes(segment.toPath()))));
    }

    /** Returns the complete batches. */
    public static List<Batch> of(ByteBuffer buffer) {
        ByteBuffer bytes = buffer.slice();
        List<Batch> batches = new ArrayList<>();
        int position = 0;
        while (position + HEADER_BYTES <= bytes.limit()) {
            int size = LEADER_EPOCH + bytes.getInt(position + LENGTH);
            if (size < HEADER_BYTES || size > bytes.limit() - position) {
                break;
            }
            long firstRecord = (bytes.getLong(position + BASE_TIMESTAMP) - FIRST_TIMESTAMP_MS) / RECORD_DISTANCE_MS;
            int count = bytes.getInt(position + RECORD_COUNT);
            batches.add(new Batch(
                    bytes.getLong(position), bytes.getInt(position + LEADER_EPOCH), firstRecord, count, position));
            position += size;
        }
        return batches;
    }

    /** Returns the records in the folder of a partition, as {@link #text(List)} has them. */
    public static String text(File folder) {
        List<Batch> batches = new ArrayList<>();
        segments(folder).forEach(segment -> batches.addAll(of(segment)));
        return text(batches);
    }

    /** Returns {@code offset:record:epoch} for each record, with commas between them, or {@code -} for none. */
    static String text(List<Batch> batches) {
        StringBuilder text = new StringBuilder();
        for (Batch batch : batches) {
            for (int index = 0; index < batch.count(); index++) {
                text.append(',').append(batch.baseOffset() + index);
                text.append(':').append(batch.firstRecord() + index);
                text.append(':').append(batch.leaderEpoch());
            }
        }
        return text.isEmpty() ? "-" : text.substring(1);
    }
}
