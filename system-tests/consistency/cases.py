"""The faults. Each case verifies that its fault took effect, and undoes it before it returns."""
import contextlib
import functools
import itertools
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from fixture.cluster import Cluster
from fixture.deployment import HAZELCAST_PORT, HAZELCAST_PORT_COUNT, SENTINEL_PORT
from fixture.group import MASTER_NAME, Group, master_as_seen_by
from fixture.network import Link, Namespaces
from fixture.node import Node
from fixture.node_group import NodeGroup
from fixture.replicated import Layout, Replicated
from fixture.waiting import LIMIT_S, eventually, require, until

from .workload import IdleConnections, Workload

HAZELCAST_PORTS = f"{HAZELCAST_PORT}-{HAZELCAST_PORT + HAZELCAST_PORT_COUNT - 1}"
BRIEF_PARTITION_S = 3.5  # Longer than Hazelcast's connect timeout, and shorter than its heartbeat timeout.
BUS_RECOVERY_S = 75  # By default, Hazelcast waits 120 s for a lost operation.
FAILOVER_EVENTS = ["+odown", "+try-failover", "+selected-slave", "+failover-state-send-slaveof-noone", "+promoted-slave"]


class Round:
    """One run of a case against one shard. `number` starts at 1 and selects the variant of the fault."""

    def __init__(self, deployment: Replicated, workload: Workload, number: int, pause_s: float) -> None:
        assert isinstance(deployment.network, Namespaces)
        self.deployment = deployment
        self.network = deployment.network
        self.workload = workload
        self.number = number
        self.pause_s = pause_s
        self.tag = deployment.tags[number % len(deployment.tags)]
        self.master = deployment.master(self.tag)
        self.replicas = deployment.replicas(self.tag)

    @property
    def group(self) -> Group:
        assert isinstance(self.deployment, Group)
        return self.deployment

    def links_around(self, *side: Node) -> list[Link]:
        return self.network.links_around([node.host for node in side])

    def sentinel_links(self) -> list[Link]:
        return [(a.host, b.host) for a, b in itertools.permutations(self.group.sentinels, 2)]

    def other_sentinel(self, sentinel: Node) -> Node:
        return self.group.sentinels[self.group.sentinels.index(sentinel) - 1]

    def chosen_sentinel(self) -> Node:
        """Returns the Raft leader in odd rounds, and another sentinel in even ones."""
        leader = eventually("a Raft leader", self.group.raft_leader) if self.group.layout.quorum else self.group.sentinels[0]
        return leader if self.number % 2 else self.other_sentinel(leader)

    def await_failover(self) -> None:
        """Waits until another node acknowledges writes, and makes it this round's master."""
        write = self.workload.await_writes(self.tag, self.workload.now(), not_on=self.master.host)
        self.master = self.deployment.nodes[write.node]

    @contextlib.contextmanager
    def idle_connections(self) -> Iterator[IdleConnections]:
        with eventually("connections to the master", lambda: IdleConnections(self.workload, self.tag, self.master.host)) as idle:
            yield idle

    def fail_over_by_partition(self, links: list[Link], meanwhile: Callable[[], None] = lambda: None) -> None:
        with self.idle_connections() as idle:
            with contextlib.nullcontext() if self.workload.local_writes else self.workload.without_roaming_writes():
                self.network.drop("partition", links)
            meanwhile()
            self.await_failover()
            idle.send()
            self.workload.await_writes(self.tag, self.workload.now(), count=5)
            self.network.heal("partition")

    def isolate_master(self, meanwhile: Callable[[], None] = lambda: None) -> None:
        self.fail_over_by_partition(self.links_around(self.master), meanwhile)


def has_sentinel_hosts(layout: Layout) -> bool:
    return not layout.shards and not layout.nodes


def is_single_group(layout: Layout) -> bool:
    return layout.nodes and not layout.shards


def is_sharded_group(layout: Layout) -> bool:
    return layout.nodes and layout.shards > 0


def partition(this: Round) -> None:
    sentinels = [this.chosen_sentinel()] if has_sentinel_hosts(this.deployment.layout) else []
    this.fail_over_by_partition(this.links_around(this.master, *sentinels))


def one_way(this: Round) -> None:
    """Drops the packets from the master in odd rounds, and those to it in even rounds."""
    end = 0 if this.number % 2 else 1
    this.fail_over_by_partition([link for link in this.links_around(this.master) if link[end] == this.master.host])


def two_partitions(this: Round) -> None:
    """Isolates the new master at the moment when the old one becomes reachable again."""
    with this.idle_connections() as idle:
        this.network.drop("partition", this.links_around(this.master))
        this.await_failover()
        idle.send()
        this.isolate_master()


