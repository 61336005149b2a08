package servers.clients;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import servers.clients.History.End;
import servers.clients.History.Read;
import servers.clients.History.Send;

/** Compares what the clients were told with the records that a cluster has in the end. */
final class Outcomes {
    private static final String NOT_IDEMPOTENT = "enable.idempotence=false";

    private final History history;
    private final Map<TopicPartition, Log> logs;
    private final Map<List<String>, Map<String, String>> found = new LinkedHashMap<>();

    /** The values of a partition by their offsets, as consumers with each isolation level read them. */
    static final class Log {
        final NavigableMap<Long, String> all = new TreeMap<>();
        final NavigableMap<Long, String> committed = new TreeMap<>();
        long start;
    }

    Outcomes(History history, Map<TopicPartition, Log> logs) {
        this.history = history;
        this.logs = logs;
    }

    Collection<Map<String, String>> found() {
        return found.values();
    }

    /** Keeps the first outcome of each kind. {@code allowed} is the setting of a client that allows it, or null. */
    void add(String harm, String text, String topic, String allowed) {
        Map<String, String> outcome = new HashMap<>(Map.of("harm", harm, "text", text));
        outcome.put("topic", topic);
        outcome.put("allowed", allowed);
        found.putIfAbsent(Arrays.asList(harm, topic, allowed), outcome);
    }

    /** Returns true if there is an outcome. */
    boolean judge(boolean hasRecovered) {
        // A leader without its followers may have a low high watermark, so what it does not serve need not be lost.
        if (!hasRecovered) {
            history.unchecked.add("losses, because the cluster has not recovered");
        } else {
            history.sends.stream().filter(send -> send.partition != null).forEach(this::checkKept);
            history.reads.forEach(this::checkRead);
            groups(send -> send.partition == null ? null : send.transaction).forEach(this::checkTransaction);
        }
        groups(send -> List.of(send.topic, send.value)).forEach(this::checkOnce);
        groups(send -> send.offset < 0 ? null : List.of(send.sender, send.partition))
                .forEach(this::checkOrder);
        return !found.isEmpty();
    }

    /** Describes a committed record of a topic whose offset a reader has not had. */
    Optional<String> unread(String reader, String topic) {
        return unreadFrom(reader, topic, read -> 0);
    }

    /** The same for a reader that begins at the end of each partition, so that only the later records count. */
    Optional<String> skipped(String reader, String topic) {
        return unreadFrom(reader, topic, read -> read.isEmpty() ? Long.MAX_VALUE : read.first());
    }

    private Optional<String> unreadFrom(String reader, String topic, ToLongFunction<SortedSet<Long>> firstOffset) {
        return logs.keySet().stream()
                .filter(partition -> partition.topic().equals(topic))
                .flatMap(partition -> {
                    SortedSet<Long> read = history.reads.stream()
                            .filter(each -> each.reader().equals(reader)
                                    && each.partition().equals(partition))
                            .map(Read::offset)
                            .collect(Collectors.toCollection(TreeSet::new));
                    return logs.get(partition).committed.tailMap(firstOffset.applyAsLong(read)).keySet().stream()
                            .filter(offset -> !read.contains(offset))
                            .map(offset -> reader + " has not read offset " + offset + " of " + partition);
                })
                .findFirst();
    }

    /** Describes a committed record of a topic for which a group has committed no output. */
    Optional<String> uncopied(String reader, String topic) {
        Set<String> outputs = new HashSet<>();
        logs.values().forEach(log -> outputs.addAll(log.committed.values()));
        // The loss of an acknowledged output is another outcome, which a setting may allow.
        history.sends.stream()
                .filter(send -> send.isCopy && send.transaction.end == End.COMMITTED)
                .forEach(send -> outputs.add(send.value));
        return logs.keySet().stream()
                .filter(partition -> partition.topic().equals(topic))
                .flatMap(partition -> logs.get(partition).committed.keySet().stream()
                        .filter(offset -> !outputs.contains(History.outputOf(reader, partition, offset)))
                        .map(offset -> reader + " has committed no output for offset " + offset + " of " + partition))
                .findFirst();
    }

    private void checkKept(Send send) {
        Log log = logs.getOrDefault(send.partition, new Log());
        boolean isPromised = send.transaction == null || send.transaction.end == End.COMMITTED;
        // A retry can have left the record at another offset. That is only known if no other send has its value.
        boolean isKept = send.value.equals(log.all.get(send.offset))
                || log.all.containsValue(send.value)
                        && (send.offset < 0
                                || history.sends.stream()
                                                .filter(other -> other.value.equals(send.value))
                                                .count()
                                        == 1);
        if (isPromised && !isKept && !mayBeDeleted(send.partition, send.offset)) {
            String acks = send.sender.acks();
            String place = send.offset < 0 ? " was written to " : " was acknowledged at offset " + send.offset + " of ";
            String text = send.value + place + send.partition + ", and is gone";
            add("Lost", text, send.topic, acks.matches("[01]") ? "acks=" + acks : null);
        }
    }

