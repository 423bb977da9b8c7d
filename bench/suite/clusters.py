"""Cluster mode: the throughput of one node, the failover of a shard, and an atomic slot migration."""
import contextlib
import functools
import signal
import time
from collections.abc import Sequence

import cluster
import cluster_failover
import migration
import servers
import throughput

from . import commands, jit
from .plan import Plan, turns
from .pool import Pool
from .programs import Program
from .results import Results, pipelining

SHARDS = 3
NODE_TIMEOUT_MS = 2000
MIGRATION_RATE = 5000
CRASH, MIGRATION = "cluster/crash", "cluster/migration"
RESUMED = "kill to the first write on the new master, ms"
PAUSE = "longest pause, ms"
THROUGHPUT = {f"cluster/{name}/p{depth}": (command, depth) for name, command in (("writes", "set"), ("reads", "get")) for depth in (16, 1)}
CASES = [*THROUGHPUT, CRASH, MIGRATION]


def migration_keys(plan: Plan) -> int:
    return plan.scaled(plan.snapshot_keys / 2)


def method(plan: Plan) -> str:
    return (f"Throughput is that of one node with all slots, under the load of the ten commands, in {plan.schedule}."
            f" {jit.METHOD} The crash hits one of {SHARDS} shards, each a master and a replica, with"
            f" `cluster-node-timeout {NODE_TIMEOUT_MS}`. The migration"
            f" moves half of {migration_keys(plan):,} keys with {migration.VALUE_BYTES}-byte values in a new cluster of three masters,"
            f" under {MIGRATION_RATE:,} requests per second. Each server uses its atomic migration, and every key is verified afterwards."
            f" Vedette runs with `warm-up no`. Rounds of the crash and the migration: {plan.restart_rounds}.")


def launcher(program: Program) -> migration.Launch:
    cold = ("--warm-up", "no") if program.is_vedette else ()
    return lambda options: servers.Server(program.name, program.path, (*options, *cold))


def measure_throughput(cases: Sequence[str], plan: Plan, programs: Sequence[Program], results: Results) -> None:
    keys = plan.scaled(throughput.KEYS)
    with contextlib.ExitStack() as stack:
        nodes = []
        for program in programs:
            node = stack.enter_context(launcher(program)((*cluster.CLUSTER_MODE, "--cluster-port", str(servers.free_port()))))
            cluster.own_all_slots(node)
            throughput.run(node, "set", 64, 3, keys, keys=keys)
            nodes.append(node)
        for case in cases:
            command, depth = THROUGHPUT[case]
            for node in nodes:
                load = functools.partial(commands.timed_round, node, ("-t", command), depth, keys, plan.warm_up_seconds)
                jit.repeat_until_compiled([node.process.pid], load, plan.warm_up)
            for node in turns(nodes, plan.rounds):
                metrics = commands.timed_round(node, ("-t", command), depth, keys, plan.seconds)
                results.add(case, f"{command.upper()}, {pipelining(depth)}", node.name, metrics)


def measure_crash(plan: Plan, programs: Sequence[Program], results: Results) -> None:
    with contextlib.ExitStack() as stack:
        clusters = [cluster_failover.Cluster(stack, program.name, launcher(program), SHARDS, NODE_TIMEOUT_MS) for program in programs]
        for _ in range(plan.restart_rounds):
            time.sleep(2 * NODE_TIMEOUT_MS / 1000)  # Redis and Valkey vote on a shard at most once in two timeouts
            for each in clusters:
                resumed, agreed = each.fail_over(signal.SIGKILL)
                results.add(CRASH, "kill -9 of a master", each.name, {RESUMED: resumed, "promotion until all nodes know it, ms": agreed})


def measure_migration(plan: Plan, programs: Sequence[Program], results: Results) -> None:
    for program in turns(programs, plan.restart_rounds):
        move = migration.by_import if program.version.startswith("Redis") and not program.is_vedette else migration.atomically
        found = migration.measure(launcher(program), move, migration_keys(plan), MIGRATION_RATE)
        if found.wrong_keys:
            raise SystemExit(f"{program.name} lost or duplicated {found.wrong_keys} keys in a slot migration.")
        results.add(MIGRATION, "Atomic slot migration", program.name,
                    {PAUSE: found.pause_millis, "duration, s": found.seconds, "client errors": len(found.errors)})


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    pool.close()
    if rates := [case for case in cases if case in THROUGHPUT]:
        measure_throughput(rates, plan, pool.programs, results)
    if CRASH in cases:
        measure_crash(plan, pool.programs, results)
    if MIGRATION in cases:
        measure_migration(plan, pool.programs, results)
