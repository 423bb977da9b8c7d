#!/usr/bin/env python3
"""Upgrades a running deployment from an older build to this one, and checks that data and failover are unaffected.

Usage: scripts/rolling_upgrade.py OLD_INSTALLATION [sentinel|quorum|cluster]...

The default is every mode that the old build has. upgrade_modes.py describes the last two. The first runs three servers,
three sentinels and a console on loopback, in one Hazelcast cluster, with a client that writes throughout.
While the versions are mixed, it runs a planned failover and kills the master. Needs redis-cli and takes a few minutes.
"""
import contextlib
import json
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from pathlib import Path

import upgrade_modes
from upgrade_support import NEW, cli, wait_until

MODES = ("sentinel", "quorum", "cluster")
SERVERS = (24701, 24702, 24703)
SENTINELS = (24711, 24712, 24713)
CONSOLE = 24720
HAZELCAST_PORT, BUS_PORT = 24731, 24741


def master() -> int:
    """Returns the master's port if all sentinels agree on it, otherwise 0."""
    replies = {cli(port, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "m") for port in SENTINELS}
    return int(replies.pop().split()[1]) if len(replies) == 1 and "" not in replies else 0


def is_settled() -> bool:
    """Returns whether both replicas follow the master and every sentinel sees the whole group as healthy."""
    port = master()
    return (port != 0 and cli(port, "INFO", "replication").count("state=online") == 2
            and all(cli(sentinel, "SENTINEL", "CKQUORUM", "m").startswith("OK 3")
                    and cli(sentinel, "SENTINEL", "REPLICAS", "m").count("flags\nslave\n") == 2 for sentinel in SENTINELS))


def console_nodes(source: str) -> int:
    """Counts the nodes that the console reaches by polling ("poll") or over the event bus ("bus")."""
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{CONSOLE}/api/state", timeout=5) as response:
            return sum(node["via"] == source and not node["silent"] for node in json.load(response)["nodes"])
    except OSError:
        return 0


class Writer(threading.Thread):
    """Writes numbered keys to whichever server is the master, and records the acknowledged ones."""

    def __init__(self) -> None:
        super().__init__(daemon=True)
        self.acknowledged: list[int] = []
        self.use_wait = False
        self.running = True
        self.number = 0

    def run(self) -> None:
        while self.running:
            try:
                with socket.create_connection(("127.0.0.1", master() or SERVERS[0]), timeout=5) as connection:
                    self.write(connection)
            except OSError:
                pass  # The master is being replaced.
            time.sleep(0.2)

    def write(self, connection: socket.socket) -> None:
        with connection.makefile("rb") as replies:
            while self.running:
                self.number += 1
                use_wait = self.use_wait
                connection.sendall(b"SET key%d x\r\n" % self.number + (b"WAIT 1 1000\r\n" if use_wait else b""))
                if replies.readline() != b"+OK\r\n" or (use_wait and replies.readline() not in (b":1\r\n", b":2\r\n")):
                    return
                self.acknowledged.append(self.number)
                time.sleep(0.01)

    def await_progress(self) -> None:
        count = len(self.acknowledged)
        wait_until("writes succeed", lambda: len(self.acknowledged) > count + 20)


class Deployment:
    """The processes and their files. Both versions use the old cluster.xml."""

    def __init__(self, directory: Path, old: Path) -> None:
        self.directory = directory
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        (directory / "cluster.xml").write_text(
            (old / "cluster.xml").read_text().replace("5701", str(HAZELCAST_PORT)).replace("5711", str(BUS_PORT)))
        for port in SERVERS + SENTINELS + (CONSOLE,):
            (directory / str(port)).mkdir()
            lines = [f"port {port}", "bind 127.0.0.1"]
            if port in SENTINELS:
                lines += [f"sentinel monitor m 127.0.0.1 {SERVERS[0]} 2", "sentinel down-after-milliseconds m 5000",
                          "sentinel failover-timeout m 20000"]
            else:
                lines += ["appendonly yes", "warm-up no", "repl-diskless-sync-delay 0", "enable-debug-command yes"]
                lines += [] if port == SERVERS[0] else [f"replicaof 127.0.0.1 {SERVERS[0]}"]
            (directory / str(port) / "node.conf").write_text("\n".join(lines) + "\n")

    def start(self, port: int, installation: Path) -> None:
        """Starts a process, after stopping its predecessor."""
        if port in self.processes:
            self.processes[port].terminate()
            self.processes[port].wait()
        program = "console" if port == CONSOLE else "sentinel" if port in SENTINELS else "server"
        arguments = [f"--port={port}", f"--sentinel=127.0.0.1:{SENTINELS[0]}"] if port == CONSOLE else ["node.conf"]
        with open(self.directory / str(port) / "log", "ab") as log:
            self.processes[port] = subprocess.Popen(
                [str(installation / "bin" / f"vedette-{program}"), *arguments, "--cluster-config", "../cluster.xml"],
                cwd=self.directory / str(port), stdout=log, stderr=log, start_new_session=True)

    def upgrade(self, *ports: int) -> None:
        for port in ports:
            self.start(port, NEW)
        wait_until(f"the group is healthy after upgrading {ports}", is_settled)

    def close(self) -> None:
        for process in self.processes.values():
            process.kill()
            process.wait()


