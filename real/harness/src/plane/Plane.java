package plane;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import harness.Program;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.Errors;

/** Responds to each question in JSON with one decision. */
public final class Plane implements Program {
    public static final ObjectMapper JSON = new ObjectMapper();

    private final UnaryOperator<JsonNode> decider;

    /** The argument names the class that decides. */
    @SuppressWarnings("unchecked")
    public Plane(String name) throws ReflectiveOperationException {
        decider = (UnaryOperator<JsonNode>) Class.forName(name).getConstructor().newInstance();
    }

    @Override
    public String respond(String line) {
        try {
            return JSON.writeValueAsString(decider.apply(JSON.readTree(line)));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the error that a client gets for an exception. An unexpected one is named with its place. */
    public static String error(RuntimeException thrown) {
        Errors error = Errors.forException(thrown);
        if (error != Errors.UNKNOWN_SERVER_ERROR) {
            return error.name();
        }
        var places = Arrays.stream(thrown.getStackTrace()).filter(place -> place.getClassName().startsWith("org.apache.kafka"));
        return error.name() + "; " + thrown + places.findFirst().map(place -> " in " + place.getMethodName()).orElse("");
    }
}
