package servers.storms;

import com.fasterxml.jackson.databind.JsonNode;
import harness.release.Misfit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import servers.net.Endpoint;
import servers.net.Network;
import servers.runtime.Scheduler;
import servers.runtime.SimulatedProcess;
import servers.state.Alarms;
import servers.state.KafkaState;
import servers.storms.Fault.Target;
import servers.storms.Problem.Symptom;

/** One run: storms of dense faults alternate with calm periods, in which the cluster must recover and is checked. */
public final class Storms {
    /** The time between two looks at the replicas, which is shorter than nearly all faults. */
    private static final int WATCH_MS = 20;
    /** The longest pause of a producer. Groups need few records. */
    private static final int PAUSE_MS_MAX = 640;

    private static final int PAUSE_WITH_GROUPS_MS_MAX = 1_600;

    private final Context context;
    private final Scenario scenario;
    private final JsonNode order;
    private final Workload workload;
    private final Timeouts timeouts;
    private final Hosts hosts;
    private final DiskFaults disks;
    private final MessageFaults messages;
    private final Refusals refusals;
    private final KnownBugs knownBugs;
    private final Checks checks;
    private final Candidates candidates;
    private final ThreadPauses pauses;
    private final CompactedLogs compacted;
    private final CommittedOffsets offsets;
    private final SideClients sideClients;
    private final Administrator administrator;
    private final Map<String, Properties> servers = new TreeMap<>();
    /** Only the first incomplete replica of a partition counts, because the others can have copied it. */
    private final Set<TopicPartition> incomplete = new HashSet<>();

    private final List<Writer> writers = new ArrayList<>();
    private final Map<String, Member> members = new TreeMap<>();
    /** The faults that have happened, in their order. */
    private final List<Fault> happened = new ArrayList<>();
    /** The first outcome with each harm and cause. */
    private final Set<Outcome> outcomes = new TreeSet<>(Outcome.ORDER);

    private Operator operator;
    private boolean isOver;

    /** The order has the scenario. For a replay it also has the workload, the features and the faults. */
    public Storms(
            Scheduler scheduler,
            Network network,
            KafkaState state,
            Alarms alarms,
            Consumer<String> notes,
            JsonNode order,
            long seed) {
        this.order = order;
        scenario = new Scenario(order);
        context = new Context(scheduler, scenario, state, alarms, notes);
        if (isReplay()) {
            workload = Workload.named(order.get("workload").asText(), scenario);
            Scenario.texts(order.path("features")).forEach(word -> context.features.add(Feature.named(word)));
        } else {
            workload = Workload.of(seed, scenario);
            context.features.addAll(Feature.draw(scenario, workload, context.draws("features")));
        }
        timeouts = new Timeouts(scenario);
        hosts = new Hosts(context, network);
        disks = new DiskFaults(context, hosts);
        knownBugs = new KnownBugs(context, disks, members.values());
        refusals = new Refusals(context, (problem, error) -> add(problem, knownBugs.ofLivelock(problem, error.name())));
        candidates = new Candidates(context, this::onIncomplete);
        messages = new MessageFaults(context, happened::add);
        checks = new Checks(context, hosts);
        pauses = new ThreadPauses(context, happened::add);
        compacted = new CompactedLogs(context);
        offsets = new CommittedOffsets(context);
        sideClients = new SideClients(context, compacted, offsets);
        administrator = new Administrator(context, servers);
        alarms.hasDiskErrors = context.withDiskErrors::contains;
        alarms.onError = knownBugs::onError;
        alarms.judge = this::isFinding;
    }

    /** Returns the settings that the servers need besides those of the scenario. */
    public Map<String, String> settingsOfServers() {
        Map<String, String> settings = Timeouts.ofServers(scenario.settings);
        // Otherwise a producer would create a deleted topic again, with one replica.
        settings.put("auto.create.topics.enable", "false");
        settings.putAll(Feature.settings(context.features));
        return settings;
    }

    /** Returns the flags of {@code kafka-storage format} that the features need. */
    public List<String> formatFlags() {
        return Feature.formatFlags(context.features);
    }

