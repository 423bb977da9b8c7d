"""Resident memory of a new server process, empty and after loading string keys."""
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor

import servers
from consistency.waiting import require

from . import traffic
from .plan import Plan
from .pool import Pool, call
from .probes import MIB
from .results import RESIDENT, Results

# An idle server first compacts its heap, and then trims the memory that the JIT compilers have freed.
SETTLE_SECONDS = 10
PER_KEY = "bytes per key"
EMPTY = "memory/empty"
# Keys and bytes per value.
CASES = {EMPTY: (0, 0), "memory/1m": (1_000_000, 3), "memory/5m": (5_000_000, 32)}


def method(plan: Plan) -> str:
    return (f"The resident set of the whole process, {SETTLE_SECONDS} seconds after loading keys of 16 bytes into a new, warmed-up"
            f" server. Rounds: {plan.single_rounds}.")


def settled_bytes(server: servers.Server) -> int:
    time.sleep(SETTLE_SECONDS)
    return int(server.resident_bytes())


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for _ in range(plan.single_rounds):
        for previous, case in zip(["", *cases], cases):
            if previous != EMPTY:
                pool.close()  # each dataset needs an unused process
            measure_case(case, plan, [group[0] for group in pool.groups()], results)


def measure_case(case: str, plan: Plan, masters: Sequence[servers.Server], results: Results) -> None:
    keys, value_bytes = CASES[case]
    keys = plan.scaled(keys) if keys else 0
    readings = []
    with ThreadPoolExecutor(len(masters)) as threads:
        for server in masters:
            if keys:
                traffic.send(server.port, traffic.numbered(("SET", f"key:{traffic.RANDOM}", "x" * value_bytes), keys))
            require(int(call(server, "DBSIZE")) == keys, f"{server.name} does not have the {keys:,} keys that were loaded")
            readings.append(threads.submit(settled_bytes, server))
    title = f"{keys:,} keys, {value_bytes}-byte values" if keys else "An empty server"
    for server, reading in zip(masters, readings):
        results.add(case, title, server.name, {RESIDENT: reading.result() / MIB} | ({PER_KEY: reading.result() / keys} if keys else {}))
        call(server, "FLUSHALL")
