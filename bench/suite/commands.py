"""Ten commands of redis-benchmark at three pipeline depths."""
import functools
from collections.abc import Iterator, Sequence

from fixture.node import Node
from fixture.waiting import require

from . import jit, rounds, traffic
from .plan import Plan
from .pool import Pool
from .results import RATE, Metrics, Results, pipelining

VALUE = "xxx"
SET, GET = ("SET", traffic.KEY, VALUE), ("GET", traffic.KEY)
TESTS = ("set", "get", "incr", "lpush", "rpop", "sadd", "hset", "zadd", "lrange_100", "mset")
CASES = {f"commands/{test}/p{depth}": (test, depth) for test in TESTS for depth in (64, 16, 1)}
POPS_PER_SECOND_MAX = {1: 500_000, 16: 4_000_000, 64: 8_000_000}  # by pipeline depth
LIST_BYTES_MAX = 2**30
COUNTS = {"set": ("DBSIZE",), "sadd": ("SCARD", "myset"), "hset": ("HLEN", "myhash"), "zadd": ("ZCARD", "myzset")}


def method(plan: Plan) -> str:
    sizes = " and ".join(f"{size}-byte" for size in plan.value_sizes)
    return (f"`redis-benchmark` with {rounds.CLIENTS} clients, {sizes} values and {plan.key_count(rounds.KEYS):,} random"
            f" keys, in {plan.schedule}. CPU is the user and system time of the whole server process. {jit.METHOD}")


def run(server: Node, seconds: float, test: str, depth: int, keys: int, size: int) -> Metrics:
    server.call("DEL", "mylist")
    if test in ("lpush", "rpop"):
        seconds = min(seconds, LIST_BYTES_MAX / size / POPS_PER_SECOND_MAX[depth])
    elements = {"lrange_100": 2000, "rpop": int((seconds + min(0.5, seconds)) * POPS_PER_SECOND_MAX[depth])}.get(test, 0)
    if elements:
        traffic.send(server.port, traffic.numbered(("RPUSH", "mylist", *["x" * size] * 1000), elements // 1000))
    command = ("LRANGE", "mylist", "0", "99") if test == "lrange_100" else ("-t", test, "-d", str(size))
    metrics = rounds.throughput(server, seconds, command, depth, keys)
    if elements or test == "lpush":
        require(len(server.call("LRANGE", "mylist", 0, 99)) == 100, f"{server.name} has too short a list at the end of the round")
    return metrics


def verify(server: Node, test: str, keys: int, size: int) -> None:
    """A rate of wrong replies would mean nothing."""
    require(server.call("STRLEN", f"key:{1:012}") == size, f"{server.name} stores a value of the wrong size")
    require(test not in COUNTS or 1 <= server.call(*COUNTS[test]) <= keys, f"{server.name} has the wrong count after {test}")
    with server.connect() as connection:
        replies = connection.pipeline([("INCR", "n"), ("INCR", "n"), ("LPUSH", "l", "a", "b"), ("RPOP", "l"), ("DEL", "n", "l")])
    require(replies == [1, 2, 2, "a", 2], f"{server.name} replies {replies}")


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    masters, keys = pool.masters(), plan.key_count(rounds.KEYS)
    for size in plan.value_sizes:
        suffix, label = ("", "") if size == len(VALUE) else (f"/{size}b", f" of {size} B")
        for server in masters:
            traffic.fill(server, keys, size)
        for case in cases:
            test, depth = CASES[case]
            load = functools.partial(run, test=test, depth=depth, keys=keys, size=size)
            rounds.compare(case + suffix, f"{test.upper()}{label}, {pipelining(depth)}", masters, load, plan, results)
            for server in masters:
                verify(server, test, keys, size)
                server.call("DEL", "mylist", "myset", "myhash", "myzset")
        for server in masters:
            server.call("FLUSHALL")


def shortfalls(plan: Plan, results: Results) -> Iterator[str]:
    for row in results.section("commands"):
        least = plan.least_ratios.get(row.depth)
        for peer in results.peers:
            if least and row.metric == RATE and (ratio := row.ratio(peer) or 0) < least:
                yield f"{row.title}: {ratio:.2f} times the rate of {peer}; the minimum is {least}"
