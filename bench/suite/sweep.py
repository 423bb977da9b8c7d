"""Ranks every command family by its CPU time and memory against the better peer."""
import contextlib
import itertools
import time
from collections.abc import Iterable, Iterator, Sequence

from fixture.deployment import Deployment
from fixture.node import SLOW_LIMIT_S, Node
from fixture.resp import Connection
from fixture.waiting import require

from . import jit, probes, sweep_cases, traffic, usage
from .plan import Plan
from .pool import Pool
from .programs import OURS
from .results import Results, Row
from .sweep_cases import CHANNEL, FIRST, Case
from .tables import number, table

CASES = {f"sweep/{name}": case for name, case in sweep_cases.CASES.items()}
CPU, USED, GROWTH = "CPU µs", "used MiB", "resident MiB gained"
# A ratio's denominator is at least this, so that buffers and JIT compilation do not decide the order.
FLOORS = {CPU: 0, USED: 4, GROWTH: 64}
END = b"end-of-pipeline"
RECEIVED = bytearray(usage.MIB)


def method(plan: Plan) -> str:
    return (f"One client repeats each operation for {plan.rounds} rounds of {plan.round_seconds:g} s, on one server after the other. CPU is"
            " the process's time per operation, with GC and without JIT compilation. Memory is the growth of `used_memory` and of the peak"
            f" resident set during the case. Further idle connections: {plan.idle_connections:,}. {jit.METHOD}")


def parse(commands: str) -> list[list[str]]:
    return [command.split() for command in commands.split(";")]


def pipelines(commands: str, count: int, depth: int, ending: bytes = b"") -> Iterator[tuple[int, bytes]]:
    """Yields the number of operations and the requests of each pipeline. They are followed by `ending`, and the last reply is END."""
    slot = "@" * len(str(FIRST))
    encoded = b"".join(traffic.encode(*map(str.encode, command)) for command in parse(commands.replace("@", slot)))
    pieces = encoded.split(slot.encode())
    for first in range(0, count, depth):
        operations = [(b"%d" % (FIRST + index)).join(pieces) for index in range(first, min(count, first + depth))]
        yield len(operations), b"".join([*operations, ending, traffic.encode(b"ECHO", END)])


def drain(connection: Connection) -> None:
    """Discards replies up to END. Parsing them would leave the server mostly idle."""
    ending, tail = END + b"\r\n", b""
    while tail != ending:
        count = connection.socket.recv_into(RECEIVED)
        require(count, "the server closed a connection")
        tail = (tail + RECEIVED[max(0, count - len(ending)):count])[-len(ending):]


class Clients:
    """The connections of one case to one server."""

    def __init__(self, server: Node, case: Case, stack: contextlib.ExitStack) -> None:
        def connected(*command: str) -> Connection:
            connection = stack.enter_context(server.connect())
            connection.call(*command)
            return connection

        self.server, self.case = server, case
        self.sender = connected("CONFIG", "RESETSTAT")
        self.subscribers = [connected("SUBSCRIBE", CHANNEL) for _ in range(case.subscribers)]
        for _ in range(case.idle_clients):
            connected("PING")

    def send(self, requests: bytes) -> None:
        self.sender.socket.sendall(requests)
        drain(self.sender)
        if self.subscribers:
            self.sender.call("PUBLISH", CHANNEL, END.decode())
        for subscriber in self.subscribers:
            drain(subscriber)
        if self.case.pause_seconds:
            time.sleep(self.case.pause_seconds)

    def seconds(self) -> float:
        """Returns the CPU time without the JIT compilers, because one late compilation would double the result of a short round."""
        return usage.cpu_seconds(self.server) - jit.compiler_seconds([self.server.process.pid])

    def run(self, load: Iterable[tuple[int, bytes]], seconds: float = SLOW_LIMIT_S) -> float:
        """Sends pipelines until they or the time end. Returns the µs per operation. Fails after an error reply."""
        before, deadline, done = self.seconds(), time.monotonic() + seconds, 0
        for operations, requests in load:
            self.send(requests)
            done += operations
            if time.monotonic() > deadline:
                break
        micros = (self.seconds() - before) / done * 1e6
        errors = self.sender.call("INFO", "errorstats")
        require("errorstat_" not in errors, f"{self.server.name} replied with errors: {errors}")
        return micros

    def prepare(self, pids: list[int], plan: Plan, ending: bytes = b"") -> Iterator[tuple[int, bytes]]:
        """Writes the case's data, and warms up these processes. Returns the case's pipelines, in an endless cycle."""
        case = self.case
        for fill in case.data:
            self.run(pipelines(fill.commands, fill.times, case.depth))
        numbers = case.depth if "@" not in case.operation else case.numbers // 100 if case.once else case.numbers
        one_pass = list(pipelines(case.operation, numbers, case.depth, ending))
        self.run(one_pass)  # gives every server the same data, however fast it is
        load = itertools.cycle(one_pass)
        if jit.compiler_seconds(pids):
            jit.repeat_until_compiled(pids, lambda: self.run(load, 2 * plan.round_seconds))
        return load


