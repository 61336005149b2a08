#!/usr/bin/env python3
"""Times each command on a small input and on one that is ten times as large, and prints how much its time and memory grow.

Times are processor times of one thread. The script needs Linux, and takes about five minutes.
"""

import argparse
import os
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path

KRAFT = "control: Kraft(controllers: [101, 102, 103])"
ZOOKEEPER = 'release: "zk-3.9", control: ZooKeeper(ensemble: 3)'
READER = 'Consumer(id: "c", topic: "t", reset: Earliest)'
UNCLEAN = '"unclean.leader.election.enable": true'
# Broker 1 takes the last records alone, and then broker 2 is elected without them.
LOSS = 'Stop(broker: 2, how: Clean), Stop(broker: 3, how: Clean), Wait("1s"), Stop(broker: 1, how: Kill), Start(broker: 2), Settle()'
LONG_RUN = "explore s.ron --jobs 1 --rate 20 --every 40s --at-once crash=1,stop=1,cut=1,pause=1 --fail-on new"
TRACE = ["run s.ron --save s.trace.ron", "explain s.trace.ron", "report s.trace.ron"]


def scenario(clients: str, script: str = "", control: str = KRAFT, partitions: int = 1, config: str = '"min.insync.replicas": 2') -> str:
    """Returns a scenario with four brokers and the topic `t`."""
    replicas = "assignment: [[1, 2, 3]]" if partitions == 1 else f"partitions: {partitions}, replication: 3"
    settings = '"offsets.topic.num.partitions": 3, "transaction.state.log.num.partitions": 3'
    return (
        f'(name: "s", {control}, brokers: [1, 2, 3, 4], settings: {{{settings}}}, '
        f'topics: [(name: "t", {replicas}, config: {{{config}}})], clients: [{clients}], script: [{script}])'
    )


def producer(records: int) -> str:
    """Returns an idempotent producer."""
    return f'Producer(id: "p", topic: "t", records: {records}, idempotent: true)'


def long_run(text: str) -> Callable[[int], tuple[str, list[str]]]:
    """Returns the input whose size is the length of its run."""
    return lambda size: (text, [f"{LONG_RUN} --for {size}h"])


def records(size: int) -> tuple[str, list[str]]:
    """Returns an input with a loss after many records."""
    return scenario(f"{producer(800 * size + 50)}, {READER}", f'Wait("{80 * size}s"), {LOSS}', config=UNCLEAN), TRACE


def partitions(size: int) -> tuple[str, list[str]]:
    """Returns an input with a crash among many partitions."""
    script = 'Wait("1s"), Stop(broker: 1, how: Kill), Wait("12s"), Start(broker: 1), Settle()'
    commands = [TRACE[0], "replay s.trace.ron", "explain s.trace.ron --message m1", TRACE[2]]
    return scenario(f"{producer(100 * size)}, {READER}", script, partitions=20 * size), commands


def restarts(size: int) -> tuple[str, list[str]]:
    """Returns an input with a loss after many restarts."""
    script = 'Stop(broker: 4, how: Clean), Wait("1s"), Start(broker: 4), Wait("3s"), ' * 20 * size
    return scenario(producer(1_800 * size), script + LOSS, config=UNCLEAN), TRACE


TRANSACTIONS = 'Transactional(id: "x", topic: "t", records: 10, ends: [Commit, Abort])'
GROUP = 'Group(id: "g", topic: "t", members: 2, reset: Earliest)'
INPUTS: dict[str, Callable[[int], tuple[str, list[str]]]] = {
    "hours": long_run(scenario(f"{producer(1)}, {READER}", partitions=2)),
    "zookeeper": long_run(scenario(f"{producer(1)}, {READER}", control=ZOOKEEPER, partitions=2)),
    "groups": long_run(scenario(f"{producer(1)}, {GROUP}", partitions=2)),
    "transactions": long_run(scenario(f"{TRANSACTIONS}, {READER}", partitions=2)),
    "unclean": long_run(scenario(f"{producer(1)}, {READER}", partitions=2, config=UNCLEAN)),
    "records": records,
    "partitions": partitions,
    "restarts": restarts,
}


def measure(sim: Path, text: str, commands: list[str]) -> list[tuple[float, int]]:
    """Returns the seconds and the MiB of each command."""
    costs = []
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "s.ron").write_text(text)
        for command in commands:
            process = subprocess.Popen([sim, *command.split()], cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            _, status, used = os.wait4(process.pid, 0)
            # A long run that ends at a violation would be shorter than it says.
            if os.waitstatus_to_exitcode(status) not in ((0,) if "--for" in command else (0, 1)):
                raise SystemExit(f"`sim {command}` has failed with {text}")
            costs.append((used.ru_utime + used.ru_stime, used.ru_maxrss // 1024))
    return costs


def main() -> None:
    """Prints a line for each input and command."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sim", type=Path)
    parser.add_argument("inputs", nargs="*", choices=list(INPUTS), help="by default, all")
    given = parser.parse_args()

    for name in given.inputs or INPUTS:
        small, large = (measure(given.sim.resolve(), *INPUTS[name](size)) for size in (1, 10))
        for command, (seconds, memory), (more_seconds, more_memory) in zip(INPUTS[name](1)[1], small, large, strict=True):
            times = f"{seconds:6.2f} s {more_seconds:7.2f} s {more_seconds / seconds:5.1f} times"
            print(f"{name:14}{command.split()[0]:9}{times}{memory:7} MiB{more_memory:6} MiB", flush=True)


if __name__ == "__main__":
    main()
