"""Checks each JavaScript and Python file of the repository that `exempt.txt` does not list. `.ci/run scripts` runs it.

    lint.py CHECK...      exempt, eslint, tsc, ruff or mypy

The linters read all files, and the type checkers all but tests. Each tool must first reject a bad file, so that a mistake in its
configuration cannot turn it off unnoticed.
"""

import json
import re
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
NODE_PROGRAMS = HERE / "node_modules" / ".bin"
# Only the files of this release can be exempt.
RELEASE = "a4a986d4"
JAVASCRIPT = (".js", ".mjs", ".cjs")
PYTHON = (".py",)


def repository_files() -> list[str]:
    """Returns the files that are committed, or that `git add` would add. A link is checked under the name of its target."""
    listed = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=ROOT, text=True)
    return sorted(path for path in set(listed.split("\0")) if (ROOT / path).is_file() and not (ROOT / path).is_symlink())


def exempt_files() -> dict[str, str]:
    """Returns the path of each exempt file, with the path that it had in the release."""
    lines = (HERE / "exempt.txt").read_text(encoding="utf-8").splitlines()
    rows = [line.split() for line in lines if line.strip() and not line.startswith("#")]
    return {row[0]: row[-1] for row in rows}


def is_test(path: str) -> bool:
    file = PurePosixPath(path)
    is_test_name = file.name.startswith("test_") or file.name == "conftest.py" or file.stem.endswith(".test")
    return is_test_name or "tests" in file.parts or path.startswith("page/browser/")


def check_exempt() -> list[str]:
    """Returns the lines of `exempt.txt` that are out of date or name a new file, and the scripts that no check would find."""
    files = repository_files()
    exempt = exempt_files()
    problems = [
        f"exempt.txt: {path} does not exist: remove its line, or write the new path in front of it" for path in exempt if path not in files
    ]
    problems += [f"exempt.txt: {old} is the origin of {count} files" for old, count in Counter(exempt.values()).items() if count > 1]
    release = subprocess.run(["git", "ls-tree", "-r", "--name-only", RELEASE], cwd=ROOT, capture_output=True, text=True, check=False)
    if release.returncode == 0:
        released = set(release.stdout.splitlines())
        new = [old for old in exempt.values() if old not in released]
        problems += [f"exempt.txt: {RELEASE} has no {old}, and a new file cannot be exempt" for old in new]
    else:
        print(f"skipped: this clone lacks the commit {RELEASE}, so exempt.txt is not compared with it")
    for path in files:
        if not path.endswith(JAVASCRIPT + PYTHON):
            with (ROOT / path).open("rb") as file:
                if re.match(rb"#!.*\b(python|node)", file.readline(200)):
                    problems.append(f"{path}: the checks find a script by its extension, so end its name with .py or .mjs")
    print(f"exempt: {len(exempt)} files")
    return problems


def output_if_failed(command: list[str | Path], folder: Path) -> list[str]:
    done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    return [] if done.returncode == 0 else [done.stdout.strip() or f"{command[0]} has ended with exit code {done.returncode}"]


def eslint(folder: Path, files: list[str]) -> list[str]:
    return output_if_failed([NODE_PROGRAMS / "eslint", "--config", HERE / "eslint.config.mjs", "--max-warnings=0", *files], folder)


def tsc(folder: Path, files: list[str]) -> list[str]:
    with tempfile.TemporaryDirectory() as temporary:
        project = Path(temporary) / "tsconfig.json"
        settings = {"extends": str(HERE / "tsconfig.json"), "files": [str(folder / file) for file in files]}
        project.write_text(json.dumps(settings), encoding="utf-8")
        output = output_if_failed([NODE_PROGRAMS / "tsc", "--project", project, "--pretty", "false"], folder)
    # tsc also checks each imported file. A message begins with the path, and its further lines are indented.
    messages = [message for text in output for message in re.split(r"\n(?=\S)", text)]
    exempt = exempt_files()
    return [message for message in messages if message.partition("(")[0] not in exempt]


def ruff(folder: Path, files: list[str]) -> list[str]:
    # A script imports the modules beside it, which the order of imports treats as this project's.
    sources = json.dumps(sorted({str((folder / file).parent) for file in files}))
    settings: list[str | Path] = ["--config", HERE / "ruff.toml", "--config", f"src = {sources}", "--no-cache"]
    lints = output_if_failed(["ruff", "check", *settings, *files], folder)
    formatting = output_if_failed(["ruff", "format", "--diff", *settings, *files], folder)
    return lints + formatting


def mypy(folder: Path, files: list[str]) -> list[str]:
    problems = []
    with tempfile.TemporaryDirectory() as cache:
        # Scripts in different folders can have the same name, which mypy refuses in one run.
        for parent in sorted({Path(file).parent for file in files}):
            siblings = [file for file in files if Path(file).parent == parent]
            problems += output_if_failed(["mypy", "--config-file", HERE / "mypy.ini", "--cache-dir", cache, *siblings], folder)
    return problems


@dataclass(frozen=True)
class Tool:
    run: Callable[[Path, list[str]], list[str]]
    extensions: tuple[str, ...]
    reads_tests: bool
    bad_source: str
    # The rules that `bad_source` breaks, as the tool prints them.
    broken_rules: tuple[str, ...]


TOOLS = {
    "eslint": Tool(eslint, JAVASCRIPT, True, "export const leader = missing == 1;\n", ("no-undef", "eqeqeq")),
    "tsc": Tool(tsc, JAVASCRIPT, False, 'export const next = (epoch) => epoch + Math.abs("1");\n', ("TS7006", "TS2345")),
    "ruff": Tool(ruff, PYTHON, True, "import os\n\n\ndef same(epoch):\n    return epoch\n", ("F401", "ANN001")),
    "mypy": Tool(mypy, PYTHON, False, 'epoch: int = "1"\n\n\ndef same(epoch):\n    return epoch\n', ("[assignment]", "[no-untyped-def]")),
}


def check_with(name: str) -> list[str]:
    tool = TOOLS[name]
    with tempfile.TemporaryDirectory() as temporary:
        bad_file = Path(temporary).resolve() / f"bad{tool.extensions[0]}"
        bad_file.write_text(tool.bad_source, encoding="utf-8")
        output = "\n".join(tool.run(bad_file.parent, [bad_file.name]))
    if not all(rule in output for rule in tool.broken_rules):
        return [f"{name} has not reported {' and '.join(tool.broken_rules)} for a bad file:\n{output}"]
    exempt = exempt_files()
    files = [path for path in repository_files() if path.endswith(tool.extensions) and path not in exempt]
    files = [path for path in files if tool.reads_tests or not is_test(path)]
    print(f"{name}: rejects a bad file; files to check: {len(files)}")
    return tool.run(ROOT, files) if files else []


def main() -> int:
    names = sys.argv[1:]
    if not names or not set(names) <= {"exempt", *TOOLS}:
        print(__doc__, file=sys.stderr)
        return 2
    problems = [problem for name in names for problem in (check_exempt() if name == "exempt" else check_with(name))]
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
