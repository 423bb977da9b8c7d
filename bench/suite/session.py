"""Runs the selected cases, section by section."""
import contextlib
import datetime
import os
import time
import traceback
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

import report
from consistency.waiting import require

from . import (checkout, clusters, cold, commands, eviction, failovers, footprint, histories, large, lua, quorums, single_client, sweep,
               tails, workloads)
from .plan import Plan, select
from .pool import Pool
from .programs import Program
from .results import Results, load
from .tables import section_table


class Section(NamedTuple):
    method: Callable[[Plan], str]
    measure: Callable[[Sequence[str], Plan, Pool, Results], None]
    cases: list[str]
    table: Callable[[Results], str] | None = None  # replaces the comparison of medians
    independent_cases: bool = False  # the cases share no set-up, so each is saved separately


# Memory is first, because it needs unused servers. The sections from "cold" on stop them and start their own.
SECTIONS = {
    "memory": Section(footprint.method, footprint.measure, list(footprint.CASES)),
    "commands": Section(commands.method, commands.measure, list(commands.CASES)),
    "workloads": Section(workloads.method, workloads.measure, list(workloads.CASES)),
    "lua": Section(lua.method, lua.measure, list(lua.CASES)),
    "latency": Section(tails.method, tails.measure, list(tails.CASES)),
    "cold": Section(cold.method, cold.measure, [cold.CASE]),
    "failover": Section(failovers.method, failovers.measure, list(failovers.CASES)),
    "quorum": Section(quorums.method, quorums.measure, list(quorums.CASES)),
    "single-client": Section(single_client.method, single_client.measure, [single_client.CASE]),
    "cluster": Section(clusters.method, clusters.measure, clusters.CASES),
    "history": Section(histories.method, histories.measure, list(histories.CASES), histories.fault_table),
    "large": Section(large.method, large.measure, list(large.CASES), independent_cases=True),
    "eviction": Section(eviction.method, eviction.measure, eviction.CASES, eviction.phase_table),
    "sweep": Section(sweep.method, sweep.measure, list(sweep.CASES), sweep.ranking),
}
# The sweep has its own command, because it needs much shorter rounds.
ALL_CASES = [case for name, section in SECTIONS.items() if name != "sweep" for case in section.cases]
QUICK_CASES = select(ALL_CASES, ["empty", "1m", "set/p1", "set/p16", "job-queue/p1", "cold", "kill", "planned", quorums.WRITES])
PUBLISHED_CASES = select(ALL_CASES, [*QUICK_CASES, "single-client", "history", "large", "eviction"])


def table_of(results: Results, name: str) -> str:
    own = SECTIONS[name].table
    return own(results) if own else section_table(results, name)


def servers_needed(cases: Sequence[str]) -> int:
    """Returns the number of servers of each program that the cases use at the same time."""
    replicas = [workloads.CASES[case][0].replicas for case in cases if case in workloads.CASES]
    return max(1 + max(replicas, default=0), 1 + (tails.FULL_SYNC in cases))


def cpu_ticks() -> tuple[int, int]:
    """Returns the machine's steal time and its total CPU time since boot."""
    ticks = [int(field) for field in Path("/proc/stat").read_text().split()[1:9]]
    return ticks[-1], sum(ticks)


def new_results(plan: Plan, programs: Sequence[Program]) -> Results:
    return Results(
        commit=checkout.commit(), clean=checkout.is_clean(), built=checkout.is_built(), date=datetime.date.today().isoformat(),
        machine=report.machine(), java=report.first_line(os.path.join(report.java_home(), "bin", "java"), "--version"),
        versions={program.name: program.version for program in programs}, plan=plan.name, scale=plan.scale, warm_up=plan.warm_up,
        rounds=plan.rounds, round_seconds=plan.round_seconds)


def resumed(new: Results, path: Path) -> Results:
    """Returns the saved results, if there are any. Refuses those of another commit, build, machine or method."""
    saved = load(path) if path.exists() else new
    setup = ("commit", "clean", "built", "machine", "java", "versions", "scale", "warm_up", "rounds", "round_seconds")
    different = [name for name in setup if getattr(saved, name) != getattr(new, name)]
    if different:
        raise SystemExit(f"Cannot resume {path}, which differs in: {', '.join(different)}. Delete it, or pass another --output.")
    return saved


def steps(cases: Sequence[str]) -> Iterator[tuple[str, list[str]]]:
    """Yields the groups of cases that succeed or fail together, each with its section's name."""
    for name, section in SECTIONS.items():
        selected = [case for case in section.cases if case in cases]
        if section.independent_cases:
            yield from ((name, [case]) for case in selected)
        elif selected:
            yield name, selected


def run_step(name: str, cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    """Replaces the rows of these cases. Leaves the results unchanged if it fails."""
    step, began, ticks = replace(results, rows=[]), time.monotonic(), cpu_ticks()
    SECTIONS[name].measure(cases, plan, pool, step)
    seconds = round(time.monotonic() - began)
    stolen, total = (now - before for now, before in zip(cpu_ticks(), ticks))
    print(f"\n{table_of(step, name)}\n\nTook {seconds} s.", flush=True)
    unchanged = checkout.is_clean() and checkout.commit() == results.commit
    require(unchanged or not plan.publishes, f"the checkout is no longer a clean {results.commit}")
    results.clean &= unchanged
    results.methods[name] = SECTIONS[name].method(plan)
    results.rows = [row for row in results.rows if not any(map(row.belongs_to, cases))] + step.rows
    results.seconds[name] = results.seconds.get(name, 0) + seconds
    results.steal_percent |= dict.fromkeys(cases, round(100 * stolen / max(1, total)))


def run(cases: Sequence[str], plan: Plan, programs: Sequence[Program], results: Results, output: Path) -> None:
    """Saves the results after each step. A failed step does not stop the others, but ends the program after them."""
    if any(case in tails.CASES for case in cases):
        checkout.build_load_generator()
    if not results.built:
        print("Warning: the build is older than the sources or has no fully trained AOT cache. `make build` fixes that.", flush=True)
    failed: list[str] = []
    with contextlib.closing(Pool(programs, servers_needed(cases), plan.warm_up)) as pool:
        for name, selected in steps(cases):
            print(f"\nMeasuring {', '.join(selected)}", flush=True)
            try:
                run_step(name, selected, plan, pool, results)
            except (Exception, SystemExit):
                traceback.print_exc()
                failed += selected
                pool.close()
            results.save(output)
    print(f"\nResults and methods: {output}")
    if failed:
        advice = " Repeat the command to retry only these, or leave them out with --skip." if plan.publishes else ""
        raise SystemExit(f"These cases failed: {','.join(failed)}.{advice}")
