"""Replication lag, the memory of a full sync, and the resync after a disconnect."""
import json
import time
from collections.abc import Iterator, Sequence

from fixture.node import Node
from fixture.waiting import require

from . import footprint, generator, probes
from .plan import Plan, turns
from .pool import Pool, reset
from .results import Metrics, Results
from .usage import proportional_mib

VALUE_BYTES = 100
SYNC_KEYS, SYNC_RATE = 1_000_000, 2000
LAG_RATE, DISCONNECT_RATE, DISCONNECT_SECONDS = 20_000, 6000, 3
WRITES = f"--keys 100000 --size {VALUE_BYTES} --mix 0:1"
SAMPLE_SECONDS = 0.05
# The title, and the index of each replica's master. The last replica is measured.
LAGS = {"replication/lag/one": ("One replica", [0]), "replication/lag/two": ("Two replicas", [0, 0]),
        "replication/lag/chain": ("A chain of two replicas", [0, 1])}
MEMORY, DISCONNECT = "replication/sync-memory", "replication/disconnect"
CASES = [*LAGS, DISCONNECT, MEMORY]


def method(plan: Plan) -> str:
    return (f"Lag is the time from a write's reply until a replica returns it, under {LAG_RATE:,} SETs per second. If one read is enough,"
            f" it is that read's round trip. A disconnected replica is paused for {DISCONNECT_SECONDS} s under {DISCONNECT_RATE:,} SETs per"
            " second. The memory of a full sync is the peak Pss of new processes and their children, relative to that with the same data"
            " at rest. Sampling it stalls a process, so latency is a separate case.")


def full_syncs(master: Node, replica: Node, plan: Plan) -> Iterator[tuple[str, str]]:
    """Yields the replica's state and the load generator's options for each full sync that the caller must run, and verifies it."""
    keys = plan.key_count(SYNC_KEYS)
    options = f"--keys {keys} --size {VALUE_BYTES} --rate {SYNC_RATE}"
    generator.fill(master, options)
    for state in ("empty", "filled"):
        replica.call("REPLICAOF", "NO", "ONE")
        replica.call("SET", "own", "write")  # leaves the master's replication history
        before = probes.statistic(master, "sync_full")
        yield state, options
        require(probes.statistic(master, "sync_full") == before + 1 and replica.call("DBSIZE") == keys,
                f"{replica} did not receive all keys in one full sync")
    reset([master, replica])


def measure_memory(master: Node, replica: Node, plan: Plan, results: Results) -> None:
    def sizes() -> tuple[float, float]:
        return proportional_mib(master), proportional_mib(replica)

    for state, options in full_syncs(master, replica, plan):
        footprint.settle(plan)
        master_mib, replica_mib = sizes()
        with generator.load(master, options, plan.warm_up_seconds), probes.repeating(sizes, SAMPLE_SECONDS) as samples:
            replica.replicate(master)
        if state == "empty":
            footprint.settle(plan)
            replica_mib = proportional_mib(replica)
        masters, replicas = zip(*samples)
        results.add(f"{MEMORY}/{state}", f"Full sync, {state} replica", master.name,
                    {"master's peak / at rest": max(masters) / master_mib, "replica's peak / at rest": max(replicas) / replica_mib})


def lag(group: Sequence[Node], sources: Sequence[int], plan: Plan) -> Metrics:
    for replica, source in zip(group[1:], sources):
        replica.replicate(group[source])
    with generator.load(group[0], f"{WRITES} --rate {LAG_RATE}", 2 * plan.warm_up_seconds):
        found = json.loads(generator.run("Lag", f"--master {group[0].port} --replica {group[-1].port} --seconds {plan.seconds}"))
    reset(group)
    return {"lag p50, ms": found["p50_us"] / 1000, "lag p99, ms": found["p99_us"] / 1000,
            "reads until visible": found["questions"] / found["writes"]}


def disconnect(master: Node, replica: Node, plan: Plan) -> Metrics:
    generator.fill(master, WRITES)
    replica.replicate(master)
    before = probes.statistic(master, "sync_full")
    with generator.load(master, f"{WRITES} --rate {DISCONNECT_RATE}", plan.warm_up_seconds):
        with replica.paused():
            require(master.call("CLIENT", "KILL", "TYPE", "replica") == 1, f"{master} had no replica")
            time.sleep(DISCONNECT_SECONDS * plan.scale)
        seconds = probes.timed(lambda: replica.catch_up(master))
    metrics = {"resync, s": seconds, "full syncs": probes.statistic(master, "sync_full") - before}
    reset([master, replica])
    return metrics


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for case in cases:
        if case == MEMORY:
            for _ in range(plan.single_rounds):
                pool.close()
                for master, replica in pool.groups(2):
                    measure_memory(master, replica, plan, results)
        elif case == DISCONNECT:
            for master, replica in turns(pool.groups(2), plan.rounds):
                results.add(case, "A disconnect", master.name, disconnect(master, replica, plan))
        else:
            title, sources = LAGS[case]
            for group in turns(pool.groups(1 + len(sources)), plan.rounds):
                results.add(case, title, group[0].name, lag(group, sources, plan))
