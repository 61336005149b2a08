package servers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import servers.runtime.Scheduler;
import servers.runtime.SimulatedProcess;
import servers.state.Alarms;

/** Runs Kafka's tools, the clients of commands and those of a scenario, each in a simulated process. */
public final class Clients {
    private static final int RESTARTS_MAX = 6;
    /** One in so many clients that end stays down. The others restart within one of two times. */
    private static final int STAYS_DOWN_ODDS = 5;

    private static final List<Integer> RESTART_DELAYS_MS = List.of(1_500, 15_000);

    private final Scheduler scheduler;
    private final Alarms alarms;
    private final Consumer<String> notes;
    private final History history = new History();
    private final Map<String, Application> applications = new TreeMap<>();
    /** The agent of real clusters. Its class is in no package, so it cannot be imported. */
    private final Class<?> agent = Class.forName("Agent");

    private SimulatedProcess agentProcess;
    private boolean isChecking;

    public Clients(Scheduler scheduler, Alarms alarms, Consumer<String> notes) throws ReflectiveOperationException {
        this.alarms = alarms;
        this.scheduler = scheduler;
        this.notes = notes;
    }

    public void noteUncleanElection(String topicId) {
        if (history.uncleanTopicIds.isEmpty()) {
            notes.accept("the controller elects a leader that is not known to be in sync");
        }
        history.uncleanTopicIds.add(topicId);
    }

    public Stalls stalls() {
        return history.stalls;
    }

    /** Lets the producers of the scenario send no new record until this time. */
    public void pauseWrites(long endNs) {
        applications.values().forEach(each -> each.pausedUntilNs = Math.max(each.pausedUntilNs, endNs));
    }

    /** Passes the response to a request on. At the limit it kills the client, and passes null. */
    public void call(JsonNode request, long limitNs, Consumer<Object> done) throws ReflectiveOperationException {
        CompletableFuture<Object> response = new CompletableFuture<>();
        response.thenAccept(done);
        SimulatedProcess process = switch (request.get("op").asText()) {
            case "tool" -> tool(request, response);
            case "application" -> {
                Timing.shortenTimeouts(request).ifPresent(notes);
                response.complete(Map.of());
                yield start(request, RESTARTS_MAX);
            }
            case "change" -> {
                Application target = applications.get(request.get("name").asText());
                target.change(request.get("change").asText());
                response.complete(Map.of());
                yield target.process;
            }
            case "check" -> {
                isChecking = true;
                SimulatedProcess checker = new SimulatedProcess(scheduler, "checker");
                checker.spawn(
                        "the check of the records",
                        () -> response.complete(new FinalCheck(request, history, applications.values()).run(alarms)));
                yield checker;
            }
            default -> askAgent(request, response);
        };
        scheduler.at(scheduler.deadlineNs(limitNs), () -> {
            if (response.complete(null)) {
                process.kill();
            }
        });
    }

    static List<String> texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(item -> texts.add(item.textValue()));
        return texts;
    }

    private SimulatedProcess start(JsonNode request, int restartsLeft) {
        String name = request.get("name").asText();
        Application application = new Application(new SimulatedProcess(scheduler, "client " + name), request, history);
        applications.put(name, application);
        application.start();
        application.process.status.thenRun(() -> {
            history.stalls.abandon(name, scheduler.nowNs());
            if (application.failure != null) {
                alarms.onEndOfClient("client " + name, describe(application.failure));
            }
            if (application.mayRestart() && restartsLeft > 0) {
                restartLater(request, restartsLeft);
            }
        });
        return application.process;
    }

    /** A producer in an error state only wraps the exception that has caused it. */
    private static String describe(Throwable failure) {
        String cause = failure.getCause() == null ? "" : ", caused by " + describe(failure.getCause());
        return failure.getClass().getSimpleName() + ": " + failure.getMessage() + cause;
    }

    /** Does what a service manager does. The new process meets what the old one has left at its coordinator. */
    private void restartLater(JsonNode request, int restartsLeft) {
        String name = request.get("name").asText();
        SplittableRandom random = scheduler.stream("restart of " + name);
        if (random.nextInt(STAYS_DOWN_ODDS) == 0) {
            return;
        }
        long delayMs = random.nextInt(RESTART_DELAYS_MS.get(random.nextInt(RESTART_DELAYS_MS.size())));
        scheduler.at(scheduler.deadlineNs(delayMs * Scheduler.MS), () -> {
            if (!isChecking && applications.get(name).mayRestart()) {
                notes.accept("client " + name + " starts again");
                start(request, restartsLeft - 1);
            }
        });
    }

    private SimulatedProcess askAgent(JsonNode request, CompletableFuture<Object> response)
            throws ReflectiveOperationException {
        if (agentProcess == null || agentProcess.status.isDone()) {
            agent.getMethod("forgetClients").invoke(null);
            agentProcess = new SimulatedProcess(scheduler, "client");
        }
        agentProcess.spawn("a client", () -> {
            Map<?, ?> result =
                    (Map<?, ?>) agent.getMethod("respond", JsonNode.class).invoke(null, request);
            history.addCommand(request, result);
            response.complete(result);
        });
        return agentProcess;
    }

    private SimulatedProcess tool(JsonNode request, CompletableFuture<Object> response) throws ClassNotFoundException {
        ClassLoader loader = getClass().getClassLoader();
        List<String> names = texts(request.get("classes"));
        // Tools have moved between packages over the releases.
        String main = names.stream()
                .filter(name -> loader.getResource(name.replace('.', '/') + ".class") != null)
                .findFirst()
                .orElse(names.getFirst());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        SimulatedProcess tool = new SimulatedProcess(scheduler, "tool");
        tool.in = new ByteArrayInputStream(request.get("stdin").asText().getBytes(StandardCharsets.UTF_8));
        tool.out = out;
        tool.err = err;
        tool.status.thenAccept(status -> {
            history.addTool(main, texts(request.get("args")), status);
            response.complete(Map.of(
                    "status",
                    status,
                    "stdout",
                    out.toString(StandardCharsets.UTF_8),
                    "stderr",
                    err.toString(StandardCharsets.UTF_8)));
        });
        tool.launch(Class.forName(main, false, loader), texts(request.get("args")));
        return tool;
    }
}
