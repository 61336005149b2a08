"""Measures a server: hours.py idle PID, or hours.py busy PID BOOTSTRAP LOG PERIODS"""
import itertools
import re
import sys
import time

import confluent_kafka as kafka

from usage import cpu_seconds, megabytes

PID = sys.argv[2]


def idle():
    before = cpu_seconds(PID)
    time.sleep(20)
    print(f"idle: {(cpu_seconds(PID) - before) / 20:.2%} of a core, {megabytes(PID):.0f} MB")


def busy(bootstrap, log, hours):
    """A producer writes about 2,000 records in a second, and a member of a group reads them."""
    servers = {"bootstrap.servers": bootstrap, "log_level": 0, "reconnect.backoff.ms": 5, "reconnect.backoff.max.ms": 20, "retry.backoff.ms": 5}
    producer = kafka.Producer({**servers, "enable.idempotence": True, "queue.buffering.max.messages": 10_000_000})
    consumer = kafka.Consumer({**servers, "group.id": "reader", "auto.offset.reset": "earliest", "auto.commit.interval.ms": 100})
    consumer.subscribe(["events", "state"])
    peaks, hour, read = [0] * int(hours), 0, 0
    with open(log) as lines:
        for number in itertools.count():
            for topic in ["events", "state"] * 10:
                producer.produce(topic, b"x" * 100, key=str(number % 100))
            producer.poll(0)
            read += len(consumer.consume(1_000, 0))
            time.sleep(0.01)
            peaks[hour] = max(peaks[hour], megabytes(PID))
            seconds = [int(found[1]) for line in lines if (found := re.match(r" *(\d+)\.\d{3}s ", line))]
            if seconds and seconds[-1] >= 120 * (hour + 1):
                print(f"{2 * (hour + 1)} minutes: {read:,} records read, at most {peaks[hour]:.0f} MB, {cpu_seconds(PID):.0f} s of CPU time", flush=True)
                hour += 1
                if hour == len(peaks):
                    break
    assert max(peaks[hour // 2:]) < 1.5 * max(peaks[:hour // 2]), "the memory is bounded"


{"idle": idle, "busy": busy}[sys.argv[1]](*sys.argv[3:])
