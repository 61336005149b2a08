package servers.storms;

import harness.release.Unchecked;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import servers.net.Endpoint;

/** Finds a client that gets an error for each of its requests of one kind, which it may hide from its application. */
final class Refusals {
    /** A client that has not asked again for so long has found another way. */
    private static final int MEMORY_MS = 2_000;

    /** A client recovers from an error that is not retriable by another request, and not by so many repetitions. */
    private static final int REPEATS_MAX = 20;

    /** In a request, the correlation id follows the length, the API key and the version. */
    private static final int CORRELATION_ID_POSITION = 8;

    private final Context context;
    private final BiConsumer<Problem, Errors> onLivelock;
    /** The requests without a response, by their connections and correlation ids. */
    private final Map<List<Long>, Request> requests = new HashMap<>();
    /** The last response to each client's requests of each kind, if that was an error. */
    private final Map<String, Refusal> refusals = new TreeMap<>();
    /** The last responses on each connection that were all alike. */
    private final Map<Long, Streak> streaks = new HashMap<>();
    /** The correlation id of the last request that a client has sent on each connection. */
    private final Map<Long, Integer> lastSent = new HashMap<>();
    /** Old releases lack this method, and the sources have to compile with them. */
    private final Method parser = Unchecked.get(
            () -> AbstractResponse.class.getMethod("parseResponse", ByteBuffer.class, RequestHeader.class));

    private record Request(String host, RequestHeader header) {}

    private record Refusal(String host, ApiKeys api, Errors error, long atMs) {}

    /** The client had sent the requests up to the correlation id {@code sentUpTo} when the count last rose. */
    private record Streak(ApiKeys api, Errors error, int count, int sentUpTo) {}

    Refusals(Context context, BiConsumer<Problem, Errors> onLivelock) {
        this.context = context;
        this.onLivelock = onLivelock;
    }

    /** Whether a request of this kind has reached a server, which may have acted on it without a response. */
    boolean hasUnanswered(String host, ApiKeys api) {
        return requests.values().stream()
                .anyMatch(request -> request.host.equals(host) && request.header.apiKey() == api);
    }

    void onSend(Endpoint sender, byte[] request) {
        if (Context.isClient(sender.host())) {
            lastSent.put(sender.id, ByteBuffer.wrap(request).getInt(CORRELATION_ID_POSITION));
        }
    }

    void onArrival(Endpoint sender, byte[] message) {
        String host = sender.isClient ? sender.host() : sender.peer().host();
        if (!Context.isClient(host)) {
            return;
        }
        ByteBuffer bytes = ByteBuffer.wrap(message).position(Integer.BYTES).slice();
        if (sender.isClient) {
            RequestHeader header = RequestHeader.parse(bytes);
            requests.put(List.of(sender.id, (long) header.correlationId()), new Request(host, header));
            return;
        }
        RequestHeader header = requests.remove(List.of(sender.id, (long) bytes.getInt(0))).header;
        AbstractResponse response = (AbstractResponse) Unchecked.get(() -> parser.invoke(null, bytes, header));
        String key = host + " " + header.apiKey();
        Errors error = response.errorCounts().keySet().stream()
                .filter(each -> each != Errors.NONE)
                .sorted()
                .findFirst()
                .orElse(Errors.NONE);
        if (error == Errors.NONE) {
            refusals.remove(key);
        } else {
            refusals.put(key, new Refusal(host, header.apiKey(), error, context.nowMs()));
        }
        count(sender.id, host, header, error);
    }

    private void count(long connection, String host, RequestHeader header, Errors error) {
        ApiKeys api = header.apiKey();
        Streak last = streaks.get(connection);
        boolean isAlike = last != null && last.api == api && last.error == error;
        // A consumer queues each commitAsync() while it has no coordinator, and later sends the whole queue at once.
        // A commit that was sent before the error arrived does not show that the consumer ignores the error.
        if (isAlike && api == ApiKeys.OFFSET_COMMIT && header.correlationId() <= last.sentUpTo) {
            return;
        }
        int count = isAlike ? last.count + 1 : 1;
        streaks.put(connection, new Streak(api, error, count, lastSent.getOrDefault(connection, -1)));
        if (count == REPEATS_MAX && error != Errors.NONE && !(error.exception() instanceof RetriableException)) {
            String text = host + " sends " + api + " " + count + " times in a row, and each time gets " + error
                    + ", which is not retriable";
            onLivelock.accept(new Problem(Problem.Symptom.LIVELOCK, text, null, null), error);
        }
    }

    Optional<Problem> current() {
        return refusals.values().stream()
                .filter(refusal -> context.nowMs() - refusal.atMs < MEMORY_MS)
                .findFirst()
                .flatMap(refusal -> Problem.Symptom.REFUSED.of(
                        refusal.host + " gets " + refusal.error + " for each " + refusal.api, null));
    }
}
