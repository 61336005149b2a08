package kafka.sample;

import harness.runtime.Locks;
import java.util.concurrent.locks.Lock;

/** A critical section as the rewriter leaves it. A race names its place after a class in one of Kafka's packages. */
public final class Section {
    private Section() {}

    public static void under(Lock lock, Runnable code) {
        Locks.lock(lock);
        try {
            code.run();
        } finally {
            Locks.unlock(lock);
        }
    }
}
