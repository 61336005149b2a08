#!/usr/bin/env python3
"""Asks the default search for known losses, and counts its wrong answers.

Each row of losses.tsv has a bug, a release, a number of replicas, and faults with which that bug loses a record.
The folder `losses` has a trace for each row, which proves that, and which this script replays first. The search never sees it.
An old release has several such bugs, so the search goes on past each with `--fail-on new`.

python3 benches/discovery/losses.py target/release/sim [BUG...]
"""

import csv
import json
import subprocess
import sys
import tempfile
from collections import Counter
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

HERE = Path(__file__).resolve().parent
WRONG, NEW, ANOTHER, NAMED = RESULTS = ("WRONG: none found", "WRONG: called NEW", "only another loss", "named")


class Question(NamedTuple):
    release: str
    replicas: str
    faults: str
    settings: str


def answer_of(sim: Path, *words: str) -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder:
        ran = subprocess.run([sim, *words, "--no-config", "--format", "json"], cwd=folder, capture_output=True, check=False)
    answer: dict[str, Any] = json.loads(ran.stdout)
    return answer


def losses_in(outcomes: list[dict[str, Any]]) -> list[dict[str, Any]]:
    return [one for one in outcomes if one["outcome"] == "lost" and not one["further_crashes"]]


def causes_of_trace(sim: Path, bug: str, question: Question) -> list[str]:
    """Returns the causes of the losses that the trace of a row has in its release and within its faults."""
    trace = HERE / "losses" / f"{bug}.{question.release}.{question.replicas}.trace.ron"
    if f'preset: "{question.release}"' not in trace.read_text():
        return []
    budget = {name: int(number) for name, number in (fault.split("=") for fault in question.faults.split(","))}
    losses = losses_in(answer_of(sim, "replay", str(trace))["outcomes"])
    fitting = (loss for loss in losses if all(number <= budget.get(name, 0) for name, number in loss["faults"].items()))
    return [loss["name"] for loss in fitting if loss["name"]]


@cache
def outcomes_of(sim: Path, question: Question) -> list[dict[str, Any]]:
    settings = [f"replication.factor={question.replicas}", "unclean.leader.election.enable=false", *question.settings.split()]
    words = f"explore tour --release {question.release} --faults {question.faults} --fail-on new".split()
    outcomes: list[dict[str, Any]] = answer_of(sim, *words, *(f"--set={one}" for one in settings))["results"][0]["outcomes"]
    return outcomes


def result_of(sim: Path, bug: str, question: Question) -> str:
    outcomes = outcomes_of(sim, question)
    if any(one["cause"] == "new" for one in outcomes):
        return NEW
    # Builds before 0.6.0 also replay stored traces, which is no search.
    names = [loss["name"] for loss in losses_in(outcomes)]
    if not names:
        return WRONG
    return NAMED if bug in names else ANOTHER


def main(sim: Path, bugs: list[str]) -> None:
    counts: Counter[str] = Counter()
    for row in csv.DictReader((HERE / "losses.tsv").read_text().splitlines(), delimiter="\t", restval=""):
        bug = row.pop("bug")
        if bugs and bug not in bugs:
            continue
        question = Question(**row)
        causes = causes_of_trace(sim, bug, question)
        if not causes:
            sys.exit(f"the trace of {bug} does not prove its loss for {question}")
        result = result_of(sim, bug, question)
        counts[result] += 1
        remark = "" if bug in causes else f" (the replay of its trace names {causes[0]})"
        print(f"{bug:22}{question.release:11}{question.replicas} replicas  {result}{remark}", flush=True)
    print(", ".join(f"{result}: {counts[result]}" for result in RESULTS))
    sys.exit(counts[WRONG] + counts[NEW] > 0)


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve(), sys.argv[2:])
