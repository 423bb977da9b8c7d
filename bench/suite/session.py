"""Runs the selected cases, section by section."""
import contextlib
import datetime
import os
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple

import report

from . import checkout, clusters, commands, eviction, failovers, footprint, large, lua, quorums, tails, workloads
from .plan import Plan, select
from .pool import Pool
from .programs import Program
from .results import Results
from .tables import section_table


class Section(NamedTuple):
    method: Callable[[Plan], str]
    measure: Callable[[Sequence[str], Plan, Pool, Results], None]
    cases: list[str]


# Memory is first, because it needs unused servers. The last three sections stop them and start their own.
SECTIONS = {
    "memory": Section(footprint.method, footprint.measure, list(footprint.CASES)),
    "commands": Section(commands.method, commands.measure, list(commands.CASES)),
    "workloads": Section(workloads.method, workloads.measure, list(workloads.CASES)),
    "lua": Section(lua.method, lua.measure, list(lua.CASES)),
    "latency": Section(tails.method, tails.measure, list(tails.CASES)),
    "failover": Section(failovers.method, failovers.measure, list(failovers.CASES)),
    "quorum": Section(quorums.method, quorums.measure, list(quorums.CASES)),
    "cluster": Section(clusters.method, clusters.measure, clusters.CASES),
    "large": Section(large.method, large.measure, list(large.CASES)),
    "eviction": Section(eviction.method, eviction.measure, eviction.CASES),
}
ALL_CASES = [case for section in SECTIONS.values() for case in section.cases]
# These fit into ten minutes on two cores.
HEADLINE_CASES = select(ALL_CASES, ["memory", "commands", "replicas/p1", "always", "job-queue/p1", "bgsave", "aof-rewrite", "full-sync",
                                    "kill"])


def servers_needed(cases: Sequence[str]) -> int:
    """Returns the number of servers of each program that the cases use at the same time."""
    replicas = [workloads.CASES[case][0].replicas for case in cases if case in workloads.CASES]
    return max(1 + max(replicas, default=0), 1 + (tails.FULL_SYNC in cases), sum(case in footprint.CASES for case in cases))


def cpu_ticks() -> tuple[int, int]:
    """Returns the machine's steal time and its total CPU time since boot."""
    ticks = [int(field) for field in Path("/proc/stat").read_text().split()[1:9]]
    return ticks[-1], sum(ticks)


def run(cases: Sequence[str], plan: Plan, programs: Sequence[Program], output: Path) -> Results:
    """Prints and saves the results after each section, so that an interrupted run keeps its finished sections."""
    if any(case in footprint.CASES or case in tails.CASES for case in cases):
        checkout.build_load_generator()
    results = Results(
        commit=checkout.commit(), clean=checkout.is_clean(), built=checkout.is_built(), date=datetime.date.today().isoformat(),
        machine=report.machine(), java=report.first_line(os.path.join(report.java_home(), "bin", "java"), "--version"),
        versions={program.name: program.version for program in programs}, plan=plan.name, scale=plan.scale, warm_up=plan.warm_up)
    if not results.built:
        print("Warning: the build is older than the sources or has no fully trained AOT cache. `make build` fixes that.", flush=True)
    with contextlib.closing(Pool(programs, servers_needed(cases), plan.warm_up)) as pool:
        for name, section in SECTIONS.items():
            selected = [case for case in section.cases if case in cases]
            if not selected:
                continue
            print(f"\nMeasuring {name}", flush=True)
            began, ticks = time.monotonic(), cpu_ticks()
            section.measure(selected, plan, pool, results)
            results.seconds[name] = round(time.monotonic() - began)
            stolen, total = (now - before for now, before in zip(cpu_ticks(), ticks))
            results.methods[name] = f"{section.method(plan)} The hypervisor withheld {100 * stolen / max(1, total):.0f} % of the CPU time."
            results.clean = results.clean and checkout.is_clean() and checkout.commit() == results.commit
            results.save(output)
            table = eviction.phase_table(results) if name == "eviction" else section_table(results, name)
            print(f"\n{table}\n\n{results.methods[name]} Took {results.seconds[name]} s.", flush=True)
    print(f"\nResults: {output}")
    return results
