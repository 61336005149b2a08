package harness.report;

import harness.Frames;
import harness.release.Unchecked;
import harness.runtime.Outage;
import java.io.File;
import java.net.SocketException;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.ApiException;

/**
 * The response to the current command: one line of events, which are separated by {@code |}. An event is a name and
 * some words.
 *
 * <p>{@code real/classes/src/event.rs} describes the events.
 */
public final class Report {
    private static final Report CURRENT = new Report();
    private static final int FRAMES_MAX = 6;
    /** What {@code Object.toString} writes differs from one JVM to the next. */
    private static final Pattern IDENTITIES = Pattern.compile("(\\$\\$Lambda[$/]\\S*)?@[0-9a-f]{4,8}\\b");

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
        if (root instanceof Error && !(root instanceof AssertionError)) {
            // It is the end of the process, or a class that does not fit.
            throw Unchecked.rethrow(root);
        }
        if (!(root instanceof ApiException || root instanceof SocketException || root instanceof Outage.Refusal)) {
            List<StackTraceElement> frames = Frames.of(root);
            String place = frames.isEmpty() ? "unknown" : Frames.methodOf(frames.get(0));
            add("exception").word(root.getClass().getSimpleName()).word(place).text(context + ": " + root.getMessage());
            frames.stream().limit(FRAMES_MAX).forEach(frame -> add("frame").text(frame.toString()));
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
        String repeatable = IDENTITIES.matcher(text.replace(hiddenPath, "")).replaceAll("");
        line.append(' ').append(repeatable.replaceAll("[|\\p{Cntrl}]", " "));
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
