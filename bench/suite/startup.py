"""The start of a server and of the demo, and the CPU use of an idle server."""
import re
import time
from collections.abc import Sequence

from fixture.deployment import Deployment
from fixture.network import free_port
from fixture.waiting import until

from . import footprint, probes
from .plan import Plan, turns
from .pool import Pool
from .programs import HOME, OURS
from .results import Results
from .usage import cpu_seconds

FIRST_REPLY, IDLE, DEMO = "start/first-reply", "start/idle", "start/demo"
CASES = [FIRST_REPLY, IDLE, DEMO]
IDLE_SECONDS = 30


def method(plan: Plan) -> str:
    return (f"A start is timed from exec, with the files in the page cache. Idle CPU is measured for {IDLE_SECONDS * plan.scale:g} s on an"
            " empty server, after its warm-up. The demo reports its own time.")


def demo_seconds() -> float:
    with Deployment() as deployment:
        demo = deployment.add(OURS, "demo")
        demo.start(HOME / "bin/vedette", "demo", f"--dir={demo.data}/demo", f"--port={free_port(3)}", f"--sentinel-port={free_port(3)}",
                   f"--console-port={demo.port}")
        until("the demo", lambda: "Ready after" in demo.log() or demo.process.poll() is not None)
        demo.require_running()
        return float(re.findall(r"Ready after (\S+)", demo.log())[0])


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    if FIRST_REPLY in cases:
        for program in turns(pool.programs, plan.rounds):
            with Deployment() as deployment:
                seconds = probes.restart(deployment.server(program, warm_up=plan.warm_up).ready())
            results.add(FIRST_REPLY, "An empty server", program.name, {"exec to the first reply, ms": 1000 * seconds})
    if IDLE in cases:
        servers, seconds = pool.masters(), IDLE_SECONDS * plan.scale
        footprint.settle(plan)
        before = {server: cpu_seconds(server) for server in servers}
        time.sleep(seconds)
        for server, used in before.items():
            results.add(IDLE, "An idle server", server.name, {"% of a core": 100 * (cpu_seconds(server) - used) / seconds})
    if DEMO in cases:
        for _ in range(plan.restart_rounds):
            results.add(DEMO, "The demo's seven processes", OURS, {"ready, s": demo_seconds()})
