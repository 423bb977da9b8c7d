"""Ten commands of redis-benchmark at three pipeline depths."""
import functools
import time
from collections.abc import Sequence

import servers
import throughput
from consistency.waiting import require

from . import jit, probes, traffic
from .plan import Plan, turns
from .pool import Pool, call
from .results import CPU, RATE, Results, pipelining

VALUE = "xxx"
SET = ("SET", f"key:{traffic.RANDOM}", VALUE)
CASES = {f"commands/{command}/p{depth}": (command, depth) for command in throughput.COMMANDS for depth in (64, 16, 1)}
POPS_PER_SECOND_MAX = {1: 500_000, 16: 4_000_000, 64: 8_000_000}  # by pipeline depth


def method(plan: Plan) -> str:
    return (f"`redis-benchmark` with {throughput.CLIENTS} clients, {len(VALUE)}-byte values and {plan.scaled(throughput.KEYS):,} random"
            f" keys, in {plan.schedule}. CPU is the user and system time of the whole server process. {jit.METHOD}")


def timed_round(server: servers.Server, command: Sequence[str], depth: int, keys: int, seconds: float) -> dict[str, float]:
    """Runs a command, or `-t NAME` for a test that is built into redis-benchmark."""
    with traffic.repeating(server.port, command, throughput.CLIENTS, depth, keys):
        cpu, began = server.cpu_seconds(), time.monotonic()
        rate = probes.rate(server.port, command[1] if command[0] == "-t" else command[0], seconds)
        require(rate, f"{server.name} completed no request in a whole round")
        return {RATE: rate, CPU: (server.cpu_seconds() - cpu) / (time.monotonic() - began) / rate * 1e6}


def run(server: servers.Server, test: str, depth: int, keys: int, seconds: float) -> dict[str, float]:
    call(server, "DEL mylist")
    elements = {"lrange_100": 2000, "rpop": int((seconds + 0.5) * POPS_PER_SECOND_MAX[depth])}.get(test, 0)
    if elements:
        traffic.send(server.port, traffic.numbered(("RPUSH", "mylist", *[VALUE] * 1000), elements // 1000))
    metrics = timed_round(server, ("LRANGE", "mylist", "0", "99") if test == "lrange_100" else ("-t", test), depth, keys, seconds)
    require(not elements or call(server, "LLEN mylist") != "0", f"{server.name} emptied the list before the end of the round")
    return metrics


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    masters = [group[0] for group in pool.groups()]
    keys = plan.scaled(throughput.KEYS)
    for server in masters:
        traffic.send(server.port, traffic.numbered(SET, keys))
    for case in cases:
        test, depth = CASES[case]
        for server in masters:
            jit.repeat_until_compiled([server.process.pid], functools.partial(run, server, test, depth, keys, plan.warm_up_seconds),
                                      plan.warm_up)
        for server in turns(masters, plan.rounds):
            pool.await_idle()
            results.add(case, f"{test.upper()}, {pipelining(depth)}", server.name, run(server, test, depth, keys, plan.seconds))
        for server in masters:
            throughput.check(server, test, len(VALUE), 1)
            call(server, "DEL mylist myset myhash myzset")
    for server in masters:
        call(server, "FLUSHALL")
