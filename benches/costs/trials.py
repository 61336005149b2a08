"""Stops, kills and starts servers, and derives intervals in seconds from their logs. benches/README.md defines the intervals."""

import time
from collections.abc import Iterator
from dataclasses import dataclass

from cluster import BROKERS, HOST, ZOOKEEPER, Cluster, Plane
from processes import wait_for

type Sample = dict[str, float]

COPIED_MEGABYTES = 400
# A KRaft leader logs "Skipped the become-leader state change" when it applies a new ISR in the same leader epoch.
NEW_LEADER = r"\] Leader t\S+ .*starts at leader epoch"
APPLIED_ISR = r"\] (Leader|Skipped the become-leader state change for) t.*(ISR |isr=)"
SHRUNK_ISR = APPLIED_ISR + r"\[\d, ?\d\]"
FULL_ISR = APPLIED_ISR + r"\[\d, ?\d, ?\d\]|ISR updated to \d,\d,\d"


@dataclass(frozen=True)
class Messages:
    """The log messages that differ between the control planes."""

    registered: str
    ready: str
    broker_is_dead: str
    broker_applies_change: str
    controller_elected: str
    controller_can_act: str


MESSAGES = {
    Plane.ZOOKEEPER: Messages(
        registered=r"Registered broker \d at path",
        ready="Finished LeaderAndIsr request",
        broker_is_dead="deleted brokers: {broker},",
        broker_applies_change="Handling LeaderAndIsr request",
        controller_elected="successfully elected as the controller",
        controller_can_act="Ready to serve as the new controller",
    ),
    Plane.KRAFT: Messages(
        registered="Successfully registered broker",
        ready="Finished waiting for the initial broker metadata update",
        broker_is_dead="Fencing broker {broker} .*session has timed out",
        broker_applies_change=r"Transitioning \d+ partition\(s\) to local leaders",
        controller_elected="Completed transition to Leader",
        controller_can_act="Performing controller activation",
    ),
}


@dataclass(frozen=True)
class Victim:
    """A broker that is about to stop, and the partitions that this will affect."""

    broker: int
    survivors: list[int]
    led: set[str]
    hosted: set[str]


def choose_victim(cluster: Cluster, broker: int) -> Victim:
    cluster.balance()
    states = cluster.client.describe()
    survivors = [other for other in BROKERS if other != broker]
    return Victim(broker, survivors, {state.name for state in states if state.leader == broker}, {state.name for state in states})


def ordinary_broker(cluster: Cluster) -> int:
    controller = cluster.active_controller()
    return max(broker for broker in BROKERS if broker != controller)


def wait_for_session_expiry(cluster: Cluster, broker: int, since: float) -> float:
    pattern = MESSAGES[cluster.plane].broker_is_dead.format(broker=broker)
    return cluster.watch(cluster.servers, pattern, since).first()


def time_of_write(cluster: Cluster) -> float:
    """Writes one record to each partition with acks=all, and returns the time of the last acknowledgement."""
    cluster.client.run("write")
    return time.time()


def shut_down(cluster: Cluster, victim: Victim) -> Sample:
    signalled = time.time()
    ended = cluster.servers[victim.broker].stop()
    moved = cluster.watch(victim.survivors, NEW_LEADER, signalled).first_for_each(victim.led)[-1]
    closing = cluster.watch([victim.broker], "Stopping socket server request processors", signalled).first()

    # A KRaft broker may only close once the other brokers' heartbeats show that they have seen the change.
    heartbeat_wait = max(0.0, closing - moved) if cluster.plane is Plane.KRAFT else 0.0

    # The next start must not wait for the old session, which a KRaft controller keeps after a clean shutdown.
    wait_for_session_expiry(cluster, victim.broker, signalled)
    return {
        "shutdown.leaders_moved": moved - signalled,
        "shutdown.heartbeat_wait": heartbeat_wait,
        "shutdown.closing": ended - closing,
        "shutdown.ended": ended - signalled - heartbeat_wait,
    }


def start(cluster: Cluster, victim: Victim, prefix: str) -> Sample:
    messages = MESSAGES[cluster.plane]
    cluster.wait_until_quiet()
    launched = cluster.servers[victim.broker].launch()

    def elapsed_until(pattern: str) -> float:
        return cluster.watch([victim.broker], pattern, launched).first() - launched

    return {
        f"{prefix}.registered": elapsed_until(messages.registered),
        f"{prefix}.loading_logs": elapsed_until(r"Loaded \d+ logs in") - elapsed_until("Loading logs from log dirs"),
        f"{prefix}.ready": elapsed_until(messages.ready),
        f"{prefix}.in_sync": cluster.watch(victim.survivors, FULL_ISR, launched).first_for_each(victim.hosted)[-1] - launched,
    }


