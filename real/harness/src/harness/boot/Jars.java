package harness.boot;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The classes of one release that the {@link Rewriter} sees. Names have slashes, as in class files. */
final class Jars {
    private static final List<String> REWRITTEN = List.of("kafka/", "org/apache/kafka/", "org/slf4j/helpers/NOPLogger");

    private final Map<String, ZipFile> jarOf = new HashMap<>();
    private final Map<String, List<String>> bySimpleName = new HashMap<>();
    private final Map<String, Boolean> isThread = new HashMap<>();

    Jars(List<Path> files) throws IOException {
        for (Path file : files) {
            String name = file.getFileName().toString();
            if (name.startsWith("kafka") || name.startsWith("slf4j-api")) {
                // It stays open, because classes are loaded until the process ends.
                ZipFile jar = new ZipFile(file.toFile());
                jar.stream().forEach(entry -> add(entry.getName(), jar));
            }
        }
    }

    /** Returns the part of a name behind its package. That of a nested class includes its outer class. */
    static String simpleName(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    /** Returns the classes with this name, in any package. */
    List<String> named(String simpleName) {
        return bySimpleName.getOrDefault(simpleName, List.of());
    }

    /** Returns a class file, or null if the class is not one of Kafka. */
    byte[] read(String name) {
        ZipFile jar = jarOf.get(name);
        if (jar == null) {
            return null;
        }
        try (InputStream bytes = jar.getInputStream(jar.getEntry(name + ".class"))) {
            return bytes.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<MethodNode> methodsOf(String simpleName) {
        List<MethodNode> methods = new ArrayList<>();
        for (String name : named(simpleName)) {
            ClassNode node = new ClassNode();
            new ClassReader(read(name)).accept(node, ClassReader.SKIP_CODE);
            methods.addAll(node.methods);
        }
        return methods;
    }

    boolean isThread(String name) {
        if (!jarOf.containsKey(name)) {
            return name.equals("java/lang/Thread");
        }
        if (!isThread.containsKey(name)) {
            isThread.put(name, isThread(new ClassReader(read(name)).getSuperName()));
        }
        return isThread.get(name);
    }

    private void add(String entry, ZipFile jar) {
        if (!entry.endsWith(".class") || REWRITTEN.stream().noneMatch(entry::startsWith)) {
            return;
        }
        String name = entry.substring(0, entry.length() - ".class".length());
        if (jarOf.putIfAbsent(name, jar) == null) {
            bySimpleName
                    .computeIfAbsent(simpleName(name), key -> new ArrayList<>())
                    .add(name);
        }
    }
}
