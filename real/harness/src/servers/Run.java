package servers;

import com.fasterxml.jackson.databind.JsonNode;
import harness.release.Unchecked;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import servers.clients.Clients;
import servers.net.Endpoint;
import servers.net.Network;
import servers.runtime.KafkaLog;
import servers.runtime.Probes;
import servers.runtime.Scheduler;
import servers.runtime.SimulatedProcess;
import servers.state.Alarms;
import servers.state.KafkaState;
import servers.state.Outages;
import servers.storms.Storms;

/** The processes and the network of one seed. Time passes only during the order {@code advance}. */
final class Run implements KafkaLog.Observer {
    private final Scheduler scheduler;
    private final Traffic traffic;
    private final LateRequests lateRequests;
    private final Network network;
    private final Requests requests;
    private final Clients clients;
    private final Map<String, SimulatedProcess> servers = new HashMap<>();
    /** The simulator reacts to each of these, so the first one ends an {@code advance}. */
    private final List<Object> events = new ArrayList<>();

    private final List<Object> log = new ArrayList<>();
    /** What has happened without an order, for the reader of the run. */
    private final List<Object> notes = new ArrayList<>();

    /** The order with which each server was started. */
    private final Map<String, JsonNode> starts = new TreeMap<>();

    private final KafkaState state = new KafkaState();
    private final Alarms alarms = new Alarms(this::note);
    private final long seed;
    /** It is null unless a user's program runs. */
    private final ProgramTest.Driver program;

    private FaultBudget budget;
    private Storms storms;
    /** It is null unless a script runs. */
    private Outages outages;

    Run(Path root, JsonNode order, ProgramTest test) throws ReflectiveOperationException {
        seed = order.get("seed").asLong();
        scheduler = new Scheduler(seed);
        Probes.listen(this::onCall);
        lateRequests = new LateRequests(scheduler, this::note);
        traffic = new Traffic(root.toString(), events::add, lateRequests);
        network = new Network(scheduler, traffic);
        requests = new Requests(scheduler, network);
        clients = new Clients(scheduler, alarms, this::note);
        KafkaLog.listen(order.get("level").textValue(), line -> log.add(List.of(scheduler.nowNs(), line)), this);
        program = test == null ? null : test.prepare(scheduler, network, state, traffic::digest);
    }

    @Override
    public void onException(Throwable thrown, boolean isError) {
        alarms.onLogged(thrown, isError);
    }

    @Override
    public void onUncleanElection(String topicId) {
        if (storms == null) {
            clients.noteUncleanElection(topicId);
        }
    }

