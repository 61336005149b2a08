#!/usr/bin/env python3
"""Measures searches and runs: python3 benches/search.py target/release/sim [SECTION..]

  worlds, open   two faults in `two-records.ron`: pairs that end within a minute, and larger ones
  threads        one thread against two, and against two searches side by side
  catalogue      the small world of each bug, with the default search
  processes      one, two and three processes; a killed, a paused and a foreign one
  peers          two specifications against Stateright and SPIN. It builds them with cargo, spin and gcc
  explore, run   events a second of `sim explore`; the time of a step in clusters of several sizes

Without a section it runs all of them, which takes about 15 minutes. Times are processor seconds unless a column says otherwise.
LIMIT is the seconds of each search (60).
BEFORE names an older build of sim, which `explore` and `run` measure in turn. ROUNDS is the number of runs behind a median (3).
"""

import json
import os
import re
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
TWO_RECORDS = str(ROOT / "scenarios/worlds/two-records.ron")
TWO_CHANGES = str(ROOT / "scenarios/worlds/two-leader-changes.ron")
LIMIT = int(os.environ.get("LIMIT", 60))
ROUNDS = int(os.environ.get("ROUNDS", 3))


def interrupt_at_limit(process):
    """Interrupts a search after LIMIT seconds of processor time. On a busy machine that is later than by the clock."""
    ticks = Path(f"/proc/{process.pid}/stat").read_text().rsplit(") ", 1)[1].split()[11:13]
    if sum(map(int, ticks)) >= LIMIT * os.sysconf("SC_CLK_TCK"):
        process.send_signal(signal.SIGINT)
    else:
        signal.alarm(1)


