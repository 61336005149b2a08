package org.apache.kafka.raft;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

public class FetchSnapshotErrorTest {
    @Test
    public void testPartitionErrorSurvivesSerialization() {
        for (short version : ApiKeys.FETCH_SNAPSHOT.allVersions()) {
            FetchSnapshotResponseData response = RaftUtil.singletonFetchSnapshotResponse(
                ListenerName.normalised("CONTROLLER"),
                version,
                new TopicPartition("__cluster_metadata", 0),
                1,
                Endpoints.empty(),
                partition -> partition.setErrorCode(Errors.SNAPSHOT_NOT_FOUND.code())
            );

            var bytes = assertDoesNotThrow(() -> MessageUtil.toByteBufferAccessor(response, version));

            FetchSnapshotResponseData received = new FetchSnapshotResponseData(bytes, version);
            assertEquals(Errors.SNAPSHOT_NOT_FOUND.code(), received.topics().get(0).partitions().get(0).errorCode());
        }
    }
}
