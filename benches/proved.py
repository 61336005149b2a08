#!/usr/bin/env python3
"""Repeats the command of each row of docs/proved.md, and fails if it has another verdict.

    python3 benches/proved.py target/release/sim [TEXT]

With a text, such as `proved-zk.ron`, only the rows whose command contains it are repeated. Each row is printed as it should be.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

PAGE = Path(__file__).resolve().parent.parent / "docs/proved.md"
SCENARIO = re.compile(r"^```ron (\S+)\n(.*?)^```", re.MULTILINE | re.DOTALL)
ROW = re.compile(r"^\| `sim (.+?)` \| (.+) \| [\d.]+ s \|$", re.MULTILINE)
# A search that expects any outcome only names the bug, and spends no time on a search past it.
FLAGS = ["--expect", "any", "--max-mem", "4GiB", "--jobs", "1", "--no-config", "--quiet", "--format", "json"]


def verdict_of(sim: Path, arguments: str, folder: str) -> str:
    """Returns the cells for safety, liveness and the bug."""
    ran = subprocess.run([sim, *arguments.split(), *FLAGS], cwd=folder, capture_output=True, text=True, check=False)
    if not ran.stdout:
        sys.exit(f"sim {arguments}\n{ran.stderr}")
    answer = json.loads(ran.stdout)
    bugs = [f"`{violation['known']['name']}`" for violation in answer.get("known", {}).get("violations", []) if violation.get("known")]
    return " | ".join([answer.get("safety") or "inconclusive", answer.get("liveness") or "inconclusive", ", ".join(bugs) or "-"])


def main(sim: Path, text: str) -> None:
    """Repeats the rows whose command contains the text."""
    page = PAGE.read_text(encoding="utf-8")
    rows = [(arguments, verdict) for arguments, verdict in ROW.findall(page) if text in arguments]
    problems = [] if rows else [f"no row contains `{text}`"]
    with tempfile.TemporaryDirectory() as folder:
        for name, scenario in SCENARIO.findall(page):
            Path(folder, name).write_text(scenario)
        for arguments, documented in rows:
            before = os.times()
            verdict = verdict_of(sim, arguments, folder)
            after = os.times()
            seconds = after.children_user + after.children_system - before.children_user - before.children_system
            print(f"| `sim {arguments}` | {verdict} | {seconds:.1f} s |", flush=True)
            if verdict != documented:
                problems.append(f"sim {arguments}: docs/proved.md says {documented}, but the verdict is {verdict}")
    sys.exit("\n".join(problems) or None)


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3) or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve(), "".join(sys.argv[2:]))
