"""Uses the installed wheel. `packages/check` expects that only the test with a lost record fails."""

from pathlib import Path

import pytest
from kafka_sim_test import ClusterError, CommandError, KafkaCluster

pytestmark = pytest.mark.kafka_cluster("--set", "broker.session.timeout.ms=2000", "--set", "broker.heartbeat.interval.ms=500")


@pytest.mark.kafka_cluster("--brokers", "4")
def test_a_failover_loses_nothing(kafka_cluster):
    assert len(kafka_cluster.bootstrap.split(",")) == 4
    kafka_cluster.run("kafka-topics --create --topic orders --replica-assignment 1:2:3\necho paid | kafka-console-producer --topic orders")
    kafka_cluster.run("docker kill kafka1")
    kafka_cluster.wait_until("orders-0 has another leader")
    assert kafka_cluster.status()["brokers"][0]["state"] == "down"
    assert kafka_cluster.lost() == []
    with pytest.raises(CommandError, match="nonsense"):
        kafka_cluster.run("nonsense")


@pytest.fixture
def client(kafka_cluster):
    yield
    kafka_cluster.status()


def test_the_cluster_outlives_a_fixture_that_uses_it(client):
    pass


def test_a_wrong_flag_is_named():
    with pytest.raises(ClusterError, match="--nonsense"):
        KafkaCluster("--nonsense")


def test_a_lost_record_fails_the_test(kafka_cluster):
    kafka_cluster.run((Path(__file__).parent.parent / "lose-a-record.txt").read_text())
