package plane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;

/** Plays the history of one group on a new coordinator. Returns the responses after each step, by the steps of their requests. */
public final class Groups implements UnaryOperator<JsonNode> {
    private static final String GROUP = "g";

    private Shard shard;

    public Groups() {
        Draws.install();
    }

    @Override
    public JsonNode apply(JsonNode history) {
        shard = new Shard(Json.counts(history.get("topics")));
        ArrayNode all = Plane.JSON.createArrayNode();
        Map<Integer, CompletableFuture<String>> open = new TreeMap<>();
        for (JsonNode step : history.get("steps")) {
            if (step.has("Request")) {
                open.put(all.size(), ask(step.get("Request")));
            } else if (step.has("Wait")) {
                shard.pass(Json.milliseconds(step.get("Wait")));
            } else {
                shard.failOver();
            }
            var responses = all.addObject();
            open.entrySet().removeIf(entry -> entry.getValue().isDone() && responses.put(entry.getKey().toString(), entry.getValue().join()) != null);
        }
        return all;
    }

    private CompletableFuture<String> ask(JsonNode request) {
        String kind = request.isTextual() ? request.asText() : request.fieldNames().next();
        JsonNode body = request.get(kind);
        try {
            return switch (kind) {
                case "Join" -> join(body);
                case "Sync" -> sync(body);
                default -> CompletableFuture.completedFuture(respond(kind, body));
            };
        } catch (RuntimeException refused) {
            return CompletableFuture.completedFuture(Plane.error(refused));
        }
    }

    private String respond(String kind, JsonNode body) {
        return switch (kind) {
            case "Heartbeat" -> heartbeat(body);
            case "Leave" -> leave(body);
            case "ConsumerHeartbeat" -> consumerHeartbeat(body);
            case "Commit" -> commit(body);
            case "Fetch" -> fetch();
            case "Delete" -> delete();
            default -> throw new LinkageError("there is no request " + kind);
        };
    }

    /** Calls a method of the coordinator that takes the context of a request, and writes its records. */
    private <T> T write(String method, ApiKeys key, int version, String client, Object... arguments) {
        var header = new RequestHeader(key, (short) Math.min(version, key.latestVersion()), client, 0);
        Object context = Releases.make(RequestContext.class, header, "", InetAddress.getLoopbackAddress(), KafkaPrincipal.ANONYMOUS);
        return shard.write(Releases.call(shard.coordinator, method, Stream.concat(Stream.of(context), Stream.of(arguments)).toArray()));
    }

