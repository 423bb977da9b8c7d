"""Moves slots between masters: atomically and key by key under load, and with redis-cli on an idle cluster."""
import contextlib
import json
import multiprocessing
import subprocess
import time
from collections.abc import Callable, Iterator, Sequence

from fixture.cluster import SLOTS, Cluster
from fixture.node import Node
from fixture.replicated import Layout
from fixture.resp import encode, pairs
from fixture.waiting import eventually, require, until

from . import cluster_load, probes, traffic
from .plan import Plan, turns
from .pool import Pool
from .programs import Program
from .results import Metrics, Results

MOVED_SLOTS = SLOTS // 2
MARGIN_SECONDS = 3  # of load before and after the move, so that it includes the deletion of the moved keys
LIMIT_SECONDS = 1800
DEFAULT_NODE_TIMEOUT_MS = 15_000
ATOMIC, KEY_BY_KEY = "cluster/migration", "cluster/key-by-key"
EMPTY_SLOTS, FULL_SLOTS = "cluster/reshard/empty-slots", "cluster/reshard/full-slots"
CASES = {ATOMIC: "Atomic slot migration", KEY_BY_KEY: "Slot migration with redis-cli",
         EMPTY_SLOTS: "redis-cli on empty slots", FULL_SLOTS: "redis-cli on full slots"}


def key_count(plan: Plan) -> int:
    return plan.key_count(plan.snapshot_keys / 2)


def method(plan: Plan) -> str:
    return (f"A migration moves half of {key_count(plan):,} keys with {cluster_load.VALUE_BYTES}-byte values in a new cluster of three"
            f" masters, under {plan.migration_rate:,} requests per second, and every key is verified afterwards. Without load,"
            f" `reshard` and `rebalance` each move {plan.slots} slots of 0 or {plan.keys_per_slot} keys, until `--cluster check` passes"
            f" and Vedette's voters have committed every move. Vedette's warm-up is {'on' if plan.detailed and plan.warm_up else 'off'}.")


@contextlib.contextmanager
def three_masters(program: Program, plan: Plan, keys: int) -> Iterator[list[Node]]:
    """The first has all slots and keys."""
    with Cluster(Layout(program, servers=1, shards=1, empty_masters=2, down_after_ms=DEFAULT_NODE_TIMEOUT_MS,
                        warm_up=plan.detailed and plan.warm_up)) as cluster:
        traffic.feed(cluster.servers[0], (encode("SET", cluster_load.key_of(key), cluster_load.value_of(key, 0)) for key in range(keys)))
        yield cluster.servers


def redis_cli(action: str, seed: Node, *arguments: str) -> None:
    done = subprocess.run(["redis-cli", "--cluster", action, seed.endpoint, *arguments], capture_output=True, text=True,
                          timeout=LIMIT_SECONDS)
    require(done.returncode == 0, f"{action} failed: {done.stdout[-500:]}{done.stderr}")


def await_task(node: Node, *query: str) -> None:
    def has_finished() -> bool:
        task = pairs(connection.call("CLUSTER", *query)[0])
        require(task["state"] not in ("failed", "cancelled", "canceled"), f"the migration failed: {task}")
        return task["state"] in ("success", "completed")

    with node.connect() as connection:
        until("the migration", has_finished, LIMIT_SECONDS, 0.01)


def by_export(source: Node, target: Node) -> None:
    source.call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", 0, MOVED_SLOTS - 1, "NODE", target.call("CLUSTER", "MYID"))
    await_task(source, "GETSLOTMIGRATIONS")


def by_import(source: Node, target: Node) -> None:
    """The atomic migration of Redis 8.4 and later, which the target starts."""
    await_task(target, "MIGRATION", "STATUS", "ID", target.call("CLUSTER", "MIGRATION", "IMPORT", 0, MOVED_SLOTS - 1))


def key_by_key(source: Node, target: Node, slots: int = MOVED_SLOTS) -> None:
    redis_cli("reshard", source, "--cluster-from", source.call("CLUSTER", "MYID"), "--cluster-to", target.call("CLUSTER", "MYID"),
              "--cluster-slots", str(slots), "--cluster-yes")


def stored_keys(node: Node) -> int:
    """COUNTKEYSINSLOT also counts the keys that a node hides."""
    with node.connect() as connection:
        return sum(connection.pipeline([("CLUSTER", "COUNTKEYSINSLOT", slot) for slot in range(SLOTS)]))


def migrate(program: Program, move: Callable[[Node, Node], None], plan: Plan) -> Metrics:
    keys, margin = key_count(plan), max(1, MARGIN_SECONDS * plan.scale)
    with three_masters(program, plan, keys) as (source, target, _):
        here, there = multiprocessing.Pipe()
        client = multiprocessing.Process(target=cluster_load.load, args=(source.port, keys, plan.migration_rate, margin - 1, there))
        client.start()
        there.close()
        try:
            time.sleep(margin)
            seconds = probes.timed(lambda: move(source, target))
            time.sleep(margin)
            here.send("stop")
            found: cluster_load.Result = here.recv()
        finally:
            client.kill()
        require(not found.wrong_keys and stored_keys(source) + stored_keys(target) == keys, f"{program.name} lost or duplicated keys")
        require(not (found.errors and program.is_vedette and move is by_export), f"{program.name} returned {found.errors[:3]}")
    return {"longest pause, ms": found.pause_millis, "duration, s": seconds, "client errors": len(found.errors)}


def is_committed(node: Node) -> bool:
    """Returns whether Vedette's committed map gives this node the slots that it serves."""
    served = next(line for line in node.call("CLUSTER", "NODES").splitlines() if "myself" in line).split()[8:]
    return json.loads(node.call("CONTROL", "MAP"))["shards"][node.call("CLUSTER", "MYSHARDID")]["slots"].split() == served


def reshard(program: Program, keys: int, plan: Plan) -> Metrics:
    with three_masters(program, plan, keys) as nodes:
        def until_agreed(move: Callable[[], None]) -> float:
            began = time.monotonic()
            move()
            until("the committed map", lambda: not program.is_vedette or all(map(is_committed, nodes)), LIMIT_SECONDS, 0.01)
            eventually("agreement", lambda: redis_cli("check", nodes[0]))
            return time.monotonic() - began

        shares = (SLOTS - 2 * plan.slots, plan.slots, plan.slots)
        weights = ["--cluster-weight", *(f"{node.call('CLUSTER', 'MYID')}={share}" for node, share in zip(nodes, shares))]
        metrics = {"reshard, s": until_agreed(lambda: key_by_key(nodes[0], nodes[1], plan.slots)),
                   "rebalance, s": until_agreed(lambda: redis_cli("rebalance", nodes[0], "--cluster-use-empty-masters", *weights))}
        require(sum(node.call("DBSIZE") for node in nodes) == keys, f"{program.name} lost keys")
        require("cluster_size:3" in nodes[0].call("CLUSTER", "INFO"), "a master got no slots")
    return metrics


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for case in cases:
        programs = pool.programs[1:] if case == KEY_BY_KEY and not plan.reshard_vedette else pool.programs
        for program in turns(programs, plan.restart_rounds):
            if case == ATOMIC:
                metrics = migrate(program, by_import if program.name.startswith("Redis") else by_export, plan)
            elif case == KEY_BY_KEY:
                metrics = migrate(program, key_by_key, plan)
            else:
                metrics = reshard(program, plan.keys_per_slot * SLOTS if case == FULL_SLOTS else 0, plan)
            results.add(case, CASES[case], program.name, metrics)
