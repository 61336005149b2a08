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


def is_proved(sim: Path, bug: str, question: Question) -> bool:
    """Whether the trace of a row loses a record by its bug, in its release and within its faults."""
    trace = HERE / "losses" / f"{bug}.{question.release}.{question.replicas}.trace.ron"
    budget = {name: int(number) for name, number in (fault.split("=") for fault in question.faults.split(","))}
    losses = losses_in(answer_of(sim, "replay", str(trace))["outcomes"])
    fitting = (loss for loss in losses if all(number <= budget.get(name, 0) for name, number in loss["faults"].items()))
    return f'preset: "{question.release}"' in trace.read_text() and any(loss["name"] == bug for loss in fitting)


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
    names = [loss["name"] for loss in losses_in(outcomes) if not loss["only_by_stored_trace"]]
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
        if not is_proved(sim, bug, question):
            sys.exit(f"the trace of {bug} does not prove its loss for {question}")
        result = result_of(sim, bug, question)
        counts[result] += 1
        print(f"{bug:22}{question.release:11}{question.replicas} replicas  {result}", flush=True)
    print(", ".join(f"{result}: {counts[result]}" for result in RESULTS))
    sys.exit(counts[WRONG] + counts[NEW] > 0)


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve(), sys.argv[2:])
