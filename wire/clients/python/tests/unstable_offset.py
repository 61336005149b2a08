"""Shows that librdkafka reads committed records again. Its argument is `bootstrap.servers`. The exit code is 1 if it does.

With `control` as a second argument, no second member joins, so there is no rebalance.
"""

import sys
import time
import uuid

from confluent_kafka import Consumer, Producer, TopicPartition, libversion
from confluent_kafka.admin import AdminClient, NewTopic

BROKERS = {"bootstrap.servers": sys.argv[1]}
NAME = uuid.uuid4().hex
PARTITIONS = (0, 1)
COMMITTED = 10


def new_member() -> Consumer:
    settings = {"group.id": NAME, "auto.offset.reset": "earliest", "enable.auto.commit": False, "heartbeat.interval.ms": 500}
    return Consumer({**BROKERS, **settings})


def begin_transaction(producer: Producer, offset: int) -> None:
    producer.begin_transaction()
    for partition in PARTITIONS * COMMITTED:
        producer.produce(NAME, "x", partition=partition)
    offsets = [TopicPartition(NAME, partition, offset) for partition in PARTITIONS]
    outsider = new_member()
    producer.send_offsets_to_transaction(offsets, outsider.consumer_group_metadata())
    outsider.close()


def main() -> int:
    admin = AdminClient(BROKERS)
    admin.create_topics([NewTopic(NAME, len(PARTITIONS))])[NAME].result()
    producer = Producer({**BROKERS, "transactional.id": NAME})
    producer.init_transactions()
    begin_transaction(producer, COMMITTED)
    producer.commit_transaction()
    # This transaction stays open, so the offsets of the group are unstable.
    begin_transaction(producer, 2 * COMMITTED)
    members: list[Consumer] = []
    read_again = 0
    for joins in (True, sys.argv[2:] != ["control"]):
        if joins:
            members.append(new_member())
            members[-1].subscribe([NAME])
        end = time.time() + 7
        while time.time() < end:
            records = [member.poll(0.1) for member in members]
            read_again += sum(1 for record in records if record is not None and not record.error())
    producer.abort_transaction()
    print(f"librdkafka {libversion()[0]} has read {read_again} records below the committed offset")
    return 1 if read_again else 0


if __name__ == "__main__":
    sys.exit(main())
