"""Parts of .ci/nightly that run the slow tests of `cargo test`, and others at a larger size."""

import io
import json
import re
import tarfile
from collections.abc import Sequence
from pathlib import Path

from run import ROOT, Run, Word, shown

# The command of the README, so that its build is used again.
CARGO_TEST = ("cargo", "test", "--locked", "--release", "--workspace")
# This slow test is a part of its own, so that each share can have it.
MANUAL_TEST = "documented_commands::every_console_block_prints_what_it_says"

# With the whole catalogue, this one takes about half an hour on one core, so it is a part of its own, too.
SAFEGUARDS_TEST = "steps::catalogue::with_the_safeguard_the_steps_of_a_bug_do_not_violate_it"
# With this, each test prints its time.
TIMED = ("--config", f"target.'cfg(all())'.runner={json.dumps([str(ROOT / '.ci' / 'tools' / 'timed-tests')], ensure_ascii=False)}")


def build(run: Run) -> None:
    """One call of Cargo builds the program and its tests, so that no core waits for the end of the first build."""
    run.need("need_toolchain")
    run.check(*CARGO_TEST, "--tests", "--no-run")


def listed_tests(run: Run, *command: Word) -> list[str]:
    run.need("need_toolchain")
    lines = run.output(*command, "--list", "--format", "terse").splitlines()
    return sorted({line.removesuffix(": test") for line in lines if line.endswith(": test")})


def need_tests(run: Run, program: str, name: str, flags: Sequence[str] = ("--include-ignored",)) -> list[Word]:
    """Returns the command for the tests whose names contain `name`. Cargo alone also succeeds if there is none, such as after a rename."""
    command: list[Word] = [*CARGO_TEST, "--test", program, name, "--", *flags]
    run.require(bool(listed_tests(run, *command)), f"the program {program} has no test `{name}`")
    return command


def manual(run: Run) -> None:
    run.check(*need_tests(run, "cli", MANUAL_TEST))


def fixed_steps(run: Run) -> None:
    run.check(*need_tests(run, "scenarios", SAFEGUARDS_TEST), variables={"FULL_TESTS": 1})


def slow_tests(run: Run) -> None:
    for function in ("need_browser", "need_axe"):
        run.need(function)
    command = [*CARGO_TEST, *TIMED, "--no-fail-fast", "--tests", "--", "--ignored"]
    elsewhere = [MANUAL_TEST] if run.settings.share else [MANUAL_TEST, SAFEGUARDS_TEST]
    tests = run.portion([test for test in listed_tests(run, *command) if test not in elsewhere], "slow tests")
    # A share has time only for the samples that the tests take of a catalogue.
    variables = (
        {"FULL_TESTS": 1, "STEPS_SEED": run.settings.seed} if not run.settings.share and run.has_size(100, "whole catalogues") else {}
    )
    run.say(f"$ {shown([*(f'{name}={value}' for name, value in variables.items()), *CARGO_TEST])} --tests -- --ignored --exact NAME...")
    run.checks += len(tests)
    status = run.status(*command, "--exact", *tests, variables=variables)
    printed = Path(run.log.name).read_text()
    for test in re.findall(r"^---- (\S+) stdout ----$", printed, re.MULTILINE):
        run.expect(False, f"the test {test} has failed")
    passed = sum(int(count) for count in re.findall(r"^test result: \w+\. (\d+) passed", printed, re.MULTILINE))
    run.expect(status == 0 and passed >= len(tests), f"exit {status}, and {passed} of {len(tests)} slow tests have passed")


def damaged_files(run: Run) -> None:
    run.check(*need_tests(run, "autopsy", "damaged_files"), variables={"AUTOPSY_FUZZ": run.scaled(3_000)})
    run.check(*need_tests(run, "cli", "damaged_files::"), variables={"DAMAGED_COPIES": run.scaled(5_000)})


def subsets(run: Run) -> None:
    run.check(*need_tests(run, "autopsy", "no_subset"), variables={"AUTOPSY_SUBSETS": run.scaled(2_048)})
    run.check(*need_tests(run, "autopsy", "with_all_segments"), variables={"AUTOPSY_SIMULATED": run.scaled(2_000)})
    run.check(*need_tests(run, "autopsy", "simulated::partial::"), variables={"AUTOPSY_SIMULATED": run.scaled(2_000, 60)})


def whole_catalogues(run: Run) -> None:
    """The part `slow-tests` has the whole catalogues of the slow tests, except in a share, which has time for some of them here."""
    tests = [("scenarios", "causes::"), ("bugs", ""), ("pictures", ""), ("cli", "the_printed_commands_of_a_lab")]
    flags = []
    if run.settings.share:
        tests = [("scenarios", "the_cause_of_every"), ("scenarios", "bugs_of_releases::"), ("bugs", ""), ("pictures", "")]
        flags = ["--include-ignored"]
    for program, name in tests:
        run.check(*need_tests(run, program, name, flags), variables={"FULL_TESTS": 1})


def overflow_checks(run: Run) -> None:
    for function in ("need_toolchain", "need_browser", "need_axe"):
        run.need(function)
    # Unlike the release build, this one has overflow checks and debug assertions.
    run.check("cargo", "test", "--locked", "--workspace", "--no-fail-fast")


def hidden_loss(run: Run) -> None:
    """Gives an incident that has lost records the files of a rolling restart, so that the autopsy sees no harm."""
    harmless, lossy = "15-rolling-restart/", "17-unclean-by-setting/"
    changed = run.work / "incidents.tar.gz"
    with tarfile.open(ROOT / "ops" / "autopsy" / "tests" / "incidents.tar.gz") as source, tarfile.open(changed, "w:gz") as target:
        for member in source:
            content = source.extractfile(member)
            if content and member.name.startswith(lossy if Path(member.name).name == "what.json" else harmless):
                member.name = member.name.replace(harmless, lossy)
                target.addfile(member, io.BytesIO(content.read()))
    run.check(*need_tests(run, "autopsy", "no_subset"), variables={"AUTOPSY_INCIDENTS": changed})
