"""HNSW search with FT.SEARCH and with VSIM, beside the peer's VADD and VSIM without quantization."""
import itertools
import multiprocessing
import random
import selectors
import socket
import struct
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from multiprocessing.connection import Connection

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.resp import Command, encode
from fixture.waiting import require

from . import probes, rounds
from .plan import Plan
from .pool import Pool
from .results import CPU, RATE, RESIDENT, Metrics, Results
from .usage import cpu_seconds, resident_mib

CASE = "vectors/hnsw"
SET_CASE = "vectors/sets"
CASES = [CASE, SET_CASE]
VECTORS = 100_000
K = 10
RECALL = 0.95
EF_STEPS = (10, 12, 14, 16, 20, 24, 28, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 256, 384, 512, 1024)
CLUSTER_SIZE = 1000
NOISE = 0.5  # the standard deviation within a cluster, relative to that of the centres
QUERIES = 200
CLIENTS = 8
LOAD_BATCH = 100
REPLACEMENTS = 5000
TTL_SECONDS = 86_400
PROBE_INTERVAL_SECONDS = 0.002


def method(plan: Plan) -> str:
    return ("One server at a time indexes the same clustered vectors by cosine distance, with M 16 and EF_CONSTRUCTION 200. The peer's"
            f" exact scan (VSIM TRUTH) gives the true neighbours. Each server is measured at the smallest EF with a recall of {RECALL}."
            " The peer does not quantize.")


@dataclass(frozen=True)
class Commands:
    """One server's commands. The name of a vector is its number."""
    create: Sequence[Command]
    add: Callable[[int, bytes], Command]
    expire: Callable[[int], Command]
    search: Callable[[bytes, int], Command]  # takes the query vector and EF
    reply_lines: int


def vector_set_commands() -> Commands:
    return Commands([], lambda number, vector: ["VADD", "v", "FP32", vector, number, "NOQUANT", "M", 16, "EF", 200],
                    lambda number: ["EXPIRE", "v", TTL_SECONDS],
                    lambda vector, ef: ["VSIM", "v", "FP32", vector, "COUNT", K, "EF", ef], 1 + 2 * K)


def search_commands(dimensions: int) -> Commands:
    create = f"FT.CREATE v SCHEMA v VECTOR HNSW 10 TYPE FLOAT32 DIM {dimensions} DISTANCE_METRIC COSINE M 16 EF_CONSTRUCTION 200"
    return Commands([create.split()], lambda number, vector: ["HSET", number, "v", vector],
                    lambda number: ["EXPIRE", number, TTL_SECONDS],
                    lambda vector, ef: ["FT.SEARCH", "v", f"*=>[KNN {K} @v $q EF_RUNTIME {ef}]", "PARAMS", 2, "q", vector,
                                        "NOCONTENT", "TIMEOUT", 0, "DIALECT", 2], 2 + 2 * K)


def clustered(count: int, dimensions: int, clusters: int) -> list[bytes]:
    rng = random.Random(1)
    centres = [[rng.gauss(0, 1) for _ in range(dimensions)] for _ in range(clusters)]
    return [struct.pack(f"<{dimensions}f", *(rng.gauss(mean, NOISE) for mean in rng.choice(centres))) for _ in range(count)]


def connect(port: int) -> socket.socket:
    return socket.create_connection(("127.0.0.1", port), timeout=600)


def receive(connection: socket.socket, reply: bytes) -> bytes:
    """Returns the reply so far with the next bytes. An error reply fails the run."""
    more = connection.recv(65536)
    if not more or (reply + more).startswith(b"-"):
        raise SystemExit(f"The server closed the connection or replied with an error: {reply + more!r}")
    return reply + more


def call(connection: socket.socket, request: bytes, lines: int) -> list[bytes]:
    connection.sendall(request)
    reply = b""
    while reply.count(b"\r\n") < lines:
        reply = receive(connection, reply)
    return reply.split(b"\r\n")[:lines]


def neighbours(port: int, requests: Sequence[bytes], lines: int) -> list[set[bytes]]:
    with connect(port) as connection:
        return [set(call(connection, request, lines)[1 - 2 * K::2]) for request in requests]


def probe(port: int, parent: Connection) -> None:
    """Pings at a fixed rate until the parent sends a message. Overdue pings are sent together, and count from their scheduled times."""
    millis: list[float] = []
    with connect(port) as connection:
        start = time.monotonic()
        while not millis or not parent.poll():
            due = start + len(millis) * PROBE_INTERVAL_SECONDS
            time.sleep(max(0.0, due - time.monotonic()))
            count = 1 + int((time.monotonic() - due) / PROBE_INTERVAL_SECONDS)
            call(connection, b"PING\r\n" * count, count)
            waited = time.monotonic() - due
            millis += [(waited - i * PROBE_INTERVAL_SECONDS) * 1000 for i in range(count)]
    parent.send(probes.p99(millis))


@contextmanager
def probing(port: int, p99_millis: list[float]) -> Iterator[None]:
    """Appends the p99 of another client, which runs in its own process."""
    here, there = multiprocessing.Pipe()
    process = multiprocessing.Process(target=probe, args=(port, there), daemon=True)
    process.start()
    there.close()
    yield
    here.send(None)
    p99_millis.append(here.recv())
    process.join()


