"""Network partitions of a replication group with asynchronous replication: lost writes and the time to recover."""
import math
import re
import time
from collections.abc import Callable, Iterator, Sequence

from fixture.deployment import BASE_DIRECTIVES
from fixture.group import Group
from fixture.network import CLIENT_HOST, Link, Namespaces
from fixture.replicated import Layout
from fixture.waiting import require, until
from fixture.writer import Writer

from .plan import Plan, turns
from .pool import Pool
from .programs import OURS
from .results import Metrics, Results

CLUSTERED = f"{OURS}, Hazelcast"
MARGIN_SECONDS, WRITE_PAUSE_SECONDS = 2, 0.0025
FLAPS, FLAP_SECONDS = 10, 2
REPLICA_DEAF, FLAPPING = "partition/replica-deaf", "partition/flapping"
FAILOVERS, LOST_BY_WINNER, NOT_SAVED = "failovers", "writes lost by the winning side", "lost writes that are in no file"
CASES: dict[str, Callable[[Namespaces], list[Link]]] = {
    "partition/master": lambda network: network.links_around(["n1", "s1"]),
    "partition/master-replica": lambda network: network.links_around(["n1", "n2", "s1"]),
    "partition/master-unheard": lambda network: [link for link in network.links_around(["n1"]) if link[0] == "n1"],
    "partition/master-deaf": lambda network: [link for link in network.links_around(["n1"]) if link[1] == "n1"],
    REPLICA_DEAF: lambda network: [("n1", "n2")],
    "partition/sentinels": lambda network: [link for link in network.links_around(["n1"]) if "s2" in link or "s3" in link],
    FLAPPING: lambda network: network.links_around(["n1", "s1"]),
}


def method(plan: Plan) -> str:
    return (f"Three servers and three sentinels, each in its own network namespace, with `down-after-milliseconds {plan.down_after_ms}`."
            f" Packets are dropped silently for {plan.seconds:g} s. One client stays with the first master on its host, and another"
            " queries the sentinels. The winning side must lose no acknowledged write, and Vedette must save those of the losing side"
            " to a file. Convergence is timed from the end of the partition until all nodes follow one master.")


def has_converged(group: Group) -> bool:
    master, *others = group.named_masters()
    return not others and master.info()["role"] == "master" and all(node is master or node.follows(master) for node in group.servers)


def saved_keys(group: Group) -> set[str]:
    files = group.root.glob("*/data/lost-writes-*.resp")
    return {key.decode() for file in files for key in re.findall(rb"(?i)\r\nSET\r\n\$\d+\r\n(\S+)", file.read_bytes())}


def run(case: str, group: Group, network: Namespaces, plan: Plan) -> Metrics:
    old = group.master()
    with (Writer(lambda: old, WRITE_PAUSE_SECONDS, timeout_s=1, source=old.host) as staying,
          Writer(group.master, WRITE_PAUSE_SECONDS, timeout_s=1, source=CLIENT_HOST) as roaming):
        time.sleep(MARGIN_SECONDS)
        began = time.monotonic()
        for flap in range(FLAPS if case == FLAPPING else 1):
            time.sleep(FLAP_SECONDS if flap else 0)
            network.drop("partition", CASES[case](network))
            time.sleep(FLAP_SECONDS if case == FLAPPING else plan.seconds)
            network.heal("partition")
        healed = time.monotonic()
        converged = until("one master for all nodes", lambda: has_converged(group), poll_s=0.05)
        master = group.master()
        time.sleep(MARGIN_SECONDS)
    until("the replicas to catch up", lambda: len({(node.offset(), node.call("DBSIZE")) for node in group.servers}) == 1)
    require(has_converged(group) and group.master() is master, f"{master} did not stay the master of all nodes")
    lost = staying.lost(master) + roaming.lost(master)
    resumed = min((write.at for write in roaming.acknowledged if write.node is not old), default=math.inf)
    return {FAILOVERS: master is not old,
            "acknowledged writes": len(staying.acknowledged) + len(roaming.acknowledged),
            LOST_BY_WINNER: sum(write.node is master for write in lost),
            "writes lost by the losing side": sum(write.node is not master for write in lost),
            NOT_SAVED: len({write.key for write in lost} - saved_keys(group)),
            "until a new master accepts writes, s": resumed - began,
            "convergence, s": converged - healed}


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    directives = [*BASE_DIRECTIVES, *(["min-replicas-to-write 1", "min-replicas-max-lag 2"] if plan.min_replicas else [])]
    for case in cases:
        for program in turns(pool.programs, plan.single_rounds):
            layout = Layout(program, hazelcast=program.name == CLUSTERED, down_after_ms=plan.down_after_ms, failover_timeout_ms=20_000,
                            directives=directives)
            with Namespaces() as network, Group(layout, network, plan.keep) as group:
                results.add(case, case.partition("/")[2], program.name, run(case, group, network, plan))
                group.keep |= any(problems(results))


def problems(results: Results) -> Iterator[str]:
    for row in results.section("partition"):
        expected = {LOST_BY_WINNER: 0, NOT_SAVED: 0}
        if row.case != FLAPPING:
            expected[FAILOVERS] = 0 if row.case == REPLICA_DEAF else 1
        for name in (OURS, CLUSTERED):
            if row.metric in expected and any(sample != expected[row.metric] for sample in row.samples.get(name, [])):
                yield f"{row.case}, {name}: {row.metric}: {row.samples[name]}"