def kill_master(this: Round) -> None:
    with this.master.killed():
        this.await_failover()


def pause(this: Round) -> None:
    with this.idle_connections() as idle, this.master.paused():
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
    run_id = victim.info("server")["run_id"]

    def restart_empty() -> None:
        victim.kill()
        victim.erase_disk()
        this.group.start_member(victim.host, this.master)

    if victim == this.master:
        restart_empty()
    else:
        this.isolate_master(meanwhile=restart_empty)
    eventually(f"{victim} to restart", lambda: require(victim.info("server")["run_id"] != run_id, "it has the same run_id"))


def empty_voter(this: Round) -> None:
    """Restarts a sentinel without its files, then isolates the master and another sentinel, so that the new voter is needed."""
    victim = this.chosen_sentinel()
    victim.kill()
    victim.erase_disk()
    this.group.start_sentinel(victim.host, this.master)
    this.deployment.await_healthy()
    this.master = this.deployment.master(this.tag)
    this.fail_over_by_partition(this.links_around(this.master, this.other_sentinel(victim)))


def replace_replica(this: Round) -> None:
    """Replaces a replica, then isolates the master, so that the new replica is needed for the quorum."""
    this.group.replace_replica(this.replicas[this.number % 2], this.master)
    this.workload.await_writes(this.tag, this.workload.now())
    this.deployment.await_healthy()
    this.master = this.deployment.master(this.tag)
    this.isolate_master()


def kill_raft_leader(this: Round) -> None:
    """Isolates the master, and kills the Raft leader when it publishes an event of the failover: a later one in each round."""
    leader = eventually("a Raft leader", this.group.raft_leader)
    triggers = FAILOVER_EVENTS[(this.number - 1) % len(FAILOVER_EVENTS):]
    with leader.connect(LIMIT_S) as events:
        events.call("PSUBSCRIBE", "*")

        def kill_on_event() -> None:
            while (event := events.read()[2]) not in triggers:
                require(event != "+switch-master", f"{leader} did not run the failover")
            leader.kill()

        this.isolate_master(meanwhile=kill_on_event)
    leader.start()


def hazelcast_split(this: Round) -> None:
    """Separates all Hazelcast members. In odd rounds, the failover starts only after they have noticed."""
    def warnings() -> list[int]:
        return [node.log().count("Unreachable cluster hosts") for node in this.group.sentinels]

    before = warnings()
    this.network.drop("hazelcast", this.sentinel_links(), HAZELCAST_PORTS)
    if this.number % 2:
        eventually("the Hazelcast split", lambda: require(warnings() != before, "no member has logged it"))
    this.isolate_master()
    this.network.heal("hazelcast")


def interrupted_merge(this: Round) -> None:
    """Isolates a node while another merges back into Hazelcast, and then the merging node. That often loses an operation."""
    merging, other = this.master, this.replicas[this.number % 2]

    def await_log(text: str) -> None:
        until(f"{merging} to log '{text}'", lambda: text in merging.log()[start:], poll_s=0.02)

    start = len(merging.log())
    this.isolate_master(meanwhile=lambda: await_log("Unreachable cluster hosts"))
    await_log("is merging")
    for node in other, merging:
        this.network.drop("partition", this.links_around(node))
        time.sleep(BRIEF_PARTITION_S)
    this.network.heal("partition")
    eventually("the event bus to recover", lambda: this.deployment.require_healthy(this.tag), BUS_RECOVERY_S)


def direct_links_cut(this: Round) -> None:
    """Cuts the sentinels' direct links. Without Hazelcast, the failover has to wait until they return."""
    def require_all_see(probe: Callable[[Node], bool]) -> None:
        require(all(map(probe, this.group.sentinels)), "not all sentinels have noticed")

    def is_alone(sentinel: Node) -> bool:
        return all("s_down" in str(peer) for peer in sentinel.call("SENTINEL", "SENTINELS", MASTER_NAME))

    def heal_when_master_is_down() -> None:
        eventually("SDOWN", lambda: require_all_see(lambda node: "s_down" in master_as_seen_by(node)["flags"]))
        this.network.heal("direct")

    this.network.drop("direct", this.sentinel_links(), str(SENTINEL_PORT))
    eventually("the direct links to fail", lambda: require_all_see(is_alone))
    this.workload.await_writes(this.tag, this.workload.now())
    if this.deployment.layout.hazelcast:
        this.isolate_master()
        this.network.heal("direct")
    else:
        this.isolate_master(meanwhile=heal_when_master_is_down)


