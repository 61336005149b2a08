package harness.cluster;

import harness.release.Wiring;
import harness.report.MetadataObserver;
import harness.report.Report;
import harness.report.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.MetadataBatchLoader;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** The metadata log. It has no quorum, so each batch is committed at once. */
final class MetadataLog {
    private final List<Batch<ApiMessageAndVersion>> batches = new ArrayList<>();
    private final MetadataBatchLoader ownLoader;
    private MetadataImage image = MetadataImage.EMPTY;
    private LeaderAndEpoch leader = new LeaderAndEpoch(OptionalInt.empty(), 0);

    MetadataLog(Topics topics, boolean hasSeveralDirectories) {
        ownLoader = loader((delta, next, manifest) -> {
            MetadataObserver.compare(image, next, topics);
            if (hasSeveralDirectories) {
                MetadataObserver.compareDirectories(image, next, topics);
            }
            image = next;
        });
    }

    static MetadataBatchLoader loader(MetadataBatchLoader.MetadataUpdater updater) {
        return Wiring.of(Wiring.of().make("LogContext"), Time.SYSTEM, Node.FAULTS, updater)
                .make(MetadataBatchLoader.class);
    }

    /** Returns the metadata after the last batch. */
    MetadataImage image() {
        return image;
    }

    LeaderAndEpoch leader() {
        return leader;
    }

    /** Elects the only controller in a new epoch. */
    LeaderAndEpoch elect() {
        leader = new LeaderAndEpoch(OptionalInt.of(Controller.ID), leader.epoch() + 1);
        return leader;
    }

    int size() {
        return batches.size();
    }

    List<Batch<ApiMessageAndVersion>> from(int first) {
        return List.copyOf(batches.subList(first, size()));
    }

    /** Returns the last offset of this number of batches, or -1 for none. */
    long lastOffsetOf(int count) {
        return count == 0 ? -1 : batches.get(count - 1).lastOffset();
    }

    /** Appends a batch, and returns its last offset. */
    long append(List<ApiMessageAndVersion> records) {
        batches.add(Batch.data(lastOffsetOf(size()) + 1, leader.epoch(), 0, 1, new ArrayList<>(records)));
        load(ownLoader, size() - 1, 1);
        Report.add("metadata").number(size());
        return lastOffsetOf(size());
    }

    /** Gives some batches to a loader, which publishes them as one delta. */
    void load(MetadataBatchLoader loader, int first, int count) {
        batches.subList(first, first + count).forEach(batch -> loader.loadBatch(batch, leader));
        loader.maybeFlushBatches(leader, true);
    }
}
