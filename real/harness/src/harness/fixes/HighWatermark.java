package harness.fixes;

import harness.release.Members;
import harness.release.Values;
import harness.runtime.Chance;
import harness.runtime.Locks;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import kafka.cluster.Partition;

/** Checks the high watermark of a leader at a moment at which Kafka does not. */
final class HighWatermark {
    private HighWatermark() {}

    /** Returns true if the ISR is large enough, and all of its members have a record that is not committed. */
    static boolean isBehind(Partition partition) {
        if (partition.leaderLogIfLocal().isEmpty() || partition.isUnderMinIsr()) {
            return false;
        }
        var log = partition.localLogOrException();
        long replicated = log.logEndOffset();
        for (int id : Values.ids(partition.partitionState().maximalIsr())) {
            var follower = partition.getReplica(id);
            if (follower.isDefined()) {
                replicated = Math.min(replicated, follower.get().stateSnapshot().logEndOffset());
            }
        }
        return replicated > log.highWatermark();
    }

    /** Does what a leader does after a fetch. The caller must not hold the partition's lock. */
    static void check(Partition partition) {
        Lock lock = Members.<ReadWriteLock>get(partition, "leaderIsrUpdateLock").readLock();
        boolean hasMoved;
        Locks.lock(lock);
        try {
            var log = partition.leaderLogIfLocal();
            hasMoved = log.isDefined()
                    && Members.<Boolean>call(
                            partition, "maybeIncrementLeaderHW", log.get(), Chance.currentTimeMillis());
        } finally {
            Locks.unlock(lock);
        }
        if (hasMoved) {
            partition.tryCompleteDelayedRequests();
        }
    }
}
