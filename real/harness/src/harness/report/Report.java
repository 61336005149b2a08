package harness.report;

import harness.release.Unchecked;
import harness.runtime.Outage;
import java.io.File;
import java.net.SocketException;
import org.apache.kafka.common.errors.ApiException;

/**
 * The response to the current command: one line of events, which are separated by {@code |}. An event is a name and
 * some words.
 *
 * <p>{@code crates/classes/src/event.rs} describes the events.
 */
public final class Report {
    private static final Report CURRENT = new Report();

    private final StringBuilder line = new StringBuilder();

    private String hiddenPath = File.separator;

    private Report() {}

    /** Keeps the path of this folder out of all texts, because each JVM has another one. */
    public static void hide(File folder) {
        CURRENT.hiddenPath = folder.getPath() + File.separator;
    }

    /** Begins an event. */
    public static Report add(String name) {
        CURRENT.line.append('|').append(name);
        return CURRENT;
    }

    /** Returns the line, and begins a new one. */
    public static String take() {
        String line = CURRENT.line.toString();
        CURRENT.line.setLength(0);
        return line;
    }

    /**
     * Reports an exception that Kafka has logged or not handled. Broken connections, disks that refuse a call and
     * the errors of the protocol are part of its ordinary work.
     */
    public static void exception(String context, Throwable cause) {
        Throwable root = cause;
        while (root.getCause() != null && !(root instanceof LinkageError)) {
            root = root.getCause();
        }
        if (root instanceof Error) {
            // It is the end of the process, or a class that does not fit.
            throw Unchecked.rethrow(root);
        }
        if (!(root instanceof ApiException || root instanceof SocketException || root instanceof Outage.Refusal)) {
            StackTraceElement[] frames = root.getStackTrace();
            String place = frames.length == 0 ? "unknown" : frames[0].getClassName() + "." + frames[0].getMethodName();
            add("exception").word(root.getClass().getSimpleName()).word(place).text(context + ": " + root.getMessage());
        }
    }

    public Report word(String word) {
        line.append(' ').append(word);
        return this;
    }

    public Report number(long number) {
        line.append(' ').append(number);
        return this;
    }

    public Report flag(boolean isSet) {
        return number(isSet ? 1 : 0);
    }

    public Report list(int... numbers) {
        appendList(line.append(' '), numbers);
        return this;
    }

    /** Ends an event with any text. */
    public void text(String text) {
        line.append(' ').append(text.replace(hiddenPath, "").replaceAll("[|\\r\\n]", " "));
    }

    /** Appends numbers with commas between them, or {@code -} for none. */
    static StringBuilder appendList(StringBuilder text, int... numbers) {
        if (numbers == null || numbers.length == 0) {
            return text.append('-');
        }
        for (int index = 0; index < numbers.length; index++) {
            text.append(index == 0 ? "" : ",").append(numbers[index]);
        }
        return text;
    }
}
