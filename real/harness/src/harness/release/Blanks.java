package harness.release;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Values for the parts of a broker that have nothing to do with replication, such as its coordinators. */
public final class Blanks {
    private static final Map<Class<?>, Object> BY_TYPE = new HashMap<>(Map.of(
            boolean.class,
            false,
            int.class,
            0,
            long.class,
            0L,
            String.class,
            "",
            Optional.class,
            Optional.empty(),
            List.class,
            List.of(),
            Set.class,
            Set.of(),
            scala.Option.class,
            scala.Option.empty(),
            scala.collection.Seq.class,
            scala.collection.immutable.Nil$.MODULE$));

    private Blanks() {}

    /** Returns an empty value, an interface whose methods do nothing, or an object whose constructor has not run. */
    static Object of(Class<?> type) {
        return BY_TYPE.computeIfAbsent(type, Blanks::make);
    }

    /** Returns an implementation of an interface whose methods differ between releases. */
    public static <T> T implement(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(Blanks.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object make(Class<?> type) {
        if (type.isInterface()) {
            // The only question to such a part is whether a request or a setting is allowed.
            return implement(
                    type, (self, method, arguments) -> method.getReturnType() == boolean.class ? Boolean.TRUE : null);
        }
        return Modifier.isAbstract(type.getModifiers()) ? null : Memory.allocate(type);
    }
}
