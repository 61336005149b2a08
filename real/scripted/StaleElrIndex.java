import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;

/** Deletes a topic whose ELR a change of settings has cleared: see docs/findings/stale-elr-index.md. */
public final class StaleElrIndex {
    private static final int CONTROLLER = 101;
    private static final int SURVIVOR = 1;
    private static final int ELIGIBLE = 2;
    /** Longer than a start, and shorter than `initial.broker.registration.timeout.ms`. */
    private static final long START_MS = 40_000;

    private final Cluster cluster = new Cluster();
    /** The control does not set the minimum again. */
    private final boolean isControl;

    private StaleElrIndex(boolean isControl) {
        this.isControl = isControl;
    }

    public static void main(String[] args) throws Exception {
        StaleElrIndex experiment = new StaleElrIndex(args.length > 0);
        experiment.cluster.exitAfter(experiment::run);
    }

    private boolean run() throws Exception {
        cluster.start(List.of(CONTROLLER), List.of(SURVIVOR, ELIGIBLE), "");
        cluster.setMinimum(SURVIVOR, 2);
        cluster.kill(ELIGIBLE);
        Cluster.await("broker 2 has left the ISR", () -> cluster.isr(SURVIVOR).equals(Set.of(SURVIVOR)));
        Cluster.say("broker 2 is killed, and is in the ELR");
        if (!isControl) {
            cluster.setMinimum(SURVIVOR, 1);
            Cluster.say("min.insync.replicas is set to 1");
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.address(SURVIVOR)))) {
            admin.deleteTopics(List.of(Cluster.TOPIC)).all().get();
        }
        cluster.start(ELIGIBLE);
        boolean hasStarted = Cluster.becomesTrue(START_MS, () -> cluster.serves(ELIGIBLE));
        Cluster.say("the topic is deleted, and broker 2 " + (hasStarted ? "has started" : "does not start"));
        List<String> errors = Files.readAllLines(Path.of(CONTROLLER + ".log")).stream()
                .filter(line -> line.contains("but not in the topics map"))
                .toList();
        errors.stream().findFirst().ifPresent(line -> Cluster.say("the controller's log has: " + line));
        return hasStarted == isControl && errors.isEmpty() == isControl;
    }
}
