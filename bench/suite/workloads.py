"""Application workloads: writes with replicas or an AOF, scripts, streams, hashes and a cache."""
import contextlib
import functools
import hashlib
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

import aof
import servers
import throughput

from . import commands, jit, traffic
from .plan import Plan, turns
from .pool import Pool, call, info
from .results import RATE, Results, pipelining

KEYS = 100_000
KEY = "key:__rand_int__"
SET = ("SET", KEY, "xxx")
HSET = ("HSET", KEY, "name", "Ada Lovelace", "email", "ada@example.com", "visits", "42")

COUNTER = """
local count = redis.call('INCR', KEYS[1])
redis.call('PEXPIRE', KEYS[1], ARGV[1])
return count
"""

JOB_QUEUE = """
local job = cjson.decode(ARGV[1])
job.attempts = job.attempts + 1
redis.call('HSET', KEYS[1], 'name', job.name, 'data', cjson.encode(job), 'priority', job.priority)
redis.call('ZADD', KEYS[2], job.priority, KEYS[1])
return redis.call('XADD', KEYS[3], 'MAXLEN', '~', 1000, '*', 'event', 'added', 'job', KEYS[1])
"""
JOB = '{"name":"send-mail","priority":5,"attempts":0,"data":{"to":"ada@example.com","tags":["welcome","trial"]}}'


@dataclass(frozen=True)
class Workload:
    title: str
    command: tuple[str, ...]
    key_type: str  # of the keys that the workload must leave behind
    depths: tuple[int, ...] = (16, 1)
    script: str = ""
    fill: tuple[str, ...] = ()
    appendfsync: str = ""
    replicas: int = 0


def evalsha(title: str, script: str, arguments: tuple[str, ...], key_type: str) -> Workload:
    return Workload(title, ("EVALSHA", hashlib.sha1(script.encode()).hexdigest(), *arguments), key_type, script=script)


WORKLOADS = {
    "replicas": Workload("SET with two replicas", SET, "string", replicas=2),
    "always": Workload("SET with appendfsync always", SET, "string", (1,), appendfsync="always"),
    "everysec": Workload("SET with appendfsync everysec", SET, "string", appendfsync="everysec"),
    "scripts/counter": evalsha("Counter script", COUNTER, ("1", KEY, "600000"), "string"),
    "scripts/job-queue": evalsha("Job-queue script", JOB_QUEUE, ("3", KEY, "waiting", "events", JOB), "hash"),
    "xadd": Workload("XADD with MAXLEN", ("XADD", "key:events", "MAXLEN", "~", "1000", "*", "user", "__rand_int__"), "stream"),
    "hset": Workload("HSET of three fields", HSET, "hash"),
    "hgetall": Workload("HGETALL", ("HGETALL", KEY), "hash", fill=HSET),
    "set-ex": Workload("SET EX of 200 bytes", ("SET", KEY, "x" * 200, "EX", "600"), "string"),
}
CASES = {f"workloads/{name}/p{depth}": (workload, depth) for name, workload in WORKLOADS.items() for depth in workload.depths}


def method(plan: Plan) -> str:
    return (f"`redis-benchmark` with {throughput.CLIENTS} clients and {plan.scaled(KEYS):,} random keys, in {plan.schedule}."
            f" The job-queue script decodes and encodes JSON, and calls HSET, ZADD and XADD. {jit.METHOD}")


@contextlib.contextmanager
def configured(workload: Workload, group: Sequence[servers.Server], keys: int) -> Iterator[None]:
    """Prepares a master and its replicas. Afterwards, verifies their data and resets them."""
    master, replicas = group[0], group[1:1 + workload.replicas]
    if workload.script:
        master.command("SCRIPT", "LOAD", workload.script)
    # Every key exists from the start, so that a server with more unmeasured rounds has no more data than the others.
    request = traffic.encode(*(argument.encode() for argument in workload.fill or workload.command))
    servers.feed(master.port, (request.replace(b"__rand_int__", b"%012d" % key) for key in range(keys)))
    if workload.appendfsync:
        call(master, f"CONFIG SET appendfsync {workload.appendfsync}", "CONFIG SET appendonly yes")
        aof.rewritten(master)
    for replica in replicas:
        call(replica, f"REPLICAOF 127.0.0.1 {master.port}")
    for replica in replicas:
        with servers.Line(replica) as line:
            servers.up(replica, line)
    full_syncs = info(master, "stats", "sync_full")
    yield
    servers.caught_up(master, replicas)
    if info(master, "stats", "sync_full") != full_syncs or any(call(each, "DBSIZE") != call(master, "DBSIZE") for each in replicas):
        raise SystemExit(f"{master.name}: a replica lost its master during '{workload.title}'.")
    sample = next((key for key in (call(master, "RANDOMKEY") for _ in range(20)) if key.startswith("key:")), "")
    if not sample or call(master, f"TYPE {sample}") != workload.key_type:
        raise SystemExit(f"{master.name}: '{workload.title}' did not write a {workload.key_type}.")
    for replica in replicas:
        call(replica, "REPLICAOF NO ONE", "FLUSHALL")
    call(master, "CONFIG SET appendonly no", "CONFIG SET appendfsync everysec", "FLUSHALL")


def run(workload: Workload, group: Sequence[servers.Server], depth: int, keys: int, seconds: float) -> dict[str, float]:
    master, replicas = group[0], group[1:1 + workload.replicas]
    before, began = sum(replica.cpu_seconds() for replica in replicas), time.monotonic()
    metrics = commands.timed_round(master, workload.command, depth, keys, seconds)
    if replicas:
        requests = metrics[RATE] * (time.monotonic() - began)
        servers.caught_up(master, replicas)
        used = sum(replica.cpu_seconds() for replica in replicas) - before
        metrics["each replica's CPU µs per request"] = used / len(replicas) / requests * 1e6
    return metrics


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    groups, keys = pool.groups(), plan.scaled(KEYS)
    for case in cases:
        workload, depth = CASES[case]
        with contextlib.ExitStack() as stack:
            for group in groups:
                stack.enter_context(configured(workload, group, keys))
                jit.repeat_until_compiled([server.process.pid for server in group],
                                          functools.partial(run, workload, group, depth, keys, plan.warm_up_seconds), plan.warm_up)
            for group in turns(groups, plan.rounds):
                pool.await_idle()
                results.add(case, f"{workload.title}, {pipelining(depth)}", group[0].name, run(workload, group, depth, keys, plan.seconds))
