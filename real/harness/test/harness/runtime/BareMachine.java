package harness.runtime;

/** A process without Kafka. */
final class BareMachine extends Machine {
    private final Disk disk;

    BareMachine(Disk disk) {
        super(0);
        this.disk = disk;
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    protected void adopt(Thread thread) {}

    @Override
    protected Runnable wakeAt(long timeMs, Loop loop) {
        return null;
    }

    @Override
    protected void halted(String reason) {
        throw new AssertionError(reason);
    }
}
