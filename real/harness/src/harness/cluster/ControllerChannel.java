package harness.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;

/**
 * A connection of a broker to the controller. Like {@code NodeToControllerRequestThread}, it repeats a request after a
 * disconnect.
 */
final class ControllerChannel implements NodeToControllerChannelManager {
    private record Item(AbstractRequest.Builder<?> request, ControllerRequestCompletionHandler handler) {}

    private final Broker broker;
    /** The first item is in flight. */
    private final Deque<Item> queue = new ArrayDeque<>();

    private boolean isOpen = true;

    ControllerChannel(Broker broker) {
        this.broker = broker;
    }

    @Override
    public void sendRequest(
            AbstractRequest.Builder<? extends AbstractRequest> request, ControllerRequestCompletionHandler handler) {
        queue.add(new Item(request, handler));
        if (queue.size() == 1) {
            sendFirst();
        }
    }

    @Override
    public void start() {}

    @Override
    public void shutdown() {
        isOpen = false;
    }

    @Override
    public Optional<NodeApiVersions> controllerApiVersions() {
        return Optional.empty();
    }

    @Override
    public long getTimeoutMs() {
        return Long.MAX_VALUE;
    }

    private void sendFirst() {
        if (isOpen && !queue.isEmpty()) {
            broker.call(Controller.NAME, queue.getFirst().request(), this::received)
                    .send();
        }
    }

    private void received(ClientResponse response) {
        if (response != null) {
            // The handler can add a request, which has to wait for its return.
            queue.getFirst().handler().onComplete(response);
            queue.removeFirst();
        }
        sendFirst();
    }
}
