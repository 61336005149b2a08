"""Parts of .ci/nightly that run the slow tests of `cargo test`, and others at a larger size."""

import io
import tarfile
from pathlib import Path

from run import ROOT, Run, Word

# The command of the README, so that its build is used again.
CARGO_TEST = ("cargo", "test", "--locked", "--release", "--workspace")
# This slow test is a part of its own, so that each share can have it.
MANUAL_TEST = "documented_commands::every_console_block_prints_what_it_says"


def listed_tests(run: Run, *command: Word) -> list[str]:
    run.need("need_toolchain")
    lines = run.output(*command, "--list", "--format", "terse").splitlines()
    return sorted({line.removesuffix(": test") for line in lines if line.endswith(": test")})


def need_tests(run: Run, program: str, name: str) -> list[Word]:
    """Returns the command for the tests whose names contain `name`. Cargo alone also succeeds if there is none, such as after a rename."""
    command: list[Word] = [*CARGO_TEST, "--test", program, name, "--", "--include-ignored"]
    run.require(bool(listed_tests(run, *command)), f"the program {program} has no test `{name}`")
    return command


def manual(run: Run) -> None:
    run.check(*need_tests(run, "cli", MANUAL_TEST))


def slow_tests(run: Run) -> None:
    for function in ("need_browser", "need_axe"):
        run.need(function)
    command = [*CARGO_TEST, "--quiet", "--no-fail-fast", "--tests", "--", "--ignored"]
    tests = [test for test in listed_tests(run, *command) if test != MANUAL_TEST]
    run.check(*command, "--exact", *run.portion(tests, "slow tests"))


def damaged_files(run: Run) -> None:
    run.check(*need_tests(run, "autopsy", "damaged_files"), variables={"AUTOPSY_FUZZ": run.scaled(3_000)})
    run.check(*need_tests(run, "cli", "damaged_files::"), variables={"DAMAGED_COPIES": run.scaled(5_000)})


def subsets(run: Run) -> None:
    run.check(*need_tests(run, "autopsy", "no_subset"), variables={"AUTOPSY_SUBSETS": run.scaled(2_048)})
    run.check(*need_tests(run, "autopsy", "with_all_segments"), variables={"AUTOPSY_SIMULATED": run.scaled(2_000)})
    run.check(*need_tests(run, "autopsy", "simulated::partial::"), variables={"AUTOPSY_SIMULATED": run.scaled(2_000, 60)})


def whole_catalogues(run: Run) -> None:
    """The tests of files of steps are too slow for this, so only `full_tests` has their whole catalogue."""
    for program, name in (("scenarios", "the_cause_of_every"), ("scenarios", "bugs_of_releases::"), ("bugs", ""), ("pictures", "")):
        run.check(*need_tests(run, program, name), variables={"FULL_TESTS": 1})


def full_tests(run: Run) -> None:
    for function in ("need_toolchain", "need_browser", "need_axe"):
        run.need(function)
    # Unlike the release build, this one has overflow checks and debug assertions.
    command = ["cargo", "test", "--locked", "--workspace", "--no-fail-fast"]
    run.check(*command, "--tests", "--", "--include-ignored", variables={"FULL_TESTS": 1, "STEPS_SEED": run.settings.seed})
    run.check(*command, "--doc")


def hidden_loss(run: Run) -> None:
    """Gives an incident that has lost records the files of a rolling restart, so that the autopsy sees no harm."""
    harmless, lossy = "15-rolling-restart/", "17-unclean-by-setting/"
    changed = run.work / "incidents.tar.gz"
    with tarfile.open(ROOT / "autopsy" / "tests" / "incidents.tar.gz") as source, tarfile.open(changed, "w:gz") as target:
        for member in source:
            content = source.extractfile(member)
            if content and member.name.startswith(lossy if Path(member.name).name == "what.json" else harmless):
                member.name = member.name.replace(harmless, lossy)
                target.addfile(member, io.BytesIO(content.read()))
    run.check(*need_tests(run, "autopsy", "no_subset"), variables={"AUTOPSY_INCIDENTS": changed})