    public void addServer(SimulatedProcess process, Callable<SimulatedProcess> starter, Properties settings) {
        hosts.add(process, starter);
        servers.put(process.host, settings);
        String[] folders = settings.getProperty("log.dirs").split(",");
        // Several log directories lie in one folder, which has nothing else.
        disks.directories.put(
                process.host, folders.length > 1 ? Path.of(folders[0]).getParent() : Path.of(folders[0]));
    }

    public void onSend(Endpoint sender, byte[] request) {
        refusals.onSend(sender, request);
    }

    public void onRequest(Endpoint sender, String api) {
        messages.offer(sender, api);
    }

    public void onArrival(Endpoint sender, byte[] message) {
        refusals.onArrival(sender, message);
        if (!sender.isClient) {
            knownBugs.onResponse(sender.peer().host());
        }
    }

    public void onLateRequest(Endpoint sender, String api) {
        knownBugs.onLateRequest(api, sender.host(), sender.peer().host());
    }

    /** Begins the run on a cluster that has its topics, and passes its result on. */
    public void start(String bootstrap, Consumer<Object> done) {
        context.bootstrap = bootstrap;
        context.remarks.add(timeouts.remark());
        if (scenario.isBefore(4, 0)
                && scenario.clients.stream().map(Member::protocol).anyMatch("consumer"::equals)) {
            context.remarks.add("group.protocol=consumer is not checked before Kafka 4.0: all members are classic");
        }
        context.scheduler.slowBusyLoops();
        context.scheduler.expectsSpinning = context.features.contains(Feature.LOG_DIRECTORIES);
        if (pausesThreads()) {
            pauses.watch();
        }
        context.scheduler.disk().faults = disks;
        disks.onShortenedSegment = knownBugs::onShortenedSegment;
        context.state.narrate(context::note);
        context.state.onChange = knownBugs::onChange;
        context.state.onOtherCall = knownBugs;
        context.state.partitions().stream()
                .filter(partition -> scenario.topics.containsKey(partition.id().topic()))
                .forEach(scenario.partitions::add);
        Collection<List<Fault>> storms = plan();
        storms.forEach(faults -> faults.forEach(disks::prepare));
        startClients();
        watch();
        new SimulatedProcess(context.scheduler, "checker").spawn("the check of a storm", () -> {
            run(storms);
            done.accept(result());
        });
    }

    private boolean isReplay() {
        return order.has("faults");
    }

    /** In an outage, a paused thread would make more than a minority faulty. */
    private boolean pausesThreads() {
        return context.features.contains(Feature.THREAD_PAUSES) && workload != Workload.MAJORITY;
    }

    /** Returns the faults of each storm. The first is the storm itself. */
    private Collection<List<Fault>> plan() {
        Stream<Fault> faults = isReplay()
                ? Scenario.texts(order.get("faults")).stream().map(Fault::parse)
                : IntStream.rangeClosed(1, scenario.storms).boxed().flatMap(this::draw);
        Map<Integer, List<Fault>> storms = faults.sorted(Comparator.comparingLong(Fault::atMs))
                .collect(Collectors.groupingBy(Fault::storm, TreeMap::new, Collectors.toList()));
        for (List<Fault> storm : storms.values()) {
            Fault period = storm.getFirst();
            for (Fault fault : storm) {
                if (period.kind().target != Target.PERIOD || fault.atMs() > period.lengthMs()) {
                    throw new IllegalStateException("`" + fault + "` is not within a storm() or an outage()");
                }
            }
        }
        return storms.values();
    }

    private Stream<Fault> draw(int storm) {
        List<Fault> faults =
                FaultPlan.draw(scenario, workload, context.features, context.draws("storm " + storm), storm);
        Draws ofCommands = context.draws("commands of storm " + storm);
        return Stream.concat(
                faults.stream(), CommandPlan.draw(scenario, workload, context.features, ofCommands, faults).stream());
    }

