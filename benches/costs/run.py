#!/usr/bin/env python3
"""Measures how long real Kafka processes take to start, recover, shut down, load a controller, elect leaders and copy a replica.

It needs Linux, JDK 25 and Kafka's jars, which any command of `sim` with `--kafka 3.9.1` or `--kafka 4.4.0` downloads.
"""

import argparse
import os
import signal
import sys
from pathlib import Path

from cluster import RELEASES, Cluster, Plane, running_cluster
from report import Measurements, describe_machine, save
from trials import copy_rates, run_round

# With fewer partitions, some broker would lead none.
SMALLEST_SIZE = 3


def parse_arguments() -> argparse.Namespace:
    home = Path(os.environ.get("REAL_KAFKA_HOME", Path.home() / ".cache/real-kafka"))
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--sizes", type=int, nargs="+", default=[100, 1000, 4000], help="numbers of partitions")
    parser.add_argument("--planes", type=Plane, nargs="+", choices=list(Plane), default=list(map(str, Plane)), help="control planes")
    parser.add_argument("--repeats", type=int, default=3, help="samples of each interval in each cluster")
    parser.add_argument("--kafka-home", type=Path, default=home, help="the folder that contains RELEASE/libs")
    parser.add_argument("--output", type=Path, default=Path("out/costs.json"), help="the JSON file, rewritten after each cluster")
    parser.add_argument("--logs", type=Path, help="keep the logs of the servers in this folder")
    arguments = parser.parse_args()

    if min(arguments.sizes) < SMALLEST_SIZE or arguments.repeats < 1:
        parser.error(f"each size must be at least {SMALLEST_SIZE}, and --repeats at least 1")
    for plane in arguments.planes:
        if not (libs := libs_folder(arguments.kafka_home, plane)).is_dir():
            parser.error(f"{libs} does not exist; `sim explore --kafka {RELEASES[plane]} --runs 1` downloads the jars")
    return arguments


def libs_folder(home: Path, plane: Plane) -> Path:
    return home.resolve() / RELEASES[plane] / "libs"


def measure_intervals(cluster: Cluster, repeats: int, measurements: Measurements) -> None:
    for _ in range(repeats):
        for sample in run_round(cluster):
            print(f"{cluster.plane} {cluster.size}:", *(f"{name}={seconds:.3f}" for name, seconds in sample.items()), flush=True)
            for interval, seconds in sample.items():
                measurements.add(interval, cluster.size, seconds)


def measure_copy(cluster: Cluster, repeats: int, measurements: Measurements) -> None:
    for rate in copy_rates(cluster, repeats):
        print(f"{cluster.plane} {cluster.size}: copy={rate / 1e6:.0f} MB/s", flush=True)
        measurements.copy_bytes_per_second.setdefault(cluster.size, []).append(round(rate))


def main() -> None:
    arguments = parse_arguments()
    # An exception unwinds the stack, which kills the servers and removes their folders.
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _: sys.exit(128 + received))

    machine = describe_machine()
    arguments.output.parent.mkdir(parents=True, exist_ok=True)
    planes = {str(plane): Measurements(RELEASES[plane]) for plane in arguments.planes}
    for size in arguments.sizes:
        for plane in map(Plane, planes):
            with running_cluster(plane, size, libs_folder(arguments.kafka_home, plane), arguments.logs) as cluster:
                measure_intervals(cluster, arguments.repeats, planes[plane])
                save(arguments.output, machine, planes)
                measure_copy(cluster, arguments.repeats, planes[plane])
                save(arguments.output, machine, planes)

    for name, measurements in planes.items():
        print(f"\nKafka {measurements.release} with {name}: medians in seconds for each number of partitions")
        measurements.print_table()


if __name__ == "__main__":
    main()
