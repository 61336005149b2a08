package servers.program;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The flags of {@code sim test}, from {@code wire/src/trial/settings.rs}. */
final class Options {
    /** So many seeds in a row have each kind of fault, wherever they begin. */
    static final int RUNS = 12;
    /** It is longer than the usual timeouts of 30 s, and as long as the default session of a consumer. */
    private static final long OUTAGE_MS = 45_000;

    final JsonNode order;
    final long seed;
    final long runs;
    final long outageMs;
    /** Whether the user has given {@code --outage}. */
    final boolean hasOutage;
    /** The folder in which the user has started the test. */
    final Path folder;

    final List<String> command;
    final List<String> faults;
    final List<String> allowed;
    final JsonNode flows;
    final boolean isOnce;
    final boolean showsValues;
    final Listing confirmed;
    final Listing processed;
    /** The lines of each topic of {@code --input}. */
    final Map<String, List<String>> inputs = new TreeMap<>();
    /** Those topics, and the inputs of flows. */
    final Set<String> inputTopics = new TreeSet<>();

    /** Where the program lists values. The file is null for its standard output. */
    record Listing(Path file) {}

    Options(JsonNode order) throws Unsupported {
        this.order = order;
        JsonNode trial = order.get("trial");
        seed = order.get("seed").asLong();
        runs = order.path("runs").asLong(RUNS);
        hasOutage = trial.hasNonNull("outage");
        outageMs = hasOutage
                ? trial.at("/outage/secs").asLong() * 1_000
                        + trial.at("/outage/nanos").asLong() / 1_000_000
                : OUTAGE_MS;
        folder = Path.of(order.get("folder").asText());
        command = Json.texts(trial.get("command"));
        faults = Json.texts(trial.get("faults"));
        allowed = Json.texts(trial.get("allowed"));
        flows = trial.get("flows");
        isOnce = trial.get("is_once").asBoolean();
        showsValues = trial.path("shows_values").asBoolean();
        confirmed = listing(trial.get("confirmed"));
        processed = listing(trial.get("processed"));
        for (JsonNode input : trial.get("inputs")) {
            if (!input.get("values").has("Lines")) {
                throw new Unsupported("the command of --input would be a child process");
            }
            inputs.putIfAbsent(input.get("topic").asText(), Json.texts(input.at("/values/Lines")));
        }
        inputTopics.addAll(inputs.keySet());
        flows.forEach(flow -> inputTopics.add(flow.get("input").asText()));
    }

    private Listing listing(JsonNode source) throws Unsupported {
        if (source.has("Command")) {
            throw new Unsupported("the command of --processed would be a child process");
        }
        if (source.isNull()) {
            return null;
        }
        return new Listing(
                source.has("File") ? folder.resolve(source.get("File").asText()).normalize() : null);
    }
}
