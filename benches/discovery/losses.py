#!/usr/bin/env python3
"""Counts the known losses that the default search finds without their stored traces.

Each bug that loses a record by faults alone is asked for in its first and its last release, with three and with four replicas.
An old release has several such bugs, so the search goes on past each with `--fail-on new`.

python3 benches/discovery/losses.py target/release/sim [BUG...]
"""

import json
import subprocess
import sys
import tempfile
from collections import Counter
from itertools import product
from pathlib import Path
from typing import NamedTuple


class Loss(NamedTuple):
    bug: str
    releases: str
    # Those of its trace, with a crash for the election if that ends earlier: for three replicas, and for four if they differ.
    # Most traces have KRaft, so a bug may need more with ZooKeeper.
    faults: str
    settings: str = ""


LOSSES = [
    Loss("kip-101", "zk-0.8.1 zk-0.10", "kill=2"),
    Loss("kip-279", "zk-0.11 zk-1.1", "kill=1,expiry=2"),
    Loss("kafka-7164", "zk-0.11 zk-1.1", "kill=1,expiry=2"),
    Loss("kip-320", "zk-0.8.1 zk-2.0", "kill=1,pause=1,expiry=2"),
    Loss("kafka-7128", "zk-0.8.1 zk-1.1", "kill=1,expiry=2"),
    Loss("kafka-7415", "zk-0.11 zk-1.1", "kill=2,expiry=1"),
    Loss("kafka-18991", "zk-0.11 zk-2.5", "kill=1,expiry=2"),
    Loss("kip-966", "kraft-3.3 kraft-4.0", "power=1,stop=2 power=1,stop=3"),
    Loss("kip-903", "zk-2.8 kraft-3.3", "kill=1,power=1,expiry=1"),
    Loss("kafka-15221", "kraft-3.5 kraft-3.6", "kill=1,power=1,expiry=1"),
    Loss("kafka-15375", "kraft-3.3", "kill=1,power=1,stop=1"),
    Loss("kafka-13773", "zk-2.8", "kill=1,power=1,full-disk=1"),
    Loss("emptied-elr", "kraft-4.1 kraft-4.2", "power=1,wipe=1,expiry=3 power=1,wipe=1,expiry=4", "min.insync.replicas=3"),
    Loss("forgotten-proposal", "kraft-3.3 kraft-4.4", "kill=1,expiry=1"),
    Loss("unregistered-follower", "kraft-3.5 kraft-4.4", "kill=2,power=1", "registration_race=open"),
    Loss("full-disk", "kraft-4.0 kraft-4.4", "full-disk=3 full-disk=4"),
    Loss("lossy-restart", "zk-0.8.1 zk-3.9", "power=1"),
    Loss("late-proposal", "kraft-4.4", "kill=1,late=1,expiry=2", "min.insync.replicas=1"),
    Loss("segment-gap", "kraft-4.4", "kill=1,power=1,roll=1"),
]


def result_of(sim: Path, loss: Loss, release: str, replicas: int) -> str:
    faults = loss.faults.split()[0 if replicas == 3 else -1]
    settings = [f"replication.factor={replicas}", "unclean.leader.election.enable=false", *loss.settings.split()]
    command = f"explore tour --release {release} --faults {faults} --fail-on new --jobs 1 --no-config --format json".split()
    with tempfile.TemporaryDirectory() as folder:
        ran = subprocess.run([sim, *command, *(f"--set={one}" for one in settings)], cwd=folder, capture_output=True, check=False)
    [answer] = json.loads(ran.stdout)["results"]
    lost = [one for one in answer["outcomes"] if one["outcome"] == "lost" and not one["further_crashes"]]
    if any(one["cause"] == "new" for one in answer["outcomes"]):
        return "NEW"
    if any(one["name"] == loss.bug and not one["only_by_stored_trace"] for one in lost):
        return "found"
    if lost:
        return "only by its stored trace" if any(one["name"] == loss.bug for one in lost) else "another loss"
    return "green, names it" if any(gap["name"] == loss.bug for gap in answer.get("gaps", [])) else "GREEN"


def main(sim: Path, bugs: list[str]) -> None:
    counts: Counter[str] = Counter()
    for loss in (loss for loss in LOSSES if not bugs or loss.bug in bugs):
        for release, replicas in product(loss.releases.split(), (3, 4)):
            result = result_of(sim, loss, release, replicas)
            counts[result] += 1
            print(f"{loss.bug:22}{release:11}{replicas} replicas  {result}", flush=True)
    print(", ".join(f"{result}: {count}" for result, count in counts.most_common()))


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve(), sys.argv[2:])
