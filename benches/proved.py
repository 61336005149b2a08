#!/usr/bin/env python3
"""Searches each pair of faults on three brokers, and writes docs/proved.json and the page that shows it, docs/proved.md.

    python3 benches/proved.py target/release/sim SECONDS [FAULT..]

SECONDS limits the processor time of each search. Rows that are decided, or that had as much time before, are kept. So a second call
with more seconds continues the table, and an interrupted call loses one row. With kinds of faults, only their pairs are searched.
Remove docs/proved.json after a change of the model.
"""

import datetime
import itertools
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import TypedDict

DOCS = Path(__file__).resolve().parent.parent / "docs"
DATA, PAGE = DOCS / "proved.json", DOCS / "proved.md"
MEMORY = "4GiB"
CONTROL_PLANES = {"kraft-4.4": "Kraft(controllers: [101])", "zk-3.9": "ZooKeeper(ensemble: 1)"}
FAULTS = ["kill", "power", "stop", "pause", "cut", "expiry", "reset", "late", "wipe"]
FAULTS += ["cut-one-way", "slow-disk", "dir-fail", "full-disk", "power-all"]
SCENARIO = """(
    name: "proved", preset: "{preset}", control: {control}, brokers: [1, 2, 3],
    topics: [(name: "t", assignment: [[1, 2, 3]], config: {{"min.insync.replicas": 2}})],
    clients: [Producer(id: "c1", topic: "t", acks: All, records: 1, retries: 0)],{omit}
)"""
LIVENESS = ["leader-returns", "write-answered", "isr-recovers", "partition-recovers", "shutdown-ends"]


class Row(TypedDict):
    """The result of one search. `limit` and `seconds` are processor time."""

    preset: str
    faults: str
    safety: str
    liveness: str
    violated: list[str]
    accepted_loss: str
    states: int
    seconds: float
    searches: int
    limit: int
    date: str


def processor_seconds(pid: int) -> float:
    """Returns the processor time of a running process, from Linux's /proc."""
    ticks = Path(f"/proc/{pid}/stat").read_text().rsplit(") ", 1)[1].split()[11:13]
    return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")


def search(sim: Path, preset: str, faults: str, limit: int, omitted: list[str]) -> Row:
    """Searches one pair of faults, and interrupts the search at the limit."""
    omit = "omit: [" + ", ".join(f'(property: "{name}", reason: "searched before")' for name in omitted) + "],"
    flags = ["--faults", faults, "--max-mem", MEMORY, "--jobs", "1", "--no-config", "--quiet", "--format", "json"]
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as out:
        Path(folder, "proved.ron").write_text(SCENARIO.format(preset=preset, control=CONTROL_PLANES[preset], omit=omit))
        process = subprocess.Popen([sim, "check", "proved.ron", *flags], cwd=folder, stdout=out, stderr=subprocess.DEVNULL)
        is_interrupted = False
        while (ended := os.wait4(process.pid, os.WNOHANG))[0] == 0:
            if not is_interrupted and processor_seconds(process.pid) >= limit:
                os.kill(process.pid, signal.SIGINT)
                is_interrupted = True
            time.sleep(0.05)
        out.seek(0)
        text = out.read()
    if not text and not is_interrupted:
        sys.exit(f"sim check {' '.join(flags)} failed under {preset}")
    # On a busy machine, an interrupted search can end before it has printed its answer.
    answer = json.loads(text or "{}")
    return Row(
        preset=preset,
        faults=faults,
        safety=answer.get("safety", "inconclusive"),
        liveness=answer.get("liveness", "inconclusive"),
        violated=[answer["property"]] if answer.get("property") else [],
        accepted_loss=answer.get("accepted_loss", {}).get("verdict", "undecided"),
        states=answer.get("distinct_states", 0),
        seconds=round(ended[2].ru_utime + ended[2].ru_stime, 1),
        searches=1,
        limit=limit,
        date=datetime.date.today().isoformat(),
    )


def decide(sim: Path, preset: str, faults: str, limit: int) -> Row:
    """Searches all properties. If liveness has ended that search without a verdict of safety, a second search checks safety alone."""
    row = search(sim, preset, faults, limit, [])
    if row["safety"] != "inconclusive" or (row["liveness"] != "violated" and row["states"] > 0):
        return row
    safety = search(sim, preset, faults, limit, LIVENESS)
    safety["liveness"], safety["seconds"] = row["liveness"], round(row["seconds"] + safety["seconds"], 1)
    safety["violated"] += row["violated"]
    safety["searches"] = 2
    return safety


def cell(row: Row) -> str:
    """Returns the verdicts of one search as two signs, for safety and for liveness."""
    signs = {"holds": "✓", "inconclusive": "?", "violated": "✗"}
    is_at_rest = row["safety"] == "holds" and row["liveness"] == "inconclusive" and row["searches"] == 1
    return signs[row["safety"]] + ("○" if is_at_rest else signs[row["liveness"]])


