package harness.cluster;

import harness.release.Blanks;
import harness.release.Members;
import harness.release.Values;
import harness.release.Wiring;
import harness.report.Report;
import harness.runtime.Disk;
import harness.runtime.Loop;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.apache.kafka.common.requests.AssignReplicasToDirsResponse;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.controller.QuorumFeatures;
import org.apache.kafka.metadata.bootstrap.BootstrapMetadata;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.internals.MemoryBatchReader;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.MetadataVersion;

/** Kafka's {@code QuorumController} on a {@link MetadataLog}. This class does the work of {@code ControllerApis}. */
final class Controller extends Node {
    static final String NAME = "controller";
    static final int ID = Integer.MAX_VALUE;

    /** The clock advances only by the delay of a periodic task that has more work, so it never reaches this period. */
    private static final long PERIOD_MS = TimeUnit.DAYS.toMillis(1);

    /** More than the delay of a task that is scheduled to run at once. */
    private static final long IMMEDIATE_DELAY_MS = 1000;

    private static final QuorumFeatures FEATURES =
            new QuorumFeatures(ID, QuorumFeatures.defaultSupportedFeatureMap(false), List.of(ID));

    private final MetadataLog log;
    private QuorumController kafka;
    private RaftClient.Listener<ApiMessageAndVersion> listener;
    private int committed;
    private String sessions = "";
    private boolean mayHaveNews;

    Controller(Cluster cluster) {
        super(cluster);
        log = cluster.metadata();
    }

