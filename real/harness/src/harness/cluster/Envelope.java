package harness.cluster;

import harness.release.Members;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.network.TransferableChannel;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * A request with its addresses. It travels as bytes, and so does its response, so that no two processes share an
 * object.
 */
record Envelope(String header, String to, AbstractRequest request, RequestContext context, ByteBuffer serialized) {
    static final String LISTENER = "PLAINTEXT";

    /** Builds a request in the newest stable version. */
    static Envelope of(String from, String to, AbstractRequest.Builder<?> builder) {
        short version = (short)
                Math.min(builder.latestAllowedVersion(), builder.apiKey().latestVersion(false));
        AbstractRequest request = builder.build(version);
        RequestContext context = new RequestContext(
                new RequestHeader(builder.apiKey(), version, from, 0),
                from,
                InetAddress.getLoopbackAddress(),
                KafkaPrincipal.ANONYMOUS,
                new ListenerName(LISTENER),
                SecurityProtocol.PLAINTEXT,
                ClientInformation.EMPTY,
                true);
        Object serialized = request.serialize();
        ByteBuffer bytes = serialized instanceof ByteBuffer buffer ? buffer : Members.call(serialized, "buffer");
        return new Envelope(from + " " + to + " " + builder.apiKey().name, to, request, context, bytes);
    }

    /**
     * Returns the bytes of the request. They are a copy, because a leader writes offsets into the batches that it
     * receives.
     */
    ByteBuffer bytes() {
        return ByteBuffer.allocate(serialized.remaining())
                .put(serialized.duplicate())
                .flip();
    }

    /**
     * Returns a response as the sender parses it, or null if another thread has truncated or closed a segment since it
     * was read.
     */
    ClientResponse receive(AbstractResponse response) {
        Send send = context.buildResponseSend(response);
        Socket socket = new Socket();
        try {
            while (!send.completed()) {
                if (send.writeTo(socket) == 0 && !send.completed()) {
                    return null;
                }
            }
        } catch (IOException | KafkaException e) {
            return null;
        }
        ByteBuffer afterSize = ByteBuffer.wrap(socket.received.toByteArray()).position(Integer.BYTES);
        AbstractResponse body = AbstractResponse.parseResponse(afterSize, context.header);
        return new ClientResponse(context.header, null, to, 0, 0, false, null, null, body);
    }

    /** Collects the bytes of a response. */
    private static final class Socket implements TransferableChannel {
        private final ByteArrayOutputStream received = new ByteArrayOutputStream(256);

        @Override
        public int write(ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(bytes);
            received.writeBytes(bytes);
            return bytes.length;
        }

        @Override
        public long write(ByteBuffer[] buffers, int first, int count) {
            long written = 0;
            for (int index = first; index < first + count; index++) {
                written += write(buffers[index]);
            }
            return written;
        }

        @Override
        public long write(ByteBuffer[] buffers) {
            return write(buffers, 0, buffers.length);
        }

        @Override
        public long transferFrom(FileChannel file, long position, long count) throws IOException {
            ByteBuffer buffer = ByteBuffer.allocate((int) count);
            file.read(buffer, position);
            return write(buffer.flip());
        }

        @Override
        public boolean hasPendingWrites() {
            return false;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }
}
