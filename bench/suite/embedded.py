"""The cost of a JUnit class with vedette-junit5, jedis-mock and embedded-redis."""
import os
import re
import resource
import statistics
import subprocess
import tempfile
import time
from pathlib import Path
from typing import NamedTuple, Sequence

from . import checkout
from .plan import Plan, turns
from .pool import Pool
from .programs import HOME
from .results import Results

CASES = ["embedded"]
PROJECT = HOME / "bench" / "embedded"
BASELINE = "Nothing"
CLASSES = {
    "VedetteServer": "Vedette, one server",
    "JedisMock": "jedis-mock, one server",
    "EmbeddedRedisServer": "embedded-redis, one server",
    "VedetteGroup": "Vedette, three servers and three sentinels",
    "EmbeddedRedisGroup": "embedded-redis, three servers and three sentinels",
}


class Run(NamedTuple):
    seconds: float
    cpu_seconds: float
    intervals_ms: list[float]
    ready_seconds: list[float]


def method(plan: Plan) -> str:
    return ("Each run is a new JVM without flags. The class cost is the time from exec to exit with one test, minus that of a class without"
            " a server. Ready is the same difference up to the first test's reply. A further test is timed from one test's start to the"
            " next, over 100 tests. Vedette's group is ready for a failover before the first test; embedded-redis does not wait for that.")


def build(jdk: Path) -> str:
    """Compile the test classes and return their class path."""
    checkout.build("mvn", "-B", "-ntp", "-q", "-Dquick", "-DskipTests", "-pl", "embedding/junit5", "-am", "package")
    target = PROJECT / "target"
    goal = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath"
    subprocess.run(["mvn", "-B", "-q", goal, "-Dmdep.outputFile=target/classpath"], cwd=PROJECT, check=True,
                   stdout=subprocess.DEVNULL)
    jars = [str(jar) for module in ("embedded", "junit5") for jar in (HOME / "embedding" / module).glob("target/*.jar")
            if not jar.stem.endswith(("-sources", "-javadoc"))]
    path = os.pathsep.join([str(target / "classes"), *jars, (target / "classpath").read_text().strip()])
    subprocess.run([str(jdk / "bin" / "javac"), "--release", "17", "-nowarn", "-cp", path, "-d", str(target / "classes"),
                    str(PROJECT / "src" / "Classes.java")], check=True)
    return path


def children_cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def run(jdk: Path, path: str, name: str, method: str, more: Sequence[str] = ()) -> Run:
    command = [str(jdk / "bin" / "java"), "-cp", path, "org.junit.platform.console.ConsoleLauncher", "execute",
               "--fail-if-no-tests", "--details=summary",
               *(f"--select-method=Classes${each}#{method}" for each in (name, *more))]
    with tempfile.TemporaryDirectory() as directory:
        began, epoch, cpu = time.perf_counter(), time.time(), children_cpu_seconds()
        result = subprocess.run(command, cwd=directory, capture_output=True, text=True, timeout=120)
        seconds = time.perf_counter() - began
    if result.returncode != 0:
        raise SystemExit(f"{name} failed:\n{result.stdout}{result.stderr}")
    intervals = [int(nanos) / 1e6 for nanos in re.findall(r"^interval (\d+)", result.stdout, re.MULTILINE)]
    ready = [int(millis) / 1e3 - epoch for millis in re.findall(r"^ready (\d+)", result.stdout, re.MULTILINE)]
    return Run(seconds, children_cpu_seconds() - cpu, intervals, ready)


def measure_classes(jdk: Path, path: str, plan: Plan, results: Results) -> None:
    column = "JDK " + re.findall(r'JAVA_VERSION="(\d+)', (jdk / "release").read_text())[0]
    for name in turns([name for name in CLASSES if re.search(plan.class_filter, name)], plan.rounds):
        baseline, first = run(jdk, path, BASELINE, "first"), run(jdk, path, name, "first")
        intervals = run(jdk, path, name, "further").intervals_ms
        results.add(f"embedded/{name}", CLASSES[name], column,
                    {"ready, s": first.ready_seconds[0] - baseline.ready_seconds[0],
                     "class cost, s": first.seconds - baseline.seconds,
                     "CPU, s": first.cpu_seconds - baseline.cpu_seconds,
                     "further test, median ms": statistics.median(intervals),
                     "further test, slowest ms": max(intervals)})
    for _ in range(plan.rounds):
        ready = run(jdk, path, "Shared0", "first", [f"Shared{i}" for i in range(1, 6)]).ready_seconds
        for earlier, later in zip(ready, ready[1:]):
            results.add("embedded/shared", "Vedette, a shared server", column, {"further class, ms": 1000 * (later - earlier)})


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    path = build(checkout.java_home())
    for jdk in list(map(Path, plan.jdks)) or [checkout.java_home(), *sorted(Path("/usr/lib/jvm").glob("*-17-*"))[:1]]:
        measure_classes(jdk, path, plan, results)
