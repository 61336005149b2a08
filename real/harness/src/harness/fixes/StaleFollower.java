package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * A follower ignores the high watermark of a response that makes it truncate, but its fetch session counts it as sent.
 *
 * <p>In Kafka, {@code CachedPartition.maybeUpdateResponseData} would not cache the high watermark of such a response.
 */
public final class StaleFollower {
    private static final long UNKNOWN = -1;

    private StaleFollower() {}

    @Hook.After("FetchSession$CachedPartition|CachedPartition.maybeUpdateResponseData")
    public static Object forgetHighWatermark(Object result, Object cached, Object[] arguments) {
        PartitionData response = (PartitionData) arguments[0];
        boolean isIgnored = response.divergingEpoch().epoch() >= 0 && response.highWatermark() > 0;
        if ((Boolean) arguments[1] && isIgnored && Fixes.applies("stale-follower")) {
            Members.set(cached, "highWatermark", UNKNOWN);
        }
        return result;
    }
}
