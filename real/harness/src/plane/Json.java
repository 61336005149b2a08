package plane;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Converts the values that the model's groups and assignors share. */
final class Json {
    static int milliseconds(JsonNode microseconds) {
        return (int) (microseconds.asLong() / 1_000);
    }

    static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(text -> texts.add(text.asText()));
        return texts;
    }

    static Map<String, Integer> counts(JsonNode topics) {
        Map<String, Integer> counts = new TreeMap<>();
        topics.fieldNames().forEachRemaining(name -> counts.put(name, topics.get(name).asInt()));
        return counts;
    }

    static List<TopicPartition> partitions(JsonNode array) {
        List<TopicPartition> partitions = new ArrayList<>();
        array.forEach(one -> partitions.add(new TopicPartition(one.get("topic").asText(), one.get("partition").asInt())));
        return partitions;
    }

    static List<String> names(List<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::toString).sorted().toList();
    }
}
