"""The CPU use of a browser tab that shows the console, and of the console itself."""
import json
import random
import time
import urllib.request
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.waiting import until

from . import probes, programs
from .plan import Plan
from .pool import Pool
from .results import Results
from .usage import tree_cpu_seconds

CASES = ["console"]
REPLICAS, SENTINELS = 4, 3
SETTLE_SECONDS = 6
BROWSER_FLAGS = ["--headless=new", "--no-sandbox", "--disable-gpu", "--disable-background-networking", "--disable-component-update",
                 "--window-size=1400,1000"]


def method(plan: Plan) -> str:
    return (f"The console monitors {plan.groups} groups of {1 + REPLICAS} redis-servers, which fit on a small machine. Each view is open"
            f" for {plan.seconds:g} s while its metrics change. All processes of a headless Chromium count; it draws without a GPU.")


def request(node: Node, path: str, body: object = None) -> Any:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"http://{node.endpoint}/{path}", json.dumps(body).encode() if body else None, timeout=60) as response:
        return json.load(response)


def write_history(directory: Path, servers: Sequence[Node]) -> None:
    """Writes a full day of noise, which is the most expensive chart to draw."""
    directory.mkdir()
    now = int(time.time())
    for minutes, step in (10, 2), (60, 10), (1440, 120):
        with open(directory / f"figures-{minutes}m-0.jsonl", "w") as file:
            for at in range(now - minutes * 60, now, step):
                metrics = {server.endpoint: [random.randrange(800, 1000) for _ in range(6)] for server in servers}
                print(json.dumps({"at": at * 1000, "nodes": metrics}), file=file)


def start_console(deployment: Deployment, groups: int) -> tuple[Node, list[Node]]:
    """Returns the console and the masters that it monitors."""
    redis, = programs.peers([], ["redis-server"])
    masters = [deployment.server(redis).ready() for _ in range(groups)]
    servers = masters + [deployment.server(redis, f"replicaof {master.address} {master.port}").ready() for master in masters * REPLICAS]
    monitors = [f"sentinel monitor group{index} {master.address} {master.port} 2" for index, master in enumerate(masters)]
    sentinels = [deployment.sentinel(redis, *monitors) for _ in range(SENTINELS)]
    console = deployment.add("Console")
    write_history(console.data / "console-history", servers)
    console.start(programs.HOME / "bin/vedette-console", f"--port={console.port}", f"--dir={console.data}",
                  f"--sentinel={sentinels[0].endpoint}")
    until("all nodes", lambda: sum(node["seen"] > 0 for node in request(console, "api/state")["nodes"]) == len(servers) + SENTINELS)
    return console, masters


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    with Deployment() as deployment:
        console, masters = start_console(deployment, plan.groups)
        driver = deployment.add("Browser")
        driver.start("env", f"TMPDIR={driver.data}", "chromedriver", f"--port={driver.port}")
        until("chromedriver", lambda: request(driver, "status"))
        session = request(driver, "session", {"capabilities": {"alwaysMatch": {"goog:chromeOptions": {"args": BROWSER_FLAGS}}}})
        with probes.repeating(lambda: random.choice(masters).call("SET", str(random.random()), "x"), 0.02):
            for view in list(plan.views) * plan.single_rounds:
                url = "about:blank" if view == "blank" else f"http://{console.endpoint}/#{view}"
                request(driver, f"session/{session['value']['sessionId']}/url", {"url": url})
                time.sleep(SETTLE_SECONDS * plan.scale)
                before = {node: tree_cpu_seconds(node) for node in (driver, console)}
                time.sleep(plan.seconds)
                for node, used in before.items():
                    results.add(f"console/{view}", view, node.name, {"% of a core": 100 * (tree_cpu_seconds(node) - used) / plan.seconds})
