package servers.net;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import servers.runtime.Scheduler;
import servers.runtime.SimulatedProcess;

/** One end of a connection, with the packets that it has sent and that have not arrived. Buffers have no limit. */
public final class Endpoint implements Closeable {
    /** The length, the API key, the version and the correlation id of a request. */
    private static final int HEADER_BYTES = 12;

    private static final int FREE_REPEATS = 4;
    private static final long REPEAT_DELAY_NS = 4 * Scheduler.MS;
    private static final int REPEAT_DELAYS_MAX = 15;
    private static final long REPEAT_WITHIN_NS = 100 * Scheduler.MS;

    public final long id;
    public final int port;
    public final boolean isClient;
    /** Runs when it has connected, has received something, or has ended. */
    public Runnable onChange = () -> {};
    /** Runs when its process closes it. */
    public Runnable onClose = () -> {};

    public final Deque<ByteBuffer> received = new ArrayDeque<>();

    private final Network network;
    private final Endpoint peer;
    private final Deque<Packet> inFlight = new ArrayDeque<>();
    private String host;
    private SimulatedProcess owner;
    private boolean isConnected;
    private boolean isClosed;
    private boolean hasEnded;
    /** Whether the observer holds the first packet, and whether it has ever held one. */
    private boolean isHeld;

    private boolean wasHeld;
    private boolean isStalled;
    /** Whether its host has lost power, and so knows this connection no more. */
    private boolean isForgotten;

    private Packet lastRequest;
    private int repeats;

    private enum Kind {
        CONNECT,
        ACCEPT,
        DATA,
        CLOSE
    }

    private record Packet(Kind kind, byte[] bytes, long dueNs) {}

    Endpoint(Network network, long id, String host, int port, int serverPort) {
        this.network = network;
        this.id = id;
        this.host = host;
        this.port = port;
        isClient = true;
        peer = new Endpoint(this, serverPort);
        send(Kind.CONNECT, null, 0);
    }

    private Endpoint(Endpoint client, int port) {
        this.port = port;
        network = client.network;
        id = client.id;
        peer = client;
        isClient = false;
        Listener listener = network.listeners.get(port);
        host = listener == null ? "" : listener.process.host;
    }

    public String host() {
        return host;
    }

    public Endpoint peer() {
        return peer;
    }

    /** Whether nothing else is going to arrive. */
    public boolean hasEnded() {
        return hasEnded;
    }

    /** Whether this end waits for no response any more. */
    public boolean isAbandoned() {
        return hasEnded || isClosed;
    }

    boolean isConnected() {
        return isConnected;
    }

    boolean isReadable() {
        return hasEnded || !received.isEmpty();
    }

    /** Lets the end of the current process close it. */
    Endpoint adopt(Runnable listener) {
        onChange = listener;
        owner = SimulatedProcess.current();
        owner.resources.add(this);
        return this;
    }

    public void write(byte[] bytes) {
        Packet request = peer.lastRequest;
        send(Kind.DATA, bytes, request == null ? 0 : network.observer.delayNs(peer, request.bytes));
    }

    /** Nodes without a leader ask one another without a pause. That only costs time, so it gets slower. */
    void writeRequest(byte[] bytes) {
        boolean isRepeat = lastRequest != null
                && network.scheduler.nowNs() - lastRequest.dueNs < REPEAT_WITHIN_NS
                && bytes.length > HEADER_BYTES
                && bytes.length == lastRequest.bytes.length
                && Arrays.equals(bytes, HEADER_BYTES, bytes.length, lastRequest.bytes, HEADER_BYTES, bytes.length);
        repeats = isRepeat ? repeats + 1 : 0;
        network.observer.sends(this, bytes);
        long ofRepeatsNs = Math.clamp(repeats - FREE_REPEATS, 0, REPEAT_DELAYS_MAX) * REPEAT_DELAY_NS;
        lastRequest = send(Kind.DATA, bytes, ofRepeatsNs + network.observer.delayNs(this, bytes));
    }

    /** Returns the number of bytes, or -1 at the end. */
    int read(ByteBuffer target) {
        if (received.isEmpty()) {
            return hasEnded ? -1 : 0;
        }
        int count = transfer(received.peek(), target);
        if (!received.peek().hasRemaining()) {
            received.remove();
        }
        return count;
    }

