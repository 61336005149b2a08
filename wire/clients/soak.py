"""Loads a cluster, and fails if its memory keeps growing or a transaction is not atomic: soak.py BOOTSTRAP PID SECONDS"""
import collections
import itertools
import os
import sys
import threading
import time

import confluent_kafka as kafka

from usage import megabytes

SERVERS = {"bootstrap.servers": sys.argv[1], "log_level": 0, "reconnect.backoff.max.ms": 500}
SECONDS = int(sys.argv[3])
END = time.monotonic() + SECONDS
committed, aborted = set(), set()
# The partitions and offsets of each value. A consumer whose session has ended reads the same offsets again, which is no duplicate.
read = collections.defaultdict(set)


def write_bulk():
    """Thirty producers, or `CLIENTS`, write up to 2 MB in a second."""
    producers = [kafka.Producer({**SERVERS, "enable.idempotence": True}) for _ in range(int(os.environ.get("CLIENTS", 30)))]
    while time.monotonic() < END:
        for producer in producers:
            for _ in range(20):
                producer.produce("bulk", b"x" * 1_000)
            producer.poll(0.01)


def retried(call):
    while True:
        try:
            return call(30)
        except kafka.KafkaException as failure:
            if not failure.args[0].retriable():
                raise


def write_transactions(name):
    """Each transaction writes its id to both partitions, and each third one is aborted."""
    producer = kafka.Producer({**SERVERS, "transactional.id": name, "linger.ms": 0, "retry.backoff.ms": 20})
    retried(producer.init_transactions)
    for number in itertools.takewhile(lambda _: time.monotonic() < END, itertools.count()):
        value = f"{name}-{number}".encode()
        producer.begin_transaction()
        for partition in (0, 1):
            producer.produce("ledger", value, partition=partition)
        producer.flush()
        retried(producer.commit_transaction if number % 3 else producer.abort_transaction)
        (committed if number % 3 else aborted).add(value)


def failed(arguments):
    print(f"a client has failed: {arguments.exc_value}", flush=True)
    os._exit(1)


threading.excepthook = failed
writers = [threading.Thread(target=write_bulk)]
writers += [threading.Thread(target=write_transactions, args=(f"t{number}",)) for number in range(4)]
consumer = kafka.Consumer({**SERVERS, "group.id": "audit", "isolation.level": "read_committed", "auto.offset.reset": "earliest"})
consumer.subscribe(["ledger"])
for writer in writers:
    writer.start()
peaks, has_rewound = [0] * 4, False
while any(writer.is_alive() for writer in writers) or (sum(map(len, read.values())) < 2 * len(committed) and time.monotonic() < END + 60):
    for record in consumer.consume(1_000, 0.5):
        if not record.error():
            read[record.value()].add((record.partition(), record.offset()))
    quarter = min(3, int(4 - 4 * (END - time.monotonic()) / SECONDS))
    peaks[quarter] = max(peaks[quarter], round(megabytes(sys.argv[2])))
    # An overloaded machine causes this only sometimes.
    if quarter == 2 and not has_rewound:
        consumer.assign([kafka.TopicPartition("ledger", number, 0) for number in (0, 1)])
        has_rewound = True
print(f"{len(committed)} transactions committed, {len(aborted)} aborted; peak memory in each quarter of the time: {peaks} MB")
partitions = {value: sorted(partition for partition, _ in read.get(value, ())) for value in committed | set(read)}
wrong = {value: read.get(value) for value, found in partitions.items() if found != [0, 1] or value not in committed}
assert not wrong, f"each committed record has one offset, and no other record is visible: {list(wrong.items())[:10]}"
assert peaks[3] < 1.5 * peaks[1], "the memory is bounded"
