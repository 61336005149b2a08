"""Finds the program `sim`."""

import os
import shutil
from importlib import metadata
from pathlib import Path


def find_sim() -> str:
    """Returns the program that `SIM` names, or else the one of this wheel, or else the one on `PATH`."""
    if named := os.environ.get("SIM"):
        if program := shutil.which(named):
            return program
        raise FileNotFoundError(f"the environment variable SIM is `{named}`, which is not an executable file")
    if program := _installed_sim() or shutil.which("sim"):
        return program
    raise FileNotFoundError("cannot find the program `sim`: install the wheel kafka-sim-test, or set the environment variable SIM")


def _installed_sim() -> str | None:
    # The list of installed files has the path of the program, which is not on `PATH` unless the virtual environment is activated.
    try:
        files = metadata.files("kafka-sim-test") or []
    except metadata.PackageNotFoundError:
        return None
    paths = [Path(file.locate()).resolve() for file in files if file.name in ("sim", "sim.exe")]
    return next((str(path) for path in paths if path.is_file()), None)
