"""Resident memory of a full cache while the sizes and types of its values shift, and after deletes."""
import itertools
import random
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.waiting import require

from . import probes, traffic, usage
from .large import MIXED_SIZES, PEAK, USED
from .plan import Plan
from .pool import Pool
from .programs import Program
from .results import RESIDENT, Results
from .tables import number, table
from .traffic import Batch, Sizes
from .usage import GIB, MIB

CASES = ["eviction"]
MAXMEMORY = "maxmemory, MiB"
EVICTED = "evicted keys"
SETTLE_SECONDS = 10
GROWING_KEYS = 32
# The arguments that add one element, given its number and its bytes.
ELEMENTS: dict[str, Callable[[bytes, bytes], tuple[bytes, ...]]] = {
    "HSET": lambda name, data: (name, data), "ZADD": lambda name, data: (name, name + data), "SADD": lambda name, data: (name + data,),
    "RPUSH": lambda name, data: (data,), "XADD": lambda name, data: (b"*", name, data)}


class Phase(NamedTuple):
    title: str
    sizes: Sizes  # of a whole value
    command: str = "SET"


COLLECTION_SIZES, ELEMENT_SIZES = Sizes(1000, 1_000_000), Sizes(20, 2000)
PHASES = {
    "small": Phase("Strings of 100 to 500 B", Sizes(100, 500)),
    "pages": Phase("Strings of 10 to 40 KB", Sizes(10_000, 40_000)),
    "border": Phase("Strings of 3 to 6 KB", Sizes(3000, 6000)),
    "blobs": Phase("Strings of 500 KB to 1 MB", Sizes(500_000, 1_000_000)),
    "hashes": Phase("Hashes of 1 KB to 1 MB", COLLECTION_SIZES, "HSET"),
    "kilobyte": Phase("Strings of 500 B to 2 KB", Sizes(500, 2000)),
    "zsets": Phase("Sorted sets of 1 KB to 1 MB", COLLECTION_SIZES, "ZADD"),
    "lists": Phase("Lists of 1 KB to 1 MB", COLLECTION_SIZES, "RPUSH"),
    "medium": Phase("Strings of 50 to 200 KB", Sizes(50_000, 200_000)),
    "sets": Phase("Sets of 1 to 20 KB", Sizes(1000, 20_000), "SADD"),
    "streams": Phase("Streams of 1 KB to 1 MB", COLLECTION_SIZES, "XADD"),
    "mixed": Phase("Strings of 100 B to 1 MB", MIXED_SIZES),
}


def phase_seconds(plan: Plan) -> float:
    return plan.eviction_minutes * 60 * plan.scale / len(PHASES)


def settle_seconds(plan: Plan) -> float:
    return min(SETTLE_SECONDS, 2 * phase_seconds(plan))


def method(plan: Plan) -> str:
    return (f"One process with `allkeys-lru` and a `maxmemory` of {plan.cache_gib * plan.scale * 1024:,.0f} MiB runs {len(PHASES)} phases"
            f" of {phase_seconds(plan):.3g} s. In the first third of a phase, {traffic.WRITERS} clients write half of `maxmemory`, so that"
            " old and new sizes coexist. Then they write at full speed. Collections grow by elements of 20 B to 2 KB. A peak is the"
            f" kernel's high-water mark for the whole process. Memory after deletes is read {settle_seconds(plan):.3g} s later, without"
            " MEMORY PURGE.")


def collections(phase: Phase, seed: int) -> Iterator[Batch]:
    """Grows GROWING_KEYS collections side by side, and replaces each with a new key when it has reached its size."""
    source, numbers = random.Random(seed), itertools.count()
    elements = [source.randbytes(ELEMENT_SIZES.draw(source)) for _ in range(1000)]
    command, arguments = phase.command.encode(), ELEMENTS[phase.command]
    per_request, reply_lines = (1, 2) if phase.command == "XADD" else (4, 1)

    def requests() -> Iterator[bytes]:
        while True:
            key, missing = b"%b:%d" % (command, next(numbers)), phase.sizes.draw(source)
            while missing > 0:
                added = source.choices(elements, k=per_request)
                missing -= sum(map(len, added))
                yield traffic.encode(command, key, *(part for data in added for part in arguments(b"%d" % source.getrandbits(30), data)))

    for batch in zip(*(requests() for _ in range(GROWING_KEYS))):
        yield Batch(batch, reply_lines * GROWING_KEYS)