    private void startClients() {
        SideTopic.of(context.features).forEach(administrator::create);
        sideClients.start();
        operator = new Operator(context);
        for (Scenario.Client client : workload.clients(scenario)) {
            if (client.role() == Scenario.Role.MEMBER) {
                Member member = new Member(context, client);
                members.put(client.host(), member);
                hosts.add(member.start(), member::start);
            } else {
                int pauseMsMax = workload == Workload.GROUPS ? PAUSE_WITH_GROUPS_MS_MAX : PAUSE_MS_MAX;
                Writer writer = new Writer(context, client, pauseMsMax, problem -> onFailedAbort(problem, client));
                writers.add(writer);
                hosts.add(writer.start(), writer::start);
            }
        }
    }

    /** It runs in a timer, because a thread would change the order of Kafka's threads. */
    private void watch() {
        try {
            candidates.check();
            context.after(WATCH_MS, this::watch);
        } catch (Misfit | ClassCastException e) {
            context.scheduler.fail("the replicas of this Kafka cannot be read: " + e.getMessage());
        }
    }

    /** After a harm, Kafka may rightly complain about the state that the harm has left. */
    private boolean isFinding(Alarms.Alarm alarm) {
        knownBugs.onAlarm(alarm);
        return !KnownAlarms.isHarmless(alarm) && outcomes.stream().noneMatch(Outcome::endsRun);
    }

    private void onIncomplete(Problem problem, int broker) {
        if (incomplete.add(problem.partition())) {
            add(problem, knownBugs.ofCandidate(problem, broker));
        }
    }

    /** Before KIP-890 each timeout fences a producer, and so does a late copy of its own request for an epoch. */
    private void onFailedAbort(Problem problem, Scenario.Client client) {
        if (context.state.featureLevel("transaction.version") >= 2
                && !refusals.hasUnanswered(client.host(), ApiKeys.INIT_PRODUCER_ID)) {
            add(problem, knownBugs.ofFailedAbort(problem, client.properties().get("transactional.id")));
        }
    }

    private void run(Collection<List<Fault>> storms) throws InterruptedException {
        writers.forEach(writer -> writer.resume(0));
        calm();
        for (List<Fault> faults : storms) {
            Map<Boolean, List<Fault>> inCalm = faults.stream()
                    .skip(1)
                    .collect(Collectors.partitioningBy(fault -> fault.kind() == Fault.Kind.REDEPLOY));
            if (goesOn()) {
                storm(faults.getFirst(), inCalm.get(false));
                calm();
            }
            for (Fault deployment : inCalm.get(true)) {
                if (goesOn() && checksGroups()) {
                    redeploy(deployment);
                }
            }
        }
    }

    private void redeploy(Fault deployment) throws InterruptedException {
        Member restarted = members.get(deployment.argument(0));
        // A second needless move would add nothing to the answer, and each takes the full wait.
        boolean isReported =
                outcomes.stream().anyMatch(outcome -> outcome.problem().symptom() == Symptom.NEEDLESS_MOVE);
        List<Member> owners = members.values().stream()
                .filter(member -> !isReported && member != restarted && member.hasStickyPartition())
                .toList();
        cause(deployment);
        await(() -> unsettledGroup().or(() -> Checks.first(owners, Member::displaced)));
    }

    /** After a violation during a storm, the calm still checks whether it has harmed a record. */
    private boolean goesOn() {
        // A saved run has only the storms that have happened, and an older one may have gone on after an alarm.
        boolean hasNewAlarm = !isReplay() && alarms().anyMatch(outcome -> outcome.bug() == null);
        return !isOver && !hasNewAlarm && outcomes.stream().noneMatch(Outcome::endsRun);
    }

    private Stream<Outcome> alarms() {
        return context.alarms.findings().stream().map(alarm -> Outcome.of(alarm, knownBugs.ofAlarm(alarm)));
    }

