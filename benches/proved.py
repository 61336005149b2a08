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
import string
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any, TypedDict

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
CRASHES = ["kill", "power", "stop", "dir-fail", "full-disk", "power-all"]
# The switches that cure each defect that a search has met, as `sim check` names them.
FIXES: dict[str, list[str]] = {}


class Row(TypedDict):
    """The result of one search. `limit` and `seconds` are processor time."""

    preset: str
    faults: str
    safety: str
    liveness: str
    violated: list[str]
    known: list[str]
    """The known defect behind each violation, or `unknown`."""
    fixes: list[str]
    with_fixes: str
    """The two signs of a further search with the switches in `fixes`. It is empty if a defect has no fix."""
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


def answer_of(sim: Path, preset: str, flags: list[str], limit: int, omitted: list[str]) -> tuple[dict[str, Any], float]:
    """Returns the JSON of one search and its processor time. Interrupts the search at the limit."""
    omit = "omit: [" + ", ".join(f'(property: "{name}", reason: "searched before")' for name in omitted) + "],"
    flags = [*flags, "--max-mem", MEMORY, "--jobs", "1", "--no-config", "--quiet", "--format", "json"]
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
    return json.loads(text or "{}"), ended[2].ru_utime + ended[2].ru_stime


def search(sim: Path, preset: str, faults: str, limit: int, omitted: list[str], fixes: list[str]) -> Row:
    """Searches one pair of faults with some switches."""
    flags = ["--faults", faults, *(word for fix in fixes for word in ("--set", fix))]
    # A search that expects its violation only names the defect, and spends no time on a bounded search past it.
    answer, seconds = answer_of(sim, preset, [*flags, "--expect", "any"], limit, omitted)
    named = [violation["known"]["name"] for violation in answer.get("known", {}).get("violations", [])]
    if named and named[0] not in FIXES:
        FIXES[named[0]] = answer_of(sim, preset, flags, 10 * limit, omitted)[0]["known"]["fixes"]
    return Row(
        preset=preset,
        faults=faults,
        safety=answer.get("safety") or "inconclusive",
        liveness=answer.get("liveness") or "inconclusive",
        violated=[answer["property"]] if answer.get("property") else [],
        known=named or (["unknown"] if answer.get("property") else []),
        fixes=fixes,
        with_fixes="",
        accepted_loss=(answer.get("accepted_loss") or {}).get("verdict", "undecided"),
        states=answer.get("distinct_states", 0),
        seconds=round(seconds, 1),
        searches=1,
        limit=limit,
        date=datetime.date.today().isoformat(),
    )


def decide(sim: Path, preset: str, faults: str, limit: int) -> Row:
    """Searches all properties. If liveness has ended that search without a verdict of safety, a second search checks safety alone."""
    row = search(sim, preset, faults, limit, [], [])
    if row["safety"] == "inconclusive" and row["liveness"] == "violated":
        first, row = row, search(sim, preset, faults, limit, LIVENESS, [])
        row["liveness"], row["seconds"] = first["liveness"], round(first["seconds"] + row["seconds"], 1)
        row["violated"] += first["violated"]
        row["known"] += first["known"]
        row["searches"] = 2
    # A fix can uncover a further defect.
    while row["known"] and all(FIXES.get(name) for name in row["known"]):
        fixes = sorted({fix for name in row["known"] for fix in FIXES[name]})
        if fixes == row["fixes"]:
            break
        # A search of all properties is not decided in less time than that of safety alone.
        is_hopeless = row["safety"] == "inconclusive" and row["searches"] == 2
        fixed = row if is_hopeless else search(sim, preset, faults, limit, [], fixes)
        row["fixes"], row["with_fixes"] = fixes, "??" if is_hopeless else signs(fixed)
        row["known"] += [name for name in fixed["known"] if name not in row["known"]]
    return row


def signs(row: Row) -> str:
    """Returns the verdicts of one search as two signs, for safety and for liveness."""
    sign = {"holds": "✓", "inconclusive": "?", "violated": "✗"}
    return sign[row["safety"]] + sign[row["liveness"]]


def cell(row: Row, defects: list[str]) -> str:
    """Returns the signs of a pair, the letter of each defect behind them, and the signs with the fixes."""
    letters = "".join(sorted({string.ascii_lowercase[defects.index(name)] for name in row["known"]}))
    return " ".join(part for part in (signs(row), letters, row["with_fixes"]) if part)


