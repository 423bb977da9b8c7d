"""The latency of one client's replicated SETs, which is highest while the JIT has not compiled the master's code."""
import statistics
import tempfile
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

import quorum
from consistency.resp import Command
from consistency.waiting import eventually, require

from . import probes
from .plan import Plan
from .pool import Pool
from .results import P99, Results

CASE = "single-client/quorum-set"
MEDIAN = "median, ms"
WRITES = 1000  # more would warm up the code that is being measured
PHASES = {"new": "SET in a new group", "warm": "SET after the warm-up", "promoted": "SET just after a failover"}


def method(plan: Plan) -> str:
    return (f"One client sends {WRITES:,} SETs, one at a time, to a master with two replicas and `appendfsync everysec`. Vedette runs in"
            " quorum mode with its default JIT warm-up; a peer's client pipelines each SET with `WAIT 2`. The failover is a planned one.")


def latencies(group: quorum.Group) -> dict[str, float]:
    confirmation: list[Command] = [] if group.quorum else [("WAIT", 2, 0)]
    millis = []
    with probes.connect(group.await_healthy()) as connection:
        for number in range(WRITES):
            began = time.perf_counter()
            replies = connection.pipeline([("SET", f"key:{number}", "xxx"), *confirmation])
            millis.append((time.perf_counter() - began) * 1000)
            require(replies in (["OK"], ["OK", 2]), f"a write failed: {replies}")
    return {MEDIAN: statistics.median(millis), P99: probes.p99(millis)}


def fail_over(group: quorum.Group) -> None:
    former = group.master()
    if group.quorum:
        quorum.call(group.sentinels[0], "SENTINEL", "FAILOVER", "bench")
        eventually("a new master", lambda: require(group.master() != former, "the master is unchanged"))
    else:
        group.servers.reverse()
        quorum.call(group.master(), "REPLICAOF", "NO", "ONE")
        for replica in group.servers[1:]:
            quorum.call(replica, "REPLICAOF", "127.0.0.1", group.master())


def phases(group: quorum.Group) -> Iterator[str]:
    """Brings the group into each phase, and yields its name."""
    yield "new"
    probes.wait_while(lambda: any(group.info(port, "server").get("warm_up") in ("pending", "running") for port in group.servers),
                      "the warm-up", 0.5)
    yield "warm"
    fail_over(group)
    yield "promoted"


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    pool.close()
    for program in list(pool.programs) * plan.single_rounds:
        with tempfile.TemporaryDirectory(prefix="bench-quorum-") as directory:
            with quorum.Group(Path(directory), program.path, program.is_vedette).running("appendonly yes", warm_up=plan.warm_up) as group:
                for phase in phases(group):
                    results.add(f"{CASE}/{phase}", PHASES[phase], program.name, latencies(group))
