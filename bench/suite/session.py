"""Runs the selected cases, section by section."""
import contextlib
import datetime
import os
import platform
import re
import resource
import subprocess
import time
import traceback
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from fixture.waiting import require

from . import (checkout, churn, clusters, cold, commands, console, cores, cutovers, documents, embedded, eviction, failovers, first_calls,
               footprint, histories, hosts, large, limits, lua, master_port, nodes, outages, partitions, persistence, production,
               proportion, quorums, recovery, replication, shards, single_client, startup, sweep, tails, texts, tls, usage, vectors,
               workloads)
from .plan import Plan, select
from .pool import Pool
from .programs import Program
from .results import Results, load
from .tables import section_table, without_verdicts


class Section(NamedTuple):
    method: Callable[[Plan], str]
    measure: Callable[[Sequence[str], Plan, Pool, Results], None]
    cases: Collection[str]
    table: Callable[[Results], str] | None = None  # replaces the comparison of medians
    independent_cases: bool = False  # the cases share no set-up, so each is saved separately
    shares_servers: bool = False  # the pool's servers keep running from the previous section
    problems: Callable[[Results], Iterable[str]] = lambda results: ()  # the results that fail the run


# Memory is first, because it needs unused servers.
SECTIONS = {
    "memory": Section(footprint.method, footprint.measure, footprint.CASES),
    "commands": Section(commands.method, commands.measure, commands.CASES, shares_servers=True),
    "workloads": Section(workloads.method, workloads.measure, workloads.CASES, shares_servers=True),
    "lua": Section(lua.method, lua.measure, lua.CASES, shares_servers=True),
    "latency": Section(tails.method, tails.measure, tails.CASES, shares_servers=True),
    "replication": Section(replication.method, replication.measure, replication.CASES, shares_servers=True),
    "persistence": Section(persistence.method, persistence.measure, persistence.CASES),
    "tls": Section(tls.method, tls.measure, tls.CASES),
    "start": Section(startup.method, startup.measure, startup.CASES),
    "cold": Section(cold.method, cold.measure, cold.CASES),
    "failover": Section(failovers.method, failovers.measure, failovers.CASES),
    "quorum": Section(quorums.method, quorums.measure, quorums.CASES),
    "single-client": Section(single_client.method, single_client.measure, single_client.CASES),
    "node": Section(nodes.method, nodes.measure, nodes.CASES, nodes.tables),
    "cluster": Section(clusters.method, clusters.measure, clusters.CASES),
    "history": Section(histories.method, histories.measure, histories.CASES, histories.fault_table),
    "large": Section(large.method, large.measure, large.CASES, independent_cases=True),
    "eviction": Section(eviction.method, eviction.measure, eviction.CASES, eviction.phase_table),
}
ALL_CASES = [case for section in SECTIONS.values() for case in section.cases]
# `quick` and `summary` cannot select these, because they need other rounds, peers or tools.
SECTIONS |= {
    "sweep": Section(sweep.method, sweep.measure, sweep.CASES, sweep.ranking),
    "master-port": Section(master_port.method, master_port.measure, master_port.CASES, master_port.ranking),
    "outage": Section(outages.method, outages.measure, outages.CASES),
    "production": Section(production.method, production.measure, production.CASES),
    "recovery": Section(recovery.method, recovery.measure, recovery.CASES),
    "shards": Section(shards.method, shards.measure, shards.CASES),
    "cores": Section(cores.method, cores.measure, cores.CASES),
    "churn": Section(churn.method, churn.measure, churn.CASES),
    "documents": Section(documents.method, documents.measure, documents.CASES),
    "search": Section(texts.method, texts.measure, texts.CASES, independent_cases=True),
    "vectors": Section(vectors.method, vectors.measure, vectors.CASES, without_verdicts),
    "limits": Section(limits.method, limits.measure, limits.CASES, without_verdicts),
    "proportion": Section(proportion.method, proportion.measure, proportion.CASES, without_verdicts, problems=proportion.problems),
    "first-calls": Section(first_calls.method, first_calls.measure, first_calls.CASES, without_verdicts, problems=first_calls.problems),
    "partition": Section(partitions.method, partitions.measure, partitions.CASES, without_verdicts, independent_cases=True,
                         problems=partitions.problems),
    "cut-over": Section(cutovers.method, cutovers.measure, cutovers.CASES, without_verdicts),
    "hosts": Section(hosts.method, hosts.measure, hosts.CASES),
    "console": Section(console.method, console.measure, console.CASES),
    "embedded": Section(embedded.method, embedded.measure, embedded.CASES),
}
QUICK_CASES = select(ALL_CASES, ["empty", "1m", "set/p1", "set/p16", "job-queue/p1", "cold", "kill", "planned", quorums.WRITES])
PUBLISHED_CASES = select(ALL_CASES, [*QUICK_CASES, "single-client", "node", "history", "large", "eviction"])


def table_of(results: Results, name: str) -> str:
    own = SECTIONS[name].table
    return own(results) if own else section_table(results, name)


def machine() -> str:
    model, *_ = re.findall(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text()) or [platform.machine()]
    gib = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / usage.GIB
    return f"{os.cpu_count()} x {model}, {gib:.0f} GiB, Linux {platform.release().partition('-')[0]}"


def new_results(plan: Plan, programs: Sequence[Program]) -> Results:
    return Results(
        commit=checkout.commit(), clean=checkout.is_clean(), built=checkout.is_built(), date=datetime.date.today().isoformat(),
        machine=machine(), java=subprocess.check_output([checkout.java_home() / "bin/java", "--version"], text=True).splitlines()[0],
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
    if not SECTIONS[name].shares_servers:
        pool.close()
    step, began, ticks = replace(results, rows=[]), time.monotonic(), usage.machine_ticks()
    SECTIONS[name].measure(cases, plan, pool, step)
    seconds = round(time.monotonic() - began)
    print(f"\n{table_of(step, name)}\n\nTook {seconds} s.", flush=True)
    unchanged = checkout.is_clean() and checkout.commit() == results.commit
    require(unchanged or not plan.publishes, f"the checkout is no longer a clean {results.commit}")
    results.clean &= unchanged
    results.methods[name] = SECTIONS[name].method(plan)
    results.rows = [row for row in results.rows if not any(map(row.belongs_to, cases))] + step.rows
    results.seconds[name] = results.seconds.get(name, 0) + seconds
    results.steal_percent |= dict.fromkeys(cases, round(usage.machine_percent(ticks, "steal")))


def run(cases: Sequence[str], plan: Plan, programs: Sequence[Program], results: Results, output: Path) -> None:
    """Saves the results after each step. A failed step does not stop the others, but ends the program after them."""
    with contextlib.suppress(ValueError):  # for the cases with thousands of clients
        files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    if not results.built:
        print("Warning: the build is older than the sources or has no fully trained AOT cache. `make build` fixes that.", flush=True)
    failed: list[str] = []
    with contextlib.closing(Pool(programs, plan.warm_up)) as pool:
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
    problems = [problem for section in SECTIONS.values() for problem in section.problems(results)]
    problems += commands.shortfalls(plan, results)
    if problems:
        raise SystemExit("Failed:\n  " + "\n  ".join(problems))


def write_report(results: Results, path: Path) -> None:
    parts = [f"# bench/run {results.plan}", f"Commit {results.commit}, {results.date}, {results.machine}."]
    for name, method in results.methods.items():
        parts += [f"## {name}", method, table_of(results, name)]
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text("\n\n".join(parts) + "\n", encoding="utf-8")
