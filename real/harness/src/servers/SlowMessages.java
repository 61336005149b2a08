package servers;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import servers.net.Endpoint;

/** The event {@code SlowMessages}: one kind of a broker's messages takes longer, so that others overtake it. */
final class SlowMessages {
    /** The position of the client id in a request, behind its size, its API, its version and its correlation id. */
    private static final int CLIENT_ID_AT = 12;

    /** The additional latency, by the broker and the kind. The kinds are those of {@code Traffic} in a scenario. */
    private final Map<List<String>, Long> delaysNs = new HashMap<>();

    void set(String broker, String kind, long delayNs) {
        delaysNs.put(List.of(broker, kind), delayNs);
    }

    void clear() {
        delaysNs.clear();
    }

    /** Returns the additional latency of a request from this end, and of its response. */
    long delayNs(Endpoint client, byte[] request) {
        if (delaysNs.isEmpty()) {
            return 0;
        }
        String kind = kind(client, request);
        return Math.max(
                delaysNs.getOrDefault(List.of(client.host(), kind), 0L),
                delaysNs.getOrDefault(List.of(client.peer().host(), kind), 0L));
    }

    private static String kind(Endpoint client, byte[] request) {
        if (client.peer().host().startsWith("zk")) {
            return "Heartbeats";
        }
        if (!Traffic.isNode(client)) {
            return client.host().startsWith("client ") ? "Requests" : "";
        }
        return switch (Traffic.api(request)) {
            case "FETCH" -> isOfQuorum(request) ? "Metadata" : "Fetches";
            case "OFFSET_FOR_LEADER_EPOCH" -> "Fetches";
            case "FETCH_SNAPSHOT", "LEADER_AND_ISR", "UPDATE_METADATA", "STOP_REPLICA" -> "Metadata";
            case "ALTER_ISR", "ALTER_PARTITION" -> "IsrChanges";
            case "BROKER_REGISTRATION", "BROKER_HEARTBEAT", "CONTROLLED_SHUTDOWN" -> "Heartbeats";
            default -> "";
        };
    }

    private static boolean isOfQuorum(byte[] request) {
        int length = Math.max(0, ByteBuffer.wrap(request).getShort(CLIENT_ID_AT));
        return new String(request, CLIENT_ID_AT + Short.BYTES, length, StandardCharsets.UTF_8)
                .startsWith("raft-client");
    }
}
