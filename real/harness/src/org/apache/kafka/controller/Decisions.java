package org.apache.kafka.controller;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.metadata.BrokerHeartbeatReply;
import plane.Plane;
import plane.Releases;

/** Passes one request to a controller in a given state, and returns its result with the next state. */
public final class Decisions implements UnaryOperator<JsonNode> {
    private static final String NONE = Errors.NONE.name();
    /** From version 3 on, `AlterPartition` has the epochs of brokers. */
    private static final ControllerRequestContext CONTEXT = new ControllerRequestContext(
        new RequestHeaderData().setRequestApiVersion((short) 3), KafkaPrincipal.ANONYMOUS, OptionalLong.empty());

    private Managers at;
    private JsonNode request;

    @Override
    public JsonNode apply(JsonNode question) {
        at = new Managers(question.get("elr").asBoolean(), question.get("state"));
        request = question.get("request");
        at.keepSessions(request.path("has_session").asBoolean(true) && !text("kind").equals("session-end") ? -1 : number("broker"));
        String result;
        try {
            result = decide();
        } catch (RuntimeException refused) {
            result = Plane.error(refused);
        }
        return Plane.JSON.createObjectNode().put("result", result).set("state", at.snapshot());
    }

    private String decide() {
        return switch (text("kind")) {
            case "register" -> register();
            case "heartbeat" -> heartbeat();
            case "session-end" -> done(at.replication.maybeFenceOneStaleBroker());
            case "alter-partition" -> alterPartition();
            case "assign-directory" -> assignDirectory();
            case "balance" -> done(at.replication.maybeBalancePartitionLeaders());
            case "create-topic" -> createTopic();
            case "add-partitions" -> addPartitions();
            case "delete-topic" -> deleteTopic();
            case "alter-topic" -> alterTopic();
            case "elect" -> elect();
            case "reassign" -> reassign();
            default -> throw new LinkageError("there is no request " + text("kind"));
        };
    }

    private String text(String field) {
        return request.get(field).asText();
    }

    private int number(String field) {
        return request.get(field).asInt(-1);
    }

    private <T> T committed(ControllerResult<T> result) {
        result.records().forEach(record -> at.replay(record.message()));
        return result.response();
    }

    private String done(ControllerResult<?> result) {
        committed(result);
        return NONE;
    }

    private static String error(short code) {
        return Errors.forCode(code).name();
    }

    /** Returns the id of the request's topic. A deleted topic has an id that the controller does not know. */
    private Uuid topicId() {
        Uuid id = at.replication.getTopicId(text("topic"));
        return id != null && request.path("is_current").asBoolean(true) ? id : new Uuid(2, 2);
    }

    private String register() {
        var data = new BrokerRegistrationRequestData().setBrokerId(number("broker")).setClusterId(Managers.CLUSTER_ID)
            .setIncarnationId(Managers.incarnation(number("epoch"))).setPreviousBrokerEpoch(number("previous"))
            .setLogDirs(List.of(Managers.directory(number("broker"), number("directory"))));
        data.listeners().add(new BrokerRegistrationRequestData.Listener().setName("PLAINTEXT").setHost("localhost").setPort(9092));
        var finalized = at.features.finalizedFeatures(Long.MAX_VALUE);
        finalized.featureMap().forEach((name, level) -> data.features().add(
            new BrokerRegistrationRequestData.Feature().setName(name).setMinSupportedVersion(level).setMaxSupportedVersion(level)));
        // The last parameter is the version of the request, or whether it has the previous epoch.
        var parameters = List.of(Releases.methods(at.cluster, "registerBroker").get(0).getParameterTypes());
        Object last = parameters.contains(short.class) ? (Object) (short) 3 : (Object) true;
        return done(Releases.call(at.cluster, "registerBroker", data, (long) number("epoch"), finalized, last));
    }

    private String heartbeat() {
        var data = new BrokerHeartbeatRequestData().setBrokerId(number("broker")).setBrokerEpoch(number("epoch"))
            .setCurrentMetadataOffset(1).setWantFence(text("wish").equals("StayFenced")).setWantShutDown(text("wish").equals("ShutDown"));
        BrokerHeartbeatReply reply = committed(at.replication.processBrokerHeartbeat(data, 0));
        if (reply.shouldShutDown()) {
            return "shut down now";
        }
        return reply.inControlledShutdown() ? "shutting down" : reply.isFenced() ? "fenced" : "unfenced";
    }

    private String alterPartition() {
        var partition = new AlterPartitionRequestData.PartitionData().setPartitionIndex(number("partition"))
            .setLeaderEpoch(number("leader_epoch")).setPartitionEpoch(number("partition_epoch"))
            .setLeaderRecoveryState((byte) (request.get("recovering").asBoolean() ? 1 : 0));
        request.get("isr").forEach(member -> partition.newIsrWithEpochs().add(
            new AlterPartitionRequestData.BrokerState().setBrokerId(member.get(0).asInt()).setBrokerEpoch(member.get(1).asLong(-1))));
        var data = new AlterPartitionRequestData().setBrokerId(number("broker")).setBrokerEpoch(number("epoch"))
            .setTopics(List.of(new AlterPartitionRequestData.TopicData().setTopicId(topicId()).setPartitions(List.of(partition))));
        return error(committed(at.replication.alterPartition(CONTEXT, data)).topics().get(0).partitions().get(0).errorCode());
    }

