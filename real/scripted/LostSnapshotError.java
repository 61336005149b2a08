import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.FetchSnapshotRequestData.SnapshotId;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchSnapshotRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/** Sends FetchSnapshot requests that a controller must refuse: see docs/findings/lost-snapshot-error.md. */
public final class LostSnapshotError {
    private static final int CONTROLLER = 101;
    private static final int OBSERVER = 1;
    private static final int TIMEOUT_MS = 10_000;
    private static final String EXCEPTION = "FetchSnapshotResponseData$PartitionSnapshot.addSize";

    private final Cluster cluster = new Cluster();

    public static void main(String[] args) throws Exception {
        LostSnapshotError experiment = new LostSnapshotError();
        experiment.cluster.exitAfter(() -> experiment.run(args.length > 0));
    }

    private boolean run(boolean isControl) throws Exception {
        startController();
        Cluster.await("the controller has a snapshot", () -> snapshot().isPresent());
        SnapshotId snapshot = snapshot().orElseThrow();
        // The only voter holds no further election, so it still has the epoch of its snapshot.
        int epoch = snapshot.epoch();
        if (isControl) {
            return fetch("an existing snapshot", snapshot, epoch) == Errors.NONE && !hasLoggedException();
        }
        SnapshotId missing = snapshot.duplicate().setEndOffset(snapshot.endOffset() - 1);
        List<Errors> errors =
                List.of(fetch("a missing snapshot", missing, epoch), fetch("an old epoch", snapshot, epoch - 1));
        return hasLoggedException() && errors.stream().allMatch(Errors.UNKNOWN_SERVER_ERROR::equals);
    }

    /** By default, an idle controller would write its first snapshot after an hour. */
    private void startController() throws Exception {
        cluster.isRelayed = false;
        cluster.launch(List.of(CONTROLLER), List.of(), "");
        cluster.kill(CONTROLLER);
        Files.writeString(
                Path.of(CONTROLLER + ".properties"),
                "\nmetadata.log.max.snapshot.interval.ms=5000\n",
                StandardOpenOption.APPEND);
        cluster.start(CONTROLLER);
    }

    /** Ignores the bootstrap checkpoint at offset 0, which a leader never serves. */
    private Optional<SnapshotId> snapshot() throws IOException {
        try (Stream<Path> files = Files.list(cluster.data(CONTROLLER))) {
            if (files.noneMatch(file -> file.endsWith("__cluster_metadata-0"))) {
                return Optional.empty();
            }
        }
        try (Stream<Path> files = Files.list(cluster.data(CONTROLLER).resolve("__cluster_metadata-0"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("\\d+-\\d+\\.checkpoint"))
                    .map(name -> name.split("[-.]"))
                    .map(parts -> new SnapshotId()
                            .setEndOffset(Long.parseLong(parts[0]))
                            .setEpoch(Integer.parseInt(parts[1])))
                    .filter(id -> id.endOffset() > 0)
                    .findAny();
        }
    }

    /** Returns the top-level error of the response, or else the partition's error. */
    private Errors fetch(String description, SnapshotId snapshot, int leaderEpoch) throws IOException {
        FetchSnapshotRequestData.PartitionSnapshot partition = new FetchSnapshotRequestData.PartitionSnapshot()
                .setCurrentLeaderEpoch(leaderEpoch)
                .setSnapshotId(snapshot);
        FetchSnapshotRequestData.TopicSnapshot topic = new FetchSnapshotRequestData.TopicSnapshot()
                .setName("__cluster_metadata")
                .setPartitions(List.of(partition));
        FetchSnapshotResponseData response =
                send(new FetchSnapshotRequestData().setReplicaId(OBSERVER).setTopics(List.of(topic)));
        boolean hasPartition = !response.topics().isEmpty();
        Errors error = Errors.forCode(
                hasPartition ? response.topics().get(0).partitions().get(0).errorCode() : response.errorCode());
        Cluster.say("a request with " + description + " gets " + error
                + (hasPartition ? " for the partition" : " at the top level"));
        return error;
    }

    private FetchSnapshotResponseData send(FetchSnapshotRequestData data) throws IOException {
        try (Socket socket = new Socket(Relay.LOOPBACK, Utils.getPort(cluster.address(CONTROLLER)))) {
            socket.setSoTimeout(TIMEOUT_MS);
            FetchSnapshotRequest request = new FetchSnapshotRequest.Builder(data).build();
            RequestHeader header = new RequestHeader(ApiKeys.FETCH_SNAPSHOT, request.version(), "script", 0);
            Relay.write(socket, request.serializeWithHeader(header));
            return (FetchSnapshotResponseData)
                    AbstractResponse.parseResponse(Relay.read(socket), header).data();
        }
    }

    private static boolean hasLoggedException() throws IOException {
        boolean isLogged = Files.readString(Path.of(CONTROLLER + ".log")).contains(EXCEPTION);
        Cluster.say("the controller has logged " + (isLogged ? "an" : "no") + " exception in " + EXCEPTION);
        return isLogged;
    }
}
