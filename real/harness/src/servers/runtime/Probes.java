package servers.runtime;

import java.util.Set;

/** Shows a few of Kafka's objects to an observer. Looking at them does not change the run. */
public final class Probes {
    public static final String IMAGE = "MetadataImage.<init>";
    public static final String BROKER = "BrokerServer.<init>";
    public static final String MARKERS = "TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue";
    public static final String TRUNCATION = "LogSegment.truncateTo";
    public static final String LOADED_PRODUCER = "ProducerStateManager.loadProducerEntry";
    public static final String DUPLICATE = "ProducerStateEntry.findDuplicateBatch";
    public static final String APPEND = "ProducerAppendInfo.append";
    public static final String LEADERSHIP = "Partition.makeLeader";
    public static final String FENCING = "TransactionMetadata.prepareFenceProducerEpoch";
    public static final String COMPLETION = "TransactionMetadata.prepareAbortOrCommit";
    public static final String LOADED_TRANSACTIONS = "TransactionStateManager.addLoadedTransactionsToCache";
    public static final String MOVED_LOG = "LogManager.replaceCurrentWithFutureLog";
    public static final String OUT_OF_RANGE = "AbstractFetcherThread.fetchOffsetAndTruncate";
    public static final String FETCHED = "ReplicaFetcherThread.processPartitionData";
    public static final String UPGRADE = "GroupMetadataManager.convertToConsumerGroup";
    public static final String DOWNGRADE = "GroupMetadataManager.convertToClassicGroup";
    public static final String CONTROLLER_RESPONSE = "NodeToControllerRequestThread.handleResponse";
    public static final String SESSION = "GroupMetadataManager.scheduleConsumerGroupSessionTimeout";
    public static final String GROUP_HEARTBEAT = "GroupMetadataManager.consumerGroupHeartbeat";
    public static final String KRAFT_FAILOVER = "QuorumController.claim";
    public static final String ZK_FAILOVER = "KafkaController.onControllerFailover";
    public static final String ZK_ASSIGNMENT = "ControllerContext.updatePartitionFullReplicaAssignment";
    public static final String ZK_LEADER_AND_ISR = "ControllerContext.putPartitionLeadershipInfo";
    public static final String ZK_DELETION = "ControllerContext.removeTopic";
    public static final String FAULT = "LoggingFaultHandler.handleFault";
    public static final String FATAL_FAULT = "ProcessTerminatingFaultHandler.handleFault";
    /** The runtime reports this itself. The argument is the exception that has ended the thread, or null. */
    public static final String END_OF_THREAD = "Thread.exit";

    /** Only the measurement of outages reads these. They are reported at the start of their methods. */
    public static final Set<String> OF_CONTROLLERS =
            Set.of(KRAFT_FAILOVER, ZK_FAILOVER, ZK_ASSIGNMENT, ZK_LEADER_AND_ISR, ZK_DELETION);

    public static final Set<String> AT_RETURN = Set.of(IMAGE, BROKER);
    public static final Set<String> AT_START = Set.of(
            MARKERS,
            TRUNCATION,
            LOADED_PRODUCER,
            DUPLICATE,
            APPEND,
            LEADERSHIP,
            FENCING,
            COMPLETION,
            LOADED_TRANSACTIONS,
            MOVED_LOG,
            OUT_OF_RANGE,
            FETCHED,
            UPGRADE,
            DOWNGRADE,
            CONTROLLER_RESPONSE,
            SESSION,
            GROUP_HEARTBEAT,
            FAULT,
            FATAL_FAULT);

    private static Observer observer;

    /** It runs in Kafka's thread, and must not wait. */
    public interface Observer {
        void onCall(String method, Object receiver, Object[] arguments);
    }

    private Probes() {}

    public static void listen(Observer ofRun) {
        observer = ofRun;
    }

    public static void report(String method, Object receiver, Object[] arguments) {
        if (observer == null || !Simulation.isActive() || Simulation.isUnobserved()) {
            return;
        }
        Calls.beginUnobserved();
        try {
            observer.onCall(method, receiver, arguments);
        } catch (RuntimeException | LinkageError e) {
            SimulatedProcess.current().scheduler.fail("the state of this Kafka cannot be read in " + method + ": " + e);
        } finally {
            Calls.endUnobserved();
        }
    }
}
