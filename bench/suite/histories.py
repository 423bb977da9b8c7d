"""Lost writes and stale reads under faults: quorum mode beside each peer with Sentinel, all with the same options."""
import contextlib
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

from fixture.waiting import require

from .plan import Plan
from .pool import Pool
from .programs import HOME, OURS
from .results import Results
from .tables import table

PAUSE_SECONDS, DOWN_AFTER_MS, OPERATIONS_PER_SECOND = 6, 2000, 200
ROUND_SECONDS = 30  # long enough for the peers to recover, so that every deployment is under load equally long
CASES = {"history/partition": "The master and one sentinel are isolated",
         "history/kill-master": "`kill -9` of the master, and a restart after the failover",
         "history/pause": f"The master is paused for {PAUSE_SECONDS} s"}
# In the order of check_history.py's JSON.
METRICS = ("acknowledged writes", "lost writes", "stale reads", "other anomalies")


def method(plan: Plan) -> str:
    return ("Each cell is lost writes / stale reads / other anomalies, with the acknowledged writes in parentheses. Every deployment has"
            f" three servers, three sentinels, `down-after-milliseconds {DOWN_AFTER_MS}` and the same clients, which attempt"
            f" {OPERATIONS_PER_SECOND} operations per second. Rounds of each fault: {plan.single_rounds}. A round lasts"
            f" {ROUND_SECONDS * plan.scale:g} s, or until the deployment has recovered if that is later. Vedette is in quorum mode; the"
            " peers run without `min-replicas-to-write` and WAIT. Some clients deliberately stay with the old master, so a count shows"
            " that a loss is possible, not how much an application would lose.")


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    """Runs the deployments at the same time: their load is light, and the results are counts."""
    faults = [case.partition("/")[2] for case in cases]
    options = (f"--cases {','.join(faults)} --rounds {plan.single_rounds} --pause {PAUSE_SECONDS} --down-after {DOWN_AFTER_MS}"
               f" --rate {OPERATIONS_PER_SECOND} --seconds {ROUND_SECONDS * plan.scale}").split()
    with tempfile.TemporaryDirectory(prefix="bench-history-") as directory, contextlib.ExitStack() as stack:
        runs = []
        for index, program in enumerate(each for each in pool.programs if each.name == OURS or not each.is_vedette):
            kind, output = "quorum" if program.is_vedette else "redis", Path(directory, f"{index}.json")
            command = [sys.executable, str(HOME / "system-tests/check_history.py"), "--kinds", kind, "--output", str(output), *options]
            process = stack.enter_context(subprocess.Popen(command, env={**os.environ, "PEER": program.path}))
            stack.callback(process.terminate)
            runs.append((program.name, kind, output, process))
        for name, kind, output, process in runs:
            require(process.wait() == 0, f"the history check of {name} failed")
            for fault, counts in json.loads(output.read_text())[kind].items():
                results.add(f"history/{fault}", CASES[f"history/{fault}"], name, dict(zip(METRICS, counts)))


def fault_table(results: Results) -> str:
    def cell(case: str, server: str) -> str:
        found = {row.metric: f"{row.median(server):,.0f}" for row in rows if row.case == case}
        return f"{' / '.join(found[metric] for metric in METRICS[1:])} ({found[METRICS[0]]})"

    rows = results.section("history")
    names, titles = list(rows[0].samples), {row.case: row.title for row in rows}
    return table(["Fault", *names], [[title, *(cell(case, name) for name in names)] for case, title in titles.items()])
