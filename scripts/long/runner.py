#!/usr/bin/env python3
"""Runs the units of the long round that have not passed on this source tree, and prints one table. Use `make test-long`."""
import argparse
import contextlib
import os
import random
import re
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import TextIO

from journal import FAILED, NOT_RUN, PASSED, Journal, Result
from units import ROOT, Unit, all_units

HUNG_AFTER_SECONDS = 45 * 60
CLEAN_UP_SECONDS = 30
SKIPPED_CHECKS = Path("target/not-run")


def tree_hash() -> str:
    """Returns git's hash of the working tree, including uncommitted changes and new files."""
    with tempfile.TemporaryDirectory() as directory:
        return subprocess.check_output("git read-tree HEAD && git add --all && git write-tree", shell=True, text=True,
                                       env={**os.environ, "GIT_INDEX_FILE": f"{directory}/index"})[:12]


def shell(command: str, output: TextIO) -> bool:
    """Runs a command and returns whether it succeeded. Its process group is stopped in any case. Only a logged run has a time limit."""
    process = subprocess.Popen(command, shell=True, stdin=subprocess.DEVNULL, stdout=output, stderr=output, process_group=0)
    try:
        return process.wait(None if output is sys.stdout else HUNG_AFTER_SECONDS) == 0
    except subprocess.TimeoutExpired as timeout:
        print(timeout, file=output, flush=True)
        return False
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGTERM)
            for _ in range(10 * CLEAN_UP_SECONDS):
                time.sleep(0.1)
                process.poll()
                os.killpg(process.pid, 0)
            os.killpg(process.pid, signal.SIGKILL)


class Runner:
    def __init__(self) -> None:
        self.built = ""

    def run(self, unit: Unit, seed: int, output: TextIO) -> str:
        """Returns the unit's status. A unit that skips a check has not passed."""
        print(f"{time.strftime('%T')} {unit.name}, FIRST_SEED={seed}", flush=True)
        SKIPPED_CHECKS.unlink(missing_ok=True)
        for need in unit.needs.split():
            shell(f"scripts/needs.sh has {need} || scripts/install-test-tools.sh {need}", output)
            if not shell(f"scripts/needs.sh require {need} {unit.name}", output):
                return NOT_RUN
        if unit.builds not in ("", self.built) and not shell(f"make {unit.builds}", output):
            self.built = ""
            return FAILED
        self.built = unit.builds
        if not shell(f"FIRST_SEED={seed}; {unit.command}", output):
            return FAILED
        return NOT_RUN if SKIPPED_CHECKS.exists() else PASSED


def resume(units: dict[str, Unit], journal: Journal, new_seed: int) -> None:
    runner, tree = Runner(), tree_hash()
    for name in journal.pending(list(units), tree):
        seed, started = journal.seed(name, new_seed), time.monotonic()
        with journal.file(name, "log").open("w") as log:
            status = runner.run(units[name], seed, log)
        if tree_hash() != tree:
            sys.exit(f"The source tree changed while {name} ran, so its result ({status}) was not recorded.")
        journal.record(name, Result(status, tree, seed, round(time.monotonic() - started)))


def select(units: list[Unit], only: list[str], skip: list[str], shard: str) -> dict[str, Unit]:
    def named(names: list[str]) -> list[Unit]:
        return [unit for unit in units if unit.name in names or unit.name.partition("/")[0] in names]

    for name in only + skip:
        if not named([name]):
            sys.exit(f"There is no unit or group '{name}'. 'make test-long-results' lists them.")
    chosen = [unit for unit in (named(only) if only else units) if unit not in named(skip)]
    numbers = re.fullmatch(r"(\d+)/(\d+)", shard)
    if not numbers or not 1 <= int(numbers[1]) <= int(numbers[2]):
        sys.exit(f"Invalid shard '{shard}'. The second of eight is 2/8.")
    return {unit.name: unit for unit in chosen[int(numbers[1]) - 1::int(numbers[2])]}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", help="units or groups; default: all")
    parser.add_argument("--skip", nargs="*", default=[], help="units or groups to omit")
    parser.add_argument("--shard", default="1/1", help="K/N runs every Nth unit, starting with the Kth")
    parser.add_argument("--first-seed", type=int, default=os.environ.get("FIRST_SEED") or random.randrange(1, 10**9))
    parser.add_argument("--results", action="store_true", help="only print the table")
    parser.add_argument("--direct", action="store_true", help="run the units on the terminal, and neither read nor record results")
    options = parser.parse_args()
    os.chdir(ROOT)
    for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, lambda *_: sys.exit("Interrupted."))
    if not options.direct and any(os.environ.get(name) for name in ("SEED", "ARGS", "CASES", "FROM")):
        sys.exit("SEED, ARGS, CASES and FROM narrow a unit, so they apply only to a group's own target. FIRST_SEED sets the seed.")
    units = select(all_units(), options.names, options.skip, options.shard)
    if options.direct:
        runner = Runner()
        statuses: list[str | None] = [runner.run(unit, options.first_seed, sys.stdout) for unit in units.values()]
        print(*(f"{name}: {status}" for name, status in zip(units, statuses)), sep="\n")
    else:
        journal, tree = Journal(Path("target/test-long")), tree_hash()
        try:
            if options.results:
                return
            resume(units, journal, options.first_seed)
        finally:
            print(journal.table(list(units), tree))
        statuses = [journal.status(name, tree) for name in units]
    must_run = options.direct or "VEDETTE_RUN_ALL" in os.environ
    sys.exit(FAILED in statuses or (must_run and NOT_RUN in statuses))


if __name__ == "__main__":
    main()
