"""Quorum mode beside the peers' WAIT and WAITAOF, and as a share of each server's asynchronous replication."""
import contextlib
import functools
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import quorum
from consistency.waiting import Unmet, eventually, require

from . import jit
from .plan import Plan, turns
from .pool import Pool
from .programs import Program, default_peer
from .results import RATE, Results, pipelining

SHARE = "share of asynchronous replication"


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


class Contender(NamedTuple):
    """One program's groups. For a peer both are the same, because its clients request the confirmations."""

    name: str
    confirmed: quorum.Group
    asynchronous: quorum.Group


def round_seconds(plan: Plan) -> float:
    return 5 * plan.request_share * plan.scale


def method(plan: Plan) -> str:
    return (f"A master and two replicas on this machine, and three sentinels for Vedette. `valkey-benchmark` with {quorum.CLIENTS} clients"
            f" and {quorum.KEYS:,} random keys; medians of {plan.rounds} rounds of about {round_seconds(plan):g} s. A peer's client ends"
            " each pipeline of writes with `WAIT 2`, or with `WAITAOF 1 2` if all three servers have `appendfsync always`. Vedette's reads"
            " are linearizable, and the peers' wait for no replica. The share divides each round by the same program's next round without"
            f" quorum mode or WAIT. {jit.METHOD}")


def start(stack: contextlib.ExitStack, directory: Path, program: Program) -> Contender:
    plain = stack.enter_context(quorum.Group(directory, program.path).running())
    if not program.is_vedette:
        return Contender(program.name, plain, plain)
    return Contender(program.name, stack.enter_context(quorum.Group(directory, program.path, quorum=True).running()), plain)


def fsync_always(group: quorum.Group) -> None:
    def rewritten() -> None:
        for port in group.servers:
            info = group.info(port, "persistence")
            require((info["aof_rewrite_in_progress"], info["aof_rewrite_scheduled"]) == ("0", "0"), f"{port} is rewriting its AOF")

    for port in group.servers:
        quorum.call(port, "CONFIG", "SET", "auto-aof-rewrite-percentage", 0, "appendfsync", "always", "appendonly", "yes")
    eventually("the base AOF files", rewritten)


def loads(case: Case, contender: Contender, generator: Path) -> list[quorum.Load]:
    """Returns the load with confirmations, followed by the asynchronous one if that differs."""
    plain = quorum.Load(generator, contender.asynchronous, case.command[0], case.command, case.depth)
    if contender.confirmed.quorum:
        return [quorum.Load(generator, contender.confirmed, case.command[0], case.command, case.depth), plain]
    if not case.confirmation:
        return [plain]
    return [quorum.Load(generator, contender.confirmed, case.command[0], [str(case.depth), *case.command, *case.confirmation], 1), plain]


def measure_case(name: str, contenders: Sequence[Contender], generator: Path, plan: Plan, results: Results) -> None:
    case, seconds = CASES[name], round_seconds(plan)
    if case.durable:
        for group in {group for contender in contenders for group in (contender.confirmed, contender.asynchronous)}:
            fsync_always(group)
    pairs = [(contender, loads(case, contender, generator)) for contender in contenders]
    for load in (load for _, both in pairs for load in both):
        pids = [load.group.processes[port].pid for port in load.group.servers]
        jit.repeat_until_compiled(pids, functools.partial(load.run, seconds), plan.warm_up)
    for contender, both in turns(pairs, plan.rounds):
        rates = [load.run(seconds) for load in both]
        results.add(name, f"{case.title}, {pipelining(case.depth)}", contender.name, {RATE: rates[0], SHARE: rates[0] / rates[-1]})


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    pool.close()
    generator = Path(default_peer("valkey9")).with_name("valkey-benchmark")  # it can send sequences of commands
    try:
        with tempfile.TemporaryDirectory(prefix="bench-quorum-") as directory, contextlib.ExitStack() as stack:
            contenders = [start(stack, Path(directory), program) for program in pool.programs]
            for name in cases:
                measure_case(name, contenders, generator, plan, results)
    except Unmet as problem:
        raise SystemExit(f"The quorum benchmark failed: {problem}") from problem