    /** A consumer group writes the id of a new classic member in Base64, and the model writes it as a UUID. */
    static String ofKafka(String member) {
        if (member.length() != 36) {
            return member;
        }
        UUID id = UUID.fromString(member);
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()).toString();
    }

    static String ofModel(String member) {
        if (member.length() != 22) {
            return member;
        }
        Uuid id = Uuid.fromString(member);
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()).toString();
    }

    private static String error(short code) {
        return Errors.forCode(code).name();
    }

    private CompletableFuture<String> join(JsonNode join) {
        var data = new JoinGroupRequestData().setGroupId(GROUP).setMemberId(ofKafka(join.get("member").asText()))
            .setGroupInstanceId(join.at("/client/instance").textValue()).setProtocolType(join.get("protocol_type").asText())
            .setSessionTimeoutMs(Json.milliseconds(join.get("session"))).setRebalanceTimeoutMs(Json.milliseconds(join.get("rebalance")));
        for (JsonNode protocol : join.get("protocols")) {
            JsonNode own = protocol.at("/metadata/subscription");
            var subscription = new Subscription(
                Json.texts(own.get("topics")), null, Json.partitions(own.get("owned")), own.get("generation").asInt(), Optional.empty());
            data.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName(protocol.get("name").asText())
                .setMetadata(Utils.toArray(ConsumerProtocol.serializeSubscription(subscription))));
        }
        if (data.memberId().isEmpty()) {
            Draws.next = UUID.fromString(join.get("uuid").asText());
        }
        var response = new CompletableFuture<JoinGroupResponseData>();
        write("classicGroupJoin", ApiKeys.JOIN_GROUP, join.get("version").asInt(), join.at("/client/id").asText(), data, response);
        return response.thenApply(joined -> switch (Errors.forCode(joined.errorCode())) {
            case NONE -> "member=%s; generation=%d; protocol=%s; leader=%s; members=%s; skip=%b".formatted(
                ofModel(joined.memberId()), joined.generationId(), joined.protocolName(), ofModel(joined.leader()),
                joined.members().stream().map(member -> ofModel(member.memberId())).sorted().toList(), joined.skipAssignment());
            case MEMBER_ID_REQUIRED -> "MEMBER_ID_REQUIRED; member=" + ofModel(joined.memberId());
            default -> error(joined.errorCode());
        });
    }

    private CompletableFuture<String> sync(JsonNode sync) {
        JsonNode sender = sync.get("sender");
        var data = new SyncGroupRequestData().setGroupId(GROUP).setMemberId(ofKafka(sender.get("member").asText()))
            .setGroupInstanceId(sender.get("instance").textValue()).setGenerationId(sender.get("generation").asInt())
            .setProtocolName(sync.get("protocol").textValue());
        sync.get("assignments").fieldNames().forEachRemaining(member -> {
            var assignment = new Assignment(Json.partitions(sync.get("assignments").get(member).get("partitions")));
            data.assignments().add(new SyncGroupRequestData.SyncGroupRequestAssignment().setMemberId(ofKafka(member))
                .setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(assignment))));
        });
        var response = new CompletableFuture<SyncGroupResponseData>();
        write("classicGroupSync", ApiKeys.SYNC_GROUP, 5, "", data, response);
        return response.thenApply(synced -> synced.errorCode() != 0 ? error(synced.errorCode()) : "assignment=" + Json.names(
            synced.assignment().length == 0 ? List.of() : ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(synced.assignment())).partitions()));
    }

    private String heartbeat(JsonNode sender) {
        var data = new HeartbeatRequestData().setGroupId(GROUP).setMemberId(ofKafka(sender.get("member").asText()))
            .setGroupInstanceId(sender.get("instance").textValue()).setGenerationId(sender.get("generation").asInt());
        HeartbeatResponseData response = write("classicGroupHeartbeat", ApiKeys.HEARTBEAT, 4, "", data);
        return error(response.errorCode());
    }

    private String leave(JsonNode sender) {
        var member = new LeaveGroupRequestData.MemberIdentity().setMemberId(ofKafka(sender.get("member").asText()))
            .setGroupInstanceId(sender.get("instance").textValue());
        var data = new LeaveGroupRequestData().setGroupId(GROUP).setMembers(List.of(member));
        LeaveGroupResponseData response = write("classicGroupLeave", ApiKeys.LEAVE_GROUP, 5, "", data);
        return error(response.errorCode() != 0 ? response.errorCode() : response.members().get(0).errorCode());
    }

    private String consumerHeartbeat(JsonNode beat) {
        var data = new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(ofKafka(beat.get("member").asText()))
            .setMemberEpoch(beat.get("epoch").asInt()).setInstanceId(beat.at("/client/instance").textValue())
            .setServerAssignor(beat.get("assignor").textValue())
            .setRebalanceTimeoutMs(beat.get("rebalance").isNull() ? -1 : Json.milliseconds(beat.get("rebalance")))
            .setSubscribedTopicNames(beat.get("topics").isNull() ? null : Json.texts(beat.get("topics")));
        if (!beat.get("owned").isNull()) {
            Map<String, List<Integer>> owned = new TreeMap<>();
            Json.partitions(beat.get("owned")).forEach(one -> owned.computeIfAbsent(one.topic(), topic -> new ArrayList<>()).add(one.partition()));
            data.setTopicPartitions(owned.entrySet().stream().map(topic -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                .setTopicId(Shard.topicId(topic.getKey())).setPartitions(topic.getValue())).toList());
        }
        ConsumerGroupHeartbeatResponseData response =
            write("consumerGroupHeartbeat", ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, beat.at("/client/id").asText(), data);
        Object assignment = response.assignment() == null ? "unchanged" : Json.names(response.assignment().topicPartitions().stream()
            .flatMap(topic -> topic.partitions().stream().map(number -> new TopicPartition(Shard.topicName(topic.topicId()), number))).toList());
        return "epoch=%d; assignment=%s".formatted(response.memberEpoch(), assignment);
    }

    private String commit(JsonNode commit) {
        JsonNode sender = commit.get("sender");
        String name = commit.at("/offsets/0/0/topic").asText();
        var partition = new OffsetCommitRequestData.OffsetCommitRequestPartition()
            .setPartitionIndex(commit.at("/offsets/0/0/partition").asInt()).setCommittedOffset(commit.at("/offsets/0/1/offset").asLong());
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(name).setPartitions(List.of(partition));
        Releases.set(topic, "setTopicId", Shard.topicId(name));
        var data = new OffsetCommitRequestData().setGroupId(GROUP).setMemberId(ofKafka(sender.get("member").asText()))
            .setGroupInstanceId(sender.get("instance").textValue()).setGenerationIdOrMemberEpoch(sender.get("generation").asInt())
            .setTopics(List.of(topic));
        OffsetCommitResponseData response = write("commitOffset", ApiKeys.OFFSET_COMMIT, 9, "", data);
        return error(response.topics().get(0).partitions().get(0).errorCode());
    }

    private String fetch() {
        var data = new OffsetFetchRequestData.OffsetFetchRequestGroup().setGroupId(GROUP).setTopics(null);
        OffsetFetchResponseData.OffsetFetchResponseGroup response = Releases.call(shard.coordinator, "fetchAllOffsets|fetchOffsets", data, Long.MAX_VALUE);
        return "offsets=" + response.topics().stream().flatMap(topic -> topic.partitions().stream()
            .map(row -> topic.name() + "-" + row.partitionIndex() + "@" + row.committedOffset())).sorted().toList();
    }

    private String delete() {
        DeleteGroupsResponseData.DeletableGroupResultCollection results = write("deleteGroups", ApiKeys.DELETE_GROUPS, 2, "", List.of(GROUP));
        return error(results.iterator().next().errorCode());
    }
}
