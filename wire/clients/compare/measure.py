"""Starts a cluster, writes to one partition with acks=all, and prints a row of the table: measure.py NAME COMMAND..."""
import signal
import statistics
import subprocess
import sys
import time

import confluent_kafka

from usage import cpu_seconds, megabytes

SECONDS_MAX = 120
RECORDS = 300_000
VALUE = b"x" * 100


def write(producer, count):
    """Returns the seconds until so many records are acknowledged."""
    errors = []
    begin = time.perf_counter()
    for _ in range(count):
        producer.produce("orders", VALUE, partition=0, on_delivery=lambda error, _: errors.append(error))
    assert producer.flush(60) == 0 and not errors, errors[:1]
    return time.perf_counter() - begin


def measure(name, server, begin):
    bootstrap = next(line for line in server.stdout if line.startswith("bootstrap.servers=")).strip().split("=")[1]
    start, memory = time.perf_counter() - begin, megabytes(server.pid)
    producer = confluent_kafka.Producer({
        "bootstrap.servers": bootstrap, "acks": "all", "linger.ms": 5, "socket.nagle.disable": True,
        "queue.buffering.max.messages": RECORDS, "delivery.report.only.error": True, "log_level": 0,
    })
    # The first records create the topic, and warm up a JVM.
    write(producer, RECORDS // 10)
    before = cpu_seconds(server.pid)
    rate = RECORDS / write(producer, RECORDS)
    cpu = (cpu_seconds(server.pid) - before) * 1e6 / RECORDS
    latency = statistics.median(write(producer, 1) for _ in range(200))
    print(f"| {name} | {start:.2f} s | {memory:.0f} MB | {round(rate, -3):,.0f} | {cpu:.1f} s | {latency * 1e3:.1f} ms |")


signal.signal(signal.SIGALRM, lambda *_: sys.exit(f"{sys.argv[1]}: no result after {SECONDS_MAX} s"))
signal.alarm(SECONDS_MAX)
started = time.perf_counter()
with subprocess.Popen(sys.argv[2:], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as running:
    try:
        measure(sys.argv[1], running, started)
    finally:
        running.kill()
