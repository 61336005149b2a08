package servers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import servers.clients.Stalls.Stall;
import servers.runtime.Scheduler;
import servers.state.Outages;
import servers.state.Outages.Note;

/** Reports how long the outages of a script have lasted, for {@code real/src/servers/durations.rs}. */
final class Durations {
    /** The timeline leaves out shorter stalls, because each record waits for a moment. */
    private static final long NOTABLE_NS = 200 * Scheduler.MS;

    private Durations() {}

    static Map<String, Object> of(Outages outages, List<Stall> stalls) {
        List<Note> timeline = new ArrayList<>(outages.timeline());
        for (Stall stall : stalls) {
            if (stall.lengthNs() >= NOTABLE_NS) {
                String producer = "producer " + stall.producer();
                String waited = " has waited %.2f s for ".formatted(stall.lengthNs() / 1e9);
                timeline.add(new Note(stall.fromNs(), producer + " begins to wait for " + stall.partition()));
                timeline.add(new Note(stall.toNs(), producer + waited + stall.partition()));
            }
        }
        timeline.sort(Comparator.comparingLong(Note::ns));

        Map<String, Object> report = new HashMap<>();
        report.put("without_leader_ns", outages.longestLeaderlessNs());
        report.put(
                "without_writes_ns",
                stalls.stream().map(Stall::lengthNs).max(Long::compare).orElse(null));
        report.put("in_sync_since_ns", outages.inSyncSinceNs());
        report.put(
                "timeline",
                timeline.stream().map(note -> List.of(note.ns(), note.text())).toList());
        return report;
    }
}
