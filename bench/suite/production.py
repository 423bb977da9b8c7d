"""The recommended set-up, three default nodes, beside other systems that keep three fsynced copies."""
import contextlib
import shutil
import statistics
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from fixture import etcd, slow_disk
from fixture.deployment import BASE_DIRECTIVES
from fixture.group import Group
from fixture.network import LoopbackHosts
from fixture.node import Node
from fixture.node_group import NodeGroup
from fixture.program import Program
from fixture.replicated import Layout
from fixture.waiting import require, until

from . import closed_loop, jit, probes, usage
from .closed_loop import Client, RespClient
from .plan import Plan
from .pool import Pool
from .results import P99, RATE, Metrics, Results

MEDIAN, IDLE_CPU = "median, ms", "% of a core per host"
DELAY_MS, PAUSE_MS = 2, 5
KEYS, VALUE = 100_000, b"v" * 100
READ_KEY = b"k0"
PEER_DOWN_AFTER_MS = 5000
WARM_UP_LIMIT_S, SETTLE_SECONDS, IDLE_SECONDS = 900, 40, 10


class Load(NamedTuple):
    title: str
    writes: bool
    clients: int
    paced: bool = False


LOADS = {
    "set-paced": Load(f"SET every {PAUSE_MS} ms", True, 1, paced=True),
    "get-paced": Load(f"GET every {PAUSE_MS} ms", False, 1, paced=True),
    "set-50": Load("SET, 50 clients", True, 50),
    "get-50": Load("GET, 50 clients", False, 50),
    "set-1": Load("SET, one client", True, 1),
    "get-1": Load("GET, one client", False, 1),
}
NEW, IDLE = "production/new-group", "production/idle"
LOCAL, DELAYED = ({f"production/{disk}/{name}": load for name, load in LOADS.items()} for disk in ("local", "delayed"))
CASES = [NEW, IDLE, *LOCAL, *DELAYED]


def method(plan: Plan) -> str:
    return ("Three hosts on loopback. Vedette is three `vedette node` with their defaults. A Redis-like peer is a master and two replicas"
            " with `appendfsync always`, and three sentinels; each of its SETs is pipelined with `WAITAOF 1 2 0`, and its reads are not"
            f" confirmed by the replicas. etcd {etcd.version() or '(not installed)'} is three members with their defaults, and gets Put and"
            " linearizable Range calls over gRPC. One Python process runs all clients against the master or leader, with values of"
            f" {len(VALUE)} bytes."
            f" The systems run one after the other, each for {plan.rounds} rounds of {plan.seconds:g} s per case. A slow disk adds"
            f" {DELAY_MS} ms to every fsync: by a preloaded library, or for etcd by `strace`, which costs a little more. The new group is"
            f" one round, directly after the start. Idle CPU is that of all processes, divided by three, in rounds of {IDLE_SECONDS} s that"
            f" begin {SETTLE_SECONDS} s after Vedette's warm-up. For the other cases: {jit.METHOD}")


def require_programs() -> None:
    if missing := [name for name in ("cc", "strace", etcd.NAME) if not shutil.which(name)]:
        raise SystemExit(f"This benchmark needs {', '.join(missing)} on PATH. On Debian, install gcc, strace and etcd-server.")


@dataclass
class Subject:
    """A running system, and where its results go."""

    name: str
    processes: Sequence[Node]
    connect: Callable[[], Client]
    plan: Plan
    results: Results

    def run(self, load: Load, seconds: float) -> Metrics:
        def send(client: Client, number: int) -> None:
            if load.writes:
                client.set(b"k%d" % (number % KEYS), VALUE)
            else:
                client.get(READ_KEY, VALUE)

        with contextlib.ExitStack() as stack:
            clients = [self.connect() for _ in range(load.clients)]
            for client in clients:
                stack.enter_context(client.socket)
            rate, millis = closed_loop.run(clients, send, seconds, load.paced * PAUSE_MS / 1000)
        return {RATE: rate} if load.clients > 1 else {MEDIAN: statistics.median(millis), P99: probes.p99(millis)}

    def cpu_seconds(self) -> float:
        return sum(map(usage.cpu_seconds, self.processes))

    def measure_new_group(self, cases: Sequence[str]) -> None:
        """Also writes the key that the reads need."""
        load = LOADS["set-paced"]
        metrics = self.run(load, self.plan.seconds)
        if NEW in cases:
            self.results.add(NEW, f"{load.title}, in a new group", self.name, metrics)

    def measure_idle(self, cases: Sequence[str]) -> None:
        for _ in range(self.plan.rounds if IDLE in cases else 0):
            before, seconds = self.cpu_seconds(), max(1, IDLE_SECONDS * self.plan.scale)
            time.sleep(seconds)
            self.results.add(IDLE, "Idle", self.name, {IDLE_CPU: 100 * (self.cpu_seconds() - before) / seconds / 3})

    def measure_loads(self, cases: Sequence[str], loads: dict[str, Load]) -> None:
        pids = [node.process.pid for node in self.processes]
        for case, load in loads.items():
            if case in cases:
                jit.repeat_until_compiled(pids, lambda: self.run(load, self.plan.warm_up_seconds), self.plan.warm_up)
                title = load.title + (", slow disk" if case in DELAYED else "")
                for _ in range(self.plan.rounds):
                    self.results.add(case, title, self.name, self.run(load, self.plan.seconds))


def group_of(program: Program, plan: Plan, peer_down_after_ms: int = PEER_DOWN_AFTER_MS) -> Group:
    if program.is_vedette:
        return NodeGroup(Layout(program, quorum=True, down_after_ms=None, directives=[], warm_up=plan.warm_up), LoopbackHosts())
    return Group(Layout(program, down_after_ms=peer_down_after_ms, directives=[*BASE_DIRECTIVES, "appendonly yes", "appendfsync always"]))


def measure_group(cases: Sequence[str], program: Program, plan: Plan, results: Results) -> None:
    with slow_disk.preloaded(DELAY_MS) as slow, group_of(program, plan) as group:
        processes = group.servers if program.is_vedette else [*group.servers, *group.sentinels]
        for other in set(group.nodes.values()) - set(processes):
            other.close()  # the client's own forwarder
        master = group.master()
        subject = Subject(program.name, processes, lambda: RespClient(master, waits=not program.is_vedette), plan, results)
        subject.measure_new_group(cases)
        if program.is_vedette and plan.warm_up:
            until("the warm-up", lambda: all(node.info("server")["warm_up"] == "done" for node in processes), WARM_UP_LIMIT_S, 2)
            time.sleep(SETTLE_SECONDS)
        subject.measure_idle(cases)
        subject.measure_loads(cases, LOCAL)
        slow.touch()
        subject.measure_loads(cases, DELAYED)
        require(not program.is_vedette or master.info()["quorum_in_sync_count"] == "3", "a replica left the in-sync set")


def measure_etcd(cases: Sequence[str], plan: Plan, results: Results) -> None:
    for loads in (LOCAL, DELAYED):
        own = [case for case in cases if (case in DELAYED) == (loads is DELAYED)]
        with etcd.EtcdGroup(slow_disk.tracer(DELAY_MS) if loads is DELAYED else []) as group:
            leader = group.master()
            subject = Subject(etcd.NAME, group.servers, lambda: etcd.EtcdClient(leader), plan, results)
            subject.measure_new_group(own)
            subject.measure_idle(own)
            subject.measure_loads(own, loads)


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    require_programs()
    for program in pool.programs:
        measure_group(cases, program, plan, results)
    if len(pool.programs) > 1:
        measure_etcd(cases, plan, results)
