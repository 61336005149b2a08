"""The part of .ci/nightly that hunts in generated clusters, because written ones share the blind spots of their authors."""

import random
from collections import Counter
from dataclasses import dataclass

from run import Run
from searches import hunt_in, search_past_known

DISK_FAULTS = ["power", "wipe"]
OTHER_FAULTS = ["kill", "stop", "expiry", "pause", "reset", "late", "cut"]


@dataclass
class Topic:
    name: str
    # The replicas of each partition.
    assignment: list[list[int]]
    min_isr: int
    is_unclean: bool

    def text(self) -> str:
        config = f'{{"min.insync.replicas": {self.min_isr}, "unclean.leader.election.enable": {str(self.is_unclean).lower()}}}'
        return f'(name: "{self.name}", assignment: {self.assignment}, config: {config})'


def draw_topic(draw: random.Random, name: str, brokers: list[int]) -> Topic:
    factor = draw.randint(1, min(3, len(brokers)))
    assignment = [draw.sample(brokers, factor) for _ in range(draw.choice([1, 2, 2, 3]))]
    return Topic(name, assignment, draw.choice([1, 2, 2, 2, 3]), draw.random() < 0.1)


def draw_command(draw: random.Random, topic: Topic, brokers: list[int]) -> str:
    """Reassignments come most often, because they leave the partitions of a topic with different numbers of replicas."""
    name, partition = f'topic: "{topic.name}"', draw.randrange(len(topic.assignment))
    target = draw.sample(brokers, draw.randint(1, min(3, len(brokers))))
    reassign = f"Reassign({name}, to: {{{partition}: {target}}})"
    others = [
        f"CancelReassignment({name}, partition: {partition})",
        f"Elect({name}, partition: {partition}, kind: Preferred)",
        f'AlterConfig({name}, key: "min.insync.replicas", value: {draw.randint(1, 3)})',
        f"AddPartitions({name}, partitions: {len(topic.assignment) + 1})",
        f"DeleteRecords({name}, partition: {partition})",
    ]
    return reassign if draw.random() < 0.5 else draw.choice(others)


def draw_world(seed: int) -> str:
    draw = random.Random(seed)
    brokers = list(range(1, draw.choice([2, 3, 3, 4]) + 1))
    topics = [draw_topic(draw, name, brokers) for name in ["t", "u"][: draw.choice([1, 1, 2])]]
    clients = [
        f'Producer(id: "{topic.name}{partition}", topic: "{topic.name}", partition: {partition}, records: 2, retries: 0)'
        for topic in topics
        for partition in range(len(topic.assignment))
    ]
    if draw.random() < 0.3:
        clients.append('Consumer(id: "reader", topic: "t", reset: Earliest)')
    commands = dict.fromkeys(draw_command(draw, draw.choice(topics), brokers) for _ in range(draw.randint(1, 3)))
    budget = Counter(["kill", "expiry", *draw.choices(DISK_FAULTS, k=draw.randint(1, 2)), *draw.sample(OTHER_FAULTS, 2)])
    has_zookeeper = draw.random() < 0.2
    control = 'preset: "zk-3.9", control: ZooKeeper(ensemble: 1)' if has_zookeeper else "control: Kraft(controllers: [101])"
    return f"""(
    name: "world-{seed}", {control}, brokers: {brokers},
    topics: [{", ".join(topic.text() for topic in topics)}],
    clients: [{", ".join(clients)}],
    faults: ({"".join(f"{fault}: {count}, " for fault, count in budget.items())}admin: [{", ".join(commands)}]),
)
"""


def hunt(run: Run) -> None:
    """Searches each world for violations, and then for the losses that have an excuse. Prints the shortest trace of each excuse."""
    shortest: dict[str, tuple[int, str]] = {}
    for seed in range(run.settings.seed, run.settings.seed + run.scaled(1000, minimum=10)):
        file = run.settings.out / f"world-{seed}.ron"
        file.write_text(draw_world(seed))
        hunt_in(run, file, 2)
        answer = search_past_known(run, file, 1, "--property", "no-acked-loss")
        if not answer:
            continue
        for one in answer.json["results"][0].get("violations", []):
            answer.expect(bool(one["known"]), f"a loss without an excuse: {one['trace']}")
            if one["known"] and one["known"]["kind"] == "accepted":
                found = (one["steps"], one["trace"])
                shortest[one["known"]["name"]] = min(found, shortest.get(one["known"]["name"], found))
    for name, (steps, trace) in sorted(shortest.items()):
        run.say(f"  excused as {name}, in {steps} steps: {trace}")
