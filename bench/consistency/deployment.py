"""The part of a deployment that Sentinel and cluster mode have in common."""
import abc
import os
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import servers

from .hosts import Hosts
from .resp import Connection, info_fields
from .waiting import eventually, require

SERVER_PORT = 6379
CLIENT_HOST = "c"
HAZELCAST_PORTS = "5701-5720"
QUERY_TIMEOUT_S = 2
ADMIN_TIMEOUT_S = 15


@dataclass(frozen=True)
class Kind:
    name: str
    redis: bool = False
    hazelcast: bool = False
    shards: int = 0
    servers: int = 3
    released: tuple[str, ...] = ()  # the hosts that run the checkout in RELEASED_HOME


class Deployment(abc.ABC):
    """Starts and inspects the nodes. A shard is identified by a hash tag; a replication group has one."""

    tags: list[str]
    servers: list[str]

    def __init__(self, hosts: Hosts, kind: Kind, down_after_ms: int) -> None:
        self.hosts = hosts
        self.kind = kind
        self.down_after_ms = down_after_ms

    @abc.abstractmethod
    def start(self) -> None:
        """Starts all nodes and introduces them to each other."""

    @abc.abstractmethod
    def locate(self, source: str, tag: str) -> str:
        """Returns the shard's master as a client on the host `source` would find it."""

    @abc.abstractmethod
    def members(self, tag: str) -> list[str]:
        """Returns the servers of a shard."""

    @abc.abstractmethod
    def require_agreement(self, tag: str, master: str) -> None:
        """Raises Unmet unless all voters are healthy and name this master."""

    @abc.abstractmethod
    def minority_with(self, master: str, number: int) -> list[str]:
        """Returns the hosts on the master's side of the partition in the round with this number."""

    @abc.abstractmethod
    def request_failover(self, tag: str) -> None:
        """Starts a planned failover."""

    def port(self, host: str) -> int:
        return SERVER_PORT

    def connect(self, source: str, target: str, timeout_s: float = QUERY_TIMEOUT_S) -> Connection:
        return self.hosts.connect(source, target, self.port(target), timeout_s)

    def call(self, host: str, *command: str | int) -> Any:
        """Runs a command from the node's own host, so that no packet filter applies."""
        with self.connect(host, host, ADMIN_TIMEOUT_S) as connection:
            return connection.call(*command)

    def replication(self, host: str) -> dict[str, str]:
        return info_fields(self.call(host, "INFO", "replication"))

    def run_id(self, host: str) -> str:
        return info_fields(self.call(host, "INFO", "server"))["run_id"]

    def master(self, tag: str) -> str:
        return self.locate(CLIENT_HOST, tag)

    def await_healthy(self) -> None:
        """Waits until every shard has one master that all nodes agree on, with all its replicas in sync."""
        def probe() -> None:
            for tag in self.tags:
                self.require_healthy(tag)

        self.hosts.require_running()
        eventually("a healthy deployment", probe)

    def require_healthy(self, tag: str) -> None:
        master, members = self.master(tag), self.members(tag)
        for host in members:
            info = self.replication(host)
            if host != master:
                link = (info.get("master_host"), info.get("master_link_status"))
                require(link == (self.hosts.addresses[master], "up"), f"{host} does not follow {master}: {link}")
            elif self.kind.redis:
                require(info["role"] == "master", f"{host} is not a master")
            else:
                quorum = {name: value for name, value in info.items() if name.startswith("quorum_")}
                require((quorum.get("quorum_status"), quorum.get("quorum_in_sync_count")) == ("ok", str(len(members))), f"{host}: {quorum}")
        self.require_agreement(tag, master)

    def launch(self, host: str, program: str, directives: list[str], hazelcast_members: list[str]) -> None:
        """Writes a new configuration file and starts a "server" or a "sentinel"."""
        directory = self.hosts.directory(host)
        config = directory / f"{program}.conf"
        config.write_text("\n".join([f"port {self.port(host)}", f"bind {self.hosts.addresses[host]}", "protected-mode no",
                                     f'dir "{directory / "data"}"', *directives, ""]))
        if self.kind.redis:
            command = [servers.PEER, str(config)] + (["--sentinel"] if program == "sentinel" else [])
        else:
            home = os.environ["RELEASED_HOME"] if host in self.kind.released else servers.HOME
            command = [str(Path(home, "bin", f"vedette-{program}")), str(config)]
        if self.kind.hazelcast and host in hazelcast_members:
            command += ["--cluster-config", str(self.write_cluster_xml(host, hazelcast_members))]
        self.hosts.start(host, command)

    def server_directives(self) -> list[str]:
        return ['save ""', "repl-diskless-sync-delay 0"] + ([] if self.kind.redis else ["warm-up no", "write-quorum majority"])

    def await_started(self, hosts: list[str]) -> None:
        for host in hosts:
            eventually(f"{host} to start", lambda: self.call(host, "INFO", "server"))

    def write_cluster_xml(self, host: str, members: list[str]) -> Path:
        addresses = self.hosts.addresses
        text = Path(servers.HOME, "cluster.xml").read_text()
        text = text.replace("<member>127.0.0.1</member>", "".join(f"<member>{addresses[member]}</member>" for member in members))
        path = self.hosts.directory(host) / "cluster.xml"
        path.write_text(text.replace("<interface>127.0.0.1</interface>", f"<interface>{addresses[host]}</interface>"))
        return path
