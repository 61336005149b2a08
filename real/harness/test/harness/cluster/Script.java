package harness.cluster;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Drives a cluster of four brokers through {@link Commands}, as the simulator does.
 *
 * <p>A pattern is a regular expression for the beginning of a label. Labels are {@code REQUEST 2 1 Fetch} for a call,
 * {@code heartbeat 2} for a timer, and {@code metadata 2} for the batches that a broker has not applied.
 */
public final class Script implements AutoCloseable {
    private static final String MESSAGES = "REQUEST|RESPONSE|CLOSED|task";
    private static final String TIMEOUTS = "heartbeat|backoff|PARKED . . Fetch";
    /** A broker that cannot register retries for ever, so the rounds are counted. */
    private static final int ROUNDS = 8;

    private static final Map<String, Pattern> PATTERNS = new HashMap<>();

    private final Commands commands;
    private final List<String> orders = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final Map<Integer, String> pending = new TreeMap<>();
    private final Map<Integer, Integer> applied = new TreeMap<>();
    private final Set<String> held = new HashSet<>();
    private String disks = "";
    private int batches;
    private int records;

    public Script(File root) {
        commands = new Commands(root.getPath());
    }

    /** Starts a cluster with one topic. Its assignment is JSON, such as {@code [[1,2,3]]}. */
    public Script begin(String assignment, int minIsr, boolean hasElr, List<String> fixes) {
        String names = fixes.stream().map(name -> '"' + name + '"').collect(Collectors.joining(","));
        String setup = """
            cluster {"brokers":[1,2,3,4],"settings":{},"hasElr":%b,"fixes":[%s]%s,\
            "topics":[{"name":"t","assignment":%s,"settings":{"min.insync.replicas":"%d"}}]}\
            """;
        return order(setup.formatted(hasElr, names, disks, assignment, minIsr));
    }

    /** Gives each broker of the next cluster this number of log directories, and one for its metadata log. */
    public Script withDirectories(int count) {
        disks = ",\"disks\":{\"directories\":" + count + ",\"hasMetadataDirectory\":true}";
        return this;
    }

    public Script order(String... lines) {
        for (String line : lines) {
            orders.add(line);
            for (String event : commands.respond(line).split("\\|")) {
                events.add(event);
                follow(event.split(" "));
            }
        }
        return this;
    }

    /** Sends the next record to partition 0 of a broker, with {@code acks=all}. */
    public Script send(int broker) {
        records++;
        return order("client producer " + broker + " 0 produce -1 " + records + " 1 -1 -1 -1");
    }

    /** Sends a record, and delivers all messages. */
    public Script produce(int broker) {
        return send(broker).deliver();
    }

    /** Keeps {@link #deliver} and {@link #rest} from these steps. */
    public Script hold(String pattern) {
        held.add(pattern);
        return this;
    }

    public Script release(String pattern) {
        held.remove(pattern);
        return this;
    }

    /** Gives an order, such as {@code take}, for the oldest call or timer that fits, even if it is held. */
    public Script on(String verb, String pattern) {
        List<Integer> ids = pendingLike(label -> fits(label, pattern));
        if (ids.isEmpty()) {
            throw new AssertionError("nothing like " + pattern + " is among " + pending.values());
        }
        return order(verb + " " + ids.get(0));
    }

    /** Delivers messages and metadata, but lets no timeout expire. */
    public Script deliver() {
        for (int round = 0; round < ROUNDS; round++) {
            new TreeMap<>(applied).forEach((broker, count) -> {
                if (count < batches && !isHeld("metadata " + broker)) {
                    order("metadata " + broker + " " + (batches - count));
                }
            });
            takeAll(MESSAGES);
        }
        return this;
    }

    /** Lets brokers send heartbeats and repeat their fetches, too. */
    public Script rest() {
        for (int round = 0; round < ROUNDS; round++) {
            deliver().takeAll(TIMEOUTS);
        }
        return deliver();
    }

    public List<String> orders() {
        return orders;
    }

    public List<String> events() {
        return events;
    }

    public boolean has(String pattern) {
        return events.stream().anyMatch(event -> fits(event, pattern));
    }

    /** Returns true if a broker has acknowledged a record. */
    public boolean hasAcknowledged(int broker) {
        return has("call \\d+ RESPONSE producer " + broker + " Produce offset");
    }

    /** Returns a word of the last event that fits. The event's name is word 0. */
    public String last(String pattern, int word) {
        List<String> all = events.stream().filter(event -> fits(event, pattern)).toList();
        return all.get(all.size() - 1).split(" ")[word];
    }

    @Override
    public void close() {
        commands.close();
    }

    private void takeAll(String pattern) {
        Predicate<String> isDue = label -> fits(label, pattern) && !isHeld(label);
        for (int id : pendingLike(isDue)) {
            // An earlier step can end or change a later one.
            if (pending.containsKey(id) && isDue.test(pending.get(id))) {
                order("take " + id);
            }
        }
    }

    private List<Integer> pendingLike(Predicate<String> isWanted) {
        return pending.keySet().stream()
                .filter(id -> isWanted.test(pending.get(id)))
                .toList();
    }

    private boolean isHeld(String label) {
        return held.stream().anyMatch(pattern -> fits(label, pattern));
    }

    private static boolean fits(String text, String pattern) {
        return PATTERNS.computeIfAbsent(pattern, Pattern::compile).matcher(text).lookingAt();
    }

    private static String nameOfTask(String[] words) {
        return words[3].equals("background") ? " " + words[4] : "";
    }

    private void follow(String[] words) {
        switch (words[0]) {
            case "call" ->
                pending.put(
                        Integer.valueOf(words[1]),
                        String.join(" ", List.of(words).subList(2, 6)));
            case "timer" -> pending.put(Integer.valueOf(words[1]), words[3] + " " + words[2] + nameOfTask(words));
            case "done" -> pending.remove(Integer.valueOf(words[1]));
            case "metadata" -> batches = Integer.parseInt(words[1]);
            case "process" -> applied.put(Integer.valueOf(words[1]), Integer.valueOf(words[4]));
            case "ended" -> applied.remove(Integer.valueOf(words[1]));
            default -> {
                // The other events offer no step.
            }
        }
    }
}
