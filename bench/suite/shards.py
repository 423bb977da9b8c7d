"""Three sharded nodes, beside a peer's cluster with as many fsynced copies, and beside three nodes with one shard."""
import contextlib
import itertools
import signal
import time
from collections.abc import Sequence
from dataclasses import replace

from fixture import slow_disk
from fixture.cluster import SLOTS, Cluster, slot_of
from fixture.deployment import BASE_DIRECTIVES
from fixture.network import LoopbackHosts
from fixture.node import Node
from fixture.node_group import OneConsole, OtherPort
from fixture.program import Program
from fixture.replicated import Layout
from fixture.resp import encode
from fixture.sharded_group import ShardedGroup
from fixture.waiting import until
from fixture.writer import Writer

from . import closed_loop, jit, outages, production, traffic, usage
from .closed_loop import Client, RespClient
from .failovers import GAP
from .plan import Plan
from .pool import Pool
from .results import RATE, Results

SHARDS, CLIENTS_PER_SHARD, MOVED_KEYS = 3, 16, 20_000
MEMORY, LOCAL, DELAYED, MOVE, HOST = CASES = [f"shards/{name}" for name in ("idle", "set/local", "set/delayed", "slot-move", "host-lost")]
ONE_SHARD = ", one shard"

System = ShardedGroup | Cluster


def method(plan: Plan) -> str:
    return (f"Vedette is three `vedette node --shards {SHARDS}` on loopback, with one console. A peer is a cluster of {SHARDS} masters"
            f" with two replicas each, `appendfsync always` and a `cluster-node-timeout` of {plan.down_after_ms} ms."
            f" Rates: one Python process runs {CLIENTS_PER_SHARD} clients per shard, with values of {len(production.VALUE)} bytes."
            f" Each SET to a peer is pipelined with `WAITAOF 1 2 0`. A slow disk adds {production.DELAY_MS} ms to every fsync."
            f" Slot move: a client writes every millisecond to a slot with {MOVED_KEYS:,} keys, while Vedette adds or removes a fourth"
            " shard, or the peer migrates that slot. The gap is from the last write at the old master to the first at the new one."
            " Lost host: as in `bench/run outage`, SIGSTOP to a master and to a replica of each other shard."
            " Memory: resident, of a host without a console, after the start."
            f" The rows for one shard are three nodes without `--shards`. Rounds: {plan.rounds}.")


def system_of(program: Program, plan: Plan) -> System:
    layout = Layout(program, servers=3, shards=SHARDS, warm_up=plan.warm_up)
    if program.is_vedette:
        return ShardedGroup(replace(layout, quorum=True, down_after_ms=None, directives=[]), LoopbackHosts())
    return Cluster(replace(layout, down_after_ms=plan.down_after_ms, directives=[*BASE_DIRECTIVES, "appendonly yes", "appendfsync always"]))


def write_rate(system: System, seconds: float) -> float:
    tags: dict[Client, bytes] = {RespClient(system.master(tag), waits=isinstance(system, Cluster)): tag.encode()
                                 for tag in system.tags for _ in range(CLIENTS_PER_SHARD)}

    def send(client: Client, number: int) -> None:
        client.set(b"{%b}%d" % (tags[client], number % 1000), production.VALUE)

    with contextlib.ExitStack() as stack:
        for client in tags:
            stack.enter_context(client.socket)
        rate, _ = closed_loop.run(list(tags), send, seconds)
    return rate


