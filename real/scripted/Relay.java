import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Stands in front of listeners, and delays requests or closes their connections. It never changes or invents a message.
 */
final class Relay {
    static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** A request, with the id of the node that it is for. */
    record Request(int to, RequestHeader header, AbstractRequest body) {
        String clientId() {
            return header.clientId();
        }
    }

    /** Decides what happens to each request. */
    interface Rule {
        /**
         * Returns false to close the connection instead of delivering the request. It delays the request by blocking.
         */
        boolean delivers(Request request) throws Exception;
    }

    volatile Rule rule = request -> true;
    volatile BiConsumer<Request, AbstractResponse> onResponse = (request, response) -> {};

    /** Forwards a new port to the port of a node, and returns the new port. */
    int forward(int node, int port) throws IOException {
        ServerSocket listener = new ServerSocket(0, 50, LOOPBACK);
        new Thread(() -> {
                    try {
                        while (true) {
                            Socket client = listener.accept();
                            new Thread(() -> serve(client, node, port)).start();
                        }
                    } catch (IOException failure) {
                        failure.printStackTrace();
                    }
                })
                .start();
        return listener.getLocalPort();
    }

    private void serve(Socket client, int node, int port) {
        try (client;
                Socket server = new Socket()) {
            while (true) {
                ByteBuffer bytes = read(client);
                ByteBuffer rest = bytes.duplicate();
                RequestHeader header = RequestHeader.parse(rest);
                var body = AbstractRequest.parseRequest(
                                header.apiKey(), header.apiVersion(), new ByteBufferAccessor(rest))
                        .request;
                Request request = new Request(node, header, body);
                if (!rule.delivers(request)) {
                    return;
                }
                // The relay connects this late so that the first request of a connection can wait for a server that is
                // down.
                if (!server.isConnected()) {
                    server.connect(new InetSocketAddress(LOOPBACK, port));
                }
                write(server, bytes);
                ByteBuffer response = read(server);
                onResponse.accept(request, AbstractResponse.parseResponse(response.duplicate(), header));
                write(client, response);
            }
        } catch (IOException closed) {
            // One side has closed its connection, and the other now sees the same.
        } catch (Exception failure) {
            failure.printStackTrace();
        }
    }

    static ByteBuffer read(Socket socket) throws IOException {
        DataInputStream input = new DataInputStream(socket.getInputStream());
        byte[] message = new byte[input.readInt()];
        input.readFully(message);
        return ByteBuffer.wrap(message);
    }

    static void write(Socket socket, ByteBuffer message) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(4 + message.remaining())
                        .putInt(message.remaining())
                        .put(message)
                        .array());
    }
}
