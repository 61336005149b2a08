import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Kafka processes with default timeouts in the current folder, usually behind the relay. They halt when this process
 * ends.
 */
final class Cluster {
    static final String TOPIC = "t";
    private static final long START_MS = System.currentTimeMillis();
    private static final long WAIT_MS = 300_000;

    final Relay relay = new Relay();
    /** A measurement turns this off before the start, because the relay delays each message. */
    boolean isRelayed = true;
    /** Set this before the start for a dynamic quorum, in which only the first controller begins as a voter. */
    boolean hasDynamicQuorum;
    /** With this, all controllers of a dynamic quorum begin as voters, and all are bootstrap servers. */
    boolean hasAllVoters;

    private final Map<Integer, Integer> directPorts = new HashMap<>();
    private final Map<Integer, Integer> relayedPorts = new HashMap<>();
    private final Map<Integer, Process> processes = new HashMap<>();
    /**
     * Below the ports of outgoing connections, which could take the port of a stopped server, and below those of `sim
     * confirm`.
     */
    private int nextPort = 19_000;

    /** Starts the nodes, and creates a topic with one partition on all brokers. The first broker is its leader. */
    void start(List<Integer> controllers, List<Integer> brokers, String brokerSettings) throws Exception {
        launch(controllers, brokers, brokerSettings);
        for (int broker : brokers) {
            await("broker " + broker + " serves clients", () -> serves(broker));
        }
        try (Admin admin = admin(brokers.get(0))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, brokers))))
                    .all()
                    .get();
        }
        for (int broker : brokers) {

            await("broker " + broker + " knows the topic", () -> isr(broker).equals(Set.copyOf(brokers)));
        }
    }

    /** Formats the nodes and starts their processes, without waiting for them. */
    void launch(List<Integer> controllers, List<Integer> brokers, String brokerSettings) throws Exception {
        List<Integer> nodes = new ArrayList<>(controllers);
        nodes.addAll(brokers);
        for (int node : nodes) {
            directPorts.put(node, freePort());
            relayedPorts.put(node, isRelayed ? relay.forward(node, directPorts.get(node)) : directPorts.get(node));
        }
        String voters =
                controllers.stream().map(node -> node + "@" + address(node)).collect(Collectors.joining(","));
        List<Integer> initialVoters = hasAllVoters ? controllers : controllers.subList(0, 1);
        String votersWithDirectories = initialVoters.stream()
                .map(node -> node + "@" + address(node) + ":" + Uuid.randomUuid())
                .collect(Collectors.joining(","));
        String quorum = hasDynamicQuorum
                ? "controller.quorum.bootstrap.servers="
                        + initialVoters.stream().map(this::address).collect(Collectors.joining(","))
                : "controller.quorum.voters=" + voters;
        String clusterId = Uuid.randomUuid().toString();
        for (int node : nodes) {
            boolean isBroker = brokers.contains(node);
            String listener = isBroker ? "PLAINTEXT" : "CONTROLLER";
            Files.writeString(
                    Path.of(node + ".properties"),
                    String.join(
                            "\n",
                            "node.id=" + node,
                            "process.roles=" + (isBroker ? "broker" : "controller"),
                            "listeners=" + listener + "://127.0.0.1:" + directPorts.get(node),
                            "advertised.listeners=" + listener + "://" + address(node),
                            "controller.listener.names=CONTROLLER",
                            quorum,
                            "log.dirs=" + data(node).toAbsolutePath(),
                            "log.cleaner.dedupe.buffer.size=2097152",
                            isBroker ? "broker.rack=rack-" + node + "\n" + brokerSettings : ""));
            List<String> format = new ArrayList<>(List.of("format", "--cluster-id=" + clusterId));
            format.add("--config=" + node + ".properties");
            if (hasDynamicQuorum && hasAllVoters && !isBroker) {
                format.add("--initial-controllers=" + votersWithDirectories);
            } else if (hasDynamicQuorum && !isBroker) {
                format.add(node == controllers.get(0) ? "--standalone" : "--no-initial-controllers");
            }
            StorageTool.execute(format.toArray(String[]::new), new PrintStream(OutputStream.nullOutputStream()));
            start(node);
        }
    }

    void start(int node) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder = new ProcessBuilder(
                java,
                "-Xmx300m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dlevel=INFO",
                "-cp",
                System.getProperty("java.class.path"),
                "Node",
                "kafka.Kafka",
                node + ".properties");
        builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(new File(node + ".log")));
        processes.put(node, builder.start());
    }

    /** Sends SIGKILL, and waits for the end of the process. */
    void kill(int node) throws InterruptedException {
        processes.get(node).destroyForcibly().waitFor();
    }

    /** Sends a signal, such as STOP or CONT. */
    void signal(int node, String name) throws IOException, InterruptedException {
        String command = "kill -" + name + " " + processes.get(node).pid();
        if (new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
            throw new IllegalStateException("`" + command + "` has failed");
        }
    }

    /** Sets `min.insync.replicas` of the topic through this broker. With ELR, that of a broker's file has no effect. */
    void setMinimum(int broker, int minimum) throws Exception {
        ConfigEntry entry = new ConfigEntry("min.insync.replicas", String.valueOf(minimum));
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        try (Admin admin = admin(broker)) {
            admin.incrementalAlterConfigs(Map.of(topic, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    /** Its timeout is long, because the retry of a creation fails if the first request was only slow. */
    Admin admin(int broker) {
        return Admin.create(Map.of("bootstrap.servers", address(broker), "request.timeout.ms", (int) WAIT_MS));
    }

    boolean serves(int broker) {
        return metadata(broker) != null;
    }

    boolean isRunning(int node) {
        return processes.get(node).isAlive();
    }

    String address(int node) {
        return "127.0.0.1:" + relayedPorts.get(node);
    }

    Path data(int node) {
        return Path.of("data-" + node);
    }

    /**
     * Returns the ISR in the metadata of this broker, or an empty set if it does not answer or does not know the topic.
     */
    Set<Integer> isr(int broker) {
        Set<Integer> isr = new TreeSet<>();
        MetadataResponse metadata = metadata(broker);
        if (metadata != null) {

            metadata.data().topics().forEach(topic -> topic.partitions().forEach(p -> isr.addAll(p.isrNodes())));
        }
        return isr;
    }

    /** Runs an experiment, stops the servers, and exits with the code that `run` documents. */
    void exitAfter(Callable<Boolean> experiment) throws InterruptedException {
        int code;
        try {
            code = experiment.call() ? 0 : 1;
            say(code == 0 ? "the run has ended as expected" : "the run has NOT ended as expected");
        } catch (Exception failure) {
            say("not forced: " + failure);
            code = 3;
        }
        for (int node : processes.keySet()) {
            kill(node);
        }
        System.exit(code);
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        if (!becomesTrue(WAIT_MS, condition)) {
            throw new IllegalStateException("timed out waiting until " + what);
        }
    }

    static boolean becomesTrue(long timeoutMs, Callable<Boolean> condition) throws Exception {
        long deadlineMs = System.currentTimeMillis() + timeoutMs;
        while (!condition.call()) {
            if (System.currentTimeMillis() > deadlineMs) {
                return false;
            }
            Thread.sleep(100);
        }
        return true;
    }

    static void say(String text) {
        System.out.printf("%4d s  %s%n", (System.currentTimeMillis() - START_MS) / 1000, text);
    }

    /**
     * Asks exactly this broker, because an admin client could choose one with stale metadata. Returns null without a
     * response.
     */
    private MetadataResponse metadata(int broker) {
        try (Socket socket = new Socket(Relay.LOOPBACK, directPorts.get(broker))) {
            socket.setSoTimeout(2000);
            MetadataRequest request = MetadataRequest.Builder.allTopics().build();
            RequestHeader header = new RequestHeader(ApiKeys.METADATA, request.version(), "script", 0);
            Relay.write(socket, request.serializeWithHeader(header));
            return (MetadataResponse) AbstractResponse.parseResponse(Relay.read(socket), header);
        } catch (IOException down) {
            return null;
        }
    }

    private int freePort() {
        while (true) {
            try (ServerSocket socket = new ServerSocket(nextPort++, 1, Relay.LOOPBACK)) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                // The next port may be free.
            }
        }
    }
}
