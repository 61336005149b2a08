package harness.boot;

import java.util.ArrayList;
import java.util.List;

/** The hooks of {@code kafka.sample.Sample}. They are optional, because the tests with Kafka's jars see them, too. */
public final class SampleHooks {
    static final List<Object> SEEN = new ArrayList<>();

    private SampleHooks() {}

    @Hook.Before("Sample.sum?")
    public static void note(Object self, Object[] arguments) {
        SEEN.addAll(List.of(arguments));
    }

    @Hook.After("RenamedSample|Sample.sign?")
    public static Object multiply(Object result, Object self, Object[] arguments) {
        return (Integer) result * 10;
    }

    @Hook.Replaces("Sample.greeting?")
    public static Object greet(Object self, Object[] arguments) {
        return "from the hook";
    }
}
