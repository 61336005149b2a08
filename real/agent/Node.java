import java.util.Arrays;

/** Runs a server, and halts it when the process that started it has ended. */
public final class Node {
    public static void main(String[] args) throws Exception {
        Thread watchdog = new Thread(() -> {
            try {
                while (System.in.read() >= 0) {}
            } catch (java.io.IOException closed) {
                // A broken pipe also means that the parent is gone.
            }
            Runtime.getRuntime().halt(0);
        }, "watchdog");
        watchdog.setDaemon(true);
        watchdog.start();
        Object rest = Arrays.copyOfRange(args, 1, args.length);
        Class.forName(args[0]).getMethod("main", String[].class).invoke(null, rest);
    }
}
