"""Reads the output of the server, and keeps the lines that explain a failure."""

import re
import threading
from collections import deque
from collections.abc import Callable, Iterable
from queue import Empty, SimpleQueue

TIME_STAMP = re.compile(r"\s*\d+\.\d+s\s")
LOG_LINES_MAX = 40
OTHER_LINES_MAX = 200


class ServerOutput:
    """Drains both streams in threads, because the server blocks when a pipe is full."""

    def __init__(self, stdout: Iterable[str], stderr: Iterable[str]) -> None:
        self._header: SimpleQueue[str] = SimpleQueue()
        self._verdict: deque[str] = deque(maxlen=OTHER_LINES_MAX)
        self._violations: deque[str] = deque(maxlen=OTHER_LINES_MAX)
        self._log: deque[str] = deque(maxlen=LOG_LINES_MAX)
        self._errors: deque[str] = deque(maxlen=OTHER_LINES_MAX)
        self._threads = [_start_thread(self._read_stdout, stdout), _start_thread(self._read_stderr, stderr)]

    def header_line(self, timeout_s: float) -> str:
        """Returns the next of the first two lines. It is empty if the server has ended, or after the timeout."""
        try:
            return self._header.get(timeout=timeout_s)
        except Empty:
            return ""

    def join(self, timeout_s: float) -> bool:
        """Waits for the end of both streams, and returns false after the timeout."""
        for thread in self._threads:
            thread.join(timeout_s)
        return not any(thread.is_alive() for thread in self._threads)

    def summary(self) -> str:
        """Returns the verdict on the clients, the violations, the error messages and the end of the log, in this order."""
        log = ["The last lines of the log:", *self._log] if self._log else []
        parts = ["\n".join(lines).strip("\n") for lines in (self._verdict, self._violations, self._errors, log)]
        return "\n\n".join(part for part in parts if part)

    def _read_stdout(self, stdout: Iterable[str]) -> None:
        lines = (line.rstrip() for line in stdout)
        for _ in range(2):
            self._header.put(next(lines, ""))
        for line in lines:
            if not TIME_STAMP.match(line):
                self._verdict.append(line)
                continue
            self._log.append(line)
            # A violation is kept separately, because it can be long before the end of the log.
            if "s  VIOLATED " in line:
                self._violations.append(line)

    def _read_stderr(self, stderr: Iterable[str]) -> None:
        for line in stderr:
            # This hint is for a terminal.
            if "Ctrl-C ends the cluster" not in line:
                self._errors.append(line.rstrip())


def _start_thread(read: Callable[[Iterable[str]], None], stream: Iterable[str]) -> threading.Thread:
    thread = threading.Thread(target=read, args=(stream,), name="sim output", daemon=True)
    thread.start()
    return thread
