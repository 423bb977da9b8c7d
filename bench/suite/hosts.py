"""The recovery of the clustered event bus after a network partition."""
import re
import subprocess
import time
from collections.abc import Sequence

from fixture.deployment import Deployment
from fixture.network import Namespaces
from fixture.node import Node
from fixture.waiting import until

from . import checkout, usage
from .plan import Plan
from .pool import Pool
from .programs import HOME, OURS
from .results import Results

CASES = {"hosts/one": slice(-1, None), "hosts/half": slice(None, None, 2)}  # the isolated hosts
LIB = HOME / "launcher/target/dist/lib"
JOINING_MAX = 2
LIMIT_SECONDS = 180
STABLE_SECONDS = 4
MERGE_SECONDS = 40  # Hazelcast merges after the bus has recovered, and must not break it again


def method(plan: Plan) -> str:
    return ("Each host is a network namespace with one small JVM, which joins with the shipped cluster.xml and publishes its name twice a"
            f" second. One host, or every second one, is isolated for {plan.seconds:g} s. The bus has recovered when every host receives"
            " every name from then on. All hosts share this machine's cores.")


def reception(node: Node) -> tuple[float, int]:
    """Returns the Unix time since which a host has received its current number of names, and that number."""
    millis, count = [("0", "0"), *re.findall(r"(?m)^heard (\d+) (\d+)\n", node.log())][-1]
    return int(millis) / 1000, int(count)


def await_complete(nodes: Sequence[Node], stable_seconds: float) -> float:
    """Waits until every host has received every name for this long. Returns the Unix time at which that began."""
    def is_stable() -> bool:
        return all(count == len(nodes) and time.time() - since > stable_seconds for since, count in map(reception, nodes))

    until("a complete event bus", is_stable, LIMIT_SECONDS, 0.2)
    return max(map(reception, nodes))[0]


def start(deployment: Deployment, count: int) -> list[Node]:
    """Starts the processes with the JVM options of a clustered sentinel."""
    tools, jar = checkout.java_home() / "bin", LIB / "launcher.jar"
    subprocess.run([tools / "javac", "-proc:none", "-d", deployment.root, "-cp", jar, HOME / "bench/BusHost.java"], check=True)
    options = [f"@{LIB}/jvm/{name}.options" for name in ("common", "small", "cluster")]
    nodes = [deployment.add(OURS) for _ in range(count)]
    config = deployment.hazelcast_config(deployment.nodes)
    for index, node in enumerate(nodes):
        until("the earlier hosts to join", lambda: sum(reception(earlier)[1] == 0 for earlier in nodes[:index]) <= JOINING_MAX)
        node.start(tools / "java", *options, "-Xmx64m", f"-XX:AOTCache={LIB}/aot/clustered-sentinel.aot",
                   "-cp", f"{jar}:{deployment.root}", "BusHost", config, node.host)
    return nodes


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for count in list(plan.host_counts) * plan.single_rounds:
        with Namespaces() as network, Deployment(network, keep=plan.keep) as deployment:
            nodes = start(deployment, count)
            await_complete(nodes, STABLE_SECONDS * plan.scale)
            for case in cases:
                network.drop("partition", network.links_around([node.host for node in nodes[CASES[case]]]))
                time.sleep(plan.seconds)
                until("the hosts to notice the partition", lambda: all(reception(node)[1] < count for node in nodes))
                healed, ticks = time.time(), usage.machine_ticks()
                network.heal("partition")
                seconds = await_complete(nodes, MERGE_SECONDS * plan.scale) - healed
                results.add(f"{case}/{count}", f"{count} hosts, {case.partition('/')[2]} isolated", OURS,
                            {"recovery, s": seconds, "CPU use meanwhile, %": 100 - usage.machine_percent(ticks, "idle", "iowait")})
