"""Starts and signals JVMs, and reads the timestamps in their logs."""

import re
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

LONGEST_WAIT = 600.0
# The options of kafka-server-start.sh and kafka-run-class.sh.
SERVER_OPTIONS = [
    "-Xms1G",
    "-Xmx1G",
    "-XX:+UseG1GC",
    "-XX:MaxGCPauseMillis=20",
    "-XX:InitiatingHeapOccupancyPercent=35",
    "-XX:+ExplicitGCInvokesConcurrent",
    "-XX:MaxInlineLevel=15",
]
LOG_PATTERN = "[%d{yyyy-MM-dd HH:mm:ss.SSS}] %p %m (%c)%n"
LOG_LINE = re.compile(r"\[(\d{4}-\d\d-\d\d [\d:.]{12})\] (.*)")
PARTITION = re.compile(r"\bt\d+-\d+\b")
# Kafka uses Log4j 1 up to 3.9, and Log4j 2 since 4.0.
LOG4J = f"""log4j.rootLogger=INFO, a
log4j.appender.a=org.apache.log4j.ConsoleAppender
log4j.appender.a.target=System.err
log4j.appender.a.layout=org.apache.log4j.PatternLayout
log4j.appender.a.layout.ConversionPattern={LOG_PATTERN}
"""
LOG4J2 = f"""rootLogger.level=INFO
rootLogger.appenderRef.a.ref=A
appender.a.type=Console
appender.a.name=A
appender.a.target=SYSTEM_ERR
appender.a.layout.type=PatternLayout
appender.a.layout.pattern={LOG_PATTERN}
"""


def wait_for[T](what: str, attempt: Callable[[], T | None], interval: float = 0.05) -> T:
    """Returns the first result of `attempt` that is true."""
    deadline = time.monotonic() + LONGEST_WAIT
    while not (result := attempt()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {LONGEST_WAIT:.0f} seconds for {what}; `--logs FOLDER` keeps the logs of the servers")
        time.sleep(interval)
    return result


def java_command(libs: Path, folder: Path) -> list[str]:
    """Writes the logging settings into `folder`, and returns the beginning of a command that uses them."""
    (folder / "log4j.properties").write_text(LOG4J)
    (folder / "log4j2.properties").write_text(LOG4J2)
    return [
        "java",
        f"-Dlog4j.configuration=file:{folder}/log4j.properties",
        f"-Dlog4j2.configurationFile=file:{folder}/log4j2.properties",
        f"-Djava.io.tmpdir={folder}",
        "-cp",
        f"{libs}/*",
    ]


@dataclass(frozen=True)
class Line:
    time: float
    text: str


class Watch:
    """Collects the log lines that match a pattern. Each line is searched once, so that waiting takes little processor time."""

    def __init__(self, servers: list[Server], pattern: str, since: float) -> None:
        self.pattern = re.compile(pattern)
        self.since = since
        self.positions = dict.fromkeys(servers, 0)
        self.found: list[Line] = []

    def lines(self) -> list[Line]:
        for server, position in self.positions.items():
            lines = server.log_lines()
            self.found += [line for line in lines[position:] if line.time >= self.since and self.pattern.search(line.text)]
            self.positions[server] = len(lines)
        return self.found

    def times(self, count: int) -> list[float]:
        """Waits for at least `count` lines, and returns their times in order."""
        wait_for(f"{count} log lines with `{self.pattern.pattern}`", lambda: len(self.lines()) >= count)
        return sorted(line.time for line in self.found)

    def first(self) -> float:
        return self.times(1)[0]

    def first_for_each(self, partitions: set[str]) -> list[float]:
        """Waits until each partition has a matching line, and returns the time of each partition's first line, in order."""
        times: dict[str, float] = {}

        def is_complete() -> bool:
            for line in self.lines():
                if (name := PARTITION.search(line.text)) and name[0] in partitions:
                    times[name[0]] = min(line.time, times.get(name[0], line.time))
            self.found.clear()
            return len(times) == len(partitions)

        wait_for(f"a log line with `{self.pattern.pattern}` for each of {len(partitions)} partitions", is_complete)
        return sorted(times.values())


class Server:
    """A broker, a controller or a ZooKeeper server. All its launches append to one log."""

    def __init__(self, command: list[str], log: Path) -> None:
        self.command = command
        self.log = log
        self.process: subprocess.Popen[bytes] | None = None
        self.lines: list[Line] = []
        self.bytes_read = 0

    def launch(self) -> float:
        with self.log.open("ab") as log:
            launched = time.time()
            self.process = subprocess.Popen(self.command, cwd=self.log.parent, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        return launched

    def stop(self) -> float:
        """Sends SIGTERM, and returns the time at which the process has ended."""
        assert self.process, "only a launched server is stopped"
        self.process.terminate()
        self.process.wait(LONGEST_WAIT)
        self.process = None
        return time.time()

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait(LONGEST_WAIT)
            self.process = None

    def log_lines(self) -> list[Line]:
        if self.process and self.process.poll() is not None:
            raise RuntimeError(f"{self.log.stem} has ended by itself:\n{self.log.read_text()[-2000:]}")

        with self.log.open("rb") as log:
            log.seek(self.bytes_read)
            complete, newline, _ = log.read().rpartition(b"\n")
        self.bytes_read += len(complete) + len(newline)

        for text in complete.decode(errors="replace").splitlines():
            if match := LOG_LINE.match(text):
                self.lines.append(Line(datetime.fromisoformat(match[1]).timestamp(), match[2]))
        return self.lines
