package harness.runtime;

import harness.boot.Hook;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * What Kafka's classes get in place of the system's clock and random numbers. A mock {@code Time} would not reach all
 * of them.
 */
public final class Chance {
    private static final String RANDOM = "java/util/concurrent/ThreadLocalRandom";

    private Chance() {}

    @Hook.Redirects("java/lang/System")
    public static long currentTimeMillis() {
        return Machine.current == null ? Machine.START_MS : Machine.current.nowMs();
    }

    @Hook.Redirects("java/lang/System")
    public static long nanoTime() {
        return currentTimeMillis() * 1_000_000;
    }

    @Hook.Redirects("java/util/UUID")
    public static UUID randomUUID() {
        return new UUID(random().nextLong(), random().nextLong());
    }

    @Hook.Redirects(RANDOM)
    public static int nextInt(ThreadLocalRandom ignored) {
        return random().nextInt();
    }

    @Hook.Redirects(RANDOM)
    public static int nextInt(ThreadLocalRandom ignored, int end) {
        return random().nextInt(end);
    }

    @Hook.Redirects(RANDOM)
    public static int nextInt(ThreadLocalRandom ignored, int start, int end) {
        return random().nextInt(start, end);
    }

    @Hook.Redirects(RANDOM)
    public static double nextDouble(ThreadLocalRandom ignored, double start, double end) {
        return random().nextDouble(start, end);
    }

    private static SplittableRandom random() {
        return Machine.current.random;
    }
}