    void execute(JsonNode order) throws IOException, ReflectiveOperationException {
        String host = order.path("host").asText();
        String to = order.path("to").asText();
        long id = order.path("id").asLong();
        long ns = order.path("ns").asLong();
        Consumer<Object> done = result -> complete(order, result);
        switch (order.get("op").asText()) {
            case "advance" -> scheduler.run(ns, () -> !events.isEmpty());
            case "start" -> start(host, order).status.thenAccept(done);
            case "signal" -> servers.get(host).signal(order.get("name").asText());
            case "power" -> losePower(host, order);
            case "delay" -> network.delay(host, to, ns);
            case "slow messages" ->
                traffic.slowMessages.set(host, order.get("of").asText(), ns);
            case "end slow messages" -> traffic.slowMessages.clear();
            case "pause writes" -> clients.pauseWrites(scheduler.deadlineNs(ns));
            case "stall" -> network.stall(host, to, true);
            case "deliver" -> network.stall(host, to, false);
            case "reset" -> network.reset(host, to);
            case "late" -> lateRequests.cause(order.get("count").asInt(), done);
            case "request" -> requests.send(order.get("port").asInt(), Traffic.bytes(order), ns, done);
            case "client" -> clients.call(order.get("request"), ns, done);
            case "relay" -> order.get("ports").forEach(port -> traffic.relay(port.asInt()));
            case "forward" ->
                network.connection(id)
                        .map(client -> order.get("is_request").asBoolean() ? client : client.peer())
                        .ifPresent(sender -> sender.forward(Traffic.bytes(order)));
            case "close" -> network.connection(id).ifPresent(Endpoint::reset);
            case "budget" -> {
                budget = new FaultBudget(scheduler, traffic, this::isAlive, order);
                done.accept(null);
            }
            case "draw" -> done.accept(budget.next());
            case "watch" -> budget.onRequest(() -> done.accept(null));
            case "narrate" -> state.narrate(text -> note("Kafka: " + text));
            case "prepare durations" -> outages = new Outages(scheduler, network, state);
            case "begin durations" -> outages.begin();
            case "durations" ->
                done.accept(Durations.of(outages, clients.stalls().all()));
            case "controller" -> done.accept(outages.controller());
            case "settings" ->
                done.accept(ServerSettings.of(order.get("scenario"), settingsOfServers(), storms != null));
            case "format" -> done.accept(storms == null ? List.of() : storms.formatFlags());
            case "compare" -> done.accept(Divergence.find(order.get("partitions")));
            case "prepare storms" -> storms = new Storms(scheduler, network, state, alarms, this::note, order, seed);
            case "storms" -> {
                starts.forEach((name, start) ->
                        storms.addServer(servers.get(name), () -> start(name, start), settingsOf(start)));
                traffic.storms = storms;
                storms.start(order.get("servers").asText(), done);
            }
            case "program" -> {
                starts.forEach((name, start) -> program.addServer(servers.get(name), () -> start(name, start)));
                traffic.program = program;
                program.start(order.get("servers").asText(), done);
            }
            default -> throw new IllegalStateException("there is no order " + order.get("op"));
        }
    }

    void complete(JsonNode order, Object result) {
        events.add(Map.of("Done", Arrays.asList(order.path("id").asLong(), result)));
    }

    Map<String, Object> takeResponse() {
        Map<String, Object> response = Map.of(
                "ns",
                scheduler.nowNs(),
                "digest",
                traffic.digest(),
                "events",
                List.copyOf(events),
                "log",
                List.copyOf(log),
                "notes",
                List.copyOf(notes));
        events.clear();
        log.clear();
        notes.clear();
        return response;
    }

    void close() {
        scheduler.close();
    }

    private void losePower(String host, JsonNode order) throws IOException {
        if (order.get("is_silent").asBoolean()) {
            network.powerOff(host);
        } else {
            network.dropAllOf(host);
        }
        scheduler.disk().losePower(Path.of(order.get("folder").asText()));
    }

    private void onCall(String method, Object receiver, Object[] arguments) {
        if (outages != null) {
            outages.onCall(method, receiver, arguments);
        }
        if (!Probes.OF_CONTROLLERS.contains(method) && !alarms.onCall(method, receiver, arguments)) {
            state.onCall(method, receiver, arguments);
        }
    }

    private Map<String, String> settingsOfServers() {
        if (program != null) {
            return program.settingsOfServers();
        }
        return storms == null ? Map.of() : storms.settingsOfServers();
    }

    private void note(String text) {
        notes.add(List.of(scheduler.nowNs(), text));
    }

    private boolean isAlive(String host) {
        return servers.containsKey(host) && !servers.get(host).status.isDone();
    }

    private static Properties settingsOf(JsonNode start) {
        Properties settings = new Properties();
        Unchecked.run(() -> settings.load(
                new StringReader(Files.readString(Path.of(start.get("file").asText())))));
        return settings;
    }

    private SimulatedProcess start(String host, JsonNode order) throws IOException, ClassNotFoundException {
        network.powerOn(host);
        SimulatedProcess server = new SimulatedProcess(scheduler, host);
        server.out = new FileOutputStream(order.get("log").asText(), true);
        server.err = server.out;
        server.resources.add(server.out);
        Class<?> main =
                Class.forName(order.get("main").asText(), false, getClass().getClassLoader());
        server.launch(main, List.of(order.get("file").asText()));
        servers.put(host, server);
        starts.put(host, order);
        if (outages != null) {
            outages.onStart(server, settingsOf(order));
        }
        return server;
    }
}
