package plane;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.coordinator.group.api.assignor.*;
import org.apache.kafka.coordinator.group.assignor.RangeAssignor;
import org.apache.kafka.coordinator.group.assignor.UniformAssignor;

/** Gives an assignor of Kafka the members with the ids and in the order of the model. Kafka's own order is that of random ids. */
public abstract class Sorted implements ConsumerGroupPartitionAssignor {
    private final ConsumerGroupPartitionAssignor assignor;

    Sorted(ConsumerGroupPartitionAssignor assignor) {
        this.assignor = assignor;
    }

    @Override
    public String name() {
        return assignor.name();
    }

    @Override
    public GroupAssignment assign(GroupSpec group, SubscribedTopicDescriber topics) {
        var sorted = (GroupSpec) Releases.proxy(GroupSpec.class, (self, method, arguments) -> switch (method.getName()) {
            case "memberIds" -> group.memberIds().stream().map(Groups::ofModel).sorted().toList();
            case "memberSubscription", "memberAssignment" -> method.invoke(group, Groups.ofKafka((String) arguments[0]));
            default -> method.invoke(group, arguments);
        });
        Map<String, MemberAssignment> members = new HashMap<>();
        assignor.assign(sorted, topics).members().forEach((id, assignment) -> members.put(Groups.ofKafka(id), assignment));
        return new GroupAssignment(members);
    }

    public static final class Uniform extends Sorted {
        public Uniform() {
            super(new UniformAssignor());
        }
    }

    public static final class Range extends Sorted {
        public Range() {
            super(new RangeAssignor());
        }
    }
}
