"""kafka-python and librdkafka write and read while a leader dies. The fixture comes from packages/python."""
import confluent_kafka
import kafka
import pytest

# With a short session timeout, the controller fences a dead broker after 2 s.
pytestmark = pytest.mark.kafka_cluster("--set", "broker.session.timeout.ms=2000", "--set", "broker.heartbeat.interval.ms=500")

CREATE = "kafka-topics --create --topic orders --replica-assignment 1:2:3 --config min.insync.replicas=2"
VALUES = [b"order-%d" % number for number in range(40)]


def test_kafka_python_loses_nothing(kafka_cluster):
    kafka_cluster.run(CREATE)
    producer = kafka.KafkaProducer(bootstrap_servers=kafka_cluster.bootstrap, acks="all", enable_idempotence=True)
    for value in VALUES:
        if value == b"order-20":
            kafka_cluster.run("docker kill kafka1")
        producer.send("orders", value).get(timeout=60)
    producer.close()
    consumer = kafka.KafkaConsumer("orders", bootstrap_servers=kafka_cluster.bootstrap, group_id="billing", auto_offset_reset="earliest")
    assert [next(consumer).value for _ in VALUES] == VALUES
    consumer.close()
    assert kafka_cluster.lost() == []


@pytest.mark.parametrize("protocol", ["classic", "consumer"])
def test_librdkafka_loses_nothing(kafka_cluster, protocol):
    kafka_cluster.run(CREATE)
    servers = {"bootstrap.servers": kafka_cluster.bootstrap}
    producer = confluent_kafka.Producer({**servers, "enable.idempotence": True, "compression.type": "lz4"})
    for value in VALUES:
        if value == b"order-20":
            producer.flush(60)
            kafka_cluster.run("docker kill kafka1")
        producer.produce("orders", value)
    assert producer.flush(60) == 0
    consumer = confluent_kafka.Consumer({**servers, "group.id": "billing", "group.protocol": protocol, "auto.offset.reset": "earliest"})
    consumer.subscribe(["orders"])
    assert [record.value() for record in consumer.consume(len(VALUES), timeout=60)] == VALUES
    assert consumer.commit(asynchronous=False)[0].offset == len(VALUES)
    consumer.close()


def test_a_transaction_commits_while_a_broker_is_down_and_an_aborted_one_stays_hidden(kafka_cluster):
    kafka_cluster.run(CREATE)
    servers = {"bootstrap.servers": kafka_cluster.bootstrap}
    producer = confluent_kafka.Producer({**servers, "transactional.id": "payments"})
    producer.init_transactions(60)
    for value, end in [(b"aborted", producer.abort_transaction), (b"committed", producer.commit_transaction)]:
        producer.begin_transaction()
        producer.produce("orders", value)
        assert producer.flush(60) == 0
        if value == b"committed":
            kafka_cluster.run("docker kill kafka1")
        end(60)
    consumer = confluent_kafka.Consumer({**servers, "group.id": "billing", "isolation.level": "read_committed"})
    consumer.assign([confluent_kafka.TopicPartition("orders", 0, 0)])
    assert consumer.poll(60).value() == b"committed"
    consumer.close()
