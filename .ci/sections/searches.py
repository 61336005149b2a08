"""Parts of .ci/nightly that search scenarios for violations. They need only the program."""

import re
import runpy
import sys
from collections.abc import Sequence
from pathlib import Path

from run import ROOT, Answer, Json, Run, Word

# A safeguard that is off: followers truncate to their high watermark, as before KIP-101, which loses committed records.
NO_EPOCHS = ("--set", "truncation=high-watermark")
MECHANISMS = ROOT / "scenarios" / "mechanisms"
# In a share, so many seeds of the explorer stand for one second of a search.
SEEDS_PER_SECOND = 2
# The proposed fixes that only a scenario of scenarios/mechanisms exercises.
FIXES_OF_MECHANISMS = [
    ("elr-level.ron", "elr_adopts_offline=on,elr_dissolved=on"),
    ("tiered-bootstrap.ron", "remote_bootstrap_at_start=on"),
]


def search(run: Run, *arguments: Word) -> Answer:
    return run.ask(*arguments, "--seed", run.settings.seed, "--out", run.settings.out)


def describe(violation: Json) -> str:
    return f"{violation['property']} ({violation['reason']}) in {violation['trace']}"


# ---- Random runs


def sample(run: Run, scenario: Path, runs: int, *flags: Word, may_miss: bool = False) -> None:
    """The runs must end as the scenario expects. Without a violation, all of them must have run."""
    sampler = [] if "--sampler" in flags else ["--sampler", "swarm"]
    answer = search(run, "explore", scenario, *sampler, "--runs", runs, *flags)
    # These runs test the model, so it is no failure that the answer also names something that the model lacks.
    has_gap = bool(answer.json.get("not_modelled"))
    exits = [0, 3] if may_miss or has_gap else [0]
    if may_miss and has_only_allowed_damage(answer):
        exits.append(1)
    if not answer.has_exit(exits):
        return
    [result] = answer.json["results"]
    run.say(f"  {result['answer']} in {answer.json['runs']:,} runs with {answer.json['events']:,} events")
    if result["property"] is None:
        answer.expect("hollow" not in result or has_gap, f"the verdict is {result['answer']}")
        answer.expect(answer.json["runs"] == runs and answer.json["events"] >= runs, f"fewer than {runs} runs have done something")


def has_only_allowed_damage(answer: Answer) -> bool:
    outcomes = [outcome for result in answer.json.get("results", []) for outcome in result.get("outcomes", [])]
    return bool(outcomes) and all(outcome["cause"] == "allowed" for outcome in outcomes)


def scenario_files(*, with_script: bool) -> list[Path]:
    files = sorted((ROOT / "scenarios").rglob("scenario.ron"))
    return [file for file in files if bool(re.search(r"^ *script:", file.read_text(), re.MULTILINE)) == with_script]


def explore(run: Run) -> None:
    # The tour must show its losses, and 1,000 runs can miss one.
    search(run, "explore", "--release", "hw-truncation", "--sampler", "swarm", "--runs", max(run.settings.runs, 20_000)).has_exit((1,))
    for file in run.portion(scenario_files(with_script=False), "scenarios without a script"):
        # Some bugs need another sampler or millions of events, as their bug.ron says. The part `mutants` fails if a bug is not found.
        sample(run, file, run.settings.runs, may_miss=file.is_relative_to(ROOT / "scenarios" / "bugs"))


def explore_without_epochs(run: Run) -> None:
    sample(run, ROOT / "scenarios" / "tour" / "scenario.ron", 20_000, *NO_EPOCHS)


def every_fault(run: Run) -> None:
    for world in sorted((ROOT / "scenarios" / "worlds").glob("every-fault-*.ron")):
        # Kafka allows a loss after so many unclean shutdowns.
        sample(run, world, run.scaled(1_600_000), "--sampler", "pct", "--fail-on", "bug")


def every_fault_without_epochs(run: Run) -> None:
    sample(run, ROOT / "scenarios" / "worlds" / "every-fault-kraft.ron", 1_600_000, "--sampler", "pct", "--fail-on", "bug", *NO_EPOCHS)


def long_runs(run: Run) -> None:
    for release in ("4.4", "zk-3.9"):
        limit: list[Word] = ["--for", "1h", "--runs", run.scaled(100)]
        answer = search(run, "explore", *limit, "--release", release, "--fail-on", "new")
        if answer.has_exit():
            kinds = "; ".join(finding["kind"] for finding in answer.json["findings"])
            run.say(f"  {answer.json['acknowledged']:,} records in {answer.json['seconds'] // 3600} hours; known: {kinds or '-'}")


# ---- Scripts