    private String assignDirectory() {
        var topic = new AssignReplicasToDirsRequestData.TopicData().setTopicId(topicId())
            .setPartitions(List.of(new AssignReplicasToDirsRequestData.PartitionData().setPartitionIndex(number("partition"))));
        var directory = new AssignReplicasToDirsRequestData.DirectoryData()
            .setId(Managers.directory(number("broker"), number("directory"))).setTopics(List.of(topic));
        return done(at.replication.handleAssignReplicasToDirs(new AssignReplicasToDirsRequestData()
            .setBrokerId(number("broker")).setBrokerEpoch(number("epoch")).setDirectories(List.of(directory))));
    }

    @SuppressWarnings({"rawtypes", "unchecked"})
    private String createTopic() {
        var topic = new CreateTopicsRequestData.CreatableTopic().setName(text("topic")).setNumPartitions(-1).setReplicationFactor((short) -1);
        request.get("assignment").forEach(row -> topic.assignments().add(new CreateTopicsRequestData.CreatableReplicaAssignment()
            .setPartitionIndex(topic.assignments().size()).setBrokerIds(Managers.ids(row))));
        String messages = CreateTopicsRequestData.class.getName();
        Class<?> type = Releases.type(messages + "$CreatableTopicConfig", messages + "$CreateableTopicConfig");
        Managers.settings(request).forEach((key, value) -> {
            Object setting = Releases.make(type);
            Releases.set(setting, "setName", key);
            Releases.set(setting, "setValue", value);
            ((Collection) topic.configs()).add(setting);
        });
        var data = new CreateTopicsRequestData();
        data.topics().add(topic);
        CreateTopicsResponseData response = committed(Releases.call(at.replication, "createTopics", CONTEXT, data, Set.of()));
        return error(response.topics().iterator().next().errorCode());
    }

    private String addPartitions() {
        var topic = new CreatePartitionsRequestData.CreatePartitionsTopic().setName(text("topic")).setCount(number("count"));
        topic.setAssignments(new ArrayList<>());
        request.get("assignment").forEach(row -> topic.assignments().add(
            new CreatePartitionsRequestData.CreatePartitionsAssignment().setBrokerIds(Managers.ids(row))));
        return error(committed(at.replication.createPartitions(CONTEXT, List.of(topic))).get(0).errorCode());
    }

    /** Kafka: `ControllerApis.deleteTopics` finds the id first. */
    private String deleteTopic() {
        var found = at.replication.findTopicIds(Long.MAX_VALUE, List.of(text("topic"))).get(text("topic"));
        if (found.isError()) {
            return found.error().error().name();
        }
        return committed(at.replication.deleteTopics(CONTEXT, List.of(found.result()))).get(found.result()).error().name();
    }

    /** The periodic search for unclean elections follows at once when they become allowed. */
    private String alterTopic() {
        // Kafka: `QuorumController.ConfigResourceExistenceChecker`.
        if (at.replication.getTopicId(text("topic")) == null) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION.name();
        }
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, text("topic"));
        boolean wasUnclean = Boolean.parseBoolean(at.configs.getConfigs(resource).get(Managers.UNCLEAN));
        Map<String, Map.Entry<OpType, String>> changes = new HashMap<>();
        Managers.settings(request).forEach((key, value) -> changes.put(key, Map.entry(OpType.SET, value)));
        Map<ConfigResource, ApiError> errors = committed(Releases.call(at.configs, "incrementalAlterConfigs", Map.of(resource, changes)));
        if (!wasUnclean && request.get("unclean").asBoolean() && Releases.has(at.replication, "maybeElectUncleanLeaders")) {
            committed(Releases.call(at.replication, "maybeElectUncleanLeaders"));
        }
        return errors.get(resource).error().name();
    }

    private String elect() {
        var type = request.get("unclean").asBoolean() ? ElectionType.UNCLEAN : ElectionType.PREFERRED;
        var data = new ElectLeadersRequestData().setElectionType(type.value);
        data.topicPartitions().add(new ElectLeadersRequestData.TopicPartitions().setTopic(text("topic")).setPartitions(List.of(number("partition"))));
        return error(committed(at.replication.electLeaders(data)).replicaElectionResults().get(0).partitionResult().get(0).errorCode());
    }

    /** No target cancels the reassignment. */
    private String reassign() {
        var partition = new AlterPartitionReassignmentsRequestData.ReassignablePartition().setPartitionIndex(number("partition"))
            .setReplicas(request.get("target").isNull() ? null : Managers.ids(request.get("target")));
        var data = new AlterPartitionReassignmentsRequestData().setTopics(List.of(
            new AlterPartitionReassignmentsRequestData.ReassignableTopic().setName(text("topic")).setPartitions(List.of(partition))));
        return error(committed(at.replication.alterPartitionReassignments(data)).responses().get(0).partitions().get(0).errorCode());
    }
}
