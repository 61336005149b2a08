package kafka.server.metadata

import kafka.coordinator.transaction.TransactionCoordinator
import kafka.server.share.SharePartitionManager
import kafka.server.{KafkaConfig, ReplicaManager}
import kafka.utils.TestUtils
import org.apache.kafka.common.metadata.{PartitionRecord, TopicRecord}
import org.apache.kafka.common.{TopicPartition, Uuid}
import org.apache.kafka.coordinator.group.GroupCoordinator
import org.apache.kafka.coordinator.share.ShareCoordinator
import org.apache.kafka.image.loader.SnapshotManifest
import org.apache.kafka.image.{MetadataDelta, MetadataImage, MetadataProvenance}
import org.apache.kafka.metadata.KRaftMetadataCache
import org.apache.kafka.metadata.publisher.{AclPublisher, DelegationTokenPublisher, DynamicClientQuotaPublisher, DynamicTopicClusterQuotaPublisher, ScramPublisher}
import org.apache.kafka.server.common.KRaftVersion
import org.apache.kafka.server.fault.{FaultHandler, MockFaultHandler}
import org.junit.jupiter.api.Assertions.{assertEquals, assertNull}
import org.junit.jupiter.api.Test
import org.mockito.Mockito.mock

import java.io.File
import java.nio.file.Files
import java.util

class InterruptedSwapTest {
  private val brokerId = 0
  private val topicId = Uuid.randomUuid()
  private val partition = new TopicPartition("t", 0)

  @Test
  def testStartsWithTheLogInTheAssignedDirectory(): Unit = {
    val destinationId = Uuid.randomUuid()
    val source = logDirWithReplica(Uuid.randomUuid())
    val destination = logDirWithReplica(destinationId)
    val logManager = TestUtils.createLogManager(Seq(source, destination))
    val fatalFaults = new MockFaultHandler("fatal")
    val publisher = new BrokerMetadataPublisher(
      KafkaConfig.fromProps(TestUtils.createBrokerConfig(brokerId)),
      new KRaftMetadataCache(brokerId, () => KRaftVersion.KRAFT_VERSION_1),
      logManager,
      mock(classOf[ReplicaManager]),
      mock(classOf[GroupCoordinator]),
      mock(classOf[TransactionCoordinator]),
      mock(classOf[ShareCoordinator]),
      mock(classOf[SharePartitionManager]),
      mock(classOf[DynamicConfigPublisher]),
      mock(classOf[DynamicClientQuotaPublisher]),
      mock(classOf[DynamicTopicClusterQuotaPublisher]),
      mock(classOf[ScramPublisher]),
      mock(classOf[DelegationTokenPublisher]),
      mock(classOf[AclPublisher]),
      fatalFaults,
      mock(classOf[FaultHandler]))

    val delta = new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build()
    delta.replay(new TopicRecord().setName(partition.topic).setTopicId(topicId))
    delta.replay(new PartitionRecord().setTopicId(topicId).setPartitionId(partition.partition).setLeader(brokerId)
      .setReplicas(util.List.of(brokerId)).setIsr(util.List.of(brokerId)).setDirectories(util.List.of(destinationId)))

    try {
      publisher.onMetadataUpdate(delta, delta.apply(MetadataProvenance.EMPTY), new SnapshotManifest(MetadataProvenance.EMPTY, 0))
      assertNull(fatalFaults.firstException, "The broker must start")
      assertEquals(destination.getAbsolutePath, logManager.getLog(partition).get.parentDir)
      assertEquals(1, source.list().count(_.endsWith("-stray")))
    } finally {
      logManager.shutdown()
    }
  }

  // After a crash between the two renames of a move, both log directories look like this.
  private def logDirWithReplica(directoryId: Uuid): File = {
    val logDir = TestUtils.tempDir()
    Files.writeString(logDir.toPath.resolve("meta.properties"),
      s"version=1\ncluster.id=cluster\nnode.id=$brokerId\ndirectory.id=$directoryId\n")
    val replica = Files.createDirectory(logDir.toPath.resolve(partition.toString))
    Files.writeString(replica.resolve("partition.metadata"), s"version: 0\ntopic_id: $topicId")
    logDir
  }
}
