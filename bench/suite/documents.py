"""JSON documents and Bloom filters beside Kvrocks, and beside Vedette's own hashes and sets."""
import functools
import json
import os
import subprocess
from collections.abc import Sequence
from typing import NamedTuple

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.resp import Command

from . import checkout, jit, rounds, traffic
from .plan import Plan
from .pool import Pool
from .programs import HOME
from .results import Metrics, Results
from .traffic import RANDOM

KVROCKS_VERSION = "2.14"
KEYS = 10_000
UNIQUE_ITEMS = 2_000_000_000
CLIENTS, DEPTH = 8, 16


def text(value: object) -> str:
    return json.dumps(value, separators=(",", ":"))


def order(lines: int) -> dict[str, object]:
    """Returns an order with 13 members. One is an array of objects of about 100 bytes each."""
    return {
        "id": 90210457, "status": "shipped", "created": "2026-03-14T09:26:53Z", "currency": "EUR", "total": 249.95, "paid": True,
        "coupon": None, "name": "Ada Lovelace", "email": "ada.lovelace@example.com", "tags": ["priority", "gift", "returning"],
        "address": {"street": "12 St James's Square", "city": "London", "postcode": "SW1Y 4JH", "country": "GB"},
        "note": "Leave the parcel with the neighbour at number 14 if nobody answers the door.",
        "lines": [{"sku": f"SKU-{i:08}", "title": f"Stainless steel bottle {i % 1000:03}", "quantity": 1 + i % 5, "price": 19.99,
                   "taxed": True} for i in range(lines)],
    }


SMALL_LINES, LARGE_LINES = 6, 10_300
SMALL = text(order(SMALL_LINES))
SPACED = json.dumps(order(SMALL_LINES))
LARGE = text(order(LARGE_LINES))
HASH_FIELDS = [word for name, value in order(SMALL_LINES).items() for word in (name, value if isinstance(value, str) else text(value))]


def update(key: str, lines: int) -> list[str]:
    """Returns a command that changes one string in the middle of a document."""
    return ["JSON.SET", key, f"$.lines[{lines // 2}].sku", f'"{RANDOM}"']


class Case(NamedTuple):
    title: str
    command: Sequence[str]
    random_range: int = KEYS
    before_round: Sequence[Command] = ()


JSON_SET, HSET = ("JSON.SET", f"doc:{RANDOM}", "$", SMALL), ("HSET", f"hash:{RANDOM}", *HASH_FIELDS)
DELETE_SMALL = [("DEL", *(f"few:{index:012}" for index in range(KEYS)))]
THROUGHPUT = {
    "documents/json/set": Case("JSON.SET, 1 KB", JSON_SET),
    "documents/json/spaced": Case("JSON.SET, 1 KB with spaces", (*JSON_SET[:-1], SPACED)),
    "documents/hset": Case("HSET, 13 fields", HSET),
    "documents/json/get": Case("JSON.GET, 1 KB", ("JSON.GET", f"doc:{RANDOM}")),
    "documents/hgetall": Case("HGETALL, 13 fields", ("HGETALL", f"hash:{RANDOM}")),
    # Kvrocks's cost depends on the size of the filter, so there is a case with small ones too.
    "documents/bloom/small": Case("BF.ADD, small filters", ("BF.ADD", f"few:{RANDOM}", RANDOM), KEYS, DELETE_SMALL),
    "documents/sadd/small": Case("SADD, small sets", ("SADD", f"few:{RANDOM}", RANDOM), KEYS, DELETE_SMALL),
    "documents/bloom/large": Case("BF.ADD, one filter", ("BF.ADD", "filter", RANDOM), UNIQUE_ITEMS,
                                  [("DEL", "filter"), ("BF.RESERVE", "filter", "0.01", "1000000")]),
    "documents/sadd/large": Case("SADD, one set", ("SADD", "set", RANDOM), UNIQUE_ITEMS, [("DEL", "set")]),
    "documents/json/field/small": Case("One field of 1 KB", update("small", SMALL_LINES), UNIQUE_ITEMS),
    "documents/json/field/large": Case("One field of 1 MB", update("large", LARGE_LINES), UNIQUE_ITEMS),
}
# The document, its lines, and the number of copies.
SIZES = {"documents/size/small": (SMALL, SMALL_LINES, 50_000), "documents/size/large": (LARGE, LARGE_LINES, 50)}
CASES = [*THROUGHPUT, *SIZES]


def method(plan: Plan) -> str:
    return (f"`redis-benchmark` with {CLIENTS} clients and a pipeline of {DEPTH}, in {plan.schedule}. {jit.METHOD} Kvrocks keeps its data"
            " on disk. It is installed from conda-forge into target/bench, unless KVROCKS names its program.")


def start_kvrocks(deployment: Deployment) -> Node:
    prefix = HOME / "target/bench/kvrocks"
    if "KVROCKS" not in os.environ and not (prefix / "bin/kvrocks").exists():
        subprocess.run(["micromamba", "create", "-y", "-q", "-p", prefix, "-c", "conda-forge", f"kvrocks={KVROCKS_VERSION}"], check=True)
    node = deployment.add("Kvrocks")
    return node.start(os.environ.get("KVROCKS", prefix / "bin/kvrocks"), "--port", str(node.port), "--bind", node.address,
                      "--dir", node.data)


def run(server: Node, seconds: float, case: Case) -> Metrics:
    for command in case.before_round:
        server.call(*command)
    return rounds.throughput(server, seconds, case.command, DEPTH, case.random_range, CLIENTS)


def heap_bytes(server: Node) -> int:
    """Returns the size of the live objects. A class histogram runs a full GC first."""
    return int(subprocess.check_output([checkout.java_home() / "bin/jcmd", str(server.process.pid), "GC.class_histogram"]).split()[-1])


def sizes(server: Node, replica: Node, document: str, lines: int, count: int) -> Metrics:
    key, heap = f"{lines}:{0:012}", heap_bytes(server)
    traffic.send(server.port, traffic.numbered(("JSON.SET", f"{lines}:{RANDOM}", "$", document), count))
    metrics = {"MEMORY USAGE": server.call("MEMORY", "USAGE", key), "heap bytes": (heap_bytes(server) - heap) / count}
    replica.replicate(server)
    offset, updates = server.offset(), 1000
    traffic.send(server.port, traffic.numbered(update(key, lines), updates))
    replica.call("REPLICAOF", "NO", "ONE")
    return metrics | {"replicated bytes per changed field": (server.offset() - offset) / updates}


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    with Deployment() as deployment:
        ours, replica, kvrocks = deployment.server(pool.programs[0]), deployment.server(pool.programs[0]), start_kvrocks(deployment)
        for server in (ours, kvrocks):
            server.ready().call("JSON.SET", "small", "$", SMALL)
            server.call("JSON.SET", "large", "$", LARGE)
            traffic.send(server.port, traffic.numbered(JSON_SET, KEYS))
        traffic.send(ours.port, traffic.numbered(HSET, KEYS))
        for name in cases:
            if case := THROUGHPUT.get(name):
                servers = [ours, kvrocks] if case.command[0].startswith(("JSON.", "BF.")) else [ours]
                rounds.compare(name, case.title, servers, functools.partial(run, case=case), plan, results)
            else:
                document, lines, count = SIZES[name]
                metrics = sizes(ours, replica.ready(), document, lines, plan.scaled(count, 5))
                results.add(name, f"A document of {len(document):,} bytes", ours.name, metrics)
