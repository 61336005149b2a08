"""Parts of .ci/nightly that check the engines themselves: against known numbers of states, against each other, and against a second run."""

from run import Run, Word

SMALL = "--replicas 3 --log-size 1 --records 1"
LARGE = "--replicas 3 --log-size 2 --records 2 --max-leader-epoch 2"
RAFT = "raft --entries 1 --faults election=1,power=1 --off pre_vote"
RAFT_STATES = 87_635
# The size from which a count runs, the number of distinct states, and the arguments of `sim spec`.
COUNTS = [
    (1, 225_196, f"trunc-hw {SMALL} --max-leader-epoch 2"),
    (1, 192_952, f"kip-101 {SMALL} --max-leader-epoch 2"),
    (1, 192_592, f"kip-279 {SMALL} --max-leader-epoch 2"),
    (1, 1_437_076, f"kip-320-first {LARGE}"),
    (1, 737_794, f"kip-320 {LARGE}"),
    (1, 1_823, f"trunc-hw {SMALL} --max-leader-epoch 1 --symmetry on"),
    (1, RAFT_STATES, RAFT),
    (1, 185_639, "zab --entries 2 --faults election=1,power=1"),
    # Two elections in a settled quorum are two changes of the leader.
    (10, 3_654_840, "raft --entries 1 --faults election=2 --off pre_vote"),
    (10, 2_098_866, "raft --entries 1 --faults election=2,power=1 --off pre_vote --reduce coarse"),
    (10, 2_359_187, "raft --entries 2 --faults election=2,power=1 --off pre_vote --reduce coarse,flush,alike"),
    (100, 32_538_048, "zab --entries 2 --faults election=2,power=1"),
]


def determinism(run: Run) -> None:
    seeds = run.scaled(2_000)
    answer = run.ask("selfcheck", "--seeds", seeds)
    if answer.has_exit():
        rows = answer.json["rows"]
        run.say(f"  {len(rows)} scenarios, fingerprint {answer.json['fingerprint']}")
        answer.expect(bool(rows) and all(row["seeds"] == seeds for row in rows), f"not each scenario has run {seeds} seeds")


def count(run: Run, states: int, arguments: str) -> None:
    answer = run.ask("spec", *arguments.split())
    # The specifications before KIP-320 are violated.
    if answer.has_exit((0, 1)):
        answer.expect(answer.json["distinct"] == states, f"{answer.json['distinct']:,} distinct states instead of {states:,}")


def specs(run: Run) -> None:
    for size_min, states, arguments in COUNTS:
        if run.has_size(size_min, f"sim spec {arguments}"):
            count(run, states, arguments)


def reduction_that_loses_states(run: Run) -> None:
    count(run, RAFT_STATES, f"{RAFT} --reduce coarse")


def example(run: Run, name: str, *arguments: Word) -> None:
    """Runs an example of `checker` with optimisation. Its exit code is its verdict."""
    run.need("need_toolchain")
    # `cargo run` has no `--workspace`, without which the libraries have other features and are compiled again.
    run.output("cargo", "build", "--locked", "--release", "--workspace", "--example", name)
    run.check(run.target() / "release" / "examples" / name, *arguments)


def plain_search(run: Run) -> None:
    example(run, "nightly_counts")


def whole_graphs(run: Run) -> None:
    states_max = run.scaled(3_000_000)
    run.has_size(100, f"the worlds with more than {states_max:,} states")
    example(run, "whole_graphs", states_max)


def random_worlds(run: Run) -> None:
    example(run, "random_worlds", run.settings.seed, run.scaled(1_000))
