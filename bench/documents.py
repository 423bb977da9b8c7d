#!/usr/bin/env python3
"""JSON documents and Bloom filters beside Kvrocks, and beside Vedette's own hashes and sets.

All cases take turns in each round, and the results are medians. Kvrocks is installed from conda-forge into
target/bench with micromamba, unless KVROCKS names its program.
"""
import argparse
import json
import os
import statistics
import subprocess
import time
from dataclasses import dataclass, field

import servers

KVROCKS_VERSION = "2.14"
KEYS = 10_000
UNIQUE_ITEMS = 2_000_000_000
WARM_UP_ROUNDS = 7
CLIENTS, PIPELINE = 8, 16
RANDOM = "__rand_int__"


class Kvrocks(servers.Server):
    def arguments(self, config: str) -> list[str]:
        return ["-c", config, "--port", str(self.port), "--bind", "127.0.0.1", "--dir", self.directory]


def kvrocks_program() -> str:
    prefix = os.path.join(servers.HOME, "target", "bench", "kvrocks")
    program = os.environ.get("KVROCKS") or os.path.join(prefix, "bin", "kvrocks")
    if "KVROCKS" not in os.environ and not os.path.exists(program):
        subprocess.run(["micromamba", "create", "-y", "-q", "-p", prefix, "-c", "conda-forge", f"kvrocks={KVROCKS_VERSION}"], check=True)
    return program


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


def encoded(*words: str) -> bytes:
    return b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word.encode()) for word in words)


def update(key: str, lines: int) -> list[str]:
    """Returns a command that changes one string in the middle of a document."""
    return ["JSON.SET", key, f"$.lines[{lines // 2}].sku", f'"{RANDOM}"']


@dataclass
class Case:
    name: str
    server: servers.Server
    command: list[str]
    random_range: int = KEYS
    before_round: tuple[list[str], ...] = ()
    requests: int = CLIENTS * PIPELINE
    rates: list[float] = field(default_factory=list)
    cpu_micros: list[float] = field(default_factory=list)

    def load(self, requests: int) -> None:
        """Sends the command. An error reply fails the run."""
        subprocess.run(["redis-benchmark", *self.server.load_options, "-q", "-n", str(requests), "-c", str(CLIENTS), "-P", str(PIPELINE),
                        "-r", str(self.random_range), *self.command], check=True, capture_output=True, timeout=120)

    def run_round(self, seconds: float) -> None:
        """Measures once, and sizes the next round to take about the given time."""
        servers.feed(self.server.port, (encoded(*command) for command in self.before_round))
        cpu, start = self.server.cpu_seconds(), time.monotonic()
        self.load(self.requests)
        self.rates.append(self.requests / (time.monotonic() - start))
        self.cpu_micros.append((self.server.cpu_seconds() - cpu) * 1e6 / self.requests)
        batch = CLIENTS * PIPELINE
        self.requests = max(1, round(self.rates[-1] * seconds / batch)) * batch


def cases(vedette: servers.Server, kvrocks: servers.Server) -> list[Case]:
    both = (vedette, kvrocks)
    new_filter = (["DEL", "filter"], ["BF.RESERVE", "filter", "0.01", "1000000"])
    # Kvrocks's cost depends on the size of the filter, so there is a case with small ones too.
    delete_small = (["DEL", *(f"few:{i:012}" for i in range(KEYS))],)
    return [
        *(Case("JSON.SET, 1 KB", server, ["JSON.SET", f"doc:{RANDOM}", "$", SMALL]) for server in both),
        *(Case("JSON.SET, 1 KB with spaces", server, ["JSON.SET", f"doc:{RANDOM}", "$", SPACED]) for server in both),
        Case("HSET, 13 fields", vedette, ["HSET", f"hash:{RANDOM}", *HASH_FIELDS]),
        *(Case("JSON.GET, 1 KB", server, ["JSON.GET", f"doc:{RANDOM}"]) for server in both),
        Case("HGETALL, 13 fields", vedette, ["HGETALL", f"hash:{RANDOM}"]),
        *(Case("BF.ADD, small filters", server, ["BF.ADD", f"few:{RANDOM}", RANDOM], KEYS, delete_small) for server in both),
        Case("SADD, small sets", vedette, ["SADD", f"few:{RANDOM}", RANDOM], KEYS, delete_small),
        *(Case("BF.ADD, one filter", server, ["BF.ADD", "filter", RANDOM], UNIQUE_ITEMS, new_filter) for server in both),
        Case("SADD, one set", vedette, ["SADD", "set", RANDOM], UNIQUE_ITEMS, (["DEL", "set"],)),
        *(Case("One field of 1 KB", server, update("small", SMALL_LINES), UNIQUE_ITEMS) for server in both),
        *(Case("One field of 1 MB", server, update("large", LARGE_LINES), UNIQUE_ITEMS) for server in both),
    ]


