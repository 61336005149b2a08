package harness.cluster;

import harness.report.Messages;
import harness.report.Report;
import java.util.function.Consumer;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;

/** A request and its response. Kafka has one request in flight on each of the connections between its nodes. */
final class Call implements Pending {
    private enum Stage {
        /** The request is in flight. */
        REQUEST,
        /** The request is in flight, but its connection has broken. */
        LATE,
        /** The target has the request. */
        HANDLED,
        /** The request waits in a purgatory. */
        PARKED,
        RESPONSE,
        /** The connection has broken, and the sender has yet to detect that. */
        CLOSED,
        DONE
    }

    private final Cluster cluster;
    private final Envelope envelope;
    /** The sender's process, or null for a client. */
    private final Broker sender;
    /** Receives the response, or null if the connection has broken. It is null itself if the sender no longer waits. */
    private Consumer<ClientResponse> receiver;
    /** The process of the target that has the connection. It is null if none was serving when the request was sent. */
    private Node server;

    private Stage stage;
    private int id = -1;
    private ClientResponse response;
    private Runnable timeout;
    /** A field for the event of the request that its message lacks, or null. */
    private String context;

    Call(Cluster cluster, Broker sender, Envelope envelope, Consumer<ClientResponse> receiver) {
        this.cluster = cluster;
        this.sender = sender;
        this.envelope = envelope;
        this.receiver = receiver;
        server = cluster.serving(envelope.to());
    }

    Envelope envelope() {
        return envelope;
    }

    void send() {
        id = cluster.add(this);
        enter(Stage.REQUEST, envelope.request().data());
    }

    /** Sends the request, and adds a field to its event. */
    void send(String field) {
        context = field;
        send();
    }

    /** Returns the response of the target without a step in between, or null if there is none. */
    ClientResponse exchange() {
        stage = Stage.HANDLED;
        if (server != null) {
            server.handle(this);
        }
        return response;
    }

    /** Notes that the request waits in a purgatory, until this code ends its wait. */
    void park(Runnable onTimeout) {
        timeout = onTimeout;
        if (stage == Stage.HANDLED && id >= 0) {
            enter(Stage.PARKED, null);
        }
    }

    void respond(AbstractResponse answer) {
        if (stage != Stage.HANDLED && stage != Stage.PARKED) {
            return;
        }
        response = envelope.receive(answer);
        if (id >= 0 && response == null) {
            reset(false);
        } else if (id >= 0) {
            enter(Stage.RESPONSE, response.responseBody().data());
        }
    }

    /** Breaks the connection. If {@code isLate}, a request that is in flight still arrives. */
    void reset(boolean isLate) {
        if (isLate && stage == Stage.REQUEST) {
            Call copy = new Call(cluster, sender, envelope, null);
            copy.server = server;
            copy.context = context;
            copy.id = cluster.add(copy);
            copy.enter(Stage.LATE, envelope.request().data());
        }
        response = null;
        enter(Stage.CLOSED, null);
    }

    /** Closes the connection at the sender. A request that it has written still arrives. */
    void abandon() {
        receiver = null;
        if (stage != Stage.REQUEST) {
            enter(Stage.DONE, null);
        }
    }

    @Override
    public Node handler() {
        return switch (stage) {
            case REQUEST, LATE, HANDLED, PARKED -> server == null ? cluster.serving(envelope.to()) : server;
            case RESPONSE, CLOSED, DONE -> sender;
        };
    }

    @Override
    public boolean isDue() {
        return stage != Stage.PARKED;
    }

    @Override
    public void take() {
        switch (stage) {
            case REQUEST, LATE -> arrive();
            case PARKED -> ((Broker) server).step(timeout::run);
            case RESPONSE, CLOSED -> finish();
            case HANDLED, DONE -> throw new IllegalStateException("call " + id + " cannot go on by itself");
        }
    }

    @Override
    public void ended(Node node) {
        if (node == sender && stage != Stage.LATE) {
            enter(Stage.DONE, null);
        } else if (node == server && stage != Stage.RESPONSE && stage != Stage.CLOSED) {
            reset(false);
        }
    }

    private void arrive() {
        server = handler();
        if (server == null) {
            reset(false);
        } else {
            enter(Stage.HANDLED, null);
            server.handle(this);
        }
    }

    private void finish() {
        Consumer<ClientResponse> waiting = receiver;
        enter(Stage.DONE, null);
        if (sender != null) {
            sender.step(() -> waiting.accept(response));
        }
    }

    private void enter(Stage next, ApiMessage message) {
        boolean needsReceiver = next != Stage.REQUEST && next != Stage.LATE;
        stage = needsReceiver && receiver == null ? Stage.DONE : next;
        if (stage == Stage.DONE) {
            cluster.remove(id);
            return;
        }
        Report event = Report.add("call").number(id).word(stage.name()).word(envelope.header());
        if (context != null && !needsReceiver) {
            event.word(context);
        }
        if (message != null) {
            Messages.describe(event, message, cluster.topics());
        }
    }
}
