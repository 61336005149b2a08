package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import harness.release.Values;
import java.io.File;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.storage.internals.log.LogAppendInfo;

/**
 * A write is acknowledged because the high watermark has passed its offset, although another record is there by now.
 *
 * <p>In Kafka, {@code DelayedProduce} would keep the leader epoch of the append, and compare it with that of the log.
 */
public final class StalledProduce {
    private record Append(Object log, int leaderEpoch, long lastOffset) {}

    /** The last append of each thread, and that of each operation. Each request of the harness has one partition. */
    private static final Notes<Append> APPENDS = new Notes<>();

    private StalledProduce() {}

    @Hook.After("UnifiedLog.appendAsLeader")
    public static Object noteAppend(Object result, Object log, Object[] arguments) {
        long lastOffset = ((LogAppendInfo) result).lastOffset();
        APPENDS.put(Thread.currentThread(), new Append(log, (Integer) arguments[1], lastOffset));
        return result;
    }

    @Hook.After("DelayedProduce.<init>")
    public static Object noteOperation(Object result, Object operation, Object[] arguments) {
        APPENDS.put(operation, APPENDS.take(Thread.currentThread()));
        return result;
    }

    /** Without this, a write whose offset no other record takes waits for its whole timeout. */
    @Hook.After("DelayedProduce.tryComplete")
    public static Object endWait(Object isCompleted, Object operation, Object[] arguments) {
        boolean ends = !(Boolean) isCompleted && isGone(APPENDS.get(operation)) && Fixes.applies("stalled-produce");
        return ends ? Members.call(operation, "forceComplete") : isCompleted;
    }

    @Hook.Before("DelayedProduce.onComplete")
    public static void checkEpoch(Object operation, Object[] arguments) {
        Append append = APPENDS.take(operation);
        Object owner =
                Members.has(operation, "produceMetadata") ? Members.get(operation, "produceMetadata") : operation;
        for (Object status : Values.map(Members.get(owner, "produceStatus")).values()) {
            PartitionResponse response = Members.get(status, "responseStatus");
            if (response.error == Errors.NONE && isGone(append) && Fixes.applies("stalled-produce")) {
                response.error = Errors.NOT_LEADER_OR_FOLLOWER;
            }
        }
    }

    private static boolean isGone(Append append) {
        if (append == null) {
            return false;
        }
        // This reads the cache without its lock, which would be one more place for a thread to stall.
        Object cache = Members.call(append.log(), "leaderEpochCache");
        boolean isReplaced = Values.<Integer, Object>map(Members.get(cache, "epochs")).entrySet().stream()
                .anyMatch(epoch -> epoch.getKey() > append.leaderEpoch()
                        && Members.<Long>get(epoch.getValue(), "startOffset") <= append.lastOffset());
        return isReplaced || Members.<File>call(append.log(), "dir").getName().endsWith("-delete");
    }
}
