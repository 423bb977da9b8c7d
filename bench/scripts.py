#!/usr/bin/env python3
"""EVALSHA beside a peer: a rate limiter, BullMQ jobs, and a script that only builds and parses strings.

The servers take turns in each round, and the results are medians. BullMQ is installed from npm into target/bench.

Usage: [PEER=valkey-server] bench/scripts.py [--rounds N] [--before OTHER_CHECKOUT]
"""
import argparse
import contextlib
import os
import statistics
import subprocess
import time
from collections.abc import Callable

import servers

NPM_PACKAGES = ["bullmq@6.9.0", "ioredis@6.2.0"]
NPM_PREFIX = os.path.join(servers.HOME, "target", "bench", "npm")
WARM_UP_ROUNDS = 5

RATE_LIMITER = """
local capacity, per_second = tonumber(ARGV[1]), tonumber(ARGV[2])
local time = redis.call('TIME')
local now = time[1] + time[2] / 1e6
local bucket = redis.call('HMGET', KEYS[1], 'tokens', 'at')
local tokens = math.min(capacity, (tonumber(bucket[1]) or capacity) + (now - (tonumber(bucket[2]) or now)) * per_second)
local allowed = tokens >= 1
if allowed then tokens = tokens - 1 end
redis.call('HSET', KEYS[1], 'tokens', tokens, 'at', now)
redis.call('EXPIRE', KEYS[1], 60)
return {allowed and 1 or 0, math.floor(tokens)}
"""

STRINGS = """
local fields, sum = {}, 0
for i = 1, 20 do fields[i] = KEYS[1] .. i .. '=' .. i end
for value in string.gmatch(table.concat(fields, ';'), '=(%d+)') do sum = sum + value end
return sum
"""

# A workload runs once against a server and returns the number of operations.
Workload = Callable[[servers.Server], int]


def evalsha(script: str, requests: int) -> Workload:
    """Sends the script from 50 clients with a pipeline of 16, on 10,000 keys. An error reply fails the run."""
    def run(server: servers.Server) -> int:
        sha = server.command("SCRIPT", "LOAD", script)
        subprocess.run(["redis-benchmark", *server.load_options, "-q", "-n", str(requests), "-P", "16", "-r", "10000",
                        "EVALSHA", sha, "1", "key:__rand_int__", "100", "10"], check=True, capture_output=True)
        return requests
    return run


def install_bullmq() -> None:
    if not os.path.isdir(os.path.join(NPM_PREFIX, "node_modules", "bullmq")):
        subprocess.run(["npm", "install", "--silent", "--ignore-scripts", "--prefix", NPM_PREFIX, *NPM_PACKAGES], check=True)


def bullmq(jobs: int) -> Workload:
    """Adds and completes jobs with the real client."""
    def run(server: servers.Server) -> int:
        subprocess.run(["node", os.path.join(servers.HOME, "bench", "bullmq-jobs.cjs"), str(server.port), str(jobs)],
                       env={**os.environ, "NODE_PATH": os.path.join(NPM_PREFIX, "node_modules")}, check=True, timeout=300)
        return jobs
    return run


def measure(workload: Workload, server: servers.Server) -> tuple[float, float]:
    """Returns operations per second, and microseconds of the command thread's CPU time per operation."""
    cpu, start = server.loop_seconds(), time.monotonic()
    operations = workload(server)
    return operations / (time.monotonic() - start), (server.loop_seconds() - cpu) * 1e6 / operations


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--before", help="a built checkout of another version to measure too")
    arguments = parser.parse_args()
    install_bullmq()

    workloads = {"rate limiter": evalsha(RATE_LIMITER, 40_000), "BullMQ job": bullmq(2_000),
                 "strings": evalsha(STRINGS, 16_000)}
    with contextlib.ExitStack() as stack:
        # The unmeasured rounds warm up the JIT.
        checkouts = {"before": arguments.before, "vedette": servers.HOME}
        running = [stack.enter_context(servers.Server(name, os.path.join(home, "bin", "vedette-server"), ["--warm-up", "no"]))
                   for name, home in checkouts.items() if home]
        running.append(stack.enter_context(servers.Server(servers.PEER_NAME, servers.PEER, servers.peer_options("--warm-up", "no"))))
        print("| workload | server | operations/s | CPU µs per operation | CPU range |\n|---|---|---:|---:|---:|")
        for name, workload in workloads.items():
            rounds = [[measure(workload, server) for server in running] for _ in range(WARM_UP_ROUNDS + arguments.rounds)]
            for server, results in zip(running, zip(*rounds[WARM_UP_ROUNDS:])):
                rates, cpu = zip(*results)
                print(f"| {name} | {server.name} | {statistics.median(rates):,.0f} | {statistics.median(cpu):.1f} "
                      f"| {min(cpu):.1f} to {max(cpu):.1f} |", flush=True)


if __name__ == "__main__":
    main()
