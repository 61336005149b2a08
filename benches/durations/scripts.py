"""Draws a cluster under a steady load, with a script of one to three faults and their repairs."""

import random
from dataclasses import dataclass, field
from enum import Enum

# The Kafka version and the model's release of each seed, in turn.
RELEASES = [("3.9.1", "zk-3.9"), ("3.9.1", "kraft-3.9"), ("4.4.0", "kraft-4.4")]
RECORDS_PER_SECOND = 10
# The ranges of a fault's length in seconds: below all session timeouts, around them, and beyond `replica.lag.time.max.ms`.
LENGTHS = [(1.0, 7.0), (7.0, 25.0), (25.0, 50.0)]
# A request that was sent just before a repair times out after 30 s, and the client may then need a new connection.
RECOVERY_SECONDS = 45
# Killed and stopped servers close their connections, so nobody waits for a request timeout.
QUICK_RECOVERY_SECONDS = 25
# ZooKeeper ends a session after 18 s, at its next tick of 2 s.
ZOOKEEPER_SESSION_SECONDS = 21


class Kind(Enum):
    KILL = "kill"
    POWER_LOSS = "power loss"
    CLEAN_STOP = "clean stop"
    PAUSE = "pause"
    CUT = "cut"
    ISOLATION = "isolation"


STOPS = {Kind.KILL: "Kill", Kind.POWER_LOSS: "PowerLoss", Kind.CLEAN_STOP: "Clean"}


@dataclass(frozen=True)
class Cluster:
    brokers: list[int]
    # The voters of the quorum. With ZooKeeper there are none.
    controllers: list[int]
    zookeepers: int
    assignment: list[list[int]]
    acks: str

    def first_controller(self) -> int:
        return (self.controllers or self.brokers)[0]

    def nodes(self) -> list[int]:
        return sorted({*self.brokers, *self.controllers})

    def control(self) -> str:
        if not self.controllers:
            return f"ZooKeeper(ensemble: {self.zookeepers})"
        if self.controllers[0] in self.brokers:
            return f"KraftCombined(nodes: {self.controllers})"
        return f"Kraft(controllers: {self.controllers})"


@dataclass(frozen=True)
class Fault:
    kind: Kind
    # A cut has two nodes, and every other fault has one.
    nodes: list[int]
    start: float
    end: float


@dataclass(frozen=True, order=True)
class Event:
    time: float
    # The event in RON, without its time and its closing parenthesis.
    opening: str = field(compare=False)


@dataclass(frozen=True)
class Script:
    seed: int
    kafka: str
    release: str
    cluster: Cluster
    faults: list[Fault]

    def events(self) -> list[Event]:
        return sorted(event for fault in self.faults for event in events_of(fault, self.cluster))

    def summary(self) -> str:
        faults = (f"{fault.kind.value} {'-'.join(map(str, fault.nodes))} at {fault.start:g}-{fault.end:g} s" for fault in self.faults)
        return f"{self.release}, {self.cluster.control()}, acks={self.cluster.acks}: {', '.join(faults)}"

    def ron(self) -> str:
        events = self.events()
        is_quick = all(fault.kind in (Kind.KILL, Kind.CLEAN_STOP) for fault in self.faults)
        recovery = QUICK_RECOVERY_SECONDS if is_quick else RECOVERY_SECONDS
        seconds = round(events[-1].time) + recovery

        # The default partitioner would stay with one partition for minutes at this rate, so each has its own producer.
        properties = f'{{"acks": "{self.cluster.acks}"}}'
        producers = (
            f'KafkaProducer(id: "p{index}", topic: "t", partition: {index}, records: 10000, properties: {properties}),'
            for index in range(len(self.cluster.assignment))
        )
        lines = [
            f"// {self.summary()}",
            "(",
            f'    name: "durations-{self.seed}", release: "{self.release}",',
            f"    control: {self.cluster.control()}, brokers: {self.cluster.brokers},",
            f'    topics: [(name: "t", assignment: {self.cluster.assignment}, config: {{"min.insync.replicas": 2}})],',
            "    clients: [",
            *(f"        {producer}" for producer in producers),
            "    ],",
            f'    load: (rate: {RECORDS_PER_SECOND}, lasts: "{seconds}s"),',
            "    script: [",
            *(f'        {event.opening}, at: "{round(event.time * 1000)}ms"),' for event in events),
            f'        Wait("{recovery}s"),',
            "    ],",
            "    expect: Any,",
            ")",
        ]
        return "\n".join(lines) + "\n"


