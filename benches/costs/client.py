"""Sends commands to Client.java, which holds Kafka's admin client and producer."""

import select
import subprocess
from dataclasses import dataclass
from pathlib import Path

from processes import LONGEST_WAIT


@dataclass(frozen=True)
class PartitionState:
    name: str
    leader: int
    preferred_leader: int
    isr_size: int


class Client:
    def __init__(self, java: list[str], bootstrap: str, log: Path) -> None:
        # The client shares the processors with the servers, so it does without the optimizing compiler.
        options = ["-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]
        command = [*java, *options, str(Path(__file__).resolve().with_name("Client.java")), bootstrap]
        with log.open("ab") as errors:
            self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, text=True)

    def run(self, command: str) -> str:
        assert self.process.stdin and self.process.stdout, "both are pipes"
        print(command, file=self.process.stdin, flush=True)
        if not select.select([self.process.stdout], [], [], LONGEST_WAIT)[0]:
            raise TimeoutError(f"waited {LONGEST_WAIT:.0f} seconds for the client command `{command}`")

        status, _, response = self.process.stdout.readline().strip().partition(" ")
        if status != "ok":
            raise RuntimeError(f"the client command `{command}` has failed: {response or 'the client has ended'}")
        return response

    def describe(self) -> list[PartitionState]:
        rows = [word.split(":") for word in self.run("describe").split()]
        return [PartitionState(name, *map(int, numbers)) for name, *numbers in rows]

    def kill(self) -> None:
        self.process.kill()
        self.process.wait(LONGEST_WAIT)
