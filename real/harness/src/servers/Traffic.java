package servers;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import servers.net.Endpoint;
import servers.net.Network;
import servers.runtime.Scheduler;
import servers.storms.Storms;

/** Computes the digest of all messages, and shows the simulator those that it holds or waits for. */
final class Traffic implements Network.Observer {
    /** The requests that the relay of a plan can hold. They are names, because old releases lack some. */
    private static final Set<String> RELAYED = Set.of(
            "FETCH", "FETCH_SNAPSHOT", "ALTER_ISR", "ALTER_PARTITION", "BROKER_REGISTRATION", "BROKER_HEARTBEAT");
    /** The requests of an idle cluster. */
    private static final Set<String> PERIODIC = Set.of(
            "FETCH",
            "METADATA",
            "API_VERSIONS",
            "HEARTBEAT",
            "BROKER_HEARTBEAT",
            "CONSUMER_GROUP_HEARTBEAT",
            "BEGIN_QUORUM_EPOCH",
            "GET_TELEMETRY_SUBSCRIPTIONS",
            "");

    private final String root;
    private final Consumer<Object> events;
    private final LateRequests lateRequests;
    private final Set<Integer> relayedPorts = new HashSet<>();
    /** The connections whose next response belongs to a relayed request. Servers have one request in flight. */
    private final Set<Long> relayed = new HashSet<>();

    final SlowMessages slowMessages = new SlowMessages();

    /** It sees the messages between clients and nodes, or is null. */
    Storms storms;

    /** It sees the same while a user's program runs, or is null. */
    ProgramTest.Driver program;

    private Consumer<List<String>> watcher;
    private int skipped;
    private boolean watchesClients;
    private long digest;

    Traffic(String root, Consumer<Object> events, LateRequests lateRequests) {
        this.lateRequests = lateRequests;
        this.root = root;
        this.events = events;
    }

    /** In JSON, each character of a message is one of its bytes. */
    static byte[] bytes(JsonNode order) {
        return order.get("bytes").asText().getBytes(StandardCharsets.ISO_8859_1);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Returns {@code node 1}, or a name such as {@code client x}. */
    static String name(String host) {
        return host.matches("(zk)?\\d+") ? "node " + host : host;
    }

    long digest() {
        return digest;
    }

    void relay(int port) {
        relayedPorts.add(port);
    }

    /** Reports the hosts of a request that is not periodic, after so many others. */
    void watch(int others, boolean isOfClient, Consumer<List<String>> done) {
        skipped = others;
        watchesClients = isOfClient;
        watcher = done;
    }

    @Override
    public void sends(Endpoint sender, byte[] request) {
        if (program != null) {
            program.onRequest(sender, request, api(request));
            return;
        }
        if (storms != null) {
            storms.onSend(sender, request);
        }
        // A tool whose request is late would report a failure, although its command has an effect.
        if (isNode(sender.peer()) && (isNode(sender) || sender.host().startsWith("client "))) {
            lateRequests.offer(sender, api(request));
            if (storms != null) {
                storms.onRequest(sender, api(request));
            }
        }
    }

    @Override
    public long delayNs(Endpoint client, byte[] request) {
        return slowMessages.delayNs(client, request);
    }

    @Override
    public byte[] responds(Endpoint sender, byte[] response) {
        return program == null ? response : program.onResponse(sender, response);
    }

    @Override
    public boolean holds(Endpoint sender, byte[] message) {
        boolean isRelayed = sender.isClient
                ? relayedPorts.contains(sender.peer().port) && isNode(sender) && RELAYED.contains(api(message))
                : relayed.remove(sender.id);
        if (isRelayed && sender.isClient) {
            relayed.add(sender.id);
            events.accept(Map.of("Request", List.of(sender.id, sender.peer().port, text(message))));
        } else if (isRelayed) {
            events.accept(Map.of("Response", List.of(sender.id, text(message))));
        }
        return isRelayed;
    }

    @Override
    public void arrives(Endpoint sender, byte[] message, long nowNs) {
        // A few responses name a log directory.
        digest = Scheduler.mix(digest + nowNs, text(message).replace(root, "").hashCode());
        if (program != null) {
            program.onArrival(sender, message);
        } else if (storms != null) {
            storms.onArrival(sender, message);
            if (sender.isClient && sender.isAbandoned()) {
                storms.onLateRequest(sender, api(message));
            }
        }
        if (watcher != null && isWatched(sender, message) && skipped-- == 0) {
            watcher.accept(List.of(sender.host(), sender.peer().host()));
            watcher = null;
        }
    }

    @Override
    public void closes(long connection, boolean hasEnded) {
        events.accept(Map.of(hasEnded ? "Closed" : "Abandoned", connection));
    }

    private boolean isWatched(Endpoint sender, byte[] message) {
        return sender.isClient
                && isNode(sender.peer())
                && !(watchesClients && isNode(sender))
                && !PERIODIC.contains(api(message));
    }

    /** Whether it belongs to a broker or a controller, whose name is its id. */
    static boolean isNode(Endpoint end) {
        return !end.host().isEmpty() && Character.isDigit(end.host().charAt(0));
    }

    static String api(byte[] request) {
        int key = ByteBuffer.wrap(request).getShort(Integer.BYTES);
        return ApiKeys.hasId(key) ? ApiKeys.forId(key).name() : "";
    }
}
