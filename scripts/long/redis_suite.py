#!/usr/bin/env python3
"""Runs a part of Redis's Tcl test suite, unchanged, against the built checkout, and prints its rows for the manual.

Usage: scripts/with-peers.sh scripts/long/redis_suite.py REDIS_SOURCE_DIRECTORY PART|FILE...
Fails if a file does not finish, if a test fails that passes with the last release, or if a file has more failures than
docs/reference/redis-suite.md lists. Logs go to target/redis-suite.
"""
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
LOGS = ROOT / "target/redis-suite"
LAST_RELEASE = "2b06c35"
PARALLEL_FILES = 3
PARTS = {
    "types": [f"unit/type/{name}" for name in "array hash hash-field-expire incr increx list list-3 set stream stream-cgroups".split()]
    + [f"unit/{name}" for name in "type/string type/zset bitfield bitops dump expire geo hyperloglog keyspace scan sort".split()],
    "replication": [f"integration/replication{suffix}" for suffix in ("", "-psync", "-2", "-3", "-4", "-buffer", "-iothreads")]
    + [f"integration/{name}" for name in "block-repl failover psync2 psync2-reg psync2-pingoff psync2-master-restart".split()],
    "sentinel": ["sentinel"],
}


class Outcome(NamedTuple):
    passed: int
    failed: list[str]
    finished: bool


def parse(log: str) -> Outcome:
    """Counts the passed tests in the output of runtest or runtest-sentinel, and names the failed ones."""
    failures = re.findall(r"^\[err\]: (.*?)(?: in tests/\S+)?$|^(?:\d\d:\d\d:\d\d> )?(.*?)(?:: )?FAILED: ", log, re.MULTILINE)
    return Outcome(len(re.findall(r"^\[ok\]: |(?:^|: |/\d+ )OK$", log, re.MULTILINE)),
                   ["".join(name) for name in failures],
                   bool(re.search(r"The End|GOOD! No errors|test\(s\) failed", log)) and "[TIMEOUT]" not in log)


def new_failures(outcome: Outcome, released: Outcome) -> list[str]:
    """Returns the tests that fail more often than with the release. Names are not unique."""
    return sorted(Counter(outcome.failed) - Counter(released.failed))


def lay_out(source: Path, work: Path, build: Path) -> None:
    """Copies the tests, and puts Vedette's servers and Redis 8.8's clients where the tests expect their programs."""
    shutil.copytree(source / "tests", work / "tests")
    (work / "src").mkdir()
    for name in "cli", "benchmark", "check-aof", "check-rdb":
        (work / f"src/redis-{name}").symlink_to(Path(os.environ["REDIS8"]).with_name(f"redis-{name}"))
    # The suite's own pidfile is that of an installed Redis.
    for name, options in ("server", "--warm-up no --pidfile redis.pid"), ("sentinel", ""):
        shim = work / f"src/redis-{name}"
        shim.write_text(f'#!/bin/sh\nexec {shlex.quote(f"{build}/bin/vedette-{name}")} "$@" {options}\n')
        shim.chmod(0o755)


def run_file(source: Path, index: int, name: str, build: Path = ROOT) -> Outcome:
    command = [f"{source}/runtest-sentinel"] if name == "sentinel" else [
        f"{source}/runtest", "--single", name, "--durable", "--tags", "-slow -large-memory", "--clients", "1", "--timeout", "180",
        "--baseport", str(11100 + 400 * index), "--portcount", "300"]
    log = LOGS / f"{Path(name).name}{'' if build == ROOT else '-released'}.log"
    with tempfile.TemporaryDirectory(prefix="redis-suite-") as work, log.open("w") as output:
        lay_out(source, Path(work), build)
        subprocess.run(command, cwd=work, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                       env={**os.environ, "TERM": "dumb", "VEDETTE_JAVA_OPTS": "-XX:TieredStopAtLevel=1"})
    return parse(log.read_text(errors="replace"))


def main() -> None:
    if len(sys.argv) < 3 or "REDIS8" not in os.environ or not Path(sys.argv[1], "runtest").is_file():
        sys.exit(__doc__)
    source = Path(sys.argv[1]).resolve()
    names = [name for part in sys.argv[2:] for name in PARTS.get(part, [part])]
    page = (ROOT / "docs/reference/redis-suite.md").read_text()
    known_failures = {name: int(count) for name, count in re.findall(r"^\| `(\S+)` \| \d+ \| (\d+) \|", page, re.MULTILINE)}
    commit = subprocess.check_output(["git", "describe", "--always", "--dirty"], cwd=ROOT, text=True).strip()
    LOGS.mkdir(parents=True, exist_ok=True)
    print(f"Vedette {commit}\n\n| File | Passed | Failed |\n|---|--:|--:|", flush=True)
    problems = []
    with ThreadPoolExecutor(PARALLEL_FILES) as pool:
        outcomes = dict(zip(names, pool.map(partial(run_file, source), range(len(names)), names)))
        failing = [name for name in names if outcomes[name].failed]
        if failing:
            build = ROOT / subprocess.check_output([ROOT / "scripts/build-commit.sh", LAST_RELEASE], text=True).strip()
            for name, released in zip(failing, pool.map(partial(run_file, source, build=build), range(len(failing)), failing)):
                problems += [f"{name}: fails here, but not with {LAST_RELEASE}: {test}" for test in new_failures(outcomes[name], released)]
    for path, outcome in outcomes.items():
        name = Path(path).name
        print(f"| `{name}` | {outcome.passed} | {len(outcome.failed)} |", flush=True)
        if not outcome.finished or not outcome.passed:
            problems.append(f"{name} did not finish")
        elif len(outcome.failed) > known_failures.get(name, 0):
            problems.append(f"{name} has more failures than the manual lists")
    if problems:
        sys.exit("\n".join([*problems, f"Logs: {LOGS}"]))


if __name__ == "__main__":
    main()