def move_gap_ms(system: System, number: int) -> float:
    tag = system.tags[-1]  # a new shard always gets the highest slots
    source = system.master(tag)
    traffic.feed(source, (encode("SET", f"{{{tag}}}{key}", production.VALUE) for key in range(MOVED_KEYS)))
    with Writer(lambda: system.master(tag), 0.001, tag=tag) as writer:
        writer.await_progress()
        if isinstance(system, ShardedGroup):
            system.begin("SET", "shards", str(SHARDS + 1 - number % 2))
        else:
            target = next(master for slot in range(0, SLOTS, SLOTS // SHARDS + 1)
                          if (master := system.owner(source.call("CLUSTER", "SLOTS"), slot)) is not source)
            source.call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", slot_of(tag), slot_of(tag), "NODE", target.call("CLUSTER", "MYID"))
        until("the slot to move", lambda: writer.acknowledged[-1].node is not source)
    if isinstance(system, ShardedGroup):
        system.await_healthy()
    return 1000 * max(later.at - earlier.at for earlier, later in itertools.pairwise(writer.acknowledged) if later.node is not earlier.node)


def host_gap_ms(system: System, plan: Plan) -> float:
    system.await_healthy()
    time.sleep(outages.SETTLE_SECONDS * plan.scale)
    tag, *others = system.tags
    master = system.master(tag)
    victims = [master.owner] if isinstance(master, OtherPort) else [master, *(system.replicas(other)[0] for other in others)]
    witness = system.replicas(tag)[0]

    def locate() -> Node:
        ranges = witness.call("CLUSTER", "SLOTS")
        return system.copies_in(ranges, tag)[0] if isinstance(system, ShardedGroup) else system.owner(ranges, slot_of(tag))

    with Writer(locate, outages.PAUSE_S, outages.TIMEOUT_S, tag=tag) as writer:
        writer.await_progress(outages.WRITES_BEFORE)
        began = writer.acknowledged[-1].at
        for victim in victims:
            victim.process.send_signal(signal.SIGSTOP)
        writer.await_progress(outages.WRITES_AFTER)
    for victim in victims:
        victim.close()
        victim.start()
    return 1000 * writer.longest_gap_s(began, writer.stopped_at)


def measure_rates(cases: Sequence[str], system: System, name: str, plan: Plan, results: Results) -> None:
    pids = [node.process.pid for node in system.servers]
    for case in cases:
        jit.repeat_until_compiled(pids, lambda: write_rate(system, plan.warm_up_seconds))
        for _ in range(plan.rounds):
            title = f"SET, {SHARDS * CLIENTS_PER_SHARD} clients" + (", slow disk" if case == DELAYED else "")
            results.add(case, title, name, {RATE: write_rate(system, plan.seconds)})


def measure_shards(cases: Sequence[str], program: Program, plan: Plan, results: Results) -> None:
    with slow_disk.preloaded(production.DELAY_MS) as slow, system_of(program, plan) as system:
        if MEMORY in cases:
            host = system.servers[-1:] if program.is_vedette else system.servers[:SHARDS]
            results.add(MEMORY, "An idle host", program.name, {"MiB": sum(map(usage.resident_mib, host))})
        measure_rates([case for case in cases if case == LOCAL], system, program.name, plan, results)
        slow.touch()
        measure_rates([case for case in cases if case == DELAYED], system, program.name, plan, results)
        slow.unlink()
        for _ in range(plan.rounds if HOST in cases else 0):
            results.add(HOST, "A master's host is lost", program.name, {GAP: host_gap_ms(system, plan)})
        system.await_healthy()
        for number in range(plan.rounds if MOVE in cases else 0):
            results.add(MOVE, "A slot moves", program.name, {GAP: move_gap_ms(system, number)})


def measure_one_shard(cases: Sequence[str], program: Program, plan: Plan, results: Results) -> None:
    with OneConsole(Layout(program, quorum=True, down_after_ms=None, directives=[], warm_up=plan.warm_up), LoopbackHosts()) as group:
        if MEMORY in cases:
            results.add(f"{MEMORY}/one", "An idle host" + ONE_SHARD, program.name, {"MiB": usage.resident_mib(group.servers[-1])})
        for number in range(plan.rounds if HOST in cases else 0):
            gap = outages.gap_ms(group, outages.CASES["outage/master/host-lost"], number, plan)
            results.add(f"{HOST}/one", "A master's host is lost" + ONE_SHARD, program.name, {GAP: gap})


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for program in pool.programs:
        measure_shards(cases, program, plan, results)
        if program.is_vedette and {MEMORY, HOST} & set(cases):
            measure_one_shard(cases, program, plan, results)
