"""Starts a cluster, writes to one partition with acks=all, and prints a row of the table: measure.py NAME COMMAND..."""
import os
import signal
import statistics
import subprocess
import sys
import time

import confluent_kafka

SECONDS_MAX = 120
RECORDS = 300_000
VALUE = b"x" * 100


def cpu_seconds(process):
    fields = open(f"/proc/{process.pid}/stat").read().rsplit(")")[-1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def megabytes(process):
    return int(open(f"/proc/{process.pid}/statm").read().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 1e6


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
    start, memory = time.perf_counter() - begin, megabytes(server)
    producer = confluent_kafka.Producer({
        "bootstrap.servers": bootstrap, "acks": "all", "linger.ms": 5, "socket.nagle.disable": True,
        "queue.buffering.max.messages": RECORDS, "delivery.report.only.error": True, "log_level": 0,
    })
    # The first records create the topic, and warm up a JVM.
    write(producer, RECORDS // 10)
    before = cpu_seconds(server)
    rate = RECORDS / write(producer, RECORDS)
    cpu = (cpu_seconds(server) - before) * 1e6 / RECORDS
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
