"""Resident memory of a new server process, empty and after loading string keys."""
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor

import servers

from .plan import Plan
from .pool import Pool, call
from .results import Results

SETTLE_SECONDS = 3
RESIDENT = "MB resident"
PER_KEY = "bytes per key"
EMPTY = "memory/empty"
# Keys and bytes per value.
CASES = {EMPTY: (0, 0), "memory/1m": (1_000_000, 3), "memory/5m": (5_000_000, 32)}


def method(plan: Plan) -> str:
    return (f"The resident set of the whole process, {SETTLE_SECONDS} seconds after loading keys of 16 bytes into a new, warmed-up"
            f" server. Rounds: {plan.restart_rounds}.")


def settled_bytes(server: servers.Server) -> int:
    time.sleep(SETTLE_SECONDS)
    return int(server.resident_bytes())


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for _ in range(plan.restart_rounds):
        pool.close()
        measure_once(cases, plan, pool, results)


def measure_once(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    """Each dataset gets an unused process. The first server of each group, which later sections use as master, gets the smallest."""
    groups = pool.groups()
    readings = []
    with ThreadPoolExecutor(len(cases) * len(groups)) as threads:
        for index, case in enumerate(reversed(cases)):
            keys, value_bytes = CASES[case]
            keys = plan.scaled(keys) if keys else 0
            for server in (group[-1 - index] for group in groups):
                if keys:
                    servers.fill(server, "--keys", str(keys), "--size", str(value_bytes))
                if int(call(server, "DBSIZE")) != keys:
                    raise SystemExit(f"{server.name} does not have the {keys:,} keys that were loaded.")
                readings.append((case, keys, server, threads.submit(settled_bytes, server)))
    for case, keys, server, reading in reversed(readings):
        title = f"{keys:,} keys, {CASES[case][1]}-byte values" if keys else "An empty server"
        results.add(case, title, server.name, {RESIDENT: reading.result() / 1e6} | ({PER_KEY: reading.result() / keys} if keys else {}))
        call(server, "FLUSHALL")
