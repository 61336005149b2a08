"""A simulated Kafka cluster for tests. pytest provides it as the fixture `kafka_cluster`."""

from .cluster import ClusterError, CommandError, KafkaCluster
from .program import find_sim
from .state import Broker, Group, Loss, LostRecord, Partition, Status

__all__ = ["Broker", "ClusterError", "CommandError", "Group", "KafkaCluster", "Loss", "LostRecord", "Partition", "Status", "find_sim"]
