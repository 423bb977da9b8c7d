"""The rate of `vedette forward` beside HAProxy's, in front of the same master."""
import os
import shutil
import subprocess
import time
from collections.abc import Sequence

from fixture.deployment import Deployment
from fixture.group import MASTER_NAME
from fixture.node import Node
from fixture.program import HOME, OURS, vedette
from fixture.waiting import require

from . import jit, probes, rounds, traffic
from .commands import GET
from .plan import Plan
from .results import CPU, RATE, Metrics, Results, pipelining
from .usage import cpu_seconds

HAPROXY = "HAProxy"
KEYS = 100
# The bytes of a value, and the pipeline depth.
CASES = {"node/forward/p1": (3, 1), "node/forward/p16": (3, 16), "node/forward/100kb": (100_000, 1)}
CONFIG = """global
  nbthread 1
  maxconn 200
listen master
  mode tcp
  bind {own}
  timeout connect 5s
  timeout client 1h
  timeout server 1h
  server master {master}
"""


def find_haproxy() -> str | None:
    return shutil.which("haproxy", path=f"{os.environ['PATH']}:/usr/sbin")


def require_haproxy() -> str:
    path = find_haproxy()
    if path is None:
        raise SystemExit("The cases node/forward need haproxy on PATH. On Debian, install haproxy; or pass --skip node/forward.")
    return path


def method(plan: Plan) -> str:
    path = find_haproxy()
    version = subprocess.check_output([path, "-v"], text=True).split()[2] if path else "(not installed)"
    return (f"{rounds.CLIENTS} clients read from one Vedette master through `vedette forward`, and through {HAPROXY} {version} in TCP mode"
            f" with its default buffers; {plan.schedule}. Each proxy has one thread, and the CPU time is the proxy's. {jit.METHOD}")


def start_proxies(deployment: Deployment, master: Node) -> list[Node]:
    ours, theirs = deployment.add(OURS), deployment.add(HAPROXY)
    config = theirs.directory / "haproxy.cfg"
    config.write_text(CONFIG.format(own=theirs.endpoint, master=master.endpoint))
    theirs.start(require_haproxy(), "-db", "-f", config)
    sentinel = deployment.sentinel(vedette(), f"sentinel monitor {MASTER_NAME} {master.address} {master.port} 1").ready()
    ours.start(HOME / "bin/vedette", "forward", "--sentinel", sentinel.endpoint, f"--port={ours.port}")
    return [ours.ready(), theirs.ready()]


def throughput(proxy: Node, master: Node, seconds: float, depth: int) -> Metrics:
    """Counts the requests at the master, so that the probe does not queue in the proxy."""
    with traffic.repeating(proxy.port, GET, rounds.CLIENTS, depth, KEYS):
        cpu, began = cpu_seconds(proxy), time.monotonic()
        rate = probes.rate(master, "GET", seconds)
        require(rate, f"{proxy.name} forwarded no request in a whole round")
        return {RATE: rate, CPU: (cpu_seconds(proxy) - cpu) / (time.monotonic() - began) / rate * 1e6}


def measure(cases: Sequence[str], plan: Plan, results: Results) -> None:
    with Deployment() as deployment:
        master = deployment.server(vedette()).ready()
        proxies = start_proxies(deployment, master)
        for case in cases:
            size, depth = CASES[case]
            traffic.fill(master, KEYS, size)
            # Passing the master makes the warm-up wait for its JIT too.
            rounds.compare(case, f"Forwarded GET of {size:,} bytes, {pipelining(depth)}", proxies,
                           lambda proxy, seconds: throughput(proxy, master, seconds, depth), plan, results, [master])
        require(master.info("stats")["keyspace_misses"] == "0", "the clients read missing keys")
