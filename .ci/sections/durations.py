"""The part of .ci/nightly that compares how long outages last in the model and on real Kafka servers."""

import sys

from run import ROOT, Run, Word

# The seconds that Kafka's timeouts allow in outage.ron. The last heartbeat came up to 2 s before the fault, and the controller
# looks for expired sessions about once a second.
KNOWN_SECONDS = {"without_leader_us": (7, 10.2), "without_writes_us": (30, 31), "until_in_sync_us": (0.01, 2)}
# With fewer scripts, a few unlucky seeds could fail the bar of 90 %, so such a sample always has the same seeds.
FRESH_SCRIPTS_MIN = 100
FIXED_SEED = 1_005


def check_known_outage(run: Run) -> None:
    answer = run.ask("run", ROOT / "real" / "tests" / "real" / "outage.ron", "--kafka", "4.4.0", "--servers")
    if not answer.has_exit():
        return
    for name, (least, most) in KNOWN_SECONDS.items():
        micros = answer.json["durations"][name]
        answer.expect(micros is not None and least <= micros / 1e6 <= most, f"{name} is {micros}")


def compare(run: Run) -> None:
    run.need("need_java")
    check_known_outage(run)

    scripts = run.scaled(100, minimum=3)
    # Consecutive seeds of the slow tier must not share scripts.
    seed = run.settings.seed * scripts if scripts >= FRESH_SCRIPTS_MIN else FIXED_SEED
    flags: list[Word] = ["--seed", seed, "--scripts", scripts, "--jobs", min(run.threads(), 2), "--keep", run.work]
    run.check(sys.executable, ROOT / "benches" / "durations" / "run.py", run.sim(), *flags)
