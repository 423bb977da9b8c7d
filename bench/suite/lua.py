"""Lua scripts as libraries use them: BullMQ itself, a rate limiter, and string handling."""
import functools
import os
import subprocess
import time
from collections.abc import Sequence

from fixture.node import Node

from . import jit, rounds, traffic
from .plan import Plan
from .pool import Pool, reset
from .programs import HOME
from .results import OPERATIONS, Metrics, Results
from .usage import cpu_seconds

NPM_PACKAGES = ["bullmq@6.9.0", "ioredis@6.2.0"]
NODE_MODULES = HOME / "target/bench/npm/node_modules"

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

BULLMQ = "lua/bullmq"
CASES = {BULLMQ: ("BullMQ job", ""), "lua/rate-limiter": ("Rate limiter", RATE_LIMITER), "lua/strings": ("Strings", STRINGS)}


def method(plan: Plan) -> str:
    return (f"{plan.schedule} or more; CPU is that of the whole server process. A BullMQ job is added, taken and completed with"
            f" `{NPM_PACKAGES[0]}` by one worker with a concurrency of 50; the rate includes starting Node.js. The rate limiter is"
            " a token bucket that calls TIME, HMGET, HSET and EXPIRE. The last script builds 20 strings, joins them and parses them with"
            f" `gmatch`. Those two run from `redis-benchmark` with 50 clients, a pipeline of 16 and 10,000 keys. {jit.METHOD}")


def run_script(server: Node, seconds: float, script: str) -> Metrics:
    command = ("EVALSHA", server.call("SCRIPT", "LOAD", script), "1", traffic.KEY, "100", "10")
    return rounds.throughput(server, seconds, command, depth=16, keys=10_000)


def run_jobs(server: Node, seconds: float, batch: int) -> Metrics:
    cpu, began, jobs = cpu_seconds(server), time.monotonic(), 0
    while time.monotonic() - began < seconds:
        subprocess.run(["node", HOME / "bench/bullmq-jobs.cjs", str(server.port), str(batch)],
                       env={**os.environ, "NODE_PATH": str(NODE_MODULES)}, check=True, timeout=300)
        jobs += batch
    return {OPERATIONS: jobs / (time.monotonic() - began), "CPU µs per operation": (cpu_seconds(server) - cpu) / jobs * 1e6}


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    if BULLMQ in cases and not (NODE_MODULES / "bullmq").is_dir():
        subprocess.run(["npm", "install", "--silent", "--ignore-scripts", "--prefix", NODE_MODULES.parent, *NPM_PACKAGES], check=True)
    for case in cases:
        title, script = CASES[case]
        run = functools.partial(run_script, script=script) if script else functools.partial(run_jobs, batch=100 * plan.scaled(60, 1))
        rounds.compare(case, title, pool.masters(), run, plan, results)
        reset(pool.masters())
