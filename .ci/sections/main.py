"""Runs the slow tier of the checks. All sections together take hours on two cores.

    .ci/nightly                      all sections
    .ci/nightly NAME...              these sections, or parts of sections
    .ci/nightly --list               each section with its parts, their shares, and its planted fault
    .ci/nightly --share 3 [NAME...]  one of the eight shares, as in .ci/run, with its fixed seeds and sizes
    .ci/nightly --size 5 scenarios   5 % of the runs, seconds or states; the default is 100
    .ci/nightly --seed 7 scenarios   the first seed; by default, each day has other seeds
    .ci/nightly --plant [SECTION...] runs each section with a planted fault, so that it must fail; the summary counts the caught faults
    .ci/nightly --out DIR            the folder for logs, traces and the summary; the default is out/nightly
    .ci/nightly FIRST_SEED [RUNS]    the first seed, and the runs for each scenario of `explore` (default: 100,000)

`SIM=PATH` names the program to check. Without it, the first part that needs the program builds it.
Each part installs what it needs, and a failure does not stop the later ones.
A small size leaves some work out, and the summary names it. A part that the call names runs at any size.

Exit code: 0 if all sections have passed, 1 if one has failed, 2 for a wrong call, and 3 if none has failed, but one was
skipped, wholly or in part.
"""

import argparse
import os
import re
import sys
import tempfile
import time
import traceback
from dataclasses import dataclass, replace
from pathlib import Path

import shares
from run import ROOT, SHARES, Run, Settings, Stop
from table import OLD_NAMES, SECTIONS, Part, Section

RUNS = 100_000


@dataclass(frozen=True)
class Outcome:
    """The result of a part."""

    name: str
    # `passed`, `FAILED`, `SKIPPED` or `left out`.
    result: str
    notes: list[str]
    seconds: float = 0
    processor_seconds: float = 0
    has_caught_fault: bool = False


@dataclass(frozen=True)
class Choice:
    """The parts of a section that a call asks for."""

    section: Section
    parts: list[Part]
    # The parts that the call has named.
    named: list[Part]


def processor_seconds() -> float:
    times = os.times()
    return times.user + times.system + times.children_user + times.children_system


def run_part(part: Part, log_name: str, settings: Settings) -> Outcome:
    if settings.share:
        settings.size = shares.sizes(settings.share)[part.name]
        settings.runs = RUNS * settings.size // 100
    started, used = time.monotonic(), processor_seconds()
    with tempfile.TemporaryDirectory() as work, (settings.out / f"{log_name}.log").open("w") as log:
        run = Run(settings, Path(work), log)
        run.environment |= {"PROPTEST_RNG_SEED": str(settings.seed), "REQUIRE_TOOLS": "1"}
        run.say(f"\n== {part.name}, at size {settings.size} %: {part.claim}")
        try:
            part.function(run)
        except Stop:
            pass
        except Exception as error:
            # Such as a key that an answer lacks. The later parts still run.
            run.say(traceback.format_exc())
            run.expect(False, f"the part has stopped: {error!r}")
        run.expect(bool(run.checks or run.failures or run.skipped), "the part has checked nothing")
    result = "FAILED" if run.failures else "SKIPPED" if run.skipped else "passed"
    notes = [*run.failures, *run.skipped, *(f"left out: {what}" for what in run.left_out)]
    return Outcome(part.name, result, notes, time.monotonic() - started, processor_seconds() - used)


def run_planted(section: Section, settings: Settings) -> Outcome:
    fault, log_name = section.fault, f"{section.name}-planted"
    outcome = run_part(Part("planted", fault.text, fault.plant), log_name, settings)
    is_caught = outcome.result == "FAILED" and fault.evidence in (settings.out / f"{log_name}.log").read_text()
    return replace(outcome, has_caught_fault=is_caught)


def run_section(choice: Choice, settings: Settings, is_planted: bool) -> list[Outcome]:
    if is_planted:
        return [run_planted(choice.section, settings)]
    return [
        run_part(part, part.name, settings)
        if settings.size >= part.size_min or part in choice.named
        else Outcome(part.name, "left out", [f"it runs from size {part.size_min}, or if it is named"])
        for part in choice.parts
    ]


# ---- The summary


def result_of(outcomes: list[Outcome]) -> str:
    results = {outcome.result for outcome in outcomes}
    return next((result for result in ("FAILED", "SKIPPED", "passed") if result in results), "FAILED")


def row(name: str, result: str, outcomes: list[Outcome]) -> str:
    totals = [round(sum(one.seconds for one in outcomes)), round(sum(one.processor_seconds for one in outcomes))]
    elapsed, processor = (f"{seconds // 60}:{seconds % 60:02}" for seconds in totals)
    return f"{name:20} {result:8} {elapsed:>7} {processor:>10}"


