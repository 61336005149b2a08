package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import harness.release.Values;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * A leader forgets the epochs of deleted records, so a follower keeps diverged records below the leader's log start.
 *
 * <p>In Kafka, {@code ReplicaFetcherThread.processPartitionData} would empty a log that ends at the leader's log start
 * with uncommitted records of an earlier epoch, as the fetcher does with one that ends below it.
 */
public final class DeletedDivergence {
    private DeletedDivergence() {}

    @Hook.Before("ReplicaFetcherThread.processPartitionData")
    public static void dropUncheckedRecords(Object fetcher, Object[] arguments) {
        long leaderStart = ((PartitionData) arguments[arguments.length - 1]).logStartOffset();
        if (leaderStart != (Long) arguments[1]) {
            return;
        }
        TopicPartition name = (TopicPartition) arguments[0];
        Partition partition = Members.<ReplicaManager>get(fetcher, "replicaMgr").getPartitionOrException(name);
        var log = partition.localLogOrException();
        long lastEpoch = Values.number(Members.call(log, "latestEpoch"), -1);
        boolean isUnchecked = log.highWatermark() < leaderStart && lastEpoch < partition.getLeaderEpoch();
        if (isUnchecked && Fixes.applies("deleted-divergence")) {
            Members.call(fetcher, "truncateFullyAndStartAt", name, leaderStart);
        }
    }
}
