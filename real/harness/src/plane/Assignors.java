package plane;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.clients.consumer.internals.AbstractPartitionAssignor;

/** Divides partitions with an assignor of the Java consumer, and returns those of each member. */
public final class Assignors implements UnaryOperator<JsonNode> {
    @Override
    @SuppressWarnings("removal")
    public JsonNode apply(JsonNode question) {
        String name = question.get("assignor").asText();
        Map<String, Subscription> subscriptions = new HashMap<>();
        for (JsonNode member : question.get("members")) {
            var topics = Json.texts(member.get("topics"));
            var owned = Json.partitions(member.get("owned"));
            int generation = member.get("generation").asInt();
            // The member's own assignor writes its last assignment into the user data.
            AbstractPartitionAssignor own = named(name);
            own.onAssignment(new Assignment(owned), new ConsumerGroupMetadata("g", generation, "", Optional.empty()));
            var subscription = new Subscription(topics, own.subscriptionUserData(new HashSet<>(topics)), owned, generation, Optional.empty());
            subscription.setGroupInstanceId(Optional.ofNullable(member.get("instance").textValue()));
            subscriptions.put(member.get("id").asText(), subscription);
        }
        var result = Plane.JSON.createObjectNode();
        named(name).assign(Json.counts(question.get("topics")), subscriptions)
            .forEach((member, partitions) -> result.put(member, Json.names(partitions).toString()));
        return result;
    }

    private static AbstractPartitionAssignor named(String name) {
        return switch (name) {
            case "Range" -> new RangeAssignor();
            case "RoundRobin" -> new RoundRobinAssignor();
            case "Sticky" -> new StickyAssignor();
            case "CooperativeSticky" -> new CooperativeStickyAssignor();
            default -> throw new LinkageError("there is no assignor " + name);
        };
    }
}
