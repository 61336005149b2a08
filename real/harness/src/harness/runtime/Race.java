package harness.runtime;

import harness.release.Unchecked;
import harness.report.Report;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * One step that runs on a second thread, and stalls before it takes a lock or after it has released one. Other steps
 * then overtake it.
 *
 * <p>Only one thread runs at a time, so a run still repeats. A thread that cannot get a lock lets the other one go on.
 */
public final class Race {
    /** A thread, with the monitors and write locks that it holds. */
    private static final class Side {
        private final Semaphore turn = new Semaphore(0);
        private final List<Object> monitors = new ArrayList<>();
        private int monitorsBeforeLog = Integer.MAX_VALUE;
        private int writeLocks;
        private boolean isBlocked;

        /** Write locks and the monitors of logs protect state that the checks read after each step. */
        boolean isAmidChange() {
            return writeLocks > 0 || monitorsBeforeLog != Integer.MAX_VALUE;
        }
    }

    static Race running;

    private final Side first = new Side();
    private final Side second = new Side();
    private final Machine machine;
    private final Thread thread;
    private int locksLeft;
    private Throwable failure;

    private Race(Machine machine, int lock, Runnable step) {
        this.machine = machine;
        locksLeft = lock;
        thread = new Thread(() -> work(step), "stalled");
        thread.setDaemon(true);
    }

    /** Runs a step until its thread reaches the lock with this number. A step with fewer locks runs to its end. */
    public static void begin(Machine machine, int lock, Runnable step) {
        Race race = new Race(machine, lock, step);
        running = race;
        race.thread.start();
        race.pass();
    }

    /** Returns true if a thread of this process has stalled. */
    public static boolean isIn(Machine machine) {
        return running != null && running.machine == machine;
    }

    /** Returns true if the other thread waits in the middle of a change, whose state must not be reported. */
    public static boolean isOtherAmidChange() {
        return running != null && running.other().isAmidChange();
    }

    /** Lets the stalled thread, if there is one, run to the end of its step. */
    public static void finish() {
        while (running != null && running.own() == running.first) {
            running.waitForOther();
        }
    }

    void lock(Lock lock) {
        mayStall();
        while (!lock.tryLock()) {
            waitForOther();
        }
        own().isBlocked = false;
        own().writeLocks += isWriteLock(lock) ? 1 : 0;
    }

    void unlocked(Lock lock) {
        own().writeLocks -= isWriteLock(lock) ? 1 : 0;
        other().isBlocked = false;
        mayStall();
    }

    void enter(Object monitor, boolean isOfLog) {
        mayStall();
        while (other().monitors.stream().anyMatch(held -> held == monitor)) {
            waitForOther();
        }
        Side own = own();
        own.isBlocked = false;
        if (isOfLog) {
            own.monitorsBeforeLog = Math.min(own.monitorsBeforeLog, own.monitors.size());
        }
        own.monitors.add(monitor);
    }

    void exit(Object monitor) {
        List<Object> held = own().monitors;
        if (!held.isEmpty() && held.get(held.size() - 1) == monitor) {
            held.remove(held.size() - 1);
            other().isBlocked = false;
        }
        if (held.size() <= own().monitorsBeforeLog) {
            own().monitorsBeforeLog = Integer.MAX_VALUE;
        }
    }

    private static boolean isWriteLock(Lock lock) {
        return lock instanceof ReentrantReadWriteLock.WriteLock;
    }

    private void work(Runnable step) {
        second.turn.acquireUninterruptibly();
        try {
            step.run();
        } catch (Throwable e) {
            failure = e;
        }
        if (locksLeft == 0) {
            Report.add("continued");
        }
        second.monitors.clear();
        running = null;
        first.turn.release();
    }

    private void mayStall() {
        // An event queue has a single thread, so nothing could overtake one of its events.
        boolean canBeOvertaken = Machine.current == machine && !Threads.isEventQueue(Loop.current);
        if (locksLeft == 0 || own() == first || second.isAmidChange() || !canBeOvertaken) {
            return;
        }
        if (locksLeft > 1) {
            locksLeft--;
        } else if (!holdsHiddenMonitor()) {
            locksLeft = 0;
            Report.add("stalled").word(place());
            pass();
        }
    }

    /** A synchronized method, or a monitor of the JDK, would block the first thread without its asking. */
    @SuppressWarnings("deprecation")
    private boolean holdsHiddenMonitor() {
        boolean hasSynchronizedMethods = second.monitors.stream()
                .flatMap(monitor -> Arrays.stream(monitor.getClass().getDeclaredMethods()))
                .anyMatch(method -> Modifier.isSynchronized(method.getModifiers()));
        ThreadInfo info =
                ManagementFactory.getThreadMXBean().getThreadInfo(new long[] {thread.getId()}, true, false)[0];
        return hasSynchronizedMethods || info.getLockedMonitors().length > second.monitors.size();
    }

    /** Returns the method of Kafka in which the thread is. */
    private static String place() {
        StackWalker.StackFrame frame = StackWalker.getInstance()
                .walk(frames -> frames.filter(Race::isOfKafka).findFirst())
                .orElseThrow();
        String type = frame.getClassName();
        return type.substring(type.lastIndexOf('.') + 1) + "."
                + frame.getMethodName().replaceFirst(".*\\$\\$", "");
    }

    private static boolean isOfKafka(StackWalker.StackFrame frame) {
        boolean isClosure = frame.getMethodName().matches(".*(anonfun|lambda).*");
        return frame.getClassName().contains("kafka.") && !frame.getClassName().contains("Utils") && !isClosure;
    }

    private void waitForOther() {
        if (own().isBlocked && other().isBlocked) {
            // Neither thread can be unwound without running more of Kafka's code.
            System.err.println("two threads of a broker wait for each other, the last one in " + place());
            Runtime.getRuntime().halt(1);
        }
        own().isBlocked = true;
        pass();
    }

    /** Lets the other thread run until it ends its step, stalls, or needs a lock of this one. */
    private void pass() {
        Side own = own();
        Machine ownMachine = Machine.current;
        Loop ownLoop = Loop.current;
        Machine.current = null;
        Loop.current = null;
        other().turn.release();
        own.turn.acquireUninterruptibly();
        Machine.current = ownMachine;
        Loop.current = ownLoop;
        if (failure != null) {
            throw Unchecked.rethrow(failure);
        }
    }

    private Side own() {
        return Thread.currentThread() == thread ? second : first;
    }

    private Side other() {
        return Thread.currentThread() == thread ? first : second;
    }
}
