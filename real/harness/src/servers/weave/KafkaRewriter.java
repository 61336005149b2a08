package servers.weave;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import servers.runtime.Calls;
import servers.runtime.Disk;
import servers.runtime.IdleMetrics;
import servers.runtime.Probes;
import servers.runtime.Replaces;

/** Passes the locks, clocks, flushes and exits of a class of Kafka to the simulation. It changes no decision. */
class KafkaRewriter extends Rewriter {
    static final ClassDesc CALLS = ClassDesc.of(Calls.class.getName());
    /** The class with the replacement of each call, by the name and the static type of that call. */
    private static final Map<String, ClassDesc> REPLACED = replacements(Calls.class, Disk.class);
    /** JMX, the registry of metrics and signal handlers exist once in a JVM, and would keep each server in memory. */
    private static final Pattern EMPTIED = Pattern.compile(String.join(
            "|",
            "(KafkaMetricsGroup|MetricsRegistry)\\.(newGauge|removeMetric|addListener)",
            "(RequestChannel.)?Request\\.updateRequestMetrics",
            "JmxReporter\\.(init|metricChange|metricRemoval)",
            "AppInfoParser\\.(un)?registerAppInfo",
            "MBeanRegistry\\.(un)?register",
            "(Utils|CoreUtils.)\\.registerMBean",
            "Mx4jLoader.?\\.maybeLoad",
            "ManagedUtil\\.registerLog4jMBeans",
            "LinuxIoMetricsCollector\\.usable",
            "LoggingSignalHandler\\.register",
            "AbstractConfig\\.logAll",
            "Environment\\.logEnv"));

    private static final Set<String> EMPTIED_METRICS = Set.of("Meter.mark", "Histogram.update", "Timer.update");
    private static final Pattern NEW_METRIC =
            Pattern.compile("(KafkaMetricsGroup|MetricsRegistry)\\.new(Meter|Histogram|Timer)");
    private static final Pattern LOCKING = Pattern.compile(".*Lock\\.(lock|lockInterruptibly|tryLock)");

    private final SharedPlaces places;

    KafkaRewriter(ClassModel model) {
        super(model);
        places = new SharedPlaces(model);
    }

    @Override
    int flags(MethodModel method) {
        return super.flags(method) & ~ClassFile.ACC_SYNCHRONIZED;
    }

    @Override
    void write(CodeBuilder code, MethodModel method, CodeModel original) {
        String name = name(method);
        ClassDesc result = method.methodTypeSymbol().returnType();
        if (Probes.AT_START.contains(name) || Probes.OF_CONTROLLERS.contains(name)) {
            probe(code, method);
        }
        if (NEW_METRIC.matcher(name).matches()) {
            String field = result.displayName().toUpperCase(Locale.ROOT);
            code.getstatic(ClassDesc.of(IdleMetrics.class.getName()), field, result)
                    .areturn();
        } else if (EMPTIED.matcher(name).matches()
                || self.packageName().contains("yammer") && EMPTIED_METRICS.contains(name)) {
            switch (TypeKind.from(result)) {
                case VOID -> code.return_();
                case REFERENCE -> code.aconst_null().areturn();
                default -> code.iconst_0().ireturn();
            }
        } else {
            writeWhole(code, method, original);
        }
    }

