"""The command line of bench/run."""
import argparse
import datetime
import math
import shutil
import signal
import sys
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from network import STOPPING

from . import catalog, eviction, large, programs, publishing, results, session, sweep
from .plan import QUICK, SUMMARY, SWEEP, Plan, select

PEER_HELP = "a server with redis-server's command line, such as another build's bin/vedette-server, or valkey9 or redis8; repeatable."
DEFAULT_PEERS_HELP = "the PEER variable, or else Valkey 9.1 and Redis 8.8, which are installed from conda-forge"
SKIP_HELP = "cases to leave out; the published pages list them as not measured"


def usage() -> str:
    def listed(with_peers: bool) -> str:
        return "\n".join(f"  {name:17} {benchmark.help}" for name, benchmark in catalog.BENCHMARKS.items()
                         if bool(benchmark.peers) == with_peers)

    return f"""usage: bench/run BENCHMARK [--peer PROGRAM]... [ARGUMENT...]

Measures Vedette beside its peers, by default Valkey 9.1 and Redis 8.8. `bench/run BENCHMARK --help` lists a benchmark's
options. `make bench-BENCHMARK ARGS="..."` is equivalent. Durations are for two cores.

The suite, which measures all peers in one run
  quick             Small values, a cold server, failovers and quorum mode; under 10 min. --only selects other cases
  large             3 GiB of large values or in one collection: rate, p99, memory, snapshot and restart; 25 min
  eviction          Vedette's resident memory at maxmemory while value sizes shift, and after deletes; 21 min
  sweep             Every command family with small and large inputs: CPU and memory against the better peer, worst first; 4 min
  summary           The published cases; needs root; 33 min, and 21 for eviction. --publish also writes every published figure
  page FILE...      Write the published figures from the JSON results of one commit

Detailed benchmarks, which run once per peer
{listed(True)}

Benchmarks without a peer
{listed(False)}"""


def positive(text: str) -> float:
    if not 0 < float(text) < math.inf:
        raise argparse.ArgumentTypeError("must be a positive number")
    return float(text)


def count(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


def suite_parser(name: str, description: str, default_peers: str = DEFAULT_PEERS_HELP) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog=f"bench/run {name}", description=description)
    peers = parser.add_mutually_exclusive_group()
    peers.add_argument("--peer", action="append", default=[], metavar="PROGRAM", help=f"{PEER_HELP} Default: {default_peers}")
    peers.add_argument("--no-peer", action="store_true", help="measure Vedette alone, for profiling")
    parser.add_argument("--no-warm-up", action="store_true", help="skip Vedette's JIT warm-up, for a smoke test")
    parser.add_argument("--output", type=Path, metavar="FILE", help="the JSON results; default: a file in target/bench")
    return parser


def add_round_options(parser: argparse.ArgumentParser, plan: Plan) -> None:
    parser.add_argument("--rounds", type=count, help=f"default: {plan.rounds} for throughput and latency")
    parser.add_argument("--seconds", type=positive, default=plan.round_seconds, help="the length of a round; default: %(default)s")


def selected(parser: argparse.ArgumentParser, cases: Sequence[str], lists: Sequence[str]) -> list[str]:
    """Returns the cases that match comma-separated terms."""
    try:
        return select(cases, [term for terms in lists for term in terms.split(",")])
    except ValueError as problem:
        parser.error(str(problem))


def contenders(options: argparse.Namespace) -> list[programs.Program]:
    if not (shutil.which("redis-benchmark") and shutil.which("redis-cli")):
        raise SystemExit("redis-benchmark and redis-cli must be on PATH. On Debian, install redis-tools.")
    return [programs.ours(), *([] if options.no_peer else programs.peers(options.peer))]


def measure(cases: Sequence[str], plan: Plan, options: argparse.Namespace, resume: bool = False,
            redo: Sequence[str] = ()) -> results.Results:
    """Runs the cases. With `resume`, runs only those that the output file lacks, and those in `redo`."""
    plan, chosen = replace(plan, warm_up=not options.no_warm_up), contenders(options)
    if plan.publishes:
        if all(program.is_vedette for program in chosen):
            raise SystemExit("--publish needs a peer that is not Vedette.")
        publishing.prepare(cases)
    measured = session.new_results(plan, chosen)
    label = measured.commit if resume else f"{datetime.datetime.now():%Y%m%d-%H%M%S}"
    output = options.output or programs.HOME / f"target/bench/{plan.name}-{label}.json"
    if resume:
        measured = session.resumed(measured, output)
    for number in STOPPING:
        signal.signal(number, signal.default_int_handler)  # SystemExit would end only the current section
    session.run([case for case in cases if case in redo or not measured.has(case)], plan, chosen, measured, output)
    return measured


