"""Sentinel failovers after a crash and on command."""
import argparse
import time
from collections.abc import Sequence
from pathlib import Path

import failover

from .plan import Plan, turns
from .pool import Pool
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
            " One client writes continuously and follows the sentinels. Detection is the first `+sdown`. A planned failover is"
            " `SENTINEL FAILOVER` without options. Vedette's servers run cold, with `warm-up no`, because their warm-ups would compete"
            f" for the cores during the failover. Rounds: {plan.restart_rounds}.")


def kill(deployment: failover.Family, restart: bool) -> dict[str, float]:
    master = deployment.nodes[0]

    def restart_without_dump() -> float:
        Path(master.directory, "dump.rdb").unlink()
        began = time.monotonic()
        master.start()
        return began

    return dict(failover.accident(deployment, master.kill, restart_without_dump if restart else None))


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    pool.close()
    options = argparse.Namespace(down_after=DOWN_AFTER_MS, clustered=False)
    # A restart continues the scenario of a kill.
    for together in filter(None, [[case for case in cases if case != PLANNED], [case for case in cases if case == PLANNED]]):
        for program in turns(pool.programs, plan.restart_rounds):
            deployment = failover.Family("peer", options, program.path, "warm-up no\n" if program.is_vedette else "")
            try:
                found = failover.planned(deployment, await_replicas=False) if PLANNED in together else kill(deployment, RESTART in cases)
            finally:
                deployment.end()
            for case in together:
                metrics = {metric: found.get(key, failover.NEVER) for metric, key in METRICS[case].items()}
                results.add(case, CASES[case], program.name, metrics)
