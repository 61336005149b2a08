package harness.release;

/**
 * A release lacks a class or a member that the harness needs. It is an error, so that Kafka's handlers of exceptions
 * let it pass.
 */
public final class Misfit extends LinkageError {
    private static final long serialVersionUID = 1;

    Misfit(String missing) {
        super("it has no " + missing);
    }
}
