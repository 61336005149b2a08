package servers.storms;

import harness.release.Members;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import servers.runtime.Calls;
import servers.storms.KnownBugs.Cause;
import servers.storms.Problem.Symptom;

/** Recognises the known bugs of consumer groups, for {@link KnownBugs}. */
final class KnownGroupBugs {
    private final Context context;
    private final Collection<Member> members;
    /** By topic id and partition, the generation of a downgrade during which a member waited for that partition. */
    private final Map<List<Object>, Integer> awaitedAtDowngrade = new HashMap<>();
    /** By group id, the `GroupMetadataManager` that has last started a session timer in that consumer group. */
    private final Map<String, Object> coordinators = new HashMap<>();
    /** The ids of the members of consumer groups for which any coordinator has started a session timer. */
    private final Set<String> timedMembers = new HashSet<>();
    /** By member id, the subscriptions that the coordinators have received with the consumer protocol. */
    private final Map<String, ReceivedSubscriptions> subscriptions = new HashMap<>();
    /** The generation that a classic group had at its last upgrade. */
    private int upgradedGeneration = -1;

    KnownGroupBugs(Context context, Collection<Member> members) {
        this.context = context;
        this.members = members;
    }

    Optional<Cause> causeOf(Problem problem) {
        return ofUntimedMember(problem)
                .or(() -> ofLateJoin(problem))
                .or(() -> ofGroup(problem))
                .or(() -> ofUpgrade(problem))
                .or(() -> ofDowngrade(problem));
    }

    void onUpgrade(Object classicGroup) {
        upgradedGeneration = Members.<Integer>call(classicGroup, "generationId");
    }

    void onSessionTimer(Object coordinator, Object[] arguments) {
        coordinators.put((String) arguments[0], coordinator);
        timedMembers.add((String) arguments[1]);
    }

    void onHeartbeat(Object[] arguments) {
        // The public method takes a context and the request. It calls a private method with the same name.
        if (arguments.length != 2) {
            return;
        }
        Object request = arguments[1];
        subscriptions
                .computeIfAbsent(Members.<String>call(request, "memberId"), absent -> new ReceivedSubscriptions())
                .onHeartbeat(
                        Members.<Integer>call(request, "memberEpoch"),
                        Members.<List<String>>call(request, "subscribedTopicNames"));
    }

    /** Kafka: throwIfConsumerGroupMemberEpochIsInvalid accepts epoch 0, even from a heartbeat that was overtaken. */
    private Optional<Cause> ofLateJoin(Problem problem) {
        if (problem.symptom() != Symptom.NO_OWNER) {
            return Optional.empty();
        }
        String topic = problem.partition().topic();
        for (Member member : members) {
            ReceivedSubscriptions received = subscriptions.get(member.memberId());
            if (received != null && received.isRevertedFor(topic, member.topics())) {
                return Cause.only(
                        problem,
                        "late-heartbeat",
                        "a late heartbeat with epoch 0 restored a member's old subscription");
            }
        }
        return Optional.empty();
    }

    /** Kafka: classicGroupJoinToConsumerGroup starts no session timer if its write times out, but keeps the member. */
    private Optional<Cause> ofUntimedMember(Problem problem) {
        if (problem.symptom() != Symptom.NO_OWNER || context.scenario.isBefore(4, 0)) {
            return Optional.empty();
        }
        TopicPartition id = problem.partition();
        // Reading the coordinator's state must not change the run.
        Calls.beginUnobserved();
        try {
            return context.state
                    .partition(id)
                    .filter(partition -> untimedTargets().stream()
                            .anyMatch(target -> includes(target, partition.topicId(), id.partition())))
                    .flatMap(partition -> Cause.only(
                            problem,
                            "untimed-member",
                            id + " is assigned to a classic member that has no session timer"));
        } finally {
            Calls.endUnobserved();
        }
    }

    /** Returns the target assignments of the classic members of consumer groups that never had a session timer. */
    private List<Map<Object, Set<Integer>>> untimedTargets() {
        List<Map<Object, Set<Integer>>> targets = new ArrayList<>();
        coordinators.forEach((groupId, coordinator) -> {
            Object group =
                    Members.<Map<String, Object>>get(coordinator, "groups").get(groupId);
            if (group == null || !group.getClass().getSimpleName().equals("ConsumerGroup")) {
                return;
            }
            Members.<Map<String, Object>>call(group, "members").forEach((memberId, member) -> {
                if (!timedMembers.contains(memberId) && Members.<Boolean>call(member, "useClassicProtocol")) {
                    targets.add(Members.call(Members.call(group, "targetAssignment", memberId), "partitions"));
                }
            });
        });
        return targets;
    }

