"""The command line of bench/run."""
import argparse
import datetime
import os
import shutil
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import fields, replace
from pathlib import Path
from typing import Any

from fixture.network import interrupt_on_signals

from . import checkout, options, partitions, programs, publishing, reports, results, session
from .catalog import BENCHMARKS, JAVA_PROGRAMS, Benchmark
from .plan import SUMMARY, Plan, select

Given = dict[str, Any]  # the options on the command line, by destination
OUTPUT = programs.HOME / "target/bench"


def usage() -> str:
    helps = {name: benchmark.help for name, benchmark in BENCHMARKS.items()} | {name: text for name, (_, text) in JAVA_PROGRAMS.items()}
    helps["page FILE..."] = "Write the published figures from the JSON results of one commit"
    return """usage: bench/run BENCHMARK [--peer PROGRAM]... [ARGUMENT...]

Measures Vedette beside its peers, by default Valkey 9.1 and Redis 8.8 from conda-forge. `bench/run BENCHMARK --help` has a benchmark's
method and options. `make bench-BENCHMARK ARGS="..."` is equivalent. Durations are for two cores.

""" + "\n".join(f"  {name:17} {text}" for name, text in helps.items())


def parser_of(benchmark: Benchmark) -> argparse.ArgumentParser:
    plan = benchmark.plan
    methods = [session.SECTIONS[name].method(plan) for name in dict(session.steps(benchmark.cases))]
    parser = argparse.ArgumentParser(prog=f"bench/run {plan.name}", description=f"{benchmark.help}.", conflict_handler="resolve",
                                     epilog=None if benchmark.options is options.SUITE else " ".join(methods))
    if benchmark.peers is not None:
        peers = parser.add_mutually_exclusive_group()
        for option in (options.PEER, options.NO_PEER):
            peers.add_argument(option.flag, **option.settings)
    for option in [*options.COMMON, *benchmark.options]:
        action = parser.add_argument(option.flag, **option.settings)
        default = getattr(plan, action.dest, None)
        text = ",".join(map(str, default)) if isinstance(default, tuple) else default
        if text and text is not True and action.const is None:
            action.help = f"{action.help}; default: {text}"
    for name in benchmark.positionals:
        parser.add_argument(f"positional_{name}", metavar=name.upper(), nargs="?",
                            type=options.count_or_zero if name == "writes" else options.count)
    if options.KEYS in benchmark.options:
        parser.set_defaults(keys=os.environ.get("VEDETTE_BENCH_KEYS"))
    return parser


def plan_of(benchmark: Benchmark, given: Given) -> Plan:
    settings = {field.name: given[field.name] for field in fields(Plan) if field.name in given}
    if "rounds" in given:
        settings |= {"restart_rounds": given["rounds"], "single_rounds": given["rounds"]}
    if "publish" not in given:
        return replace(benchmark.plan, **settings)
    plan = replace(SUMMARY, publishes=True, **settings)
    if "select_only" in given or "no_peer" in given or not plan.warm_up or plan.scale != 1:
        raise ValueError("--publish needs a full run, without --only, --no-peer, --no-warm-up or --scale")
    if plan.rounds < SUMMARY.rounds or plan.round_seconds < SUMMARY.round_seconds:
        raise ValueError(f"--publish needs at least {SUMMARY.schedule}")
    return plan


def matching(benchmark: Benchmark, cases: Sequence[str], terms: Sequence[str]) -> list[str]:
    return select(cases, [each for term in terms for each in benchmark.aliases.get(term.lower(), [term])])


def selected(benchmark: Benchmark, cases: Sequence[str], text: str) -> list[str]:
    """Returns the cases for one value of a selector. A text that is not a list of terms may be a part of a title, commas included."""
    try:
        return matching(benchmark, cases, options.names(text))
    except ValueError:
        if titled := [case for title, case in benchmark.titles.items() if text in title]:
            return titled
        raise


def parse(name: str, arguments: Sequence[str]) -> tuple[Plan, list[str], Given]:
    """Returns the plan, the selected cases and the options, in which "skip" and "redo" are lists of cases."""
    benchmark = BENCHMARKS[name]
    parser = parser_of(benchmark)
    given = {key.removeprefix("positional_"): value for key, value in vars(parser.parse_args(arguments)).items() if value not in (None, [])}
    if not set(given.setdefault("kinds", benchmark.kinds)) <= set(benchmark.kinds):
        parser.error(f"the kinds are: {', '.join(benchmark.kinds)}")
    try:
        plan = plan_of(benchmark, given)
        available = session.ALL_CASES if benchmark.options is options.SUITE else benchmark.cases
        selections = [texts for key, texts in given.items() if key.startswith("select_")]
        cases = available if selections or "all" in given else BENCHMARKS[plan.name].cases
        for texts in selections:
            chosen = {case for text in texts for case in selected(benchmark, cases, text)}
            cases = [case for case in cases if case in chosen]
        given["skip"] = matching(benchmark, available, given.get("skip", []))
        cases = [case for case in cases if case not in given["skip"]]
        given["redo"] = matching(benchmark, cases, given.get("redo", []))
    except ValueError as problem:
        parser.error(str(problem))
    return plan, cases, given


