// Applies one row of a table of mutations to the jars of a Kafka release.

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Makes a folder that looks like the {@code libs} of a release, with one changed method.
 *
 * <pre>java -cp asm.jar:asm-tree.jar Mutate.java TABLE NAME LIBS OUT</pre>
 *
 * <p>OUT gets a copy of the jar that has the class, and a symbolic link to each other jar of LIBS. README.md lists the
 * operations. None of them adds a target of a jump or leaves unreachable code, so the stack map frames of the method stay
 * valid, and no class of Kafka has to be loaded to compute new ones.
 */
public final class Mutate {
    private static final Pattern RETURN = Pattern.compile("return (\\S+)");
    private static final Pattern SKIP_CALL = Pattern.compile("skip call (\\S+) #(\\d+)");
    private static final Pattern CALL = Pattern.compile("call (\\S+) #(\\d+) (returns|passes|becomes) (\\S+)");
    private static final Pattern FIELD = Pattern.compile("field (\\S+) #(\\d+) becomes (\\S+)");
    private static final Pattern JUMP = Pattern.compile("jump #(\\d+) (always|never|if <|if <=|if >|if >=)");
    private static final Pattern DROP_ADDEND = Pattern.compile("drop addend #(\\d+)");

    /** The jumps that compare one value with zero. Those that compare two values have the same order. */
    private static final Map<String, Integer> COMPARISONS =
            Map.of("if <", Opcodes.IFLT, "if <=", Opcodes.IFLE, "if >", Opcodes.IFGT, "if >=", Opcodes.IFGE);

    /** The columns of a row that say what to change. */
    private record Mutation(String className, String method, String operation) {
        String entryName() {
            return className.replace('.', '/') + ".class";
        }
    }

