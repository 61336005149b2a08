package servers.clients;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the times in which a producer has a record for a partition, and gets no acknowledgement from it. */
public final class Stalls {
    /** In the order in which they have happened. */
    private final List<Event> events = new ArrayList<>();

    /**
     * It begins with a call of {@code send}, or with an acknowledgement after which other records still wait. It ends
     * with the next acknowledgement. If none comes, it ends with the last record that fails.
     */
    public record Stall(String producer, String partition, long fromNs, long toNs) {
        public long lengthNs() {
            return toNs - fromNs;
        }
    }

    /** One record. If the partitioner chooses its partition, that is known only at the end. */
    static final class Write {
        private final String producer;
        private String partition;
        private boolean isOver;

        private Write(String producer, String partition) {
            this.producer = producer;
            this.partition = partition;
        }
    }

    private enum Kind {
        SENT,
        ACKNOWLEDGED,
        FAILED
    }

    private record Event(Kind kind, Write write, long ns) {}

    Write send(String producer, String partition, long nowNs) {
        Write write = new Write(producer, partition);
        events.add(new Event(Kind.SENT, write, nowNs));
        return write;
    }

    void acknowledge(Write write, String partition, long nowNs) {
        end(Kind.ACKNOWLEDGED, write, partition, nowNs);
    }

    void fail(Write write, String partition, long nowNs) {
        end(Kind.FAILED, write, partition, nowNs);
    }

    /** Fails the records of a producer whose process has ended. */
    void abandon(String producer, long nowNs) {
        for (Event event : List.copyOf(events)) {
            if (event.write.producer.equals(producer) && !event.write.isOver) {
                fail(event.write, event.write.partition, nowNs);
            }
        }
    }

    public List<Stall> all() {
        Map<List<String>, List<Event>> byPartition = new LinkedHashMap<>();
        for (Event event : events) {
            List<String> key = List.of(event.write.producer, event.write.partition);
            byPartition.computeIfAbsent(key, absent -> new ArrayList<>()).add(event);
        }
        return byPartition.values().stream()
                .flatMap(ofPartition -> stallsOf(ofPartition).stream())
                .toList();
    }

    private void end(Kind kind, Write write, String partition, long nowNs) {
        write.partition = partition;
        write.isOver = true;
        events.add(new Event(kind, write, nowNs));
    }

    private static List<Stall> stallsOf(List<Event> ofPartition) {
        Write any = ofPartition.getFirst().write;
        List<Stall> stalls = new ArrayList<>();
        int waiting = 0;
        Event start = null;
        for (Event event : ofPartition) {
            waiting += event.kind == Kind.SENT ? 1 : -1;
            if (start == null) {
                start = event;
            } else if (event.kind == Kind.ACKNOWLEDGED || event == ofPartition.getLast()) {
                stalls.add(new Stall(any.producer, any.partition, start.ns, event.ns));
                start = waiting > 0 ? event : null;
            }
        }
        return stalls;
    }
}