def crash(cluster: Cluster, victim: Victim) -> Sample:
    killed = time.time()
    cluster.servers[victim.broker].kill()

    noticed = wait_for_session_expiry(cluster, victim.broker, killed)
    received = cluster.watch(victim.survivors, MESSAGES[cluster.plane].broker_applies_change, noticed).first()
    leaders = cluster.watch(victim.survivors, NEW_LEADER, noticed).first_for_each(victim.led)
    shrunk = cluster.watch(victim.survivors, SHRUNK_ISR, noticed).first_for_each(victim.hosted)
    written = time_of_write(cluster)
    return {
        "election.controller": received - noticed,
        "election.first_leader": leaders[0] - noticed,
        "election.last_leader": leaders[-1] - noticed,
        "election.last_isr": shrunk[-1] - noticed,
        "election.written": written - noticed,
    }


def fail_over(cluster: Cluster) -> Sample:
    """Kills the active controller, with KRaft together with a broker, and starts the killed servers again."""
    messages = MESSAGES[cluster.plane]
    controller = cluster.active_controller()
    victim = choose_victim(cluster, controller if cluster.plane is Plane.ZOOKEEPER else ordinary_broker(cluster))
    dead = [cluster.servers[node] for node in {controller, victim.broker}]
    killed = time.time()
    for server in dead:
        server.kill()

    elected = cluster.watch(cluster.servers, messages.controller_elected, killed).first()
    can_act = cluster.watch(cluster.servers, messages.controller_can_act, killed).first()
    leaders = cluster.watch(victim.survivors, NEW_LEADER, killed).first_for_each(victim.led)
    shrunk = cluster.watch(victim.survivors, SHRUNK_ISR, killed).first_for_each(victim.hosted)
    working = max(leaders[-1], shrunk[-1])
    written = time_of_write(cluster)

    if cluster.plane is Plane.ZOOKEEPER:
        timeouts = cluster.watch([ZOOKEEPER], "Expiring session", killed).first() - killed
        sample = {"failover.controller": can_act - elected}
    else:
        # The quorum waits for its fetch timeout, and the new controller then gives the dead broker a whole session.
        timeouts = (elected - killed) + (wait_for_session_expiry(cluster, victim.broker, killed) - can_act)
        sample = {"load.can_act": can_act - elected}

    launched = min(server.launch() for server in dead)
    cluster.watch(victim.survivors, FULL_ISR, launched).first_for_each(victim.hosted)
    return sample | {
        "failover.timeouts": timeouts,
        "failover.work": working - killed - timeouts,
        "failover.total": working - killed,
        "failover.written": written - killed - timeouts,
    }


def move_zookeeper_controller(cluster: Cluster) -> Sample:
    """Deletes /controller while all brokers are alive. After a crash, the controller elects leaders as a part of loading."""
    messages = MESSAGES[cluster.plane]
    cluster.wait_until_quiet()
    deleted = time.time()
    cluster.run_tool("org.apache.zookeeper.ZooKeeperMain", "-server", f"{HOST}:{cluster.ports[ZOOKEEPER]}", "delete", "/controller")

    elected = cluster.watch(BROKERS, messages.controller_elected, deleted).first()
    return {
        "load.state_read": cluster.watch(BROKERS, "Sending update metadata request", elected).first() - elected,
        "load.can_act": cluster.watch(BROKERS, messages.controller_can_act, elected).first() - elected,
    }


def run_round(cluster: Cluster) -> Iterator[Sample]:
    """Measures each interval once."""
    victim = choose_victim(cluster, ordinary_broker(cluster))
    began = time.time()
    yield {"healthy.written": time_of_write(cluster) - began}

    yield shut_down(cluster, victim)
    clean = start(cluster, victim, "start")
    yield clean

    victim = choose_victim(cluster, victim.broker)
    yield crash(cluster, victim)
    unclean = start(cluster, victim, "unclean_start")
    yield unclean | {"recovery.extra": unclean["unclean_start.ready"] - clean["start.ready"]}

    yield fail_over(cluster)
    if cluster.plane is Plane.ZOOKEEPER:
        yield move_zookeeper_controller(cluster)


def copy_rates(cluster: Cluster, repeats: int) -> Iterator[float]:
    """Adds an empty replica to a large partition, and yields the bytes a second at which the replica's segment grows."""
    cluster.client.run(f"fill-large {COPIED_MEGABYTES}")
    source, copy = (cluster.folder / f"data-{broker}/large-0/{0:020}.log" for broker in (1, 2))
    total = source.stat().st_size

    def copied() -> int:
        return copy.stat().st_size if copy.exists() else 0

    for _ in range(repeats):
        cluster.wait_until_quiet()
        cluster.client.run("assign-large 1 2")
        at_first = wait_for("the first fetch of the new replica", copied, interval=0.005)
        began = time.monotonic()
        wait_for("the new replica to catch up", lambda: copied() == total, interval=0.005)
        yield (total - at_first) / (time.monotonic() - began)

        cluster.wait_until_quiet()
        cluster.client.run("assign-large 1")
        wait_for("the removal of the replica", lambda: not copy.exists())