def search(*words, jobs=1):
    """Returns the JSON answer of a search, with its times and its memory."""
    line = [SIM, "check", *words, "--jobs", str(jobs), "--out", FOLDER, "--expect", "any", "--format", "json", "-v"]
    with tempfile.TemporaryFile("w+") as out, tempfile.TemporaryFile("w+") as err:
        begun, process = time.monotonic(), subprocess.Popen(line, stdout=out, stderr=err)
        signal.signal(signal.SIGALRM, lambda *_: interrupt_at_limit(process))
        signal.alarm(LIMIT // jobs)
        _, _, used = os.wait4(process.pid, 0)
        signal.alarm(0)
        out.seek(0), err.seek(0)
        text, notes = out.read(), err.read()
    answer = json.loads(text or "{}")
    if "answer" not in answer:
        sys.exit(f"{' '.join(line)}\n{text}{notes}")
    answer.update(cpu=used.ru_utime + used.ru_stime, wall=time.monotonic() - begun, peak=used.ru_maxrss // 1024)
    return answer


def row(name, answer):
    print(
        f"{name:32}{answer['answer']:14}{answer['distinct_states']:>18,} states{answer['cpu']:7.1f} s"
        f"{answer['wall']:7.1f} s of the clock{answer['peak']:>6} MiB  {answer['engine']}",
        flush=True,
    )


def with_faults(*all_faults):
    for faults in all_faults:
        row(faults, search(TWO_RECORDS, "--faults", faults))


def worlds():
    with_faults("kill=2", "kill=1,expiry=1", "kill=1,late=1", "kill=1,reset=1")
    row("kill=1,admin=1", search(TWO_CHANGES))


def larger():
    with_faults("kill=1,power=1", "kill=1,stop=1", "kill=1,pause=1", "power=2")


def threads():
    """Two searches side by side share only the machine, so their gain is the most that two threads can have."""
    line = lambda jobs: [SIM, "check", TWO_RECORDS, "--reduce", "none", "--jobs", str(jobs), "--out", FOLDER]

    def clock(*lines):
        begun = time.monotonic()
        started = [subprocess.Popen(line, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) for line in lines]
        if any([process.wait() for process in started]):
            sys.exit(f"{' '.join(lines[0])} failed")
        return time.monotonic() - begun

    rounds = [(clock(line(1)), clock(line(2)), clock(line(1), line(1))) for _ in range(ROUNDS)]
    one, two, both = map(statistics.median, zip(*rounds))
    print(f"--reduce none by the clock: {one:.1f} s with 1 thread, {two:.1f} s with 2, {both:.1f} s for two searches side by side")
    print(f"two threads are {one / two:.2f} times as quick; the machine allows {2 * one / both:.2f}")


def catalogue():
    """Searches the small world of each bug with the default search."""
    found, seconds = 0, 0.0
    for card in sorted(file.with_name("bug.ron") for file in ROOT.glob("scenarios/bugs/*/scenario.ron")):
        bug, claim = card.parent.name, re.search(r'property: "(.*?)"', card.read_text()).group(1)
        answer = search(bug, "--small", "--property", claim, "--max-mem", "8GiB")
        if answer["property"] is not None:
            found, seconds = found + 1, seconds + answer["cpu"]
        row(bug, answer)
    print(f"{found} found, in {seconds:.0f} s together")


def start(count, last=()):
    """Starts the processes of one search on free ports of this machine. The last one has these flags in addition."""
    sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    hosts, password = Path(FOLDER, "hosts"), Path(FOLDER, "password")
    hosts.write_text("".join(f"127.0.0.1:{one.getsockname()[1]}\n" for one in sockets))
    password.write_text("for this benchmark\n")
    for one in sockets:
        one.close()
    line = [SIM, "check", TWO_RECORDS, "--faults", "kill=1,reset=1", "--property", "no-acked-loss", "--reduce", "eager", "--jobs", "1", "--out", FOLDER]
    shared = lambda own: ["--workers", hosts, "--process", str(own), "--password-file", password] if count > 1 else []
    pipes = dict(stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    return [subprocess.Popen(line + shared(own) + list(last if own == count - 1 else ()), **pipes) for own in range(count)]


def processes():
    outputs = [[process.communicate()[0] for process in start(count)][0] for count in (1, 2, 3)]
    print("1, 2 and 3 processes print", "the same bytes" if len(set(outputs)) == 1 and outputs[0] else "DIFFERENT bytes")
    for name, sent in (("killed", signal.SIGKILL), ("paused", signal.SIGSTOP)):
        *others, last = start(3)
        # The threads of the transport start after the greetings.
        while last.poll() is None and len(os.listdir(f"/proc/{last.pid}/task")) < 6:
            time.sleep(0.01)
        last.send_signal(sent)
        complain(name, others)
        last.kill()
        last.communicate()
    complain("foreign", start(3, last=["--max-depth", "9"]))


def complain(name, waiting):
    for own, process in enumerate(waiting):
        errors = [line for line in process.communicate()[1].splitlines() if line.startswith("error")]
        print(f"process 2 is {name}; process {own} exits with {process.returncode}: {' '.join(errors)}", flush=True)


def measured(line):
    """Runs a program on one core. Returns its processor time, its peak memory in MiB, and its output."""
    core = {max(os.sched_getaffinity(0))}
    with tempfile.TemporaryFile("w+") as out:
        pinned = dict(stdout=out, stderr=subprocess.DEVNULL, preexec_fn=lambda: os.sched_setaffinity(0, core))
        _, status, used = os.wait4(subprocess.Popen(line, cwd=FOLDER, **pinned).pid, 0)
        out.seek(0)
        if status != 0:
            sys.exit(f"{' '.join(map(str, line))} failed\n{out.read()}")
        return used.ru_utime + used.ru_stime, used.ru_maxrss // 1024, out.read()


def in_turn(lines):
    """Runs each program ROUNDS times, in turn. Returns the run with the median time of each."""
    rounds = [[measured(line) for line in lines.values()] for _ in range(ROUNDS)]
    return {name: statistics.median_low(runs) for name, runs in zip(lines, zip(*rounds))}


def build_peers():
    """Returns the benchmark `engines` and the example of Stateright. The verifiers of SPIN are in FOLDER."""
    cargo = lambda *words: subprocess.run(["cargo", *words], cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout
    built = cargo("build", "--release", "-p", "sim-benches", "--features", "bench", "--bench", "engines", "--message-format", "json")
    engines = [one for one in map(json.loads, built.splitlines()) if one.get("target", {}).get("name") == "engines"]
    version = re.search(r'name = "stateright"\nversion = "(.*)"', (ROOT / "Cargo.lock").read_text()).group(1)
    cargo("install", "stateright", "--version", version, "--example", "2pc", "--root", "target/peers")
    if not shutil.which("spin"):
        sys.exit("`peers` needs SPIN: apt-get install spin")
    for model in ("two-phase-commit", "kip-320"):
        subprocess.run(["spin", "-a", ROOT / f"benches/spin/{model}.pml"], cwd=FOLDER, check=True)
        subprocess.run(["gcc", "-O2", "-DNOREDUCE", "-DSAFETY", "-o", model, "pan.c"], cwd=FOLDER, check=True)
    return engines[0]["executable"], ROOT / "target/peers/bin/2pc"


def peers():
    engines, example = build_peers()
    spin = lambda model, rows: {"SPIN": [Path(FOLDER, model), "-m10000", f"-w{rows}"]}
    both = lambda model: {"sim": [engines, model, "sim"], "Stateright, same steps": [engines, model, "stateright"]}
    commit = both("commit") | {"Stateright, its example": [example, "check", "8"]} | spin("two-phase-commit", 22)
    replication = both("kip-320") | spin("kip-320", 21)
    for model, states, lines in (("two-phase commit, 8", 1745408, commit), ("KIP-320, 3 2 2 2", 737794, replication)):
        runs = in_turn(lines)
        for name, (cpu, peak, text) in runs.items():
            if not re.search(rf"\b{states}\b", text):
                sys.exit(f"{name} does not count {states} states\n{text}")
            print(f"{model:22}{name:26}{states:>10,} states{cpu:6.2f} s{cpu / runs['sim'][0]:6.1f} times{peak:>5} MiB", flush=True)


def compare(name, unit, count, *words):
    """Measures a command with this build and with BEFORE. `count` returns the number of units from its output."""
    builds = {"now": SIM} | ({"before": os.path.abspath(os.environ["BEFORE"])} if "BEFORE" in os.environ else {})
    runs = in_turn({build: [sim, *words] for build, sim in builds.items()})
    for build, (cpu, peak, text) in runs.items():
        units = count(text)
        print(f"{name:32}{build:8}{units:>10,} {unit}{cpu:6.2f} s{units / cpu:>12,.0f} a second{peak:>5} MiB", flush=True)
    # Hints in the output name the program.
    if len({text.replace(builds[build], "sim") for build, (_, _, text) in runs.items()}) > 1:
        print(f"{name:32}the builds print DIFFERENT bytes")


def explore():
    events = lambda text: int(re.search(r"([\d,]+) run ", text).group(1).replace(",", ""))
    compare("tour, 4,000 runs", "events", events, "explore", "--release", "kraft-4.4", "--sampler", "swarm", "--runs", "4000", "--jobs", "1")


def run():
    """Kills and starts one broker while a producer writes."""
    steps = lambda text: int(re.findall(r"^ *(\d+) +[\d.]+s ", text, re.MULTILINE)[-1])
    for brokers, partitions in ((3, 100), (3, 1000), (30, 1000), (100, 1000)):
        writes = [f'Produce(topic: "t", partition: {at}, value: "v{at}", acks: All)' for at in range(100)]
        script = [*writes[:50], "Stop(broker: 1, how: Kill)", "Settle()", *writes[50:], "Start(broker: 1)", "Settle()"]
        cluster = f"control: Kraft(controllers: [1001]), brokers: {list(range(1, brokers + 1))}"
        topics = f'topics: [(name: "t", partitions: {partitions}, replication: 3)]'
        Path(FOLDER, "large.ron").write_text(f'(name: "large", {cluster},\n{topics},\nscript: [\n' + ",\n".join(script) + "])")
        compare(f"{brokers} brokers, {partitions:,} partitions", "steps", steps, "run", "large.ron")


SECTIONS = {"worlds": worlds, "open": larger, "threads": threads, "catalogue": catalogue, "processes": processes}
SECTIONS |= {"peers": peers, "explore": explore, "run": run}

if len(sys.argv) < 2 or not set(sys.argv[2:]) <= set(SECTIONS):
    sys.exit(__doc__)
SIM = str(Path(sys.argv[1]).resolve())
with tempfile.TemporaryDirectory() as FOLDER:
    for section in sys.argv[2:] or SECTIONS:
        print(f"\n{section}", flush=True)
        SECTIONS[section]()
