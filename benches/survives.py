#!/usr/bin/env python3
"""Computes the tables of docs/survives.md, and fails if the page has others.

python3 benches/survives.py target/release/sim            all rows
python3 benches/survives.py target/release/sim --write    also writes them into the page
python3 benches/survives.py target/release/sim 0 8        only the rows with these numbers
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cache, partial
from pathlib import Path
from typing import Any, NamedTuple

PAGE = Path(__file__).resolve().parent.parent / "docs/survives.md"
OPERATION_FILES = Path(__file__).resolve().parent / "operations"
SCENARIO = re.compile(r"^```ron (\S+)\n(.*?)^```", re.MULTILINE | re.DOTALL)
KRAFT = ["kraft-3.9", "kraft-4.4"]
RELEASES = ["zk-3.9", *KRAFT]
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
        "reset": "kill power stop pause reset late",
        "late": "kill power stop pause late",
        "wipe": "kill power stop dir-fail",
    },
    "zk-3.9": {
        "reset": "kill pause cut cut-one-way expiry reset late slow-disk",
        "late": "late slow-disk",
        "slow-disk": "slow-disk",
        "wipe": "stop",
    },
}


class Operation(NamedTuple):
    title: str
    file: str
    # What `--faults` needs for the operation itself: the commands of the file, and the clean shutdowns.
    budget: str
    # The releases in which a check without a fault ends within seconds. A list keeps the cells away from any limit of memory.
    checked: Sequence[str] = ()
    # The file and the budget of a pair that contains this operation.
    part_of: tuple[str, str] | None = None


OPERATIONS = [
    Operation("replace a follower (4,1,2)", "follower", "admin=1", KRAFT, ("follower-minimum", "admin=3")),
    Operation("replace the leader (4,2,3)", "leader", "admin=1", KRAFT),
    Operation("replace both followers (1,4,5)", "followers", "admin=1", KRAFT),
    Operation("replace the leader and a follower (4,5,3)", "two-replicas", "admin=1"),
    Operation("replace all replicas (4,5,6)", "all-replicas", "admin=1"),
    Operation("add a replica (1,2,3,4)", "grow", "admin=1", KRAFT, ("grow-minimum", "admin=3")),
    Operation("elect another leader (3,1,2)", "election", "admin=2", RELEASES, ("election-minimum", "admin=4")),
    Operation("change min ISR", "minimum", "admin=2", RELEASES, ("election-minimum", "admin=4")),
    Operation("restart a broker", "restart", "stop=1", KRAFT, ("minimum", "admin=2,stop=1")),
    Operation("two moves (1,2,4 and 5,2,4)", "two-moves", "admin=2", KRAFT),
    Operation("add a replica + replace the leader (5,2,3,4)", "move-grow", "admin=2", KRAFT),
    Operation("replace a follower + elect", "follower-election", "admin=2", KRAFT),
    Operation("replace both followers (4,5,1) + elect", "followers-election", "admin=2"),
    Operation("replace a follower + change min ISR", "follower-minimum", "admin=3", KRAFT),
    Operation("replace a follower + restart", "follower", "admin=1,stop=1"),
    Operation("replace the leader + restart", "leader", "admin=1,stop=1"),
    Operation("replace both followers + restart", "followers", "admin=1,stop=1"),
    Operation("add a replica + elect", "grow-election", "admin=2", KRAFT),
    Operation("add a replica + change min ISR", "grow-minimum", "admin=3", KRAFT),
    Operation("add a replica + restart", "grow", "admin=1,stop=1"),
    Operation("elect another leader + change min ISR", "election-minimum", "admin=4", KRAFT),
    Operation("elect another leader + restart", "election", "admin=2,stop=1"),
    Operation("change min ISR + restart", "minimum", "admin=2,stop=1"),
    Operation("two restarts", "restart", "stop=2"),
    Operation("three restarts", "restart", "stop=3"),
    Operation("three elections", "elections", "admin=6"),
]
# A check with so little memory ends within a second, and then tries the steps of the known bugs.
MEMORY_FOR_KNOWN_STEPS = "64MiB"

Json = dict[str, Any]
Ask = Callable[[str], Json]


@cache
def ask(sim: Path, arguments: str) -> Json:
    """Runs a command beside the scenarios of the page."""
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(OPERATION_FILES, folder, dirs_exist_ok=True)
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


def link(text: str, command: str) -> str:
    return f'[{text}](#repeat-a-cell "sim {command}")'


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
    loss = f"{link(f'**{fewest}**', command)} {cause}" if cause else link("none found", command)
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


def search_operation(sim: Ask, release: str, operation: Operation, faults: list[str]) -> tuple[str | None, str]:
    """Returns the cause of a loss, if there is one, and the command that repeats the search."""

    def arguments(file: str, budget: str, kinds: list[str]) -> str:
        return f"{file}.ron --release {release} --faults {budget}" + "".join(f",{kind}=1" for kind in kinds)

    question = arguments(operation.file, operation.budget, faults)
    if not faults and release in operation.checked:
        checked = sim(f"check {question} --expect violates")
        if checked["verdict"] == "holds" or cause_of_loss(checked):
            return cause_of_loss(checked), f"check {question}"
    # `explore` tries the known steps and then random runs, even after a loss. Running these halves apart saves seconds for each loss.
    if release in KRAFT and (cause := cause_of_loss(sim(f"check {question} --max-mem {MEMORY_FOR_KNOWN_STEPS}"))):
        return cause, f"explore {question}"
    # Random runs take most of the time, so cells share a wider search. A power loss can keep all data, as a crash does.
    wider_faults = ["power" if fault == "kill" else fault for fault in faults] if release in KRAFT else ["kill", "cut"]
    file, budget = operation.part_of or (operation.file, operation.budget)
    for asked in (arguments(file, budget, wider_faults), question):
        if not (cause := cause_of_loss(sim(f"explore {asked} --expect violates")["results"][0])):
            break
    return cause, f"explore {asked}"


def row_of_operation(release: str, operation: Operation, sim: Ask) -> str:
    def text(cause: str | None, command: str) -> str:
        if cause:
            return f"{link('**lost**', command)} {cause}"
        return link("proved safe" if command.startswith("check") else "none found", command)

    # With ZooKeeper, a power loss needs no operation to lose a record.
    faults = [fault for fault in FAULTS if release in KRAFT or fault != "power"]
    cause, command = search_operation(sim, release, operation, [])
    with_fault = ["lost" if cause else text(*search_operation(sim, release, operation, [fault])) for fault in faults]
    return " | ".join([operation.title, text(cause, command), *with_fault])


TABLES: dict[str, list[Callable[[Ask], str]]] = {
    "| other settings |": [partial(row_of_settings, release, settings) for settings in SETTINGS for release in RELEASES],
    "| release | one fault |": [partial(row_of_pairs, release, first) for release, pairs in PAIRS.items() for first in pairs],
    **{
        f"| operation in `{release}` |": [partial(row_of_operation, release, operation) for operation in OPERATIONS] for release in RELEASES
    },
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
