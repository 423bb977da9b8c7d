"""The faults. Each case verifies that its fault took effect, and undoes it before it returns."""
import contextlib
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from .cluster_deployment import ClusterDeployment
from .deployment import HAZELCAST_PORTS, Deployment, Kind
from .hosts import Link
from .sentinel_deployment import MASTER_NAME, SENTINEL_LINKS, SENTINEL_PORT, SENTINELS, SentinelDeployment
from .waiting import LIMIT_S, eventually, require
from .workload import IdleConnections, Workload

FAILOVER_EVENTS = ["+odown", "+try-failover", "+selected-slave", "+failover-state-send-slaveof-noone", "+promoted-slave"]


class Round:
    """One run of a case against one shard. `number` starts at 1 and selects the variant of the fault."""

    def __init__(self, deployment: Deployment, workload: Workload, number: int, pause_s: float) -> None:
        self.deployment = deployment
        self.hosts = deployment.hosts
        self.workload = workload
        self.number = number
        self.pause_s = pause_s
        self.tag = deployment.tags[number % len(deployment.tags)]
        self.master = deployment.master(self.tag)
        self.replicas = [host for host in deployment.members(self.tag) if host != self.master]

    @property
    def sentinels(self) -> SentinelDeployment:
        assert isinstance(self.deployment, SentinelDeployment)
        return self.deployment

    def await_failover(self) -> None:
        """Waits until another node acknowledges writes, and makes it this round's master."""
        self.master = self.workload.await_writes(self.tag, self.workload.now(), not_on=self.master).node

    @contextlib.contextmanager
    def idle_connections(self) -> Iterator[IdleConnections]:
        with eventually("connections to the master", lambda: IdleConnections(self.workload, self.tag, self.master)) as idle:
            yield idle

    def fail_over_by_partition(self, links: list[Link], meanwhile: Callable[[], None] = lambda: None) -> None:
        with self.idle_connections() as idle:
            self.hosts.drop("partition", links)
            meanwhile()
            self.await_failover()
            idle.send()
            self.workload.await_writes(self.tag, self.workload.now(), count=5)
            self.hosts.heal("partition")

    def isolate_master(self, meanwhile: Callable[[], None] = lambda: None) -> None:
        self.fail_over_by_partition(self.hosts.links_around([self.master]), meanwhile)


def partition(this: Round) -> None:
    this.fail_over_by_partition(this.hosts.links_around(this.deployment.minority_with(this.master, this.number)))


def one_way(this: Round) -> None:
    """Drops the packets from the master in odd rounds, and those to it in even rounds."""
    end = 0 if this.number % 2 else 1
    this.fail_over_by_partition([link for link in this.hosts.links_around([this.master]) if link[end] == this.master])


def two_partitions(this: Round) -> None:
    """Isolates the new master at the moment when the old one becomes reachable again."""
    with this.idle_connections() as idle:
        this.hosts.drop("partition", this.hosts.links_around([this.master]))
        this.await_failover()
        idle.send()
        this.isolate_master()


def kill_master(this: Round) -> None:
    old = this.master
    this.hosts.kill(old)
    this.await_failover()
    this.hosts.start(old)


def pause(this: Round) -> None:
    with this.idle_connections() as idle, this.hosts.paused(this.master):
        resume_at = time.monotonic() + this.pause_s
        this.await_failover()
        time.sleep(max(0.0, resume_at - time.monotonic()))
        idle.send()


def planned_failover(this: Round) -> None:
    with this.idle_connections() as idle:
        eventually("the failover to be accepted", lambda: this.deployment.request_failover(this.tag))
        this.await_failover()
        this.deployment.await_healthy()
        idle.send()


def empty_disk(this: Round) -> None:
    """Restarts the master empty in odd rounds. In even rounds, a replica restarts empty just as the master is isolated."""
    victim = this.master if this.number % 2 else this.replicas[0]
    run_id = this.deployment.run_id(victim)

    def restart_empty() -> None:
        this.hosts.kill(victim)
        this.hosts.erase_disk(victim)
        this.sentinels.start_empty(victim, this.master)

    if victim == this.master:
        restart_empty()
    else:
        this.isolate_master(meanwhile=restart_empty)
    eventually(f"{victim} to restart", lambda: require(this.deployment.run_id(victim) != run_id, "it has the same run_id"))


def empty_voter(this: Round) -> None:
    """Restarts a sentinel without its files, then isolates the master and another sentinel, so that the new voter is needed."""
    victim = this.deployment.minority_with(this.master, this.number)[1]
    this.hosts.kill(victim)
    this.hosts.erase_disk(victim)
    this.sentinels.start_sentinel(victim, this.master)
    this.deployment.await_healthy()
    this.master = this.deployment.master(this.tag)
    this.fail_over_by_partition(this.hosts.links_around([this.master, SENTINELS[SENTINELS.index(victim) - 1]]))


