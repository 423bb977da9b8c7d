"""Cluster mode: the throughput and memory of one node, the failover of a shard, and the control traffic."""
import contextlib
import functools
import re
import statistics
import subprocess
import time
from collections.abc import Callable, Sequence

from fixture.cluster import Cluster
from fixture.deployment import Deployment
from fixture.node import Node
from fixture.replicated import Layout
from fixture.waiting import require, until

from . import footprint, jit, migrations, rounds, traffic, usage
from .commands import GET, SET, VALUE
from .plan import Plan
from .pool import Pool
from .programs import Program
from .results import RESIDENT, Metrics, Results, pipelining

POLL_SECONDS = 0.002
MEMORY, TRAFFIC = "cluster/footprint", "cluster/idle-traffic"
THROUGHPUT = {f"cluster/{name}/p{depth}": (command, depth) for name, command in (("writes", SET), ("reads", GET)) for depth in (16, 1)}
FAULTS = {"cluster/crash": ("kill -9 of a master", Node.killed), "cluster/paused-master": ("kill -STOP of a master", Node.paused)}
CASES = [MEMORY, *THROUGHPUT, TRAFFIC, *FAULTS, *migrations.CASES]


def method(plan: Plan) -> str:
    return (f"Memory and throughput are those of one node with all slots and {plan.key_count(rounds.KEYS):,} keys, in {plan.schedule}."
            f" {jit.METHOD} A fault hits one of {plan.shards} shards, each a master and a replica, with"
            f" `cluster-node-timeout {plan.node_timeout_ms}`. {migrations.method(plan)} Rounds of faults and moves: {plan.restart_rounds}.")


def run(node: Node, seconds: float, command: Sequence[str], depth: int, plan: Plan) -> Metrics:
    keys = plan.key_count(rounds.KEYS)
    if plan.requests:
        return rounds.counted(node, plan.requests if depth > 1 else max(1, plan.requests // 10), command, depth, keys)
    return rounds.throughput(node, seconds, command, depth, keys)


def measure_one_node(cases: Sequence[str], plan: Plan, programs: Sequence[Program], results: Results) -> None:
    keys = plan.key_count(rounds.KEYS)
    with contextlib.ExitStack() as stack:
        nodes = [stack.enter_context(Cluster(Layout(program, servers=1, shards=1))).master() for program in programs]
        if plan.detailed:
            nodes.append(stack.enter_context(Deployment()).server(programs[0].variant("standalone")).ready())
        for node in nodes:
            traffic.fill(node, keys, len(VALUE))
            require(node.call("DBSIZE") == keys, f"{node} lacks keys")
        for case in cases:
            if case == MEMORY:
                footprint.settle(plan)
                for node in nodes:
                    results.add(case, f"{keys:,} keys", node.name, {RESIDENT: usage.resident_mib(node)})
            else:
                command, depth = THROUGHPUT[case]
                load = functools.partial(run, command=command, depth=depth, plan=plan)
                rounds.compare(case, f"{command[0]}, {pipelining(depth)}", nodes, load, plan, results)


def fail_over(cluster: Cluster, fault: Callable[[Node], contextlib.AbstractContextManager[None]]) -> Metrics:
    tag, old, new = cluster.tags[0], cluster.await_healthy(), cluster.replicas()[0]
    old.call("INCR", tag)
    new.catch_up(old)
    with contextlib.ExitStack() as stack:
        survivors = {node: stack.enter_context(node.connect()) for node in cluster.servers if node is not old}
        informed: dict[Node, float] = {}
        writes: list[float] = []

        def has_finished() -> bool:
            for node in survivors.keys() - informed.keys():
                if cluster.query_master(survivors[node], tag) is new:
                    informed[node] = time.monotonic()
            survivors[new].call("INCR", tag)
            writes.append(time.monotonic())
            return len(informed) == len(survivors)

        began = time.monotonic()
        with fault(old):
            promoted = until("the promotion", lambda: survivors[new].call("ROLE")[0] == "master", poll_s=POLL_SECONDS)
            until("a write, and the new map on all nodes", has_finished, poll_s=POLL_SECONDS)
    cluster.await_healthy()
    return {"kill to the first write on the new master, ms": 1000 * (writes[0] - began),
            "promotion until all nodes know it, ms": 1000 * (max(informed.values()) - promoted)}


def socket_bytes(pid: int) -> dict[str, int]:
    """Returns the bytes sent and received on each of the process's TCP connections."""
    listing = subprocess.run(["ss", "-tnpiOH"], capture_output=True, text=True, check=True).stdout
    return {" ".join(row.split()[3:5]): sum(map(int, re.findall(r"bytes_(?:sent|received):(\d+)", row)))
            for row in listing.splitlines() if f"pid={pid}," in row}


def idle_traffic(cluster: Cluster, seconds: float) -> Metrics:
    before = {node: socket_bytes(node.process.pid) for node in cluster.servers}
    time.sleep(seconds)
    totals = [sum(count - earlier.get(pair, 0) for pair, count in socket_bytes(node.process.pid).items())
              for node, earlier in before.items()]
    return {"TCP payload of the median node, bytes/s": statistics.median(totals) / seconds}


def measure_shards(cases: Sequence[str], plan: Plan, program: Program, results: Results) -> None:
    with Cluster(Layout(program, servers=2, shards=plan.shards, down_after_ms=plan.node_timeout_ms)) as cluster:
        for case in list(cases) * plan.restart_rounds:
            time.sleep(2 * plan.node_timeout_ms / 1000)  # Redis and Valkey vote on a shard at most once in two timeouts
            if case == TRAFFIC:
                results.add(case, f"{len(cluster.servers)} idle nodes", program.name, idle_traffic(cluster, 2 * plan.seconds))
            else:
                title, fault = FAULTS[case]
                results.add(case, title, program.name, fail_over(cluster, fault))


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    if on_one_node := [case for case in cases if case in (MEMORY, *THROUGHPUT)]:
        measure_one_node(on_one_node, plan, pool.programs, results)
    if on_shards := [case for case in cases if case in (TRAFFIC, *FAULTS)]:
        for program in pool.programs:
            measure_shards(on_shards, plan, program, results)
    migrations.measure([case for case in cases if case in migrations.CASES], plan, pool, results)
