"""Measures the durations of one script on real Kafka servers, and their ranges on the model."""

import json
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from scripts import Script

# The durations by their names in the JSON of `sim`.
DURATIONS = {"without_leader": "without a leader", "without_writes": "without writes", "until_in_sync": "until in sync"}
MODEL_SEEDS = 50
# The servers run again with the next seed if another controller than the model's has won the first election.
SERVER_SEEDS = 5


class MeasurementError(Exception):
    """A run has given no durations."""


@dataclass(frozen=True)
class Range:
    least: float
    most: float


def ask(command: list[str | Path]) -> dict[str, Any]:
    """Returns the answer of `sim`, whatever its exit code is. For example, `acks=1` can lose records."""
    finished = subprocess.run([*command, "--format=json"], capture_output=True, text=True, check=False)
    try:
        answer: dict[str, Any] = json.loads(finished.stdout)
    except json.JSONDecodeError:
        answer = {"error": finished.stderr}
    if answer.get("error"):
        raise MeasurementError(f"`sim {command[1]}` has failed: {answer['error']}")
    return answer


def seconds(micros: int | None) -> float:
    """A cluster that never recovers has an endless duration."""
    return float("inf") if micros is None else micros / 1e6


def on_servers(sim: Path, script: Script, folder: Path) -> dict[str, float]:
    """Writes the script, the servers' answer and their timeline to the folder, unless it has them already."""
    file, stored = folder / f"{script.seed}.ron", folder / f"{script.seed}.servers.json"
    if not file.exists() or file.read_text() != script.ron():
        stored.unlink(missing_ok=True)
        file.write_text(script.ron())

    if not stored.exists():
        answer = run_with_first_controller(sim, script, file)
        (folder / f"{script.seed}.timeline.txt").write_text(timeline(script, answer))
        kept = {key: answer[key] for key in ("summary", "cluster", "seed", "digest", "durations", "events")}
        partial = stored.with_suffix(".tmp")
        partial.write_text(json.dumps(kept, indent=1))
        partial.replace(stored)

    durations = json.loads(stored.read_text())["durations"]
    return {name: seconds(durations[f"{name}_us"]) for name in DURATIONS}


def run_with_first_controller(sim: Path, script: Script, file: Path) -> dict[str, Any]:
    for seed in range(SERVER_SEEDS):
        answer = ask([sim, "run", file, f"--kafka={script.kafka}", "--servers", f"--seed={seed}"])
        if answer["durations"]["first_controller"] == script.cluster.first_controller():
            return answer
    raise MeasurementError(f"node {script.cluster.first_controller()} is not the first controller with any of {SERVER_SEEDS} seeds")


def timeline(script: Script, answer: dict[str, Any]) -> str:
    # The other events are the leaders and ISRs that the brokers report, which repeat the controller's metadata.
    faults = [event for event in answer["events"] if event["text"].startswith(("==", "#"))]
    events = sorted(faults + answer["durations"]["timeline"], key=lambda event: event["time_us"])
    lines = [
        script.summary(),
        answer["cluster"],
        answer["summary"],
        ", ".join(f"{seconds(answer['durations'][f'{name}_us']):.2f} s {title}" for name, title in DURATIONS.items()),
        "",
        *(f"{event['time_us'] / 1e6:8.3f} s  {event['text']}" for event in events),
    ]
    return "\n".join(lines) + "\n"


def on_model(sim: Path, script: Script, file: Path) -> dict[str, Range]:
    """Computing takes almost no time on the simulated servers, so the model's work takes none either."""
    (row,) = ask([sim, "compare", file, f"--release={script.kafka}", f"--runs={MODEL_SEEDS}", "--set=costs=none", "--jobs=1"])["rows"]
    return {name: Range(seconds(row[name]["min_us"]), seconds(row[name]["max_us"])) for name in DURATIONS}
