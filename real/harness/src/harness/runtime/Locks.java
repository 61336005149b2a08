package harness.runtime;

import harness.boot.Hook;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Receives each operation of Kafka's classes on a lock or a monitor, and shows it to the {@link Race} if there is one.
 */
public final class Locks {
    private static final String PACKAGE = "java/util/concurrent/locks/";

    private Locks() {}

    /** Runs before a {@code synchronized} block. */
    public static void enter(Object monitor) {
        if (Race.running != null) {
            Race.running.enter(monitor, false);
        }
    }

    /** Runs before a {@code synchronized} block of a log. */
    public static void enterInLog(Object monitor) {
        if (Race.running != null) {
            Race.running.enter(monitor, true);
        }
    }

    /** Runs at the end of a {@code synchronized} block. */
    public static void exit(Object monitor) {
        if (Race.running != null) {
            Race.running.exit(monitor);
        }
    }

    @Hook.Redirects(PACKAGE + "Lock")
    public static void lock(Lock lock) {
        if (Race.running == null) {
            lock.lock();
        } else {
            Race.running.lock(lock);
        }
    }

    @Hook.Redirects(PACKAGE + "Lock")
    public static void unlock(Lock lock) {
        lock.unlock();
        if (Race.running != null) {
            Race.running.unlocked(lock);
        }
    }

    @Hook.Redirects(PACKAGE + "ReentrantLock")
    public static void lock(ReentrantLock lock) {
        lock((Lock) lock);
    }

    @Hook.Redirects(PACKAGE + "ReentrantLock")
    public static void lockInterruptibly(ReentrantLock lock) {
        lock((Lock) lock);
    }

    @Hook.Redirects(PACKAGE + "ReentrantLock")
    public static void unlock(ReentrantLock lock) {
        unlock((Lock) lock);
    }

    @Hook.Redirects(PACKAGE + "ReentrantReadWriteLock$ReadLock")
    public static void lock(ReentrantReadWriteLock.ReadLock lock) {
        lock((Lock) lock);
    }

    @Hook.Redirects(PACKAGE + "ReentrantReadWriteLock$ReadLock")
    public static void unlock(ReentrantReadWriteLock.ReadLock lock) {
        unlock((Lock) lock);
    }

    @Hook.Redirects(PACKAGE + "ReentrantReadWriteLock$WriteLock")
    public static void lock(ReentrantReadWriteLock.WriteLock lock) {
        lock((Lock) lock);
    }

    @Hook.Redirects(PACKAGE + "ReentrantReadWriteLock$WriteLock")
    public static void unlock(ReentrantReadWriteLock.WriteLock lock) {
        unlock((Lock) lock);
    }
}
