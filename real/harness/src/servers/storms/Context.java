package servers.storms;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import servers.runtime.Scheduler;
import servers.state.Alarms;
import servers.state.KafkaState;

/** What the parts of one run share: the clock, the cluster, and the lines for the reader. */
final class Context {
    static final int POLL_MS = 100;

    final Scheduler scheduler;
    final Scenario scenario;
    final KafkaState state;
    final Alarms alarms;
    final Ledger ledger = new Ledger();
    final Set<Feature> features = EnumSet.noneOf(Feature.class);
    final Set<String> remarks = new TreeSet<>();
    final Set<String> unchecked = new TreeSet<>();
    /** The servers for which a call for a file has failed since the last check. */
    final Set<String> withDiskErrors = new TreeSet<>();

    String bootstrap;
    /** The offset that a group coordinator has last accepted in a transaction of {@link SideClients}, or null. */
    CommittedOffsets.Commit lastTransactionalCommit;
    /** The offset of the transaction that {@link SideClients} has last begun, accepted or not, or null. */
    CommittedOffsets.Commit begunTransactionalCommit;

    private final Consumer<String> notes;

    Context(Scheduler scheduler, Scenario scenario, KafkaState state, Consumer<String> notes) {
        this(scheduler, scenario, state, new Alarms(notes), notes);
    }

    Context(Scheduler scheduler, Scenario scenario, KafkaState state, Alarms alarms, Consumer<String> notes) {
        this.alarms = alarms;
        this.scheduler = scheduler;
        this.scenario = scenario;
        this.state = state;
        this.notes = notes;
    }

    long nowMs() {
        return scheduler.nowNs() / Scheduler.MS;
    }

    void after(long ms, Runnable action) {
        scheduler.at(scheduler.deadlineNs(ms * Scheduler.MS), action);
    }

    Draws draws(String purpose) {
        return new Draws(scheduler.stream(purpose));
    }

    void note(String text) {
        notes.accept(text);
    }

    /** A client in an error state only wraps the exception that has caused it. */
    static String describe(Throwable failure) {
        return rootOf(failure).getClass().getSimpleName();
    }

    static Throwable rootOf(Throwable failure) {
        return failure.getCause() == null ? failure : rootOf(failure.getCause());
    }

    /** Returns {@code node 1}, or a name such as {@code client x}. */
    static String name(String host) {
        return isClient(host) ? host : "node " + host;
    }

    static boolean isClient(String host) {
        return host.startsWith("client ") || host.startsWith("instance ");
    }

    Map<String, Object> clientProperties(Map<String, String> given) {
        Map<String, Object> properties = new TreeMap<>(Timeouts.ofClient(given));
        properties.put("enable.metrics.push", "false");
        properties.put("allow.auto.create.topics", "false");
        properties.putAll(given);
        properties.put("bootstrap.servers", bootstrap);
        return properties;
    }
}
