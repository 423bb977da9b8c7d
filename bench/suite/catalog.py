"""The benchmarks that are programs of their own, and how to run them beside each peer."""
import importlib
import os
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import dataclass

import report

from . import checkout, programs
from .programs import DEFAULT_PEERS, HOME


@dataclass(frozen=True)
class Benchmark:
    program: str  # a script in bench/, or a class in dev.vedette.bench
    help: str
    peers: tuple[str, ...] = DEFAULT_PEERS  # the defaults; empty if the benchmark compares with no server
    load_generator: bool = False
    writes_page: bool = False
    usage_only: bool = False  # the script has no --help


BENCHMARKS = {
    "set-get": Benchmark("quick.py", "SET and GET at three pipeline depths; 3 min", usage_only=True),
    "throughput": Benchmark("throughput.py", "Ten commands at two value sizes and three pipeline depths; 20 min"),
    "cores": Benchmark("cores.py", "CPU per thread with I/O threads; 10 min, or 2 with --short", writes_page=True),
    "tls": Benchmark("tls.py", "SET and GET over TLS; 4 min", usage_only=True),
    "scripts": Benchmark("scripts.py", "EVALSHA of a rate limiter and of BullMQ jobs; needs npm; 2 min"),
    "documents": Benchmark("documents.py", "JSON and BF.ADD beside Kvrocks, hashes and sets; 3 min", ()),
    "vectors": Benchmark("vectors.py", "HNSW search: recall, queries/s and memory; the peer needs VADD and VSIM; 10 min", ("redis8",)),
    "proportion": Benchmark("proportion.py", "Commands that scale worse than in the peer; 30 min"),
    "latency": Benchmark("latency.py", "Latency at a fixed rate, also during snapshots and expiry; 10 min", load_generator=True,
                         usage_only=True),
    "memory": Benchmark("memory.py", "Resident memory for each data type; 1 h"),
    "churn": Benchmark("churn.py", "Master and replica memory after mixed writes; 30 min"),
    "limits": Benchmark("limits.py", "Behaviour when 256 MB to 2 GB of memory fills up; 12 min", writes_page=True),
    "start": Benchmark("start.py", "Time from exec to the first PONG, and idle CPU; 3 min", usage_only=True),
    "rdb": Benchmark("rdb.py", "Save and load 5,000,000 keys; 5 min", usage_only=True),
    "aof": Benchmark("aof.py", "AOF write cost and load time; 15 min", load_generator=True),
    "sync": Benchmark("sync.py", "Full sync duration, latency and memory; resync after a disconnect; 10 min", load_generator=True,
                      usage_only=True),
    "lag": Benchmark("lag.py", "Replication lag and the cost of replicas to the master; 10 min", load_generator=True, usage_only=True),
    "quorum": Benchmark("quorum.py", "Quorum mode beside asynchronous replication and the peer's WAIT; 5 min"),
    "failover": Benchmark("failover.py", "Five Sentinel failover scenarios; 30 min"),
    "partition": Benchmark("partition.py", "Lost writes and recovery time in network partitions; needs root; 20 min"),
    "cluster": Benchmark("cluster.py", "One node in cluster mode beside standalone mode; 10 min"),
    "cluster-failover": Benchmark("cluster_failover.py", "A shard's failover time and the control traffic; 5 min"),
    "migration": Benchmark("migration.py", "Slot migration under load; the peer needs CLUSTER MIGRATESLOTS; 15 min", ("valkey9",)),
    "reshard": Benchmark("reshard.py", "redis-cli --cluster reshard and rebalance, with empty and full slots; 15 min", ("valkey9",)),
    "hosts": Benchmark("hosts.py", "Event-bus recovery with 3 and 30 hosts; needs root and 6 GB; 10 min", ()),
    "first-calls": Benchmark("first_calls.py", "Latency of each command's first call; 5 min", (), writes_page=True),
    "console": Benchmark("console.py", "Browser CPU for a console tab with 50 servers; 4 min", ()),
    "embedded": Benchmark("embedded.py", "Cost of a JUnit class, beside jedis-mock and embedded-redis; 3 min", ()),
    "micro": Benchmark("Micro", "JMH microbenchmarks of whole commands; takes --only REGEXP and JMH's options; 2 min", ()),
    "overwrites": Benchmark("Churn", "String storage after overwrites and deletes; takes KEYS OPERATIONS; 2 min", ()),
}


def command(benchmark: Benchmark) -> list[str]:
    if benchmark.program.endswith(".py"):
        return [sys.executable, str(HOME / "bench" / benchmark.program)]
    options = [f"@{HOME}/launcher/src/dist/jvm/{name}.options" for name in ("common", "store")]
    return [os.path.join(report.java_home(), "bin", "java"), *options, "-cp", f"{HOME / checkout.BENCH_JAR}:{HOME}/bench/target/lib/*",
            f"dev.vedette.bench.{benchmark.program}"]


def show_help(name: str) -> None:
    benchmark = BENCHMARKS[name]
    print(f"bench/run {name}{' [--peer PROGRAM]...' if benchmark.peers else ''} [ARGUMENT...]\n{benchmark.help}\n", flush=True)
    if benchmark.usage_only:
        print(importlib.import_module(benchmark.program.removesuffix(".py")).__doc__)
    elif benchmark.program.endswith(".py"):
        subprocess.run([*command(benchmark), "--help"])


def build(name: str) -> None:
    benchmark = BENCHMARKS[name]
    if benchmark.load_generator:
        checkout.build_load_generator()
    elif not benchmark.program.endswith(".py"):
        checkout.build("make", checkout.BENCH_JAR)
    elif name == "embedded":
        checkout.build("mvn", "-B", "-ntp", "-q", "-Dquick", "-DskipTests", "-pl", "embedding/junit5", "-am", "package")


def run(name: str, given_peers: Sequence[str], arguments: Sequence[str]) -> int:
    """Runs a benchmark once per peer, and returns the first exit status that is not 0. Only the first default peer gets a page."""
    benchmark = BENCHMARKS[name]
    if given_peers and not benchmark.peers:
        raise SystemExit(f"'{name}' does not compare Vedette with another server, so it takes no --peer.")
    peers = programs.peers(given_peers, benchmark.peers) if benchmark.peers else []
    runs = [{"PEER": peer.path, "PEER_NAME": peer.name} for peer in peers] or [{}]
    if name == "quorum":
        os.environ["VALKEY9"] = programs.default_peer("valkey9")  # for valkey-benchmark, which can send command sequences
    build(name)
    write = ["--write"] if benchmark.writes_page and not given_peers and not os.environ.get("PEER") else []
    status = 0
    for index, variables in enumerate(runs):
        if variables:
            print(f"\nVedette beside {variables['PEER_NAME']}\n", flush=True)
        done = subprocess.run([*command(benchmark), *(write if index == 0 else []), *arguments], env={**os.environ, **variables})
        status = status or done.returncode
    return status