    private void storm(Fault period, List<Fault> faults) throws InterruptedException {
        Thread.sleep(Context.POLL_MS - context.nowMs() % Context.POLL_MS);
        context.note("storm " + period.storm() + " begins");
        happened.add(period);
        writers.forEach(writer -> writer.resume(period.storm()));
        boolean isOutage = period.kind() == Fault.Kind.OUTAGE;
        CompletableFuture<Void> ended = new CompletableFuture<>();
        sideClients.resume(period.storm());
        if (isReplay() || isOutage) {
            messages.repeat(period, withTarget(faults, Target.MESSAGE));
        } else {
            messages.draw(period);
        }
        if (pausesThreads()) {
            pauses.draw(period);
        } else {
            pauses.repeat(period, withTarget(faults, Target.THREAD));
        }
        for (Fault fault : faults) {
            if (fault.kind().target == Target.MESSAGE || fault.kind().target == Target.THREAD) {
                continue;
            }
            context.after(fault.atMs(), () -> {
                CompletableFuture<Void> expired = new CompletableFuture<>();
                expired.runAfterEither(ended, cause(fault));
                if (!isOutage) {
                    context.after(fault.lengthMs(), () -> expired.complete(null));
                }
            });
        }
        Thread.sleep(period.lengthMs());
        endStorm(isOutage, ended);
    }

    private void endStorm(boolean isOutage, CompletableFuture<Void> ended) throws InterruptedException {
        sideClients.rest();
        if (!messages.end().isEmpty()) {
            context.remarks.add("some faults have met no request, so this run differs from the saved one");
        }
        if (!pauses.end().isEmpty()) {
            context.remarks.add("some pauses have met no thread, so this run differs from the saved one");
        }
        if (isOutage) {
            awaitWrites(Symptom.NO_MAJORITY_WRITES);
        }
        context.after(0, () -> ended.complete(null));
        do {
            Thread.sleep(Context.POLL_MS);
        } while (messages.holdsMessages() || pauses.holdsThread() || !operator.isIdle() || !administrator.isIdle());
        context.note("all faults have ended");
    }

    private static List<Fault> withTarget(List<Fault> faults, Target target) {
        return faults.stream().filter(fault -> fault.kind().target == target).toList();
    }

    /** Begins a fault, and returns what ends it. */
    private Runnable cause(Fault fault) {
        happened.add(fault);
        try {
            switch (fault.kind().target) {
                case HOST -> {
                    return hosts.cause(fault);
                }
                case DISK -> {
                    return disks.cause(fault);
                }
                case TOPIC -> operator.execute(fault);
                case FEATURE -> administrator.execute(fault);
                case MEMBER ->
                    Objects.requireNonNull(members.get(fault.argument(0)), "this run has no such member")
                            .change(fault);
                case PERIOD, MESSAGE, THREAD -> throw new IllegalArgumentException("its storm has begun already");
            }
        } catch (IllegalArgumentException | NullPointerException e) {
            context.scheduler.fail("`" + fault + "` cannot happen: " + e.getMessage());
        }
        return () -> {};
    }

    private void calm() throws InterruptedException {
        if (isOver) {
            return;
        }
        long metadataOffset = context.state.metadataOffset();
        Supplier<Optional<Problem>> unrecovered = () -> {
            operator.restoreTopics();
            return checks.unrecovered(metadataOffset);
        };
        boolean writes = await(unrecovered) && awaitWrites(Symptom.NO_WRITES);
        writers.forEach(Writer::rest);
        // A timeout that a fault has started can still expire now, so all conditions have to hold together.
        boolean isQuiet = writes
                && await(() -> unrecovered
                        .get()
                        .or(() -> Checks.first(writers, Writer::unfinished))
                        .or(checks::lagging));
        checks.diverged().forEach(this::report);
        if (isQuiet) {
            checkCompaction();
            checkRecords();
            checkOffsets();
        }
        if (!isOver && await(() -> checks.moving().or(this::unservedClient)) && goesOn()) {
            context.note("the checks pass, with " + context.ledger.acknowledged + " acknowledged records");
            knownBugs.forget();
            context.withDiskErrors.clear();
        }
    }

    private Optional<Problem> unsettledGroup() {
        return Checks.first(members.values(), member -> member.unsettled(members.values()));
    }

