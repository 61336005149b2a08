#!/usr/bin/env python3
"""Measures one build, and writes docs/results.json and the page that shows it, docs/results.md.

    python3 benches/results.py target/release/sim     measures (about a minute of one core) and writes both files
    python3 benches/results.py --page                 writes the page again from the data
    python3 benches/results.py --check                fails if the page does not show the data
"""

import datetime
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
DATA, PAGE = ROOT / "docs/results.json", ROOT / "docs/results.md"
# The end of the page, with the figures of other scripts.
BY_HAND = ROOT / "benches/other-results.txt"
START = "<!-- `benches/results.py` writes this part from results.json. -->"
END = "<!-- End of the generated part. Edit the rest in benches/other-results.txt. -->"

SEARCHES = [
    "two-records.ron --reduce none",
    "two-records.ron --reduce eager",
    "two-records.ron",
    "two-records.ron --faults crash=1,reset=1",
    "two-records.ron --faults crash=1,late=1",
    "two-records.ron --faults crash=1,timeout=1 --expect any",
    "two-leader-changes.ron",
    "two-in-flight.ron",
    "transaction-failover.ron",
]
SPECIFICATIONS = [
    "kip-320 --replicas 3 --log-size 2 --records 2 --max-leader-epoch 2",
    "raft --entries 1 --faults election=2,power=1 --off pre_vote --reduce coarse,flush,alike",
    "zab --entries 2 --faults election=1,power=1",
]
CLUSTERS = [(3, 10), (3, 100), (3, 1000), (30, 1000)]


def run(*words):
    """Runs `sim` in the working folder. Returns its output and its messages, with its processor time and its peak memory."""
    with tempfile.TemporaryFile("w+") as out, tempfile.TemporaryFile("w+") as err:
        process = subprocess.Popen([SIM, *map(str, words)], stdout=out, stderr=err, cwd=FOLDER)
        _, status, used = os.wait4(process.pid, 0)
        out.seek(0), err.seek(0)
        text, notes = out.read(), err.read()
    if os.waitstatus_to_exitcode(status) not in (0, 1, 3):
        sys.exit(f"sim {' '.join(map(str, words))}\n{notes}")
    return text, notes, {"seconds": round(used.ru_utime + used.ru_stime, 2), "mib": used.ru_maxrss // 1024}


def answer(*words):
    text, notes, cost = run(*words, "--format", "json")
    return json.loads(text), notes, cost


def search(line):
    world, *flags = line.split()
    found, _, cost = answer("check", ROOT / "scenarios/worlds" / world, *flags, "--jobs", 1)
    return {"arguments": line, "verdict": found["answer"].lower(), "states": found["distinct_states"], **cost}


def specification(line):
    found, _, cost = answer("spec", *line.split(), "--jobs", 1)
    return {"arguments": line, "states": found["distinct"], **cost}


def exploration():
    line = "tour --release kraft-4.4 --sampler swarm --runs 10000 --jobs 1"
    found, _, cost = answer("explore", *line.split())
    return {"arguments": line, "events": found["events"], **cost}


def play(notes, brokers):
    Path(FOLDER, "notes.sh").write_text(notes)
    return run("run", "notes.sh", "--brokers", brokers)[2]


def cluster(brokers, partitions):
    notes = f"kafka-topics --create --topic t --partitions {partitions} --replication-factor 3\ndocker restart kafka2\n"
    return {"brokers": brokers, "partitions": partitions, **play(notes, brokers)}


def recordings():
    found = answer("conform", *sorted(ROOT.glob("scenarios/recordings/*.txt")), "--jobs", 1)[0]
    whole = sum(file["cells"] == file["equal"] for file in found["files"])
    return {"files": len(found["files"]), "equal_files": whole, "cells": found["cells"], "equal_cells": found["equal"]}


def measure():
    commit = subprocess.run(["git", "rev-parse", "--short", "HEAD"], cwd=ROOT, capture_output=True, text=True).stdout.strip()
    about = Path("/proc/cpuinfo")
    processor = re.search(r"model name\s*: (.*)", about.read_text()) if about.exists() else None
    return {
        "date": datetime.date.today().isoformat(),
        "build": f"{run('--version')[0].splitlines()[0]}, commit {commit}",
        "machine": f"{os.cpu_count()} cores of {processor.group(1) if processor else 'an unknown processor'}",
        "searches": [search(line) for line in SEARCHES],
        "specifications": [specification(line) for line in SPECIFICATIONS],
        "exploration": exploration(),
        "clusters": [cluster(*size) for size in CLUSTERS],
        "recordings": recordings(),
    }


def table(headings, rows):
    line = lambda cells: "| " + " | ".join(f"{cell:,}" if isinstance(cell, int) else cell for cell in cells) + " |"
    return "\n".join([line(headings), "|---" * len(headings) + "|", *map(line, rows)])


def page(data):
    cost = lambda row: [f"{row['seconds']:.1f} s", f"{row['mib']} MiB"]
    searches = [[f"`{row['arguments']}`", row["verdict"], row["states"], *cost(row)] for row in data["searches"]]
    specifications = [[f"`{row['arguments']}`", row["states"], *cost(row)] for row in data["specifications"]]
    clusters = [[row["brokers"], row["partitions"], *cost(row)] for row in data["clusters"]]
    explored, recorded = data["exploration"], data["recordings"]
    return f"""# Benchmarks

`benches/results.py` writes this page, and [its folder](../benches/README.md#methods) has the methods and further benchmarks.
Counts are the same on every machine. Times are those of one run, so treat them as approximate.

{START}

The sections up to "Recordings" give the processor time of one thread, measured with {data["build"]}, on {data["machine"]} ([data](results.json)).

## Searches

Each row is `sim check` of a file in `scenarios/worlds`. `two-records.ron` has three brokers, two records and one kill.
`--reduce none` visits each state, and `--reduce eager` only those that remain after partial-order reduction. The default is a symbolic search, which handles whole sets of states at once.

{table(["arguments", "verdict", "states", "time", "memory"], searches)}

## Specifications

`sim spec` checks small abstract models of a protocol with the same engine.

{table(["`sim spec` with these arguments", "states", "time", "memory"], specifications)}

## Random runs

`sim explore {explored["arguments"]}` simulates {round(explored["events"] / explored["seconds"], -3):,.0f} events a second.

## Size of the cluster

Here `sim run` creates a topic with three replicas, and restarts a broker:

{table(["brokers", "partitions", "time", "memory"], clusters)}

## Recordings

`sim conform` repeats the commands of {recorded["files"]} [recordings of real clusters](fidelity.md) on the model, and compares the output field by field.
{recorded["equal_cells"]:,} of {recorded["cells"]:,} fields are equal ({100 * recorded["equal_cells"] / recorded["cells"]:.1f} %), \
and {recorded["equal_files"]} recordings are equal in every field.

{END}

{BY_HAND.read_text()}"""


if len(sys.argv) != 2 or sys.argv[1] in ("-h", "--help"):
    sys.exit(__doc__)
if sys.argv[1] not in ("--page", "--check"):
    SIM = str(Path(sys.argv[1]).resolve())
    with tempfile.TemporaryDirectory() as FOLDER:
        DATA.write_text(json.dumps(measure(), indent=1) + "\n")
text = page(json.loads(DATA.read_text()))
if sys.argv[1] != "--check":
    PAGE.write_text(text)
elif PAGE.read_text() != text:
    sys.exit("docs/results.md does not show docs/results.json: run `python3 benches/results.py --page`")