def upgrade(deployment: Deployment, old: Path) -> None:
    # One at a time: in eb1c6ed, a process may never finish joining if others join at the same moment.
    for port in SERVERS + SENTINELS + (CONSOLE,):
        deployment.start(port, old)
        wait_until(f"{port} has joined", lambda: b"Joined the cluster" in (deployment.directory / str(port) / "log").read_bytes())
    wait_until("the old version runs in one Hazelcast cluster", lambda: is_settled() and console_nodes("bus") == 6)
    writer = Writer()
    writer.start()

    deployment.upgrade(SERVERS[1], SENTINELS[0], CONSOLE)
    wait_until("the new console shows all nodes", lambda: console_nodes("poll") + console_nodes("bus") == 6)
    writer.await_progress()

    cli(SERVERS[1], "CONFIG", "SET", "replica-priority", "1")
    wait_until("an old sentinel prefers the new replica",
               lambda: "slave-priority\n1\n" in cli(SENTINELS[1], "SENTINEL", "REPLICAS", "m"))
    cli(SENTINELS[1], "SENTINEL", "FAILOVER", "m")
    wait_until("a planned failover promotes the new replica", lambda: master() == SERVERS[1] and is_settled())

    # Replication is asynchronous, so only writes confirmed by WAIT must survive a crash.
    writer.use_wait = True
    writer.await_progress()
    deployment.processes[SERVERS[1]].kill()
    wait_until("mixed sentinels replace the killed master", lambda: master() not in (0, SERVERS[1]))
    writer.await_progress()
    writer.use_wait = False

    last = master()
    deployment.upgrade(SERVERS[1], SENTINELS[1])
    deployment.upgrade(next(port for port in (SERVERS[0], SERVERS[2]) if port != last), SENTINELS[2])
    cli(SENTINELS[0], "SENTINEL", "FAILOVER", "m")
    wait_until("a planned failover demotes the last old server", lambda: master() != last and is_settled())
    deployment.upgrade(last)
    wait_until("the new version runs in one Hazelcast cluster", lambda: console_nodes("bus") == 6)
    writer.await_progress()
    writer.running = False
    writer.join()

    wait_until("all servers have the same digest",
               lambda: len({cli(port, "DEBUG", "DIGEST") for port in SERVERS} - {""}) == 1 and is_settled())
    lost = {f"key{number}" for number in writer.acknowledged} - set(cli(master(), "KEYS", "*").split())
    print(f"{len(lost)} of {len(writer.acknowledged)} acknowledged writes were lost")
    if lost:
        sys.exit(1)


def main() -> None:
    if len(sys.argv) < 2 or not set(sys.argv[2:]) <= set(MODES):
        sys.exit(__doc__)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    old = Path(sys.argv[1]).resolve()
    directory = Path(tempfile.mkdtemp(prefix="vedette-upgrade-"))
    print(f"Logs are in {directory}", flush=True)
    has_voters = "  cluster " in subprocess.run([old / "bin/vedette", "--help"], capture_output=True, text=True).stdout
    if not has_voters:
        print("The old build has neither quorum mode nor cluster mode.")
    for mode in sys.argv[2:] or (MODES if has_voters else MODES[:1]):
        print(f"Mode: {mode}", flush=True)
        if mode == "sentinel":
            with contextlib.closing(Deployment(directory, old)) as classic:
                upgrade(classic, old)
        else:
            deployment = upgrade_modes.QuorumGroup(directory) if mode == "quorum" else upgrade_modes.Cluster(directory)
            with contextlib.closing(deployment):
                upgrade_modes.upgrade(deployment, old)


if __name__ == "__main__":
    main()
