#!/usr/bin/env python3
"""Computes the tables of docs/survives.md, and fails if the page has others.

python3 benches/survives.py target/release/sim            all rows
python3 benches/survives.py target/release/sim --write    also writes them into the page
python3 benches/survives.py target/release/sim 0 8        only the rows with these numbers
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

PAGE = Path(__file__).resolve().parent.parent / "docs/survives.md"
SCENARIO = re.compile(r"^```ron (\S+)\n(.*?)^```", re.MULTILINE | re.DOTALL)
RELEASES = ["zk-3.9", "kraft-3.9", "kraft-4.4"]
FAULTS = ["kill", "power", "cut"]
# The differences from three replicas, acks=all and min.insync.replicas=2.
SETTINGS = [
    [],
    ["flush.messages=1"],
    ["min.insync.replicas=3"],
    ["min.insync.replicas=1"],
    ["unclean.leader.election.enable=true"],
    ["acks=1"],
    ["replication.factor=2", "min.insync.replicas=1"],
    ["replication.factor=1", "min.insync.replicas=1"],
]
FAULTS_TRIED = 3
FAULTS_PROVED = 2
# The estimate of its memory ends a search at the same state on each machine, which a time limit would not.
MEMORY = "256MiB"
# Crashes under KRaft are the question that most people have, so their check may take longer.
MEMORY_FOR_CRASHES = "1GiB"
# Each fault with the further ones with which all properties hold. Only searches that end within seconds are here.
PAIRS = {
    "kraft-4.4": {
        "reset": "kill power stop pause cut cut-one-way reset late slow-disk",
        "late": "kill power stop pause cut cut-one-way late slow-disk",
        "slow-disk": "kill power stop pause cut cut-one-way slow-disk dir-fail",
        "wipe": "kill power stop dir-fail",
    },
    "zk-3.9": {
        "reset": "kill pause cut cut-one-way expiry reset late slow-disk",
        "late": "late slow-disk",
        "slow-disk": "kill stop pause cut cut-one-way expiry slow-disk",
        "wipe": "stop",
    },
}

Json = dict[str, Any]
Ask = Callable[[str], Json]


def ask(sim: Path, arguments: str) -> Json:
    """Runs a command beside the scenario of the page."""
    with tempfile.TemporaryDirectory() as folder:
        for name, scenario in SCENARIO.findall(PAGE.read_text(encoding="utf-8")):
            Path(folder, name).write_text(scenario)
        flags = ["--jobs", "1", "--no-config", "--quiet", "--format", "json"]
        ran = subprocess.run([sim, *arguments.split(), *flags], cwd=folder, capture_output=True, text=True, check=False)
    if not ran.stdout:
        sys.exit(f"sim {arguments}\n{ran.stderr}")
    answer: Json = json.loads(ran.stdout)
    return answer


def cause_of_loss(result: Json) -> str | None:
    for outcome in result["outcomes"]:
        if outcome["outcome"] == "lost" and not outcome["further_crashes"]:
            return {"allowed": "allowed", "new": "NEW"}.get(outcome["cause"], f"`{outcome['name']}`")
    return None


def cell(sim: Ask, flags: str, fault: str) -> str:
    """Returns the fewest faults with a loss, its cause, and the number of faults that is proved safe."""
    fewest, cause, command = FAULTS_TRIED + 1, None, ""
    for number in range(1, FAULTS_TRIED + 1):
        command = f"explore tour {flags} --faults {fault}={number}"
        if cause := cause_of_loss(sim(command)["results"][0]):
            fewest = number
            break
    safe = min(fewest - 1, FAULTS_PROVED)
    memory = MEMORY_FOR_CRASHES if fault == "kill" and "kraft" in flags else MEMORY
    while safe > 0:
        proof = f"check two-kills {flags} --faults {fault}={safe} --property no-acked-loss"
        # A search that expects a violation spends no time past it.
        checked = sim(f"{proof} --max-mem {memory} --expect violates")
        if checked["verdict"] == "holds":
            break
        if checked["verdict"] == "violated":
            fewest, cause, command = safe, cause_of_loss(checked), proof
        safe -= 1
    loss = f'[**{fewest}**](#repeat-a-cell "sim {command}") {cause}' if cause else f'[none found](#repeat-a-cell "sim {command}")'
    return loss if fewest == 1 else f"{loss}; {safe or 'none'} proved safe"


def row_of_settings(release: str, settings: list[str], sim: Ask) -> str:
    flags = " ".join([f"--release {release}", *(f"--set {setting}" for setting in settings)])
    named = " and ".join(f"`{setting}`" for setting in settings) or "none"
    return " | ".join([named, f"`{release}`", *(cell(sim, flags, fault) for fault in FAULTS)])


def row_of_pairs(release: str, first: str, sim: Ask) -> str:
    def holds(second: str) -> bool:
        faults = f"{first}=2" if first == second else f"{first}=1,{second}=1"
        return bool(sim(f"check proved.ron --release {release} --faults {faults} --expect violates")["verdict"] == "holds")

    return f"`{release}` | `{first}` | " + ", ".join(f"`{second}`" for second in PAIRS[release][first].split() if holds(second))


TABLES: dict[str, list[Callable[[Ask], str]]] = {
    "| other settings |": [partial(row_of_settings, release, settings) for settings in SETTINGS for release in RELEASES],
    "| release | one fault |": [partial(row_of_pairs, release, first) for release, pairs in PAIRS.items() for first in pairs],
}


def main(sim: Path, words: list[str]) -> None:
    rows = [row for table in TABLES.values() for row in table]
    chosen = rows if words in ([], ["--write"]) else [rows[int(number)] for number in words]
    computed = {}
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for row, cells in zip(chosen, pool.map(lambda row: row(partial(ask, sim)), chosen), strict=True):
            computed[row] = f"| {cells} |\n"
            print(computed[row], end="", flush=True)
    page = PAGE.read_text(encoding="utf-8")
    if words == ["--write"]:
        for head, table in TABLES.items():
            body = "".join(computed[row] for row in table)
            page = re.sub(rf"^({re.escape(head)}.*\n.*\n)(\|.*\n)*", rf"\g<1>{body}", page, flags=re.MULTILINE)
        PAGE.write_text(page, encoding="utf-8")
    sys.exit("".join(f"docs/survives.md lacks this row: {line}" for line in computed.values() if line not in page) or None)


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve(), sys.argv[2:])