def replace_replica(this: Round) -> None:
    """Replaces a replica, then isolates the master, so that the new replica is needed for the quorum."""
    this.sentinels.replace_replica(this.replicas[this.number % 2], this.master)
    this.workload.await_writes(this.tag, this.workload.now())
    this.deployment.await_healthy()
    this.master = this.deployment.master(this.tag)
    this.isolate_master()


def kill_raft_leader(this: Round) -> None:
    """Isolates the master, and kills the Raft leader when it publishes an event of the failover: a later one in each round."""
    leader = eventually("a Raft leader", this.sentinels.raft_leader)
    triggers = FAILOVER_EVENTS[(this.number - 1) % len(FAILOVER_EVENTS):]
    with this.deployment.connect(leader, leader, LIMIT_S) as events:
        events.call("PSUBSCRIBE", "*")

        def kill_on_event() -> None:
            while (event := events.read()[2]) not in triggers:
                require(event != "+switch-master", f"{leader} did not run the failover")
            this.hosts.kill(leader)

        this.isolate_master(meanwhile=kill_on_event)
    this.hosts.start(leader)


def hazelcast_split(this: Round) -> None:
    """Separates all Hazelcast members. In odd rounds, the failover starts only after they have noticed."""
    def warnings() -> list[int]:
        return [this.hosts.log(host).count("Unreachable cluster hosts") for host in SENTINELS]

    before = warnings()
    this.hosts.drop("hazelcast", SENTINEL_LINKS, HAZELCAST_PORTS)
    if this.number % 2:
        eventually("the Hazelcast split", lambda: require(warnings() != before, "no member has logged it"))
    this.isolate_master()
    this.hosts.heal("hazelcast")


def direct_links_cut(this: Round) -> None:
    """Cuts the sentinels' direct links. Without Hazelcast, the failover has to wait until they return."""
    def require_all_see(probe: Callable[[str], bool]) -> None:
        require(all(map(probe, SENTINELS)), "not all sentinels have noticed")

    def is_alone(sentinel: str) -> bool:
        return all("s_down" in str(peer) for peer in this.deployment.call(sentinel, "SENTINEL", "SENTINELS", MASTER_NAME))

    def heal_when_master_is_down() -> None:
        eventually("SDOWN", lambda: require_all_see(lambda host: "s_down" in this.sentinels.master_as_seen_by(host)["flags"]))
        this.hosts.heal("direct")

    this.hosts.drop("direct", SENTINEL_LINKS, str(SENTINEL_PORT))
    eventually("the direct links to fail", lambda: require_all_see(is_alone))
    this.workload.await_writes(this.tag, this.workload.now())
    if this.deployment.kind.hazelcast:
        this.isolate_master()
        this.hosts.heal("direct")
    else:
        this.isolate_master(meanwhile=heal_when_master_is_down)


def migration(this: Round) -> None:
    """Moves the slot in use to another shard and back. Just after the first request, isolates the target or the source."""
    cluster = this.deployment
    assert isinstance(cluster, ClusterDeployment)
    other = cluster.tags[cluster.tags.index(this.tag) - 1]
    tag, victim = (other, cluster.master(other)) if this.number % 2 else (this.tag, this.master)
    with this.idle_connections() as idle:
        require(cluster.request_migration(this.tag, other), "the slot is not in its own shard")
        this.hosts.drop("partition", this.hosts.links_around([victim]))
        this.workload.await_writes(tag, this.workload.now(), not_on=victim)
        this.hosts.heal("partition")
        cluster.migrate(this.tag, other)
        this.workload.await_writes(this.tag, this.workload.now())
        idle.send()
    cluster.migrate(this.tag, this.tag)


@dataclass(frozen=True)
class Case:
    inject: Callable[[Round], None]
    applies: Callable[[Kind], bool] = lambda kind: True
    local_writes: bool = True  # Uncommitted writes on the old master hold back its reads, which could hide a stale one.


CASES = {
    "partition": Case(partition),
    "partition-readers": Case(partition, local_writes=False),
    "one-way": Case(one_way),
    "two-partitions": Case(two_partitions),
    "kill-master": Case(kill_master),
    "planned-failover": Case(planned_failover),
    "empty-disk": Case(empty_disk, lambda kind: not kind.shards),
    "empty-voter": Case(empty_voter, lambda kind: not kind.redis and not kind.shards),
    "replace-replica": Case(replace_replica, lambda kind: not kind.shards),
    "kill-raft-leader": Case(kill_raft_leader, lambda kind: not kind.redis and not kind.shards),
    "hazelcast-split": Case(hazelcast_split, lambda kind: kind.hazelcast and not kind.shards),
    "direct-links-cut": Case(direct_links_cut, lambda kind: not kind.shards),
    "migration": Case(migration, lambda kind: kind.shards > 0),
    "pause": Case(pause),
}