    private Optional<Problem> unservedClient() {
        if (!checksGroups()) {
            return Optional.empty();
        }
        return unsettledGroup().or(refusals::current).or(() -> Checks.first(members.values(), Member::unread));
    }

    /** After a known bug has left a partition without an owner, the run only goes on for the other checks. */
    private boolean checksGroups() {
        return outcomes.stream().noneMatch(outcome -> outcome.problem().symptom() == Symptom.NO_OWNER);
    }

    private void checkRecords() throws InterruptedException {
        Reader reader = new Reader(context);
        if (await(reader::poll)) {
            operator.forgetFailedDeletions();
            context.ledger.judge(reader.offsets).forEach(this::report);
        }
        reader.close();
    }

    private void checkCompaction() {
        if (context.features.contains(Feature.COMPACTION)) {
            compacted.problems().forEach(this::report);
        }
    }

    private void checkOffsets() throws InterruptedException {
        if (offsets.hasCommits() && !isOver) {
            Admin admin = Admin.create(context.clientProperties(Administrator.TIMEOUTS));
            await(() -> offsets.missing(admin));
            admin.close();
        }
    }

    private boolean awaitWrites(Symptom symptom) throws InterruptedException {
        long sinceMs = context.nowMs();
        return await(() -> {
            // A late copy of a deletion can be committed after the cluster has seemed to be healthy.
            operator.restoreTopics();
            return Checks.first(writers, writer -> writer.unwrittenSince(sinceMs, symptom));
        });
    }

    /** Waits until a check passes. Otherwise its last problem is an outcome. */
    private boolean await(Supplier<Optional<Problem>> check) throws InterruptedException {
        long limitMs = context.nowMs() + timeouts.patienceMs();
        for (Optional<Problem> problem = check.get(); problem.isPresent(); problem = check.get()) {
            if (context.nowMs() >= limitMs) {
                boolean isOutage = problem.get().symptom() == Symptom.NO_MAJORITY_WRITES;
                report(problem.get()
                        .withSuffix(", after " + timeouts.patienceMs() / 1_000
                                + (isOutage ? " s with a healthy majority" : " s without a fault")));
                return false;
            }
            Thread.sleep(Context.POLL_MS);
        }
        return true;
    }

    private void report(Problem problem) {
        if (happened.isEmpty() && problem.symptom() == Symptom.NO_WRITES) {
            // The settings may forbid each write, which is no bug.
            context.unchecked.add("storms, as " + problem.text());
            isOver = true;
            return;
        }
        isOver |= add(problem, knownBugs.causeOf(problem)).endsRun();
    }

    private Outcome add(Problem problem, Optional<KnownBugs.Cause> cause) {
        Outcome outcome = Outcome.of(problem, cause);
        if (outcomes.add(outcome)) {
            context.note("a check fails: " + problem.text());
        }
        return outcome;
    }

    private Map<String, Object> result() {
        Map<String, Object> storms = new TreeMap<>();
        storms.put("workload", workload.word());
        List<String> features = context.features.stream()
                .filter(Feature::isSaved)
                .map(Feature::word)
                .toList();
        storms.put("features", features);
        storms.put("pauses", pauses.sentences);
        storms.put("faults", Shrinking.lines(happened));
        storms.put("removable", Shrinking.removableLines(happened, features));
        storms.put("remarks", context.remarks);
        Map<String, Object> result = new TreeMap<>();
        result.put("storms", storms);
        result.put("has_faults", happened.stream().anyMatch(fault -> fault.kind().target != Target.PERIOD));
        result.put(
                "outcomes",
                Stream.concat(outcomes.stream(), alarms())
                        .sorted(Outcome.ORDER)
                        .map(Outcome::json)
                        .toList());
        result.put("unchecked", context.unchecked);
        result.put("failures", context.alarms.exceptions());
        result.put("sent", context.ledger.sent);
        result.put("acknowledged", context.ledger.acknowledged);
        result.put("read", context.ledger.read);
        return result;
    }
}
