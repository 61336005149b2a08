package harness.fixes;

/**
 * Without ELR, the last replica in the ISR stays there and leads, although its disk has lost records.
 *
 * <p>Kafka has the fix from 4.0 on, as the feature {@code eligible.leader.replicas.version}. It changes a run from its
 * start, so each run without the feature reports this defect.
 */
public final class Kip966 {
    private Kip966() {}

    /** Returns true if a new cluster gets the feature. */
    public static boolean hasElr(boolean isConfigured) {
        return isConfigured || Fixes.applies("kip-966");
    }
}