def contenders(benchmark: Benchmark, given: Given) -> list[programs.Program]:
    if not (shutil.which("redis-benchmark") and shutil.which("redis-cli")):
        raise SystemExit("redis-benchmark and redis-cli must be on PATH. On Debian, install redis-tools.")
    chosen = [programs.ours()] if "vedette" in given["kinds"] else []
    if "clustered" in given["kinds"]:
        chosen.append(replace(programs.ours(), name=partitions.CLUSTERED))
    if "redis" in given["kinds"] and "no_peer" not in given and (benchmark.peers or "peers" in given):
        chosen += programs.peers(given.get("peers", []), benchmark.peers or ())
    return programs.with_unique_names([*chosen, *map(programs.identify, given.get("more_peers", []))])


def run_benchmark(name: str, arguments: Sequence[str]) -> None:
    plan, cases, given = parse(name, arguments)
    if "list" in given:
        print("\n".join(cases))
        return
    chosen = contenders(BENCHMARKS[name], given)
    if plan.publishes:
        if all(program.is_vedette for program in chosen):
            raise SystemExit("--publish needs a peer that is not Vedette.")
        publishing.prepare(cases)
    measured = session.new_results(plan, chosen)
    resumes = plan.publishes or "resume" in given or given["redo"]
    label = measured.commit if resumes else f"{datetime.datetime.now():%Y%m%d-%H%M%S}"
    output = given.get("output", OUTPUT / f"{plan.name}-{label}.json")
    if resumes:
        measured = session.resumed(measured, output)
    interrupt_on_signals()
    try:
        session.run([case for case in cases if case in given["redo"] or not measured.has(case)], plan, chosen, measured, output)
    finally:
        if "write" in given:
            session.write_report(measured, OUTPUT / f"{name}.md")
    if plan.publishes and plan.name in reports.REPORTS:
        reports.publish(measured)
    elif plan.publishes:
        publishing.publish([measured], skipped=given["skip"])


def write_page(arguments: Sequence[str]) -> None:
    parser = argparse.ArgumentParser(prog="bench/run page", description="Writes every published figure from saved results.")
    parser.add_argument("files", nargs="+", type=Path, metavar="FILE", help="JSON results; a later file replaces an earlier one's section")
    parser.add_argument(options.SKIP.flag, **options.SKIP.settings, default=[])
    given = parser.parse_args(arguments)
    try:
        skipped = select(session.ALL_CASES, given.skip)
    except ValueError as problem:
        parser.error(str(problem))
    runs = [results.load(path) for path in given.files]
    if all(run.plan in reports.REPORTS for run in runs):
        for run in {run.plan: run for run in runs}.values():
            reports.publish(run)
    else:
        publishing.publish(runs, skipped=skipped)


def run_java(name: str, arguments: Sequence[str]) -> None:
    program, description = JAVA_PROGRAMS[name]
    parser = argparse.ArgumentParser(prog=f"bench/run {name}", description=description, add_help=False, allow_abbrev=False)
    parser.add_argument("--help", action="help")  # -h is JMH's
    parser.add_argument("--only", action="append", default=[], help=argparse.SUPPRESS)
    given, rest = parser.parse_known_args(arguments)
    checkout.build("make", checkout.BENCH_JAR)
    sys.exit(subprocess.call([*checkout.java_command(program, f"@{checkout.JVM_OPTIONS}/store.options"), *rest, *given.only]))


def main() -> None:
    name, *arguments = sys.argv[1:] or ["--help"]
    try:
        if name in ("-h", "--help", "help"):
            print(usage())
        elif name == "page":
            write_page(arguments)
        elif name in BENCHMARKS:
            run_benchmark(name, arguments)
        elif name in JAVA_PROGRAMS:
            run_java(name, arguments)
        else:
            raise SystemExit(f"Unknown benchmark '{name}'. `bench/run --help` lists the benchmarks.")
    except KeyboardInterrupt:
        sys.exit(130)