def budget(first: str, second: str) -> str:
    """Returns the value of `--faults` for a pair of faults."""
    return f"{first}=2" if first == second else f"{first}=1,{second}=1"


def section(preset: str, rows: list[Row]) -> str:
    """Returns the table of one preset. A pair has no order, so only the lower triangle is filled."""
    holding = sum(row["safety"] == "holds" for row in rows)
    violated = sum(row["safety"] == "violated" for row in rows)
    stuck = sum(row["liveness"] == "violated" for row in rows)
    losing = sum(row["accepted_loss"] == "found" for row in rows)
    lossless = sum(row["accepted_loss"] == "none" for row in rows)
    names = ", ".join(sorted({f"`{name}`" for row in rows for name in row["violated"]})) or "none"
    cells = {row["faults"]: cell(row) for row in rows}
    lines = "\n".join(f"| {second} | " + " | ".join(cells.get(budget(first, second), "") for first in FAULTS) + " |" for second in FAULTS)
    return f"""## {preset}

Of {len(rows)} pairs, safety holds for {holding}, is violated for {violated}, and is undecided for {len(rows) - holding - violated}.
Liveness is violated for {stuck}. Violated properties: {names}.
A loss that Kafka accepts was found for {losing} pairs, and ruled out for {lossless}.

| | {" | ".join(FAULTS)} |
|---|{"---|" * len(FAULTS)}
{lines}
"""


def page(rows: list[Row]) -> str:
    """Returns the whole page."""
    scenario = SCENARIO.format(preset="kraft-4.4", control=CONTROL_PLANES["kraft-4.4"], omit="")
    sections = "\n".join(section(preset, [row for row in rows if row["preset"] == preset]) for preset in CONTROL_PLANES)
    return f"""# What is proved

Each cell of the tables is one [exhaustive check](checking.md#model-checking) of the cluster below, with at most two faults, \
and with all properties that Kafka promises.
A cell says nothing about more faults, records or partitions, or about operator commands and snapshots.
It is a statement about the model, which [differs from Kafka](fidelity.md) in known ways.

**The tables are those of 0.2.0.** Its [excuses for a loss](excuses.md) were wider, \
so repeat a cell with `power`, `power-all`, `wipe` or `dir-fail` before you rely on it.
Its checks of liveness ended sooner, and charged each lag timeout as a fault.

```ron proved.ron
{scenario}
```

The first sign of a cell is the verdict on safety, and the second that on liveness. For example, ✓✗ means that no committed record is lost,
but that something can get stuck, such as a write that gets no response.

| Sign | Meaning |
|---|---|
| ✓ | The properties hold. |
| ✗ | One is violated. Repeat the check to see the trace, and whether it is a [known defect](findings.md). |
| ○ | No run comes to rest in a bad state, but endless loops were not ruled out. |
| ? | Undecided, because the search ran out of time or ended at a violation of safety. |

Some pairs are weaker than they look: only a stopped broker can be wiped, so `wipe` does nothing without a fault that stops one.

Each cell comes from `sim check proved.ron --faults ... --max-mem {MEMORY} --jobs 1`, \
and from a second search of safety alone if liveness is violated.
[proved.json](proved.json) has its number of states, its processor time and its time limit.

<!-- `benches/proved.py` writes the rest of this page from proved.json, and has the text above. -->

{sections}"""


def main(sim: Path, limit: int, kinds: list[str]) -> None:
    """Searches the rows that are missing or undecided."""
    stored: list[Row] = json.loads(DATA.read_text()) if DATA.exists() else []
    known = {(row["preset"], row["faults"]): row for row in stored}
    # The pairs of the most common faults come first.
    pairs = sorted(itertools.combinations_with_replacement(FAULTS, 2), key=lambda pair: FAULTS.index(pair[1]))
    budgets = [budget(first, second) for first, second in pairs]
    keys = [(preset, faults) for preset in CONTROL_PLANES for faults in budgets]
    for key in keys:
        row = known.get(key)
        is_asked = all(word.split("=")[0] in kinds for word in key[1].split(","))
        if is_asked and (row is None or (row["safety"] == "inconclusive" and row["limit"] < limit)):
            known[key] = decide(sim, *key, limit)
            print(*key, cell(known[key]), file=sys.stderr)
        rows = [known[key] for key in keys if key in known]
        DATA.write_text("[\n" + ",\n".join(json.dumps(row) for row in rows) + "\n]\n")
        PAGE.write_text(page(rows))


if __name__ == "__main__":
    if len(sys.argv) < 3 or not sys.argv[2].isdigit() or not set(sys.argv[3:]) <= set(FAULTS):
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve(), int(sys.argv[2]), sys.argv[3:] or FAULTS)
