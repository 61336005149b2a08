package servers.state;

import harness.Frames;
import harness.release.Members;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import servers.runtime.Probes;
import servers.runtime.SimulatedProcess;

/**
 * Collects what Kafka itself treats as a bug, and what fails its own tests: a call of a fault handler, a thread that
 * dies, an exit, and an exception of the JDK in a server. It also lists the exceptions that are no findings.
 */
public final class Alarms {
    /** Kafka throws these on purpose to refuse something, so they count only if it logs them as an error. */
    private static final Set<Class<?>> REFUSALS =
            Set.of(IllegalArgumentException.class, IllegalStateException.class, UnsupportedOperationException.class);

    /** Whether a fault of its disk explains what a host does. */
    public Predicate<String> hasDiskErrors = host -> false;
    /** It sees each alarm, and returns whether that is a finding. */
    public Predicate<Alarm> judge = alarm -> true;
    /** It gets the host and the root cause of each logged error, even if a fault of the disk excuses that error. */
    public BiConsumer<String, Throwable> onError = (host, root) -> {};

    private final Consumer<String> notes;
    /** The findings by their kinds. One exception often raises several alarms, of which the gravest stays. */
    private final Map<String, Alarm> findings = new LinkedHashMap<>();

    private final Map<String, Listed> listed = new LinkedHashMap<>();
    /** The last exception that each thread of each host has logged as an error. */
    private final Map<List<String>, Throwable> lastErrors = new HashMap<>();
    /** The last process of each host that has called the fault handler which ends it. */
    private final Map<String, SimulatedProcess> halted = new HashMap<>();

    /** What a server has done about an exception, in the order of gravity. */
    public enum Reaction {
        LOG,
        FAULT,
        DEAD_THREAD,
        EXIT
    }

    /** The kind is the exception and its method. The methods are Kafka's part of its stack, the innermost first. */
    public record Alarm(Reaction reaction, String kind, String text, List<String> methods) {
        /** Returns what {@code real/src/servers/outcome.rs} reads. */
        public Map<String, Object> json() {
            return new TreeMap<>(Map.of("harm", "BrokenInvariant", "text", text, "alarm", kind));
        }
    }

    private record Listed(String text, String kind, boolean isOfServer) {}

    public Alarms(Consumer<String> notes) {
        this.notes = notes;
    }

    public Collection<Alarm> findings() {
        return findings.values();
    }

    /** Returns all exceptions for {@code real/src/servers/outcome.rs}, those of servers first. */
    public List<Map<String, Object>> exceptions() {
        return listed.values().stream()
                .sorted(Comparator.comparing(each -> !each.isOfServer))
                .<Map<String, Object>>map(
                        each -> Map.of("text", each.text, "kind", each.kind, "is_of_server", each.isOfServer))
                .toList();
    }

    /** An application has ended with an exception, which is no finding. */
    public void onEndOfClient(String host, String exception) {
        list(new Listed(host + " ends with " + exception, exception, false));
    }

    /** The current thread has logged an exception as a warning or as an error. */
    public void onLogged(Throwable thrown, boolean isError) {
        SimulatedProcess process = SimulatedProcess.current();
        Throwable root = rootOf(thrown);
        if (isError) {
            lastErrors.put(List.of(process.host, Thread.currentThread().getName()), root);
            onError.accept(process.host, root);
        }
        // Kafka has classes of its own for the failures that it expects.
        boolean isOfJdk = root instanceof RuntimeException
                && root.getClass() != RuntimeException.class
                && root.getClass().getPackageName().matches("java\\.(lang|util)");
        List<String> methods = methodsOf(root);
        if (isOfJdk && !methods.isEmpty() && methods.stream().noneMatch(method -> method.endsWith("Server.shutdown"))) {
            Alarm alarm = alarm(Reaction.LOG, root, name(process.host) + " logs ", "");
            list(new Listed(alarm.text, alarm.kind, isServer(process.host)));
            if ((isError || !REFUSALS.contains(root.getClass())) && !isExcused(process)) {
                raise(alarm);
            }
        }
    }

