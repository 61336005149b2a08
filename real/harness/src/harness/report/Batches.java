package harness.report;

import harness.release.Unchecked;
import harness.runtime.Disk;
import harness.runtime.Machine;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.zip.CRC32C;

/** Reads record batches from their bytes, without the classes under test. A record is recognised by its timestamp. */
public final class Batches {
    /** A batch in a segment or a response. Its records have consecutive numbers. */
    public record Batch(long baseOffset, int leaderEpoch, long firstRecord, int count, int position, int size) {}

    // The records m1, m2 and so on are a second apart, and were written an hour before the start.
    private static final long FIRST_TIMESTAMP_MS = Machine.START_MS - 3_600_000;
    private static final long RECORD_DISTANCE_MS = 1000;

    // Positions in the header of a batch.
    public static final int LEADER_EPOCH = 12;
    public static final int HEADER_BYTES = 61;
    private static final int LENGTH = 8;
    private static final int CHECKSUM = 17;
    private static final int FIRST_CHECKED = 21;
    private static final int BASE_TIMESTAMP = 27;
    private static final int RECORD_COUNT = 57;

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

    /** Returns the complete batches with a valid checksum, including those behind a damaged one. */
    public static List<Batch> of(ByteBuffer buffer) {
        ByteBuffer bytes = buffer.slice();
        List<Batch> batches = new ArrayList<>();
        int position = 0;
        while (position + HEADER_BYTES <= bytes.limit()) {
            int size = LEADER_EPOCH + bytes.getInt(position + LENGTH);
            if (size < HEADER_BYTES || size > bytes.limit() - position || !isValid(bytes.slice(position, size))) {
                position++;
                continue;
            }
            long firstRecord = (bytes.getLong(position + BASE_TIMESTAMP) - FIRST_TIMESTAMP_MS) / RECORD_DISTANCE_MS;
            int count = bytes.getInt(position + RECORD_COUNT);
            batches.add(new Batch(
                    bytes.getLong(position),
                    bytes.getInt(position + LEADER_EPOCH),
                    firstRecord,
                    count,
                    position,
                    size));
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

    /** Returns the base offset of each segment, followed by those of its batches: {@code 0:0:1,2}, or {@code -}. */
    public static String bounds(File folder) {
        StringJoiner all = new StringJoiner(",").setEmptyValue("-");
        for (File segment : segments(folder)) {
            StringBuilder text = new StringBuilder();
            text.append(Long.parseLong(segment.getName().replace(Disk.SEGMENT, "")));
            of(segment).forEach(batch -> text.append(':').append(batch.baseOffset()));
            all.add(text);
        }
        return all.toString();
    }

    private static boolean isValid(ByteBuffer batch) {
        CRC32C checksum = new CRC32C();
        checksum.update(batch.position(FIRST_CHECKED));
        return (int) checksum.getValue() == batch.getInt(CHECKSUM);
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
