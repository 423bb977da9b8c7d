"""The latency of one client's replicated SETs, which is highest while the JIT has not compiled the master's code."""
import statistics
import time
from collections.abc import Iterator, Sequence
from dataclasses import replace

from fixture.deployment import BASE_DIRECTIVES
from fixture.group import Group
from fixture.resp import Command
from fixture.waiting import require, until

from . import probes, quorums
from .plan import Plan
from .pool import Pool
from .results import P99, Results

CASE = "single-client/quorum-set"
CASES = [CASE]
MEDIAN = "median, ms"
WRITES = 1000  # more would warm up the code that is being measured
PHASES = {"new": "SET in a new group", "warm": "SET after the warm-up", "promoted": "SET just after a failover"}


def method(plan: Plan) -> str:
    return (f"One client sends {WRITES:,} SETs, one at a time, to a master with two replicas and `appendfsync everysec`. Vedette runs in"
            " quorum mode with its default JIT warm-up; a peer's client pipelines each SET with `WAIT 2`. The failover is a planned one.")


def latencies(group: Group) -> dict[str, float]:
    confirmation: list[Command] = [] if group.layout.quorum else [("WAIT", 2, 0)]
    millis = []
    with group.await_healthy().connect() as connection:
        for number in range(WRITES):
            began = time.perf_counter()
            replies = connection.pipeline([("SET", f"key:{number}", "xxx"), *confirmation])
            millis.append((time.perf_counter() - began) * 1000)
            require(replies in (["OK"], ["OK", 2]), f"a write failed: {replies}")
    return {MEDIAN: statistics.median(millis), P99: probes.p99(millis)}


def phases(group: Group) -> Iterator[str]:
    """Brings the group into each phase, and yields its name."""
    yield "new"
    for server in group.servers:
        server.warmed_up()
    yield "warm"
    former = group.master()
    group.request_failover()
    until("a new master", lambda: group.master() is not former)
    yield "promoted"


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for program in list(pool.programs) * plan.single_rounds:
        with Group(replace(quorums.layout(program), directives=[*BASE_DIRECTIVES, "appendonly yes"], warm_up=plan.warm_up)) as group:
            for phase in phases(group):
                results.add(f"{CASE}/{phase}", PHASES[phase], program.name, latencies(group))
