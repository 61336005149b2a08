package servers.program;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/** The last committed value of each key in the topics that the program has written. */
final class Results {
    private static final HexFormat HEX = HexFormat.of();

    /** By topic, and then by key. Both keys and values are in hexadecimal, and a deleted key is absent. */
    private final Map<String, Map<String, String>> values = new TreeMap<>();

    /** A key that has another value than in a run without faults, each with the words that show it. */
    record Difference(String found, String expected) {}

    Results(Map<TopicPartition, FinalLog> logs) {
        logs.forEach((id, log) -> {
            for (FinalLog.Stored stored : log.records) {
                Batch.Entry entry = stored.entry;
                if (stored.attempt != null
                        && stored.isVisible()
                        && entry.key() != null
                        && !Activity.isInternal(id.topic())) {
                    values.computeIfAbsent(id.topic(), absent -> new TreeMap<>())
                            .compute(
                                    HEX.formatHex(entry.key()),
                                    (key, earlier) -> entry.value() == null ? null : HEX.formatHex(entry.value()));
                }
            }
        });
    }

    Set<String> topics() {
        return values.keySet();
    }

    int keyCount(String topic) {
        return of(topic).size();
    }

    List<Difference> differences(String topic, Results expected, boolean showsValues) {
        Set<String> keys = new TreeSet<>(of(topic).keySet());
        keys.addAll(expected.of(topic).keySet());
        List<Difference> differences = new ArrayList<>();
        for (String key : keys) {
            if (!Objects.equals(of(topic).get(key), expected.of(topic).get(key))) {
                differences.add(
                        new Difference(shown(topic, key, showsValues), expected.shown(topic, key, showsValues)));
            }
        }
        return differences;
    }

    private Map<String, String> of(String topic) {
        return values.getOrDefault(topic, Map.of());
    }

    private String shown(String topic, String key, boolean showsValues) {
        String value = of(topic).get(key);
        String name = shown(key, showsValues);
        return value == null ? "no value for " + name : name + "=" + shown(value, showsValues);
    }

    /** Shows a hash in place of a key or a value, unless the user has asked for values. */
    private static String shown(String hex, boolean showsValues) {
        byte[] bytes = HEX.parseHex(hex);
        return showsValues ? Words.shown(bytes) : "#" + HEX.toHexDigits((int) Batch.digest(bytes));
    }
}
