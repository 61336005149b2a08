package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import harness.runtime.Outage;
import java.io.File;

/**
 * A recovery takes an I/O error for a corrupt segment, and empties it.
 *
 * <p>In Kafka, {@code LogLoader.recoverLog} would catch only {@code InvalidOffsetException}. Here the handler throws
 * the error again before it truncates.
 */
public final class FullDisk {
    /** The segment whose recovery each thread has begun, and has not ended. */
    private static final Notes<Object> RECOVERING = new Notes<>();

    private FullDisk() {}

    @Hook.Before("LogLoader.recoverSegment")
    public static void noteBeginning(Object loader, Object[] arguments) {
        RECOVERING.put(Thread.currentThread(), arguments[0]);
    }

    @Hook.After("LogLoader.recoverSegment")
    public static Object noteEnd(Object result, Object loader, Object[] arguments) {
        RECOVERING.take(Thread.currentThread());
        return result;
    }

    @Hook.Before("LogSegment.truncateTo")
    public static void keepSegment(Object segment, Object[] arguments) throws Outage.Refusal {
        if (RECOVERING.take(Thread.currentThread()) != segment) {
            return;
        }
        try {
            Outage.FULL.refuse(
                    Members.<File>call(Members.call(segment, "log"), "file").getPath());
        } catch (Outage.Refusal error) {
            if (Fixes.applies("full-disk")) {
                throw error;
            }
        }
    }
}
