"""The clients and the changes of a sharded group of nodes. Each change overlaps with a fault, or with another change."""
import contextlib
import random
from collections.abc import Iterator

from fixture.network import CLIENT_HOST
from fixture.node import Node
from fixture.resp import Connection, ErrorReply
from fixture.sharded_group import ShardedGroup
from fixture.waiting import LIMIT_S, Unmet, eventually, require, until

from .cases import Case, Round, is_sharded_group
from .history import Outcome
from .workload import RETRY_S, ROAMING_TIMEOUT_S, Workload


class ShardedWorkload(Workload):
    """A host's local clients use any shard that its own servers believe they lead, so they stay with an old master in a partition."""

    deployment: ShardedGroup

    def start_local_clients(self) -> None:
        for node in self.deployment.servers:
            self.start_client(f"local-{node.host}", node.host, "", self.local_writes)
            self.start_client(f"reader-{node.host}", node.host, "", False)

    def run_client(self, name: str, source: str, tag: str, writes: bool) -> None:
        rng = random.Random()
        while not self.stopping.is_set():
            with contextlib.suppress(OSError, ErrorReply, Unmet):
                own = tag or rng.choice(self.deployment.tags)
                master = self.deployment.master(own) if source == CLIENT_HOST else self.local_master(source, own)
                with master.connect(ROAMING_TIMEOUT_S, source) as connection:
                    while not self.stopping.wait(rng.uniform(0, 2 * self.period_s)):
                        if self.perform(name, master.host, connection, *self.choose(rng, own, writes)) is not Outcome.OK:
                            break
            self.stopping.wait(RETRY_S if source == CLIENT_HOST else 3 * RETRY_S)

    def local_master(self, host: str, tag: str) -> Node:
        with self.deployment.seed_on(self.deployment.nodes[host]) as connection:
            master = self.deployment.copies_in(connection.call("CLUSTER", "SLOTS"), tag)[0]
        require(master.host == host, f"{host} does not lead {tag}")
        return master

    def connect_to_master(self, source: str, node: str, tag: str, timeout_s: float) -> Connection:
        return self.local_master(node, tag).connect(timeout_s, source)


def group_of(this: Round) -> ShardedGroup:
    assert isinstance(this.deployment, ShardedGroup)
    return this.deployment


def await_change(group: ShardedGroup, text: str) -> None:
    """Waits until the group reports that it is in the middle of a change."""
    until(f"the group to report '{text}'",
          lambda: text in group.sentinel_of(group.servers[0]).info("sentinel").get("node_change", ""), poll_s=0.02)


@contextlib.contextmanager
def resharding(group: ShardedGroup) -> Iterator[None]:
    """Grows from the first number of shards, or shrinks below it. The block begins once slots move."""
    def slots_left() -> str:
        return group.sentinel_of(group.servers[0]).info("sentinel")["node_change"].partition(" slots left")[0]

    wanted = group.layout.shards + (1 if group.shard_count() <= group.layout.shards else -1)
    group.begin("SET", "shards", str(wanted))
    await_change(group, "left to move")
    first = slots_left()
    until("a slot to move", lambda: slots_left() != first, poll_s=0.02)
    yield
    eventually("a host to name a master", group.master)
    eventually("the change to finish", lambda: group.run_tool("set", "shards", str(wanted)))


@contextlib.contextmanager
def draining(group: ShardedGroup, node: Node) -> Iterator[None]:
    """The host's node must have stopped on its own after the block."""
    group.begin("REMOVE", node.address)
    group.servers.remove(node)
    await_change(group, "Draining")
    yield
    group.run_tool("remove", node.address)
    node.process.wait(LIMIT_S)


def cut_power(nodes: list[Node]) -> None:
    for node in nodes:
        node.process.kill()
    for node in nodes:
        node.kill()
        node.start()


def power_cut(this: Round) -> None:
    cut_power(group_of(this).servers)


def reshard(this: Round) -> None:
    with resharding(group_of(this)):
        this.workload.await_progress()


def reshard_power_cut(this: Round) -> None:
    with resharding(group_of(this)):
        cut_power(group_of(this).servers)


def reshard_partition(this: Round) -> None:
    group = group_of(this)
    with resharding(group):
        this.master = group.master(this.tag)
        this.network.drop("partition", this.links_around(this.master))
        this.await_failover()
        this.network.heal("partition")


def join_partition(this: Round) -> None:
    """Isolates a master while a copy moves to a new host. Then removes that host again, so that the next round finds as many."""
    group = group_of(this)
    node = group.join()
    await_change(group, "Moving a copy")
    this.master = group.master(this.tag)
    this.network.drop("partition", this.links_around(this.master))
    this.await_failover()
    this.network.heal("partition")
    group.await_healthy()
    with draining(group, node), resharding(group):
        this.workload.await_progress()


def drain_kill(this: Round) -> None:
    """Replaces the master's host. Meanwhile, that host crashes in odd rounds, and another one in even rounds."""
    group = group_of(this)
    leaving = group.nodes[this.master.host]
    group.join()
    with draining(group, leaving):
        with (leaving if this.number % 2 else group.nodes[this.replicas[0].host]).killed():
            this.workload.await_progress()


def lost_host(this: Round) -> None:
    """Removes the master's host after it has crashed, and lets a new one join."""
    group = group_of(this)
    lost = group.nodes[this.master.host]
    lost.kill()
    group.servers.remove(lost)
    this.await_failover()
    group.join()
    group.begin("REMOVE", lost.address)
    group.run_tool("remove", lost.address)


def wiped_host(this: Round) -> None:
    victim = group_of(this).nodes[this.master.host]
    with victim.killed():
        victim.erase_disk()
    this.await_failover()


def rolling_restart(this: Round) -> None:
    group = group_of(this)
    for node in group.servers:
        node.stop()
        require(node.process.returncode == 0, f"{node} exited with status {node.process.returncode}")
        this.workload.await_progress()
        node.start()
        group.await_healthy()


SHARDED_CASES = {name: Case(inject, is_sharded_group) for name, inject in {
    "power-cut": power_cut,
    "reshard": reshard,
    "reshard-power-cut": reshard_power_cut,
    "reshard-partition": reshard_partition,
    "join-partition": join_partition,
    "drain-kill": drain_kill,
    "lost-host": lost_host,
    "wiped-shards": wiped_host,
    "rolling-shards": rolling_restart,
}.items()}
