package harness.release;

import java.lang.reflect.Field;
import java.nio.MappedByteBuffer;

/** The two operations that only {@code sun.misc.Unsafe} offers. */
public final class Memory {
    private static final Object UNSAFE = Unchecked.get(() -> {
        Field instance = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        return instance.get(null);
    });

    private Memory() {}

    /** Unmaps a file, as the end of a process does. The buffer must not be used afterwards. */
    public static void unmap(MappedByteBuffer buffer) {
        Members.call(UNSAFE, "invokeCleaner", buffer);
    }

    static Object allocate(Class<?> type) {
        return Members.call(UNSAFE, "allocateInstance", type);
    }
}
