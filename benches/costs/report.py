"""Takes the medians of the samples, fits lines through the medians, and prints or saves both."""

import json
import os
import platform
import re
import statistics
import subprocess
import tempfile
import time
from dataclasses import asdict, dataclass, field
from pathlib import Path

METHOD = (
    "benches/costs/run.py: three brokers with replication factor 3, and one ZooKeeper server or three KRaft controllers, all on this "
    "machine with the JVM options of kafka-server-start.sh. Topics have 50 partitions with a few records each. Times are in seconds, "
    "and the size is the number of partitions in the cluster, which is also the number of replicas on each broker. A line is the "
    "least-squares fit of the relative errors of the medians. All timeouts are the defaults, except for a ZooKeeper session of 6 seconds "
    "in place of 18. benches/README.md defines the intervals."
)


@dataclass(frozen=True)
class Fit:
    fixed: float
    per_partition: float


@dataclass
class Measurements:
    """The samples of one control plane."""

    release: str
    # The samples of each interval at each size.
    seconds: dict[str, dict[int, list[float]]] = field(default_factory=dict)
    copy_bytes_per_second: dict[int, list[int]] = field(default_factory=dict)

    def add(self, interval: str, size: int, seconds: float) -> None:
        self.seconds.setdefault(interval, {}).setdefault(size, []).append(round(seconds, 3))

    def medians(self, interval: str) -> dict[int, float]:
        return {size: round(statistics.median(samples), 3) for size, samples in sorted(self.seconds[interval].items())}

    def fit(self, interval: str) -> Fit | None:
        medians = self.medians(interval)
        if len(medians) < 2:
            return None

        # The least squares of the relative errors, so that the largest cluster does not decide the time of a small one.
        sizes, times = list(medians), list(medians.values())
        weights = [1 / max(abs(time), 0.001) ** 2 for time in times]
        mean_size, mean_time = statistics.fmean(sizes, weights), statistics.fmean(times, weights)
        covariance = statistics.fmean([(size - mean_size) * (time - mean_time) for size, time in medians.items()], weights)
        slope = covariance / statistics.fmean([(size - mean_size) ** 2 for size in sizes], weights)
        return Fit(round(mean_time - slope * mean_size, 3), round(slope, 6))

    def print_table(self) -> None:
        for interval in self.seconds:
            medians = "".join(f"{size:>7}: {median:7.3f}" for size, median in self.medians(interval).items())
            fit = self.fit(interval)
            line = f"   = {fit.fixed:6.3f} s + {fit.per_partition * 1000:6.3f} ms * n" if fit else ""
            print(f"  {interval:<27}{medians}{line}")

        rates = "".join(f"{size:>7}: {statistics.median(rates) / 1e6:7.0f}" for size, rates in sorted(self.copy_bytes_per_second.items()))
        print(f"  {'copy, in MB/s':<27}{rates}")

    def as_json(self) -> dict[str, object]:
        intervals = {}
        for interval, samples in self.seconds.items():
            fit = self.fit(interval)
            intervals[interval] = {"line": fit and asdict(fit), "medians": self.medians(interval), "samples": samples}
        return {"release": self.release, "copy_bytes_per_second": self.copy_bytes_per_second, "intervals": intervals}


def fsync_seconds() -> float:
    """Returns the median time to create and flush a small file. Kafka does that several times for each partition."""
    samples = []
    with tempfile.TemporaryDirectory() as folder:
        for index in range(200):
            began = time.monotonic()
            with Path(folder, str(index)).open("wb", buffering=0) as file:
                file.write(bytes(100))
                os.fsync(file.fileno())
            samples.append(time.monotonic() - began)
    return round(statistics.median(samples), 5)


def describe_machine() -> dict[str, object]:
    model = re.search(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
    return {
        "processor": model[1] if model else platform.machine(),
        "cores": os.process_cpu_count(),
        "memory_gib": round(os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30),
        "fsync_seconds": fsync_seconds(),
        "java": subprocess.check_output(["java", "--version"], text=True, timeout=60).splitlines()[0],
    }


def save(path: Path, machine: dict[str, object], planes: dict[str, Measurements]) -> None:
    document = {"machine": machine, "method": METHOD, "planes": {name: plane.as_json() for name, plane in planes.items()}}
    text = json.dumps(document, indent=2)
    # Each list of samples goes on one line.
    path.write_text(re.sub(r"\[[^\[\]]*\]", lambda numbers: json.dumps(json.loads(numbers[0])), text) + "\n")
