"""Quorum mode beside the peers' WAIT and WAITAOF and beside asynchronous replication, and its recovery from faults."""
import contextlib
import time
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from fixture.group import Group
from fixture.node import Node
from fixture.replicated import Layout
from fixture.waiting import require, until

from . import jit, probes, rounds, traffic
from .commands import GET, SET
from .plan import Plan
from .pool import Pool
from .programs import Program, default_peer
from .results import RATE, Metrics, Results, pipelining

KEYS = 100_000
WAIT = [";", "WAIT", "2", "0"]


class Case(NamedTuple):
    title: str
    command: Sequence[str]
    depth: int
    confirmation: list[str]  # what a peer's client appends to each pipeline
    durable: bool = False


WRITES, READS, DURABLE = "quorum/writes/p1", "quorum/reads/p1", "quorum/durable-writes/p1"
# The durable case is last, because it leaves the AOF on.
THROUGHPUT = {
    "quorum/writes/p16": Case("SET", SET, 16, WAIT),
    WRITES: Case("SET", SET, 1, WAIT),
    "quorum/reads/p16": Case("GET", GET, 16, []),
    READS: Case("GET", GET, 1, []),
    DURABLE: Case("SET with appendfsync always", SET, 1, [";", "WAITAOF", "1", "2", "0"], durable=True),
}
# The title, the fault, and whether it hits the master.
RECOVERY = {
    "quorum/recovery/killed-replica": ("kill -9 of a replica", Node.killed, False),
    "quorum/recovery/paused-replica": ("kill -STOP of a replica", Node.paused, False),
    "quorum/recovery/killed-master": (f"kill -9 of the master, down after {Layout.down_after_ms} ms", Node.killed, True),
}
CASES = [*THROUGHPUT, *RECOVERY]


def method(plan: Plan) -> str:
    warm_up = jit.METHOD if plan.warm_up_rounds is None else f"Unmeasured rounds: {plan.warm_up_rounds}."
    return (f"A master and two replicas on loopback, and three sentinels for Vedette. `valkey-benchmark` with {rounds.CLIENTS} clients"
            f" and {KEYS:,} random keys, in {plan.schedule}. A peer's client ends each pipeline of writes with `WAIT 2`, which is"
            f" not counted as a request. {warm_up}")


def layout(program: Program) -> Layout:
    return Layout(program, quorum=True, failover_timeout_ms=5000) if program.is_vedette else Layout(program, sentinels=0)


def run(case: Case, group: Group, generator: str, seconds: float) -> Metrics:
    command, depth = case.command, case.depth
    if case.confirmation and not group.layout.program.is_vedette:
        command, depth = [str(depth), *command, *case.confirmation], 1
    master = group.await_healthy()
    for replica in group.replicas():
        replica.catch_up(master)
    with traffic.repeating(master.port, ["--", *command], rounds.CLIENTS, depth, KEYS, generator):
        rate = probes.rate(master, case.command[0], seconds)
    require(not group.layout.quorum or master.info()["quorum_in_sync_count"] == "3", "a replica left the in-sync set")
    return {RATE: rate}


def measure_throughput(cases: Sequence[str], plan: Plan, programs: Sequence[Program], results: Results) -> None:
    generator = str(Path(default_peer("valkey9")).with_name("valkey-benchmark"))  # it can send sequences of commands
    layouts = list(map(layout, programs))
    if plan.detailed:
        layouts.append(Layout(programs[0].variant("asynchronous"), sentinels=0))
    least_seconds = min(plan.seconds, 2)  # these servers have no built-in warm-up, so their unmeasured rounds are longer
    with contextlib.ExitStack() as stack:
        groups = {group.master(): group for group in (stack.enter_context(Group(each)) for each in layouts)}
        replicas = [replica for group in groups.values() for replica in group.replicas()]
        for name in cases:
            case = THROUGHPUT[name]
            if case.durable:
                for server in [*groups, *replicas]:
                    probes.enable_aof(server, "always")
            rounds.compare(name, f"Replicated {case.title}, {pipelining(case.depth)}", list(groups),
                           lambda master, seconds: run(case, groups[master], generator, max(seconds, least_seconds)),
                           plan, results, replicas)


def measure_recovery(cases: Sequence[str], plan: Plan, program: Program, results: Results) -> None:
    with Group(layout(program)) as group:
        for case in list(cases) * plan.restart_rounds:
            title, fault, hits_master = RECOVERY[case]
            master = group.await_healthy()
            victim = master if hits_master else group.replicas()[0]
            began = time.monotonic()
            with fault(victim):
                resumed = until("a write", lambda: group.master().call("SET", "probe", 1), poll_s=0.005)
            results.add(case, title, program.name, {"until the next acknowledged write, ms": 1000 * (resumed - began)})


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    if rates := [case for case in cases if case in THROUGHPUT]:
        measure_throughput(rates, plan, pool.programs, results)
    if faults := [case for case in cases if case in RECOVERY]:
        measure_recovery(faults, plan, pool.programs[0], results)
