#!/usr/bin/env python3
"""The cost of cluster mode on one node that owns all slots: throughput and resident memory beside the same server in
standalone mode. The peer (PEER=path, or redis-server) is measured in both modes in the same run.

Usage: bench/cluster.py [--keys N] [--requests N] [--rounds N] [--no-warm-up]
"""
from __future__ import annotations

import argparse
import contextlib
import subprocess
import time
from collections.abc import Iterator

import servers

CLUSTER_MODE = ("--cluster-enabled", "yes")
VALUE = "x" * 32
SETTLE_SECONDS = 15
THROUGHPUT_RATIO_MIN = 0.9
MEMORY_RATIO_MAX = 1.1

# Name, pipeline depth, share of --requests, command.
CASES = (
    ("GET", 1, 0.1, ("GET", "key:__rand_int__")),
    ("SET", 1, 0.1, ("SET", "key:__rand_int__", VALUE)),
    ("GET, pipeline 16", 16, 1.0, ("GET", "key:__rand_int__")),
    ("SET, pipeline 16", 16, 1.0, ("SET", "key:__rand_int__", VALUE)),
)


def own_all_slots(server: servers.Server) -> None:
    server.command("CLUSTER", "ADDSLOTSRANGE", "0", "16383")
    deadline = time.monotonic() + 30
    while "cluster_state:ok" not in server.command("CLUSTER", "INFO"):
        if time.monotonic() > deadline:
            raise SystemExit("%s does not reach cluster_state:ok" % server.name)
        time.sleep(0.1)


def sets(keys: int) -> Iterator[bytes]:
    """Yields one SET for each key name that redis-benchmark draws."""
    value = VALUE.encode()
    for number in range(keys):
        yield b"*3\r\n$3\r\nSET\r\n$16\r\nkey:%012d\r\n$%d\r\n%s\r\n" % (number, len(value), value)


def rate(server: servers.Server, keys: int, requests: int, pipeline: int, command: tuple[str, ...]) -> float:
    """Returns requests per second. redis-benchmark fails at an error reply."""
    output = subprocess.run(
        ["redis-benchmark", "-p", str(server.port), "-n", str(requests), "-c", "50", "-P", str(pipeline),
         "-r", str(keys), "--csv", *command], capture_output=True, text=True, check=True, timeout=600).stdout
    return float(output.splitlines()[-1].split('","')[1])


def row(name: str, figures: list[float], verdict: bool) -> None:
    ours, ours_in_cluster, peer, peer_in_cluster = figures
    print(f"| {name} | {ours:,.0f} | {ours_in_cluster:,.0f} | {ours_in_cluster / ours:.2f} | {'yes' if verdict else 'NO'} "
          f"| {peer:,.0f} | {peer_in_cluster:,.0f} | {peer_in_cluster / peer:.2f} |", flush=True)


def start(stack: contextlib.ExitStack, warm_up: bool) -> list[servers.Server]:
    """Starts Vedette and the peer, each in standalone mode and then in cluster mode."""
    started = []
    for launch, options in ((servers.starting_vedette, () if warm_up else ("--warm-up", "no")), (servers.redis, ())):
        started.append(stack.enter_context(launch(options)))
        bus = ("--cluster-port", str(servers.free_port()))
        started.append(stack.enter_context(launch((*options, *CLUSTER_MODE, *bus))))
        own_all_slots(started[-1])
    return [server.warmed_up() for server in started]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--keys", type=int, default=5_000_000)
    parser.add_argument("--requests", type=int, default=3_000_000, help="per round of a pipelined case")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--no-warm-up", action="store_true", help="for a quick trial; the figures mean little")
    options = parser.parse_args()

    with contextlib.ExitStack() as stack:
        measured = start(stack, not options.no_warm_up)
        for server in measured:
            servers.feed(server.port, sets(options.keys))
            if int(server.command("DBSIZE")) != options.keys:
                raise SystemExit("%s lacks keys" % server.name)
        time.sleep(0 if options.no_warm_up else SETTLE_SECONDS)

        print(f"{options.keys:,} keys of 16 bytes with values of {len(VALUE)} bytes; 50 clients; medians of {options.rounds}"
              f" alternating rounds. Peer: {servers.PEER}\n")
        print("| | Vedette | in cluster mode | ratio | on target | peer | in cluster mode | ratio |")
        print("|---|---:|---:|---:|---|---:|---:|---:|")
        mebibytes = [server.resident_bytes() / (1 << 20) for server in measured]
        row("Resident memory, MiB", mebibytes, mebibytes[1] <= MEMORY_RATIO_MAX * mebibytes[0])
        for name, pipeline, share, command in CASES:
            requests = int(options.requests * share)
            rounds = [[rate(server, options.keys, requests, pipeline, command) for server in measured]
                      for _ in range(options.rounds)]
            medians = [servers.median(rates) for rates in zip(*rounds)]
            row(name + ", requests/s", medians, medians[1] >= THROUGHPUT_RATIO_MIN * medians[0])


if __name__ == "__main__":
    main()
