package servers.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;

/**
 * The check for programs with state: each key ends with the value that it has without faults.
 *
 * <p>That says nothing about a result which depends on the time, on chance, or on the order between partitions. So a
 * topic counts only if several runs without faults agree on it, which have other orders of messages, and pauses.
 */
final class Comparison {
    private static final int RUNS = 3;

    private final Judged first;
    private final Options options;
    private final LongFunction<Judged> playWithoutFaults;
    /** It is null until a run differs or the search ends, because a failure of another kind does not need it. */
    private Set<String> agreed;

    private int compared;

    Comparison(Judged first, Options options, LongFunction<Judged> playWithoutFaults) {
        this.first = first;
        this.options = options;
        this.playWithoutFaults = playWithoutFaults;
    }

    /** Adds a finding to a run for each topic in which it differs. */
    void check(Judged run) {
        if (run.results == null || first.results == null) {
            return;
        }
        compared++;
        for (String topic : first.results.topics()) {
            List<Results.Difference> differences = run.results.differences(topic, first.results, options.showsValues);
            if (!differences.isEmpty() && agreed().contains(topic)) {
                boolean isAllowed = options.allowed.contains(Finding.DIFFERENT_RESULT);
                (isAllowed ? run.allowed : run.findings).add(Finding.ofResults(topic, differences, run.activity));
            }
        }
    }

    /** Returns what a search without a finding has compared, or null. It adds the rest to the gaps. */
    String summary(List<Gap> gaps) {
        if (first.results == null) {
            return null;
        }
        if (first.results.topics().isEmpty()) {
            gaps.add(new Gap("results", "the state of the program, because it writes no record with a key"));
            return null;
        }
        List<String> checked = new ArrayList<>();
        for (String topic : first.results.topics()) {
            if (agreed().contains(topic)) {
                checked.add(Words.counted(first.results.keyCount(topic), "key") + " of " + topic);
            } else {
                gaps.add(new Gap("results", "the last values in " + topic + ", as they differ even without faults"));
            }
        }
        return checked.isEmpty()
                ? null
                : "the last values of " + Words.list(checked) + " in " + Words.counted(compared, "run")
                        + ", with those on which " + RUNS + " runs without faults agree";
    }

    private Set<String> agreed() {
        if (agreed == null) {
            agreed = new TreeSet<>(first.results.topics());
            for (long seed = 1; seed < RUNS && !agreed.isEmpty(); seed++) {
                Results other = playWithoutFaults.apply(seed).results;
                agreed.removeIf(topic -> other == null
                        || !other.differences(topic, first.results, false).isEmpty());
            }
        }
        return agreed;
    }
}
