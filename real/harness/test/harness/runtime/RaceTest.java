package harness.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import harness.report.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kafka.sample.Section;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests in which order two steps run if the thread of the first one stalls. */
final class RaceTest {
    private final Machine machine = new BareMachine(null);
    private final Lock outer = new ReentrantLock();
    private final Lock inner = new ReentrantLock();
    private final List<String> order = new ArrayList<>();

    @AfterEach
    void endRace() {
        Race.finish();
        Report.take();
    }

    @Test
    void stalledStepIsOvertaken() {
        stall(1, () -> Section.under(outer, () -> order.add("stalled")));
        machine.run(() -> Section.under(outer, () -> order.add("other")));
        Race.finish();
        assertEquals(List.of("other", "stalled"), order);
        assertEquals("|stalled Section.under|continued", Report.take());
    }

    @Test
    void stepWithFewerLocksRunsToItsEnd() {
        stall(3, () -> Section.under(outer, () -> order.add("stalled")));
        assertFalse(Race.isIn(machine));
        assertEquals("", Report.take());
    }

    @Test
    void stepThatNeedsALockOfTheStalledThreadLetsItGoOn() {
        stall(2, () -> Section.under(outer, () -> Section.under(inner, () -> order.add("stalled"))));
        assertEquals(List.of(), order);
        machine.run(() -> Section.under(outer, () -> order.add("other")));
        assertEquals(List.of("stalled", "other"), order);
    }

    @Test
    void threadDoesNotStallUnderAWriteLock() {
        Lock exclusive = new ReentrantReadWriteLock().writeLock();
        stall(2, () -> Section.under(exclusive, () -> Section.under(inner, () -> order.add("stalled"))));
        assertEquals(List.of("stalled"), order);
    }

    @Test
    void stalledThreadKnowsThatTheOtherOneWaitsUnderAWriteLock() {
        Lock exclusive = new ReentrantReadWriteLock().writeLock();
        for (Lock held : List.of(exclusive, new ReentrantLock())) {
            Runnable look = () -> order.add(Race.isOtherAmidChange() ? "amid a change" : "consistent");
            stall(2, () -> {
                Section.under(outer, () -> Section.under(inner, () -> {}));
                look.run();
            });
            machine.run(() -> Section.under(held, () -> Section.under(outer, () -> {})));
        }
        assertEquals(List.of("amid a change", "consistent"), order);
    }

    @Test
    void failureOfTheStalledThreadReachesTheCaller() {
        stall(1, () -> Section.under(outer, () -> order.get(0)));
        assertThrows(IndexOutOfBoundsException.class, Race::finish);
    }

    private void stall(int lock, Runnable step) {
        Race.begin(machine, lock, () -> machine.run(step::run));
    }
}
