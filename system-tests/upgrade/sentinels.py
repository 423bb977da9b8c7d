"""The rolling upgrade of three servers, three sentinels and a console in one Hazelcast cluster, under writes.

While the versions are mixed, it runs a planned failover and kills the master.
"""
import json
import urllib.request
from pathlib import Path

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.program import HOME, vedette
from fixture.resp import pairs
from fixture.waiting import require
from fixture.writer import Writer

from .steps import DIRECTIVES, reinstall, wait_until


def joined(node: Node) -> Node:
    """Processes start one at a time: in eb1c6ed, one may never finish joining if others join at the same moment."""
    wait_until(f"{node} has joined", lambda: "Joined the cluster" in node.log())
    return node


def replica_fields(sentinel: Node, name: str) -> list[str]:
    return [pairs(replica)[name] for replica in sentinel.call("SENTINEL", "REPLICAS", "m")]


class Scenario:
    def __init__(self, deployment: Deployment, old: Path) -> None:
        """Starts the old version. Both versions use its cluster.xml."""
        program, bus = vedette(old), ["--cluster-config", deployment.hazelcast_config(["n1"], old)]
        first = joined(deployment.server(program, arguments=bus))
        address = f"{first.address} {first.port}"
        monitor = [f"sentinel monitor m {address} 2", "sentinel down-after-milliseconds m 5000", "sentinel failover-timeout m 20000"]
        self.deployment = deployment
        self.servers = [first, *(joined(deployment.server(program, f"replicaof {address}", arguments=bus)) for _ in range(2))]
        self.sentinels = [joined(deployment.sentinel(program, *monitor, host=host, arguments=bus)) for host in ("s1", "s2", "s3")]
        self.console = console = deployment.add(program.name, "console")
        joined(console.start(old / "bin/vedette-console", f"--port={console.port}", f"--sentinel={self.sentinels[0].endpoint}", *bus))
        wait_until("the old version runs in one Hazelcast cluster", lambda: self.is_settled() and self.console_nodes("bus") == 6)

    def master(self) -> Node | None:
        """Returns the master if all sentinels agree on it."""
        named = {self.deployment.at(*sentinel.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "m")) for sentinel in self.sentinels}
        return named.pop() if len(named) == 1 else None

    def is_settled(self) -> bool:
        """Returns whether both replicas follow the master and every sentinel sees the whole group as healthy."""
        master = self.master()
        return (master is not None and master.call("INFO", "replication").count("state=online") == 2
                and all(sentinel.call("SENTINEL", "CKQUORUM", "m").startswith("OK 3")
                        and replica_fields(sentinel, "flags").count("slave") == 2 for sentinel in self.sentinels))

    def console_nodes(self, source: str) -> int:
        """Counts the nodes that the console reaches by polling ("poll") or over the event bus ("bus")."""
        with urllib.request.urlopen(f"http://{self.console.endpoint}/api/state", timeout=5) as response:
            return sum(node["via"] == source and not node["silent"] for node in json.load(response)["nodes"])

    def upgrade(self, *nodes: Node) -> None:
        for node in nodes:
            reinstall(node, HOME)
        wait_until(f"the group is healthy after upgrading {nodes}", self.is_settled)

    def roll(self, writer: Writer) -> None:
        servers, sentinels = self.servers, self.sentinels
        self.upgrade(servers[1], sentinels[0], self.console)
        wait_until("the new console shows all nodes", lambda: self.console_nodes("poll") + self.console_nodes("bus") == 6)
        writer.await_progress()

        servers[1].call("CONFIG", "SET", "replica-priority", 1)
        wait_until("an old sentinel prefers the new replica", lambda: "1" in replica_fields(sentinels[1], "slave-priority"))
        sentinels[1].call("SENTINEL", "FAILOVER", "m")
        wait_until("a planned failover promotes the new replica", lambda: self.master() is servers[1] and self.is_settled())

        # Replication is asynchronous, so only writes confirmed by WAIT must survive a crash.
        writer.use_wait = True
        writer.await_progress()
        servers[1].kill()
        wait_until("mixed sentinels replace the killed master", lambda: self.master() not in (None, servers[1]))
        writer.await_progress()
        writer.use_wait = False

        last, replica = (servers[0], servers[2]) if self.master() is servers[0] else (servers[2], servers[0])
        self.upgrade(servers[1], sentinels[1])
        self.upgrade(replica, sentinels[2])
        sentinels[0].call("SENTINEL", "FAILOVER", "m")
        wait_until("a planned failover demotes the last old server", lambda: self.master() is not last and self.is_settled())
        self.upgrade(last)
        wait_until("the new version runs in one Hazelcast cluster", lambda: self.console_nodes("bus") == 6)
        writer.await_progress()


def upgrade(old: Path) -> None:
    with Deployment(directives=DIRECTIVES) as deployment:
        scenario = Scenario(deployment, old)
        with Writer(lambda: scenario.master() or scenario.servers[0], pause_s=0.01) as writer:
            scenario.roll(writer)
        wait_until("all servers have the same digest",
                   lambda: len({server.call("DEBUG", "DIGEST") for server in scenario.servers}) == 1 and scenario.is_settled())
        lost = writer.lost(scenario.servers[0])
        print(f"{len(lost)} of {len(writer.acknowledged)} acknowledged writes were lost")
        require(not lost, f"lost {lost[:10]}")