def summary(sections: dict[str, list[Outcome]], settings: Settings, is_planted: bool) -> list[str]:
    """The first line is the verdict. It starts with `passed` only if nothing has failed and nothing was skipped."""
    results = {name: result_of(outcomes) for name, outcomes in sections.items()}
    failed, skipped, passed = ([name for name in results if results[name] == wanted] for wanted in ("FAILED", "SKIPPED", "passed"))
    extent = f"as share {settings.share} of {SHARES}" if settings.share else f"at size {settings.size} %"
    counts = f"{len(passed)} passed, {len(failed)} failed, {len(skipped)} skipped, {extent}"
    if failed:
        verdict = f"FAILED: {' '.join(failed)} ({counts})"
    elif skipped:
        verdict = f"INCOMPLETE: skipped {' '.join(skipped)} ({counts})"
    else:
        parts = sum(outcome.result == "passed" for outcomes in sections.values() for outcome in outcomes)
        all_parts = sum(len(section.parts) for section in SECTIONS)
        verdict = f"passed: {parts} of {all_parts} parts, in {len(passed)} of {len(SECTIONS)} sections, {extent}"
    runs = "" if settings.share else f"{settings.runs} runs for each scenario, "
    lines = [verdict, f"first seed {settings.seed}, {runs}SIM={settings.sim or ''}"]
    if is_planted:
        missed = [name for name, [outcome] in sections.items() if not outcome.has_caught_fault]
        caught = f"planted faults: {len(sections) - len(missed)} of {len(sections)} caught"
        lines.append(f"{caught}; NOT CAUGHT in {' '.join(missed)}" if missed else caught)
    lines += ["", f"{'section':20} {'result':8} {'time':>7} {'processor':>10}"]
    for name, outcomes in sections.items():
        lines.append(row(name, results[name], outcomes))
        for outcome in outcomes:
            lines.append(row(f"  {outcome.name}", outcome.result, [outcome]))
            lines += [f"      {note}" for note in outcome.notes]
    return lines


# ---- The call


def number(text: str) -> int:
    if not re.fullmatch(r"[0-9]{1,18}", text):
        raise argparse.ArgumentTypeError(f"`{text}` is not a number")
    return int(text)


def choices(parser: argparse.ArgumentParser, names: list[str]) -> list[Choice]:
    """Returns the sections that have one of these names, or a part with one. Without names, returns all."""
    names = [OLD_NAMES.get(name, name) for name in names] or [section.name for section in SECTIONS]
    known = {section.name for section in SECTIONS} | {part.name for section in SECTIONS for part in section.parts}
    for name in names:
        if name not in known:
            parser.error(f"there is no section or part `{name}`. The sections are: {' '.join(section.name for section in SECTIONS)}")
    chosen = []
    for section in SECTIONS:
        named = [part for part in section.parts if part.name in names]
        if section.name in names or named:
            chosen.append(Choice(section, section.parts if section.name in names else named, named))
    return chosen


def choices_of_share(parser: argparse.ArgumentParser, names: list[str], share: int) -> list[Choice]:
    """Like `choices`, but only with the parts that a share has."""
    parts = [part.name for choice in choices(parser, names) for part in choice.parts if part.name in shares.sizes(share)]
    if not parts:
        parser.error(f"share {share} has none of these parts: see --list")
    chosen = [(section, [part for part in section.parts if part.name in parts]) for section in SECTIONS]
    return [Choice(section, named, named) for section, named in chosen if named]


def read_call() -> tuple[list[Choice], Settings, bool]:
    parser = argparse.ArgumentParser(".ci/nightly", "%(prog)s [OPTION...] [NAME...]", add_help=False, allow_abbrev=False)
    parser.add_argument("-h", "--help", action="store_true")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--plant", action="store_true")
    parser.add_argument("--size", type=number, default=100)
    parser.add_argument("--seed", type=number)
    parser.add_argument("--share", type=number, choices=range(1, SHARES + 1))
    parser.add_argument("--out", type=Path, default=ROOT / "out" / "nightly")
    parser.add_argument("names", nargs="*")
    given = parser.parse_intermixed_args()
    if given.help or given.list:
        print(__doc__ if given.help else listing(), end="")
        sys.exit(0)
    if not 1 <= given.size <= 100:
        parser.error("--size takes a percentage from 1 to 100")
    names: list[str] = given.names
    numbers: list[int] = []
    while names and len(numbers) < 2 and re.fullmatch(r"[0-9]{1,18}", names[0]):
        numbers.append(int(names.pop(0)))
    runs = numbers[1] if len(numbers) == 2 else RUNS * given.size // 100
    if runs == 0:
        parser.error("RUNS is at least 1")
    seed_of_today = int(time.time()) // 86_400 * runs
    seed = given.seed if given.seed is not None else numbers[0] if numbers else seed_of_today
    # A link keeps its name, because the program prints it in the commands that it suggests.
    sim = Path(os.environ["SIM"]).absolute() if os.environ.get("SIM") else None
    if sim and not (sim.is_file() and os.access(sim, os.X_OK)):
        parser.error(f"SIM is not a program: {sim}")
    settings = Settings(given.size, seed, runs, given.out.absolute(), sim, given.share)
    if not given.share:
        return choices(parser, names), settings, given.plant
    if given.plant or given.size != 100 or given.seed is not None or numbers:
        parser.error("a share has its own seeds and sizes, and no planted fault")
    return choices_of_share(parser, names, given.share), replace(settings, seed=shares.SEED), False


def listing() -> str:
    lines = []
    for section in SECTIONS:
        lines.append(section.name)
        lines += [f"  {part.name:18} {part.claim}\n{'':23}{shares.place(part.name)}" for part in section.parts]
        lines.append(f"  {'--plant':18} {section.fault.text}")
    return "\n".join(lines) + "\n"


def main() -> int:
    chosen, settings, is_planted = read_call()
    settings.out.mkdir(parents=True, exist_ok=True)
    # A run that is interrupted must not leave the verdict of an earlier one.
    summary_file = settings.out / "summary.txt"
    summary_file.unlink(missing_ok=True)
    sections = {choice.section.name: run_section(choice, settings, is_planted) for choice in chosen}
    text = "\n".join(summary(sections, settings, is_planted)) + "\n"
    summary_file.write_text(text)
    print(f"\n== summary\n{text}", end="")
    results = {result_of(outcomes) for outcomes in sections.values()}
    return 1 if "FAILED" in results else 3 if "SKIPPED" in results else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
