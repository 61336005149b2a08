"""Divides the slow tier into the shares of which each .ci/run takes one. Each part stands here with its size, in percent."""

from run import SHARES, SHARES_WITH_LISTS
from table import PARTS

SEED = 20_816_000

# Many changes outdate an output that the manual shows.
IN_EACH = {"manual": 100}

# These parts walk through a list, whose items go to the `SHARES_WITH_LISTS` in turn.
DIVIDED = {
    "slow-tests": 100,
    "explore": 1,
    "mutants": 1,
    "discovery": 1,
    "shortest-traces": 1,
    "fixes": 1,
}

IN_ONE = {
    1: {"page": 1},
    2: {"packages": 1},
    3: {"damaged-files": 1, "subsets": 1, "scripts": 1, "whole-catalogues": 100, "whole-graphs": 1, "random-worlds": 1},
    4: {"hunt": 1, "mechanism-sweeps": 1, "generated-worlds": 1},
    5: {"every-fault": 1, "presets": 1, "survives": 1, "determinism": 1, "specs": 1, "plain-search": 1},
    6: {"releases": 1, "quorum-rules": 1, "durations": 1},
    7: {"control-plane": 1, "classes": 1, "stored-steps": 1, "installed": 1, "rustdoc": 1},
    # The slowest bugs of the catalogue fall to this share.
    8: {},
}

REAL_TIME = "real processes with timeouts decide its result, so a slow machine can fail it"
# The scheduled workflow runs these parts, and the release check runs some of them.
IN_NONE = {
    "overflow-checks": "it compiles the workspace once more, and takes longer than a whole .ci/run may",
    "fixed-steps": "in a share, `slow-tests` runs its test with a sample of the bugs",
    "library-page": "it compiles the model once more",
    "long-runs": "it is there for the new seeds of each day, and the ordinary tests have fixed ones",
    "ask-wasm": "it compiles the model once more",
    "page-times": "it has limits of wall time",
    "client-suites": REAL_TIME,
    "client-programs": REAL_TIME,
    "services": REAL_TIME,
    "client-bug": REAL_TIME,
    "soak": REAL_TIME,
    "hours": REAL_TIME,
    "gate": "it needs five minutes, which no share has left",
    "findings": "the step `servers` uses the time that .ci/run has for whole servers",
    "java-mistakes": "it fetches Spring Boot, and its passing programs take minutes",
    "java-program": "the step `servers` runs it at size 1",
    "junit-on-kafka": "it starts whole servers three times and builds a Java program, for which no share has time left",
    "stored-scripts": "it fetches and prepares a second release of Kafka as whole servers",
    "stored-faults": "it starts whole servers once for each file, for which no share has time left",
    "fixed-bugs": "it fetches and prepares five releases of Kafka",
    "fixed-stories": "it fetches and prepares 15 releases of Kafka",
    "effective-settings": "it fetches three releases of Kafka, and starts their servers in real time",
    "supervisor": REAL_TIME,
    "responses": REAL_TIME,
    "real-kafka": REAL_TIME,
}

assert list(IN_ONE) == list(range(1, SHARES + 1))
PLACED = [*IN_EACH, *DIVIDED, *(name for parts in IN_ONE.values() for name in parts), *IN_NONE]
assert sorted(PLACED) == sorted(PARTS), "each part needs one place in shares.py"


def sizes(share: int) -> dict[str, int]:
    """Returns the parts of a share with their sizes."""
    return IN_EACH | (DIVIDED if share in SHARES_WITH_LISTS else {}) | IN_ONE[share]


def place(part: str) -> str:
    """Says which share has a part."""
    if part in IN_NONE:
        return f"in no share: {IN_NONE[part]}"
    if part in IN_EACH:
        return f"in each share, at size {IN_EACH[part]} %"
    if part in DIVIDED:
        return f"divided among shares {SHARES_WITH_LISTS[0]} to {SHARES_WITH_LISTS[-1]}, at size {DIVIDED[part]} %"
    return next(f"in share {share}, at size {parts[part]} %" for share, parts in IN_ONE.items() if part in parts)
