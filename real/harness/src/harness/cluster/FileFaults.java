package harness.cluster;

import harness.release.Unchecked;
import harness.report.Batches;
import harness.report.Batches.Batch;
import harness.runtime.Disk;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Changes the bytes in the folder of one replica, as another program or a bad disk does. */
final class FileFaults {
    private static final String INDEX = ".index";
    private static final int INDEX_ENTRY_BYTES = 8;
    /** The version and the number of entries precede the entries of a checkpoint file. */
    private static final int CHECKPOINT_HEADER_LINES = 2;

    private final File folder;
    private final TopicPartition partition;

    FileFaults(File folder, TopicPartition partition) {
        this.folder = folder;
        this.partition = partition;
    }

    /** Executes the rest of the command {@code file}. */
    void apply(Words words) throws IOException {
        String verb = words.next();
        switch (verb) {
            case "damage" -> damage(find(words.number()), words.next(), words.number());
            case "shorten" -> shorten(find(words.number()), words.is("inside"), words.is("beyond"));
            case "remove" -> Disk.delete(new File(folder, words.next()));
            case "remove-folder" -> Disk.delete(folder);
            case "spoil" -> spoil(new File(folder, words.next()));
            case "other-topic" ->
                Files.writeString(new File(folder, words.next()).toPath(), "version: 0\ntopic_id: " + new Uuid(1, 1));
            case "last-epoch" -> moveLastEpoch(new File(folder, words.next()), words.number());
            case "checkpoint" -> setEntry(new File(folder.getParent(), words.next()), words.number());
            default -> throw new IllegalArgumentException("a file has no command " + verb);
        }
    }

    static void spoil(File file) {
        Unchecked.run(() -> Files.write(file.toPath(), new byte[] {0, 0, 0, 0, '\n'}));
    }

    static void truncate(File file, long size) {
        Unchecked.run(() -> {
            try (RandomAccessFile bytes = new RandomAccessFile(file, "rw")) {
                bytes.setLength(size);
            }
        });
    }

    /** Returns the last intact batch with this base offset. */
    private Place find(int offset) {
        Place found = null;
        for (File segment : Batches.segments(folder)) {
            for (Batch batch : Batches.of(segment)) {
                found = batch.baseOffset() == offset ? new Place(segment, batch) : found;
            }
        }
        if (found == null) {
            throw new IllegalArgumentException("no batch of " + partition + " begins at offset " + offset);
        }
        return found;
    }

    /** Writes into the file itself, so a broker that has it open reads the damage. */
    private static void damage(Place place, String part, int raise) throws IOException {
        Batch batch = place.batch();
        try (RandomAccessFile bytes = new RandomAccessFile(place.segment(), "rw")) {
            bytes.seek(batch.position());
            switch (part) {
                case "header" -> bytes.write(new byte[Batches.HEADER_BYTES]);
                case "offset" -> bytes.writeLong(batch.baseOffset() + raise);
                case "epoch" -> {
                    bytes.skipBytes(Batches.LEADER_EPOCH);
                    bytes.writeInt(batch.leaderEpoch() + raise);
                }
                case "body" -> {
                    // The last record ends with its value, and with the number of its headers.
                    bytes.skipBytes(batch.size() - 2);
                    bytes.write('?');
                }
                default -> throw new IllegalArgumentException("a batch has no part " + part);
            }
        }
    }

    /** Unless the index is to point beyond the end, it loses its entries for the lost batches. */
    private static void shorten(Place place, boolean isInside, boolean keepsIndex) throws IOException {
        int position = place.batch().position();
        truncate(place.segment(), position + (isInside ? place.batch().size() / 2 : 0));
        File index = new File(place.segment().getPath().replaceFirst("\\.log$", INDEX));
        if (keepsIndex || !index.exists()) {
            return;
        }
        // An entry has an offset and a position. The index of an open segment ends with zeros.
        ByteBuffer entries = ByteBuffer.wrap(Files.readAllBytes(index.toPath()));
        int kept = 0;
        while (kept < entries.limit()) {
            int target = entries.getInt(kept + Integer.BYTES);
            if (target == 0 || target >= position) {
                break;
            }
            kept += INDEX_ENTRY_BYTES;
        }
        truncate(index, kept);
    }

    private static void moveLastEpoch(File file, int startOffset) throws IOException {
        List<String> entries = entriesOf(file);
        if (!entries.isEmpty()) {
            String epoch = entries.remove(entries.size() - 1).split(" ")[0];
            entries.add(epoch + " " + startOffset);
            writeEntries(file, entries);
        }
    }

    private void setEntry(File file, int offset) throws IOException {
        String key = partition.topic() + " " + partition.partition() + " ";
        List<String> entries = entriesOf(file);
        entries.removeIf(entry -> entry.startsWith(key));
        entries.add(key + offset);
        writeEntries(file, entries);
    }

    private static List<String> entriesOf(File file) throws IOException {
        List<String> lines = file.exists() ? Files.readAllLines(file.toPath()) : List.of();
        return new ArrayList<>(lines.subList(Math.min(CHECKPOINT_HEADER_LINES, lines.size()), lines.size()));
    }

    private static void writeEntries(File file, List<String> entries) throws IOException {
        Files.writeString(file.toPath(), "0\n" + entries.size() + "\n" + String.join("\n", entries) + "\n");
    }

    private record Place(File segment, Batch batch) {}
}
