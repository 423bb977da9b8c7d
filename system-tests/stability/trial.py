"""A group of nodes whose master must not change, as a client sees it."""
import itertools
import time
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from fixture.network import Namespaces
from fixture.node import Node
from fixture.node_group import NodeGroup
from fixture.waiting import eventually, require


class Tenure(NamedTuple):
    """Every promotion raises the epoch, so a failover and a return between two readings is noticed too."""

    role: str
    run_id: str
    epoch: str


def tenure_of(server: Node) -> Tenure:
    info = eventually(f"a reply from {server}", lambda: server.info("default"))
    return Tenure(info["role"], info["run_id"], info["quorum_epoch"])


class Trial:
    """Each condition lasts `seconds`. `entry` is the master port of a replica's host, which the writing client uses."""

    def __init__(self, group: NodeGroup, network: Namespaces, slow_disk_flag: Path, seconds: float, megabytes: int) -> None:
        self.group = group
        self.network = network
        self.slow_disk_flag = slow_disk_flag
        self.seconds = seconds
        self.megabytes = megabytes
        self.master = group.await_healthy()
        self.tenure = tenure_of(self.master)
        self.entry = group.forwarders[group.replicas()[0].host]

    def require_same_master(self) -> None:
        now = tenure_of(self.master)
        require(now == self.tenure, f"false failover: {self.master} had {self.tenure}, and now has {now}")

    def steps(self) -> Iterator[int]:
        """Yields 1, 2, ... until the condition's time has passed, and checks the master after each step."""
        deadline = time.monotonic() + self.seconds
        for number in itertools.count(1):
            yield number
            self.require_same_master()
            if time.monotonic() >= deadline:
                return

    def wait(self) -> None:
        for _ in self.steps():
            time.sleep(1)

    def require_recovery(self) -> None:
        """Waits for a healthy group, in which all nodes name the first master."""
        master = self.group.await_healthy()
        require(master is self.master, f"false failover: {master} has replaced {self.master}")
        self.require_same_master()
