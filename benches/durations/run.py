#!/usr/bin/env python3
"""Checks that outages last as long in the model as on real Kafka servers, for scripts that are drawn from seeds.

A script agrees if each of its three durations on the servers lies within the model's range, widened by one second at each end.
The exit code is 1 if fewer than 90 % of the scripts agree, or if the median width of the ranges is above four seconds.
"""

import argparse
import math
import statistics
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from measure import DURATIONS, MeasurementError, Range, on_model, on_servers
from scripts import Script, draw

TOLERANCE_SECONDS = 1
AGREEING_PERCENT_MIN = 90
MEDIAN_WIDTH_SECONDS_MAX = 4


@dataclass
class Comparison:
    script: Script
    real: dict[str, float] = field(default_factory=dict)
    model: dict[str, Range] = field(default_factory=dict)
    error: str | None = None

    def is_within(self, name: str) -> bool:
        return self.model[name].least - TOLERANCE_SECONDS <= self.real[name] <= self.model[name].most + TOLERANCE_SECONDS

    def agrees(self) -> bool:
        return self.error is None and all(self.is_within(name) for name in DURATIONS)

    def widths(self) -> dict[str, float]:
        return {name: math.inf if math.isinf(span.most) else span.most - span.least for name, span in self.model.items()}


def compare(sim: Path, folder: Path, seed: int) -> Comparison:
    comparison = Comparison(draw(seed))
    try:
        comparison.real = on_servers(sim, comparison.script, folder)
        comparison.model = on_model(sim, comparison.script, folder / f"{seed}.ron")
    except MeasurementError as error:
        comparison.error = str(error)
    return comparison


def print_miss(comparison: Comparison) -> None:
    print(f"MISS {comparison.script.seed}  {comparison.script.summary()}")
    if comparison.error:
        print(f"  {comparison.error}", flush=True)
        return
    for name, title in DURATIONS.items():
        span, mark = comparison.model[name], "" if comparison.is_within(name) else "  <-- outside"
        print(f"  {title:17} servers {comparison.real[name]:6.2f} s   model {span.least:6.2f} to {span.most:6.2f} s{mark}", flush=True)


def judge(comparisons: list[Comparison]) -> bool:
    agreeing = sum(comparison.agrees() for comparison in comparisons)
    print(f"{agreeing} of {len(comparisons)} scripts agree")
    widths = [comparison.widths() for comparison in comparisons if comparison.model]
    if not widths:
        return False

    median = statistics.median(width for of_script in widths for width in of_script.values())
    parts = (f"{statistics.median(of_script[name] for of_script in widths):.2f} s {title}" for name, title in DURATIONS.items())
    print(f"the median width of the model's ranges is {median:.2f} s ({', '.join(parts)})")
    return agreeing * 100 >= AGREEING_PERCENT_MIN * len(comparisons) and median <= MEDIAN_WIDTH_SECONDS_MAX


def compare_all(sim: Path, folder: Path, seeds: range, jobs: int) -> bool:
    comparisons = []
    with ThreadPoolExecutor(jobs) as pool:
        for comparison in pool.map(partial(compare, sim, folder), seeds):
            comparisons.append(comparison)
            if not comparison.agrees():
                print_miss(comparison)
    return judge(comparisons)


def store_servers(sim: Path, folder: Path, seed: int) -> bool:
    try:
        real = on_servers(sim, draw(seed), folder)
    except MeasurementError as error:
        print(f"{seed}  {error}", flush=True)
        return False
    print(f"{seed}  " + ", ".join(f"{real[name]:.2f} s {title}" for name, title in DURATIONS.items()), flush=True)
    return True


def store_all(sim: Path, folder: Path, seeds: range, jobs: int) -> bool:
    with ThreadPoolExecutor(jobs) as pool:
        successes = list(pool.map(partial(store_servers, sim, folder), seeds))
    return all(successes)


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("it must be at least 1")
    return int(text)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("sim", type=Path, help="the program, such as target/release/sim")
    parser.add_argument("--seed", type=int, default=0, help="the seed of the first script; each further script has the next seed")
    parser.add_argument("--scripts", type=positive, default=100, help="the number of scripts")
    parser.add_argument("--jobs", type=positive, default=1, help="the number of scripts that run at once, each with a JVM of up to 2 GB")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="stores the scripts and the servers' results, and reuses stored results")
    parser.add_argument("--servers-only", action="store_true", help="prints the servers' durations, and does not run the model")
    arguments = parser.parse_args()
    if not arguments.sim.is_file():
        parser.error(f"there is no program {arguments.sim}")
    return arguments


def main() -> None:
    arguments = parse_arguments()
    seeds = range(arguments.seed, arguments.seed + arguments.scripts)
    work = store_all if arguments.servers_only else compare_all
    with tempfile.TemporaryDirectory() as temporary:
        folder = arguments.keep or Path(temporary)
        folder.mkdir(parents=True, exist_ok=True)
        has_passed = work(arguments.sim.resolve(), folder, seeds, arguments.jobs)
    sys.exit(0 if has_passed else 1)


if __name__ == "__main__":
    main()
