package harness.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import harness.Program;
import harness.fixes.Fixes;
import harness.release.Misfit;
import harness.release.Unchecked;
import harness.report.KafkaLog;
import harness.report.Report;
import harness.runtime.Disk;
import harness.runtime.Race;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.config.ConfigResource;

/** Executes the lines that the simulator sends. {@code real/classes/src/order.rs} describes them. */
public final class Commands implements Program {
    private final File root;
    private String setupText = "";
    private boolean ownsRoot;
    private Setup setup;
    private Cluster cluster;

    /** Each broker gets a folder in {@code root}. */
    public Commands(String root) {
        this.root = new File(root).getAbsoluteFile();
        Report.hide(this.root);
    }

    /** Executes one command, and returns its events. */
    @Override
    public String respond(String line) {
        Misfit.expose(() -> {
            if (line.startsWith("cluster ")) {
                begin(line.substring(line.indexOf(' ') + 1));
            } else {
                step(new Words(line));
            }
        });
        cluster.observe();
        return Report.take();
    }

    @Override
    public synchronized void createFiles() throws IOException {
        // Other users can write next to it, so a folder that exists is refused.
        Files.createDirectory(root.toPath());
        ownsRoot = true;
    }

    @Override
    public synchronized void removeFiles() {
        if (ownsRoot) {
            Disk.delete(root);
        }
    }

    /** Ends the current run. */
    public void close() {
        if (cluster != null) {
            cluster.close();
        }
        Report.take();
    }

    private void begin(String json) {
        close();
        if (!json.equals(setupText)) {
            setup = Unchecked.get(() -> new ObjectMapper().readValue(json, Setup.class));
            setupText = json;
        }
        KafkaLog.show(KafkaLog.Level.OFF);
        Fixes.choose(setup.fixes());
        cluster = new Cluster(setup, root);
        cluster.settle(setup);
        KafkaLog.show(Objects.requireNonNullElse(setup.log(), KafkaLog.Level.OFF));
    }

    private void step(Words words) {
        String verb = words.next();
        switch (verb) {
            case "take" -> cluster.pending(words.number()).take();
            case "metadata" -> broker(words).applyMetadata(words.number());
            case "reset", "late" -> ((Call) cluster.pending(words.number())).reset(verb.equals("late"));
            case "start" -> cluster.start(words.number());
            case "stop" -> broker(words).stop();
            case "kill" -> broker(words).kill();
            case "power" -> cluster.host(words.number()).losePower(words.list());
            case "keep-segments" -> cluster.host(words.number()).keepSegments(words.number());
            case "wipe" -> cluster.host(words.number()).format();
            case "file" -> cluster.host(words.number()).changeFiles(words);
            case "directory" -> cluster.host(words.number()).changeDirectory(words);
            case "roll" -> broker(words).roll(words.number());
            case "move" -> broker(words).move(words.number(), words.number());
            case "lag" -> broker(words).lag(words.number(), words.number());
            case "expire" -> cluster.controller().expire(words.number());
            case "task" -> cluster.controller().runTask(words.next());
            case "stall" -> stall(words);
            case "continue" -> Race.finish();
            case "client" -> ofClient(new Clients(cluster, words.next(), words.next(), words.number()), words);
            case "operator" -> {
                try {
                    ofOperator(new Operator(cluster), words);
                } catch (Operator.Refusal refusal) {
                    refusal.report();
                }
            }
            default -> throw new IllegalArgumentException("there is no command " + verb);
        }
    }

    /** The thread reports the state at its end, because the step that has let it go on can change that state again. */
    private void stall(Words words) {
        Race.begin(broker(words), words.number(), () -> {
            step(words);
            if (!Race.isOtherAmidChange()) {
                cluster.observe();
            }
        });
    }

    private static void ofClient(Clients client, Words words) {
        String verb = words.next();
        switch (verb) {
            case "produce" ->
                client.produce(
                        (short) words.number(),
                        words.number(),
                        words.number(),
                        new Clients.Sequence(words.number(), (short) words.number(), words.number()));
            case "fetch" -> client.fetch(words.number(), words.number());
            case "end" -> client.askForEnd(words.number());
            case "delete" -> client.deleteRecords(words.number());
            default -> throw new IllegalArgumentException("a client has no command " + verb);
        }
    }

    private void ofOperator(Operator operator, Words words) {
        String verb = words.next();
        switch (verb) {
            case "elect" -> operator.elect(words.number(), ElectionType.valueOf(words.next()));
            case "reassign" -> operator.reassign(words.number(), words.list());
            case "cancel" -> operator.reassign(words.number(), null);
            case "set" ->
                operator.set(new ConfigResource(ConfigResource.Type.TOPIC, words.next()), words.next(), words.rest());
            case "set-brokers" ->
                operator.set(new ConfigResource(ConfigResource.Type.BROKER, ""), words.next(), words.rest());
            case "create" -> operator.createAgain(setup.topics().get(words.number()));
            case "delete" -> operator.deleteTopicOf(words.number());
            default -> throw new IllegalArgumentException("an operator has no command " + verb);
        }
    }

    private Broker broker(Words words) {
        return cluster.broker(words.number());
    }
}
