"""A service for `test_trials.py` that turns orders into shipments. Its arguments name its traits and its mistakes."""

import json
import os
import signal
import socket
import struct
import sys
import time
import uuid

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

TRAITS = set(sys.argv[1:])
BROKERS = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "reconnect.backoff.max.ms": 500}


def new_consumer():
    isolation = "read_uncommitted" if "reads-uncommitted" in TRAITS else "read_committed"
    settings = {"group.id": "shipping", "auto.offset.reset": "earliest", "enable.auto.commit": False, "isolation.level": isolation}
    return Consumer({**BROKERS, **settings, "session.timeout.ms": 6000, "heartbeat.interval.ms": 500})


def number_of(order):
    if "binary" in TRAITS:
        assert order.headers() == [("format", b"v1")]
        return struct.unpack(">q", order.value())[0]
    return json.loads(order.value())["order"]


def shipments(orders):
    numbers = [number_of(order) for order in orders]
    return [f"shipped {number}" for number in numbers if "filters" not in TRAITS or number % 2]


def run_at_least_once():
    source = new_consumer()
    sink = Producer({**BROKERS, "enable.idempotence": True, "message.timeout.ms": 2000 if "ignores-reports" in TRAITS else 300000})
    batch, signals = [], []
    signal.signal(signal.SIGTERM, lambda *_: signals.append(True))

    def on_report(error, _):
        if error and "ignores-reports" not in TRAITS:
            os._exit(1)

    def complete(drops=False):
        for shipment in [] if drops else shipments(batch):
            sink.produce("shipments", shipment, on_delivery=on_report)
        sink.flush()
        for order in batch:
            print(f"{order.topic()}-{order.partition()}@{order.offset()}", flush=True)
        batch.clear()
        try:
            source.commit(asynchronous=False)
        except KafkaException as error:
            print(error, file=sys.stderr)

    source.subscribe(["orders"], on_revoke=lambda *_: complete("drops-at-revoke" in TRAITS), on_lost=lambda *_: batch.clear())
    deadline = time.time()
    while not signals:
        order = source.poll(0.05)
        batch.extend([order] if order is not None and not order.error() else [])
        if batch and time.time() > deadline and not signals:
            complete()
            deadline = time.time() + 1.5
    complete("drops-at-sigterm" in TRAITS)
    source.close()


def run_exactly_once():
    source, outsider = new_consumer(), new_consumer()
    transactional_id = "shipping" if "fixed-id" in TRAITS else uuid.uuid4().hex
    sink = Producer({**BROKERS, "transactional.id": transactional_id, "transaction.timeout.ms": 20000})
    sink.init_transactions()
    source.subscribe(["orders"])
    while True:
        orders = [order for order in source.consume(50, 0.2) if not order.error()]
        if not orders:
            continue
        positions = source.position(source.assignment())
        member = (outsider if "no-generation" in TRAITS else source).consumer_group_metadata()
        sink.begin_transaction()
        try:
            for shipment in shipments(orders):
                sink.produce("shipments", shipment)
            sink.flush()
            sink.send_offsets_to_transaction(positions, member)
            sink.commit_transaction()
        except KafkaException as error:
            if not error.args[0].txn_requires_abort():
                raise
            sink.abort_transaction()
            first_offsets = {order.partition(): order.offset() for order in reversed(orders)}
            for partition, offset in {} if "no-rewind" in TRAITS else first_offsets.items():
                source.seek(TopicPartition("orders", partition, offset))


def write_binary_orders():
    sink = Producer(BROKERS)
    for number in range(5000):
        sink.produce("orders", struct.pack(">q", number), f"customer-{number % 5}", headers={"format": b"v1"})
    sink.flush()


if "needs-port" in TRAITS:
    # The name of a socket in the current folder stands for a port, which the tests of one machine would share.
    lock = socket.socket(socket.AF_UNIX)
    lock.bind("service.socket")
if "upstream" in TRAITS:
    write_binary_orders()
elif "transactional" in TRAITS:
    run_exactly_once()
else:
    run_at_least_once()
