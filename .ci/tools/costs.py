"""Prints what a run of .ci/run has cost, beside the budgets of .ci/budgets.tsv.

    costs.py FOLDER      the folder has the files `times` and `tests.log` of the run

A cost above its budget is marked, and repeated in the last line. It does not fail the run, because times vary with the machine.
"""

import re
import sys
from pathlib import Path

BUDGET_LINES = (Path(__file__).resolve().parents[1] / "budgets.tsv").read_text().splitlines()
BUDGETS = {name: float(budget) for name, budget in (line.split("\t") for line in BUDGET_LINES if line and not line.startswith("#"))}
SLOWEST_TESTS = 20


def beside_budget(name: str, cost: float, exceeded: list[str]) -> str:
    is_over = round(cost, 2) > BUDGETS[name]
    if is_over:
        exceeded.append(name)
    return f"{cost:8.2f} {BUDGETS[name]:7.2f} {'OVER' if is_over else '':4}"


def print_steps(times: Path, exceeded: list[str]) -> None:
    rows = [line.split("\t") for line in times.read_text().splitlines()]
    rows.append(["all", "", str(sum(int(processor) for _, _, processor in rows))])
    build = next((int(processor) for name, _, processor in rows if name == "build"), None)
    print(f"{'step':14} {'elapsed s':>9} {'processor s':>12} {'builds':>8} {'budget':>7}")
    for name, elapsed, processor in rows:
        share = beside_budget(name, int(processor) / build, exceeded) if build else f"{'-':>8} {'-':>7}"
        print(f"{name:14} {elapsed:>9} {processor:>12} {share}".rstrip())
    print("`builds` is the processor time as a share of the release build" + ("." if build else ", which did not start from nothing here."))
    if build:
        print(f"\n{'seconds':>8} {'budget':>7}")
        print(beside_budget("build seconds", build, exceeded), "the release build; its budget is for a Xeon at 2.0 GHz")


def print_tests(log: Path, exceeded: list[str]) -> None:
    tests = re.findall(r"^test (\S+) \.\.\. ok <([0-9.]+)s>$", log.read_text(errors="replace"), re.MULTILINE)
    print(f"\n{'seconds':>8} {'budget':>7}      the slowest of {len(tests):,} tests")
    for name, seconds in sorted(tests, key=lambda test: -float(test[1]))[:SLOWEST_TESTS]:
        print(beside_budget(name if name in BUDGETS else "one test", float(seconds), exceeded), name)


def main() -> None:
    folder = Path(sys.argv[1])
    exceeded: list[str] = []
    print_steps(folder / "times", exceeded)
    if (folder / "tests.log").exists():
        print_tests(folder / "tests.log", exceeded)
    if exceeded:
        print(f"\nOVER BUDGET: {', '.join(dict.fromkeys(exceeded))}")


if __name__ == "__main__":
    main()
