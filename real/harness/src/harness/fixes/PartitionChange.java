package harness.fixes;

import harness.release.Members;
import java.util.List;
import java.util.function.IntPredicate;
import org.apache.kafka.metadata.PartitionRegistration;

/** The private state of a {@code PartitionChangeBuilder}, with which the controller decides on one partition. */
record PartitionChange(Object builder) {
    /** Returns the partition as it is before the change. */
    PartitionRegistration before() {
        return Members.get(builder, "partition");
    }

    List<Integer> isr() {
        return Members.get(builder, "targetIsr");
    }

    List<Integer> elr() {
        return Members.get(builder, "targetElr");
    }

    List<Integer> replicas() {
        return Members.get(builder, "targetReplicas");
    }

    List<Integer> adding() {
        return Members.get(builder, "targetAdding");
    }

    List<Integer> removing() {
        return Members.get(builder, "targetRemoving");
    }

    int minIsr() {
        return Members.get(builder, "minISR");
    }

    boolean hasElrFeature() {
        return Members.get(builder, "eligibleLeaderReplicasEnabled");
    }

    /** Returns the builder's {@code LeaderAcceptor}. */
    IntPredicate acceptor() {
        return Members.get(builder, "isAcceptableLeader");
    }

    /** Returns the {@code ClusterControlManager}, which has the registrations of the brokers. */
    Object brokers() {
        return Members.get(acceptor(), "clusterControl");
    }

    /** Removes the brokers from the ELR that have no replica after the change. */
    void trimElr() {
        Members.set(
                builder,
                "targetElr",
                elr().stream().filter(replicas()::contains).toList());
    }
}
