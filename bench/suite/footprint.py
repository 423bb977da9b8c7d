"""The memory of a new server process, empty and with each data type."""
import itertools
import statistics
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from fixture.node import Node
from fixture.resp import encode
from fixture.waiting import require

from . import traffic, usage
from .plan import Plan
from .pool import Pool, reset
from .results import RESIDENT, Results


class Dataset(NamedTuple):
    kind: str
    keys: int
    size: int  # the bytes of a string, or the elements of a collection
    element_bytes: int = 12


# An idle server first compacts its heap, and then trims the memory that the JIT compilers have freed.
SETTLE_SECONDS = 10
INSTANCE_COUNT = 10
PER_KEY = "bytes per key"
STRING_KEYS = {"keys": "key:%012d", "shorter keys": "key:%d"}
ADD_COMMANDS = {"hashes": "HSET", "sets": "SADD", "sorted sets": "ZADD", "lists": "RPUSH", "streams": "XADD"}
EMPTY, INSTANCES, ELEMENTS = "memory/empty", "memory/instances", "memory/elements"
DATASETS = {
    EMPTY: Dataset("keys", 0, 0),
    "memory/1m": Dataset("keys", 1_000_000, 3),
    "memory/short-keys": Dataset("shorter keys", 1_000_000, 3),
    "memory/5m-small": Dataset("keys", 5_000_000, 3),
    "memory/5m": Dataset("keys", 5_000_000, 32),
    "memory/hashes": Dataset("hashes", 100_000, 10),
    "memory/sets": Dataset("sets", 1_000_000, 3),
    "memory/sorted-sets": Dataset("sorted sets", 1000, 1000),
    "memory/lists": Dataset("lists", 100_000, 20),
}
CASES = [*DATASETS, INSTANCES, ELEMENTS]


def method(plan: Plan) -> str:
    return (f"The resident set of the whole process, {SETTLE_SECONDS} seconds after loading keys of 16 bytes into a new, warmed-up"
            f" server. Rounds: {plan.single_rounds}.")


def settle(plan: Plan) -> None:
    time.sleep(SETTLE_SECONDS * plan.scale)


def element(data: Dataset, key: int, number: int) -> list[str]:
    """Returns the arguments that add one element. Its text is never a number, which would be stored more compactly."""
    leading = {"hashes": [f"field{number}"], "sorted sets": [f"{(number * 7919 + key) % 100_003}.5"], "streams": [f"{number + 1}", "field"]}
    return [*leading.get(data.kind, []), f"m{key * 31 + number:07}".ljust(data.element_bytes, "x")]


def requests(data: Dataset) -> Iterator[bytes]:
    step = 1 if data.kind == "streams" else 1000
    for key in range(data.keys):
        if data.kind in STRING_KEYS:
            yield encode("SET", STRING_KEYS[data.kind] % key, "x" * data.size)
            continue
        for first in range(0, data.size, step):
            elements = [element(data, key, number) for number in range(first, min(data.size, first + step))]
            yield encode(ADD_COMMANDS[data.kind], f"key:{key:012}", *itertools.chain(*elements))


def fill(server: Node, data: Dataset) -> None:
    traffic.feed(server, requests(data))
    require(server.call("DBSIZE") == data.keys, f"{server.name} does not have the {data.keys:,} keys that were loaded")


def measure_dataset(case: str, plan: Plan, masters: Sequence[Node], results: Results) -> None:
    def settled_mib(server: Node) -> float:
        settle(plan)
        return usage.resident_mib(server)

    data = DATASETS[case]
    keys = plan.scaled(data.keys, 10) if data.keys else 0
    readings = []
    with ThreadPoolExecutor(len(masters)) as threads:
        for server in masters:
            fill(server, data._replace(keys=keys))
            readings.append(threads.submit(settled_mib, server))
    content = f"{data.size}-byte values" if data.kind in STRING_KEYS else f"{data.size:,} elements each"
    title = f"{keys:,} {data.kind}, {content}" if keys else "An empty server"
    for server, reading in zip(masters, readings):
        mib = reading.result()
        results.add(case, title, server.name, {RESIDENT: mib} | ({PER_KEY: mib * usage.MIB / keys} if keys else {}))
    reset(masters)


def measure_instances(plan: Plan, pool: Pool, results: Results) -> None:
    count = plan.scaled(INSTANCE_COUNT, 2)
    for size in range(2, count, 2):
        pool.groups(size)  # more warm-ups at once would starve the compilers of a small machine
    groups = pool.groups(count)
    settle(plan)
    for group in groups:
        mib = statistics.mean(map(usage.proportional_mib, group))
        results.add(INSTANCES, f"Each of {count} empty servers", group[0].name, {"proportional set size, MiB": mib})
    pool.close()


def measure_elements(plan: Plan, masters: Sequence[Node], results: Results) -> None:
    sizes = (1, 10, 100, 1000, plan.scaled(100_000, 2000))
    for kind, length, size, server in itertools.product(ADD_COMMANDS, (12, 100), sizes, masters):
        fill(server, Dataset(kind, 1, size, length))
        used = server.call("MEMORY", "USAGE", f"key:{0:012}", "SAMPLES", 0)
        results.add(f"{ELEMENTS}/{kind}/{length}", f"{kind.capitalize()}, {length}-byte elements", server.name,
                    {f"MEMORY USAGE per element of {size:,}": used / size})
        server.call("FLUSHALL")


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for _ in range(plan.single_rounds):
        for previous, case in zip(["", *cases], cases):
            if previous != EMPTY:
                pool.close()  # each dataset needs an unused process
            if case == INSTANCES:
                measure_instances(plan, pool, results)
            elif case == ELEMENTS:
                measure_elements(plan, pool.masters(), results)
            else:
                measure_dataset(case, plan, pool.masters(), results)