def writes(phase: Phase, maxmemory: int, seed: int) -> Iterator[Batch]:
    if phase.command == "SET":
        return traffic.strings(phase.sizes, int(4 * maxmemory / phase.sizes.mean), seed)
    return collections(phase, seed)


def slow_start(batches: Iterable[Batch], total_bytes: float, seconds: float) -> Iterator[Batch]:
    """Spreads the first `total_bytes` over the given time, and does not delay the rest."""
    began, sent = time.monotonic(), 0
    for batch in batches:
        yield batch
        if sent < total_bytes:
            sent += sum(map(len, batch.buffers))
            time.sleep(max(0, began + seconds * min(1, sent / total_bytes) - time.monotonic()))


def delete(server: Node, pattern: str) -> None:
    with server.connect() as connection:
        cursor = None
        while cursor != "0":
            cursor, keys = connection.call("SCAN", cursor or "0", "MATCH", pattern, "COUNT", 1000)
            if keys:
                connection.call("DEL", *keys)


def measure_server(program: Program, plan: Plan) -> Iterator[tuple[str, str, dict[str, float]]]:
    """Yields the name, title and metrics of each step as it finishes."""
    maxmemory, seconds, evicted = int(plan.cache_gib * plan.scale * GIB), phase_seconds(plan), 0
    with Deployment() as deployment:
        server = deployment.server(program, f"maxmemory {maxmemory}", "maxmemory-policy allkeys-lru", warm_up=plan.warm_up).ready()

        def full(peak_mib: float) -> dict[str, float]:
            nonlocal evicted
            before, evicted = evicted, probes.statistic(server, "evicted_keys")
            return {PEAK: peak_mib, USED: probes.used_mib(server), MAXMEMORY: maxmemory / MIB, EVICTED: evicted - before}

        for seed, (name, phase) in enumerate(PHASES.items()):
            with traffic.sending(server.port, slow_start(writes(phase, maxmemory, seed), maxmemory / 2, seconds / 3)):
                time.sleep(seconds)
            yield name, phase.title, full(usage.take_peak_mib(server))
        require(evicted, f"{program.name} evicted no key; use more minutes or a smaller size")
        with traffic.sending(server.port, writes(PHASES["mixed"], maxmemory, len(PHASES))):
            _, peak = probes.snapshot(server, program)
        yield "snapshot", "The same during a snapshot", full(peak)
        for name, title, pattern in [("thinned", "After deleting 9 in 10 keys", "*[1-9]"), ("emptied", "After deleting all keys", "*")]:
            delete(server, pattern)
            time.sleep(settle_seconds(plan))
            yield name, title, {RESIDENT: usage.resident_mib(server), USED: probes.used_mib(server)}


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for program in pool.programs if plan.eviction_on_peers else pool.programs[:1]:
        for name, title, metrics in measure_server(program, plan):
            results.add(f"eviction/{name}", title, program.name, metrics)
            print(f"{title}, {program.name}: " + "; ".join(f"{name}: {number(value)}" for name, value in metrics.items()), flush=True)


def phase_table(results: Results) -> str:
    """Returns one table for each measured server."""
    def line(case: str, title: str, server: str) -> list[str]:
        found = {row.metric: row.median(server) for row in results.rows if row.case == case}
        if PEAK not in found:
            return [title, number(found[USED]), number(found[RESIDENT]), ""]
        return [title, number(found[USED]), number(found[PEAK]), f"{found[PEAK] / found[MAXMEMORY]:.2f}"]

    rows = [row for row in results.section("eviction") if row.metric == USED]
    return "\n\n".join(table([server, "`used_memory`, MiB", "Resident MiB", "Peak / `maxmemory`"],
                             [line(row.case, row.title, server) for row in rows]) for server in rows[0].samples)
