package servers.storms;

import java.util.Optional;
import servers.state.Alarms;
import servers.storms.KnownBugs.Cause;
import servers.storms.Problem.Symptom;

/** Recognises the known bugs that raise an alarm. The stack of the exception decides, so the time does not matter. */
final class KnownAlarms {
    private KnownAlarms() {}

    /** Kafka's releases log these without any harm. {@code real/classes/src/exceptions.rs} explains them. */
    static boolean isHarmless(Alarms.Alarm alarm) {
        return alarm.reaction() == Alarms.Reaction.LOG
                && alarm.kind().matches("NullPointerException in .*AlterLogDirsThread\\.(updateR|r)eassignmentState");
    }

    static Optional<Cause> causeOf(Alarms.Alarm alarm) {
        if (alarm.kind().matches("IllegalStateException in .*LogCleanerManager\\.allCleanerCheckpoints")) {
            return onlyAlarm(
                    "dead-cleaner", "two log directories have a checkpoint of the cleaner for the same partition");
        }
        if (alarm.kind().matches("IllegalStateException in .*QuorumState\\.followerStateOrThrow")
                && isWithin(alarm, "KafkaRaftClient.handleFetchResponse")) {
            return onlyAlarm(
                    "unattached-with-leader", "a server gets a fetch response from a leader that it does not follow");
        }
        if (alarm.kind().matches("IllegalArgumentException in .*LeaderState\\.ensureValidVoter")
                && isWithin(alarm, "KafkaRaftClient.handleBeginQuorumEpochResponse")) {
            return onlyAlarm("removed-voter-response", "the leader gets a response from a voter that it has removed");
        }
        if (alarm.kind().matches("NullPointerException in .*FetchSnapshotResponseData\\$PartitionSnapshot\\.addSize")) {
            return onlyAlarm("lost-snapshot-error", "a controller cannot serialise a FetchSnapshot error response");
        }
        if (alarm.kind().matches("RuntimeException in .*ReplicationControlManager\\.generateLeaderAndIsrUpdates")) {
            return ofDeletedTopic(alarm);
        }
        return Optional.empty();
    }

    /** The controller has found a deleted topic in one of its indexes. The caller tells which index it was. */
    private static Optional<Cause> ofDeletedTopic(Alarms.Alarm alarm) {
        if (isWithin(alarm, "ReplicationControlManager.handleDirectoriesOffline")) {
            return onlyAlarm(
                    "stale-directory-index",
                    "the controller fails to take a directory offline, because its index has a deleted topic");
        }
        if (isWithin(alarm, "ClusterControlManager.registerBroker")) {
            return Optional.of(new Cause(
                    "stale-elr-index",
                    "the controller fails to register a broker, because its index has a deleted topic",
                    problem -> problem.symptom() == Symptom.SERVER_DOWN));
        }
        return Optional.empty();
    }

    /** Returns a cause that explains no failed check. */
    private static Optional<Cause> onlyAlarm(String name, String text) {
        return Optional.of(new Cause(name, text, problem -> false));
    }

    private static boolean isWithin(Alarms.Alarm alarm, String method) {
        return alarm.methods().stream().anyMatch(caller -> caller.endsWith(method));
    }
}
