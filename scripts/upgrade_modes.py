"""The rolling upgrade of a quorum group and of a cluster, for rolling_upgrade.py.

Under writes, it upgrades every process, goes back to the old version, upgrades again and raises the feature level.
"""
import socket
import subprocess
import sys
import threading
import time
from abc import ABC, abstractmethod
from pathlib import Path

from upgrade_support import NEW, WAIT_SECONDS_MAX, cli, wait_until

LATEST_FEATURE_LEVEL = "1"


def info(port: int) -> dict[str, str]:
    return dict(line.split(":", 1) for line in cli(port, "INFO").splitlines() if ":" in line)


def store(port: int, number: int) -> bool:
    """Returns whether the server acknowledges a write. Starting redis-cli for each would starve a small machine."""
    try:
        with socket.create_connection(("127.0.0.1", port), timeout=5) as connection, connection.makefile("rb") as replies:
            connection.sendall(b"SET key%d %d\r\n" % (number, number))
            return replies.readline() == b"+OK\r\n"
    except OSError:
        return False


def require(condition: bool, failure: str) -> None:
    if not condition:
        sys.exit(f"FAILED: {failure}")


class Deployment(ABC):
    servers: tuple[int, ...]
    sentinels: tuple[int, ...] = ()

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self.acknowledged: list[int] = []
        self.stopped = threading.Event()
        self.writer = threading.Thread(target=self.write, daemon=True)

    @abstractmethod
    def create(self, installation: Path) -> None:
        """Starts all processes and joins them."""

    @abstractmethod
    def is_settled(self) -> bool:
        """Returns whether the next process may stop."""

    @abstractmethod
    def request_failover(self, master: int) -> None:
        """Requests a planned failover, which may fail."""

    @abstractmethod
    def exercise(self, installations: dict[int, Path]) -> None:
        """Makes the voters change the map in the ways that restarts do not."""

    @abstractmethod
    def raise_level(self) -> str:
        """Sends the command to the voter that is upgraded first, and returns the reply."""

    @abstractmethod
    def levels(self) -> set[str | None]:
        """Returns the feature levels that the members report."""

    def add(self, port: int, installation: Path, *directives: str) -> None:
        lines = [f"port {port}", "bind 127.0.0.1", *directives]
        if port in self.servers:
            lines += ["appendonly yes", "warm-up no", "repl-diskless-sync-delay 0", "enable-debug-command yes"]
        (self.directory / str(port)).mkdir()
        (self.directory / str(port) / "node.conf").write_text("\n".join(lines) + "\n")
        self.start(port, installation)

    def start(self, port: int, installation: Path) -> None:
        program = installation / "bin" / ("vedette-sentinel" if port in self.sentinels else "vedette-server")
        with open(self.directory / str(port) / "log", "ab") as log:
            self.processes[port] = subprocess.Popen([program, "node.conf"], cwd=self.directory / str(port), stdout=log, stderr=log,
                                                    start_new_session=True)

    def masters(self) -> list[int]:
        return [port for port in self.servers if info(port).get("role") == "master"]

    def replace(self, port: int, installation: Path) -> None:
        def is_demoted() -> bool:
            if port not in self.masters():
                return self.is_settled()
            self.request_failover(port)
            time.sleep(1)
            return False
        if port in self.masters():
            wait_until(f"a planned failover demotes {port}", is_demoted)
        self.processes[port].terminate()
        self.processes[port].wait(WAIT_SECONDS_MAX)
        self.start(port, installation)
        count = len(self.acknowledged)
        wait_until(f"{port} runs from {installation}, and writes succeed", lambda: len(self.acknowledged) > count and self.is_settled())

    def write(self) -> None:
        number = 0
        while not self.stopped.wait(0.02):
            number += 1
            if any(store(port, number) for port in self.servers):
                self.acknowledged.append(number)

    def verify(self) -> None:
        self.stopped.set()
        self.writer.join()
        wait_until("every replica has its master's digest", lambda: self.is_settled() and all(
            cli(port, "DEBUG", "DIGEST") == cli(int(info(port).get("master_port", port)), "DEBUG", "DIGEST") for port in self.servers))
        # Following redirections, as a client does, also detects a key that is left on the wrong shard.
        values = subprocess.run(["redis-cli", "-c", "-p", str(self.masters()[0])], capture_output=True, text=True, timeout=WAIT_SECONDS_MAX,
                                input="".join(f"GET key{number}\n" for number in self.acknowledged)).stdout.splitlines()
        lost = set(map(str, self.acknowledged)) - set(values)
        print(f"{len(lost)} of {len(self.acknowledged)} acknowledged writes were lost")
        require(not lost, f"lost {sorted(lost)[:10]}")

    def close(self) -> None:
        self.stopped.set()
        for process in self.processes.values():
            process.kill()
            process.wait()


