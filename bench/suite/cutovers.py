"""The write outage when an application moves from a peer to another server."""
import contextlib
import itertools
import signal
import subprocess
import time
from collections.abc import Callable, Sequence
from pathlib import Path

from fixture.cluster import Cluster
from fixture.deployment import BASE_DIRECTIVES, Deployment
from fixture.node import Node
from fixture.replicated import Layout
from fixture.resp import ErrorReply
from fixture.waiting import require, until

from . import probes, traffic
from .plan import Plan, turns
from .pool import Pool
from .programs import Program
from .results import Metrics, Results

CASE = "cut-over"
CASES = [CASE]
KEYS, VALUE_BYTES = 1_000_000, 100
WRITE_PAUSE_SECONDS = 0.001
FOLLOW_SECONDS = 3
LIMIT_SECONDS = 3600
AOF = "appendonly yes"


def method(plan: Plan) -> str:
    return (f"The first peer that is not Vedette has {plan.key_count(KEYS):,} keys with {VALUE_BYTES}-byte values, and a client adds a key"
            f" every {1000 * WRITE_PAUSE_SECONDS:.0f} ms. The target has an AOF with `appendfsync everysec`. The outage lasts from the"
            " source's last acknowledged write to the target's first. Vedette runs `cluster import --follow --fence` until it exits. A peer"
            " uses replication from a server of its own kind and FAILOVER, which neither compares the data nor waits for an fsync.")


def outage(source: Node, target: Node, prepare: Callable[[], object], switch: Callable[[], object]) -> Metrics:
    keys = source.call("DBSIZE")
    acknowledged: list[float] = []
    numbers = itertools.count()

    def write() -> None:
        # FAILOVER disconnects the client.
        with contextlib.suppress(ErrorReply, OSError):
            connection.call("SET", f"new:{next(numbers)}", "x")
            acknowledged.append(time.monotonic())

    with source.connect() as connection, probes.repeating(write, WRITE_PAUSE_SECONDS):
        preparation = probes.timed(prepare)
        time.sleep(FOLLOW_SECONDS)
        switch()
        target.call("SET", "first", "x")
        resumed = time.monotonic()
    require(target.call("DBSIZE") > keys + len(acknowledged), f"{target.name} lacks acknowledged writes")
    return {"write outage, s": resumed - acknowledged[-1], "until in sync, s": preparation}


def by_failover(source: Node, target: Node) -> Metrics:
    def switch() -> None:
        source.call("FAILOVER")
        until("the promotion", lambda: target.info()["role"] == "master", LIMIT_SECONDS, WRITE_PAUSE_SECONDS)

    return outage(source, target, lambda: target.replicate(source), switch)


def by_import(source: Node, program: Program) -> Metrics:
    with Cluster(Layout(program, servers=1, shards=1, down_after_ms=15_000, directives=[*BASE_DIRECTIVES, AOF])) as cluster:
        target, log = cluster.servers[0], cluster.root / "import.log"
        command = [str(Path(program.path).with_name("vedette")), "cluster", "import", target.endpoint, "--from", source.endpoint,
                   "--follow", "--fence", "--no-backup"]

        def await_sync() -> None:
            until("the copy", lambda: "In sync" in log.read_text() or tool.poll() is not None, LIMIT_SECONDS)

        def switch() -> None:
            tool.send_signal(signal.SIGTERM)
            require(tool.wait(LIMIT_SECONDS) == 0, f"the import failed: {log.read_text()[-1000:]}")

        with log.open("w") as output, subprocess.Popen(command, cwd=cluster.root, stdout=output, stderr=output) as tool:
            try:
                return outage(source, target, await_sync, switch)
            finally:
                tool.kill()


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    peers = [program for program in pool.programs if not program.is_vedette]
    require(peers, "the source must be Redis or Valkey; add one with --peer")
    for program in turns(pool.programs, plan.rounds):
        with Deployment() as deployment:
            source = deployment.server(peers[0] if program.is_vedette else program).ready()
            traffic.fill(source, plan.key_count(KEYS), VALUE_BYTES)
            metrics = by_import(source, program) if program.is_vedette else by_failover(source, deployment.server(program, AOF).ready())
        results.add(CASE, "Cut-over", program.name, metrics)
