#!/usr/bin/env python3
"""Failover of one shard in cluster mode, beside the peer's cluster (PEER=path, or redis-server) in the same run: the time
until writes resume, the time until every node has the new map, and a data node's control traffic while idle.

Usage: bench/cluster_failover.py [--shards N] [--timeout MS] [--rounds N] [--signals KILL,STOP] [--no-peer]

Each shard has a master and a replica. `--shards 15` gives 30 nodes.
"""
from __future__ import annotations

import argparse
import contextlib
import os
import re
import signal
import subprocess
import time
from collections.abc import Callable

import servers

# The key is in slot 0 of the shard that fails.
KEY = "{06S}"
RATIO_MAX = 0.6
SPREAD_MS_MAX = 100
IDLE_SECONDS = 10


class Cluster:
    """Servers joined by redis-cli, with one connection to each."""

    def __init__(self, stack: contextlib.ExitStack, name: str, launch: Callable[[tuple[str, ...]], servers.Server], shards: int,
                 timeout_ms: int) -> None:
        self.name = name
        self.nodes: list[servers.Server] = []
        for _ in range(2 * shards):
            mode = ("--cluster-enabled", "yes", "--cluster-port", str(servers.free_port()),
                    "--cluster-node-timeout", str(timeout_ms), "--repl-diskless-sync-delay", "0")
            self.nodes.append(stack.enter_context(launch(mode)))
        subprocess.run(
            ["redis-cli", "--cluster-yes", "--cluster", "create", *(f"127.0.0.1:{node.port}" for node in self.nodes),
             "--cluster-replicas", "1"], check=True, stdout=subprocess.DEVNULL, timeout=600)
        self.lines = {node.port: stack.enter_context(servers.Line(node)) for node in self.nodes}
        self.settle()

    def settle(self) -> None:
        """Waits until every node is up and every replica is synchronized."""
        for line in self.lines.values():
            wait_for("cluster_state:ok", lambda: "cluster_state:ok" in line.ask("CLUSTER INFO"))
            wait_for("no failed node", lambda: "fail" not in line.ask("CLUSTER NODES"))
            wait_for("replication", lambda: "master_link_status:down" not in line.ask("INFO replication"))

    def owner_of_slot_zero(self, port: int) -> int:
        """Returns the port of the slot's master, as this node sees it."""
        found = re.search(r":(\d+)@.* 0-\d+", self.lines[port].ask("CLUSTER NODES"))
        return int(found[1]) if found else 0

    def write(self, port: int) -> bool:
        line = self.lines[port]
        line.socket.sendall(f"INCR {KEY}\r\n".encode())
        return bool(line.file.readline().startswith(b":"))

    def fail_over(self, how: signal.Signals) -> tuple[float, float]:
        """Returns the milliseconds until a write succeeds, and from then until all nodes name the new master."""
        old = self.owner_of_slot_zero(self.nodes[0].port)
        master = next(node for node in self.nodes if node.port == old)
        new = int(self.lines[old].info("replication", "slave0").split("port=")[1].split(",")[0])
        wait_for("a write", lambda: self.write(old))
        self.lines[old].ask("WAIT 1 10000")
        began = time.monotonic()
        master.process.send_signal(how)
        try:
            wait_for("the promotion", lambda: self.lines[new].info("replication", "role") == "master")
            promoted = time.monotonic()
            behind = [port for port in self.lines if port != old]
            resumed = agreed = 0.0
            while not (resumed and agreed):
                if not resumed and self.write(new):
                    resumed = time.monotonic()
                behind = [port for port in behind if self.owner_of_slot_zero(port) != new]
                if not behind and not agreed:
                    agreed = time.monotonic()
                if time.monotonic() - promoted > 120:
                    raise SystemExit(f"{self.name}: the failover does not finish")
                time.sleep(0.002)
        finally:
            master.process.send_signal(signal.SIGCONT)
        if how == signal.SIGKILL:
            self.restart(master)
        wait_for("the demotion", lambda: self.lines[old].info("replication", "role") == "slave")
        self.settle()
        return 1000 * (resumed - began), 1000 * (agreed - promoted)

    def restart(self, node: servers.Server) -> None:
        node.process.wait()
        node.process = subprocess.Popen(node.process.args, stdout=node.log, stderr=subprocess.STDOUT)

        def replies() -> bool:
            with contextlib.suppress(OSError):
                return bool(node.command("PING") == "PONG")
            return False

        wait_for("the restart", replies, 0.1)
        self.lines[node.port].__exit__()
        self.lines[node.port] = servers.Line(node)

    def idle_bytes_per_second(self) -> float:
        """Returns the median over the nodes of the TCP payload that a node sends and receives."""
        before = [socket_bytes(node.process.pid) for node in self.nodes]
        time.sleep(IDLE_SECONDS)
        after = [socket_bytes(node.process.pid) for node in self.nodes]
        return float(servers.median(
            [sum(count - earlier.get(pair, 0) for pair, count in later.items()) / IDLE_SECONDS
             for earlier, later in zip(before, after)]))


