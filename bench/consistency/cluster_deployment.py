"""A cluster in quorum mode: shards of three servers, each on its own host."""
import random
from typing import Any

from .deployment import CLIENT_HOST, SERVER_PORT, Deployment, Kind
from .hosts import Hosts
from .resp import ErrorReply, info_fields
from .waiting import Unmet, eventually, require

SLOTS = 16384
COPIES = 3
TAGS = {"b": 3300, "c": 7365, "a": 15495}  # A hash tag and its slot in each of the three shards.
SERVERS = [f"n{number}" for number in range(1, COPIES * len(TAGS) + 1)]
HOSTS = [*SERVERS, CLIENT_HOST]


class ClusterDeployment(Deployment):
    def __init__(self, hosts: Hosts, kind: Kind, down_after_ms: int) -> None:
        super().__init__(hosts, kind, down_after_ms)
        self.tags = list(TAGS)
        self.servers = SERVERS

    def start(self) -> None:
        for host in SERVERS:
            self.launch_server(host)
        self.await_started(SERVERS)
        for index, host in enumerate(SERVERS[:len(TAGS)]):
            self.call(host, "CLUSTER", "ADDSLOTSRANGE", index * SLOTS // len(TAGS), (index + 1) * SLOTS // len(TAGS) - 1)
        for host in SERVERS[1:]:
            self.meet(host, SERVERS[0])
        for tag in TAGS:
            master, *replicas = self.members(tag)
            for host in replicas:
                self.replicate(host, master)

    def launch_server(self, host: str) -> None:
        self.launch(host, "server", [*self.server_directives(), "cluster-enabled yes", f"cluster-node-timeout {self.down_after_ms}"], [])

    def meet(self, host: str, other: str) -> None:
        eventually(f"{host} to meet {other}", lambda: self.call(host, "CLUSTER", "MEET", self.hosts.addresses[other], SERVER_PORT))

    def replicate(self, host: str, master: str) -> None:
        eventually(f"{host} to replicate {master}", lambda: self.call(host, "CLUSTER", "REPLICATE", self.call(master, "CLUSTER", "MYID")))

    def members(self, tag: str) -> list[str]:
        return SERVERS[self.tags.index(tag)::len(TAGS)]

    def owner(self, ranges: list[Any], slot: int) -> str:
        owners = [node[0] for first, last, node, *_ in ranges if first <= slot <= last]
        require(owners, f"slot {slot} has no owner")
        return self.hosts.name_of(owners[0])

    def locate(self, source: str, tag: str) -> str:
        for host in random.sample(SERVERS, len(SERVERS)):
            try:
                with self.connect(source, host) as connection:
                    return self.owner(connection.call("CLUSTER", "SLOTS"), TAGS[tag])
            except (OSError, ErrorReply, Unmet):
                continue
        raise Unmet("no server knows the slot's owner")

    def require_agreement(self, tag: str, master: str) -> None:
        for host in SERVERS:
            require(self.owner(self.call(host, "CLUSTER", "SLOTS"), TAGS[tag]) == master, f"{host} names another master than {master}")
            require(info_fields(self.call(host, "CLUSTER", "INFO"))["cluster_state"] == "ok", f"the cluster is down on {host}")
        require("fail" not in self.call(master, "CLUSTER", "NODES"), "a node is marked as failed")

    def request_migration(self, tag: str, destination: str) -> bool:
        """Starts to move a tag's slot to the shard where the tag `destination` began. Returns False if it is already there."""
        source = self.master(tag)
        if source in self.members(destination):
            return False
        target = self.owner(self.call(source, "CLUSTER", "SLOTS"), TAGS[destination] + 1)
        self.call(source, "CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", TAGS[tag], TAGS[tag], "NODE", self.call(target, "CLUSTER", "MYID"))
        return True

    def migrate(self, tag: str, destination: str) -> None:
        """Repeats the request until the slot has arrived and no migration is in progress."""
        def probe() -> None:
            require(all(info_fields(self.call(host, "INFO", "cluster"))["cluster_migrations"] == "0" for host in SERVERS), "in progress")
            require(not self.request_migration(tag, destination), "requested")

        eventually(f"slot {TAGS[tag]} to move", probe)

    def minority_with(self, master: str, number: int) -> list[str]:
        return [master]

    def request_failover(self, tag: str) -> None:
        master = self.master(tag)
        self.call(random.choice([host for host in self.members(tag) if host != master]), "CLUSTER", "FAILOVER")
