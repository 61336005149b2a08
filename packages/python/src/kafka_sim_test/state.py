"""The types of the JSON that the server returns for `GET /status` and `GET /lost`."""

from typing import TypedDict


class Broker(TypedDict):
    id: int
    # `up`, `down`, `starting`, `stopping` or `paused`.
    state: str
    addresses: list[str]


class Partition(TypedDict):
    name: str
    leader: int | None
    replicas: list[int]
    isr: list[int]
    # The log start offset and the high watermark of the leader.
    start: int | None
    end: int | None


class Group(TypedDict):
    name: str
    coordinator: int
    state: str
    members: int


class Status(TypedDict):
    time_ms: int
    connections: int
    memory: int
    brokers: list[Broker]
    partitions: list[Partition]
    groups: list[Group]
    violations: list[str]
    log: list[str]


class LostRecord(TypedDict):
    partition: str
    offset: int
    value: str


class Loss(TypedDict):
    """Acknowledged records that consumers cannot read for the same reason."""

    state: str
    # Whether Kafka guarantees to keep such records.
    promised: bool
    reason: str
    records: list[LostRecord]
    copies: list[str]
