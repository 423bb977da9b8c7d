"""Client latency at a fixed request rate, while the server takes a snapshot."""
from collections.abc import Callable, Sequence

import aof
import latency
import servers
import sync

from .plan import Plan, turns
from .pool import Pool, call, info
from .results import Results

FULL_SYNC = "latency/full-sync"
REWRITE = "latency/aof-rewrite"
SYNC_KEYS = 1_000_000
CASES = {"latency/steady": "Steady load", "latency/bgsave": "During BGSAVE", REWRITE: "During an AOF rewrite",
         FULL_SYNC: "During a full sync"}
MEASUREMENTS: dict[str, Callable[..., dict[str, float]]] = {
    "latency/steady": latency.measure, "latency/bgsave": latency.saving, REWRITE: aof.rewriting}


def method(plan: Plan) -> str:
    return ("50 clients send GET and SET in equal shares at a fixed rate. Latency counts from the time at which a request was due, so a"
            f" pause counts against every request that it delays. BGSAVE and AOF rewrites of {plan.scaled(plan.snapshot_keys):,} keys run"
            f" back to back for {plan.seconds:g} seconds, at half the maximum rate of the slowest server. The full sync replaces"
            f" a replica's {plan.scaled(SYNC_KEYS):,} keys of {sync.VALUE_BYTES} bytes, at {sync.RATE:,} requests per second."
            f" Medians of {plan.rounds} rounds.")


def percentiles(figures: dict[str, float]) -> dict[str, float]:
    return {f"{name}, ms": figures[key] / 1000 for name, key in latency.FIGURES}


def measure_snapshots(cases: Sequence[str], plan: Plan, masters: Sequence[servers.Server], results: Results) -> None:
    keys = plan.scaled(plan.snapshot_keys)
    load = {"keys": keys, "warmup": min(1, 5 * plan.scale), "seconds": plan.seconds}
    for server in masters:
        servers.fill(server, "--keys", str(keys))
    rate = int(min(latency.measure(server, "max", **{**load, "seconds": load["seconds"] / 2})["rate"] for server in masters) / 2)
    for case in cases:
        if case == REWRITE:
            for server in masters:
                call(server, "CONFIG SET appendonly yes")
            for server in masters:
                aof.rewritten(server)
        for server in turns(masters, plan.rounds):
            figures = MEASUREMENTS[case](server, rate, **load)
            results.add(case, f"{CASES[case]}, {rate:,} requests/s", server.name, percentiles(figures))
    for server in masters:
        call(server, "CONFIG SET appendonly no", "FLUSHALL")


def measure_full_sync(plan: Plan, groups: Sequence[Sequence[servers.Server]], results: Results) -> None:
    keys = plan.scaled(SYNC_KEYS)
    for master, replica, *_ in groups:
        servers.fill(master, "--keys", str(keys), "--size", str(sync.VALUE_BYTES))
        with servers.Line(replica) as line:
            servers.replicate(replica, master.port, line)
            sync.diverge(line, "filled")
    for master, replica, *_ in turns(groups, plan.rounds):
        full_syncs = info(master, "stats", "sync_full")
        with servers.Line(replica) as line:
            with servers.Load(master, sync.RATE, keys, sync.VALUE_BYTES) as during:
                seconds = servers.replicate(replica, master.port, line)
            if info(master, "stats", "sync_full") != full_syncs + 1 or int(line.ask("DBSIZE")) != keys:
                raise SystemExit(f"{master.name}: the replica did not receive all keys in one full sync.")
            sync.diverge(line, "filled")
        results.add(FULL_SYNC, CASES[FULL_SYNC], master.name, percentiles(during.figures) | {"duration, s": seconds})
    for master, replica, *_ in groups:
        call(master, "FLUSHALL")
        call(replica, "FLUSHALL")


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    snapshots = [case for case in cases if case != FULL_SYNC]
    if snapshots:
        measure_snapshots(snapshots, plan, [group[0] for group in pool.groups()], results)
    if FULL_SYNC in cases:
        measure_full_sync(plan, pool.groups(), results)