    private void checkRead(Read read) {
        Log log = logs.getOrDefault(read.partition(), new Log());
        String text =
                read.reader() + " has read " + read.value() + " at offset " + read.offset() + " of " + read.partition();
        if (!read.value().equals(log.all.get(read.offset()))) {
            if (!mayBeDeleted(read.partition(), read.offset())) {
                add("ReadThenGone", text + ", and it is gone", read.partition().topic(), null);
            }
        } else if (read.isCommittedOnly() && !log.committed.containsKey(read.offset())) {
            add(
                    "BrokenTransaction",
                    text + " with read_committed, and it is not committed",
                    read.partition().topic(),
                    null);
        }
    }

    /** Whether retention, an operator or the cleaner may have removed a record. Such a one is not called safe. */
    private boolean mayBeDeleted(TopicPartition partition, long offset) {
        Log log = logs.getOrDefault(partition, new Log());
        boolean isInGap = !log.all.containsKey(offset) && log.all.higherKey(offset) != null;
        if (Math.max(0, offset) < log.start) {
            history.unchecked.add("the records below the log start offset of " + partition);
        } else if (isInGap
                && history.sends.stream().anyMatch(send -> send.hasKey && partition.equals(send.partition))) {
            history.unchecked.add("the compacted records of " + partition);
        } else {
            return false;
        }
        return true;
    }

    /** A script can send a value several times. An output that is written again must still be committed only once. */
    private void checkOnce(List<Send> same) {
        Send first = same.getFirst();
        List<String> places = logs.keySet().stream()
                .filter(partition -> partition.topic().equals(first.topic))
                .flatMap(partition -> {
                    Log log = logs.get(partition);
                    return (first.transaction == null ? log.all : log.committed)
                            .entrySet().stream()
                                    .filter(record -> record.getValue().equals(first.value))
                                    .map(record -> "at offset " + record.getKey() + " of " + partition);
                })
                .toList();
        if (places.size() > (first.isCopy ? 1 : same.size())) {
            boolean isIdempotent = same.stream().allMatch(send -> send.sender.isIdempotent());
            String sender = first.isCopy || first.sender.name().isEmpty() ? "" : " of " + first.sender.name();
            String text = first.value + sender + " is " + String.join(", and ", places);
            add("Duplicated", text, first.topic, isIdempotent ? null : NOT_IDEMPOTENT);
        }
    }

    private void checkOrder(List<Send> sends) {
        Log log = logs.getOrDefault(sends.getFirst().partition, new Log());
        List<Send> kept = sends.stream()
                .filter(send -> send.value.equals(log.all.get(send.offset)))
                .toList();
        for (int index = 1; index < kept.size(); index++) {
            Send earlier = kept.get(index - 1);
            Send later = kept.get(index);
            if (later.offset < earlier.offset) {
                String text =
                        later.value + " was sent after " + earlier.value + ", and is before it in " + later.partition;
                add("Reordered", text, later.topic, later.sender.isIdempotent() ? null : NOT_IDEMPOTENT);
            }
        }
    }

    private void checkTransaction(List<Send> sends) {
        End end = sends.getFirst().transaction.end;
        List<Send> known = sends.stream().filter(send -> offsetOf(send) >= 0).toList();
        Send visible = known.stream().filter(this::isCommitted).findFirst().orElse(null);
        Send hidden =
                known.stream().filter(send -> !isCommitted(send)).findFirst().orElse(null);
        if (visible != null && (end == End.ABORTED || end == End.OPEN)) {
            String did = end == End.ABORTED ? "has aborted" : "never committed";
            add(
                    "BrokenTransaction",
                    "consumers read " + visible.value + ", whose transaction the producer " + did,
                    visible.topic,
                    null);
        } else if (hidden != null && history.hasOpenCommand()) {
            history.unchecked.add("the commits behind a transaction that the script leaves open");
        } else if (hidden != null && visible != null) {
            add(
                    "BrokenTransaction",
                    "of one transaction, " + visible.value + " is committed and " + hidden.value + " is aborted",
                    hidden.topic,
                    null);
        } else if (hidden != null && end == End.COMMITTED) {
            add(
                    "BrokenTransaction",
                    hidden.value + " is aborted, although its commit was acknowledged",
                    hidden.topic,
                    null);
        }
    }

    private boolean isCommitted(Send send) {
        return logs.get(send.partition).committed.containsKey(offsetOf(send));
    }

    /** Returns where the log has a record, or -1. A command reports no offset, so its value has to be unique. */
    private long offsetOf(Send send) {
        Map<Long, String> all = logs.getOrDefault(send.partition, new Log()).all;
        if (send.offset >= 0) {
            return send.value.equals(all.get(send.offset)) ? send.offset : -1;
        }
        List<Long> offsets = all.keySet().stream()
                .filter(offset -> all.get(offset).equals(send.value))
                .toList();
        if (offsets.size() > 1) {
            history.unchecked.add("the transactions that write the same value");
        }
        return offsets.size() == 1 ? offsets.getFirst() : -1;
    }

    /** Groups the sends in their order, without those whose key is null. */
    private Collection<List<Send>> groups(Function<Send, Object> key) {
        return history.sends.stream()
                .filter(send -> key.apply(send) != null)
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}
