package plane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.Errors;

/** Responds to each line of JSON on standard input with one line. The argument names the class that decides. */
public final class Plane {
    public static final ObjectMapper JSON = new ObjectMapper();

    @SuppressWarnings("unchecked")
    public static void main(String[] arguments) throws Exception {
        PrintStream out = System.out;
        // Kafka's log must not get between the responses.
        System.setOut(System.err);
        var decider = (UnaryOperator<JsonNode>) Class.forName(arguments[0]).getConstructor().newInstance();
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            out.println(JSON.writeValueAsString(decider.apply(JSON.readTree(line))));
            out.flush();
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
