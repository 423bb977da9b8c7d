"""Ten commands of redis-benchmark at three pipeline depths."""
from collections.abc import Sequence

import throughput

from .plan import Plan, turns
from .pool import Pool, call
from .results import CPU, RATE, Results, pipelining

VALUE_BYTES = 3
CASES = {f"commands/{command}/p{depth}": (command, depth) for command in throughput.COMMANDS for depth in (64, 16, 1)}


def method(plan: Plan) -> str:
    return (f"`redis-benchmark` with {throughput.CLIENTS} clients, {VALUE_BYTES}-byte values and {plan.scaled(throughput.KEYS):,} random"
            f" keys; medians of {plan.rounds} rounds. CPU is the user and system time of the whole server process. Means are geometric.")


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    masters = [group[0] for group in pool.groups()]
    keys = plan.scaled(throughput.KEYS)
    counts = {case: plan.requests(throughput.requests(*CASES[case]), CASES[case][1]) for case in cases}
    for server in masters:
        if pool.needs_jit(server):
            for command in dict.fromkeys(CASES[case][0] for case in cases):
                throughput.run(server, command, 16, VALUE_BYTES, plan.scaled(throughput.requests(command, 16) / 2), keys=keys)
            call(server, "FLUSHALL")
        throughput.run(server, "set", 64, VALUE_BYTES, keys, keys=keys)
    for case in cases:
        (command, depth), count = CASES[case], counts[case]
        for server in masters:
            # redis-benchmark sends up to one more pipeline per client than requested, so RPOP needs spare elements.
            throughput.prepare(server, command, depth, VALUE_BYTES, count, plan.rounds + 1)
        for server in turns(masters, plan.rounds):
            pool.await_idle()
            rate, cpu = throughput.run(server, command, depth, VALUE_BYTES, count, keys=keys)
            results.add(case, f"{command.upper()}, {pipelining(depth)}", server.name, {RATE: rate, CPU: cpu})
        for server in masters:
            throughput.check(server, command, VALUE_BYTES, count)
            call(server, "DEL mylist myset myhash myzset")
    for server in masters:
        call(server, "FLUSHALL")
