"""Application workloads: writes with replicas or an AOF, scripts, streams, hashes and a cache."""
import contextlib
import functools
import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

import aof
import servers
import throughput

from . import jit
from .plan import Plan, turns
from .pool import Pool, call, info
from .results import CPU, RATE, Results, pipelining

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
    requests: dict[int, int] = field(default_factory=lambda: {16: 750_000, 1: 125_000})  # by pipeline depth
    script: str = ""
    fill: tuple[str, ...] = ()
    appendfsync: str = ""
    replicas: int = 0


def evalsha(title: str, script: str, arguments: tuple[str, ...], key_type: str, requests: dict[int, int]) -> Workload:
    return Workload(title, ("EVALSHA", hashlib.sha1(script.encode()).hexdigest(), *arguments), key_type, requests, script)


WORKLOADS = {
    "replicas": Workload("SET with two replicas", SET, "string", replicas=2),
    "always": Workload("SET with appendfsync always", SET, "string", {1: 125_000}, appendfsync="always"),
    "everysec": Workload("SET with appendfsync everysec", SET, "string", appendfsync="everysec"),
    "scripts/counter": evalsha("Counter script", COUNTER, ("1", KEY, "600000"), "string", {16: 400_000, 1: 100_000}),
    "scripts/job-queue": evalsha("Job-queue script", JOB_QUEUE, ("3", KEY, "waiting", "events", JOB), "hash", {16: 125_000, 1: 60_000}),
    "xadd": Workload("XADD with MAXLEN", ("XADD", "key:events", "MAXLEN", "~", "1000", "*", "user", "__rand_int__"), "stream"),
    "hset": Workload("HSET of three fields", HSET, "hash"),
    "hgetall": Workload("HGETALL", ("HGETALL", KEY), "hash", fill=HSET),
    "set-ex": Workload("SET EX of 200 bytes", ("SET", KEY, "x" * 200, "EX", "600"), "string"),
}
CASES = {f"workloads/{name}/p{depth}": (workload, depth) for name, workload in WORKLOADS.items() for depth in workload.requests}


def method(plan: Plan) -> str:
    return (f"`redis-benchmark` with {throughput.CLIENTS} clients and {plan.scaled(KEYS):,} random keys; medians of {plan.rounds} rounds."
            " The counter script calls INCR and PEXPIRE. The job-queue script decodes and encodes JSON, and calls HSET, ZADD and XADD."
            " XADD appends to one stream of about 1,000 entries. Replicas share the machine with their master."
            f" An fsync took {aof.sync_seconds() * 1000:.2f} ms on this disk. {jit.METHOD}")


@contextlib.contextmanager
def configured(workload: Workload, group: Sequence[servers.Server], keys: int) -> Iterator[None]:
    """Prepares a master and its replicas. Afterwards, verifies their data and resets them."""
    master, replicas = group[0], group[1:1 + workload.replicas]
    if workload.script:
        master.command("SCRIPT", "LOAD", workload.script)
    if workload.fill:
        throughput.run(master, "", 64, 3, 3 * keys, keys=keys, command=workload.fill)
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


def run(workload: Workload, group: Sequence[servers.Server], depth: int, count: int, keys: int) -> dict[str, float]:
    master, replicas = group[0], group[1:1 + workload.replicas]
    before = sum(replica.cpu_seconds() for replica in replicas)
    rate, cpu = throughput.run(master, "", depth, 3, count, keys=keys, command=workload.command)
    if not replicas:
        return {RATE: rate, CPU: cpu}
    servers.caught_up(master, replicas)
    used = sum(replica.cpu_seconds() for replica in replicas) - before
    return {RATE: rate, CPU: cpu, "each replica's CPU µs per request": used / len(replicas) / count * 1e6}


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    groups, keys = pool.groups(), plan.scaled(KEYS)
    for workload in WORKLOADS.values():
        depths = {case: CASES[case][1] for case in cases if CASES[case][0] is workload}
        if not depths:
            continue
        for group in groups:
            if pool.needs_jit(group[0]):
                with configured(workload, group, keys):
                    for depth, full in workload.requests.items():
                        run(workload, group, depth, plan.scaled(full * (0.8 if workload.script else 0.4)), keys)
        # From here on, all servers receive the same number of requests, so their datasets grow alike.
        with contextlib.ExitStack() as stack:
            for group in groups:
                stack.enter_context(configured(workload, group, keys))
                run(workload, group, 16, plan.requests(max(workload.requests.values()), 16), keys)
            for case, depth in depths.items():
                count = plan.requests(workload.requests[depth], depth)
                runs = [jit.repeat_until_compiled([server.process.pid for server in group],
                                                  functools.partial(run, workload, group, depth, count, keys), plan.warm_up)
                        for group in groups]
                for group, done in zip(groups, runs):
                    if done < max(runs):
                        run(workload, group, 16, (max(runs) - done) * count, keys)
                for group in turns(groups, plan.rounds):
                    pool.await_idle()
                    metrics = run(workload, group, depth, count, keys)
                    results.add(case, f"{workload.title}, {pipelining(depth)}", group[0].name, metrics)
