"""Application workloads: writes with replicas or an AOF, scripts, streams, hashes and a cache."""
import contextlib
import hashlib
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from fixture.node import Node
from fixture.resp import encode
from fixture.waiting import require

from . import jit, probes, rounds, traffic
from .commands import SET
from .plan import Plan
from .pool import Pool, reset
from .results import RATE, Metrics, Results, pipelining
from .traffic import KEY
from .usage import cpu_seconds

KEYS = 100_000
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
    clients: int = rounds.CLIENTS


def evalsha(title: str, script: str, arguments: tuple[str, ...], key_type: str) -> Workload:
    return Workload(title, ("EVALSHA", hashlib.sha1(script.encode()).hexdigest(), *arguments), key_type, script=script)


WORKLOADS = {
    "plain": Workload("SET without replicas or an AOF", SET, "string", (64, 16, 1)),
    "replicas": Workload("SET with two replicas", SET, "string", replicas=2),
    "always": Workload("SET with appendfsync always", SET, "string", (1,), appendfsync="always"),
    "always-1": Workload("SET with appendfsync always, one client", SET, "string", (1,), appendfsync="always", clients=1),
    "always-500": Workload("SET with appendfsync always, 500 clients", SET, "string", (1,), appendfsync="always", clients=500),
    "everysec": Workload("SET with appendfsync everysec", SET, "string", (64, 16, 1), appendfsync="everysec"),
    "scripts/counter": evalsha("Counter script", COUNTER, ("1", KEY, "600000"), "string"),
    "scripts/job-queue": evalsha("Job-queue script", JOB_QUEUE, ("3", KEY, "waiting", "events", JOB), "hash"),
    "xadd": Workload("XADD with MAXLEN", ("XADD", "key:events", "MAXLEN", "~", "1000", "*", "user", "__rand_int__"), "stream"),
    "hset": Workload("HSET of three fields", HSET, "hash"),
    "hgetall": Workload("HGETALL", ("HGETALL", KEY), "hash", fill=HSET),
    "set-ex": Workload("SET EX of 200 bytes", ("SET", KEY, "x" * 200, "EX", "600"), "string"),
}
CASES = {f"workloads/{name}/p{depth}": (workload, depth) for name, workload in WORKLOADS.items() for depth in workload.depths}


def method(plan: Plan) -> str:
    return (f"`redis-benchmark` with {rounds.CLIENTS} clients and {plan.scaled(KEYS):,} random keys, in {plan.schedule}."
            f" The job-queue script decodes and encodes JSON, and calls HSET, ZADD and XADD. {jit.METHOD}")


@contextlib.contextmanager
def configured(workload: Workload, group: Sequence[Node], keys: int) -> Iterator[None]:
    """Prepares a master and its replicas. Afterwards, verifies their data and resets them."""
    master, *replicas = group
    if workload.script:
        master.call("SCRIPT", "LOAD", workload.script)
    # Every key exists from the start, so that a server with more unmeasured rounds has no more data than the others.
    request = encode(*(workload.fill or workload.command))
    traffic.feed(master, (request.replace(b"__rand_int__", b"%012d" % key) for key in range(keys)))
    if workload.appendfsync:
        probes.enable_aof(master, workload.appendfsync)
    for replica in replicas:
        replica.replicate(master)
    full_syncs = probes.statistic(master, "sync_full")
    yield
    require(probes.statistic(master, "sync_full") == full_syncs and len({server.call("DBSIZE") for server in group}) == 1,
            f"{master.name}: a replica lost its master during '{workload.title}'")
    sample = next((key for key in (master.call("RANDOMKEY") for _ in range(20)) if key.startswith("key:")), "")
    require(master.call("TYPE", sample) == workload.key_type, f"{master.name}: '{workload.title}' did not write a {workload.key_type}")
    reset(group)


def run(workload: Workload, group: Sequence[Node], depth: int, keys: int, seconds: float) -> Metrics:
    master, *replicas = group
    before, began = sum(map(cpu_seconds, replicas)), time.monotonic()
    metrics = rounds.throughput(master, seconds, workload.command, depth, keys, workload.clients)
    if replicas:
        requests = metrics[RATE] * (time.monotonic() - began)
        for replica in replicas:
            replica.catch_up(master)
        used = sum(map(cpu_seconds, replicas)) - before
        metrics["each replica's CPU µs per request"] = used / len(replicas) / requests * 1e6
    return metrics


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    keys = plan.scaled(KEYS)
    for case in cases:
        workload, depth = CASES[case]
        groups = {group[0]: group for group in pool.groups(1 + workload.replicas)}
        replicas = [replica for group in groups.values() for replica in group[1:]]
        with contextlib.ExitStack() as stack:
            for group in groups.values():
                stack.enter_context(configured(workload, group, keys))
            rounds.compare(case, f"{workload.title}, {pipelining(depth)}", list(groups),
                           lambda master, seconds: run(workload, groups[master], depth, keys, seconds), plan, results, replicas)
