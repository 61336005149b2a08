package harness.release;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Calls Kafka's constructors and factories, whose long parameter lists change with each release.
 *
 * <p>A parameter gets the value with its name, or else the first value of its type, or else a {@linkplain Blanks
 * blank}.
 */
public final class Wiring {
    private record Key(Class<?> type, String method) {}

    private record Callee(Executable executable, Parameter[] parameters) {}

    private static final Map<Key, Callee> CALLEES = new HashMap<>();

    private final List<Object> parts = new ArrayList<>();
    private final Map<String, Object> named = new HashMap<>();

    private Wiring() {}

    /** Returns a wiring with these values, which are told apart by their types. */
    public static Wiring of(Object... parts) {
        Wiring wiring = new Wiring();
        wiring.parts.addAll(Arrays.asList(parts));
        return wiring;
    }

    public Wiring and(Object part) {
        parts.add(part);
        return this;
    }

    /** Adds the value of a parameter with this name. Only Scala's classes keep the names of parameters. */
    public Wiring with(String parameter, Object value) {
        named.put(parameter, value);
        return this;
    }

    /** Calls the public constructor with the most parameters. */
    public <T> T make(Class<T> type) {
        Callee callee =
                CALLEES.computeIfAbsent(new Key(type, "new"), key -> widest(key, List.of(type.getConstructors())));
        return type.cast(Unchecked.get(() -> ((Constructor<?>) callee.executable()).newInstance(arguments(callee))));
    }

    /** Like {@link #make(Class)}, for a class whose package differs between releases. */
    @SuppressWarnings("unchecked")
    public <T> T make(String simpleNames) {
        return (T) make(Members.type(simpleNames));
    }

    /** Calls the method of this name with the most parameters. The target of a static method is its class. */
    @SuppressWarnings("unchecked")
    public <T> T call(Object target, String name) {
        Class<?> type = target instanceof Class<?> owner ? owner : target.getClass();
        Callee callee = CALLEES.computeIfAbsent(new Key(type, name), key -> widest(key, Members.methods(type, name)));
        return (T) Unchecked.get(() -> ((Method) callee.executable()).invoke(target, arguments(callee)));
    }

    private static Callee widest(Key key, List<? extends Executable> candidates) {
        Comparator<Executable> byWidth = Comparator.comparing(Executable::getParameterCount);
        Executable widest = candidates.stream()
                .max(byWidth.thenComparing(Executable::toString))
                .orElseThrow(() -> new Misfit("method " + key.type().getName() + "." + key.method()));
        return new Callee(widest, widest.getParameters());
    }

    private Object[] arguments(Callee callee) {
        Object[] arguments = new Object[callee.parameters().length];
        Arrays.setAll(arguments, index -> argument(callee.parameters()[index]));
        return arguments;
    }

    private Object argument(Parameter parameter) {
        Object byName = named.get(parameter.getName());
        if (byName != null) {
            return byName;
        }
        Class<?> type = parameter.getType() == int.class ? Integer.class : parameter.getType();
        for (Object part : parts) {
            if (type.isInstance(part)) {
                return part;
            }
        }
        return Blanks.of(parameter.getType());
    }
}