def build(server: Node, commands: Commands, vectors: Sequence[bytes]) -> tuple[float, float]:
    """Returns the seconds until a search sees all vectors, and another client's p99 in milliseconds. Then waits for merges."""
    p99_millis: list[float] = []
    with probing(server.port, p99_millis), connect(server.port) as connection:
        start = time.monotonic()
        for command in commands.create:
            server.call(*command)
        for first in range(0, len(vectors), LOAD_BATCH):
            batch = [encode(*commands.add(first + i, vector)) for i, vector in enumerate(vectors[first:first + LOAD_BATCH])]
            if not all(line == b":1" for line in call(connection, b"".join(batch), len(batch))):
                raise SystemExit(f"{server.name} did not add a vector")
        server.call(*commands.search(vectors[0], K))
        seconds = time.monotonic() - start
    rounds.await_background_work(server)
    return seconds, p99_millis[0]


def smallest_ef(port: int, commands: Commands, queries: Sequence[bytes], truth: Sequence[set[bytes]]) -> tuple[int, float]:
    """Returns the first EF that reaches the recall, or else the last, and its recall."""
    for ef in EF_STEPS:
        found = neighbours(port, [encode(*commands.search(query, ef)) for query in queries], commands.reply_lines)
        recall = sum(len(one & true) for one, true in zip(found, truth)) / (K * len(truth))
        if recall >= RECALL:
            break
    return ef, recall


def query_round(server: Node, requests: Sequence[bytes], lines: int, seconds: float) -> Metrics:
    """Returns the queries per second and the server's CPU microseconds per query, with one outstanding query per client."""
    endless = itertools.cycle(requests)
    done = 0
    with ExitStack() as stack, selectors.DefaultSelector() as selector:
        connections = [stack.enter_context(connect(server.port)) for _ in range(CLIENTS)]
        replies = [b""] * CLIENTS
        cpu, start = cpu_seconds(server), time.monotonic()
        for client, connection in enumerate(connections):
            selector.register(connection, selectors.EVENT_READ, client)
            connection.sendall(next(endless))
        while selector.get_map():
            for key, _ in selector.select():
                connection = connections[key.data]
                replies[key.data] = receive(connection, replies[key.data])
                if replies[key.data].count(b"\r\n") == lines:
                    replies[key.data] = b""
                    done += 1
                    if time.monotonic() - start < seconds:
                        connection.sendall(next(endless))
                    else:
                        selector.unregister(connection)
    return {RATE: done / (time.monotonic() - start), CPU: (cpu_seconds(server) - cpu) * 1e6 / done}


def restart_seconds(server: Node, search: Command) -> float:
    """Returns the time from the new process's start to its first search result."""
    server.stop()
    server.start().ready().call(*search)
    return time.monotonic() - server.started_at


def measure_changes(case: str, server: Node, commands: Commands, searches: Sequence[Command], updates: Sequence[bytes], plan: Plan,
                    results: Results) -> None:
    def compare(name: str, title: str, before: Callable[[], Sequence[Command]]) -> None:
        rounds.compare(f"{case}/{name}", title, [server],
                       lambda node, seconds: rounds.one_by_one(node, seconds, lambda: [*before(), rng.choice(searches)]), plan, results)

    rng, count = random.Random(2), plan.key_count(VECTORS)
    compare("alone", "One client: a search", lambda: [])
    compare("expire", "One client: an EXPIRE, then a search", lambda: [commands.expire(rng.randrange(count))])
    compare("update", "One client: an update, then a search", lambda: [commands.add(rng.randrange(count), rng.choice(updates))])


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for case in cases:
        measure_case(case, plan, pool, results)


def measure_case(case: str, plan: Plan, pool: Pool, results: Results) -> None:
    count, programs = plan.key_count(VECTORS), sorted(pool.programs, key=lambda program: program.is_vedette)
    require(count >= 10 * K and not programs[0].is_vedette, f"this needs at least {10 * K} vectors, and a peer with VSIM")
    generated = clustered(QUERIES + count + REPLACEMENTS, plan.dimensions, max(1, count // CLUSTER_SIZE))
    queries, vectors, updates = generated[:QUERIES], generated[QUERIES:-REPLACEMENTS], generated[-REPLACEMENTS:]
    title = f"{count:,} vectors of {plan.dimensions} dimensions"
    truth: list[set[bytes]] = []
    for program in programs:
        commands = search_commands(plan.dimensions) if program.is_vedette and case == CASE else vector_set_commands()
        with Deployment() as deployment:
            server = deployment.server(program, f"save {TTL_SECONDS} 1", warm_up=plan.warm_up).warmed_up()
            build_seconds, p99_millis = build(server, commands, vectors)
            truth = truth or neighbours(server.port, [encode("VSIM", "v", "FP32", query, "COUNT", K, "TRUTH") for query in queries],
                                        commands.reply_lines)
            ef, recall = smallest_ef(server.port, commands, queries, truth)
            requests = [encode(*commands.search(query, ef)) for query in queries]
            rounds.compare(case, title, [server], lambda node, seconds: query_round(node, requests, commands.reply_lines, seconds),
                           plan, results)
            results.add(case, title, server.name, {"build, s": build_seconds, "p99 of PING during the build, ms": p99_millis,
                                                   "EF": ef, f"recall@{K}": recall, RESIDENT: resident_mib(server)})
            searches = [commands.search(query, ef) for query in queries]
            measure_changes(case, server, commands, searches, updates, plan, results)
            results.add(f"{case}/restart", "A restart", server.name, {"until the first result, s": restart_seconds(server, searches[0])})
