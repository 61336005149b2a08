package harness.runtime;

import harness.boot.Hook;

/** Unwinds a thread that ends its own process. */
public final class Halt extends Error {
    private static final long serialVersionUID = 1;

    public Halt(String reason) {
        super(reason, null, false, false);
    }

    @Hook.Replaces({"Exit.halt", "Exit.exit"})
    public static Object halt(Object self, Object[] arguments) {
        throw new Halt("exit code " + arguments[0]);
    }
}