def has_commands(server: Node, case: Case) -> bool:
    known = None not in server.call("COMMAND", "INFO", *{command[0] for command in parse(case.operation)})
    require(known or server.name != OURS, "the case has an unknown command")
    return known


def run(server: Node, case: Case, plan: Plan) -> list[dict[str, float]]:
    """Returns the CPU time of each round and then the memory, or nothing if the server lacks a command."""
    if not has_commands(server, case):
        return []
    usage.take_peak_mib(server)
    used, resident = probes.used_mib(server), usage.resident_mib(server)
    with contextlib.ExitStack() as stack:
        clients = Clients(server, case, stack)
        if case.cache_mib:
            limit = int((probes.used_mib(server) + case.cache_mib) * usage.MIB)
            clients.sender.call("CONFIG", "SET", "maxmemory", limit, "maxmemory-policy", "allkeys-lru")
            stack.callback(clients.sender.call, "CONFIG", "SET", "maxmemory", 0, "maxmemory-policy", "noeviction")
        load = clients.prepare([server.process.pid], plan)
        if case.once:
            clients.sender.call("FLUSHALL", "SYNC")
            rounds = [clients.run(pipelines(case.operation, plan.scaled(case.numbers), case.depth))]
        else:
            rounds = [clients.run(load, plan.round_seconds) for _ in range(plan.rounds)]
        memory = {USED: probes.used_mib(server) - used, GROWTH: usage.take_peak_mib(server) - resident}
        clients.sender.call("FLUSHALL", "SYNC")
    if memory[GROWTH] > FLOORS[GROWTH] / 2:
        server.call("MEMORY", "PURGE")
    return [*({CPU: micros} for micros in rounds), {metric: max(0, round(mib, 1)) for metric, mib in memory.items()}]


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    clients_max = 1000 + plan.idle_connections + max(case.idle_clients for case in CASES.values())
    for cluster_mode, names in itertools.groupby(cases, lambda name: CASES[name].cluster_mode):
        directives = [f"maxclients {clients_max}", f"cluster-enabled {'yes' if cluster_mode else 'no'}"]
        with Deployment() as deployment, contextlib.ExitStack() as idle:
            running = [deployment.server(program, *directives, warm_up=plan.warm_up and not cluster_mode).warmed_up()
                       for program in pool.programs]
            for server in running * plan.idle_connections:
                idle.enter_context(server.connect()).call("PING")
            for name in names:
                print(name, end=": ", flush=True)
                for server in running:
                    for metrics in run(server, CASES[name], plan):
                        results.add(name, name.partition("/")[2], server.name, metrics)
                if row := results.find(name, CPU):
                    print(", ".join(f"{server} {number(row.median(server))} µs" for server in row.samples), flush=True)


def peer_median(row: Row) -> float | None:
    """Returns the better peer's median, or None if no peer has the commands."""
    return min((row.median(name) for name in row.samples if name != OURS), default=None)


def ratio(row: Row) -> float:
    theirs = peer_median(row)
    return 0 if theirs is None else row.median(OURS) / max(theirs, FLOORS.get(row.metric, 0))


def cells(row: Row) -> list[str]:
    ours, theirs = row.median(OURS), peer_median(row)
    if theirs is None:
        return [number(ours), ""]
    return [f"{number(ours)} / {number(theirs)}", f"{ratio(row):.2f}" if ours > FLOORS.get(row.metric, 0) else ""]


def ranking(results: Results) -> str:
    """Returns one line per case, in descending order of its highest ratio."""
    cases = [list(rows) for _, rows in itertools.groupby(results.section("sweep"), lambda row: row.case)]
    cases.sort(key=lambda rows: max(map(ratio, rows)), reverse=True)
    return table(["Vedette / the better peer", *(title for metric in FLOORS for title in (metric, "Ratio"))],
                 [[rows[0].title, *(cell for row in rows for cell in cells(row))] for rows in cases])
