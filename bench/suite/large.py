"""Gigabytes of data in several shapes: throughput, latency, memory, a snapshot under writes and a restart."""
import base64
import contextlib
import random
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from fixture.deployment import Deployment
from fixture.node import SLOW_LIMIT_S
from fixture.waiting import require, until

from . import probes, traffic, usage
from .plan import Plan
from .pool import Pool
from .programs import Program
from .results import P99, RATE, Results
from .tables import number
from .traffic import KEY, RANDOM

DEFAULT_GIB = 3
USED = "used_memory, MiB"
PEAK = "peak resident MiB"
SNAPSHOT = "snapshot under writes, s"
SNAPSHOT_PEAK = "peak resident MiB during the snapshot"
RESTART = "restart, s"
COUNT = "__count__"
MIXED_SIZES = traffic.Sizes(100, 1_000_000)
FILLED_SHARE = 0.7  # of the key range of a cache, which is about twice its maxmemory


@dataclass(frozen=True)
class Shape:
    title: str
    write: tuple[str, ...]
    per_gib: int  # the range of keys or elements
    depth: int = 1
    evicts: bool = False
    length: tuple[str, ...] = ("DBSIZE",)  # counts the keys or elements
    read: tuple[str, ...] = ()  # measured instead of the write
    sizes: traffic.Sizes | None = None  # for values of varying size, which redis-benchmark cannot send
    published_gib: float = DEFAULT_GIB  # less for some shapes, to limit the length of a published run

    def command(self, count: int) -> list[str]:
        return [str(count) if argument == COUNT else argument for argument in self.write]

    def dataset(self, count: int) -> Iterator[traffic.Batch]:
        if self.sizes:
            return traffic.limited(traffic.strings(self.sizes, count, seed=1), count * self.sizes.mean)
        return traffic.numbered(self.command(count), int(count * FILLED_SHARE) if self.evicts else count)

    def load(self, port: int, count: int) -> contextlib.AbstractContextManager[traffic.Running]:
        if self.sizes:
            return traffic.sending(port, traffic.strings(self.sizes, count, seed=2))
        return traffic.repeating(port, self.read or self.command(count), traffic.WRITERS, self.depth, count)


PAGES = "large/pages"
SET_PAGE = ("SET", KEY, "x" * 20_000)
BLOB = base64.b64encode(random.Random(0).randbytes(450_000)).decode()
CASES = {
    PAGES: Shape("SET of 20 KB, LRU", SET_PAGE, 100_000, 4, evicts=True),
    "large/reads": Shape("GET of 20 KB", SET_PAGE, 52_000, 4, read=("GET", KEY)),
    "large/blobs": Shape("SET of 600 KB, LRU", ("SET", KEY, BLOB), 3_400, evicts=True),
    "large/mixed": Shape("SET of 100 B to 1 MB, LRU", ("SET",), 20_000, evicts=True, sizes=MIXED_SIZES, published_gib=1),
    "large/sessions": Shape("SET of 300 B with a TTL", ("SET", f"s:{RANDOM}", "x" * 300, "EX", "3600"), 3_100_000, 32),
    "large/big-hash": Shape("One hash, 200 B values", ("HSET", "big", f"f:{RANDOM}", "x" * 200), 3_800_000, 32, length=("HLEN", "big")),
    "large/big-zset": Shape("One sorted set, 500 B members", ("ZADD", "big", RANDOM, RANDOM + "x" * 488), 1_700_000, 32,
                            length=("ZCARD", "big"), published_gib=1),
    "large/big-stream": Shape("One stream, 500 B entries", ("XADD", "big", "MAXLEN", "~", COUNT, "*", "event", RANDOM + "x" * 488),
                              1_900_000, 32, length=("XLEN", "big"), published_gib=1),
}


def method(plan: Plan) -> str:
    return ("One server runs at a time, with default settings and no save points. LRU is `allkeys-lru` with the given size as `maxmemory`,"
            f" and twice as many keys as fit. After the data is loaded, {traffic.WRITERS} clients overwrite it at random, or append to the"
            f" capped stream, for {plan.rounds} consecutive rounds of {plan.seconds:g} s. Pipelines hold 32 small values, four of 20 KB,"
            " two of mixed size or one of 600 KB. Mixed sizes are log-uniform; only they and the 600 KB values are incompressible."
            " Latency is that of another client's PING, sent every 2 ms. The writes continue during one BGSAVE, in which a peer's memory"
            " includes its child's copy-on-write pages. Then the server is killed and loads that dump. Loading the data is the only"
            " warm-up that the JVM gets before the first round, and the restart is cold.")


def measure_shape(shape: Shape, gib: float, program: Program, plan: Plan) -> Iterator[dict[str, float]]:
    """Yields the metrics of each step as it finishes."""
    count = max(10, int(shape.per_gib * gib))
    limit = [f"maxmemory {int(gib * usage.GIB)}", "maxmemory-policy allkeys-lru"] if shape.evicts else []
    with Deployment() as deployment:
        server = deployment.server(program, *limit, warm_up=plan.warm_up).ready()
        port, began = server.port, time.monotonic()
        with traffic.sending(port, shape.dataset(count)) as running, probes.pinging(server) as millis:
            until("the data to load", lambda: not running(), SLOW_LIMIT_S, 0.05)
        yield {"loading, s": time.monotonic() - began, "p99 while loading, ms": probes.p99(millis)}
        require(shape.evicts or server.call(*shape.length) == count, f"{program.name} lacks some of the loaded data")
        with shape.load(port, count):
            for _ in range(plan.rounds):
                with probes.pinging(server) as millis:
                    rate = probes.rate(server, (shape.read or shape.write)[0], plan.seconds)
                yield {RATE: rate, P99: probes.p99(millis), "longest PING, ms": max(millis)}
            yield {USED: probes.used_mib(server), PEAK: usage.take_peak_mib(server)}
            if shape.read:
                require(server.info("stats")["keyspace_misses"] == "0", f"{program.name} did not find some keys")
                return
            saved = server.call(*shape.length)
            with server.connect() as connection, probes.pinging(server) as millis:
                before = probes.successful_calls(connection, shape.write[0])
                seconds, peak = probes.snapshot(server, program)
                writes = probes.successful_calls(connection, shape.write[0]) - before
        yield {SNAPSHOT: seconds, SNAPSHOT_PEAK: peak, f"{RATE} during the snapshot": writes / seconds,
               "p99 during the snapshot, ms": probes.p99(millis)}
        seconds = probes.restart(server)
        # The number of keys in a cache varies, so the count before BGSAVE only approximates the snapshot's.
        require(server.call(*shape.length) >= (saved / 2 if shape.evicts else count), f"{program.name} lost data in the restart")
        yield {RESTART: seconds}


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for case in cases:
        gib = (plan.dataset_gib or CASES[case].published_gib) * plan.scale
        for program in pool.programs:
            for metrics in measure_shape(CASES[case], gib, program, plan):
                results.add(case, f"{CASES[case].title}, {gib:g} GiB", program.name, metrics)
                print(f"{case}, {program.name}: " + "; ".join(f"{name}: {number(value)}" for name, value in metrics.items()), flush=True)