    /** Writes a method that keeps all of its code. */
    void writeWhole(CodeBuilder code, MethodModel method, CodeModel original) {
        if (method.methodName().equalsString("<clinit>")) {
            code.invokestatic(CALLS, "beginUnobserved", MTD_void);
            writeWithFinally(code, method, original, () -> code.invokestatic(CALLS, "endUnobserved", MTD_void));
        } else if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
            Supplier<CodeBuilder> monitor =
                    () -> method.flags().has(AccessFlag.STATIC) ? code.ldc(self) : code.aload(0);
            places.name(method, SharedPlaces.MONITOR).ifPresent(place -> beforeSharing(code, place));
            beforeLock(code, method);
            callMonitor(monitor.get(), "enter", false);
            writeWithFinally(code, method, original, () -> callMonitor(monitor.get(), "exit", false));
        } else {
            writePlain(code, method, original);
        }
    }

    private void writePlain(CodeBuilder code, MethodModel method, CodeModel original) {
        boolean isProbed = Probes.AT_RETURN.contains(name(method));
        for (CodeElement element : original) {
            if (isProbed && element instanceof ReturnInstruction) {
                probe(code, method);
            }
            write(code, method, element);
        }
    }

    /** Passes the receiver and the arguments of a method to {@link Probes}. A primitive argument becomes null. */
    private void probe(CodeBuilder code, MethodModel method) {
        if (method.flags().has(AccessFlag.STATIC)) {
            return;
        }
        List<ClassDesc> parameters = method.methodTypeSymbol().parameterList();
        code.ldc(name(method)).aload(0).loadConstant(parameters.size()).anewarray(CD_Object);
        for (int index = 0; index < parameters.size(); index++) {
            if (!parameters.get(index).isPrimitive()) {
                code.dup().loadConstant(index).aload(code.parameterSlot(index)).aastore();
            }
        }
        MethodTypeDesc type = MethodTypeDesc.of(CD_void, CD_String, CD_Object, CD_Object.arrayType());
        code.invokestatic(ClassDesc.of(Probes.class.getName()), "report", type);
    }

    void writeWithFinally(CodeBuilder code, MethodModel method, CodeModel original, Runnable last) {
        Label start = code.newBoundLabel();
        for (CodeElement element : original) {
            if (element instanceof ReturnInstruction) {
                last.run();
            }
            write(code, method, element);
        }
        Label handler = code.newBoundLabel();
        last.run();
        code.athrow().exceptionCatchAll(start, handler, handler);
    }

    void write(CodeBuilder code, MethodModel method, CodeElement element) {
        places.before(method, element).ifPresent(place -> beforeSharing(code, place));
        if (element instanceof InvokeInstruction call
                && call.owner().asInternalName().startsWith("java/")) {
            ClassDesc owner = replacement(name(call), staticType(call));
            if (owner != null) {
                code.invokestatic(owner, call.name().stringValue(), staticType(call));
                return;
            }
            if (LOCKING.matcher(name(call)).matches()) {
                beforeLock(code, method);
            }
        } else if (element instanceof InvokeDynamicInstruction call) {
            ConstantDesc[] arguments =
                    call.bootstrapArgs().stream().map(this::replaceReference).toArray(ConstantDesc[]::new);
            code.invokedynamic(DynamicCallSiteDesc.of(
                    call.bootstrapMethod(), call.name().stringValue(), call.typeSymbol(), arguments));
            return;
        } else if (element instanceof MonitorInstruction monitor && monitor.opcode() == Opcode.MONITORENTER) {
            beforeLock(code, method);
        } else if (element instanceof FieldInstruction field && isStoreOfCounter(field)) {
            beforeStoreOfCounter(code);
        }
        writeWithSimulatedMonitors(code, element);
    }

    private static void beforeSharing(CodeBuilder code, String place) {
        code.ldc(place).invokestatic(CALLS, "beforeSharing", MethodTypeDesc.of(CD_void, CD_String));
    }

    void beforeStoreOfCounter(CodeBuilder code) {
        code.dup().invokestatic(CALLS, "resetInEachRun", MethodTypeDesc.of(CD_void, CD_Object));
    }

    private static boolean isStoreOfCounter(FieldInstruction field) {
        return field.opcode() == Opcode.PUTSTATIC
                && field.typeSymbol().displayName().matches("Atomic(Integer|Long)");
    }

    /** Only the first run of a JVM computes a lazy value, so no thread may switch there. Metrics decide nothing. */
    void beforeLock(CodeBuilder code, MethodModel method) {
        if (!name(method).contains("$lzycompute") && !self.packageName().contains("metrics")) {
            code.loadConstant(name(method).hashCode());
            code.invokestatic(CALLS, "beforeLock", MethodTypeDesc.of(CD_void, CD_int));
        }
    }

    /** Replaces a method reference such as {@code System::nanoTime}. */
    private ConstantDesc replaceReference(ConstantDesc constant) {
        if (constant instanceof DirectMethodHandleDesc target
                && target.owner().packageName().startsWith("java.")) {
            ClassDesc owner =
                    replacement(target.owner().displayName() + "." + target.methodName(), target.invocationType());
            if (owner != null) {
                return MethodHandleDesc.ofMethod(
                        DirectMethodHandleDesc.Kind.STATIC, owner, target.methodName(), target.invocationType());
            }
        }
        return constant;
    }

    ClassDesc replacement(String name, MethodTypeDesc type) {
        return CLOCKS.contains(name) ? SIMULATION : REPLACED.get(name + type.descriptorString());
    }

    static Map<String, ClassDesc> replacements(Class<?>... classes) {
        Map<String, ClassDesc> owners = new HashMap<>();
        for (Class<?> owner : classes) {
            for (Method method : owner.getMethods()) {
                for (Replaces replaces : method.getAnnotationsByType(Replaces.class)) {
                    MethodType type = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
                    String name = replaces.value().getSimpleName() + "." + method.getName();
                    owners.put(name + type.descriptorString(), ClassDesc.of(owner.getName()));
                }
            }
        }
        return owners;
    }
}
