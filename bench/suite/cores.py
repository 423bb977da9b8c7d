"""The CPU time of the command thread and of all others with I/O threads, and the rates that follow for more cores."""
import contextlib
import functools
import os
import random
import time
from collections.abc import Callable, Iterator, Sequence

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.resp import encode
from fixture.waiting import require

from . import probes, rounds, traffic, usage
from .commands import GET, SET, VALUE
from .plan import Plan
from .pool import Pool
from .programs import OURS, Program
from .results import RATE, Metrics, Results, pipelining

CORES = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else 1
PROJECTED_CORES = (4, 8, 16)
BACKLOG, SUBSCRIBERS = 400, 1000
MESSAGE = "x" * 100
SINGLE = "io-threads 1"
# While its block runs, a load provides a step that takes a short time. The server counts the requests.
Step = Callable[[], None]
Load = Callable[[Node, Sequence[str], int], contextlib.AbstractContextManager[Step]]


def default_threads(cores: int) -> int:
    """As the server's IoPolicy chooses from four cores on."""
    return max(2, min(cores * 3 // 4, 10))


def method(plan: Plan) -> str:
    return (f"Vedette runs with `io-threads {plan.io_threads or default_threads(CORES)}`. The owner is the thread that runs commands;"
            " the others include GC and JIT. Times include the kernel's TCP stack. A peer's I/O threads busy-wait, so only its rate is"
            " meaningful. A lightly loaded owner spends most of its time waking up. The backlog cases simulate saturation: each client"
            " sends one request while DEBUG SLEEP blocks the owner. Projected rates are calculated as `min(1 / owner, loops / others)`,"
            " assuming one core per thread, remote clients and these batch sizes. Batches grow with the load, so expect unpipelined"
            " rates between those of the plain and the backlog cases.")


@contextlib.contextmanager
def repeated(server: Node, command: Sequence[str], keys: int, clients: int = rounds.CLIENTS, depth: int = 1) -> Iterator[Step]:
    threads = ["--threads", str(CORES // 3)] if CORES >= 6 else []
    with traffic.repeating(server.port, [*threads, *command], clients, depth, keys):
        yield lambda: time.sleep(0.1)


@contextlib.contextmanager
def backlog(server: Node, command: Sequence[str], keys: int) -> Iterator[Step]:
    def wave() -> None:
        requests = [encode(command[0], f"key:{random.randrange(keys):012}", *command[2:]) for _ in clients]
        sleeper.send([("DEBUG", "SLEEP", "0.01")])
        for client, request in zip(clients, requests):
            client.socket.sendall(request)
        require(all(client.read() in ("OK", VALUE) for client in [sleeper, *clients]), f"{server} sent a wrong reply")

    with contextlib.ExitStack() as stack:
        sleeper, *clients = [stack.enter_context(server.connect()) for _ in range(1 + BACKLOG)]
        yield wave


@contextlib.contextmanager
def fan_out(server: Node, command: Sequence[str], keys: int) -> Iterator[Step]:
    def publish() -> None:
        publisher.call(*command)
        require(all(subscriber.input.read(len(expected)) == expected for subscriber in subscribers), f"{server} sent a wrong message")

    expected = encode("message", *command[1:])
    with contextlib.ExitStack() as stack:
        publisher, *subscribers = [stack.enter_context(server.connect()) for _ in range(1 + SUBSCRIBERS)]
        for subscriber in subscribers:
            subscriber.call("SUBSCRIBE", command[1])
        yield publish


CASES: dict[str, tuple[str, Load, Sequence[str]]] = {
    "cores/get/clients": ("GET", repeated, GET),
    "cores/set/clients": ("SET", repeated, SET),
    "cores/get/backlog": (f"GET, backlog of {BACKLOG} clients", backlog, GET),
    "cores/set/backlog": (f"SET, backlog of {BACKLOG} clients", backlog, SET),
    "cores/set/pipelines": (f"SET, {pipelining(16)}", functools.partial(repeated, depth=16), SET),
    "cores/replies": ("1 MB replies", functools.partial(repeated, clients=16), ("GET", "large")),
    "cores/publish": (f"PUBLISH {len(MESSAGE)} B to {SUBSCRIBERS:,}", fan_out, ("PUBLISH", "news", MESSAGE)),
}


def run(server: Node, seconds: float, load: Load, command: Sequence[str], keys: int) -> Metrics:
    def counters() -> tuple[float, ...]:
        return time.monotonic(), probes.successful_calls(control, command[0]), usage.thread_seconds(thread), usage.cpu_seconds(server)

    thread = usage.command_thread(server)
    with server.connect() as control, load(server, command, keys) as step:
        step()
        before, deadline = counters(), time.monotonic() + seconds
        while time.monotonic() < deadline:
            step()
        elapsed, requests, owner, total = (now - earlier for now, earlier in zip(counters(), before))
    others = max(0, total - owner)
    metrics = {} if load is backlog else {RATE: requests / elapsed}
    metrics |= {"owner, µs": owner / requests * 1e6, "others, µs": others / requests * 1e6}
    if server.name == OURS:
        for cores in PROJECTED_CORES:
            metrics[f"{RATE} projected for {cores} cores"] = requests / max(owner, others / (default_threads(cores) - 1))
    elif server.name.endswith(SINGLE):
        metrics[f"{RATE} projected for one thread"] = requests / total
    return metrics


def start(deployment: Deployment, programs: Sequence[Program], threads: int) -> list[Node]:
    ours, *peers = programs
    threaded = f"io-threads {threads}"
    deployment.server(ours, threaded, "events-per-io-thread 0")
    deployment.server(ours.variant(SINGLE), SINGLE)
    for peer in peers:
        deployment.server(peer)
        if CORES >= 4:
            deployment.server(peer.variant(threaded), threaded, "io-threads-do-reads yes")
    return [server.ready() for server in deployment.nodes.values()]


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    keys = plan.key_count(rounds.KEYS)
    require(plan.io_threads != 1, "--threads must be at least 2")
    with Deployment() as deployment:
        servers = start(deployment, pool.programs, plan.io_threads or default_threads(CORES))
        for server in servers:
            traffic.fill(server, keys, len(VALUE))
            server.call("SETRANGE", "large", usage.MIB - 1, "x")
        for case in cases:
            title, load, command = CASES[case]
            rounds.compare(case, title, servers, functools.partial(run, load=load, command=command, keys=keys), plan, results)
        require(probes.statistic(servers[0], "io_threaded_writes_processed"), "the I/O threads were not used")