def store_documents(server: servers.Server, prefix: str, document: str, count: int) -> None:
    servers.feed(server.port, (encoded("JSON.SET", f"{prefix}:{i:012}", "$", document) for i in range(count)))


def heap_bytes(server: servers.Server) -> int:
    """Returns the size of the live objects. A class histogram runs a full GC first."""
    jdk = subprocess.run([os.path.join(servers.HOME, "scripts", "jdk25.sh")], capture_output=True, text=True, check=True).stdout.strip()
    histogram = subprocess.run([os.path.join(jdk, "bin", "jcmd"), str(server.process.pid), "GC.class_histogram"],
                               check=True, capture_output=True, text=True).stdout
    return int(histogram.split()[-1])


def print_memory(vedette: servers.Server) -> None:
    print("\n| Text, bytes | MEMORY USAGE | Heap per document |\n|---:|---:|---:|")
    for prefix, document, count in (("small", SMALL, 50_000), ("large", LARGE, 50)):
        before = heap_bytes(vedette)
        store_documents(vedette, prefix, document, count)
        grown = heap_bytes(vedette) - before
        print(f"| {len(document):,} | {int(vedette.command('MEMORY', 'USAGE', f'{prefix}:{0:012}')):,} | {grown // count:,} |", flush=True)


def print_replication_bytes(vedette: servers.Server, updates: list[Case]) -> None:
    requests = 10 * CLIENTS * PIPELINE
    print("\n| Case | Replication bytes per command |\n|---|---:|")
    with servers.starting_vedette(["--warm-up", "no"]) as replica, servers.Line(replica) as to_replica, servers.Line(vedette) as line:
        servers.replicate(replica, vedette.port, to_replica)
        for case in updates:
            before = int(line.info("replication", "master_repl_offset"))
            case.load(requests)
            print(f"| {case.name} | {(int(line.info('replication', 'master_repl_offset')) - before) / requests:.0f} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--seconds", type=float, default=0.4, help="the duration of one case in a round")
    arguments = parser.parse_args()
    # The unmeasured rounds warm up the JIT.
    options = ["--warm-up", "no", "--repl-diskless-sync-delay", "0"]
    with servers.starting_vedette(options) as vedette, Kvrocks("kvrocks", kvrocks_program()) as kvrocks:
        for server in (vedette, kvrocks):
            store_documents(server, "doc", SMALL, KEYS)
            servers.feed(server.port, [encoded("JSON.SET", "small", "$", SMALL), encoded("JSON.SET", "large", "$", LARGE)])
        servers.feed(vedette.port, (encoded("HSET", f"hash:{i:012}", *HASH_FIELDS) for i in range(KEYS)))
        measured = cases(vedette, kvrocks)
        for _ in range(WARM_UP_ROUNDS + arguments.rounds):
            for case in measured:
                case.run_round(arguments.seconds)
        print("| Case | Server | Operations/s | Range | CPU µs per operation |\n|---|---|---:|---:|---:|")
        for case in measured:
            rates = case.rates[WARM_UP_ROUNDS:]
            print(f"| {case.name} | {case.server.name} | {statistics.median(rates):,.0f} | {min(rates):,.0f} to {max(rates):,.0f} "
                  f"| {statistics.median(case.cpu_micros[WARM_UP_ROUNDS:]):,.2f} |", flush=True)
        print_replication_bytes(vedette, [case for case in measured if case.server is vedette and case.name.startswith("One field")])
        print_memory(vedette)


if __name__ == "__main__":
    main()
