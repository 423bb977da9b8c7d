"""Lua scripts as libraries use them: BullMQ itself, a rate limiter, and string handling."""
import functools
import time
from collections.abc import Sequence

import scripts

from . import jit
from .plan import Plan, turns
from .pool import Pool, call
from .results import OPERATIONS, Results

BULLMQ = "lua/bullmq"
CASES = {BULLMQ: "BullMQ job", "lua/rate-limiter": "Rate limiter", "lua/strings": "Strings"}


def workload(case: str, plan: Plan) -> scripts.Workload:
    if case == BULLMQ:
        return scripts.bullmq(plan.scaled(6000, 100) // 100 * 100)
    if case == "lua/rate-limiter":
        return scripts.evalsha(scripts.RATE_LIMITER, plan.scaled(80_000, 2000))
    return scripts.evalsha(scripts.STRINGS, plan.scaled(32_000, 2000))


def method(plan: Plan) -> str:
    return (f"{plan.schedule} or more; CPU is that of the whole server process. A BullMQ job is added, taken and completed with"
            f" `{scripts.NPM_PACKAGES[0]}` by one worker with a concurrency of 50; the rate includes starting Node.js. The rate limiter is"
            " a token bucket that calls TIME, HMGET, HSET and EXPIRE. The last script builds 20 strings, joins them and parses them with"
            f" `gmatch`. Those two run from `redis-benchmark` with 50 clients, a pipeline of 16 and 10,000 keys. {jit.METHOD}")


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    if BULLMQ in cases:
        scripts.install_bullmq()
    masters = [group[0] for group in pool.groups()]
    for case in cases:
        run = workload(case, plan)
        for server in masters:
            jit.repeat_until_compiled([server.process.pid], functools.partial(run, server), plan.warm_up)
        for server in turns(masters, plan.rounds):
            pool.await_idle()
            cpu, began = server.cpu_seconds(), time.monotonic()
            operations = 0
            while time.monotonic() - began < plan.seconds:
                operations += run(server)
            rate, used = operations / (time.monotonic() - began), server.cpu_seconds() - cpu
            results.add(case, CASES[case], server.name, {OPERATIONS: rate, "CPU µs per operation": used / operations * 1e6})
        for server in masters:
            call(server, "FLUSHALL")