def socket_bytes(pid: int) -> dict[str, int]:
    """Returns the bytes sent and received on each of the process's TCP connections."""
    listing = subprocess.run(["ss", "-tnpiOH"], capture_output=True, text=True, check=True).stdout
    return {" ".join(row.split()[3:5]): sum(map(int, re.findall(r"bytes_(?:sent|received):(\d+)", row)))
            for row in listing.splitlines() if f"pid={pid}," in row}


def wait_for(what: str, holds: Callable[[], bool], period: float = 0.002) -> None:
    deadline = time.monotonic() + 120
    while not holds():
        if time.monotonic() > deadline:
            raise SystemExit(f"timed out waiting for {what}")
        time.sleep(period)


def measure(name: str, options: argparse.Namespace) -> dict[str, float]:
    """Returns each figure by the name of its row."""
    def launch(mode: tuple[str, ...]) -> servers.Server:
        return servers.vedette(("--warm-up", "no", *mode)) if name == "Vedette" else servers.redis(mode)

    with contextlib.ExitStack() as stack:
        cluster = Cluster(stack, name, launch, options.shards, options.timeout)
        time.sleep(3)
        figures = {"Idle traffic of the median node, bytes/s": cluster.idle_bytes_per_second()}
        for how in options.signals.split(","):
            rounds = []
            for _ in range(options.rounds):
                rounds.append(cluster.fail_over(signal.Signals["SIG" + how]))
                # Redis and Valkey vote on a shard at most once in two timeouts.
                time.sleep(2 * options.timeout / 1000)
            resumed, spread = zip(*rounds)
            figures[f"SIG{how}: writes resume, median ms"] = servers.median(resumed)
            figures[f"SIG{how}: writes resume, worst ms"] = max(resumed)
            figures[f"SIG{how}: all nodes have the new map, median ms"] = servers.median(spread)
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--shards", type=int, default=3)
    parser.add_argument("--timeout", type=int, default=3000, help="cluster-node-timeout in milliseconds")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--signals", default="KILL,STOP", help="how the master fails")
    parser.add_argument("--no-peer", action="store_true")
    options = parser.parse_args()

    ours = measure("Vedette", options)
    peer = {} if options.no_peer else measure("peer", options)
    print(f"{2 * options.shards} nodes, cluster-node-timeout {options.timeout}, {options.rounds} rounds,"
          f" {os.cpu_count()} cores. Peer: {servers.PEER if peer else 'none'}\n")
    print("| | Vedette | peer | ratio | on target |\n|---|---:|---:|---:|---|")
    for row, figure in ours.items():
        verdict = ""
        if "new map" in row:
            verdict = "yes" if figure <= SPREAD_MS_MAX else "NO"
        elif peer and "resume, median" in row:
            verdict = "yes" if figure <= RATIO_MAX * peer[row] else "NO"
        compared = f"{peer[row]:,.0f} | {figure / peer[row]:.2f}" if peer else " | "
        print(f"| {row} | {figure:,.0f} | {compared} | {verdict} |")


if __name__ == "__main__":
    main()
