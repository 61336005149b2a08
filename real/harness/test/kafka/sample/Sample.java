package kafka.sample;

import java.util.List;
import java.util.Set;

/** Stands for a class of Kafka in the tests of the rewriter. */
public final class Sample {
    private Sample() {}

    public static long sum(int first, long second) {
        return first + second;
    }

    public static int sign(int number) {
        if (number < 0) {
            return -1;
        }
        return 1;
    }

    public static String greeting() {
        return "from Kafka";
    }

    public static long now() {
        return System.currentTimeMillis();
    }

    public static List<Integer> members() {
        return List.copyOf(Set.of(5, 3, 1, 4, 2, 6));
    }

    public static Thread.State startThread() {
        Thread thread = new Thread(() -> {});
        thread.start();
        return thread.getState();
    }
}
