package servers;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import servers.net.Endpoint;
import servers.runtime.Scheduler;

/** The fault {@code late}: a request stays in the network until its sender has closed the connection. */
public final class LateRequests {
    /** The requests that change nothing. */
    private static final Set<String> SKIPPED =
            Set.of("API_VERSIONS", "METADATA", "FIND_COORDINATOR", "GET_TELEMETRY_SUBSCRIPTIONS", "");
    /** The faults begin within this time, and each waits as long for a request. */
    private static final long SPREAD_NS = 25_000 * Scheduler.MS;
    /** A sender without a timeout does not close its connection. */
    private static final long STALL_NS_MAX = 46_000 * Scheduler.MS;
    /** A request arrives up to one of these times after the close, and so before or after its retries. */
    private static final List<Integer> DELAYS_MS = List.of(5, 200, 1_000, 5_000, 15_000);

    private final Scheduler scheduler;
    private final Consumer<String> notes;
    private final SplittableRandom random;
    private final Map<String, Integer> countsByApi = new HashMap<>();
    /** The faults that wait for a request. Each completes when it is over. */
    private final Deque<CompletableFuture<Void>> waiting = new ArrayDeque<>();

    private int delayed;

    public LateRequests(Scheduler scheduler, Consumer<String> notes) {
        this.scheduler = scheduler;
        this.notes = notes;
        random = scheduler.stream("late requests");
    }

    /** Delays up to so many requests. Reports their number when the last one has arrived. */
    public void cause(int count, Consumer<Object> done) {
        countsByApi.clear();
        CompletableFuture<?>[] faults =
                IntStream.range(0, count).mapToObj(index -> schedule()).toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(faults).thenRun(() -> done.accept(delayed));
    }

    /** May choose a request that a server or a client of the scenario is about to send. */
    public void offer(Endpoint sender, String api) {
        if (SKIPPED.contains(api) || sender.isStalled()) {
            return;
        }
        // The odds fall with the frequency of a kind, so that an EndTxn is as likely to be late as a Fetch.
        int seen = countsByApi.merge(api, 1, Integer::sum);
        if (!waiting.isEmpty() && random.nextInt(seen + 1) == 0) {
            delay(sender, api, waiting.remove());
        }
    }

    private CompletableFuture<Void> schedule() {
        CompletableFuture<Void> fault = new CompletableFuture<>();
        long beginNs = scheduler.deadlineNs(random.nextLong(SPREAD_NS));
        scheduler.at(beginNs, () -> waiting.add(fault));
        scheduler.at(beginNs + SPREAD_NS, () -> {
            if (waiting.remove(fault)) {
                fault.complete(null);
            }
        });
        return fault;
    }

    private void delay(Endpoint sender, String api, CompletableFuture<Void> fault) {
        String request = "a request " + api + " from " + Traffic.name(sender.host()) + " to "
                + Traffic.name(sender.peer().host());
        Runnable release = () -> {
            if (!fault.isDone()) {
                notes.accept(
                        request + (sender.hasUndeliveredData() ? " arrives late" : " is lost with its connection"));
                sender.setStalled(false);
                fault.complete(null);
            }
        };
        long delayNs = random.nextLong(DELAYS_MS.get(random.nextInt(DELAYS_MS.size())) * Scheduler.MS);
        delayed++;
        notes.accept(request + " stalls in the network");
        sender.setStalled(true);
        sender.onClose = () -> scheduler.at(scheduler.deadlineNs(delayNs), release);
        scheduler.at(scheduler.deadlineNs(STALL_NS_MAX), release);
    }
}
