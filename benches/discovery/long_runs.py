#!/usr/bin/env python3
"""Counts the bugs of a table that `sim explore --for` finds in the general scenarios of score.py, on one thread.

The scenario's `faults` are the totals of each run. A bug counts if a run has damage that the settings do not allow, and if its saved
scenario has none with the fix of the bug. After other damage, the search goes on with the next seed.
The lines 1, 3, 5 and so on of the table are the first half. Only that half may be used to tune the search.
"""

import argparse
import json
import math
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any

from score import HERE, Bug, scenario

RUN = ("--for", "1min", "--rate", "1", "--every", "3s")


def ask(sim: Path, folder: str, *words: str) -> tuple[int, dict[str, Any]]:
    """Returns the exit code and the JSON of a command."""
    command = [str(sim), *words, "--fail-on", "bug", "--no-config", "--format", "json"]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if not done.stdout.strip() or "error" in json.loads(done.stdout):
        raise SystemExit(f"{' '.join(command)} has failed: {done.stdout}{done.stderr}")
    return done.returncode, json.loads(done.stdout)


def seconds_to_find(sim: Path, bug: Bug, seed: int, limit: int) -> float | None:
    """Returns the time by the clock until the bug is found and shortened, or None."""
    begin = time.monotonic()
    fix = [word for name, value in bug["fix"].items() for word in ("--set", f"{name}={value}")]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "world.ron").write_text(scenario(bug, is_fixed=False))
        while (left := limit - (time.monotonic() - begin)) > 0:
            budget = f"{math.ceil(left)}s"
            code, found = ask(sim, folder, "explore", "world.ron", *RUN, "--jobs", "1", "--seed", str(seed), "--budget", budget)
            if code != 1:
                return None
            seconds = time.monotonic() - begin
            if "file" in found and ask(sim, folder, "run", found["file"], "--seed", str(found["play_seed"]), *fix)[0] != 1:
                return seconds
            seed += found["runs"]
    return None


def main() -> None:
    """Prints a line for each bug, and the total of each half."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sim", type=Path)
    parser.add_argument("--table", type=Path, default=HERE / "bugs.jsonl")
    parser.add_argument("--seed", type=int, default=0, help="the first seed")
    parser.add_argument("--seconds", type=int, default=60, help="the time for each bug")
    parser.add_argument("--half", type=int, choices=(1, 2), help="only this half")
    given = parser.parse_args()

    bugs: list[Bug] = [json.loads(line) for line in given.table.read_text().splitlines()]
    for half in [given.half] if given.half else [1, 2]:
        found = 0
        for bug in bugs[half - 1 :: 2]:
            seconds = seconds_to_find(given.sim.resolve(), bug, given.seed, given.seconds)
            found += seconds is not None
            print(f"{bug['bug']:22}{'-' if seconds is None else f'{seconds:.1f} s':>10}", flush=True)
        print(f"half {half}: {found} of {len(bugs[half - 1 :: 2])}", flush=True)


if __name__ == "__main__":
    main()
