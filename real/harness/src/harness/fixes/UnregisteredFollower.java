package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import harness.release.Values;

/**
 * A follower that fetches before it is registered has the broker epoch -1, which passes the checks of KIP-903.
 *
 * <p>In Kafka, {@code Partition.needsExpandIsr} would wait for a fetch with a broker epoch.
 */
public final class UnregisteredFollower {
    private static final long NO_EPOCH = -1;

    private UnregisteredFollower() {}

    @Hook.After("Partition.needsExpandIsr")
    public static Object waitForEpoch(Object result, Object partition, Object[] arguments) {
        if (!(Boolean) result) {
            return result;
        }
        Object brokerEpoch = Members.call(Members.call(arguments[0], "stateSnapshot"), "brokerEpoch");
        return Values.number(brokerEpoch, NO_EPOCH) != NO_EPOCH || !Fixes.applies("unregistered-follower");
    }
}
