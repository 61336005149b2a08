package harness.release;

import java.lang.reflect.InvocationTargetException;

/** Lets checked exceptions pass unchanged, because Kafka's Scala classes throw them without declaring any. */
public final class Unchecked {
    /** Code without a result that may throw anything. */
    public interface Code {
        void run() throws Throwable;
    }

    /** Code with a result that may throw anything. */
    public interface Value<T> {
        T get() throws Throwable;
    }

    private Unchecked() {}

    public static void run(Code code) {
        try {
            code.run();
        } catch (Throwable e) {
            throw rethrow(e);
        }
    }

    public static <T> T get(Value<T> value) {
        try {
            return value.get();
        } catch (Throwable e) {
            throw rethrow(e);
        }
    }

    /** Throws an exception, or the one that reflection has wrapped in it. */
    @SuppressWarnings("unchecked")
    public static <E extends Throwable> RuntimeException rethrow(Throwable thrown) throws E {
        throw (E) (thrown instanceof InvocationTargetException ? thrown.getCause() : thrown);
    }
}
