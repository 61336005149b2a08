package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;

/**
 * A truncation lowers the log start offset only in memory, so a crash brings the higher one back.
 *
 * <p>In Kafka, {@code LogManager.truncateTo} would write the log start offsets together with the recovery points. That
 * leaves the follower that truncates nothing, because it has no leader epoch.
 */
public final class KeptLogStart {
    /** The log start offset before the truncation of each thread. */
    private static final Notes<Long> STARTS = new Notes<>();

    private KeptLogStart() {}

    @Hook.Before("ReplicaFetcherThread.truncate")
    public static void noteLogStart(Object fetcher, Object[] arguments) {
        STARTS.put(Thread.currentThread(), logStart(fetcher, arguments));
    }

    @Hook.After("ReplicaFetcherThread.truncate")
    public static Object writeLowerLogStart(Object result, Object fetcher, Object[] arguments) {
        boolean isLowered = logStart(fetcher, arguments) < STARTS.take(Thread.currentThread());
        if (isLowered && Fixes.applies("kept-log-start")) {
            Members.call(Members.call(replicas(fetcher), "logManager"), "checkpointLogStartOffsets");
        }
        return result;
    }

    private static long logStart(Object fetcher, Object[] arguments) {
        var partition = replicas(fetcher).getPartitionOrException((TopicPartition) arguments[0]);
        return partition.localLogOrException().logStartOffset();
    }

    private static ReplicaManager replicas(Object fetcher) {
        return Members.get(fetcher, "replicaMgr");
    }
}
