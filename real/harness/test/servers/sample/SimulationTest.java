package servers.sample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import servers.LateRequests;
import servers.net.Endpoint;
import servers.net.Network;
import servers.net.Sockets;
import servers.runtime.Scheduler;
import servers.runtime.SimulatedProcess;

/** Runs small programs under the scheduler. This class is rewritten as those of Kafka are. */
final class SimulationTest implements Network.Observer {
    private static final long SECOND = 1_000 * Scheduler.MS;

    private final List<Object> seen = new ArrayList<>();
    private Scheduler scheduler = new Scheduler(1);
    private SimulatedProcess process = new SimulatedProcess(scheduler, "1");
    private int counter;

    @BeforeAll
    static void installSockets() throws IOException {
        Sockets.install();
    }

    @Test
    void threadsSwitchBetweenTwoLocksAsTheSeedChooses() {
        assertEquals(racyCount(7), racyCount(7));
        List<Integer> counts =
                IntStream.range(0, 20).map(this::racyCount).boxed().distinct().toList();
        assertTrue(counts.size() > 1 && Collections.min(counts) < 200, counts.toString());
    }

    @Test
    void aMonitorExcludesOthersWhileItsThreadSleepsAndIsFreeAfterAnException() {
        for (int thread = 0; thread < 2; thread++) {
            process.spawn("thread", () -> assertThrows(ArithmeticException.class, this::sleepAndThrow));
        }
        runFor(10);
        assertEquals(List.of(1L, 2L), seen);
    }

    @Test
    void theTimerOfAKilledProcessKeepsNothingInMemory() {
        List<WeakReference<TimerTask>> tasks = new ArrayList<>();
        process.spawn("main", () -> {
            Timer timer = new Timer();
            TimerTask task = new TimerTask() {
                @Override
                public void run() {
                    timer.cancel();
                }
            };
            timer.schedule(task, 60_000);
            tasks.add(new WeakReference<>(task));
        });
        runFor(1);
        process.kill();
        scheduler = new Scheduler(2);
        process = new SimulatedProcess(scheduler, "1");
        System.gc();
        assertTrue(tasks.getFirst().refersTo(null));
    }

