"""The sections of .ci/nightly, their parts, and their planted faults."""

from collections.abc import Callable
from dataclasses import dataclass

import builds
import catalogue
import committer
import durations
import effective_settings
import engines
import findings
import java_program
import larger_tests
import real
import searches
import stored
import worlds
from run import Run


@dataclass(frozen=True)
class Part:
    name: str
    # What it checks at the full size.
    claim: str
    function: Callable[[Run], None]
    # A smaller size leaves the part out, because its work cannot be divided.
    size_min: int = 1
    # The size of the scheduled workflow, and of a call without `--size`. It keeps the part within `LIMIT_MINUTES`.
    daily_size: int = 100


@dataclass(frozen=True)
class Fault:
    """A real fault that a section must catch."""

    text: str
    # Gives the fault to the same code that judges one of the parts.
    plant: Callable[[Run], None]
    # The log has these words if the section has failed because of the fault, and not because a tool is missing or broken.
    evidence: str


@dataclass(frozen=True)
class Section:
    name: str
    parts: list[Part]
    fault: Fault


SECTIONS = [
    Section(
        "stored",
        [
            Part("stored-steps", "the stored steps for Kafka's classes run on them", stored.steps),
            Part("stored-scripts", "the stored scripts of whole servers show their loss on them", stored.scripts),
            Part("stored-faults", "the stored random faults of whole servers show their findings on them", stored.random_faults),
        ],
        Fault("stored steps have a sentence that the program does not know", stored.steps_with_an_unknown_sentence, "exit 4"),
    ),
    Section(
        "builds",
        [
            Part("rustdoc", "the documentation of all crates builds without a warning", builds.rustdoc),
            Part("library-page", "a crate outside the workspace follows docs/library.md, and passes its tests", builds.library_page),
            Part("ask-wasm", "the searches answer as WebAssembly, without a clock, a thread or a file", builds.ask_as_wasm),
            Part("packages", "the oldest Rust builds `sim` from the packages of its crates, and it prints the same", builds.packages),
            Part("installed", "the wheel and the JUnit extension work outside the checkout", builds.installed, size_min=10),
        ],
        Fault("the package of `sim-core` lacks a file", builds.package_without_a_file, "E0583"),
    ),
    Section(
        "tests",
        [
            Part("manual", "each `console` block of the manual prints what it shows", larger_tests.manual),
            Part("fixed-steps", "with its safeguard on, the steps of each bug violate nothing", larger_tests.fixed_steps, size_min=100),
            Part("slow-tests", "the other tests that are marked as slow pass, with whole catalogues", larger_tests.slow_tests),
            Part(
                "damaged-files",
                "random damage causes no panic in `sim autopsy` or `sim validate`",
                larger_tests.damaged_files,
                daily_size=25,
            ),
            Part(
                "subsets",
                "no subset of the files of an incident gives a false statement or harmful advice",
                larger_tests.subsets,
                daily_size=25,
            ),
            Part("whole-catalogues", "the ordinary tests of causes, pages and labs pass for each entry", larger_tests.whole_catalogues),
            Part("overflow-checks", "the ordinary tests pass with overflow checks", larger_tests.overflow_checks, size_min=10),
        ],
        Fault("an incident that has lost records has the files of a harmless one", larger_tests.hidden_loss, "faults in"),
    ),
    Section(
        "engines",
        [
            Part("determinism", "2,000 seeds give the same run twice", engines.determinism),
            Part("specs", "the published specifications and the two quorum models have their known numbers of states", engines.specs),
            Part("plain-search", "the search without interning counts the states of two-phase commit and KIP-320", engines.plain_search),
            Part("whole-graphs", "searches that take steps at once miss no state of the whole graph", engines.whole_graphs),
            Part("random-worlds", "the symbolic search agrees with `--reduce none` in 1,000 random worlds", engines.random_worlds),
        ],
        Fault(
            "a count of raft runs with a reduction that leaves out states",
            engines.reduction_that_loses_states,
            "distinct states instead of",
        ),
    ),
    Section(
        "scenarios",
        [
            Part(
                "explore",
                "100,000 runs of each scenario without a script find no violation but the expected one",
                searches.explore,
                daily_size=25,
            ),
            Part("scripts", "each script has the same exit code with 200 other seeds", searches.scripts),
        ],
        Fault(
            "followers truncate to their high watermark in the scenario of the tour",
            searches.explore_without_epochs,
            "with a violation of no-committed-loss",
        ),
    ),
    Section(
        "controls",
        [
            Part("every-fault", "the newest rules hold for 1,600,000 runs in each world with every fault", searches.every_fault),
            Part("long-runs", "100 drawn clusters of each control plane have only known damage in an hour", searches.long_runs),
            Part("survives", "each row of docs/survives.md is computed again", searches.survives, daily_size=2),
            Part("presets", "an exhaustive search of the smallest world under each preset", searches.presets),
        ],
        Fault(
            "followers truncate to their high watermark in the world of KRaft", searches.every_fault_without_epochs, "with a violation of"
        ),
    ),
    Section(
        "catalogue",
        [
            Part("mutants", "each bug of the catalogue is found, and its control run is clean", catalogue.mutants, daily_size=25),
            Part("discovery", "the explorer finds bugs in the general scenarios, and nothing with their fixes", catalogue.discovery),
            Part(
                "shortest-traces", "each rule of coordinators and producers has the shortest trace of its table", catalogue.shortest_traces
            ),
            Part("quorum-rules", "each rule of the two quorum models is needed", catalogue.quorum_rules, size_min=5),
        ],
        Fault(
            "the card of `kip-101` names a safeguard that does not cure it",
            catalogue.safeguard_that_cures_nothing,
            "safeguard on: ['kip-101']",
        ),
    ),
    Section(
        "sweep",
        [
            Part("releases", "the newest releases have only known defects in all small cells", searches.releases),
            Part("fixes", "no proposed fix breaks a property in these cells", searches.fixes, size_min=10, daily_size=25),
        ],
        Fault("half of the fix of `min-isr` is proposed", searches.half_a_fix, "the change breaks"),
    ),
    Section(
        "mechanisms",
        [
            Part("hunt", "300 s in each scenario of tiered storage, upgrades and the migration find only known defects", searches.hunt),
            Part(
                "mechanism-sweeps", "so do the sweeps of these scenarios, and no proposed fix breaks a property", searches.mechanism_sweeps
            ),
            Part(
                "generated-worlds",
                "1,000 generated clusters have only known defects, and only losses with an excuse",
                worlds.hunt,
                daily_size=25,
            ),
        ],
        Fault(
            "followers truncate to their high watermark in a scenario that also has known defects",
            searches.hunt_without_epochs,
            "an unknown violation of",
        ),
    ),
    Section(
        "clients",
        [
            Part("client-suites", "the tests of kafka-python, franz-go and sarama pass against `sim serve`", real.client_suites),
            Part("client-programs", "Kafka's tools, Kafka Streams, MirrorMaker 2 and kafkatop work against it", real.client_programs),
            Part(
                "services",
                "`sim test` finds the mistake of each example service, and none in its correct form",
                real.services,
                size_min=10,
                daily_size=30,
            ),
            Part(
                "client-bug",
                "random faults find a known bug of sarama, and none in the release that fixes it",
                real.client_bug,
                size_min=10,
            ),
            Part("soak", "ten minutes of producers and transactions under random faults, with bounded memory", real.soak),
            Part("hours", "the memory of `sim serve` stops growing under clients and random faults", real.hours, size_min=10),
        ],
        Fault(
            "`sim serve` ignores the last stable offset, so that `read_committed` returns aborted records",
            real.soak_with_unstable_reads,
            "no other record is visible",
        ),
    ),
    Section(
        "kafka",
        [
            Part("control-plane", "the model decides as Kafka's own classes do, and its brokers have their state", real.control_plane),
            Part(
                "classes",
                "a search of Kafka's classes finds nothing unknown, and leaks no memory or files",
                real.classes,
                size_min=10,
                daily_size=50,
            ),
            Part("gate", "`--kafka` finds the jars of a checkout, and its gate fails only a broken build", committer.gate, size_min=10),
            Part("supervisor", "a JVM that prints, dies or hangs loses no finding, and leaves no file", committer.supervisor, size_min=10),
            Part("findings", "whole servers repeat the result of each finding, with its control", findings.on_servers),
            Part("fixed-bugs", "whole servers show each bug of real/fixed before Kafka's fix, and not after it", findings.fixed_bugs),
            Part("fixed-stories", "Kafka's code shows the damage of stories only before their fixes", findings.fixed_stories),
            Part("durations", "outages last as long in the model as on whole servers, in 90 of 100 scripts", durations.compare),
            Part("java-program", "`sim test --kafka` fails the example of its page, and passes the corrected one", java_program.example),
            Part("java-mistakes", "it explains common mistakes, and passes their corrected twins", java_program.mistakes, size_min=10),
            Part("junit-on-kafka", "`mvn verify` fails with the seed of a finding, and no inconclusive test passes", builds.junit_on_kafka),
            Part(
                "effective-settings",
                "`sim audit` reports the settings that real servers use, in 30 random clusters of three releases",
                effective_settings.compare,
                size_min=10,
            ),
            Part("responses", "`sim serve` and real Kafka give the same responses to the same requests", real.responses, size_min=10),
            Part(
                "real-kafka",
                "real brokers confirm the findings, and new recordings agree with the model",
                real.real_kafka,
                size_min=100,
                daily_size=2,
            ),
        ],
        Fault("the model's controller admits fenced brokers to the ISR", real.control_plane_without_a_rule, "a new difference"),
    ),
    Section(
        "page",
        [
            Part("page", "the page works as WebAssembly and in the site, and passes axe-core in each state and each look", real.page),
            Part("page-times", "the page keeps its time limits", real.page_times),
        ],
        Fault("the page has a picture without an alternative text", real.picture_without_a_text, "image-alt"),
    ),
]

PARTS = {part.name: part for section in SECTIONS for part in section.parts}
