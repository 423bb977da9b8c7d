#!/usr/bin/env python3
"""Measure what a JUnit class costs with vedette-junit5, jedis-mock and embedded-redis, and print a Markdown table.

Each run is a new JVM without flags. The class cost is the time from exec to exit with one test, minus that of a class
without a server. The cost of a further test is the time from one test's start to the next, over 100 tests.
"Ready" is the same difference up to the first test's reply. The jars of embedding/ must be built.
"""
import argparse
import os
import re
import resource
import statistics
import subprocess
import tempfile
import time
from pathlib import Path
from typing import NamedTuple, Sequence

HOME = Path(__file__).resolve().parent.parent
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


def build(jdk: Path) -> str:
    """Compile the test classes and return their class path."""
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


def report_sharing(jdk: Path, path: str, rounds: int) -> None:
    """Print the time from one class's test to the next class's, when six classes share a server."""
    gaps_ms = []
    for _ in range(rounds):
        ready = run(jdk, path, "Shared0", "first", [f"Shared{i}" for i in range(1, 6)]).ready_seconds
        gaps_ms += [1000 * (later - earlier) for earlier, later in zip(ready, ready[1:])]
    print(f"\nA further class that shares the server, on JDK 25: median {statistics.median(gaps_ms):.0f} ms,"
          f" slowest {max(gaps_ms):.0f} ms.")


def report(jdk: Path, path: str, names: list[str], rounds: int) -> None:
    version = re.findall(r'JAVA_VERSION="(\d+)', (jdk / "release").read_text())[0]
    runs: dict[str, list[Run]] = {name: [] for name in [BASELINE, *names]}
    for _ in range(rounds):
        for name, results in runs.items():
            results.append(run(jdk, path, name, "first"))
    wall = {name: statistics.median(each.seconds for each in results) for name, results in runs.items()}
    cpu = {name: statistics.median(each.cpu_seconds for each in results) for name, results in runs.items()}
    ready = {name: statistics.median(each.ready_seconds[0] for each in results) for name, results in runs.items()}
    for name in names:
        intervals = run(jdk, path, name, "further").intervals_ms
        print(f"| {CLASSES[name]} | {version} | {ready[name] - ready[BASELINE]:.2f} s"
              f" | {wall[name] - wall[BASELINE]:.2f} s | {cpu[name] - cpu[BASELINE]:.2f} s"
              f" | {statistics.median(intervals):.1f} ms | {max(intervals):.1f} ms |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=5, help="runs per class, of which the median counts")
    parser.add_argument("--only", default="", help="a regular expression that selects among " + ", ".join(CLASSES))
    parser.add_argument("--jdk", type=Path, action="append", help="a JDK's home; default: JDK 25 and an installed 17")
    options = parser.parse_args()
    jdk25 = Path(subprocess.check_output([str(HOME / "scripts" / "jdk25.sh")], text=True).strip())
    path = build(jdk25)
    print("| Class with | JDK | Ready | Class cost | CPU | Further test, median | Further test, slowest |")
    print("|---|---|---:|---:|---:|---:|---:|")
    for jdk in options.jdk or [jdk25, *sorted(Path("/usr/lib/jvm").glob("*-17-*"))[:1]]:
        report(jdk, path, [name for name in CLASSES if re.search(options.only, name)], options.rounds)
    report_sharing(jdk25, path, options.rounds)


if __name__ == "__main__":
    main()
