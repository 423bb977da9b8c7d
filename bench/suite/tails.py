"""Client latency at a fixed request rate, during snapshots, mass expiry and full syncs."""
import time
from collections.abc import Sequence

from fixture.node import Node
from fixture.waiting import until

from . import generator, probes, replication
from .plan import Plan, turns
from .pool import Pool, reset
from .results import Metrics, Results

STEADY, BGSAVE, EXPIRY, REWRITE = "latency/steady", "latency/bgsave", "latency/expiry", "latency/aof-rewrite"
FULL_SYNC = "latency/full-sync"
CASES = {STEADY: "Steady load", BGSAVE: "During BGSAVE", EXPIRY: "While keys expire", REWRITE: "During an AOF rewrite",
         FULL_SYNC: "During a full sync"}
COMMANDS = {BGSAVE: "BGSAVE", REWRITE: "BGREWRITEAOF"}
EXPIRY_LEAD_SECONDS = 2  # for the start of the generator


def method(plan: Plan) -> str:
    return ("50 clients send GET and SET in equal shares at a fixed rate. Latency counts from the time at which a request was due, so a"
            f" pause counts against every request that it delays. BGSAVE and AOF rewrites of {plan.key_count(plan.snapshot_keys):,} keys"
            f" run back to back for at least {plan.seconds:g} seconds, at half the maximum rate of the slowest server. In the expiry case,"
            f" a quarter as many further keys expire at one instant. The full sync copies {plan.key_count(replication.SYNC_KEYS):,} keys"
            f" of {replication.VALUE_BYTES} bytes, at {replication.SYNC_RATE:,} requests per second. Medians of {plan.rounds} rounds.")


def run(case: str, server: Node, options: str, plan: Plan) -> Metrics:
    with generator.load(server, options, plan.warm_up_seconds) as found:
        deadline = time.monotonic() + plan.seconds
        while case in COMMANDS and time.monotonic() < deadline:
            probes.persist(server, COMMANDS[case])
        time.sleep(max(0, deadline - time.monotonic()))
    return found


def run_expiry(server: Node, options: str, keys: int, plan: Plan) -> Metrics:
    lead, due = EXPIRY_LEAD_SECONDS, 0.0
    while due < time.time() + EXPIRY_LEAD_SECONDS:  # setting the keys took too long
        lead *= 2
        due = time.time() + lead
        generator.fill(server, f"--keys {keys} --prefix expiring: --expire-at {int(due * 1000)}")
    before = probes.statistic(server, "expired_keys")
    with generator.load(server, options, max(0, due - time.time() - EXPIRY_LEAD_SECONDS)) as found:
        time.sleep(max(0, due - time.time()) + plan.seconds)
    until(f"{server} to remove the expired keys", lambda: probes.statistic(server, "expired_keys") - before >= keys)
    return found


def measure_masters(cases: Sequence[str], plan: Plan, masters: Sequence[Node], results: Results) -> None:
    keys = plan.key_count(plan.snapshot_keys)
    for server in masters:
        generator.fill(server, f"--keys {keys}")
    rate = int(min(run(STEADY, server, f"--keys {keys} --rate max", plan)["rate"] for server in masters) / 2)
    options = f"--keys {keys} --rate {rate}"
    for case in cases:
        if case == REWRITE:
            for server in masters:
                probes.enable_aof(server)
        for server in turns(masters, plan.rounds):
            found = run_expiry(server, options, keys // 4, plan) if case == EXPIRY else run(case, server, options, plan)
            results.add(case, f"{CASES[case]}, {rate:,} requests/s", server.name, generator.latencies(found))
    reset(masters)


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    if on_masters := [case for case in cases if case != FULL_SYNC]:
        measure_masters(on_masters, plan, pool.masters(), results)
    if FULL_SYNC in cases:
        for master, replica in turns(pool.groups(2), plan.rounds):
            for state, options in replication.full_syncs(master, replica, plan):
                with generator.load(master, options, plan.warm_up_seconds) as found:
                    seconds = probes.timed(lambda: replica.replicate(master))
                results.add(f"{FULL_SYNC}/{state}", f"{CASES[FULL_SYNC]}, {state} replica", master.name,
                            generator.latencies(found) | {"duration, s": seconds})