    void start(boolean hasElr) {
        BootstrapMetadata bootstrap = BootstrapMetadata.fromVersion(MetadataVersion.latestProduction(), "sim")
                .copyWithFeatureRecord("eligible.leader.replicas.version", (short) (hasElr ? 1 : 0));
        run(() -> {
            kafka = new QuorumController.Builder(ID, Cluster.ID)
                    .setRaftClient(Values.cast(Blanks.implement(
                            RaftClient.class, (client, method, arguments) -> raft(method.getName(), arguments))))
                    .setConfigSchema(KafkaRaftServer.configSchema())
                    .setQuorumFeatures(FEATURES)
                    .setBootstrapMetadata(bootstrap)
                    .setSessionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(PERIOD_MS))
                    .setUncleanLeaderElectionCheckIntervalMs(PERIOD_MS)
                    .setLeaderImbalanceCheckIntervalNs(OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(PERIOD_MS)))
                    .setFatalFaultHandler(FAULTS)
                    .setNonFatalFaultHandler(FAULTS)
                    .build();
            elect();
        });
    }

    /** Calls a method of the controller for an operator, and returns its result or its exception. */
    Object command(String method, Object... arguments) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiVersion((short) 4);
        ControllerRequestContext context =
                new ControllerRequestContext(header, KafkaPrincipal.ANONYMOUS, OptionalLong.empty());
        Object[] result = new Object[1];
        run(() -> Wiring.of(arguments)
                .and(context)
                .<CompletableFuture<?>>call(kafka, method)
                .whenComplete((value, e) -> result[0] = e == null ? value : e));
        return result[0];
    }

    /** Ends the sessions of one broker, as if only its heartbeats had been missing. */
    void expire(int broker) {
        Map<Object, Long> contacts = contactTimes();
        contacts.replaceAll((session, time) -> Members.<Integer>get(session, "id") == broker ? 0 : time);
        // The task ends one session at a time, and those of earlier processes can still be there.
        for (int round = contacts.size(); round > 0 && contacts.containsValue(0L); round--) {
            runTask("maybeFenceStaleBroker");
        }
    }

    /** Runs one of the periodic tasks now. */
    void runTask(String name) {
        mayHaveNews = true;
        Object tasks = Members.get(kafka, "periodicControl");
        run(() -> Members.call(
                tasks, "reschedule", Members.<Map<String, ?>>get(tasks, "tasks").get(name), true, false));
        advanceTo(nowMs() + IMMEDIATE_DELAY_MS);
        run(() -> loops().forEach(Loop::wake));
    }

    /** Notes that a session may have lost its process. */
    void brokerEnded() {
        mayHaveNews = true;
    }

    /** Reports the brokers that have a session, and those of them whose registered process is not running. */
    void observe() {
        if (!mayHaveNews) {
            return;
        }
        mayHaveNews = false;
        int[] all = contactTimes().keySet().stream()
                .filter(this::isRegistered)
                .mapToInt(session -> Members.get(session, "id"))
                .sorted()
                .toArray();
        int[] orphaned = Arrays.stream(all).filter(this::isOrphaned).toArray();
        String now = Arrays.toString(all) + Arrays.toString(orphaned);
        if (!now.equals(sessions)) {
            sessions = now;
            Report.add("sessions").list(all).list(orphaned);
        }
    }

    @Override
    public Disk disk() {
        return null;
    }

    @Override
    boolean isServing() {
        return true;
    }

    @Override
    void handle(Call call) {
        mayHaveNews = true;
        Envelope envelope = call.envelope();
        AbstractRequest request = envelope.context().parseRequest(envelope.bytes()).request;
        ControllerRequestContext context = new ControllerRequestContext(
                envelope.context().header.data(), KafkaPrincipal.ANONYMOUS, OptionalLong.empty());
        run(() -> decide(context, request)
                .whenComplete((response, e) -> call.respond(e == null ? response : request.getErrorResponse(0, e))));
    }

    @Override
    protected void adopt(Thread thread) {}

    /** Its periodic tasks run only on request. */
    @Override
    protected Runnable wakeAt(long timeMs, Loop loop) {
        return null;
    }

    @Override
    protected void halted(String reason) {
        throw new IllegalStateException("the controller has halted: " + reason);
    }

    private CompletableFuture<AbstractResponse> decide(ControllerRequestContext context, AbstractRequest request) {
        if (request.data() instanceof AlterPartitionRequestData data) {
            return kafka.alterPartition(context, data).thenApply(AlterPartitionResponse::new);
        }
        if (request.data() instanceof AssignReplicasToDirsRequestData data) {
            return kafka.assignReplicasToDirs(context, data).thenApply(AssignReplicasToDirsResponse::new);
        }
        if (request.data() instanceof BrokerRegistrationRequestData data) {
            return kafka.registerBroker(context, data)
                    .thenApply(reply -> new BrokerRegistrationResponse(
                            new BrokerRegistrationResponseData().setBrokerEpoch(reply.epoch())));
        }
        return kafka.processBrokerHeartbeat(context, (BrokerHeartbeatRequestData) request.data())
                .thenApply(reply -> new BrokerHeartbeatResponse(new BrokerHeartbeatResponseData()
                        .setIsCaughtUp(reply.isCaughtUp())
                        .setIsFenced(reply.isFenced())
                        .setShouldShutDown(reply.shouldShutDown())));
    }

    private Object raft(String method, Object[] arguments) {
        return switch (method) {
            case "register" -> listener = Values.cast(arguments[0]);
            case "prepareAppend" -> log.append(Values.cast(arguments[1]));
            case "schedulePreparedAppend" -> commit();
            case "logEndOffset" -> log.lastOffsetOf(log.size()) + 1;
            case "leaderAndEpoch" -> log.leader();
            case "resign" -> elect();
            case "kraftVersion" -> KRaftVersion.KRAFT_VERSION_0;
            case "latestSnapshotId" -> Optional.empty();
            default -> throw new NoSuchMethodError("the harness lacks RaftClient." + method);
        };
    }

    /** A controller resigns after an unexpected exception, and as the only voter it is elected again. */
    private Object elect() {
        mayHaveNews = true;
        listener.handleLeaderChange(log.elect());
        return null;
    }

    private Object commit() {
        if (committed < log.size()) {
            listener.handleCommit(MemoryBatchReader.of(log.from(committed), reader -> {}));
            committed = log.size();
        }
        return null;
    }

    private Map<Object, Long> contactTimes() {
        Object heartbeats = Members.get(Members.get(kafka, "clusterControl"), "heartbeatManager");
        return Members.get(Members.get(heartbeats, "tracker"), "contactTimes");
    }

    private boolean isRegistered(Object session) {
        return log.image().cluster().broker(Members.get(session, "id")).epoch() == Members.<Long>get(session, "epoch");
    }

    private boolean isOrphaned(int id) {
        Broker running = cluster().broker(id);
        return !running.isAlive()
                || !running.incarnation()
                        .equals(log.image().cluster().broker(id).incarnationId());
    }
}
