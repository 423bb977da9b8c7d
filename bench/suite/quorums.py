"""Quorum mode beside the peers' WAIT and WAITAOF. `bench/run quorum` compares it with asynchronous replication."""
import contextlib
import functools
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import quorum
from consistency.waiting import eventually, require

from . import jit, probes, traffic
from .plan import Plan, turns
from .pool import Pool
from .programs import default_peer
from .results import RATE, Results, pipelining


class Case(NamedTuple):
    title: str
    command: list[str]
    depth: int
    confirmation: list[str]  # what a peer's client appends to each pipeline
    durable: bool = False


WRITES, READS, DURABLE = "quorum/writes/p1", "quorum/reads/p1", "quorum/durable-writes/p1"
# The durable case is last, because it leaves the AOF on.
CASES = {
    "quorum/writes/p16": Case("SET", quorum.SET, 16, quorum.WAIT),
    WRITES: Case("SET", quorum.SET, 1, quorum.WAIT),
    "quorum/reads/p16": Case("GET", quorum.GET, 16, []),
    READS: Case("GET", quorum.GET, 1, []),
    DURABLE: Case("SET with appendfsync always", quorum.SET, 1, [";", "WAITAOF", "1", "2", "0"], durable=True),
}


def method(plan: Plan) -> str:
    return (f"A master and two replicas on loopback, and three sentinels for Vedette. `valkey-benchmark` with {quorum.CLIENTS} clients"
            f" and {quorum.KEYS:,} random keys, in {plan.schedule}. A peer's client ends each pipeline of writes with `WAIT 2`, which is"
            f" not counted as a request. {jit.METHOD}")


def fsync_always(group: quorum.Group) -> None:
    def rewritten() -> None:
        for port in group.servers:
            info = group.info(port, "persistence")
            require((info["aof_rewrite_in_progress"], info["aof_rewrite_scheduled"]) == ("0", "0"), f"{port} is rewriting its AOF")

    for port in group.servers:
        quorum.call(port, "CONFIG", "SET", "auto-aof-rewrite-percentage", 0, "appendfsync", "always", "appendonly", "yes")
    eventually("the base AOF files", rewritten)


def run(case: Case, group: quorum.Group, generator: str, seconds: float) -> float:
    command, depth = case.command, case.depth
    if case.confirmation and not group.quorum:
        command, depth = [str(depth), *command, *case.confirmation], 1
    port = group.await_healthy()
    with traffic.repeating(port, ["--", *command], quorum.CLIENTS, depth, quorum.KEYS, generator):
        rate = probes.rate(port, case.command[0], seconds)
    require(not group.quorum or group.info(port)["quorum_in_sync_count"] == "3", "a replica left the in-sync set")
    return rate


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    pool.close()
    generator = str(Path(default_peer("valkey9")).with_name("valkey-benchmark"))  # it can send sequences of commands
    with tempfile.TemporaryDirectory(prefix="bench-quorum-") as directory, contextlib.ExitStack() as stack:
        groups = {program.name: stack.enter_context(quorum.Group(Path(directory), program.path, program.is_vedette).running())
                  for program in pool.programs}
        for name in cases:
            case = CASES[name]
            for group in groups.values():
                if case.durable:
                    fsync_always(group)
                # These servers have no built-in warm-up, so their unmeasured rounds are longer.
                load = functools.partial(run, case, group, generator, 2 * plan.warm_up_seconds)
                jit.repeat_until_compiled([group.processes[port].pid for port in group.servers], load, plan.warm_up)
            for server, group in turns(groups.items(), plan.rounds):
                rate = run(case, group, generator, plan.seconds)
                results.add(name, f"Replicated {case.title}, {pipelining(case.depth)}", server, {RATE: rate})
