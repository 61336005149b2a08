#!/usr/bin/env python3
"""Counts the bugs that each strategy of `sim explore` finds without a hint, within 1 and within 5 seconds of one thread.

The scenarios beside this file are general: no fault or property is chosen for a bug.
Each line of a table turns one bug on in one of them:

  world, switches   the scenario, and the rules of the bug
  fix               the rules that cure it
  omit              properties that fail with the fix, too

The column `default` is the command without `--sampler`, and `explorer` is its stage `seeds` alone.
A bug counts if a violation is found and its trace replays. After a known defect that no switch fixes, the search goes on with the
next seed. Times are processor times. The script needs Linux.
"""

import argparse
import json
import math
import os
import re
import resource
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import TypedDict

HERE = Path(__file__).resolve().parent
LIMITS = (1, 5)
# The command that users run, which has no `--sampler`.
DEFAULT = "default"
# The known defects that no switch of these scenarios fixes. They count for no bug. `sim explain` needs searches to name one, so it is
# asked only if the replay has this error code, request, setting or violated property.
UNFIXED = {
    "forgotten-elr": "min.insync.replicas=",
    "late-proposal": "INELIGIBLE_REPLICA",
    "late-stop-replica": "StopReplica",
    "unchecked-minimum": "write-answered",
    "unfinished-removal": "reassignment-completes",
}


class Bug(TypedDict, total=False):
    """A line of a table."""

    bug: str
    world: str
    switches: dict[str, str]
    fix: dict[str, str]
    omit: list[str]


def scenario(bug: Bug, is_fixed: bool) -> str:
    """Returns the general scenario with the rules of a bug, or with its fix."""
    text = (HERE / f"{bug['world']}.ron").read_text()
    own = re.findall(r"switches: (\{.*\})", text)[0]
    switches = json.loads(own) | bug.get("switches", {}) | (bug.get("fix", {}) if is_fixed else {})
    text = text.replace(own, json.dumps(switches))
    for name in bug.get("omit", []):
        text = text.replace(f'"{name}",', "").replace("omit: [", f'omit: [(property: "{name}", reason: "fails with the fix, too"), ')
    return text


def known_defect(sim: Path, trace: Path) -> str | None:
    """Returns the name of the known defect that a trace shows."""
    explained = subprocess.run([sim, "explain", trace, "--no-config", "--format", "json"], capture_output=True, check=True)
    known = json.loads(explained.stdout).get("known")
    return str(known["name"]) if known else None


def seconds_to_find(sim: Path, text: str, sampler: str, seed: int, seeds: int | None, spent: float = 0) -> float | None:
    """Returns the processor time until the first violation, or None if there is none within the last limit or the seeds."""
    if seeds == 0 or (seeds is None and spent >= LIMITS[-1]):
        return None
    flags = ["--seed", str(seed), *([] if sampler == DEFAULT else ["--sampler", sampler])]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "world.ron").write_text(text)
        limit = ["--runs", str(seeds)] if seeds else ["--budget", "10min"]
        command = [str(sim), "explore", "world.ron", "--no-config", "--jobs", "1", *limit, "--no-shrink", *flags]
        answer = Path(folder, "answer.json")
        with answer.open("w") as stdout:
            process = subprocess.Popen([*command, "--format", "json"], cwd=folder, stdout=stdout, stderr=subprocess.DEVNULL)
        if not seeds:
            left = math.ceil(LIMITS[-1] - spent)
            resource.prlimit(process.pid, resource.RLIMIT_CPU, (left, left))
        _, status, used = os.wait4(process.pid, 0)
        spent += used.ru_utime + used.ru_stime
        if seeds and status == 0:
            return None
        # The limit ends the process with one of these signals. Any other one is a crash.
        if not seeds and os.WIFSIGNALED(status) and os.WTERMSIG(status) in (signal.SIGKILL, signal.SIGXCPU):
            return None
        if os.waitstatus_to_exitcode(status) != 1:
            sys.exit(f"{' '.join(command)} has failed with\n{text}")
        [result] = json.loads(answer.read_text())["results"]
        # A loss that the settings allow also exits with 1, but is no bug. Its trace is only among the outcomes.
        if result["trace"] is None:
            return None
        trace = Path(folder, result["trace"])
        replay = subprocess.run([sim, "replay", trace, "--no-config", "--format", "json"], capture_output=True, text=True, check=False)
        if not replay.stdout or not json.loads(replay.stdout)["violated"]:
            sys.exit(f"the trace does not replay:\n{trace.read_text()}")
        if any(words in replay.stdout for words in UNFIXED.values()) and known_defect(sim, trace) in UNFIXED:
            next_seed = result["seed"] + 1
            seeds_left = None if seeds is None else seed + seeds - next_seed
            return seconds_to_find(sim, text, sampler, next_seed, seeds_left, spent)
        return spent if seeds or spent <= LIMITS[-1] else None


def main() -> None:
    """Prints a line for each bug and the totals. The exit code is 1 if --fixed finds anything, or if --at-least is missed."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sim", type=Path)
    parser.add_argument("--table", type=Path, default=HERE / "bugs.jsonl")
    parser.add_argument("--samplers", default=f"{DEFAULT},explorer,swarm,pos,pct", help="the strategies, which take turns")
    parser.add_argument("--seed", type=int, default=0, help="the first seed")
    parser.add_argument("--seeds", type=int, help="try so many seeds without a time limit, which finds the same bugs on each machine")
    parser.add_argument("--fixed", action="store_true", help="search each scenario with the fix of the bug")
    parser.add_argument("--at-least", type=int, default=0, metavar="N", help="fail if a strategy finds fewer bugs")
    given = parser.parse_args()
    if given.seeds and DEFAULT in given.samplers.split(","):
        parser.error("--seeds needs --samplers without `default`, because --runs turns the default search off")
    bugs: list[Bug] = [json.loads(line) for line in given.table.read_text().splitlines()]
    times: dict[str, list[float]] = {sampler: [] for sampler in given.samplers.split(",")}
    print(f"{'':22}" + "".join(f"{sampler:>10}" for sampler in times))
    for bug in bugs:
        cells = ""
        for sampler, found in times.items():
            seconds = seconds_to_find(given.sim.resolve(), scenario(bug, given.fixed), sampler, given.seed, given.seeds)
            found.extend([] if seconds is None else [seconds])
            cells += f"{'-' if seconds is None else f'{seconds:.2f} s':>10}"
        print(f"{bug['bug']:22}{cells}", flush=True)
    for limit in LIMITS:
        counts = "".join(f"{sum(seconds <= limit for seconds in found):>10}" for found in times.values())
        print(f"{f'of {len(bugs)}, within {limit} s':22}{counts}")
    sys.exit((given.fixed and any(times.values())) or any(len(found) < given.at_least for found in times.values()))


if __name__ == "__main__":
    main()
