"""Throughput in the first seconds of a new process, before the JIT has compiled the request path."""
from collections.abc import Sequence

import throughput

from . import commands, probes
from .plan import Plan, turns
from .pool import Pool
from .results import Results, pipelining

CASE = "cold/first-round"
DEPTH = 16


def method(plan: Plan) -> str:
    return (f"Each of {plan.schedule} starts a new, empty server, and begins with its first reply. The load is that of the commands"
            " on a warm server.")


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    pool.close()
    for program in turns(pool.programs, plan.rounds):
        with probes.started(program, [], plan.warm_up) as server:
            metrics = commands.timed_round(server, commands.SET, DEPTH, plan.scaled(throughput.KEYS), plan.seconds)
        results.add(CASE, f"SET on a cold server, {pipelining(DEPTH)}", program.name, metrics)