    static boolean includes(Map<Object, Set<Integer>> target, String topicId, int index) {
        return target.entrySet().stream()
                .anyMatch(topic -> topic.getKey().toString().equals(topicId)
                        && topic.getValue().contains(index));
    }

    private Optional<Cause> ofGroup(Problem problem) {
        if (problem.symptom() == Symptom.NEEDLESS_MOVE && context.scenario.isBefore(4, 1)) {
            return Cause.only(
                    problem, "kafka-18688", "the uniform assignor gave the spare partitions to other members");
        }
        return members.stream()
                .filter(member -> problem.symptom() == Symptom.NO_OWNER
                        && member.isStaticReaderOf(problem.partition().topic()))
                .flatMap(member -> ofStaticMember(problem, member.generations.reversed()).stream())
                .findFirst();
    }

    /** Kafka: ConsumerGroup.fromClassicGroup takes the old assignment as the target, and relies on a new epoch. */
    private Optional<Cause> ofUpgrade(Problem problem) {
        boolean isDropped = problem.symptom() == Symptom.NO_OWNER
                && members.stream()
                        .anyMatch(member ->
                                member.isStatic() && keepsEpochInUpgrade(upgradedGeneration, member.generations));
        return isDropped
                ? Cause.only(
                        problem, "dropped-rebalance", "a static member upgraded its group, and no rebalance followed")
                : Optional.empty();
    }

    static boolean keepsEpochInUpgrade(int generation, List<Member.Generation> ofMember) {
        return !ofMember.isEmpty()
                && ofMember.getLast().protocol().equals("consumer")
                && ofMember.getLast().number() == generation;
    }

    /** Kafka: ClassicGroup.fromConsumerGroup makes the group stable, although a member still waits for a partition. */
    void onDowngrade(Object[] arguments) {
        // The third argument is the static member that returns. Any other downgrade starts a rebalance.
        if (context.scenario.isBefore(4, 0) || arguments[2] == null) {
            return;
        }
        Object group = arguments[0];
        int generation = Members.<Integer>call(group, "groupEpoch");
        Map<String, Object> groupMembers = Members.call(group, "members");
        groupMembers.forEach((memberId, member) -> {
            if (Members.get(member, "state").toString().equals("UNRELEASED_PARTITIONS")) {
                Map<Object, Set<Integer>> target =
                        Members.call(Members.call(group, "targetAssignment", memberId), "partitions");
                target.forEach((topicId, indexes) -> indexes.forEach(
                        index -> awaitedAtDowngrade.put(List.of(topicId.toString(), index), generation)));
            }
        });
    }

    private Optional<Cause> ofDowngrade(Problem problem) {
        if (problem.symptom() != Symptom.NO_OWNER) {
            return Optional.empty();
        }
        TopicPartition id = problem.partition();
        return context.state
                .partition(id)
                .map(partition -> awaitedAtDowngrade.get(List.of(partition.topicId(), id.partition())))
                .filter(generation ->
                        members.stream().anyMatch(member -> staysInClassicGeneration(generation, member.generations)))
                .flatMap(generation -> Cause.only(
                        problem,
                        "unreconciled-downgrade",
                        "a static member downgraded its group while another member waited for " + id));
    }

    static boolean staysInClassicGeneration(int generation, List<Member.Generation> ofMember) {
        return !ofMember.isEmpty()
                && ofMember.getLast().protocol().equals("classic")
                && ofMember.getLast().number() == generation;
    }

    private Optional<Cause> ofStaticMember(Problem problem, List<Member.Generation> newestFirst) {
        String topic = problem.partition().topic();
        if (newestFirst.isEmpty() || !newestFirst.getFirst().protocol().equals("classic")) {
            return Optional.empty();
        }
        String text = "a static member returned with the new topic " + topic + ", and no rebalance followed";
        if (!newestFirst.getFirst().topics().contains(topic)) {
            return Cause.only(problem, "kafka-12759", text);
        }
        boolean isDowngrade = newestFirst.size() > 1
                && newestFirst.get(1).protocol().equals("consumer")
                && !newestFirst.get(1).topics().contains(topic);
        return isDowngrade && context.scenario.isBefore(4, 2)
                ? Cause.only(problem, "kafka-19546", text + " its change to the classic protocol")
                : Optional.empty();
    }
}
