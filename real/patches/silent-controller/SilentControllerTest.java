package org.apache.kafka.server;

import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MockClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.requests.BrokerHeartbeatRequest;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.MockTime;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;

public class SilentControllerTest {
    private static final int TIMEOUT_MS = 2000;

    private final Node oldController = new Node(101, "host1", 9093);
    private final Node newController = new Node(102, "host2", 9093);
    private final MockTime time = new MockTime();
    private final MockClient client = new MockClient(time, List.of(oldController, newController));
    private Node raftLeader = oldController;
    private final NodeToControllerRequestThread thread = new NodeToControllerRequestThread(
        client,
        new ManualMetadataUpdater(),
        () -> new ControllerInformation(Optional.of(raftLeader), new ListenerName("CONTROLLER"), SecurityProtocol.PLAINTEXT, ""),
        TIMEOUT_MS,
        time,
        "heartbeat",
        (long) TIMEOUT_MS
    );

    @Test
    public void testHeartbeatAfterTimeoutGoesToNewLeader() {
        thread.setStarted(true);
        sendHeartbeat();
        assertEquals(List.of(oldController.idString()), destinations());

        // The heartbeat times out while the Raft client still names the old leader.
        time.sleep(TIMEOUT_MS + 1);
        work();
        assertEquals(List.of(), destinations());

        raftLeader = newController;
        time.sleep(TIMEOUT_MS);
        sendHeartbeat();
        assertEquals(List.of(newController.idString()), destinations());
    }

    private void sendHeartbeat() {
        BrokerHeartbeatRequest.Builder request = new BrokerHeartbeatRequest.Builder(new BrokerHeartbeatRequestData());
        thread.enqueue(new NodeToControllerQueueItem(time.milliseconds(), request, new ControllerRequestCompletionHandler() {
            @Override
            public void onComplete(ClientResponse response) { }

            @Override
            public void onTimeout() { }
        }));
        work();
    }

    private void work() {
        for (int i = 0; i < 5; i++) {
            thread.doWork();
        }
    }

    private List<String> destinations() {
        return client.requests().stream().map(request -> request.destination()).toList();
    }
}
