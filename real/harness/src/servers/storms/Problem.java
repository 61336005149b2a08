package servers.storms;

import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** A failed check. The partition, the record, the server and the offset commit are null unless it is about one. */
record Problem(
        Symptom symptom,
        String text,
        TopicPartition partition,
        Ledger.Write write,
        String server,
        CommittedOffsets.Commit commit) {
    Problem(Symptom symptom, String text, TopicPartition partition, Ledger.Write write) {
        this(symptom, text, partition, write, null, null);
    }

    /** What a check has seen, with the harm under which the simulator reports it. */
    enum Symptom {
        LOST("Lost"),
        READ_THEN_GONE("ReadThenGone"),
        BROKEN_TRANSACTION("BrokenTransaction"),
        DUPLICATED("Duplicated"),
        REORDERED("Reordered"),
        DIVERGED("BrokenInvariant"),
        INCOMPLETE("BrokenInvariant"),
        NO_ABORT("BrokenInvariant"),
        LIVELOCK("BrokenInvariant"),
        NEEDLESS_MOVE("BrokenInvariant"),
        SKIPPED("SkippedOffset"),
        SERVER_DOWN("Stuck"),
        NO_LEADER("Stuck"),
        OUT_OF_SYNC("Stuck"),
        MOVING("Stuck"),
        NO_WRITES("Stuck"),
        NO_MAJORITY_WRITES("Stuck"),
        UNREADABLE("Stuck"),
        NO_OWNER("Stuck"),
        SEVERAL_OWNERS("Stuck"),
        REFUSED("Stuck"),
        ALARM("BrokenInvariant");

        final String harm;

        Symptom(String harm) {
            this.harm = harm;
        }

        Optional<Problem> of(String text, TopicPartition partition) {
            return Optional.of(new Problem(this, text, partition, null));
        }
    }

    static Optional<Problem> serverDown(String host, String words) {
        return Optional.of(new Problem(Symptom.SERVER_DOWN, "node " + host + " " + words, null, null, host, null));
    }

    /** The partition is the one of {@code __consumer_offsets} that should store the commit. */
    static Optional<Problem> lostCommit(CommittedOffsets.Commit commit, String text, TopicPartition partition) {
        return Optional.of(new Problem(Symptom.LOST, text, partition, null, null, commit));
    }

    Problem withSuffix(String words) {
        return new Problem(symptom, text + words, partition, write, server, commit);
    }
}
