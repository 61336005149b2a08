package servers.program;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** The faults of {@code --fault}, as {@code wire/src/trial/faults.rs} has them, and the storm, which it cannot name. */
enum Strike {
    KILL_BEFORE_COMMIT(Need.READS),
    KILL_DURING_WRITE(Need.WRITES),
    ISOLATE_LEADER(),
    LOSE_ACK(Need.WRITES),
    KILL_AFTER_COMMIT(Need.COMMITS),
    DEPLOY(),
    REFUSE_WRITE(Need.WRITES),
    ZOMBIE(Need.GROUP),
    TOO_FEW_REPLICAS(Need.WRITES),
    ABORT_TRANSACTION(Need.WRITES, Need.TRANSACTIONS),
    ABORT_INPUT(Need.INPUT),
    SECOND_INSTANCE(Need.GROUP),
    OUTAGE(),
    MOVE_COORDINATOR(Need.COMMITS),
    PAUSE_MEMBER(Need.GROUP),
    LOSE_DISK(),
    UNCLEAN_ELECTION(Need.UNCLEAN),
    STORM();

    private final List<Need> needs;

    /** What a program has to do so that a fault can hit it. */
    private enum Need {
        WRITES("the program writes nothing", stage -> !stage.activity.writtenTopics.isEmpty()),
        READS("the program reads nothing", stage -> stage.activity.lastReadMs >= 0),
        COMMITS("the program commits no offsets", stage -> stage.activity.lastCommitMs >= 0),
        GROUP("the program is no member of a group", stage -> !stage.activity.members.isEmpty()),
        TRANSACTIONS("the program has no transactions", stage -> stage.activity.hasTransactions),
        INPUT("the program has no input", stage -> !stage.feeder.counts.isEmpty()),
        UNCLEAN("no topic of the program allows it", stage -> stage.allowsUncleanElection);

        private final String otherwise;
        private final Predicate<Stage> isMet;

        Need(String otherwise, Predicate<Stage> isMet) {
            this.otherwise = otherwise;
            this.isMet = isMet;
        }
    }

    Strike(Need... needs) {
        this.needs = List.of(needs);
    }

    static Strike named(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Whether {@code --fault} can choose it. */
    boolean hasFlag() {
        return this != STORM;
    }

    /** Two faults show other mistakes at a second moment, so each round has them twice. */
    int moments() {
        return this == ZOMBIE || this == OUTAGE ? 2 : 1;
    }

    /** Returns why it cannot hit the program of a run that has ended, or null if it can. */
    String exemption(Stage ended) {
        return needs.stream()
                .filter(need -> !need.isMet.test(ended))
                .map(need -> need.otherwise)
                .findFirst()
                .orElse(null);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
