package harness.cluster;

import harness.report.Report;
import harness.runtime.Machine;
import org.apache.kafka.server.fault.FaultHandler;

/** A process that handles requests: a broker or the controller. */
abstract class Node extends Machine {
    /** Receives what Kafka counts as a fault of its own code. */
    static final FaultHandler FAULTS = (context, cause) -> {
        RuntimeException fault = new RuntimeException(context, cause);
        Report.exception(context, fault);
        return fault;
    };

    private final Cluster cluster;

    Node(Cluster cluster) {
        super(cluster.nextSeed());
        this.cluster = cluster;
    }

    final Cluster cluster() {
        return cluster;
    }

    /** Returns true if it accepts connections. */
    abstract boolean isServing();

    /** Handles a request. It responds now or later, through the call. */
    abstract void handle(Call call);
}
