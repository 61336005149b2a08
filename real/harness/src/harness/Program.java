package harness;

/** What a process of the harness does with each line. Its class has a public constructor that takes one string. */
public interface Program {
    /** Returns the response to a line, without a line break. */
    String respond(String line);

    /** Releases its files after the last line. */
    default void close() {}
}
