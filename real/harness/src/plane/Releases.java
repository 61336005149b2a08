package plane;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Calls the methods whose names or parameters differ between releases of Kafka. */
public final class Releases {
    private static final Map<Class<?>, Map<String, List<Method>>> METHODS = new HashMap<>();
    public static final Object LOG = make(
        type("org.apache.kafka.common.utils.internals.LogContext", "org.apache.kafka.common.utils.LogContext"));

    /** Returns the first of these classes that the release has. */
    public static Class<?> type(String... names) {
        for (String name : names) {
            try {
                return Class.forName(name);
            } catch (ClassNotFoundException absent) {
                // The next name is that of another release.
            }
        }
        throw new LinkageError("this release has no class " + names[0]);
    }

    /** Returns the methods with a name. `target` is an object, or a class for its static methods. */
    public static List<Method> methods(Object target, String name) {
        Class<?> type = target instanceof Class<?> named ? named : target.getClass();
        return METHODS.computeIfAbsent(type, key -> {
            Map<String, List<Method>> all = new HashMap<>();
            for (Method method : key.getDeclaredMethods()) {
                method.setAccessible(true);
                all.computeIfAbsent(method.getName(), unused -> new ArrayList<>()).add(method);
            }
            all.values().forEach(list -> list.sort(Comparator.comparing(Method::getParameterCount)));
            return all;
        }).getOrDefault(name, List.of());
    }

    public static boolean has(Object target, String name) {
        return !methods(target, name).isEmpty();
    }

    /**
     * Calls the first method that the release has among `names`, which `|` separates. Drops the arguments that it does not take, and
     * passes zero or false for further parameters.
     */
    public static <T> T call(Object target, String names, Object... arguments) {
        for (String name : names.split("\\|")) {
            if (has(target, name)) {
                return invoke(methods(target, name).get(0), target, arguments);
            }
        }
        throw new LinkageError("this release has no method " + names + " in " + target);
    }

    /** Calls a setter of a builder, if the release has it. */
    public static void set(Object builder, String name, Object value) {
        if (has(builder, name)) {
            call(builder, name, value);
        }
    }

    /** Calls a setter of a builder with a value for the type of its parameter, if the release has it. */
    public static void setMade(Object builder, String name, Function<Class<?>, Object> make) {
        if (has(builder, name)) {
            call(builder, name, make.apply(methods(builder, name).get(0).getParameterTypes()[0]));
        }
    }

    @SuppressWarnings("unchecked")
    public static <T> T invoke(Method method, Object target, Object... arguments) {
        Object[] fitted = Arrays.copyOf(arguments, method.getParameterCount());
        for (int at = arguments.length; at < fitted.length; at++) {
            fitted[at] = zero(method.getParameterTypes()[at]);
        }
        return (T) unwrapped(() -> method.invoke(target, fitted));
    }

    /** Calls the shortest constructor. Each parameter gets the first of the values that has its type, or else zero. */
    public static Object make(Class<?> type, Object... values) {
        var all = Arrays.stream(type.getDeclaredConstructors());
        Constructor<?> shortest = all.min(Comparator.comparing(Executable::getParameterCount)).orElseThrow();
        shortest.setAccessible(true);
        Object[] arguments = Arrays.stream(shortest.getParameterTypes())
            .map(wanted -> Arrays.stream(values).filter(wanted::isInstance).findFirst().orElse(zero(wanted)))
            .toArray();
        return unwrapped(() -> shortest.newInstance(arguments));
    }

    /** Implements an interface. */
    public static Object proxy(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }

    public static Object zero(Class<?> type) {
        if (type == Optional.class) {
            return Optional.empty();
        }
        return type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    interface Reflective {
        Object run() throws ReflectiveOperationException;
    }

    /** Passes on the exceptions of Kafka's code. A wrong call is an error, so that it never counts as a decision. */
    static Object unwrapped(Reflective call) {
        try {
            return call.run();
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new LinkageError("Kafka has failed", thrown.getCause());
        } catch (ReflectiveOperationException | IllegalArgumentException wrong) {
            throw new LinkageError("a call does not fit this release", wrong);
        }
    }
}