    static int transfer(ByteBuffer source, ByteBuffer target) {
        int count = Math.min(source.remaining(), target.remaining());
        target.put(source.slice(source.position(), count));
        source.position(source.position() + count);
        return count;
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        if (owner != null) {
            owner.resources.remove(this);
            // A crash resets a connection, which discards what still waits in the kernel for a slow link.
            if (owner.status.isDone() && network.isSlow(host, peer.host) && !isHeld) {
                inFlight.clear();
            }
        }
        if (isClient && !peer.isConnected || !isClient && peer.isHeld) {
            reset();
        } else if (isClient && isHeld) {
            network.observer.closes(id, false);
        }
        send(Kind.CLOSE, null, 0);
        onClose.run();
    }

    /** Ends the connection at both ends. What is in flight is lost. */
    public void reset() {
        if (network.connections.remove(id) != null && (wasHeld || peer.wasHeld)) {
            network.observer.closes(id, true);
        }
        for (Endpoint end : List.of(this, peer)) {
            end.inFlight.clear();
            end.isHeld = false;
            end.hasEnded = true;
            end.onChange.run();
        }
    }

    /** Drops this end without a packet to its peer. A request to connect that has not arrived is not affected. */
    void forget() {
        inFlight.clear();
        isForgotten = isClient || isConnected;
    }

    /** Ends the connection at this end only, as a proxy can. The peer still gets what was sent, in its order. */
    public void breakOff() {
        send(Kind.CLOSE, null, 0);
        hasEnded = true;
        onChange.run();
    }

    /** Delivers these bytes in place of the message that is held. */
    public void forward(byte[] bytes) {
        isHeld = false;
        arrive(new Packet(Kind.DATA, bytes, inFlight.remove().dueNs));
        deliver();
    }

    public boolean hasUndeliveredData() {
        return inFlight.stream().anyMatch(packet -> packet.kind == Kind.DATA);
    }

    public boolean isStalled() {
        return isStalled;
    }

    /** Holds what this end sends, or delivers it. */
    public void setStalled(boolean stalls) {
        isStalled = stalls;
        deliver();
    }

    void deliver() {
        while (!inFlight.isEmpty() && !isHeld && !isStalled) {
            Packet packet = inFlight.peek();
            long delayNs = network.delayNs(host, peer.host);
            if (delayNs == Network.CUT) {
                return;
            }
            if (packet.dueNs + delayNs > network.scheduler.nowNs()) {
                network.scheduler.at(packet.dueNs + delayNs, this::deliver);
                return;
            }
            isHeld = packet.kind == Kind.DATA && network.observer.holds(this, packet.bytes);
            wasHeld |= isHeld;
            if (!isHeld) {
                arrive(inFlight.remove());
            }
        }
    }

    private Packet send(Kind kind, byte[] bytes, long delayNs) {
        Packet packet = new Packet(kind, bytes, network.scheduler.nowNs() + network.latencyNs() + delayNs);
        if (!hasEnded) {
            inFlight.add(packet);
            if (inFlight.size() == 1) {
                network.scheduler.at(packet.dueNs, this::deliver);
            }
        }
        return packet;
    }

    private void arrive(Packet packet) {
        // A host that has rebooted responds to a packet of an old connection with a reset.
        if (peer.isForgotten) {
            reset();
            return;
        }
        switch (packet.kind) {
            case CONNECT -> peer.accept();
            case ACCEPT -> peer.isConnected = true;
            case CLOSE -> reset();
            case DATA -> {
                network.scheduler.noteMessage();
                network.observer.arrives(this, packet.bytes, network.scheduler.nowNs());
                peer.received.add(ByteBuffer.wrap(packet.bytes));
            }
        }
        peer.onChange.run();
    }

    private void accept() {
        Listener listener = network.listeners.get(port);
        if (listener == null || !listener.isOpen) {
            close();
            return;
        }
        host = listener.process.host;
        isConnected = true;
        send(Kind.ACCEPT, null, 0);
        listener.backlog.add(this);
        listener.onChange.run();
    }
}
