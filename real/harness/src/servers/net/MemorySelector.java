package servers.net;

import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import servers.runtime.Fiber;
import servers.runtime.Scheduler;

/** A selector for the channels of the simulated network. */
final class MemorySelector extends AbstractSelector {
    /**
     * A real selector nearly always wakes after the millisecond of its deadline. {@code NetworkClient} relies on that:
     * it waits for the request timeout, and then expires only requests that are older than this timeout. If it woke
     * exactly at the deadline, it would wait for a whole timeout again.
     */
    private static final long WAKE_DELAY_NS = Scheduler.MS;

    private final Set<Key> keys = new LinkedHashSet<>();
    private final Set<SelectionKey> selected = new LinkedHashSet<>();
    private Fiber waiter;
    private boolean isWoken;

    /** A channel of the simulated network. */
    interface Selectable {
        int readyOps();

        List<Key> keys();

        default void wakeSelectors() {
            keys().forEach(Key::wakeIfReady);
        }
    }

    /** The registration of a channel. */
    final class Key extends AbstractSelectionKey {
        private final Selectable channel;
        /** Kafka puts keys into hash sets, so the seed chooses their order. */
        private final int hash = (int) Fiber.current().random();

        private int interestOps;
        private int readyOps;

        Key(Selectable channel) {
            this.channel = channel;
        }

        @Override
        public SelectableChannel channel() {
            return (SelectableChannel) channel;
        }

        @Override
        public Selector selector() {
            return MemorySelector.this;
        }

        @Override
        public int interestOps() {
            requireValid();
            return interestOps;
        }

        @Override
        public SelectionKey interestOps(int ops) {
            requireValid();
            interestOps = ops;
            return this;
        }

        @Override
        public int readyOps() {
            requireValid();
            return readyOps;
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        private void requireValid() {
            if (!isValid()) {
                throw new CancelledKeyException();
            }
        }

        private void wakeIfReady() {
            if (waiter != null && isValid() && (channel.readyOps() & interestOps) != 0) {
                waiter.wake();
            }
        }
    }

    MemorySelector() {
        super(SelectorProvider.provider());
    }

    @Override
    public Set<SelectionKey> keys() {
        return Collections.unmodifiableSet(keys);
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        return selected;
    }

    @Override
    public int selectNow() {
        return selectWithin(0);
    }

    @Override
    public int select(long ms) {
        return selectWithin(ms == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(ms));
    }

    @Override
    public int select() {
        return select(0);
    }

    @Override
    public Selector wakeup() {
        isWoken = true;
        if (waiter != null) {
            waiter.wake();
        }
        return this;
    }

    @Override
    protected void implCloseSelector() {
        keys.forEach(Key::cancel);
        wakeup();
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int ops, Object attachment) {
        Key key = new Key((Selectable) channel);
        key.interestOps(ops).attach(attachment);
        key.channel.keys().add(key);
        keys.add(key);
        return key;
    }

    private int selectWithin(long wantedNs) {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
        Fiber fiber = Fiber.current();
        int count = scan();
        long timeoutNs = fiber.pollTimeoutNs(isWoken || Thread.currentThread().isInterrupted() ? 0 : wantedNs);
        if (count == 0 && timeoutNs > 0) {
            long waitNs = Math.min(timeoutNs, Long.MAX_VALUE - WAKE_DELAY_NS) + WAKE_DELAY_NS;
            waiter = fiber;
            fiber.suspend(Network.current().scheduler.deadlineNs(waitNs));
            waiter = null;
            count = scan();
        }
        if (count > 0) {
            fiber.hasFoundWork();
        }
        isWoken = false;
        return count;
    }

    private int scan() {
        for (SelectionKey cancelled : cancelledKeys()) {
            keys.remove(cancelled);
            selected.remove(cancelled);
            deregister((Key) cancelled);
        }
        cancelledKeys().clear();
        int count = 0;
        for (Key key : keys) {
            int ready = key.channel.readyOps() & key.interestOps;
            if (ready != 0) {
                key.readyOps = ready;
                selected.add(key);
                count++;
            }
        }
        return count;
    }
}