    /** A mistake in the arguments or in the table, or a release that lacks the place of a mutation. */
    private static final class InputException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InputException(String message) {
            super(message);
        }
    }

    private Mutate() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 4) {
            System.err.println("usage: java -cp ASM Mutate.java TABLE NAME LIBS OUT");
            System.exit(2);
        }
        try {
            Mutation mutation = readRow(Path.of(arguments[0]), arguments[1]);
            writeFolder(mutation, Path.of(arguments[2]), Path.of(arguments[3]));
        } catch (InputException exception) {
            System.err.println("error: cannot apply " + arguments[1] + ": " + exception.getMessage());
            System.exit(2);
        }
    }

    private static Mutation readRow(Path table, String name) throws IOException {
        if (!Files.isRegularFile(table)) {
            throw new InputException("the table " + table + " does not exist");
        }
        List<String> lines = Files.readAllLines(table);
        if (lines.isEmpty() || !lines.get(0).startsWith("name\tclass\tmethod\toperation\t")) {
            throw new InputException(table + " does not begin with the columns name, class, method and operation");
        }
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split("\t");
            if (cells.length >= 4 && cells[0].equals(name)) {
                return new Mutation(cells[1], cells[2], cells[3]);
            }
        }
        throw new InputException(table + " has no complete row with this name");
    }

    private static void writeFolder(Mutation mutation, Path libs, Path out) throws IOException {
        if (Files.exists(out) && !(Files.isDirectory(out) && list(out).isEmpty())) {
            throw new InputException(out + " exists, and is not an empty folder");
        }
        List<Path> jars = list(libs).stream().filter(file -> file.toString().endsWith(".jar")).toList();
        Path changedJar = findJar(jars, mutation);
        // The class is changed first, so that a failure leaves no folder that could pass for a mutated release.
        byte[] changedClass;
        try (ZipFile jar = new ZipFile(changedJar.toFile())) {
            changedClass = mutate(jar.getInputStream(jar.getEntry(mutation.entryName())).readAllBytes(), mutation);
        }
        Files.createDirectories(out);
        for (Path jar : jars) {
            Path target = out.resolve(jar.getFileName());
            if (jar.equals(changedJar)) {
                copyJar(jar, target, mutation.entryName(), changedClass);
            } else {
                Files.createSymbolicLink(target, jar.toRealPath());
            }
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new InputException(folder + " is not a folder");
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private static Path findJar(List<Path> jars, Mutation mutation) throws IOException {
        for (Path path : jars) {
            try (ZipFile jar = new ZipFile(path.toFile())) {
                if (jar.getEntry(mutation.entryName()) != null) {
                    return path;
                }
            }
        }
        throw new InputException("none of the " + jars.size() + " jars has the class " + mutation.className());
    }

    private static void copyJar(Path source, Path target, String changedEntry, byte[] changedClass) throws IOException {
        try (ZipFile jar = new ZipFile(source.toFile());
                ZipOutputStream copy = new ZipOutputStream(Files.newOutputStream(target))) {
            copy.setLevel(Deflater.BEST_SPEED);
            for (ZipEntry entry : Collections.list(jar.entries())) {
                ZipEntry copiedEntry = new ZipEntry(entry.getName());
                copiedEntry.setTime(entry.getTime());
                copy.putNextEntry(copiedEntry);
                if (entry.getName().equals(changedEntry)) {
                    copy.write(changedClass);
                } else {
                    try (InputStream content = jar.getInputStream(entry)) {
                        content.transferTo(copy);
                    }
                }
            }
        }
    }

    private static byte[] mutate(byte[] original, Mutation mutation) {
        ClassNode owner = new ClassNode();
        new ClassReader(original).accept(owner, 0);
        apply(findMethod(owner, mutation), mutation.operation());
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        owner.accept(writer);
        return writer.toByteArray();
    }

    /** Finds a method by its name, or an overloaded one by its name and descriptor, such as {@code shutdown(J)V}. */
    private static MethodNode findMethod(ClassNode owner, Mutation mutation) {
        String wanted = mutation.method();
        List<MethodNode> matches = owner.methods.stream()
                .filter(method -> wanted.equals(method.name) || wanted.equals(method.name + method.desc))
                .toList();
        if (matches.isEmpty()) {
            throw new InputException(mutation.className() + " has no method " + wanted);
        }
        if (matches.size() > 1) {
            List<String> choices = matches.stream().map(method -> method.name + method.desc).toList();
            throw new InputException(wanted + " is overloaded, so write one of " + choices);
        }
        return matches.get(0);
    }

    private static void apply(MethodNode method, String operation) {
        Matcher words;
        if ((words = RETURN.matcher(operation)).matches()) {
            replaceBody(method, words.group(1));
        } else if ((words = SKIP_CALL.matcher(operation)).matches()) {
            skipCall(method, findCall(method, words.group(1), words.group(2)));
        } else if ((words = CALL.matcher(operation)).matches()) {
            changeCall(method, findCall(method, words.group(1), words.group(2)), words.group(3), words.group(4));
        } else if ((words = FIELD.matcher(operation)).matches()) {
            findField(method, words.group(1), words.group(2)).name = words.group(3);
        } else if ((words = JUMP.matcher(operation)).matches()) {
            changeJump(method, findJump(method, words.group(1)), words.group(2));
        } else if ((words = DROP_ADDEND.matcher(operation)).matches()) {
            dropAddend(method, words.group(1));
        } else {
            throw new InputException("`" + operation + "` is not an operation; README.md lists them");
        }
    }

    private static void replaceBody(MethodNode method, String value) {
        Type result = Type.getReturnType(method.desc);
        method.instructions.clear();
        method.tryCatchBlocks.clear();
        method.localVariables = null;
        method.instructions.add(constant(result, value));
        method.instructions.add(new InsnNode(result.getOpcode(Opcodes.IRETURN)));
    }

    private static void skipCall(MethodNode method, MethodInsnNode call) {
        if (Type.getReturnType(call.desc).getSort() != Type.VOID) {
            int nextOpcode = call.getNext().getOpcode();
            if (nextOpcode != Opcodes.POP && nextOpcode != Opcodes.POP2) {
                throw new InputException("the result of " + call.name + " is used, so write `call ... returns VALUE`");
            }
            method.instructions.remove(call.getNext());
        }
        method.instructions.insertBefore(call, popOperands(call));
        method.instructions.remove(call);
    }

    private static void changeCall(MethodNode method, MethodInsnNode call, String verb, String value) {
        switch (verb) {
            case "returns" -> {
                method.instructions.insertBefore(call, popOperands(call));
                method.instructions.set(call, constant(Type.getReturnType(call.desc), value));
            }
            case "passes" -> {
                Type[] parameters = Type.getArgumentTypes(call.desc);
                if (parameters.length == 0) {
                    throw new InputException(call.name + " has no argument");
                }
                Type last = parameters[parameters.length - 1];
                method.instructions.insertBefore(call, pop(last));
                method.instructions.insertBefore(call, constant(last, value));
            }
            case "becomes" -> call.name = value;
            default -> throw new AssertionError("the pattern has no verb " + verb);
        }
    }

    private static void changeJump(MethodNode method, JumpInsnNode jump, String condition) {
        int opcode = jump.getOpcode();
        boolean hasTwoOperands = opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE;
        if (COMPARISONS.containsKey(condition)) {
            if (opcode > Opcodes.IF_ICMPLE) {
                throw new InputException("the jump compares references, which have no order");
            }
            jump.setOpcode(COMPARISONS.get(condition) + (hasTwoOperands ? Opcodes.IF_ICMPEQ - Opcodes.IFEQ : 0));
            return;
        }
        // The jump stays conditional and tests a constant, because the code after a GOTO would need a frame of its own.
        method.instructions.insertBefore(jump, new InsnNode(hasTwoOperands ? Opcodes.POP2 : Opcodes.POP));
        method.instructions.insertBefore(jump, new InsnNode(Opcodes.ICONST_0));
        jump.setOpcode(condition.equals("always") ? Opcodes.IFEQ : Opcodes.IFNE);
    }

    private static void dropAddend(MethodNode method, String position) {
        AbstractInsnNode addition =
                find(method, "addition", position, node -> node.getOpcode() == Opcodes.IADD || node.getOpcode() == Opcodes.LADD);
        method.instructions.set(addition, pop(addition.getOpcode() == Opcodes.LADD ? Type.LONG_TYPE : Type.INT_TYPE));
    }

    private static MethodInsnNode findCall(MethodNode method, String name, String position) {
        return (MethodInsnNode)
                find(method, "call of " + name, position, node -> node instanceof MethodInsnNode call && call.name.equals(name));
    }

    private static FieldInsnNode findField(MethodNode method, String name, String position) {
        return (FieldInsnNode)
                find(method, "use of " + name, position, node -> node instanceof FieldInsnNode field && field.name.equals(name));
    }

    private static JumpInsnNode findJump(MethodNode method, String position) {
        return (JumpInsnNode)
                find(method, "conditional jump", position, node -> node instanceof JumpInsnNode && node.getOpcode() != Opcodes.GOTO);
    }

    /** Returns the matching instruction at a position, which is counted from 1 in the order of the bytecode. */
    private static AbstractInsnNode find(MethodNode method, String what, String position, Predicate<AbstractInsnNode> matches) {
        List<AbstractInsnNode> found = new ArrayList<>(List.of(method.instructions.toArray()));
        found.removeIf(matches.negate());
        int index = Integer.parseInt(position) - 1;
        if (index < 0 || index >= found.size()) {
            throw new InputException(method.name + " has no " + what + " #" + position + "; it has " + found.size());
        }
        return found.get(index);
    }

    /** Returns the instructions that discard the arguments and the receiver of a call. */
    private static InsnList popOperands(MethodInsnNode call) {
        InsnList pops = new InsnList();
        for (Type parameter : Type.getArgumentTypes(call.desc)) {
            // The last argument is on top of the stack, so its instruction goes first.
            pops.insert(pop(parameter));
        }
        if (call.getOpcode() != Opcodes.INVOKESTATIC) {
            pops.add(new InsnNode(Opcodes.POP));
        }
        return pops;
    }

    private static InsnNode pop(Type type) {
        return new InsnNode(type.getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
    }

    private static AbstractInsnNode constant(Type type, String value) {
        if (type.getSort() == Type.BOOLEAN && value.matches("true|false")) {
            return new InsnNode(value.equals("true") ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
        }
        if (type.getSort() == Type.LONG && value.matches("-?\\d{1,18}")) {
            return new LdcInsnNode(Long.parseLong(value));
        }
        if (type.getSort() == Type.OBJECT && value.equals("null")) {
            return new InsnNode(Opcodes.ACONST_NULL);
        }
        throw new InputException("`" + value + "` is not a supported value of the type " + type.getClassName());
    }
}