class QuorumGroup(Deployment):
    servers = (24751, 24752, 24753)
    sentinels = (24761, 24762, 24763)

    def create(self, installation: Path) -> None:
        first = self.servers[0]
        for port in self.servers:
            self.add(port, installation, "write-quorum majority", "" if port == first else f"replicaof 127.0.0.1 {first}")
        wait_until("the replicas connect", lambda: info(first).get("connected_slaves") == "2")
        for port in self.sentinels:
            self.add(port, installation, f"sentinel monitor m 127.0.0.1 {first} 2", "sentinel down-after-milliseconds m 3000",
                     "sentinel failover-timeout m 10000")

    def statuses(self) -> list[dict[str, str]]:
        replies = [cli(port, "SENTINEL", "QUORUM", "STATUS", "m").split("\n") for port in self.sentinels]
        return [dict(zip(lines[::2], lines[1::2])) for lines in replies]

    def is_settled(self) -> bool:
        return (all(fields.get("quorum_in_sync_self") == "1"
                    and (fields["quorum_status"] == "ok" or fields.get("master_link_status") == "up")
                    for fields in map(info, self.servers))
                and all(status.get("state") == "ok" and status.get("voters-reachable") == "3" for status in self.statuses()))

    def request_failover(self, master: int) -> None:
        cli(self.sentinels[0], "SENTINEL", "FAILOVER", "m")

    def exercise(self, installations: dict[int, Path]) -> None:
        master, = self.masters()
        self.processes[master].kill()
        self.processes[master].wait()
        wait_until("the killed master is replaced", lambda: len(self.masters()) == 1)
        self.replace(master, installations[master])

    def raise_level(self) -> str:
        return cli(self.sentinels[0], "SENTINEL", "QUORUM", "RAISE-FEATURE-LEVEL", "m")

    def levels(self) -> set[str | None]:
        return {status.get("feature-level") for status in self.statuses()}


class Cluster(Deployment):
    servers = (14771, 14772, 14773, 14774)

    def create(self, installation: Path) -> None:
        for port in self.servers:
            self.add(port, installation, "cluster-enabled yes", "cluster-node-timeout 5000")
        wait_until("the servers reply", lambda: all(cli(port, "PING") == "PONG" for port in self.servers))
        self.run(installation / "bin/vedette", "cluster", "create", *(f"127.0.0.1:{port}" for port in self.servers))

    @staticmethod
    def run(*command: str | Path) -> None:
        done = subprocess.run(command, capture_output=True, text=True, timeout=WAIT_SECONDS_MAX)
        require(done.returncode == 0, done.stdout + done.stderr)

    def is_settled(self) -> bool:
        nodes = [info(port) for port in self.servers]
        return (all(fields.get("cluster_state") == "ok" and fields.get("master_link_status", "up") == "up" for fields in nodes)
                and len({fields["cluster_map_version"] for fields in nodes}) == 1
                and all("status:ok" in reply and "unresponsive:127" not in reply
                        for reply in (cli(port, "CLUSTER", "VOTERS") for port in self.servers)))

    def request_failover(self, master: int) -> None:
        for port in self.servers:
            if info(port).get("master_port") == str(master):
                cli(port, "CLUSTER", "FAILOVER")

    def exercise(self, installations: dict[int, Path]) -> None:
        source, target = (cli(port, "CLUSTER", "MYID") for port in self.masters())
        seed = f"127.0.0.1:{self.servers[0]}"
        self.run("redis-cli", "--cluster", "reshard", seed, "--cluster-from", source, "--cluster-to", target, "--cluster-slots", "20",
                 "--cluster-yes")
        wait_until("slots have moved key by key", lambda: "All nodes agree" in cli(self.servers[0], "--cluster", "check", seed))
        self.run(NEW / "bin/vedette", "cluster", "rebalance", seed)
        wait_until("slots have moved atomically", self.is_settled)

    def raise_level(self) -> str:
        return cli(self.servers[0], "CLUSTER", "RAISE-FEATURE-LEVEL")

    def levels(self) -> set[str | None]:
        return {info(port).get("cluster_feature_level") for port in self.servers}


def upgrade(deployment: Deployment, old: Path) -> None:
    # Alternating between sentinels and servers mixes the versions of both.
    ports = [port for pair in zip(deployment.sentinels, deployment.servers) for port in pair] or list(deployment.servers)
    installations = dict.fromkeys(ports, old)

    def roll(some: list[int], installation: Path) -> None:
        for port in some:
            deployment.replace(port, installation)
            installations[port] = installation

    deployment.create(old)
    wait_until("the old version runs", deployment.is_settled)
    deployment.writer.start()
    # A build without feature levels reports none, and works at level 0.
    levels = {level or "0" for level in deployment.levels()}
    roll(ports[:3], NEW)
    if levels != {LATEST_FEATURE_LEVEL}:
        require(deployment.raise_level().startswith("ERR"), "the feature level was raised although a member is old")
    deployment.exercise(installations)
    roll(ports[3:], NEW)
    require(deployment.levels() == levels, f"the feature levels after the upgrade are {deployment.levels()}")
    roll(ports, old)
    roll(ports, NEW)
    wait_until("the feature level can be raised", lambda: deployment.raise_level() == "OK")
    wait_until("all members have the new level", lambda: deployment.levels() == {LATEST_FEATURE_LEVEL})
    deployment.exercise(installations)
    deployment.verify()