    @Test
    void aShutdownRunsNoHookOfAStaticInitializer() {
        process.spawn("main", () -> {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> seen.add("of the process")));
            WithHook.HOOK.setName("unused");
            System.exit(0);
        });
        runFor(1);
        assertEquals(List.of("of the process"), seen);
        assertEquals("unused", WithHook.HOOK.getName());
    }

    private static final class WithHook {
        static final Thread HOOK = new Thread(() -> WithHook.HOOK.setName("has run"));

        static {
            Runtime.getRuntime().addShutdownHook(HOOK);
        }
    }

    @Test
    void aThreadCanWaitInsideAConcurrentMap() {
        Map<String, Long> map = new ConcurrentHashMap<>();
        for (int thread = 0; thread < 2; thread++) {
            process.spawn(
                    "thread",
                    () -> seen.add(map.compute("key", (key, old) -> {
                        LockSupport.parkNanos(SECOND);
                        return seconds();
                    })));
        }
        runFor(10);
        assertEquals(List.of(1L, 2L), seen);
    }

    @Test
    void aPausedProcessContinuesAndAKilledOneRunsNoFinally() {
        process.spawn("main", () -> {
            try {
                seen.add(Executors.newScheduledThreadPool(1)
                        .schedule(this::seconds, 2, TimeUnit.SECONDS)
                        .get());
                Thread.sleep(60_000);
            } finally {
                seen.add("finally");
            }
        });
        for (String signal : List.of("STOP", "CONT", "KILL")) {
            runFor(signal.equals("STOP") ? 1 : 10);
            process.signal(signal);
        }
        runFor(100);
        assertEquals(List.of(11L), seen);
    }

    @Test
    void aCutLinkDeliversOnceItHealsAndAKillEndsTheConnection() {
        Network network = new Network(scheduler, this);
        SimulatedProcess client = new SimulatedProcess(scheduler, "2");
        process.spawn("server", () -> {
            InputStream input = new ServerSocket(9092).accept().getInputStream();
            seen.addAll(List.of(input.read(), seconds(), input.read(), seconds()));
        });
        runFor(1);
        network.delay("2", "1", Network.CUT);
        client.spawn(
                "client",
                () -> new Socket(InetAddress.getLoopbackAddress(), 9092)
                        .getOutputStream()
                        .write(7));
        runFor(4);
        network.delay("2", "1", 0);
        runFor(1);
        client.kill();
        runFor(1);
        assertEquals(List.of(7, 5L, -1, 6L), seen);
    }

    @Test
    void aHostWithoutPowerIsSilentAndResetsItsOldConnectionsOnceItIsBack() {
        Network network = new Network(scheduler, this);
        process.spawn(
                "server", () -> new ServerSocket(9092).accept().getInputStream().read());
        runFor(1);
        Endpoint waiting = network.connect("2", 9092);
        Endpoint sending = network.connect("2", 9092);
        runFor(1);

        process.kill();
        network.powerOff("1");
        sending.write(new byte[] {7});
        Endpoint connecting = network.connect("2", 9092);
        List<Endpoint> ends = List.of(waiting, sending, connecting);
        runFor(60);
        assertEquals(
                List.of(false, false, false),
                ends.stream().map(Endpoint::hasEnded).toList());

        network.powerOn("1");
        runFor(1);
        assertEquals(
                List.of(false, true, true),
                ends.stream().map(Endpoint::hasEnded).toList());
    }

    /** Kafka: InFlightRequests expires a request only if more than its timeout has passed, in whole milliseconds. */
    @Test
    void aSelectorWakesJustAfterItsDeadline() {
        new Network(scheduler, this);
        process.spawn("client", () -> {
            Selector selector = Selector.open();
            long sentMs = System.currentTimeMillis();
            selector.select(2_000);
            seen.add(System.currentTimeMillis() - sentMs);
        });
        runFor(10);
        assertEquals(List.of(2_001L), seen);
    }

    @Test
    void aSelectorWithoutADeadlineWaitsUntilItIsWoken() {
        new Network(scheduler, this);
        process.spawn("client", () -> {
            Selector selector = Selector.open();
            process.spawn("waker", () -> {
                Thread.sleep(5_000);
                selector.wakeup();
            });
            selector.select();
            seen.add(seconds());
        });
        runFor(10);
        assertEquals(List.of(5L), seen);
    }

    @Test
    void aLateRequestArrivesOnlyAfterItsSenderHasClosedTheConnection() {
        Network network = new Network(scheduler, this);
        LateRequests late = new LateRequests(scheduler, note -> {});
        process.spawn(
                "server",
                () -> seen.add(new ServerSocket(9092).accept().getInputStream().read()));
        runFor(1);
        Endpoint client = network.connect("client x", 9092);
        late.cause(1, count -> seen.add(count + " late"));
        runFor(25);
        for (int kind = 0; !client.isStalled(); kind++) {
            late.offer(client, "KIND_" + kind);
        }
        client.write(new byte[] {7});
        runFor(20);
        assertEquals(List.of(), seen);
        client.close();
        runFor(16);
        assertEquals(List.of("1 late", 7), seen);
    }

    @Test
    void aPowerLossKeepsTheFlushedBytesOfARenamedSegment(@TempDir Path folder) throws IOException {
        process.spawn("main", () -> {
            FileChannel segment =
                    FileChannel.open(folder.resolve("0.log.swap"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            segment.write(ByteBuffer.allocate(3));
            segment.force(true);
            Files.move(folder.resolve("0.log.swap"), folder.resolve("0.log"));
            segment.write(ByteBuffer.allocate(4));
        });
        runFor(1);
        process.kill();
        assertEquals(7, Files.size(folder.resolve("0.log")));
        scheduler.disk().losePower(folder);
        assertEquals(3, Files.size(folder.resolve("0.log")));
    }

    @Test
    void aPowerLossUndoesTheNamesAndTheLengthsThatAreNotFlushed(@TempDir Path folder) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("t-0")).resolve("deleted"), "old");
        Files.writeString(folder.resolve("replaced"), "old");
        scheduler.disk().follow(folder);
        scheduler.disk().faults = (file, call) -> true;
        process.spawn("main", () -> {
            write(folder.resolve("unflushed"));
            write(folder.resolve("flushed")).force(true);
            Files.delete(folder.resolve("t-0/deleted"));
            Files.move(folder.resolve("t-0"), folder.resolve("t-0-delete"));
            write(folder.resolve("new"));
            Files.move(folder.resolve("new"), folder.resolve("replaced"), StandardCopyOption.ATOMIC_MOVE);
        });
        runFor(1);
        process.kill();
        scheduler.disk().losePower(folder);
        assertEquals(
                Set.of("flushed", "replaced", "t-0", "unflushed"),
                Set.of(folder.toFile().list()));
        Map<String, String> contents =
                Map.of("flushed", "new", "replaced", "old", "t-0/deleted", "old", "unflushed", "");
        for (Map.Entry<String, String> file : contents.entrySet()) {
            assertEquals(file.getValue(), Files.readString(folder.resolve(file.getKey())), file.getKey());
        }
    }

    @Test
    void aRenameLastsOnceItsDirectoryIsFlushed(@TempDir Path folder) throws IOException {
        Files.createFile(folder.resolve("old"));
        scheduler.disk().follow(folder);
        process.spawn("main", () -> {
            Files.move(folder.resolve("old"), folder.resolve("new"));
            FileChannel.open(folder).force(true);
        });
        runFor(1);
        process.kill();
        scheduler.disk().losePower(folder);
        assertEquals(List.of("new"), List.of(folder.toFile().list()));
    }

    private static FileChannel write(Path path) throws IOException {
        FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        file.write(ByteBuffer.wrap("new".getBytes(StandardCharsets.UTF_8)));
        return file;
    }

    @Override
    public boolean holds(Endpoint sender, byte[] message) {
        return false;
    }

    @Override
    public void arrives(Endpoint sender, byte[] message, long nowNs) {}

    @Override
    public void closes(long connection, boolean hasEnded) {}

    private int racyCount(int seed) {
        scheduler = new Scheduler(seed);
        process = new SimulatedProcess(scheduler, "1");
        counter = 0;
        for (int thread = 0; thread < 2; thread++) {
            process.spawn("thread", () -> {
                for (int round = 0; round < 100; round++) {
                    Thread.sleep(1);
                    set(counter + 1);
                }
            });
        }
        runFor(10);
        return counter;
    }

    private synchronized void set(int value) {
        counter = value;
    }

    private synchronized void sleepAndThrow() throws InterruptedException {
        Thread.sleep(1_000);
        seen.add(seconds());
        throw new ArithmeticException();
    }

    private long seconds() {
        return scheduler.nowNs() / SECOND;
    }

    private void runFor(int seconds) {
        scheduler.run(scheduler.deadlineNs(seconds * SECOND), () -> false);
    }
}
