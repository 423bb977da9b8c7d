"""Timed rounds of load, which alternate between warm servers."""
import time
from collections.abc import Callable, Sequence

from fixture.node import Node
from fixture.waiting import require

from . import jit, probes, traffic
from .plan import Plan, turns
from .results import CPU, RATE, Metrics, Results
from .usage import cpu_seconds

CLIENTS = 50
KEYS = 1_000_000


def compare(case: str, title: str, servers: Sequence[Node], run: Callable[[Node, float], Metrics], plan: Plan, results: Results,
            replicas: Sequence[Node] = ()) -> None:
    """Warms up each server, and then records its rounds. `run` takes a server and the seconds of the round."""
    nodes = [*servers, *replicas]
    for server in servers:
        pids = [node.process.pid for node in nodes if node.name == server.name]
        jit.repeat_until_compiled(pids, lambda: run(server, plan.warm_up_seconds), plan.warm_up)
    for server in turns(servers, plan.rounds):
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
