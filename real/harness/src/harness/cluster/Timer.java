package harness.cluster;

import harness.release.Unchecked;
import harness.report.Report;

/** A timeout or a task of a broker. It can fire at any moment, however long its delay is. */
final class Timer implements Pending {
    private final Broker broker;
    private final Unchecked.Code code;
    private final String description;
    private final int id;

    private Timer(Broker broker, String description, Unchecked.Code code) {
        this.broker = broker;
        this.description = description;
        this.code = code;
        id = broker.cluster().add(this);
    }

    /** Offers a timer. Its description is a kind, and for some kinds a further word. */
    static Timer arm(Broker broker, String description, Unchecked.Code code) {
        Timer timer = new Timer(broker, description, code);
        Report.add("timer").number(timer.id).number(broker.id()).word(description);
        return timer;
    }

    void cancel() {
        broker.cluster().remove(id);
    }

    @Override
    public Node handler() {
        return broker;
    }

    @Override
    public boolean isDue() {
        return description.startsWith("task") || description.equals("heartbeat") && !broker.isServing();
    }

    @Override
    public void take() {
        cancel();
        broker.step(code);
    }

    @Override
    public void ended(Node node) {
        if (node == broker) {
            cancel();
        }
    }
}