def events_of(fault: Fault, cluster: Cluster) -> list[Event]:
    node = fault.nodes[0]
    match fault.kind:
        case Kind.PAUSE:
            return [Event(fault.start, f"Pause(broker: {node}"), Event(fault.end, f"Resume(broker: {node}")]
        case Kind.CUT:
            link = f"between: {tuple(fault.nodes)}"
            return [Event(fault.start, f"Cut({link}"), Event(fault.end, f"Heal({link}")]
        case Kind.ISOLATION:
            return [Event(fault.start, f'Run(command: ".cut {node}"'), Event(fault.end, f'Run(command: ".heal {node}"')]
        case Kind.KILL | Kind.POWER_LOSS | Kind.CLEAN_STOP:
            starts = sorted({fault.end, repair_time(fault, cluster)})
            stop = Event(fault.start, f"Stop(broker: {node}, how: {STOPS[fault.kind]}")
            return [stop, *(Event(time, f"Start(broker: {node}") for time in starts)]


def repair_time(fault: Fault, cluster: Cluster) -> float:
    """A broker exits if it starts during its old ZooKeeper session, so a service manager starts it once more after that."""
    if cluster.controllers or fault.kind not in (Kind.KILL, Kind.POWER_LOSS) or fault.end >= fault.start + ZOOKEEPER_SESSION_SECONDS:
        return fault.end
    return round(max(fault.start + ZOOKEEPER_SESSION_SECONDS, fault.end + 3), 2)


def draw(seed: int) -> Script:
    rng = random.Random(seed)
    kafka, release = RELEASES[seed % len(RELEASES)]
    cluster = draw_cluster(rng, release)
    faults = draw_rolling_restart(rng, cluster) if rng.random() < 0.1 else draw_faults(rng, cluster)
    return Script(seed, kafka, release, cluster, faults)


def draw_cluster(rng: random.Random, release: str) -> Cluster:
    brokers = list(range(1, rng.randint(3, 5) + 1))
    assignment = [rng.sample(brokers, 3) for _ in range(rng.randint(1, 3))]
    acks = rng.choice(["all", "all", "1"])
    size = rng.choice([1, 3, 3])
    if release.startswith("zk-"):
        return Cluster(brokers, [], size, assignment, acks)
    first = rng.choice([1, 101, 101])
    return Cluster(brokers, list(range(first, first + size)), 0, assignment, acks)


def draw_time(rng: random.Random, earliest: float, latest: float) -> float:
    return round(rng.uniform(earliest, latest), 2)


def draw_rolling_restart(rng: random.Random, cluster: Cluster) -> list[Fault]:
    faults = []
    start = draw_time(rng, 3, 15)
    for broker in rng.sample(cluster.brokers, 3):
        end = draw_time(rng, start + 3, start + 10)
        faults.append(Fault(Kind.CLEAN_STOP, [broker], start, end))
        start = draw_time(rng, end + 3, end + 12)
    return faults


def draw_faults(rng: random.Random, cluster: Cluster) -> list[Fault]:
    faults: list[Fault] = []
    count = rng.choice([1, 1, 2, 2, 3])
    while len(faults) < count:
        start = draw_start(rng, faults, cluster)
        shortest, longest = rng.choice(LENGTHS)
        kind = rng.choice(list(Kind))
        fault = Fault(kind, draw_nodes(rng, kind, cluster), start, draw_time(rng, start + shortest, start + longest))
        if is_modelled(fault, cluster) and not any(conflicts(earlier, fault, cluster) for earlier in faults):
            faults.append(fault)
    return faults


def draw_start(rng: random.Random, earlier: list[Fault], cluster: Cluster) -> float:
    if not earlier:
        return draw_time(rng, 3, 18)
    if rng.random() < 0.35:
        return draw_time(rng, earlier[-1].start, earlier[-1].end)
    repaired = max(repair_time(fault, cluster) for fault in earlier)
    return draw_time(rng, repaired + 2, repaired + 20)


def draw_nodes(rng: random.Random, kind: Kind, cluster: Cluster) -> list[int]:
    """Chooses by the roles at the start, which earlier faults may have changed."""
    replicas = rng.choice(cluster.assignment)
    leader, follower = replicas[0], rng.choice(replicas[1:])
    controller = cluster.first_controller()
    node = rng.choice([leader, leader, follower, controller, rng.choice(cluster.nodes())])
    if kind != Kind.CUT:
        return [node]
    peers = [peer for peer in (leader, follower, controller, rng.choice(cluster.nodes())) if peer != node]
    return [node, rng.choice(peers)]


def is_modelled(fault: Fault, cluster: Cluster) -> bool:
    """The model can cut off a single dedicated controller, but cannot stop or pause it."""
    is_only_controller = fault.nodes == cluster.controllers and fault.nodes[0] not in cluster.brokers
    return not is_only_controller or fault.kind == Kind.ISOLATION


def conflicts(earlier: Fault, later: Fault, cluster: Cluster) -> bool:
    """Faults overlap only if each has its own repair. For example, the end of an isolation would also heal a cut of that node."""
    if later.start > repair_time(earlier, cluster) + 1:
        return False
    kinds = {earlier.kind, later.kind}
    return bool(set(earlier.nodes) & set(later.nodes)) or kinds == {Kind.ISOLATION}
