"""Throughput in the first seconds of a new process, before the JIT has compiled the request path."""
from collections.abc import Sequence

from fixture.deployment import Deployment

from . import commands, rounds
from .plan import Plan, turns
from .pool import Pool
from .results import Results, pipelining

CASE = "cold/first-round"
CASES = [CASE]
DEPTH = 16


def method(plan: Plan) -> str:
    return (f"Each of {plan.schedule} starts a new, empty server, and begins with its first reply. The load is that of the commands"
            " on a warm server.")


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for program in turns(pool.programs, plan.rounds):
        with Deployment() as deployment:
            server = deployment.server(program, warm_up=plan.warm_up).ready()
            metrics = rounds.throughput(server, plan.seconds, commands.SET, DEPTH, plan.scaled(rounds.KEYS))
        results.add(CASE, f"SET on a cold server, {pipelining(DEPTH)}", program.name, metrics)
