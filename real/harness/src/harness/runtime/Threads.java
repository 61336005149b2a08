package harness.runtime;

import harness.boot.Hook;
import harness.release.Members;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;

/** What Kafka's classes get in place of threads, and of waiting for one another. */
public final class Threads {
    private static final String CONDITION = "java/util/concurrent/locks/Condition";

    private Threads() {}

    /** Receives each call of {@code Thread.start}. */
    public static void start(Thread thread) {
        if (Machine.current != null) {
            Machine.current.adopt(thread);
        }
    }

    /** The thread of an event queue catches each exception, so its loop is called without the thread. */
    @Hook.After("KafkaEventQueue.<init>")
    public static Object adoptEventQueue(Object result, Object queue, Object[] arguments) {
        List<Loop> loops = Machine.current.loops();
        // One constructor calls another.
        if (loops.stream().noneMatch(loop -> loop instanceof EventQueue known && known.queue == queue)) {
            loops.add(new EventQueue(queue));
        }
        return result;
    }

    @Hook.Redirects(CONDITION)
    public static void await(Condition condition) {
        throw Loop.current.await(condition, -1);
    }

    @Hook.Redirects(CONDITION)
    public static boolean await(Condition condition, long time, TimeUnit unit) {
        throw Loop.current.await(condition, unit.toMillis(time));
    }

    @Hook.Redirects(CONDITION)
    public static long awaitNanos(Condition condition, long timeNs) {
        throw Loop.current.await(condition, TimeUnit.NANOSECONDS.toMillis(timeNs + 999_999));
    }

    @Hook.Redirects(CONDITION)
    public static void signal(Condition condition) {
        Machine.current.signal(condition);
    }

    @Hook.Redirects(CONDITION)
    public static void signalAll(Condition condition) {
        Machine.current.signal(condition);
    }

    /** These pools load and close logs while their caller waits, so the caller runs their tasks. */
    @Hook.Redirects("java/util/concurrent/Executors")
    public static ExecutorService newFixedThreadPool(int size, ThreadFactory factory) {
        return new CallerRuns();
    }

    static boolean isEventQueue(Loop loop) {
        return loop instanceof EventQueue;
    }

    private static final class EventQueue extends Loop {
        private final Object queue;

        EventQueue(Object queue) {
            super(
                    Machine.current,
                    Members.<Thread>get(queue, "eventHandlerThread").getName());
            this.queue = queue;
        }

        @Override
        protected void body() throws Exception {
            Members.call(Members.get(queue, "eventHandler"), "handleEvents");
            Members.<org.apache.kafka.queue.EventQueue.Event>get(queue, "cleanupEvent")
                    .run();
        }
    }

    private static final class CallerRuns extends AbstractExecutorService {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return true;
        }

        @Override
        public boolean isTerminated() {
            return true;
        }

        @Override
        public boolean awaitTermination(long time, TimeUnit unit) {
            return true;
        }
    }
}
