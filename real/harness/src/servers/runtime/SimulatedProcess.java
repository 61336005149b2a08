package servers.runtime;

import harness.Frames;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import jdk.internal.misc.Unsafe;

/** The threads, files and sockets of one process. After a kill it runs nothing, not even a {@code finally}. */
public final class SimulatedProcess {
    public static final int SIGKILL_STATUS = 137;

    private static final int SIGTERM_STATUS = 143;

    /** The name by which links are cut: {@code 1}, {@code zk1}, or that of a client. */
    public final String host;

    public final Scheduler scheduler;
    public final CompletableFuture<Integer> status = new CompletableFuture<>();
    /** What the operating system closes at its end. */
    public final List<Closeable> resources = new ArrayList<>();

    public InputStream in = InputStream.nullInputStream();
    public OutputStream out = OutputStream.nullOutputStream();
    public OutputStream err = OutputStream.nullOutputStream();

    /** It is null unless this is a user's program. */
    public Sandbox sandbox;
    /** The exit code of a user's program when only daemon threads are left. */
    public int statusAtEnd;

    final SplittableRandom random;
    final Monitors monitors = new Monitors();
    /** By the ids of their threads, which differ between runs. So nothing may depend on their order. */
    final Map<Long, Fiber> fibers = new HashMap<>();

    final List<Thread> shutdownHooks = new ArrayList<>();

    private final List<Fiber> pausedFibers = new ArrayList<>();
    private boolean isPaused;
    private boolean isExiting;

    /** The code of a thread. */
    public interface Task {
        void run() throws Exception;
    }

    public SimulatedProcess(Scheduler scheduler, String host) {
        this.scheduler = scheduler;
        this.host = host;
        random = scheduler.stream("process " + host);
        scheduler.processes.add(this);
    }

    public static SimulatedProcess current() {
        return Fiber.current().process;
    }

    /** Runs the main method of a class, and exits when it returns. */
    public void launch(Class<?> program, List<String> arguments) {
        spawn("main", () -> {
            try {
                program.getMethod("main", String[].class).invoke(null, (Object) arguments.toArray(String[]::new));
            } catch (InvocationTargetException e) {
                check(e.getCause());
                System.err.print("Exception in thread \"main\" ");
                e.getCause().printStackTrace();
                exit(1);
            }
            exit(0);
        });
    }

    /** Starts a user's program, which ends with its last thread that is no daemon. */
    public void launch(Sandbox own, Thread main) {
        sandbox = own;
        start(main);
    }

    /** Starts a thread with code of ours. An exception ends the run. */
    public void spawn(String name, Task task) {
        Runnable code = () -> {
            try {
                task.run();
            } catch (Exception e) {
                scheduler.fail(name + " has failed: " + describe(e));
            }
        };
        Thread thread = new Thread(code, name);
        if (sandbox != null) {
            thread.setDaemon(true);
        }
        start(thread);
    }

    /** Delivers a signal by its name, such as {@code TERM}. */
    public void signal(String name) {
        switch (name) {
            case "KILL" -> kill();
            case "TERM" -> spawn("SIGTERM handler", () -> exit(SIGTERM_STATUS));
            case "STOP" -> isPaused = true;
            case "CONT" -> {
                isPaused = false;
                pausedFibers.forEach(scheduler::schedule);
                pausedFibers.clear();
            }
            default -> throw new IllegalArgumentException("there is no signal " + name);
        }
    }

    /** Whether it has neither ended nor been paused. */
    public boolean isAwake() {
        return !isPaused && !status.isDone();
    }

    /** Whether its shutdown has begun. */
    public boolean isExiting() {
        return isExiting;
    }

    public void kill() {
        halt(SIGKILL_STATUS);
    }

    /** Ends the run if a thread has met a limit of this JVM, which is no failure of Kafka. */
    void check(Throwable thrown) {
        if (thrown instanceof OutOfMemoryError || thrown instanceof LinkageError && sandbox == null) {
            scheduler.fail(describe(thrown));
        }
    }

    /** Ends the run, because this process does what the runtime cannot follow. */
    void fail(String action) {
        if (sandbox != null) {
            throw sandbox.refuse(action);
        }
        scheduler.fail("the process " + host + " " + action);
    }

    /** Handles the exception of a real thread that has no handler of its own. */
    public static void onUncaught(Thread thread, Throwable thrown) {
        Sandbox sandbox = Simulation.isActive() ? current().sandbox : null;
        if (sandbox != null && sandbox.uncaughtHandler != null) {
            sandbox.uncaughtHandler.uncaughtException(thread, thrown);
        } else {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            thrown.printStackTrace();
        }
    }

    Thread.UncaughtExceptionHandler handlerOf(Thread thread) {
        Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
        boolean hasDefault = sandbox != null && sandbox.uncaughtHandler != null;
        return hasDefault && handler instanceof ThreadGroup ? sandbox.uncaughtHandler : handler;
    }

    void afterThread() {
        if (sandbox != null && fibers.values().stream().allMatch(Fiber::isDaemon)) {
            beginExit(statusAtEnd);
        }
    }

    private static String describe(Throwable thrown) {
        if (thrown.getCause() != null) {
            return describe(thrown.getCause());
        }
        return thrown
                + Frames.of(thrown).stream()
                        .findFirst()
                        .map(frame -> " at " + frame)
                        .orElse("");
    }

    void start(Thread thread) {
        Fiber fiber = new Fiber(this, thread);
        if (fibers.putIfAbsent(thread.threadId(), fiber) != null) {
            throw new IllegalThreadStateException();
        }
        if (thread.getClass().getName().equals("java.util.TimerThread")) {
            // The JDK's cleaner holds the tasks of a Timer that nobody has cancelled, and with them the whole run.
            resources.add(() -> Arrays.fill((Object[]) queueOf(queueOf(thread)), null));
        }
        scheduler.schedule(fiber);
    }

    private static Object queueOf(Object owner) {
        Unsafe unsafe = Unsafe.getUnsafe();
        return unsafe.getReference(owner, unsafe.objectFieldOffset(owner.getClass(), "queue"));
    }

    /** Returns whether a thread may run now. One of a paused process is scheduled again later. */
    boolean admits(Fiber fiber) {
        if (isPaused) {
            pausedFibers.add(fiber);
        }
        return isAwake();
    }

    void exit(int code) {
        beginExit(code);
        Fiber.current().leave();
    }

    private void beginExit(int code) {
        if (!isExiting) {
            isExiting = true;
            spawn("exit", () -> {
                List<Thread> hooks = List.copyOf(shutdownHooks);
                hooks.forEach(this::start);
                for (Thread hook : hooks) {
                    hook.join();
                }
                if (sandbox != null) {
                    sandbox.deletedOnExit.reversed().forEach(path -> new File(path).delete());
                }
                halt(code);
            });
        }
    }

    void halt(int code) {
        scheduler.processes.remove(this);
        status.complete(code);
        while (!resources.isEmpty()) {
            try {
                resources.removeLast().close();
            } catch (IOException e) {
                scheduler.fail("a file of " + host + " cannot be closed: " + e);
            }
        }
        fibers.clear();
        shutdownHooks.clear();
        if (Simulation.isActive() && current() == this) {
            Fiber.current().leave();
        }
    }
}
