"""Timed rounds of load, which alternate between warm servers."""
import subprocess
import time
from collections.abc import Callable, Sequence

from fixture.node import SLOW_LIMIT_S, Node
from fixture.resp import Command
from fixture.waiting import require

from . import jit, probes, traffic
from .plan import Plan, turns
from .results import CPU, OPERATIONS, RATE, Metrics, Results
from .usage import cpu_seconds

CLIENTS = 50
KEYS = 1_000_000
IDLE_SECONDS, IDLE_CPU_SECONDS = 1.5, 0.15


def compare(case: str, title: str, servers: Sequence[Node], run: Callable[[Node, float], Metrics], plan: Plan, results: Results,
            replicas: Sequence[Node] = ()) -> None:
    """Warms up each server, and then records its rounds. `run` takes a server and the seconds of the round."""
    nodes = [*servers, *replicas]
    for server in servers:
        if plan.warm_up_rounds is None:
            pids = [node.process.pid for node in nodes if node.name == server.name]
            jit.repeat_until_compiled(pids, lambda: run(server, plan.warm_up_seconds), plan.warm_up)
        else:
            for _ in range(plan.warm_up_rounds):
                run(server, plan.seconds)
    for server in turns(servers, plan.rounds, lambda: plan.publishes and results.is_inconclusive(case)):
        # Background work, such as JIT compilation, would take CPU time from the next server's round.
        jit.await_idle(lambda: sum(map(cpu_seconds, nodes)))
        results.add(case, title, server.name, run(server, plan.seconds))


def throughput(server: Node, seconds: float, command: Sequence[str], depth: int, keys: int, clients: int = CLIENTS,
               options: Sequence[str] = ()) -> Metrics:
    """Runs a command, or `-t NAME` for a test that is built into redis-benchmark. The options are those of redis-benchmark."""
    with traffic.repeating(server.port, [*options, *command], clients, depth, keys):
        cpu, began = cpu_seconds(server), time.monotonic()
        rate = probes.rate(server, command[1] if command[0] == "-t" else command[0], seconds)
        require(rate, f"{server.name} completed no request in a whole round")
        return {RATE: rate, CPU: (cpu_seconds(server) - cpu) / (time.monotonic() - began) / rate * 1e6}


def counted(server: Node, requests: int, command: Sequence[str], depth: int, keys: int) -> Metrics:
    """Like `throughput`, for a fixed number of requests. redis-benchmark fails at an error reply."""
    options = f"-h {server.address} -p {server.port} -c {CLIENTS} -P {depth} -r {keys} -n {requests} --csv".split()
    cpu = cpu_seconds(server)
    seconds = probes.timed(lambda: subprocess.check_output(["redis-benchmark", *options, *command], timeout=SLOW_LIMIT_S))
    return {RATE: requests / seconds, CPU: (cpu_seconds(server) - cpu) / requests * 1e6}


def one_by_one(server: Node, seconds: float, operation: Callable[[], Sequence[Command]]) -> Metrics:
    """One client repeats an operation, and waits for the reply to each of its commands. An error reply fails the run."""
    done = 0
    with server.connect() as connection:
        cpu, began = cpu_seconds(server), time.monotonic()
        while time.monotonic() - began < seconds:
            for command in operation():
                connection.call(*command)
            done += 1
        return {OPERATIONS: done / (time.monotonic() - began), "CPU ms per operation": (cpu_seconds(server) - cpu) * 1000 / done}


def await_background_work(server: Node) -> None:
    """Waits until the server has been idle for so long that its indexes have no merge pending."""
    while True:
        cpu = cpu_seconds(server)
        time.sleep(IDLE_SECONDS)
        if cpu_seconds(server) - cpu < IDLE_CPU_SECONDS:
            return
