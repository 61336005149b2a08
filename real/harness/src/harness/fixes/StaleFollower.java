package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * A follower ignores the high watermark of a response that makes it truncate, but its fetch session counts it as sent.
 *
 * <p>In Kafka, a session's {@code CachedPartition} would not cache the high watermark of such a response. That leaves
 * the response which a follower ignores because the same leader has got a new epoch.
 */
public final class StaleFollower {
    private static final String CACHED = "FetchSession$CachedPartition|CachedPartition";
    private static final long UNKNOWN = -1;

    private StaleFollower() {}

    /** One constructor takes the first response of a session, as its last argument. */
    @Hook.After(CACHED + ".<init>")
    public static Object beginSession(Object result, Object cached, Object[] arguments) {
        if (arguments[arguments.length - 1] instanceof PartitionData response) {
            forgetHighWatermark(cached, response);
        }
        return result;
    }

    @Hook.After(CACHED + ".maybeUpdateResponseData")
    public static Object continueSession(Object result, Object cached, Object[] arguments) {
        boolean isSent = (Boolean) arguments[1];
        if (isSent) {
            forgetHighWatermark(cached, (PartitionData) arguments[0]);
        }
        return result;
    }

    private static void forgetHighWatermark(Object cached, PartitionData response) {
        boolean isIgnored = response.divergingEpoch().epoch() >= 0 && response.highWatermark() > 0;
        if (isIgnored && Fixes.applies("stale-follower")) {
            Members.set(cached, "highWatermark", UNKNOWN);
        }
    }
}
