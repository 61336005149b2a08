package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import kafka.cluster.Partition;

/**
 * A leader that has missed an election keeps the end offsets of followers that may have truncated their logs since.
 *
 * <p>In Kafka, {@code Partition.makeLeader} would pass {@code isNewLeader} to {@code Replica.resetReplicaState} also if
 * the leader epoch has risen by more than one.
 */
public final class MissedDeposition {
    private record Election(Partition partition, int leaderEpoch) {}

    private static final Notes<Election> ELECTION = new Notes<>();

    private MissedDeposition() {}

    @Hook.Before("Partition.makeLeader")
    public static void noteElection(Object partition, Object[] arguments) {
        int leaderEpoch = Members.get(arguments[0], "leaderEpoch");
        ELECTION.put(Thread.currentThread(), new Election((Partition) partition, leaderEpoch));
    }

    @Hook.After("Replica.resetReplicaState")
    public static Object forgetFollower(Object result, Object replica, Object[] arguments) {
        Election election = ELECTION.get(Thread.currentThread());
        Partition partition = election.partition();
        boolean isNewLeader = (Boolean) arguments[2];
        if (isNewLeader || election.leaderEpoch() <= partition.getLeaderEpoch() + 1) {
            return result;
        }
        // A lower end offset cannot move the high watermark.
        long endOffset = Members.call(Members.call(replica, "stateSnapshot"), "logEndOffset");
        if (endOffset > partition.localLogOrException().highWatermark() && Fixes.applies("missed-deposition")) {
            Members.call(replica, "resetReplicaState", arguments[0], arguments[1], true, arguments[3]);
        }
        return result;
    }
}
