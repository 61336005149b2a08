package harness.fixes;

import harness.boot.Hook;
import harness.release.Members;
import harness.release.Values;
import harness.runtime.Machine;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A broker starts clean although a directory has left {@code log.dirs}, so it stays eligible without its records.
 *
 * <p>In Kafka, {@code .kafka_cleanshutdown} would list the configured directories, and {@code
 * LogManager.readBrokerEpochFromCleanShutdownFiles} would find no epoch if one of them is missing.
 */
public final class DroppedDirectory {
    /** The configured directories of each disk, when its markers were written. */
    private static final Notes<Set<?>> LISTED = new Notes<>();

    private DroppedDirectory() {}

    @Hook.Before("LogManager.shutdown")
    public static void listDirectories(Object manager, Object[] arguments) {
        LISTED.put(Machine.current().disk(), configured(manager));
    }

    @Hook.After("LogManager.readBrokerEpochFromCleanShutdownFiles")
    public static Object compareDirectories(Object result, Object manager, Object[] arguments) {
        Set<?> listed = LISTED.get(Machine.current().disk());
        boolean lacksOne = listed != null && !configured(manager).containsAll(listed);
        boolean isClean = ((OptionalLong) result).isPresent();
        return lacksOne && isClean && Fixes.applies("dropped-directory") ? OptionalLong.empty() : result;
    }

    private static Set<?> configured(Object manager) {
        return Set.copyOf(Values.collection(Members.get(manager, "logDirs")));
    }
}
