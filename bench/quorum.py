#!/usr/bin/env python3
"""Measures the price of quorum mode, and prints Markdown tables. Takes about five minutes.

Throughput: a master and two replicas on this machine, 50 clients, in alternating rounds for quorum mode, asynchronous
replication, and the peer with WAIT 2. Recovery: the time from a fault until quorum mode acknowledges the next write.

VALKEY9 names valkey-server; valkey-benchmark must be in the same directory. `bench/run quorum` installs both. PEER names
another peer.
"""
import argparse
import contextlib
import csv
import os
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import servers
from consistency.resp import Connection, ErrorReply, info_fields, pairs
from consistency.waiting import LIMIT_S, Unmet, eventually, require
from network import end_when_told

VEDETTE = str(Path(servers.HOME, "bin", "vedette-server"))
DOWN_AFTER_MS = 1000
CLIENTS = 50
KEYS = 100_000
SET = ["SET", "key:__rand_int__", "xxx"]
GET = ["GET", "key:__rand_int__"]
WAIT = [";", "WAIT", "2", "0"]


def call(port: int, *command: str | int) -> Any:
    with Connection("127.0.0.1", port, 5) as connection:
        return connection.call(*command)


class Group:
    """Three servers on loopback, identified by their ports. A group in quorum mode also has three sentinels."""

    def __init__(self, directory: Path, program: str = VEDETTE, quorum: bool = False) -> None:
        self.directory = directory
        self.program = program
        self.quorum = quorum
        self.servers: list[int] = []
        self.sentinels: list[int] = []
        self.commands: dict[int, list[str]] = {}
        self.processes: dict[int, subprocess.Popen[bytes]] = {}

    @contextlib.contextmanager
    def running(self, *directives: str, warm_up: bool = False) -> Iterator["Group"]:
        try:
            is_vedette = "build=vedette" in subprocess.run([self.program, "--version"], capture_output=True, text=True).stdout
            own = ["warm-up no"] * (is_vedette and not warm_up) + ["write-quorum majority"] * self.quorum
            for _ in range(3):
                role = [f"replicaof 127.0.0.1 {self.servers[0]}"] if self.servers else []
                self.servers.append(self.add(['save ""', "repl-diskless-sync-delay 0", *own, *directives, *role]))
            eventually("the replicas", lambda: require(self.info(self.servers[0])["connected_slaves"] == "2", "not connected"))
            for _ in range(3 if self.quorum else 0):
                self.sentinels.append(self.add([f"sentinel monitor bench 127.0.0.1 {self.servers[0]} 2",
                                                f"sentinel down-after-milliseconds bench {DOWN_AFTER_MS}",
                                                "sentinel failover-timeout bench 5000"], "--sentinel"))
            self.await_healthy()
            yield self
        finally:
            for process in self.processes.values():
                process.kill()
                process.wait()

    def add(self, directives: list[str], *arguments: str) -> int:
        port: int = servers.free_port()
        home = self.directory / str(port)
        home.mkdir()
        (home / "conf").write_text("\n".join([f"port {port}", "bind 127.0.0.1", f'dir "{home}"', "logfile log", *directives, ""]))
        self.commands[port] = [self.program, str(home / "conf"), *arguments]
        self.start(port)
        return port

    def start(self, port: int) -> None:
        self.processes[port] = subprocess.Popen(self.commands[port], stdout=subprocess.DEVNULL)

    def info(self, port: int, section: str = "replication") -> dict[str, str]:
        return info_fields(call(port, "INFO", section))

    def master(self) -> int:
        return int(call(self.sentinels[0], "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "bench")[1]) if self.sentinels else self.servers[0]

    def await_healthy(self) -> int:
        """Waits until both replicas have caught up and a failover is possible. Returns the master."""
        def probe() -> int:
            master = self.master()
            info = self.info(master)
            require(not self.quorum or (info.get("quorum_status"), info.get("quorum_in_sync_count")) == ("ok", "3"), str(info))
            for replica in set(self.servers) - {master}:
                link = self.info(replica)
                require(link.get("master_link_status") == "up" and int(link["master_repl_offset"]) >= int(info["master_repl_offset"]),
                        f"{replica} lags")
            for sentinel in self.sentinels:
                seen = pairs(call(sentinel, "SENTINEL", "MASTER", "bench"))
                require((seen["port"], seen["flags"], seen["num-other-sentinels"]) == (str(master), "master", "2"), str(seen))
                replicas = [pairs(each) for each in call(sentinel, "SENTINEL", "REPLICAS", "bench")]
                require([(each["flags"], each["master-link-status"]) for each in replicas] == [("slave", "ok")] * 2, str(replicas))
            return master

        return eventually("a healthy group", probe)


class Load:
    """One command sequence against one group. Each run adjusts the number of requests to the wanted duration."""

    def __init__(self, generator: Path, group: Group, counted: str, sequence: list[str], pipeline: int) -> None:
        self.generator, self.group, self.counted, self.sequence, self.pipeline = generator, group, counted, sequence, pipeline
        self.requests = 10_000
        self.rates: list[float] = []

    def calls(self, port: int) -> int:
        """Returns the server's count of successful calls, so that WAIT and error replies do not count as throughput."""
        stats = self.group.info(port, "commandstats").get(f"cmdstat_{self.counted.lower()}", "calls=0,failed_calls=0")
        fields = dict(part.split("=") for part in stats.split(","))
        return int(fields["calls"]) - int(fields["failed_calls"])

    def run(self, seconds: float) -> float:
        port = self.group.await_healthy()
        before = self.calls(port)
        done = subprocess.run([str(self.generator), "-p", str(port), "-c", str(CLIENTS), "-P", str(self.pipeline), "-r", str(KEYS),
                               "-n", str(self.requests), "--csv", "--", *self.sequence], capture_output=True, text=True, timeout=LIMIT_S)
        require(done.returncode == 0, f"valkey-benchmark failed: {done.stderr}")
        require(not self.group.quorum or self.group.info(port)["quorum_in_sync_count"] == "3", "a replica left the in-sync set")
        elapsed = self.requests / float(next(csv.DictReader(done.stdout.splitlines()))["rps"])
        self.requests = max(10_000, int(self.requests * seconds / elapsed))
        return (self.calls(port) - before) / elapsed


def measure_throughput(quorum: Group, plain: Group, other: Group, generator: Path, options: argparse.Namespace) -> None:
    name = servers.PEER_NAME if os.environ.get("PEER") else "Valkey"
    rows = {f"{command[0]}, pipeline {pipeline}": [Load(generator, quorum, command[0], command, pipeline),
                                                   Load(generator, plain, command[0], command, pipeline),
                                                   Load(generator, other, command[0], command + WAIT * (command is SET), pipeline)]
            for command in (SET, GET) for pipeline in (1, 16)}
    batched = Load(generator, other, "SET", ["16", *SET, *WAIT], 1)
    loads = [load for row in rows.values() for load in row] + [batched]
    for _ in range(options.warm_up_rounds):
        for load in loads:
            load.run(options.seconds)
    for _ in range(options.rounds):
        for load in loads:
            load.rates.append(load.run(options.seconds))
    print(f"| Requests per second | Quorum mode | Asynchronous | {name}, `WAIT 2` after each write | Ratio to asynchronous |"
          f" Ratio to {name} |")
    print("|---|--:|--:|--:|--:|--:|")
    for title, row in rows.items():
        ours, asynchronous, peer = (statistics.median(load.rates) for load in row)
        print(f"| {title} | {ours:,.0f} | {asynchronous:,.0f} | {peer:,.0f} | {ours / asynchronous:.2f} | {ours / peer:.2f} |")
    print(f"\nMedians of {options.rounds} alternating rounds of about {options.seconds:g} s, with {CLIENTS} clients and {KEYS:,} keys."
          f" All processes share {len(os.sched_getaffinity(0))} cores.\n{name}"
          f" reaches {statistics.median(batched.rates):,.0f} writes per second with one `WAIT 2` per pipeline of 16."
          " Its reads do not wait for replicas.\n", flush=True)


def await_write(group: Group) -> None:
    """Retries one write every 5 ms, as a Sentinel client would."""
    deadline = time.monotonic() + LIMIT_S
    while True:
        try:
            call(group.master(), "SET", "probe", "1")
            return
        except (OSError, ErrorReply) as problem:
            require(time.monotonic() < deadline, f"writes did not resume: {problem}")
            time.sleep(0.005)


def time_kill(group: Group, victim: int) -> float:
    began = time.monotonic()
    group.processes[victim].kill()
    group.processes[victim].wait()
    await_write(group)
    elapsed = time.monotonic() - began
    group.start(victim)
    return elapsed


def time_pause(group: Group, victim: int) -> float:
    process, began = group.processes[victim], time.monotonic()
    process.send_signal(signal.SIGSTOP)
    os.waitpid(process.pid, os.WUNTRACED)
    await_write(group)
    elapsed = time.monotonic() - began
    process.send_signal(signal.SIGCONT)
    return elapsed


def measure_recovery(group: Group, rounds: int) -> None:
    faults: list[tuple[str, Callable[[Group, int], float], bool]] = [
        ("`kill -9` of a replica", time_kill, False), ("`kill -STOP` of a replica", time_pause, False),
        (f"`kill -9` of the master, `down-after-milliseconds {DOWN_AFTER_MS}`", time_kill, True)]
    call(group.await_healthy(), "FLUSHALL")
    print(f"| Time until the next acknowledged write | Median of {rounds} | Maximum |\n|---|--:|--:|")
    for title, fault, hits_master in faults:
        times = []
        for _ in range(rounds):
            master = group.await_healthy()
            times.append(1000 * fault(group, master if hits_master else next(port for port in group.servers if port != master)))
        print(f"| {title} | {statistics.median(times):,.0f} ms | {max(times):,.0f} ms |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=5, help="default: %(default)s")
    parser.add_argument("--warm-up-rounds", type=int, default=4, help="unmeasured rounds for the JIT; default: %(default)s")
    parser.add_argument("--seconds", type=float, default=1.5, help="length of one run; default: %(default)s")
    parser.add_argument("--only", choices=["throughput", "recovery"])
    options = parser.parse_args()
    if options.rounds < 1 or options.seconds <= 0:
        parser.error("--rounds and --seconds must be positive")
    valkey = os.environ.get("VALKEY9", "")
    if options.only != "recovery" and not (valkey and Path(valkey).with_name("valkey-benchmark").exists()):
        parser.error("set VALKEY9 to a valkey-server that has valkey-benchmark beside it, or run `bench/run quorum`")
    end_when_told()
    try:
        with tempfile.TemporaryDirectory(prefix="bench-quorum-") as name, Group(Path(name), quorum=True).running() as quorum:
            if options.only != "recovery":
                with Group(Path(name)).running() as plain, Group(Path(name), os.environ.get("PEER") or valkey).running() as peer:
                    measure_throughput(quorum, plain, peer, Path(valkey).with_name("valkey-benchmark"), options)
            if options.only != "throughput":
                measure_recovery(quorum, options.rounds)
    except Unmet as problem:
        sys.exit(f"The benchmark failed: {problem}")


if __name__ == "__main__":
    main()
