"""How long writes stop when one of three hosts fails: default nodes, beside a peer with Sentinel and beside etcd."""
import functools
import signal
import time
from collections.abc import Sequence
from typing import NamedTuple

from fixture import etcd
from fixture.group import Group
from fixture.node import Node
from fixture.node_group import NodeGroup
from fixture.waiting import LIMIT_S
from fixture.writer import Writer

from . import production
from .failovers import GAP
from .plan import Plan
from .pool import Pool
from .results import Results

PAUSE_S, TIMEOUT_S = 0.005, 0.25
SETTLE_SECONDS, WRITES_BEFORE, WRITES_AFTER = 3, 150, 500

System = Group | etcd.EtcdGroup


class Fault(NamedTuple):
    title: str
    hits_master: bool
    signal: signal.Signals

    @property
    def hits_host(self) -> bool:
        return self.signal == signal.SIGSTOP


CASES = {
    "outage/master/killed": Fault("The master's process is killed", True, signal.SIGKILL),
    "outage/master/host-lost": Fault("The master's host is lost", True, signal.SIGSTOP),
    "outage/master/stopped": Fault("The master is stopped gracefully", True, signal.SIGTERM),
    "outage/replica/killed": Fault("A replica is killed", False, signal.SIGKILL),
    "outage/replica/host-lost": Fault("A replica's host is lost", False, signal.SIGSTOP),
}


def method(plan: Plan) -> str:
    return ("Three hosts on loopback. Vedette is three `vedette node` with their defaults."
            f" etcd {etcd.version() or '(not installed)'} is three members with their defaults; its master is the leader."
            " A Redis-like peer has a server with `appendfsync always` and a sentinel on each host, and replicates asynchronously."
            f" Its `down-after-milliseconds` is {plan.down_after_ms}, and not the default of 30000."
            f" One client writes every {1000 * PAUSE_S:g} ms through a host that stays up: a node's master port, an etcd member, or the"
            f" master that the host's sentinel names. It abandons a request after {1000 * TIMEOUT_S:g} ms, and reconnects after any error."
            " A kill is SIGKILL and a graceful stop is SIGTERM, both to the server. SIGSTOP to all processes of a host stands for its loss."
            f" The gap is the longest from the last write before the fault until {WRITES_AFTER} more are acknowledged."
            f" The processes then restart, and the next round begins {SETTLE_SECONDS} s after the group is healthy, so Vedette's JVMs are"
            f" not warm. The systems run one after the other. Rounds: {plan.rounds}.")


def writer_through(system: System, survivor: Node) -> Writer:
    if isinstance(system, etcd.EtcdGroup):
        return etcd.EtcdWriter(lambda: survivor, PAUSE_S, TIMEOUT_S)
    if isinstance(system, NodeGroup):
        master_port = system.forwarders[survivor.host]
        return Writer(lambda: master_port, PAUSE_S, TIMEOUT_S)
    sentinel = system.sentinels[system.servers.index(survivor)]
    return Writer(functools.partial(system.master_named_by, sentinel), PAUSE_S, TIMEOUT_S)


def processes_beside(system: System, server: Node) -> list[Node]:
    """Returns the other processes of the server's host."""
    return [] if isinstance(system, etcd.EtcdGroup | NodeGroup) else [system.sentinels[system.servers.index(server)]]


def gap_ms(system: System, fault: Fault, number: int, plan: Plan) -> float:
    """Runs one round. Its number selects the replica that fails, and the one that the client uses."""
    system.await_healthy()
    time.sleep(SETTLE_SECONDS * plan.scale)
    master = system.await_healthy()
    replicas = [server for server in system.servers if server is not master]
    survivor = replicas.pop(number % 2)
    server = master if fault.hits_master else replicas[0]
    victims = [server, *(processes_beside(system, server) if fault.hits_host else [])]
    with writer_through(system, survivor) as writer:
        writer.await_progress(WRITES_BEFORE)
        began = writer.acknowledged[-1].at
        for victim in victims:
            victim.require_running()
            victim.process.send_signal(fault.signal)
        if fault.signal == signal.SIGTERM:
            server.process.wait(LIMIT_S)  # it may go on serving for a while
        writer.await_progress(WRITES_AFTER)
    for victim in victims:
        victim.close()
        victim.start()
    return 1000 * writer.longest_gap_s(began, writer.stopped_at)


def measure_system(name: str, system: System, cases: Sequence[str], plan: Plan, results: Results) -> None:
    with system:
        for case in cases:
            for number in range(plan.rounds):
                gap = gap_ms(system, CASES[case], number, plan)
                print(f"{name}, {case}: {gap:,.0f} ms", flush=True)
                results.add(case, CASES[case].title, name, {GAP: gap})


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    has_peers = len(pool.programs) > 1
    if has_peers and not etcd.version():
        raise SystemExit("This benchmark needs etcd on PATH, or --no-peer. On Debian, install etcd-server.")
    for program in pool.programs:
        measure_system(program.name, production.group_of(program, plan, plan.down_after_ms), cases, plan, results)
    if has_peers:
        measure_system(etcd.NAME, etcd.EtcdGroup(), cases, plan, results)
