#!/usr/bin/env python3
"""Finds fresh traces of bugs in the general scenarios, and compares the causes that `sim explain` names with the switch of each bug."""

import argparse
import json
import random
import subprocess
import tempfile
from pathlib import Path

from score import HERE, Bug, scenario


def named_causes(sim: Path, bug: Bug, seed: int) -> list[tuple[str, str]] | None:
    """Returns each cause of a fresh trace with its evidence, or None if the explorer finds no trace."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "world.ron").write_text(scenario(bug, is_fixed=False))
        flags = ["--no-config", "--format", "json"]
        explore = [str(sim), "explore", "world.ron", "--seed", str(seed), "--expect", "any", *flags]
        trace = json.loads(subprocess.run(explore, cwd=folder, capture_output=True, check=False).stdout)["results"][0]["trace"]
        if trace is None:
            return None
        explained = subprocess.run([str(sim), "explain", trace, *flags], cwd=folder, capture_output=True, check=True)
        return [(cause["rule"], cause["evidence"]) for cause in json.loads(explained.stdout).get("causes", [])]


def main() -> None:
    """Prints a row of a table for each trace, and then the number of traces whose first cause is the switch of the bug."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("sim", type=Path)
    parser.add_argument("--seed", type=int, default=7000, help="chooses the bugs, and is the first seed of each exploration")
    parser.add_argument("--traces", type=int, default=20)
    given = parser.parse_args()
    bugs: list[Bug] = [json.loads(line) for table in sorted(HERE.glob("*.jsonl")) for line in table.read_text().splitlines()]
    random.Random(given.seed).shuffle(bugs)
    results: list[bool] = []
    for bug in bugs:
        causes = named_causes(given.sim.resolve(), bug, given.seed)
        if causes is not None:
            results.append(bool(causes) and causes[0][0] in bug["fix"])
            named = ", ".join(f"`{rule}` ({evidence})" for rule, evidence in causes) or "none"
            print(f"| `{bug['bug']}` | {named} | {'yes' if results[-1] else 'no'} |", flush=True)
        if len(results) == given.traces:
            break
    print(f"right: {sum(results)} of {len(results)}")


if __name__ == "__main__":
    main()
