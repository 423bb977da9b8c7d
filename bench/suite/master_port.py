"""The sweep's cases through the master port of three default nodes, with and without TLS."""
import contextlib
import itertools
import ssl
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from fixture.deployment import BASE_DIRECTIVES, Deployment
from fixture.network import LoopbackHosts, free_port
from fixture.node import Node
from fixture.node_group import NodeGroup, OtherPort
from fixture.program import Program
from fixture.replicated import Layout
from fixture.waiting import until

from . import jit, sweep, sweep_cases, tls, traffic
from .plan import Plan
from .pool import Pool
from .results import Results
from .sweep_cases import Case
from .tables import number, table

TIME = "µs per operation"
CASES = {f"master-port/{transport}/{name}": case for transport in ("plain", "tls") for name, case in sweep_cases.CASES.items()
         if not (case.once or case.idle_clients or case.cluster_mode)}
WAIT = traffic.encode(b"WAIT", b"2", b"0")


def method(plan: Plan) -> str:
    return ("Vedette is three `vedette node` with their defaults, and the client uses a replica's master port. A peer is a master and two"
            " replicas with `appendfsync always`; the client connects to the master, and ends each pipeline with `WAIT 2`. With TLS, the"
            f" replication links use it too. One client repeats each operation for {plan.rounds} rounds of {plan.round_seconds:g} s, on one"
            f" system after the other. A figure is the elapsed time per operation. {jit.METHOD}")


class TimedClients(sweep.Clients):
    def seconds(self) -> float:
        return time.monotonic()


class Nodes(NodeGroup):
    """Has no forwarder on the client's host."""

    tls: ssl.SSLContext | None = None

    def add_host(self, host: str, port: int) -> Node:
        node = super().add_host(host, port)
        node.tls = self.tls
        return node

    def start_forwarder(self, port: int, *options: str) -> Node:
        return self.forwarders[self.servers[0].host]


@contextlib.contextmanager
def node_group(program: Program, plan: Plan, directives: Sequence[str], context: ssl.SSLContext | None) -> Iterator[tuple[Node, list[int]]]:
    """Yields the client's address, and the IDs of the processes."""
    group = Nodes(Layout(program, quorum=True, down_after_ms=None, directives=directives, warm_up=plan.warm_up), LoopbackHosts())
    group.tls = context
    with group:
        for node in group.servers:
            node.warmed_up()
        master = group.await_healthy()
        replica = next(node for node in group.servers if node is not master)
        yield group.forwarders[replica.host], [node.process.pid for node in group.servers]


@contextlib.contextmanager
def peer_group(program: Program, _: Plan, directives: Sequence[str], context: ssl.SSLContext | None) -> Iterator[tuple[Node, list[int]]]:
    with Deployment(directives=[*BASE_DIRECTIVES, "appendonly yes", "appendfsync always", *directives]) as deployment:
        def start(*more: str) -> Node:
            port = free_port()
            server = deployment.server(program, *more, *([f"tls-port {port}", "tls-replication yes"] if context else [])).ready()
            entry = OtherPort(server, port if context else server.port)
            entry.tls = context
            return entry

        master = start()
        replicas = [start(f"replicaof {master.address} {master.port}") for _ in range(2)]
        until("the replicas", lambda: all(replica.follows(master) for replica in replicas))
        yield master, []


def run(entry: Node, pids: list[int], case: Case, ending: bytes, plan: Plan) -> list[float]:
    """Returns the time of each round, or nothing if the server lacks a command."""
    if not sweep.has_commands(entry, case):
        return []
    with contextlib.ExitStack() as stack:
        clients = TimedClients(entry, case, stack)
        load = clients.prepare(pids, plan, ending)
        rounds = [clients.run(load, plan.round_seconds) for _ in range(plan.rounds)]
        clients.sender.call("FLUSHALL", "SYNC")
    return rounds


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    with TemporaryDirectory() as directory:
        certificate, key = tls.write_certificate(Path(directory))
        files = [f'tls-cert-file "{certificate}"', f'tls-key-file "{key}"', f'tls-ca-cert-file "{certificate}"', "tls-auth-clients no"]
        context = ssl.create_default_context(cafile=certificate)
        context.check_hostname = False
        for encrypts, selected in itertools.groupby(cases, lambda name: "/tls/" in name):
            names = list(selected)
            for program in pool.programs:
                group = node_group if program.is_vedette else peer_group
                with group(program, plan, files if encrypts else [], context if encrypts else None) as (entry, pids):
                    for name in names:
                        rounds = run(entry, pids, CASES[name], b"" if program.is_vedette else WAIT, plan)
                        print(f"{program.name}, {name}: {', '.join(map(number, rounds))}", flush=True)
                        for micros in rounds:
                            results.add(name, name.partition("/")[2], program.name, {TIME: micros})


def ranking(results: Results) -> str:
    """Returns one line per case, in descending order of its ratio."""
    rows = sorted(results.section("master-port"), key=sweep.ratio, reverse=True)
    return table(["Vedette / the better peer", TIME, "Ratio"], [[row.title, *sweep.cells(row)] for row in rows])