def migration(this: Round) -> None:
    """Moves the slot in use to another shard and back. Just after the first request, isolates the target or the source."""
    cluster = this.deployment
    assert isinstance(cluster, Cluster)
    other = cluster.tags[cluster.tags.index(this.tag) - 1]
    tag, victim = (other, cluster.master(other)) if this.number % 2 else (this.tag, this.master)
    with this.idle_connections() as idle:
        require(cluster.request_migration(this.tag, other), "the slot is not in its own shard")
        this.network.drop("partition", this.links_around(victim))
        this.workload.await_writes(tag, this.workload.now(), not_on=victim.host)
        this.network.heal("partition")
        cluster.migrate(this.tag, other)
        this.workload.await_writes(this.tag, this.workload.now())
        idle.send()
    cluster.migrate(this.tag, this.tag)


def unplugged_host(this: Round) -> None:
    with this.idle_connections() as idle, this.network.unplugged(this.master.host):
        this.await_failover()
        idle.send()
        this.workload.await_writes(this.tag, this.workload.now(), count=5)


def wiped_host(this: Round) -> None:
    """Restarts a node without its data and its votes: the master in odd rounds, and a replica in even ones."""
    victim = this.master if this.number % 2 else this.replicas[0]
    sentinel = this.group.sentinels[this.group.servers.index(victim)]
    former_id = sentinel.call("SENTINEL", "MYID")
    with victim.killed():
        victim.erase_disk()
    require(eventually(f"{victim} to restart", lambda: sentinel.call("SENTINEL", "MYID")) != former_id, f"{victim} has kept its ID")
    if victim is this.master:
        this.await_failover()


def replace_host(this: Round) -> None:
    """Replaces a dead host: the master's in odd rounds, and a replica's in even ones. Then needs the new node for a failover."""
    group = this.deployment
    assert isinstance(group, NodeGroup)
    victim = this.master if this.number % 2 else this.replicas[0]
    victim.kill()
    if victim is this.master:
        this.await_failover()
    new = group.start_replacement(victim)
    eventually(f"the removal of {victim}", functools.partial(group.remove_host, victim))
    group.await_healthy()
    this.master = group.master(this.tag)
    with next(node for node in (this.master, *group.servers) if node is not new).killed():
        this.workload.await_writes(this.tag, this.workload.now(), count=5)


def rolling_restart(this: Round) -> None:
    """Restarts the master first in odd rounds, and last in even ones. The other nodes must accept writes while one is down."""
    for node in [this.master, *this.replicas] if this.number % 2 else [*this.replicas, this.master]:
        node.require_running()
        node.stop()
        require(node.process.returncode == 0, f"{node} exited with status {node.process.returncode}")
        this.workload.await_writes(this.tag, this.workload.now())
        node.start()
        this.deployment.await_healthy()


def crash_all(this: Round) -> None:
    """Kills all nodes at once. In even rounds, the master returns only after the others have accepted writes."""
    for node in this.group.servers:
        node.process.kill()
    with this.master.killed():
        for node in this.replicas:
            node.kill()
            node.start()
        if this.number % 2 == 0:
            this.await_failover()


@dataclass(frozen=True)
class Case:
    inject: Callable[[Round], None]
    applies: Callable[[Layout], bool] = lambda layout: True
    # An uncommitted write on the old master holds back its reads, which hides stale ones. Without local writes, it has none.
    local_writes: bool = True


CASES = {
    "partition": Case(partition),
    "partition-readers": Case(partition, local_writes=False),
    "one-way": Case(one_way),
    "two-partitions": Case(two_partitions),
    "kill-master": Case(kill_master),
    "planned-failover": Case(planned_failover),
    "empty-disk": Case(empty_disk, has_sentinel_hosts),
    "empty-voter": Case(empty_voter, lambda layout: layout.quorum and has_sentinel_hosts(layout)),
    "replace-replica": Case(replace_replica, has_sentinel_hosts),
    "kill-raft-leader": Case(kill_raft_leader, lambda layout: layout.quorum and has_sentinel_hosts(layout)),
    "hazelcast-split": Case(hazelcast_split, lambda layout: layout.hazelcast and not layout.shards),
    "interrupted-merge": Case(interrupted_merge, is_single_group),
    "direct-links-cut": Case(direct_links_cut, lambda layout: not layout.shards),
    "migration": Case(migration, lambda layout: layout.shards > 0 and not layout.nodes),
    "unplugged-host": Case(unplugged_host, lambda layout: layout.nodes),
    "wiped-host": Case(wiped_host, is_single_group),
    "rolling-restart": Case(rolling_restart, is_single_group),
    "crash-all": Case(crash_all, is_single_group),
    "replace-host": Case(replace_host, is_single_group),
    "pause": Case(pause),
}
