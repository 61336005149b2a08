package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;

/**
 * The late registration of a dead process replaces that of its successor, whose heartbeats then fail for ever.
 *
 * <p>In Kafka, {@code BrokerLifecycleManager} would register again after {@code STALE_BROKER_EPOCH}.
 */
public final class LateRegistration {
    private LateRegistration() {}

    @Hook.Before("BrokerLifecycleManager$BrokerHeartbeatResponseEvent.run")
    public static void registerAgain(Object event, Object[] arguments) {
        ClientResponse response = Members.get(event, "response");
        boolean isReplaced = response != null
                && response.responseBody() instanceof BrokerHeartbeatResponse heartbeat
                && heartbeat.data().errorCode() == Errors.STALE_BROKER_EPOCH.code();
        if (isReplaced && Fixes.applies("late-registration")) {
            Members.set(Members.outer(event), "registered", false);
        }
    }
}
