package harness.cluster;

import java.util.List;
import java.util.Map;

/** The description of a cluster, as the command {@code cluster} has it in JSON. */
public record Setup(
        List<Integer> brokers, Map<String, String> settings, boolean hasElr, List<Topic> topics, List<String> fixes) {
    /** A topic with the replicas of each partition. */
    public record Topic(String name, List<List<Integer>> assignment, Map<String, String> settings) {}
}
