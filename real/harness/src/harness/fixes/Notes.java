package harness.fixes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Values that one hook leaves for another during a run. They stand for the fields and local variables that a fix would
 * add to Kafka's source. The key of a local variable is the current thread.
 */
final class Notes<T> {
    private static final List<Notes<?>> ALL = new ArrayList<>();

    private final Map<Object, T> values = new HashMap<>();

    Notes() {
        ALL.add(this);
    }

    static void clearAll() {
        ALL.forEach(notes -> notes.values.clear());
    }

    void put(Object key, T value) {
        values.put(key, value);
    }

    /** Returns a value, or null. */
    T get(Object key) {
        return values.get(key);
    }

    /** Removes a value, and returns it or null. */
    T take(Object key) {
        return values.remove(key);
    }
}
