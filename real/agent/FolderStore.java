import java.io.*;
import java.nio.ByteBuffer;
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.server.log.remote.storage.*;

/**
 * The remote store of tiered storage, as a folder that all brokers share. A segment is the folder `PARTITION/FIRST-LAST.ID`.
 * Each request fails while the file `down` exists.
 */
public final class FolderStore implements RemoteStorageManager {
    private static final String RECORDS = "RECORDS";
    private Path root;

    @Override public void configure(Map<String, ?> settings) {
        root = Path.of(settings.get("folder").toString());
    }

    @Override public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data)
            throws RemoteStorageException {
        Path folder = locate(segment);
        try {
            Files.createDirectories(folder.getParent());
            // The segment appears with all of its files at once, so that an observer never sees half of it.
            Path upload = Files.createTempDirectory(root, "upload");
            Files.copy(data.logSegment(), upload.resolve(RECORDS));
            Files.copy(data.offsetIndex(), upload.resolve(IndexType.OFFSET.name()));
            Files.copy(data.timeIndex(), upload.resolve(IndexType.TIMESTAMP.name()));
            Files.copy(data.producerSnapshotIndex(), upload.resolve(IndexType.PRODUCER_SNAPSHOT.name()));
            if (data.transactionIndex().isPresent()) Files.copy(data.transactionIndex().get(), upload.resolve(IndexType.TRANSACTION.name()));
            ByteBuffer epochs = data.leaderEpochIndex().duplicate();
            byte[] bytes = new byte[epochs.remaining()];
            epochs.get(bytes);
            Files.write(upload.resolve(IndexType.LEADER_EPOCH.name()), bytes);
            Files.move(upload, folder);
        } catch (IOException why) {
            throw new RemoteStorageException(why);
        }
        return Optional.empty();
    }

    @Override public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int first) throws RemoteStorageException {
        return fetchLogSegment(segment, first, segment.segmentSizeInBytes() - 1);
    }

    @Override public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int first, int last) throws RemoteStorageException {
        byte[] bytes = read(segment, RECORDS);
        return new ByteArrayInputStream(bytes, first, Math.min(last, bytes.length - 1) + 1 - first);
    }

    @Override public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        return new ByteArrayInputStream(read(segment, type.name()));
    }

    @Override public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        Path folder = locate(segment);
        try {
            Files.deleteIfExists(folder.resolve(RECORDS));
            for (IndexType type : IndexType.values()) Files.deleteIfExists(folder.resolve(type.name()));
            Files.deleteIfExists(folder);
        } catch (IOException why) {
            throw new RemoteStorageException(why);
        }
    }

    @Override public void close() {}

    private byte[] read(RemoteLogSegmentMetadata segment, String file) throws RemoteStorageException {
        try {
            return Files.readAllBytes(locate(segment).resolve(file));
        } catch (NoSuchFileException absent) {
            // Kafka expects this class for a segment without a transaction index.
            throw new RemoteResourceNotFoundException(absent);
        } catch (IOException why) {
            throw new RemoteStorageException(why);
        }
    }

    private Path locate(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        if (Files.exists(root.resolve("down"))) throw new RemoteStorageException("the remote store is down");
        String name = segment.startOffset() + "-" + segment.endOffset() + "." + segment.remoteLogSegmentId().id();
        return root.resolve(segment.topicIdPartition().topicPartition().toString()).resolve(name);
    }
}
