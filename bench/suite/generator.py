"""Runs the Java programs in bench/src that send requests at a fixed rate."""
import contextlib
import json
import subprocess
from collections.abc import Iterator

from fixture.node import SLOW_LIMIT_S, Node
from fixture.waiting import require

from . import checkout
from .results import Metrics


def command(name: str, arguments: str) -> list[str]:
    checkout.build_load_generator()
    return [*checkout.java_command(name, "-XX:+UseSerialGC", "-Xmx256m"), *arguments.split()]


def run(name: str, arguments: str) -> str:
    return subprocess.check_output(command(name, arguments), text=True, timeout=SLOW_LIMIT_S)


def fill(server: Node, options: str) -> None:
    run("Load", f"--port {server.port} --fill {options}")


@contextlib.contextmanager
def load(server: Node, options: str, warm_up_seconds: float) -> Iterator[Metrics]:
    """Sends requests during the block. Yields a dictionary that holds the generator's statistics when the block has ended."""
    found: Metrics = {}
    arguments = f"--port {server.port} --warmup {warm_up_seconds} --seconds 600 --until-told --format json {options}"
    with subprocess.Popen(command("Load", arguments), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        require(process.stdout and process.stdout.readline().strip() == "measuring", "the load generator did not start")
        yield found
        output, _ = process.communicate(timeout=SLOW_LIMIT_S)
    require(process.returncode == 0, f"the load generator failed: {output}")
    found.update(json.loads(output))


def latencies(found: Metrics) -> Metrics:
    """Many late requests under steady load mean that the generator itself was starved, and that the percentiles are invalid."""
    percentiles = {f"{name}, ms": found[f"{name}_us"] / 1000 for name in ("p50", "p99", "p99.9", "max")}
    return percentiles | {"sent over 1 ms late, %": 100 * found["late"] / max(1, found["requests"])}
