"""Sets up three brokers with either control plane on 127.0.0.1, and removes them again."""

import shutil
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path

from client import Client
from processes import LONGEST_WAIT, SERVER_OPTIONS, Server, Watch, java_command, wait_for


class Plane(StrEnum):
    ZOOKEEPER = "zookeeper"
    KRAFT = "kraft"


RELEASES = {Plane.ZOOKEEPER: "3.9.1", Plane.KRAFT: "4.4.0"}
HOST = "127.0.0.1"
BROKERS = (1, 2, 3)
ZOOKEEPER = 100
CONTROLLERS = (101, 102, 103)
CLUSTER_ID = "Y29zdHMtb2Yta2Fma2EtMQ"
# The default is 18 seconds. This is the only timeout that differs from its default.
ZOOKEEPER_SESSION_MS = 6000

type Settings = dict[str, object]


def free_ports() -> Iterator[int]:
    """Yields ports below the ephemeral range, so that no outgoing connection takes the port of a stopped server."""
    for port in range(23000, 32000):
        with socket.socket() as probe:
            try:
                probe.bind((HOST, port))
            except OSError:
                continue
        yield port


def node_settings(plane: Plane, node: int, ports: dict[int, int], data: Path) -> Settings:
    if node == ZOOKEEPER:
        return {"dataDir": data, "clientPort": ports[node], "clientPortAddress": HOST, "admin.enableServer": "false"}

    # The script moves the leaders back itself, so that no rebalance falls into a measurement.
    common: Settings = {"log.dirs": data, "auto.leader.rebalance.enable": "false", "listeners": f"PLAINTEXT://{HOST}:{ports[node]}"}
    if plane is Plane.ZOOKEEPER:
        return common | {
            "broker.id": node,
            "zookeeper.connect": f"{HOST}:{ports[ZOOKEEPER]}",
            "zookeeper.session.timeout.ms": ZOOKEEPER_SESSION_MS,
            "zookeeper.connection.timeout.ms": 18000,
        }

    common |= {
        "node.id": node,
        "controller.listener.names": "CONTROLLER",
        "controller.quorum.voters": ",".join(f"{voter}@{HOST}:{ports[voter]}" for voter in CONTROLLERS),
    }
    if node in CONTROLLERS:
        return common | {"process.roles": "controller", "listeners": f"CONTROLLER://{HOST}:{ports[node]}"}
    return common | {"process.roles": "broker"}


@dataclass
class Cluster:
    plane: Plane
    size: int
    folder: Path
    java: list[str]
    ports: dict[int, int]
    servers: dict[int, Server]
    client: Client

    def watch(self, nodes: Iterable[int], pattern: str, since: float) -> Watch:
        return Watch([self.servers[node] for node in nodes], pattern, since)

    def run_tool(self, *arguments: str) -> None:
        subprocess.run([*self.java, "-XX:TieredStopAtLevel=1", *arguments], capture_output=True, check=True, timeout=LONGEST_WAIT)

    def format_storage(self, node: int) -> None:
        self.run_tool("kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", f"{self.folder}/{node}.properties")

    def start(self) -> None:
        if self.plane is Plane.KRAFT:
            with ThreadPoolExecutor() as pool:
                list(pool.map(self.format_storage, self.servers))

        for server in self.servers.values():
            server.launch()
        self.watch(BROKERS, r"Kafka Server started|KafkaServer id=\d+\] started", 0).times(len(BROKERS))

        self.client.run(f"create {self.size}")
        self.watch(BROKERS, "Created log for partition t", 0).times(len(BROKERS) * self.size)
        self.client.run("write")

    def active_controller(self) -> int:
        pattern = "successfully elected as the controller|Becoming the active controller"
        return max((line.time, node) for node in self.servers for line in self.watch([node], pattern, 0).lines())[1]

    def balance(self) -> None:
        """Returns when all replicas are in sync, each broker leads a third of the partitions, and each log has an unflushed record."""
        wait_for("all replicas to be in sync", self.is_in_sync, interval=0.5)
        wait_for("the preferred leaders", self.elect_preferred_leaders, interval=0.5)
        self.client.run("write")
        self.wait_until_quiet()

    def is_in_sync(self) -> bool:
        return all(state.isr_size == len(BROKERS) for state in self.client.describe())

    def elect_preferred_leaders(self) -> bool:
        self.client.run("elect")
        return all(state.leader == state.preferred_leader for state in self.client.describe())

    def wait_until_quiet(self, seconds: float = 1.0) -> None:
        def is_quiet() -> bool:
            return all(server.log_lines()[-1].time < time.time() - seconds for server in self.servers.values())

        wait_for("the servers to stop logging", is_quiet)


def keep_logs(folder: Path, destination: Path) -> None:
    destination.mkdir(parents=True, exist_ok=True)
    for log in folder.glob("*.log"):
        shutil.copy(log, destination)


@contextmanager
def running_cluster(plane: Plane, size: int, libs: Path, logs: Path | None) -> Iterator[Cluster]:
    with ExitStack() as cleanup:
        folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="kafka-costs-")))
        if logs:
            cleanup.callback(keep_logs, folder, logs / f"{plane}-{size}")

        java = java_command(libs, folder)
        nodes = (*CONTROLLERS, *BROKERS) if plane is Plane.KRAFT else (ZOOKEEPER, *BROKERS)
        ports = dict(zip(nodes, free_ports(), strict=False))
        servers = {}
        for node in nodes:
            settings = node_settings(plane, node, ports, folder / f"data-{node}")
            file = folder / f"{node}.properties"
            file.write_text("".join(f"{name}={value}\n" for name, value in settings.items()))
            main = "org.apache.zookeeper.server.ZooKeeperServerMain" if node == ZOOKEEPER else "kafka.Kafka"
            servers[node] = Server([*java, *SERVER_OPTIONS, main, str(file)], folder / f"{node}.log")
            cleanup.callback(servers[node].kill)

        client = Client(java, ",".join(f"{HOST}:{ports[broker]}" for broker in BROKERS), folder / "client.log")
        cleanup.callback(client.kill)

        cluster = Cluster(plane, size, folder, java, ports, servers, client)
        cluster.start()
        yield cluster
