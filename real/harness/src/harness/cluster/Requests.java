package harness.cluster;

import harness.boot.Hook;
import harness.release.Members;
import harness.release.Wiring;
import harness.runtime.Machine;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.purgatory.DelayedOperation;
import org.apache.kafka.server.purgatory.DelayedOperationPurgatory;
import org.apache.kafka.server.util.timer.TimerTask;

/** The requests that a broker is handling. It stands for the socket server, and for the timers of the purgatories. */
public final class Requests {
    private static final int PURGE_INTERVAL = 1000;
    /** The request of each thread, which is the one that may enter a purgatory. */
    private static final ThreadLocal<Call> HANDLED = new ThreadLocal<>();

    private final Map<Object, Call> open = new IdentityHashMap<>();

    void handle(Object apis, Call call) {
        Envelope envelope = call.envelope();
        Object request =
                Wiring.of(envelope.context(), MemoryPool.NONE, envelope.bytes()).make("RequestChannel$Request|Request");
        open.put(request, call);
        HANDLED.set(call);
        try {
            Members.call(apis, "handle", request, RequestLocal.noCaching());
        } finally {
            HANDLED.remove();
        }
    }

    static scala.Option<?> purgatory(String name, int broker) {
        return scala.Option.apply(new DelayedOperationPurgatory<DelayedOperation>(
                name, new Timeouts(), broker, PURGE_INTERVAL, false, true));
    }

    @Hook.Replaces("RequestChannel.sendResponse")
    public static Object respond(Object channel, Object[] arguments) {
        take(arguments[0]).respond((AbstractResponse) arguments[1]);
        return null;
    }

    /** A request with {@code acks=0} gets no response. */
    @Hook.Replaces({"RequestChannel.sendNoOpResponse", "RequestChannel.closeConnection"})
    public static Object drop(Object channel, Object[] arguments) {
        take(arguments[0]).abandon();
        return null;
    }

    private static Call take(Object request) {
        return ((Broker) Machine.current()).requests().open.remove(request);
    }

    private static final class Timeouts implements org.apache.kafka.server.util.timer.Timer {
        private final List<DelayedOperation> waiting = new ArrayList<>();

        @Override
        public void add(TimerTask task) {
            waiting.add((DelayedOperation) task);
            HANDLED.get().park(task);
        }

        @Override
        public int size() {
            waiting.removeIf(DelayedOperation::isCompleted);
            return waiting.size();
        }

        @Override
        public boolean advanceClock(long timeoutMs) {
            return false;
        }

        @Override
        public void close() {}
    }
}