def run_suite(plan: Plan, arguments: Sequence[str]) -> None:
    parser = suite_parser(plan.name, "Measures Vedette and its peers in alternating rounds.")
    parser.add_argument("--only", action="append", default=[], metavar="CASES",
                        help="parts of case names, separated by commas: workloads, scripts, replicas/p1, commands/incr; repeatable")
    parser.add_argument("--skip", action="append", default=[], metavar="CASES", help=SKIP_HELP)
    parser.add_argument("--all", action="store_true", help="all cases, including those that are not published; takes hours")
    parser.add_argument("--list", action="store_true", help="print the selected cases and exit")
    add_round_options(parser, plan)
    parser.add_argument("--minutes", type=positive, default=plan.eviction_minutes, help="of the eviction section; default: %(default)s")
    parser.add_argument("--scale", type=positive, default=1, help="multiplies keys, sizes and durations; 0.01 is a smoke test")
    parser.add_argument("--resume", action="store_true",
                        help="keep the cases that the output file has; its default name then has the commit instead of the time")
    parser.add_argument("--redo", action="append", default=[], metavar="CASES", help="resume, but measure these cases again")
    parser.add_argument("--publish", action="store_true", help="resume, then write every published figure; needs a committed tree")
    options = parser.parse_args(arguments)
    if options.publish:
        plan = replace(SUMMARY, publishes=True)
        if options.only or options.no_peer or options.no_warm_up or options.scale != 1:
            parser.error("--publish needs a full run, without --only, --no-peer, --no-warm-up or --scale")
        if (options.rounds or plan.rounds) < plan.rounds or options.seconds < plan.round_seconds:
            parser.error(f"--publish needs at least {plan.schedule}")
    plan = replace(plan, scale=options.scale, round_seconds=options.seconds, eviction_minutes=options.minutes)
    if options.rounds:
        plan = replace(plan, rounds=options.rounds, restart_rounds=options.rounds, single_rounds=options.rounds)
    cases = session.ALL_CASES if options.all else session.PUBLISHED_CASES if plan.name == SUMMARY.name else session.QUICK_CASES
    skipped = selected(parser, session.ALL_CASES, options.skip)
    cases = [case for case in selected(parser, session.ALL_CASES, options.only) or cases if case not in skipped]
    if options.list:
        print("\n".join(cases))
        return
    redo = selected(parser, cases, options.redo)
    measured = measure(cases, plan, options, options.resume or options.publish or bool(redo), redo)
    if options.publish:
        publishing.publish([measured], skipped=skipped)


def run_large(arguments: Sequence[str]) -> None:
    parser = suite_parser("large", large.method(SUMMARY))
    shapes = ", ".join(case.partition("/")[2] for case in large.CASES)
    parser.add_argument("--only", action="append", default=[], metavar="SHAPES", help=f"separated by commas; default: {shapes}")
    parser.add_argument("--gb", type=positive, default=large.DEFAULT_GIB, help="GiB of data; default: %(default)s")
    add_round_options(parser, SUMMARY)
    options = parser.parse_args(arguments)
    plan = replace(SUMMARY, name="large", dataset_gib=options.gb, rounds=options.rounds or SUMMARY.rounds, round_seconds=options.seconds)
    measure(selected(parser, list(large.CASES), options.only or ["large"]), plan, options)


def run_eviction(arguments: Sequence[str]) -> None:
    parser = suite_parser("eviction", eviction.method(SUMMARY), default_peers="none")
    parser.add_argument("--gb", type=positive, default=SUMMARY.cache_gib, help="maxmemory in GiB; default: %(default)s")
    parser.add_argument("--minutes", type=positive, default=SUMMARY.eviction_minutes, help="for each server; default: %(default)s")
    options = parser.parse_args(arguments)
    options.no_peer = not options.peer
    plan = replace(SUMMARY, name="eviction", cache_gib=options.gb, eviction_minutes=options.minutes, eviction_on_peers=True)
    measure(eviction.CASES, plan, options)


def run_sweep(arguments: Sequence[str]) -> None:
    parser = suite_parser(SWEEP.name, sweep.method(SWEEP))
    parser.add_argument("--only", action="append", default=[], metavar="CASES",
                        help="parts of case names, separated by commas: bitmap, pfcount/dense, 20kb; repeatable")
    parser.add_argument("--list", action="store_true", help="print the selected cases and exit")
    add_round_options(parser, SWEEP)
    options = parser.parse_args(arguments)
    cases = selected(parser, list(sweep.CASES), options.only or [SWEEP.name])
    if options.list:
        print("\n".join(cases))
    else:
        measure(cases, replace(SWEEP, rounds=options.rounds or SWEEP.rounds, round_seconds=options.seconds), options)


def write_page(arguments: Sequence[str]) -> None:
    parser = argparse.ArgumentParser(prog="bench/run page", description="Writes every published figure from saved results.")
    parser.add_argument("files", nargs="+", type=Path, metavar="FILE", help="JSON results; a later file replaces an earlier one's section")
    parser.add_argument("--skip", action="append", default=[], metavar="CASES", help=SKIP_HELP)
    options = parser.parse_args(arguments)
    publishing.publish([results.load(path) for path in options.files], skipped=selected(parser, session.ALL_CASES, options.skip))


def run_other(name: str, arguments: Sequence[str]) -> None:
    parser = argparse.ArgumentParser(prog=f"bench/run {name}", add_help=False, allow_abbrev=False)
    parser.add_argument("--peer", action="append", default=[])
    if name == "micro":
        parser.add_argument("--only", default="")
    options, rest = parser.parse_known_args(arguments)
    if name == "micro" and options.only:
        rest.append(options.only)
    if "--help" in rest or (rest == ["-h"] and name != "micro"):
        catalog.show_help(name)
    else:
        sys.exit(catalog.run(name, options.peer, rest))


def main() -> None:
    name, *arguments = sys.argv[1:] or ["--help"]
    try:
        if name in ("-h", "--help", "help"):
            print(usage())
        elif name in (QUICK.name, SUMMARY.name):
            run_suite(QUICK if name == QUICK.name else SUMMARY, arguments)
        elif name == "large":
            run_large(arguments)
        elif name == "eviction":
            run_eviction(arguments)
        elif name == SWEEP.name:
            run_sweep(arguments)
        elif name == "page":
            write_page(arguments)
        elif name in catalog.BENCHMARKS:
            run_other(name, arguments)
        else:
            raise SystemExit(f"Unknown benchmark '{name}'. `bench/run --help` lists the benchmarks.")
    except KeyboardInterrupt:
        sys.exit(130)
