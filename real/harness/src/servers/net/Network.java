package servers.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import servers.runtime.Scheduler;
import servers.runtime.SimulatedProcess;

/** TCP in memory. A cut link delays its packets until it heals, as retransmissions do. */
public final class Network {
    /** The delay of a link that is cut. */
    public static final long CUT = Long.MAX_VALUE;

    private static final int FIRST_CLIENT_PORT = 33_000;
    private static final int CLIENT_PORTS = 30_000;
    private static final long LATENCY_NS_MIN = 50_000;
    private static final long LATENCY_NS_MAX = 2 * Scheduler.MS;

    private static Network current;

    final Scheduler scheduler;
    final Observer observer;
    /** The last listener of each port, which may be closed. */
    final Map<Integer, Listener> listeners = new HashMap<>();
    /** The client's end of each connection, by its id. */
    final Map<Long, Endpoint> connections = new TreeMap<>();

    private final Map<List<String>, Long> delaysNs = new HashMap<>();
    private final Set<String> withoutPower = new HashSet<>();
    private final SplittableRandom latencies;
    private long opened;

    /** Sees the messages of all connections. */
    public interface Observer {
        /** A client's end is about to send a request. */
        default void sends(Endpoint sender, byte[] request) {}

        /** A server's end is about to send a response. Returns the bytes that go in its place. */
        default byte[] responds(Endpoint sender, byte[] response) {
            return response;
        }

        /** Returns the additional latency of a request from this end, and of its response. */
        default long delayNs(Endpoint client, byte[] request) {
            return 0;
        }

        /** Returns true if a message has to wait for {@link Endpoint#forward}. */
        boolean holds(Endpoint sender, byte[] message);

        void arrives(Endpoint sender, byte[] message, long nowNs);

        /** The client has closed a connection on which a message was held. If it has ended, nothing else arrives. */
        void closes(long connection, boolean hasEnded);
    }

    /** All sockets that are opened from now on belong to this network. */
    public Network(Scheduler scheduler, Observer observer) {
        this.scheduler = scheduler;
        this.observer = observer;
        latencies = scheduler.stream("network");
        current = this;
    }

    static Network current() {
        return current;
    }

    public void delay(String from, String to, long delayNs) {
        delaysNs.put(List.of(from, to), delayNs);
        deliverAll();
    }

    /** Holds what one host sends to another on the connections that are open now, or delivers it. */
    public void stall(String from, String to, boolean stalls) {
        List.copyOf(connections.values()).stream()
                .flatMap(client -> Stream.of(client, client.peer()))
                .filter(end -> end.host().equals(from) && end.peer().host().equals(to))
                .forEach(end -> end.setStalled(stalls));
    }

    /** Breaks the connections that one host has opened to another. */
    public void reset(String from, String to) {
        for (Endpoint client : List.copyOf(connections.values())) {
            if (client.host().equals(from) && client.peer().host().equals(to)) {
                client.reset();
            }
        }
    }

    /** Drops what a host has sent and its kernel would still deliver, as a power loss does. */
    public void dropAllOf(String host) {
        for (Endpoint client : List.copyOf(connections.values())) {
            if (client.host().equals(host) || client.peer().host().equals(host)) {
                client.reset();
            }
        }
    }

    /** Lets a host forget its connections, and ignore all packets. Its peers notice that only by their timeouts. */
    public void powerOff(String host) {
        withoutPower.add(host);
        connections.values().stream()
                .flatMap(client -> Stream.of(client, client.peer()))
                .filter(end -> end.host().equals(host))
                .forEach(Endpoint::forget);
    }

    /** Lets a host receive packets again, if it had no power. */
    public void powerOn(String host) {
        if (withoutPower.remove(host)) {
            deliverAll();
        }
    }

    private void deliverAll() {
        for (Endpoint client : List.copyOf(connections.values())) {
            client.deliver();
            client.peer().deliver();
        }
    }

    public boolean isOpen(int port) {
        return listeners.containsKey(port) && listeners.get(port).isOpen;
    }

    public Optional<Endpoint> connection(long id) {
        return Optional.ofNullable(connections.get(id));
    }

    /** Begins to connect, and returns the client's end. */
    public Endpoint connect(String host, int port) {
        long id = opened++;
        Endpoint client = new Endpoint(this, id, host, FIRST_CLIENT_PORT + (int) (id % CLIENT_PORTS), port);
        connections.put(id, client);
        return client;
    }

    /** Begins to connect the current process. */
    Endpoint connect(SocketAddress server) {
        SimulatedProcess process = SimulatedProcess.current();
        InetSocketAddress address = (InetSocketAddress) server;
        return connect(process.host, process.sandbox == null ? address.getPort() : process.sandbox.port(address));
    }

    long latencyNs() {
        return latencies.nextLong(LATENCY_NS_MIN, LATENCY_NS_MAX);
    }

    boolean isSlow(String from, String to) {
        return delayNs(from, to) > 0 && delayNs(from, to) != CUT;
    }

    long delayNs(String from, String to) {
        if (withoutPower.contains(to)) {
            return CUT;
        }
        return delaysNs.isEmpty() ? 0 : delaysNs.getOrDefault(List.of(from, to), 0L);
    }

    static InetSocketAddress address(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
