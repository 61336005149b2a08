package dev.kafkasim;

import java.io.File;
import java.util.Arrays;
import java.util.Optional;

/** Finds the program {@code sim}. */
final class Program {
    private static final String PROPERTY = "kafkasim.program";

    private Program() {}

    /** Returns the program that the system property names, or else the one that SIM names, or else the one on PATH. */
    static String find() {
        return named("the system property " + PROPERTY, System.getProperty(PROPERTY))
            .or(() -> named("the environment variable SIM", System.getenv("SIM")))
            .or(() -> onPath("sim"))
            .orElseThrow(() -> new IllegalStateException("cannot find the program `sim`: add its folder to PATH, or set the system property "
                + PROPERTY + " or the environment variable SIM to its path"));
    }

    private static Optional<String> named(String source, String name) {
        if (name == null || name.isEmpty()) return Optional.empty();
        File file = new File(name);
        Optional<String> program = file.getParent() == null ? onPath(name) : executable(file);
        if (program.isEmpty()) throw new IllegalStateException(source + " is `" + name + "`, which is not an executable file");
        return program;
    }

    private static Optional<String> onPath(String name) {
        String path = System.getenv("PATH");
        if (path == null) return Optional.empty();
        return Arrays.stream(path.split(File.pathSeparator))
            .filter(folder -> !folder.isEmpty())
            .flatMap(folder -> executable(new File(folder, name)).or(() -> executable(new File(folder, name + ".exe"))).stream())
            .findFirst();
    }

    private static Optional<String> executable(File file) {
        return file.isFile() && file.canExecute() ? Optional.of(file.getAbsolutePath()) : Optional.empty();
    }
}
