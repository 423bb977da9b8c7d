"""Sentinel failovers after a crash and on command."""
import argparse
import contextlib
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import failover

from .plan import Plan
from .pool import Pool
from .programs import Program
from .results import Results

DOWN_AFTER_MS = 1000
KILL, RESTART, PLANNED = "failover/kill", "failover/restart", "failover/planned"
CASES = {KILL: "kill -9 of the master", RESTART: "Restart of the killed master", PLANNED: "Planned failover"}
FIRST_WRITE = "kill to the first write on the new master, ms"
SWITCH = "detection to +switch-master, ms"
LAST_SENTINEL = "first to last sentinel's +switch-master, ms"
REJOIN = "restart without a dump to synchronized replica, ms"
GAP = "longest gap between writes, ms"
LOST = "acknowledged writes lost"
# The names that failover.py uses.
METRICS = {KILL: {FIRST_WRITE: "death to first write", SWITCH: "detection to +switch-master",
                  LAST_SENTINEL: "last sentinel after the first", LOST: "lost"},
           RESTART: {REJOIN: "return to link up"},
           PLANNED: {GAP: "longest pause between writes", LOST: "lost"}}


def method(plan: Plan) -> str:
    return (f"A new master, two replicas and three sentinels for each round, with quorum 2 and `down-after-milliseconds {DOWN_AFTER_MS}`."
            " One client writes continuously. It subscribes to all sentinels, and changes servers on the first `+switch-master`."
            " Detection is the first `+sdown`. A planned failover is `SENTINEL FAILOVER`, with `COORDINATED` for Valkey; Redis has no such"
            " option. Vedette's servers run cold, with `warm-up no`, because their warm-ups would compete for the cores during the"
            f" failover. Rounds: {plan.restart_rounds}.")


def kill(deployment: failover.Family, restart: bool) -> dict[str, float]:
    master = deployment.nodes[0]

    def restart_without_dump() -> float:
        Path(master.directory, "dump.rdb").unlink()
        began = time.monotonic()
        master.start()
        return began

    return dict(failover.accident(deployment, master.kill, restart_without_dump if restart else None))


def start_all(stack: contextlib.ExitStack, programs: Sequence[Program]) -> list[failover.Family]:
    """Starts the deployments at the same time, because each mostly waits for its sentinels to find each other."""
    def start(program: Program) -> failover.Family:
        options = argparse.Namespace(down_after=DOWN_AFTER_MS, clustered=False)
        deployment = failover.Family("peer", options, program.path, "warm-up no\n" if program.is_vedette else "")
        stack.callback(deployment.end)
        return deployment

    with ThreadPoolExecutor(len(programs)) as threads:
        return list(threads.map(start, programs))


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    pool.close()
    # A restart continues the scenario of a kill.
    for together in filter(None, [[case for case in cases if case != PLANNED], [case for case in cases if case == PLANNED]]):
        for _ in range(plan.restart_rounds):
            with contextlib.ExitStack() as stack:
                # Vedette is first, so that its JVMs have exited before the peers are measured.
                for program, group in zip(pool.programs, start_all(stack, pool.programs)):
                    found = failover.planned(group, await_replicas=False) if PLANNED in together else kill(group, RESTART in cases)
                    group.end()
                    for case in together:
                        metrics = {metric: found.get(key, failover.NEVER) for metric, key in METRICS[case].items()}
                        results.add(case, CASES[case], program.name, metrics)
