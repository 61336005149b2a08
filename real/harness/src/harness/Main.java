package harness;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Responds to each line of its input with one line, until the input ends. */
public final class Main {
    private Main() {}

    /** The arguments are the class of a {@link Program}, and the argument of its constructor. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Writer output = new BufferedWriter(
                new OutputStreamWriter(new FileOutputStream(FileDescriptor.out), StandardCharsets.UTF_8));
        // A patched Kafka may print.
        System.setOut(System.err);
        Program program = (Program)
                Class.forName(arguments[0]).getConstructor(String.class).newInstance(arguments[1]);
        try {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                output.append(program.respond(line)).append('\n');
                // The simulator sends the known beginning of a run at once.
                if (!input.ready()) {
                    output.flush();
                }
            }
            program.close();
        } catch (LinkageError | Exception e) {
            System.err.println(reason(e));
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    private static String reason(Throwable failure) {
        Throwable cause = failure instanceof ExceptionInInitializerError ? failure.getCause() : failure;
        if (cause instanceof NoClassDefFoundError && cause.getCause() instanceof ClassNotFoundException missing) {
            return "it has no class " + missing.getMessage();
        }
        boolean isOurs = cause.getStackTrace().length > 0
                && cause.getStackTrace()[0].getClassName().startsWith("harness.");
        return isOurs && cause.getMessage() != null
                ? cause.getMessage()
                : cause + " in "
                        + Arrays.stream(cause.getStackTrace()).findFirst().orElse(null);
    }
}
