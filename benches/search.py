#!/usr/bin/env python3
"""Measures `sim check`: python3 benches/search.py target/release/sim [worlds] [open] [threads] [catalogue] [processes]

Without a section it runs all of them, which takes about 20 minutes. Times are processor seconds unless a column says otherwise.
MAX_STATES limits each search of the catalogue (3,000,000), LIMIT the seconds of each other search (60).
`cargo bench -p sim-benches --bench engines` compares the specifications with Stateright.
"""

import json
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
TWO_RECORDS = str(ROOT / "scenarios/worlds/two-records.ron")
TWO_CHANGES = str(ROOT / "scenarios/worlds/two-leader-changes.ron")
LIMIT = int(os.environ.get("LIMIT", 60))


def search(*words, jobs=1):
    """Returns the JSON answer of a search, with its times and its memory."""
    line = [SIM, "check", *words, "--jobs", str(jobs), "--out", FOLDER, "--expect", "any", "--format", "json", "-v"]
    with tempfile.TemporaryFile("w+") as out, tempfile.TemporaryFile("w+") as err:
        begun, process = time.monotonic(), subprocess.Popen(line, stdout=out, stderr=err)
        signal.signal(signal.SIGALRM, lambda *_: process.send_signal(signal.SIGINT))
        signal.alarm(LIMIT)
        _, _, used = os.wait4(process.pid, 0)
        signal.alarm(0)
        out.seek(0), err.seek(0)
        text, notes = out.read(), err.read()
    answer = json.loads(text or "{}")
    if "verdict" not in answer:
        sys.exit(f"{' '.join(line)}\n{text}{notes}")
    counted = re.search(r"(\d+) bytes a state", notes)
    answer.update(cpu=used.ru_utime + used.ru_stime, wall=time.monotonic() - begun, peak=used.ru_maxrss // 1024)
    return dict(answer, bytes=counted.group(1) if counted else "?")


def row(name, answer):
    print(
        f"{name:32}{answer['verdict']:14}{answer['distinct_states']:>12,} states{answer['cpu']:7.1f} s"
        f"{answer['wall']:7.1f} s of the clock{answer['bytes']:>4} bytes a state{answer['peak']:>6} MiB in all",
        flush=True,
    )


def with_faults(*all_faults):
    for faults in all_faults:
        row(faults, search(TWO_RECORDS, "--faults", faults, "--max-states", "1000000000"))


def worlds():
    with_faults("kill=2", "kill=1,expiry=1", "kill=1,late=1", "kill=1,reset=1")
    row("kill=1,admin=1", search(TWO_CHANGES))


def larger():
    with_faults("kill=1,power=1", "kill=1,stop=1", "kill=1,pause=1", "power=2")


def threads():
    for jobs in (1, 2):
        row(f"kill=2, {jobs} threads", search(TWO_RECORDS, "--faults", "kill=2", jobs=jobs))


def catalogue():
    """Searches the small world of each bug with and without steps that go first."""
    found, seconds = {"eager": 0, "first": 0}, {"eager": 0.0, "first": 0.0}
    for card in sorted(ROOT.glob("scenarios/bugs/*/bug.ron")):
        bug, claim = card.parent.name, re.search(r'property: "(.*?)"', card.read_text()).group(1)
        words = [bug, "--small", "--property", claim, "--max-states", os.environ.get("MAX_STATES", "3000000")]
        answers = {"first": search(*words, "--reduce", "first")}
        is_on = "first" in answers["first"]["bounds"]["reductions"]
        answers["eager"] = search(*words, "--reduce", "eager") if is_on else answers["first"]
        cells = []
        for how in ("eager", "first"):
            answer = answers[how]
            found[how] += answer["verdict"] == "violated"
            seconds[how] += answer["cpu"]
            cells.append(f"{answer['verdict']:13}{answer['distinct_states']:>10,}{answer['cpu']:6.1f} s")
        print(f"{bug:26}{cells[0]}   {cells[1] if is_on else 'first is off'}", flush=True)
    for how in found:
        print(f"--reduce {how}: {found[how]} found, {seconds[how]:.0f} s")


def start(count):
    """Starts the processes of one search on free ports of this machine."""
    sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    hosts, password = Path(FOLDER, "hosts"), Path(FOLDER, "password")
    hosts.write_text("".join(f"127.0.0.1:{one.getsockname()[1]}\n" for one in sockets))
    password.write_text("for this benchmark\n")
    for one in sockets:
        one.close()
    line = [SIM, "check", TWO_RECORDS, "--faults", "kill=1,reset=1", "--jobs", "1", "--out", FOLDER]
    shared = lambda own: ["--workers", hosts, "--process", str(own), "--password-file", password] if count > 1 else []
    pipes = dict(stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    return [subprocess.Popen(line + shared(own), **pipes) for own in range(count)]


def processes():
    outputs = [[process.communicate()[0] for process in start(count)][0] for count in (1, 2, 3)]
    print("1, 2 and 3 processes print", "the same bytes" if len(set(outputs)) == 1 and outputs[0] else "DIFFERENT bytes")
    for name, sent in (("killed", signal.SIGKILL), ("paused", signal.SIGSTOP)):
        *others, last = start(3)
        # The threads of the transport start after the greetings.
        while last.poll() is None and len(os.listdir(f"/proc/{last.pid}/task")) < 6:
            time.sleep(0.01)
        last.send_signal(sent)
        for own, process in enumerate(others):
            errors = [line for line in process.communicate()[1].splitlines() if line.startswith("error")]
            print(f"process 2 is {name}; process {own} exits with {process.returncode}: {' '.join(errors)}")
        last.kill()
        last.communicate()


SECTIONS = {"worlds": worlds, "open": larger, "threads": threads, "catalogue": catalogue, "processes": processes}

if len(sys.argv) < 2 or not set(sys.argv[2:]) <= set(SECTIONS):
    sys.exit(__doc__)
SIM = str(Path(sys.argv[1]).resolve())
with tempfile.TemporaryDirectory() as FOLDER:
    for section in sys.argv[2:] or SECTIONS:
        print(f"\n{section}", flush=True)
        SECTIONS[section]()
