import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;

/** Pauses the active controller many times, and counts fenced brokers: see docs/findings/silent-controller.md. */
public final class SilentController {
    private static final List<Integer> CONTROLLERS = List.of(101, 102, 103);
    private static final List<Integer> BROKERS =
            IntStream.rangeClosed(1, 10).boxed().toList();
    private static final Pattern FENCING = Pattern.compile("Fencing broker (\\d+) .* session has timed out");
    /** This covers an election, a session of nine seconds, and the next check of the sessions. */
    private static final long OUTAGE_MS = 14_000;

    private static final int HEARTBEAT_INTERVAL_MS = 2000;

    private final Cluster cluster = new Cluster();
    private final Random random = new Random();

    /** In the control, the controller is killed, so its host refuses each connection at once. */
    public static void main(String[] args) throws Exception {
        SilentController experiment = new SilentController();
        experiment.cluster.exitAfter(() -> experiment.run(args[0].equals("control"), Integer.parseInt(args[1])));
    }

    private boolean run(boolean isControl, int failovers) throws Exception {
        cluster.isRelayed = false;
        cluster.hasDynamicQuorum = true;
        cluster.hasAllVoters = true;
        cluster.start(CONTROLLERS, BROKERS, "");
        int affected = 0;
        for (int i = 0; i < failovers; i++) {
            awaitRecovery();
            if (!failOver(isControl).isEmpty()) {
                affected++;
            }
        }
        Cluster.say(affected + " of " + failovers + " failovers have fenced a healthy broker");
        return isControl ? affected == 0 : affected > 0;
    }

    private void awaitRecovery() throws Exception {
        for (int broker : BROKERS) {
            Cluster.await("the ISR is complete", () -> cluster.isr(broker).size() == BROKERS.size());
        }
        // Each broker sends a heartbeat first, and the fault then comes at a random point between two heartbeats.
        Thread.sleep(HEARTBEAT_INTERVAL_MS + random.nextInt(HEARTBEAT_INTERVAL_MS));
    }

    /** Returns the brokers that the next active controller has fenced. */
    private Set<String> failOver(boolean isControl) throws Exception {
        int active = activeController();
        List<Integer> others = new ArrayList<>(CONTROLLERS);
        others.remove(Integer.valueOf(active));
        List<Integer> earlier =
                List.of(fencings(others.get(0)).size(), fencings(others.get(1)).size());
        cluster.signal(active, isControl ? "KILL" : "STOP");
        Thread.sleep(OUTAGE_MS);
        Set<String> fenced = new TreeSet<>();
        for (int i = 0; i < others.size(); i++) {
            fencings(others.get(i)).stream().skip(earlier.get(i)).forEach(fenced::add);
        }
        Cluster.say("controller " + active + " was " + (isControl ? "killed" : "paused")
                + ", and the fenced brokers are " + fenced);
        if (isControl) {
            long starts = starts(active);
            cluster.start(active);
            Cluster.await("controller " + active + " has started", () -> starts(active) > starts);
        } else {
            cluster.signal(active, "CONT");
        }
        return fenced;
    }

    private int activeController() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.controllers", cluster.address(CONTROLLERS.get(0))))) {
            return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        }
    }

    /** Returns the broker of each fencing in the log of this controller. */
    private static List<String> fencings(int controller) throws IOException {
        return FENCING.matcher(log(controller))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static long starts(int controller) throws IOException {
        return log(controller)
                .lines()
                .filter(line -> line.contains("Kafka Server started"))
                .count();
    }

    private static String log(int controller) throws IOException {
        return Files.readString(Path.of(controller + ".log"));
    }
}