    /** Handles a probe, and returns false if it is about something else. */
    public boolean onCall(String method, Object receiver, Object[] arguments) {
        switch (method) {
            case Probes.FAULT -> onFault((Throwable) arguments[1]);
            case Probes.FATAL_FAULT -> {
                halted.put(SimulatedProcess.current().host, SimulatedProcess.current());
                onFault((Throwable) arguments[1]);
            }
            case Probes.END_OF_THREAD -> onEnd((Thread) receiver, (Throwable) arguments[0]);
            default -> {
                return false;
            }
        }
        return true;
    }

    /** A server has ended, although nobody has stopped it. */
    public void onExit(SimulatedProcess process, int status) {
        String exit = name(process.host) + " exits with code " + status;
        Throwable ofStart = lastErrors.remove(List.of(process.host, "main"));
        // A broker gives up if it cannot register in time, for example because its old session has not expired.
        boolean hasGivenUp = ofStart instanceof CancellationException || ofStart instanceof TimeoutException;
        if (hasDiskErrors.test(process.host) || hasGivenUp || halted.get(process.host) == process) {
            notes.accept(exit);
        } else if (ofStart != null) {
            raise(alarm(Reaction.EXIT, ofStart, exit + " after ", ", although its disk works"));
        } else {
            raise(new Alarm(Reaction.EXIT, "exit with code " + status, exit + ", although its disk works", List.of()));
        }
    }

    private void onFault(Throwable given) {
        SimulatedProcess process = SimulatedProcess.current();
        if (!isExcused(process)) {
            Throwable root = rootOf(given == null ? new Throwable() : given);
            raise(alarm(Reaction.FAULT, root, name(process.host) + " calls a fault handler for ", ""));
        }
    }

    /** Kafka: ShutdownableThread.run logs the exception that ends its loop, so no handler sees it. */
    private void onEnd(Thread thread, Throwable uncaught) {
        SimulatedProcess process = SimulatedProcess.current();
        Throwable logged = lastErrors.remove(List.of(process.host, thread.getName()));
        boolean hasLeftLoop = Members.has(thread, "shutdownInitiated") && Members.<Boolean>call(thread, "isRunning");
        Throwable cause = uncaught == null && hasLeftLoop ? logged : uncaught;
        if (cause != null && !isExcused(process)) {
            String subject = "the thread " + thread.getName() + " of " + name(process.host);
            raise(alarm(Reaction.DEAD_THREAD, rootOf(cause), subject + " dies of ", ""));
        }
    }

    /** An exception during a shutdown does no harm. */
    private boolean isExcused(SimulatedProcess process) {
        return !isServer(process.host) || process.isExiting() || hasDiskErrors.test(process.host);
    }

    private void raise(Alarm alarm) {
        list(new Listed(alarm.text, alarm.kind, true));
        if (judge.test(alarm)) {
            findings.merge(alarm.kind, alarm, (old, next) -> next.reaction.compareTo(old.reaction) > 0 ? next : old);
        }
    }

    private void list(Listed exception) {
        if (listed.putIfAbsent(exception.text, exception) == null) {
            notes.accept(exception.text);
        }
    }

    private static Alarm alarm(Reaction reaction, Throwable root, String before, String after) {
        List<String> methods = methodsOf(root);
        String kind = root.getClass().getSimpleName() + (methods.isEmpty() ? "" : " in " + methods.getFirst());
        return new Alarm(reaction, kind, before + kind + after, methods);
    }

    private static List<String> methodsOf(Throwable thrown) {
        List<String> methods = new ArrayList<>();
        Frames.of(thrown).forEach(frame -> methods.add(Frames.methodOf(frame)));
        methods.removeIf(method -> method.endsWith(".handleFault"));
        return methods;
    }

    private static Throwable rootOf(Throwable thrown) {
        return thrown.getCause() == null ? thrown : rootOf(thrown.getCause());
    }

    /** The name of a broker or a controller is its id. */
    private static boolean isServer(String host) {
        return host.matches("\\d+");
    }

    private static String name(String host) {
        return isServer(host) ? "node " + host : host;
    }
}
