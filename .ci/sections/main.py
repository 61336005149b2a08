"""Runs the slow tier of the checks. Each part has a daily size, at which it may take 90 minutes on two cores.

    .ci/nightly --release            the parts that a release must pass, side by side, with fixed seeds; 90 minutes for all
    .ci/nightly --release NAME...    only these jobs of the release check, such as those that have failed
    .ci/nightly NAME...              these sections, or parts of sections; without a name, all of them, which takes many hours
    .ci/nightly --list               each section with its parts, their sizes and shares, and its planted fault
    .ci/nightly --share 3 [NAME...]  one of the eight shares, as in .ci/run, with its fixed seeds and sizes
    .ci/nightly --size 5 scenarios   5 % of the full runs, seconds or states, in place of the daily size
    .ci/nightly --seed 7 scenarios   the first seed; by default, each day has other seeds
    .ci/nightly --plant [SECTION...] runs each section with a planted fault, so that it must fail; the summary counts the caught faults
    .ci/nightly --out DIR            the folder for logs, traces and the summary; the default is out/nightly
    .ci/nightly FIRST_SEED [RUNS]    the first seed, and the runs for each scenario of `explore` (100,000 at the full size)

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
import time
from dataclasses import dataclass, replace
from pathlib import Path

import release
import shares
from outcome import LIMIT_MINUTES, Outcome, exit_code, heading, row, rows_with_notes, run_part
from run import ROOT, SHARES, Settings
from table import PARTS, SECTIONS, Part, Section

RUNS = 100_000


@dataclass(frozen=True)
class Choice:
    """The parts of a section that a call asks for."""

    section: Section
    parts: list[Part]
    # The parts that the call has named.
    named: list[Part]


@dataclass(frozen=True)
class Call:
    """The arguments. Without `size` and `runs`, each part has its own."""

    names: list[str]
    settings: Settings
    size: int | None
    runs: int | None
    is_planted: bool


def run_at_its_size(part: Part, log_name: str, call: Call) -> Outcome:
    settings = call.settings
    settings.size = shares.sizes(settings.share)[part.name] if settings.share else call.size or part.daily_size
    settings.runs = call.runs or RUNS * settings.size // 100
    outcome = run_part(part, log_name, settings)
    if call.size is None and outcome.seconds > LIMIT_MINUTES * 60:
        outcome.notes.append(f"OVER THE LIMIT of {LIMIT_MINUTES} minutes")
    return outcome


def run_planted(section: Section, call: Call) -> Outcome:
    fault, log_name = section.fault, f"{section.name}-planted"
    outcome = run_at_its_size(Part("planted", fault.text, fault.plant), log_name, call)
    is_caught = outcome.result == "FAILED" and fault.evidence in (call.settings.out / f"{log_name}.log").read_text()
    return replace(outcome, has_caught_fault=is_caught)


def run_section(choice: Choice, call: Call) -> list[Outcome]:
    if call.is_planted:
        return [run_planted(choice.section, call)]
    return [
        run_at_its_size(part, part.name, call)
        if call.size is None or call.size >= part.size_min or part in choice.named
        else Outcome(part.name, "left out", [f"it runs from size {part.size_min}, or if it is named"])
        for part in choice.parts
    ]


# ---- The summary


def result_of(outcomes: list[Outcome]) -> str:
    results = {outcome.result for outcome in outcomes}
    return next((result for result in ("FAILED", "SKIPPED", "passed") if result in results), "FAILED")


def summary(sections: dict[str, list[Outcome]], call: Call) -> list[str]:
    """The first line is the verdict. It starts with `passed` only if nothing has failed and nothing was skipped."""
    settings = call.settings
    results = {name: result_of(outcomes) for name, outcomes in sections.items()}
    failed, skipped, passed = ([name for name in results if results[name] == wanted] for wanted in ("FAILED", "SKIPPED", "passed"))
    size = f"at size {call.size} %" if call.size else "at the daily sizes"
    extent = f"as share {settings.share} of {SHARES}" if settings.share else size
    counts = f"{len(passed)} passed, {len(failed)} failed, {len(skipped)} skipped, {extent}"
    if failed:
        verdict = f"FAILED: {' '.join(failed)} ({counts})"
    elif skipped:
        verdict = f"INCOMPLETE: skipped {' '.join(skipped)} ({counts})"
    else:
        parts = sum(outcome.result == "passed" for outcomes in sections.values() for outcome in outcomes)
        verdict = f"passed: {parts} of {len(PARTS)} parts, in {len(passed)} of {len(SECTIONS)} sections, {extent}"
    runs = f"{call.runs} runs for each scenario, " if call.runs else ""
    lines = [verdict, f"first seed {settings.seed}, {runs}SIM={settings.sim or ''}"]
    if call.is_planted:
        missed = [name for name, [outcome] in sections.items() if not outcome.has_caught_fault]
        caught = f"planted faults: {len(sections) - len(missed)} of {len(sections)} caught"
        lines.append(f"{caught}; NOT CAUGHT in {' '.join(missed)}" if missed else caught)
    lines += ["", heading("section")]
    for name, outcomes in sections.items():
        lines.append(row(name, results[name], outcomes))
        for outcome in outcomes:
            lines += rows_with_notes(outcome, "  ")
    return lines


# ---- The call


def number(text: str) -> int:
    if not re.fullmatch(r"[0-9]{1,18}", text):
        raise argparse.ArgumentTypeError(f"`{text}` is not a number")
    return int(text)


def choices(parser: argparse.ArgumentParser, names: list[str]) -> list[Choice]:
    """Returns the sections that have one of these names, or a part with one. Without names, returns all."""
    names = names or [section.name for section in SECTIONS]
    known = {section.name for section in SECTIONS} | set(PARTS)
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


def check_release_names(parser: argparse.ArgumentParser, call: Call) -> None:
    known = {name for job in release.JOBS for name in (job.name, job.part.name)}
    for name in call.names:
        if name not in known:
            parser.error(f"the release check has no job `{name}`. Its jobs are: {' '.join(job.name for job in release.JOBS)}")
    if call.settings.sim and not call.names:
        parser.error("the whole release check builds the program of its commit, so unset SIM")


def new_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(".ci/nightly", "%(prog)s [OPTION...] [NAME...]", add_help=False, allow_abbrev=False)
    parser.add_argument("-h", "--help", action="store_true")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--plant", action="store_true")
    parser.add_argument("--release", action="store_true")
    parser.add_argument("--size", type=number)
    parser.add_argument("--seed", type=number)
    parser.add_argument("--share", type=number, choices=range(1, SHARES + 1))
    parser.add_argument("--out", type=Path, default=ROOT / "out" / "nightly")
    parser.add_argument("names", nargs="*")
    return parser


def read_call(parser: argparse.ArgumentParser) -> Call:
    given = parser.parse_intermixed_args()
    if given.help or given.list:
        print(__doc__ if given.help else listing(), end="")
        sys.exit(0)
    if given.size is not None and not 1 <= given.size <= 100:
        parser.error("--size takes a percentage from 1 to 100")
    names: list[str] = given.names
    numbers: list[int] = []
    while names and len(numbers) < 2 and re.fullmatch(r"[0-9]{1,18}", names[0]):
        numbers.append(int(names.pop(0)))
    runs = numbers[1] if len(numbers) == 2 else None
    if runs == 0:
        parser.error("RUNS is at least 1")
    seed_of_today = int(time.time()) // 86_400 * (runs or RUNS)
    seed = given.seed if given.seed is not None else numbers[0] if numbers else seed_of_today
    # A link keeps its name, because the program prints it in the commands that it suggests.
    sim = Path(os.environ["SIM"]).absolute() if os.environ.get("SIM") else None
    if sim and not (sim.is_file() and os.access(sim, os.X_OK)):
        parser.error(f"SIM is not a program: {sim}")
    if given.share or given.release:
        if given.plant or given.size or given.seed is not None or numbers or (given.share and given.release):
            parser.error("a share and the release check each have their own seeds and sizes, and no planted fault")
        seed = shares.SEED
    settings = Settings(100, seed, RUNS, given.out.absolute(), sim, given.share, is_release=given.release)
    return Call(names, settings, given.size, runs, given.plant)


def places(part: Part) -> str:
    in_release = "in the release check; " if any(job.part == part for job in release.JOBS) else ""
    return f"{in_release}daily at size {part.daily_size} %; {shares.place(part.name)}"


def listing() -> str:
    lines = []
    for section in SECTIONS:
        lines.append(section.name)
        lines += [f"  {part.name:18} {part.claim}\n{'':23}{places(part)}" for part in section.parts]
        lines.append(f"  {'--plant':18} {section.fault.text}")
    return "\n".join(lines) + "\n"


def run_sections(chosen: list[Choice], call: Call) -> int:
    call.settings.out.mkdir(parents=True, exist_ok=True)
    # A run that is interrupted must not leave the verdict of an earlier one.
    summary_file = call.settings.out / "summary.txt"
    summary_file.unlink(missing_ok=True)
    sections = {choice.section.name: run_section(choice, call) for choice in chosen}
    text = "\n".join(summary(sections, call)) + "\n"
    summary_file.write_text(text)
    print(f"\n== summary\n{text}", end="")
    return exit_code([Outcome(name, result_of(outcomes)) for name, outcomes in sections.items()])


def main() -> int:
    parser = new_parser()
    call = read_call(parser)
    if call.settings.is_release:
        check_release_names(parser, call)
        return release.check(call.names, call.settings)
    share = call.settings.share
    return run_sections(choices_of_share(parser, call.names, share) if share else choices(parser, call.names), call)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