def is_open(row: Row) -> bool:
    """Returns true if more time could decide more of a pair."""
    return "?" in row["with_fixes"] or (row["safety"] != "violated" and "?" in signs(row))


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
    crashing = [row for row in rows if any(word.split("=")[0] in CRASHES for word in row["faults"].split(","))]
    whole = sum(signs(row) == "✓✓" for row in crashing)
    cured = sum(row["with_fixes"] == "✓✓" for row in crashing)
    defects = sorted({name for row in rows for name in row["known"]})
    cells = {row["faults"]: cell(row, defects) for row in rows}
    lines = "\n".join(f"| {second} | " + " | ".join(cells.get(budget(first, second), "") for first in FAULTS) + " |" for second in FAULTS)
    return f"""## {preset}

Of {len(rows)} pairs, safety holds for {holding}, is violated for {violated}, and is undecided for {len(rows) - holding - violated}.
Liveness is violated for {stuck}. A loss that Kafka accepts was found for {losing} pairs, and ruled out for {lossless}.
Of the {len(crashing)} pairs with a fault that ends a process, {whole} hold fully, and {cured} more do with the fixes.
Each search had at most {max((row["limit"] for row in rows), default=0)} seconds of processor time.

| | {" | ".join(FAULTS)} |
|---|{"---|" * len(FAULTS)}
{lines}

{"".join(legend(letter, name, rows) for letter, name in zip(string.ascii_lowercase, defects, strict=False))}"""


def legend(letter: str, name: str, rows: list[Row]) -> str:
    """Returns the line that explains the letter of a defect."""
    own = [row for row in rows if name in row["known"]]
    fixes = min((row["fixes"] for row in own if row["fixes"]), key=len, default=[])
    past = f"The fix is `--set {' --set '.join(fixes)}`." if fixes else "No switch cures it, so these pairs have no verdict past it."
    return f"- {letter}: `{name}`, in {len(own)} of the pairs. {past}\n"


def page(rows: list[Row]) -> str:
    """Returns the whole page."""
    scenario = SCENARIO.format(preset="kraft-4.4", control=CONTROL_PLANES["kraft-4.4"], omit="")
    sections = "\n".join(section(preset, [row for row in rows if row["preset"] == preset]) for preset in CONTROL_PLANES)
    return f"""# What is proved

Each cell of the tables is one [exhaustive check](checking.md#model-checking) of the cluster below, with at most two faults, \
and with all properties that Kafka promises.
A cell says nothing about more faults, records or partitions, or about operator commands and snapshots.
It is a statement about the model, which [differs from Kafka](fidelity.md) in known ways.
No cell covers [`unregistered-follower`](findings/unregistered-follower.md), whose race is closed.

```ron proved.ron
{scenario}
```

The first sign of a cell is the verdict on safety, and the second that on liveness. For example, ✓✗ means that no committed record is lost,
but that something can get stuck, such as a write that gets no response.
A letter names the [known bug](findings.md) behind a ✗, and the two signs after it are the verdicts with the fix of that bug.

| Sign | Meaning |
|---|---|
| ✓ | The properties hold. |
| ✗ | One is violated. Repeat the check to see the trace. |
| ? | Undecided, because the search ran out of time, ended at a violation of safety, or had no fault that can happen. |

Some pairs are weaker than they look: only a stopped broker can be wiped, so `wipe` does nothing without a fault that stops one.

## Why 4.4 has so many violations

Two known bugs cause all of them, and a search ends at the first violation that it meets.

- **Liveness fails even for two kills**, because of
  [`refused-expansion`](findings.md#a-refused-member-of-the-isr-holds-the-high-watermark-back).
  A follower dies while its leader proposes it for the ISR. The controller refuses it, but a write goes on waiting for it.
  In Kafka, the next write or the request's timeout ends that wait, and no record is lost.
  This scenario has one record and no retry, so its write gets no response.
- **Safety fails with `expiry`**, a timeout that fires early, because of [`forgotten-proposal`](findings/forgotten-proposal.md).
  That race can lose an acknowledged record.

## How the cells were computed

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
        if is_asked and (row is None or (is_open(row) and row["limit"] < limit)):
            known[key] = decide(sim, *key, limit)
            print(*key, signs(known[key]), *known[key]["known"], known[key]["with_fixes"], file=sys.stderr)
        rows = [known[key] for key in keys if key in known]
        DATA.write_text("[\n" + ",\n".join(json.dumps(row) for row in rows) + "\n]\n")
        PAGE.write_text(page(rows))


if __name__ == "__main__":
    if len(sys.argv) < 3 or not sys.argv[2].isdigit() or not set(sys.argv[3:]) <= set(FAULTS):
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve(), int(sys.argv[2]), sys.argv[3:] or FAULTS)
