"""The rolling upgrade of a quorum group and of a cluster.

Under writes, it upgrades every process, goes back to the old version, upgrades again and raises the feature level.
"""
import contextlib
import itertools
import time
from abc import ABC, abstractmethod
from collections.abc import Sequence
from pathlib import Path

from fixture.deployment import Deployment
from fixture.group import MASTER_NAME, Group, voter_status
from fixture.node import Node
from fixture.program import HOME, vedette
from fixture.replicated import Layout
from fixture.resp import Command, ErrorReply
from fixture.waiting import eventually, require
from fixture.writer import Writer

from .steps import DIRECTIVES, reinstall, run, wait_until

LATEST_FEATURE_LEVEL = "3"


class Scenario(ABC):
    raise_command: Command

    def __init__(self, servers: Sequence[Node], sentinels: Sequence[Node] = ()) -> None:
        self.servers = servers
        self.sentinels = sentinels
        # Alternating between sentinels and servers mixes the versions of both.
        self.order = [node for pair in zip(sentinels, servers) for node in pair] or servers
        targets = itertools.cycle(servers)
        self.writer = Writer(lambda: next(targets), pause_s=0.01)

    @abstractmethod
    def is_settled(self) -> bool:
        """Returns whether the next process may stop."""

    @abstractmethod
    def request_failover(self, master: Node) -> None:
        """Requests a planned failover, which may fail."""

    @abstractmethod
    def exercise(self) -> None:
        """Makes the voters change the map in the ways that restarts do not."""

    @abstractmethod
    def levels(self) -> set[str]:
        """Returns the feature levels that the members report, with "" for a build that has none."""

    def raise_level(self) -> str:
        """Sends the command to the voter that is upgraded first, and returns the reply or the error."""
        with self.order[0].connect() as connection:
            return str(connection.pipeline([self.raise_command])[0])

    def masters(self) -> list[Node]:
        return [node for node in self.servers if node.process.poll() is None and node.info()["role"] == "master"]

    def demote(self, node: Node) -> bool:
        if node not in self.masters():
            return self.is_settled()
        with contextlib.suppress(ErrorReply):
            self.request_failover(node)
        time.sleep(1)
        return False

    def await_return(self, node: Node) -> None:
        count = len(self.writer.acknowledged)
        wait_until(f"{node} runs {node.command[0]}, and writes succeed",
                   lambda: len(self.writer.acknowledged) > count and self.is_settled())

    def roll(self, nodes: Sequence[Node], installation: Path) -> None:
        for node in nodes:
            if node in eventually("the servers' roles", self.masters):
                wait_until(f"a planned failover demotes {node}", lambda: self.demote(node))
            reinstall(node, installation)
            self.await_return(node)

    def has_equal_digests(self) -> bool:
        digests = {node.port: node.call("DEBUG", "DIGEST") for node in self.servers}
        return all(digests[node.port] == digests[int(node.info().get("master_port", node.port))] for node in self.servers)

    def verify(self) -> None:
        wait_until("every replica has its master's digest", lambda: self.is_settled() and self.has_equal_digests())
        keys = {write.key for write in self.writer.acknowledged}
        # Following redirections, as a client does, also detects a key that is left on the wrong shard.
        values = run("redis-cli", "-c", "-p", str(self.masters()[0].port), text="".join(f"GET {key}\n" for key in keys))
        lost = keys - set(values.splitlines())
        print(f"{len(lost)} of {len(keys)} acknowledged writes were lost")
        require(not lost, f"lost {sorted(lost)[:10]}")

    def upgrade(self, old: Path) -> None:
        wait_until("the old version runs", self.is_settled)
        with self.writer:
            levels = {level or "0" for level in self.levels()}  # a build without feature levels works at level 0
            self.roll(self.order[:3], HOME)
            if levels != {LATEST_FEATURE_LEVEL}:
                require(self.raise_level().startswith("ERR"), "the feature level was raised although a member is old")
            self.exercise()
            self.roll(self.order[3:], HOME)
            require(self.levels() == levels, f"the feature levels after the upgrade are {self.levels()}")
            self.roll(self.order, old)
            self.roll(self.order, HOME)
            wait_until("the feature level can be raised", lambda: self.raise_level() == "OK")
            wait_until("all members have the new level", lambda: self.levels() == {LATEST_FEATURE_LEVEL})
            self.exercise()
        self.verify()


class QuorumScenario(Scenario):
    raise_command = ("SENTINEL", "QUORUM", "RAISE-FEATURE-LEVEL", MASTER_NAME)

    def is_settled(self) -> bool:
        return (all(fields.get("quorum_in_sync_self") == "1"
                    and (fields["quorum_status"] == "ok" or fields.get("master_link_status") == "up")
                    for fields in map(Node.info, self.servers))
                and all(status.get("state") == "ok" and str(status.get("voters-reachable")) == "3"
                        for status in map(voter_status, self.sentinels)))

    def request_failover(self, master: Node) -> None:
        self.sentinels[0].call("SENTINEL", "FAILOVER", MASTER_NAME)

    def exercise(self) -> None:
        master, = self.masters()
        with master.killed():
            wait_until("the killed master is replaced", lambda: len(self.masters()) == 1)
        self.await_return(master)

    def levels(self) -> set[str]:
        return {str(voter_status(sentinel).get("feature-level", "")) for sentinel in self.sentinels}


class ClusterScenario(Scenario):
    raise_command = ("CLUSTER", "RAISE-FEATURE-LEVEL")

    def is_settled(self) -> bool:
        nodes = [node.info("default") for node in self.servers]
        return (all(fields.get("cluster_state") == "ok" and fields.get("master_link_status", "up") == "up" for fields in nodes)
                and len({fields["cluster_map_version"] for fields in nodes}) == 1
                and all("status:ok" in reply and "unresponsive:127" not in reply
                        for reply in (node.call("CLUSTER", "VOTERS") for node in self.servers)))

    def request_failover(self, master: Node) -> None:
        for node in self.servers:
            if node.follows(master):
                node.call("CLUSTER", "FAILOVER")

    def exercise(self) -> None:
        source, target = (node.call("CLUSTER", "MYID") for node in self.masters())
        seed = self.servers[0].endpoint
        run("redis-cli", "--cluster", "reshard", seed, "--cluster-from", source, "--cluster-to", target, "--cluster-slots", "20",
            "--cluster-yes")
        eventually("slots to move key by key",
                   lambda: require("All nodes agree" in run("redis-cli", "--cluster", "check", seed), "the nodes disagree"))
        run(HOME / "bin/vedette", "cluster", "rebalance", seed)
        wait_until("slots have moved atomically", self.is_settled)

    def levels(self) -> set[str]:
        return {node.info("default").get("cluster_feature_level", "") for node in self.servers}


def upgrade_quorum(old: Path) -> None:
    with Group(Layout(vedette(old), quorum=True, down_after_ms=3000, directives=DIRECTIVES)) as group:
        QuorumScenario(group.servers, group.sentinels).upgrade(old)


def upgrade_cluster(old: Path) -> None:
    """The old version's own tool creates the cluster."""
    with Deployment(directives=DIRECTIVES) as deployment:
        servers = [deployment.server(vedette(old), "cluster-enabled yes", "cluster-node-timeout 5000") for _ in range(4)]
        run(old / "bin/vedette", "cluster", "create", *(node.ready().endpoint for node in servers))
        ClusterScenario(servers).upgrade(old)
