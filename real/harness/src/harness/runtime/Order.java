package harness.runtime;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives the results of {@code Set.of} and {@code Map.of} one order. The JDK shuffles them anew in each process, and
 * Kafka keeps ISRs in them.
 */
public final class Order {
    private static final Comparator<Object> BY_CONTENT =
            Comparator.comparingInt(Order::stableHash).thenComparing(Object::toString);

    private Order() {}

    public static <T> Set<T> fixed(Set<T> shuffled) {
        return shuffled.size() < 2 ? shuffled : Collections.unmodifiableSet(new LinkedHashSet<>(sorted(shuffled)));
    }

    public static <K, V> Map<K, V> fixed(Map<K, V> shuffled) {
        if (shuffled.size() < 2) {
            return shuffled;
        }
        Map<K, V> ordered = new LinkedHashMap<>();
        sorted(shuffled.keySet()).forEach(key -> ordered.put(key, shuffled.get(key)));
        return Collections.unmodifiableMap(ordered);
    }

    private static <T> List<T> sorted(Collection<T> elements) {
        List<T> list = new ArrayList<>(elements);
        list.sort(BY_CONTENT);
        return list;
    }

    private static int stableHash(Object element) {
        return element instanceof Enum<?> constant ? constant.ordinal() : element.hashCode();
    }
}
