package dev.kafkasim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the lines of the server that explain a failure. It drains both streams in threads, because the server blocks when a pipe is full. */
final class ServerOutput {
    private static final Pattern TIME_STAMP = Pattern.compile("\\s*\\d+\\.\\d+s\\s");
    private static final int LOG_LINES_MAX = 40;
    private static final int OTHER_LINES_MAX = 200;

    private final BlockingQueue<String> header = new LinkedBlockingQueue<>();
    private final Deque<String> verdict = new ArrayDeque<>();
    private final Deque<String> violations = new ArrayDeque<>();
    private final Deque<String> log = new ArrayDeque<>();
    private final Deque<String> errors = new ArrayDeque<>();
    private final List<Thread> threads;

    private interface LineReader {
        void read(BufferedReader lines) throws IOException;
    }

    ServerOutput(Process server) {
        threads = List.of(startThread(this::readStdout, server.inputReader(UTF_8)), startThread(this::readStderr, server.errorReader(UTF_8)));
    }

    /** Returns the next of the first two lines. It is empty if the server has ended, or after the timeout. */
    String headerLine(Duration timeout) throws InterruptedException {
        return Objects.requireNonNullElse(header.poll(timeout.toMillis(), TimeUnit.MILLISECONDS), "");
    }

    /** Waits for the end of both streams. Returns the verdict on the clients, the violations, the error messages and the end of the log. */
    String summary(Duration timeout) throws InterruptedException {
        for (Thread thread : threads) thread.join(timeout.toMillis());
        synchronized (this) {
            String lastLines = log.isEmpty() ? "" : "The last lines of the log:\n" + String.join("\n", log);
            return Stream.of(String.join("\n", verdict), String.join("\n", violations), String.join("\n", errors), lastLines)
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining("\n\n"));
        }
    }

    private void readStdout(BufferedReader lines) throws IOException {
        for (int count = 0; count < 2; count++) header.add(Objects.requireNonNullElse(lines.readLine(), ""));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (!TIME_STAMP.matcher(line).lookingAt()) {
                keep(verdict, line, OTHER_LINES_MAX);
                continue;
            }
            keep(log, line, LOG_LINES_MAX);
            // A violation is kept separately, because it can be long before the end of the log.
            if (line.contains("s  VIOLATED ")) keep(violations, line, OTHER_LINES_MAX);
        }
    }

    private void readStderr(BufferedReader lines) throws IOException {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            // This hint is for a terminal.
            if (!line.contains("Ctrl-C ends the cluster")) keep(errors, line, OTHER_LINES_MAX);
        }
    }

    private synchronized void keep(Deque<String> lines, String line, int linesMax) {
        if (lines.size() == linesMax) lines.removeFirst();
        lines.addLast(line);
    }

    private Thread startThread(LineReader reader, BufferedReader lines) {
        Thread thread = new Thread(() -> {
            try (lines) {
                reader.read(lines);
            } catch (IOException error) {
                keep(errors, "cannot read the output of the server: " + error, OTHER_LINES_MAX);
            }
        }, "sim output");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
