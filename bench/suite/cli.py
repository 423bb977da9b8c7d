"""The command line of bench/run."""
import argparse
import datetime
import math
import shutil
import sys
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from network import end_when_told

from . import catalog, eviction, large, programs, publishing, results, session
from .plan import QUICK, SUMMARY, Plan, select

PEER_HELP = "a server with redis-server's command line, such as another build's bin/vedette-server, or valkey9 or redis8; repeatable."
DEFAULT_PEERS_HELP = "the PEER variable, or else Valkey 9.1 and Redis 8.8, which are installed from conda-forge"


def usage() -> str:
    def listed(with_peers: bool) -> str:
        return "\n".join(f"  {name:17} {benchmark.help}" for name, benchmark in catalog.BENCHMARKS.items()
                         if bool(benchmark.peers) == with_peers)

    return f"""usage: bench/run BENCHMARK [--peer PROGRAM]... [ARGUMENT...]

Measures Vedette beside its peers, by default Valkey 9.1 and Redis 8.8. `bench/run BENCHMARK --help` lists a benchmark's
options. `make bench-BENCHMARK ARGS="..."` is equivalent. Durations are for two cores.

The suite: memory, commands, workloads, lua, latency, failover, quorum and cluster, beside all peers in one run
  quick             The headline cases in three short rounds; under 10 min. --all takes 30 min; --only selects cases
  summary           All cases in five longer rounds; 1 h. --publish also writes the results page
  page FILE...      Write the results page and the README's figures from the JSON results of one commit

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
    parser.add_argument("--rounds", type=count, help=f"default: {plan.rounds}")
    parser.add_argument("--seconds", type=positive, default=plan.round_seconds, help="the length of a round; default: %(default)s")


def selected(parser: argparse.ArgumentParser, cases: Sequence[str], lists: Sequence[str]) -> list[str]:
    """Returns the cases that match comma-separated terms."""
    try:
        return select(cases, [term for terms in lists for term in terms.split(",")])
    except ValueError as problem:
        parser.error(str(problem))


def measure(cases: Sequence[str], plan: Plan, options: argparse.Namespace) -> None:
    output = options.output or programs.HOME / f"target/bench/{plan.name}-{datetime.datetime.now():%Y%m%d-%H%M%S}.json"
    end_when_told()
    chosen = [] if options.no_peer else programs.peers(options.peer)
    session.run(cases, replace(plan, warm_up=not options.no_warm_up), [programs.ours(), *chosen], output)


def run_suite(plan: Plan, arguments: Sequence[str]) -> None:
    parser = argparse.ArgumentParser(prog=f"bench/run {plan.name}", description="Measures Vedette and its peers in alternating rounds.")
    peers = parser.add_mutually_exclusive_group()
    peers.add_argument("--peer", action="append", default=[], metavar="PROGRAM", help=PEER_HELP)
    peers.add_argument("--no-peer", action="store_true", help="measure Vedette alone, for profiling")
    parser.add_argument("--only", action="append", default=[], metavar="CASES",
                        help="parts of case names, separated by commas: workloads, scripts, replicas/p1, commands/incr; repeatable")
    parser.add_argument("--all", action="store_true", help="all cases instead of the headline ones; implied by summary and --publish")
    parser.add_argument("--list", action="store_true", help="print the selected cases and exit")
    parser.add_argument("--rounds", type=int,
                        help=f"default: {plan.rounds}, and {plan.restart_rounds} for memory, failovers and migrations")
    parser.add_argument("--scale", type=positive, default=1, help="multiplies keys, requests and durations; 0.01 is a smoke test")
    parser.add_argument("--no-warm-up", action="store_true", help="skip Vedette's JIT warm-up, for a smoke test")
    parser.add_argument("--output", type=Path, metavar="FILE", help="the JSON results; default: a new file in target/bench")
    parser.add_argument("--publish", action="store_true", help="write the results page and the README's figures; needs a committed tree")
    options = parser.parse_args(arguments)
    if options.publish and (options.only or options.no_peer or options.no_warm_up or options.scale != 1):
        parser.error("--publish needs a full run, without --only, --no-peer, --no-warm-up or --scale")
    if options.rounds is not None and options.rounds < 1:
        parser.error("--rounds must be at least 1")
    plan = replace(plan, scale=options.scale, warm_up=not options.no_warm_up, rounds=options.rounds or plan.rounds,
                   restart_rounds=options.rounds or plan.restart_rounds)
    cases = session.ALL_CASES if options.all or options.publish or plan.name == SUMMARY.name else session.HEADLINE_CASES
    try:
        cases = select(session.ALL_CASES, ",".join(options.only).split(",")) if options.only else cases
    except ValueError as problem:
        parser.error(str(problem))
    if options.list:
        print("\n".join(cases))
        return
    if not (shutil.which("redis-benchmark") and shutil.which("redis-cli")):
        raise SystemExit("redis-benchmark and redis-cli must be on PATH. On Debian, install redis-tools.")
    chosen = [] if options.no_peer else programs.peers(options.peer)
    output = options.output or programs.HOME / f"target/bench/{plan.name}-{datetime.datetime.now():%Y%m%d-%H%M%S}.json"
    if options.publish:
        if all(peer.is_vedette for peer in chosen):
            parser.error("--publish needs a peer that is not Vedette")
        publishing.prepare()
    end_when_told()
    measured = session.run(cases, plan, [programs.ours(), *chosen], output)
    if options.publish:
        publishing.publish([measured])


def run_large(arguments: Sequence[str]) -> None:
    parser = suite_parser("large", large.method(SUMMARY))
    shapes = ", ".join(case.partition("/")[2] for case in large.CASES)
    parser.add_argument("--only", action="append", default=[], metavar="SHAPES", help=f"separated by commas; default: {shapes}")
    parser.add_argument("--gb", type=positive, default=SUMMARY.dataset_gib, help="GiB of data; default: %(default)s")
    add_round_options(parser, SUMMARY)
    options = parser.parse_args(arguments)
    plan = replace(SUMMARY, name="large", dataset_gib=options.gb, rounds=options.rounds or 3, round_seconds=options.seconds)
    measure(selected(parser, list(large.CASES), options.only or ["large"]), plan, options)


def run_eviction(arguments: Sequence[str]) -> None:
    parser = suite_parser("eviction", eviction.method(SUMMARY), default_peers="none")
    parser.add_argument("--gb", type=positive, default=SUMMARY.cache_gib, help="maxmemory in GiB; default: %(default)s")
    parser.add_argument("--minutes", type=positive, default=SUMMARY.eviction_minutes, help="for each server; default: %(default)s")
    options = parser.parse_args(arguments)
    options.no_peer = not options.peer
    plan = replace(SUMMARY, name="eviction", cache_gib=options.gb, eviction_minutes=options.minutes, eviction_on_peers=True)
    measure(eviction.CASES, plan, options)


def write_page(arguments: Sequence[str]) -> None:
    parser = argparse.ArgumentParser(prog="bench/run page", description="Writes the results page and the README's headline figures.")
    parser.add_argument("files", nargs="+", type=Path, metavar="FILE", help="JSON results; a later file replaces an earlier one's section")
    publishing.publish([results.load(path) for path in parser.parse_args(arguments).files])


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
        elif name == "page":
            write_page(arguments)
        elif name in catalog.BENCHMARKS:
            run_other(name, arguments)
        else:
            raise SystemExit(f"Unknown benchmark '{name}'. `bench/run --help` lists the benchmarks.")
    except KeyboardInterrupt:
        sys.exit(130)
