package harness.runtime;

import harness.release.Unchecked;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.Condition;

/** One life of a process of Kafka: its clock, its random numbers, and the threads that it has started. */
public abstract class Machine {
    /** The time at which each process starts. */
    public static final long START_MS = 1_000_000_000_000L;

    static Machine current;

    final SplittableRandom random;
    private final List<Loop> loops = new ArrayList<>();
    private long nowMs = START_MS;
    private boolean isAlive = true;

    protected Machine(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Returns the process whose code runs now, or null. */
    public static Machine current() {
        return current;
    }

    public final boolean isAlive() {
        return isAlive;
    }

    /** Returns the time of this process. It stands still, except when one of its timers fires. */
    public final long nowMs() {
        return nowMs;
    }

    public final void advanceTo(long timeMs) {
        nowMs = Math.max(nowMs, timeMs);
    }

    /** Runs code in this process, and then its threads until all of them wait. */
    public final void run(Unchecked.Code code) {
        Machine outer = current;
        Loop outerLoop = Loop.current;
        current = this;
        Loop.current = null;
        try {
            code.run();
            runLoops();
        } catch (Halt halt) {
            halted(halt.getMessage());
        } catch (Throwable e) {
            throw Unchecked.rethrow(e);
        } finally {
            current = outer;
            Loop.current = outerLoop;
        }
    }

    public final List<Loop> loops() {
        return loops;
    }

    /** Returns the disk of a broker, or null. */
    public abstract Disk disk();

    /** Takes over a thread that Kafka has started. */
    protected abstract void adopt(Thread thread);

    /** Schedules the end of a thread's wait, and returns the code that cancels this. */
    protected abstract Runnable wakeAt(long timeMs, Loop loop);

    /** Ends the process, because Kafka has called {@code Exit.halt}. */
    protected abstract void halted(String reason);

    protected final void die() {
        isAlive = false;
    }

    final void signal(Condition condition) {
        for (Loop loop : loops) {
            loop.signal(condition);
        }
    }

    private void runLoops() {
        // A thread can wake an earlier one, and start or end others.
        int index = 0;
        while (isAlive && index < loops.size()) {
            index = loops.get(index).runIfAwake() ? 0 : index + 1;
        }
    }
}
