"""The section on `vedette node`: its memory beside that of the processes that it replaces, and its forwarder's rate."""
import functools
from collections.abc import Sequence

from fixture.group import Group
from fixture.network import LoopbackHosts
from fixture.node import Node
from fixture.node_group import NodeGroup
from fixture.program import HOME, OURS, vedette
from fixture.replicated import Layout
from fixture.waiting import require, until

from . import footprint, forwarding, usage
from .plan import Plan
from .pool import Pool
from .results import RESIDENT, Metrics, Results
from .tables import comparison

MEMORY = "node/resident"
CASES = [*forwarding.CASES, MEMORY]
SEPARATE = "Separate processes"
BASELINES = (forwarding.HAPROXY, SEPARATE)
DATA = footprint.Dataset("keys", 10_000, 3)
# A node's defaults.
LAYOUT = Layout(vedette(), quorum=True, down_after_ms=5000, directives=["appendonly yes", "appendfsync always"])


def method(plan: Plan) -> str:
    return (f"{forwarding.method(plan)} Memory is that of the master's node in a group of three, beside the sum of a master, a sentinel"
            " and a console in a group of separate processes. Both use Hazelcast, quorum mode, `appendfsync always` and `warm-up no`, and"
            f" are measured {footprint.SETTLE_SECONDS} seconds after {DATA.keys:,} small writes. The resident sum counts shared files,"
            f" such as the JVM's code, once per process; anonymous memory excludes them. Rounds: {plan.single_rounds}.")


def joined(node: Node) -> Node:
    until(f"{node} to join", lambda: "Joined the cluster" in node.log())
    return node


class SeparateProcesses(Group):
    """Servers, sentinels and one console in a Hazelcast cluster."""

    @functools.cached_property
    def clustered(self) -> list[str]:
        return ["--cluster-config", self.hazelcast_config(["n1"])]

    def start(self) -> None:
        super().start()
        self.console = self.add("Console")
        self.console.start(HOME / "bin/vedette-console", f"--port={self.console.port}", f"--dir={self.console.data}", *self.clustered,
                           *(f"--sentinel={sentinel.endpoint}" for sentinel in self.sentinels))

    def start_server(self, host: str, *directives: str) -> Node:
        return joined(self.server(self.layout.program, *directives, host=host, arguments=self.clustered))

    def start_sentinel(self, host: str, master: Node) -> Node:
        self.sentinel_arguments = self.clustered
        return super().start_sentinel(host, master)


def memory(group: Group, others: Sequence[Node], plan: Plan) -> Metrics:
    """Returns the sum of the master and the other processes."""
    master = group.master()
    processes = [joined(process) for process in (master, *others)]
    footprint.fill(master, DATA)
    footprint.settle(plan)
    require("without its console" not in master.log(), f"{master} has no console")
    return {RESIDENT: sum(map(usage.resident_mib, processes)), "anonymous MiB": sum(map(usage.anonymous_mib, processes))}


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    if rates := [case for case in cases if case != MEMORY]:
        forwarding.measure(rates, plan, results)
    if MEMORY in cases:
        for _ in range(plan.single_rounds):
            with NodeGroup(LAYOUT, LoopbackHosts()) as nodes:
                results.add(MEMORY, "One host", OURS, memory(nodes, [], plan))
            with SeparateProcesses(LAYOUT) as group:
                results.add(MEMORY, "One host", SEPARATE, memory(group, [group.sentinels[0], group.console], plan))


def tables(results: Results) -> str:
    rows = {name: [row for row in results.section("node") if name in row.samples] for name in BASELINES}
    return "\n\n".join(comparison(rows[name], [OURS, name], [name]) for name in BASELINES if rows[name])
