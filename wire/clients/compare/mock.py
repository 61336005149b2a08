"""Serves three brokers of librdkafka's mock cluster until the process is killed."""
import signal

import confluent_kafka

owner = confluent_kafka.Producer({"test.mock.num.brokers": 3})
brokers = owner.list_topics().brokers.values()
print("bootstrap.servers=" + ",".join(f"{broker.host}:{broker.port}" for broker in brokers), flush=True)
signal.pause()
