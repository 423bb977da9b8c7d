#!/usr/bin/env python3
"""Measures what JVM options and other tuning gain: runs a server with and without them, in turn, and prints medians.

  bench/tuning.py start --without 'Tier0|Tier2'      drops the options and variables that match; may be repeated
  bench/tuning.py load --adding=-XX:+UseStringDeduplication
  bench/tuning.py load --against ../other/launcher/target/dist

Memory is the process's anonymous resident memory, which other processes on the host do not affect.
"""
import argparse
import contextlib
import csv
import re
import statistics
import subprocess
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

from suite.usage import anonymous_mib, cpu_seconds  # first, because it puts the fixture on the path
from fixture.deployment import Deployment
from fixture.node import Node
from fixture.program import HOME, vedette

IDLE_SECONDS = 8
TIMEOUT_SECONDS = 200
Results = dict[str, float]


@dataclass(frozen=True)
class Variant:
    """A distribution, and the changes to the command line that bin/vedette-server would use."""

    name: str
    dist: Path
    without: str = "^$"
    adding: tuple[str, ...] = ()

    def command(self) -> list[str]:
        lib = self.dist / "lib"
        lines = [line for name in ("common", "store") for line in (lib / f"jvm/{name}.options").read_text().split("\n")]
        script = (HOME / "bin/vedette-server").read_text()
        variables = [f"{name}={value}" for name, value in re.findall(r"(MALLOC_\w+):-(\d+)", script)]
        options = [line for line in lines if line.startswith("-")] + [f"-XX:AOTCache={lib}/aot/server.aot"]
        java = (lib / "aot/java.home").read_text().strip() + "/bin/java"
        return ["env", *self.kept(variables), java, *self.kept(options), *self.adding,
                f"-Djava.library.path={lib}/native", f"-Dio.netty.native.workdir={lib}/native",
                f"-Djava.security.properties={lib}/jvm/security.properties",
                "-cp", f"{lib}/launcher.jar", "dev.vedette.launcher.ServerMain"]

    def kept(self, settings: list[str]) -> list[str]:
        return [setting for setting in settings if not re.search(self.without, setting)]


def benchmark(server: Node, requests: int, arguments: str) -> Results:
    before = cpu_seconds(server)
    output = subprocess.check_output(["redis-benchmark", "-p", str(server.port), "--csv", "-n", str(requests), *arguments.split()],
                                     text=True, timeout=TIMEOUT_SECONDS)
    row = next(csv.DictReader(line for line in output.splitlines() if line.startswith('"')))
    return {"req/s": float(row["rps"]), "CPU us/req": (cpu_seconds(server) - before) / requests * 1e6,
            "p99 ms": float(row["p99_latency_ms"]), "max ms": float(row["max_latency_ms"])}


@contextlib.contextmanager
def running(variant: Variant, warm_up: bool = False) -> Iterator[Node]:
    with Deployment() as deployment:
        yield deployment.server(replace(vedette(), launcher=tuple(variant.command())), warm_up=warm_up).ready()


def start(variant: Variant) -> Results:
    """Time to the first PONG."""
    with running(variant) as server:
        seconds = time.monotonic() - server.started_at
        return {"start ms": seconds * 1000, "CPU ms": cpu_seconds(server) * 1000, "MB": anonymous_mib(server)}


def idle(variant: Variant) -> Results:
    """An empty server after its JIT warm-up."""
    with running(variant, warm_up=True) as server:
        server.warmed_up()
        time.sleep(IDLE_SECONDS)
        return {"CPU s": cpu_seconds(server), "MB": anonymous_mib(server)}


def cold(variant: Variant) -> Results:
    """The first requests to a new server, while the JIT compilers are busy."""
    with running(variant) as server:
        return benchmark(server, 60_000, "-r 100000 -t set")


def dataset(variant: Variant) -> Results:
    """The memory for a large sorted set at rest, and the first writes after that rest."""
    with running(variant) as server:
        benchmark(server, 3_000_000, "-P 100 -r 100000000 ZADD scores __rand_int__ member:__rand_int__:0123456789")
        time.sleep(3 * IDLE_SECONDS)
        return {"idle MB": anonymous_mib(server)} | benchmark(server, 100_000, "-P 4 -d 5000 -t set")


def connect(variant: Variant) -> Results:
    """A new connection for each request."""
    with running(variant) as server:
        return benchmark(server, 5000, "-k 0 -c 4 -t ping_mbulk")


def load(variant: Variant) -> Results:
    """Overwrites of values on the Java heap, a pause, and then overwrites of one key, whose garbage dies young."""
    with running(variant) as server:
        benchmark(server, 300_000, "-P 16 -r 300000 ZADD scores __rand_int__ member:__rand_int__")
        results = benchmark(server, 150_000, "-P 4 -r 20000 -d 5000 -t set")
        results["busy MB"] = anonymous_mib(server)
        time.sleep(IDLE_SECONDS)
        results["idle MB"] = anonymous_mib(server)
        resumed = benchmark(server, 100_000, "-P 4 -d 5000 -t set")
        return results | {"then " + metric: value for metric, value in resumed.items()}


SCENARIOS: dict[str, Callable[[Variant], Results]] = {run.__name__: run for run in (start, idle, cold, connect, load, dataset)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenario", choices=SCENARIOS)
    parser.add_argument("--dist", type=Path, default=HOME / "launcher/target/dist", help="a build with AOT caches")
    parser.add_argument("--without", action="append", default=[], metavar="REGEX")
    parser.add_argument("--adding", action="append", default=[], metavar="OPTIONS")
    parser.add_argument("--against", action="append", default=[], type=Path, metavar="DIST")
    parser.add_argument("--rounds", type=int, default=5)
    arguments = parser.parse_args()
    dist = arguments.dist.resolve()
    variants = [Variant("as built", dist),
                *(Variant("without " + pattern, dist, without=pattern) for pattern in arguments.without),
                *(Variant("adding " + options, dist, adding=tuple(options.split())) for options in arguments.adding),
                *(Variant(str(other), other.resolve()) for other in arguments.against)]
    # These scenarios mostly wait, and the memory at rest does not depend on the host's load.
    with ThreadPoolExecutor(len(variants) if arguments.scenario in ("idle", "dataset") else 1) as pool:
        rounds = [list(pool.map(SCENARIOS[arguments.scenario], variants)) for _ in range(arguments.rounds)]
    for index, variant in enumerate(variants):
        print(variant.name)
        for metric in rounds[0][0]:
            value = statistics.median(results[index][metric] for results in rounds)
            ratios = [results[index][metric] / results[0][metric] - 1 for results in rounds]
            change = f"{statistics.median(ratios):+6.1%}  ({min(ratios):+.0%} to {max(ratios):+.0%})" if index else ""
            print(f"  {metric:16}{value:10.1f}  {change}")


if __name__ == "__main__":
    main()