def scripts(run: Run) -> None:
    seeds = range(run.settings.seed, run.settings.seed + run.settings.runs // 500 + 1)
    for file in scenario_files(with_script=True):
        run.say(f"$ sim run {file.relative_to(ROOT)} --seed {seeds[0]}..{seeds[-1]}")
        usual = run.ask("run", file, is_quiet=True)
        # The exit code is 0, or 1 or 3 if the script is made to fail.
        if not usual.has_exit((0, 1, 3)):
            continue
        for seed in seeds:
            answer = run.ask("run", file, "--seed", seed, is_quiet=True)
            if answer.exit == usual.exit or not answer.json:
                continue
            if has_spared_records(file, usual, answer):
                run.say(f"  seed {seed}: the power loss has spared the records")
            elif has_taken_an_epoch(run, file, answer):
                run.say(f"  seed {seed}: the power loss has emptied a log, which Kafka 0.11 does not repair")
            else:
                answer.has_exit((usual.exit,))


def has_power_loss(file: Path) -> bool:
    return "how: PowerLoss" in file.read_text()


def has_spared_records(file: Path, usual: Answer, answer: Answer) -> bool:
    """The seed decides how much unflushed data survives a power loss. If all of it does, a script that expects a loss shows none."""
    expects_loss = usual.exit == 0 and usual.json["answer"] == "LOST"
    shows_none = answer.exit == 3 and answer.json["property"] is None and "stopped" not in answer.json
    return has_power_loss(file) and expects_loss and shows_none


def has_taken_an_epoch(run: Run, file: Path, answer: Answer) -> bool:
    """If nothing survives a power loss, a leader of Kafka 0.11 cannot say where the epoch of its follower ended.

    The follower then diverges or halts (KAFKA-3410). The same seed must pass with a release that has the answer.
    """
    if not (has_power_loss(file) and answer.exit == 1 and answer.json["preset"] == "zk-0.11"):
        return False
    play: list[Word] = ["run", file, "--seed", answer.json["seed"]]
    trace = run.work / f"{file.parent.name}-{answer.json['seed']}.trace.ron"
    run.ask(*play, "--save", trace, is_quiet=True)
    steps = run.ask("replay", trace, is_quiet=True).json["stream"]["steps"]
    removals = [fact for step in steps for fact in step["facts"] if fact["fact"] == "removed"]
    is_emptied = any(fact["cause"] == "power" and fact["record"]["offset"] == 0 for fact in removals)
    return is_emptied and run.ask(*play, "--release", "zk-2.5", is_quiet=True).json["property"] is None


# ---- Exhaustive searches


def check_holds(run: Run, *arguments: Word) -> None:
    answer = run.ask("check", *arguments, "--out", run.settings.out)
    if answer.has_exit():
        run.say(f"  {answer.json['answer']} in {answer.json['distinct_states']:,} states")
        answer.expect(answer.json["answer"] == "HOLDS", f"the verdict is {answer.json['answer']}")


def survives(run: Run) -> None:
    # The rows of the minimums 2 and 1, of acks=1, and in 4.4 those of the races, of the pairs of faults, and of two reassignments.
    quick = [0, 1, 3, 12, 16, 17, 22, 24]
    script = ROOT / "benches" / "survives.py"
    count = sum(len(table) for table in runpy.run_path(str(script))["TABLES"].values())
    if run.settings.share:
        run.left_out.append("the other rows of docs/survives.md")
    rows = quick if run.settings.share else run.portion(range(count), "rows of docs/survives.md")
    run.check(sys.executable, script, run.sim(), *(rows if len(rows) < count else []))


def presets(run: Run) -> None:
    names = [item["name"] for item in run.ask("list", "releases").json["items"]]
    run.require(bool(names), "`sim list releases` has no items")
    for name in names:
        # The scenario `smallest` has a KRaft controller.
        world: Word = Path(__file__).with_name("smallest-zookeeper.ron") if name.startswith("zk-") else "smallest"
        answer = run.ask("check", world, "--release", name, "--faults", "crash=1,timeout=0", "--out", run.settings.out)
        if answer.has_exit():
            run.say(f"  {answer.json['answer']} in {answer.json['distinct_states']:,} states")


# ---- Sweeps


def sweep(run: Run, *arguments: Word, events: int | None = None) -> None:
    answer = search(run, "sweep", *arguments, "--events", events or run.scaled(10_000))
    if not answer.json:
        return
    cells, searched, violations = answer.json["cells"], answer.json["searched"], answer.json["violations"]
    known = sorted({one["known"]["name"] for one in violations if one["known"]})
    run.say(f"  {answer.json['answer']} in {searched:,} of {cells:,} cells; known: {' '.join(known) or '-'}")
    wrong = [one for one in violations if one["effect"] == "breaks" or (one["effect"] == "stays" and not one["known"])]
    for one in wrong:
        answer.expect(False, f"{'the change breaks' if one['effect'] == 'breaks' else 'an unknown violation of'} {describe(one)}")
    # A few events for each cell may never reach the rule of a fix.
    is_unread = answer.exit == 3 and answer.json["affected"] == 0
    if not is_unread or run.has_size(10, f"a run that reads {' '.join(answer.json['change'])}"):
        answer.expect(answer.exit == 0 or bool(wrong), f"exit {answer.exit}")
    answer.expect(searched == cells > 0, f"only {searched} of {cells} cells were searched")


def releases(run: Run) -> None:
    for preset in ("kraft-4.4", "zk-3.9"):
        sweep(run, "--release", preset)


def proposed_fixes() -> list[tuple[str, str]]:
    """Returns the release and the switches of each bug whose `bug.ron` has `swept_in`. The fix of `moved-isr` fails the sweep."""
    records = [file.read_text(encoding="utf-8") for file in sorted(ROOT.glob("scenarios/bugs/*/bug.ron"))]
    found = [re.search(r'^    fix: \{(?P<fix>.*)\},\n    swept_in: "(?P<release>.*)",$', record, re.MULTILINE) for record in records]
    return [(one["release"], one["fix"].replace('": "', "=").replace('"', "").replace(" ", "")) for one in found if one]


def fixes(run: Run) -> None:
    for preset, fix in run.portion(proposed_fixes(), "proposed fixes"):
        sweep(run, "--release", preset, "--change", fix)


def half_a_fix(run: Run) -> None:
    sweep(run, Path(__file__).with_name("kept-elr.ron"), "--change", "elr_leaderless=on", events=200_000)


# ---- Tiered storage, upgrades and the migration


def search_past_known(run: Run, file: Path, seconds: int, *flags: Word) -> Answer | None:
    """Searches past known defects. Only the JSON says if a violation is unknown. Returns `None` after a failure.

    A share must make the same runs on each machine, so it has a number of seeds in place of the time.
    """
    if run.settings.share:
        # Without a time limit, `--expect any` would stop at the first known defect.
        limit: list[Word] = ["--sampler", "explorer", "--runs", seconds * SEEDS_PER_SECOND, "--expect", "holds"]
    else:
        limit = ["--budget", f"{seconds}s", "--expect", "any"]
    answer = search(run, "explore", file, *limit, "--timing", *flags)
    if answer.exit == 3 and not run.settings.share:
        # In a large world, a second or two can end before each stage has had a turn.
        answer = search(run, "explore", file, "--budget", f"{seconds + 20}s", "--expect", "any", "--timing", *flags)
    return answer if answer.has_exit((0, 1) if run.settings.share else (0,)) else None


def hunt_in(run: Run, file: Path, seconds: int, flags: Sequence[Word] = ()) -> None:
    answer = search_past_known(run, file, seconds, *flags)
    if not answer:
        return
    [result] = answer.json["results"]
    violations, spent = result.get("violations", []), answer.json["timing"]["milliseconds"] / 1000
    known = [one["known"]["name"] for one in violations if one["known"]]
    run.say(f"  {answer.json['events']:,} events in {spent:.1f} s; known: {' '.join(known) or '-'}")
    unknown = [one for one in violations if not one["known"]]
    for one in unknown:
        answer.expect(False, f"an unknown violation of {describe(one)}")
    if not unknown:
        if run.settings.share:
            answer.expect(answer.json["runs"] == seconds * SEEDS_PER_SECOND, f"the search has ended after {answer.json['runs']} seeds")
        else:
            answer.expect(spent >= seconds or "all_states" in result, f"the search has ended after {spent:.1f} of {seconds} s")
        answer.expect(bool(violations) or result["property"] is None, "a violation that is not listed as known")
        answer.expect("hollow" not in result, f"the verdict is {result['answer']}")


def hunt(run: Run) -> None:
    for file in sorted(MECHANISMS.glob("*.ron")):
        hunt_in(run, file, run.scaled(300, minimum=5))


def hunt_without_epochs(run: Run) -> None:
    # The hunt ends at the first unknown violation, so a slow machine needs no other limit.
    hunt_in(run, MECHANISMS / "elr-level.ron", 300, NO_EPOCHS)


def mechanism_sweeps(run: Run) -> None:
    for file in sorted(MECHANISMS.glob("*.ron")):
        sweep(run, file)
    if run.has_size(10, "the sweeps of the proposed fixes"):
        for name, fix in FIXES_OF_MECHANISMS:
            sweep(run, MECHANISMS / name, "--change", fix)
