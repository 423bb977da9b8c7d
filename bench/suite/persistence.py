"""The time to save and load a dump, to load an AOF, and to fsync."""
import os
import statistics
import tempfile
from collections.abc import Sequence

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.waiting import require

from . import probes, traffic
from .plan import Plan, turns
from .pool import Pool
from .results import Metrics, Results

KEYS, VALUE_BYTES = 5_000_000, 32
RDB, AOF, FSYNC = "persistence/rdb", "persistence/aof-load", "persistence/fsync"
CASES = [RDB, AOF, FSYNC]


def method(plan: Plan) -> str:
    return (f"{plan.key_count(KEYS):,} keys with {VALUE_BYTES}-byte values, with the default compression and checksum. Loading a dump is"
            " the start of a new process, minus that of an empty one. An AOF is loaded with DEBUG LOADAOF.")


def dump_times(server: Node, keys: int) -> Metrics:
    server.warmed_up().call("SAVE")  # warms up the JIT and the file system
    metrics = {"SAVE, s": probes.timed(lambda: server.call("SAVE")), "BGSAVE, s": probes.timed(lambda: probes.persist(server, "BGSAVE"))}
    dump = (server.data / "dump.rdb").rename(server.data / "aside.rdb")
    empty_seconds = probes.restart(server)
    dump.rename(server.data / "dump.rdb")
    metrics["loading, s"] = max(0, probes.restart(server) - empty_seconds)
    require(server.warmed_up().call("DBSIZE") == keys, f"{server} did not load all keys")
    return metrics


def aof_times(server: Node, keys: int) -> Metrics:
    def reload(expected_keys: int) -> float:
        seconds = probes.timed(lambda: server.call("DEBUG", "LOADAOF"))
        require(server.call("DBSIZE") == expected_keys, f"{server} did not load all keys")
        return seconds

    def clear() -> None:
        server.call("FLUSHALL")
        probes.persist(server, "BGREWRITEAOF")

    clear()
    traffic.fill(server, keys, VALUE_BYTES)
    metrics = {"loading an incremental file, s": reload(keys)}
    probes.persist(server, "BGREWRITEAOF")
    metrics["loading a base file, s"] = reload(keys)
    clear()
    traffic.send(server.port, traffic.numbered(("INCR", "counter"), 2 * keys))
    return metrics | {"loading twice as many INCRs, s": reload(1)}


def fsync_millis() -> float:
    seconds = []
    with tempfile.TemporaryFile(buffering=0) as file:
        for _ in range(200):
            file.write(b"x" * VALUE_BYTES)
            seconds.append(probes.timed(lambda: os.fdatasync(file.fileno())))
    return 1000 * statistics.median(seconds)


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    keys = plan.key_count(KEYS)
    for case in cases:
        if case == FSYNC:
            results.add(case, "A small append", "The disk", {"fsync, ms": fsync_millis()})
            continue
        with Deployment() as deployment:
            servers = [deployment.server(program, warm_up=plan.warm_up).warmed_up() for program in pool.programs]
            for server in servers:
                if case == AOF:
                    probes.enable_aof(server)
                else:
                    traffic.fill(server, keys, VALUE_BYTES)
            for server in turns(servers, plan.rounds):
                results.add(case, f"{keys:,} keys", server.name, aof_times(server, keys) if case == AOF else dump_times(server, keys))
