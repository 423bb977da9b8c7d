#!/usr/bin/env python3
"""Injects faults into a deployment under load, and checks the history that its clients observed.

Kinds of deployment:
  redis       redis-server with Sentinel (PEER in the environment names another program). The checker must find a lost write.
  quorum      Vedette with write-quorum majority
  unconfirmed quorum with write-quorum-reads committed, in partition-readers only. The checker must find a stale read, and nothing else.
  hazelcast   quorum with --cluster-config on the sentinels
  five        quorum with five servers
  mixed       quorum with one server and one sentinel of an earlier version; RELEASED_HOME names its built checkout
  shards      Vedette in cluster mode with write-quorum majority: three shards of three servers
  nodes       `vedette node` on three hosts. Each client knows one address: a master port, or `vedette forward` on its own host.
  sharded     `vedette node --shards 3` on five hosts

Needs root, iproute2, nftables and util-linux. All traffic stays in network namespaces that are removed on exit.
Exits with status 1 if Vedette's history has an anomaly, or if a round could not be completed.
"""
import argparse
import contextlib
import json
import os
import shutil
import sys
import time
from dataclasses import replace
from pathlib import Path

from consistency import cases as faults
from consistency.rounds import Totals, run_round
from consistency.sharded import SHARDED_CASES
from fixture import slow_disk
from fixture.cluster import Cluster
from fixture.group import Group
from fixture.network import Namespaces, interrupt_on_signals
from fixture.node_group import NodeGroup
from fixture.program import LIGHT_JAVA_OPTIONS, Program, vedette
from fixture.replicated import Layout, Replicated
from fixture.resp import ErrorReply
from fixture.sharded_group import ShardedGroup
from fixture.waiting import Unmet

CASES = faults.CASES | SHARDED_CASES
PEER = os.environ.get("PEER") or "redis-server"
RELEASED = vedette(Path(os.environ.get("RELEASED_HOME", "")).resolve())
DOWN_AFTER_MS = 2000
QUORUM = Layout(vedette(), quorum=True)
KINDS = {"redis": Layout(Program("Redis", PEER)),
         "quorum": QUORUM,
         "unconfirmed": replace(QUORUM, directives=[*QUORUM.directives, "write-quorum-reads committed"]),
         "hazelcast": replace(QUORUM, hazelcast=True),
         "five": replace(QUORUM, servers=5),
         "mixed": replace(QUORUM, other_programs={"n2": RELEASED, "s2": RELEASED}),
         "shards": replace(QUORUM, shards=3),
         "nodes": replace(QUORUM, nodes=True, hazelcast=True, directives=(), password="history"),
         "sharded": replace(QUORUM, nodes=True, shards=3, servers=5, directives=(), password="history")}
# Controls show that the checker finds the anomalies that these kinds are known to have.
CONTROLS = {"redis", "unconfirmed"}
# A stale read needs a failover that is quicker than the old master's timeout, and no write in flight at the cut.
CONTROL_ROUNDS_MAX = 3


def applies(case: str, kind: str) -> bool:
    return case == "partition-readers" if kind == "unconfirmed" else CASES[case].applies(KINDS[kind])


def deploy(layout: Layout, network: Namespaces) -> Replicated:
    if layout.shards:
        return ShardedGroup(layout, network, keep=True) if layout.nodes else Cluster(layout, network, keep=True)
    return NodeGroup(layout, network, keep=True) if layout.nodes else Group(layout, network, keep=True)


def run_kind(kind: str, options: argparse.Namespace) -> dict[str, Totals]:
    """Runs all rounds on one deployment, which is replaced only after an incomplete round."""
    layout = replace(KINDS[kind], down_after_ms=options.down_after or (None if KINDS[kind].nodes else DOWN_AFTER_MS))
    if options.fsync_delay:
        layout = replace(layout, directives=[*layout.directives, "appendonly yes", "appendfsync always"])
    results = {name: Totals() for name in options.cases if applies(name, kind)}
    pending = [(name, number) for name in results for number in range(options.first_round, options.first_round + options.rounds)]
    while pending:
        try:
            with Namespaces() as network, deploy(layout, network) as deployment:
                deployment.keep = not run_rounds(kind, deployment, pending, results, options) or options.keep
        except (Unmet, OSError, ErrorReply) as problem:
            sys.exit(f"The {kind} deployment did not start: {problem}")
    return results


def run_rounds(kind: str, deployment: Replicated, pending: list[tuple[str, int]], results: dict[str, Totals],
               options: argparse.Namespace) -> bool:
    """Removes rounds from `pending` and runs them until one is incomplete. Returns whether all went as expected."""
    expected = True
    while pending:
        name, number = pending.pop(0)
        title, began = f"{time.strftime('%T')} {kind} {name} {number}", time.monotonic()
        try:
            history, anomalies = run_round(deployment, CASES[name], name, number, options.rate, options.pause, options.seconds)
        except (Unmet, OSError, ErrorReply) as problem:
            print(f"{title}: INCOMPLETE: {problem}", flush=True)
            results[name].incomplete += 1
            return False
        print(f"{title}: {len(history)} operations in {time.monotonic() - began:.0f} s, {len(anomalies)} anomalies", flush=True)
        if anomalies and not (kind in CONTROLS and results[name].anomalies):
            print(f"  Shortest contradiction, {anomalies[0]}", flush=True)
        results[name].add(history, anomalies)
        expected &= kind in CONTROLS or not anomalies
        if kind == "unconfirmed" and not pending and not results[name].anomalies and results[name].rounds < CONTROL_ROUNDS_MAX:
            pending.append((name, number + 1))
    return expected


def print_table(results: dict[str, dict[str, Totals]]) -> None:
    print("\n| Deployment | Case | Rounds | Acknowledged writes | Reads | Lost writes | Stale reads | Other anomalies |")
    print("|---|---|--:|--:|--:|--:|--:|--:|")
    for kind, cases in results.items():
        for name, totals in cases.items():
            rounds = f"{totals.rounds}" + (f" and {totals.incomplete} incomplete" if totals.incomplete else "")
            print(f"| {kind} | {name} | {rounds} | " + " | ".join(f"{n:,}" for n in (totals.writes, totals.reads, *totals.counts)) + " |")


def problems(kind: str, cases: dict[str, Totals]) -> list[str]:
    found = [f"{kind} {name}: incomplete rounds" for name, totals in cases.items() if totals.incomplete]
    if kind == "unconfirmed":
        for totals in cases.values():
            lost, stale, other = totals.counts
            if lost or other or not stale:
                found.append(f"the checker must find only stale reads without read confirmation, but found {dict(totals.anomalies)}")
    elif kind != "redis":
        found += [f"{kind} {name}: anomalies" for name, totals in cases.items() if totals.anomalies]
    elif "partition" in cases and cases["partition"].counts[0] == 0:
        found.append("the checker found no lost write in Redis's partition")
    return found


def parse_options() -> argparse.Namespace:
    def names(text: str) -> list[str]:
        return text.split(",")

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--kinds", type=names, default=",".join(name for name in KINDS if name != "mixed"), help="default: %(default)s")
    parser.add_argument("--cases", type=names, default=list(CASES), help="default: all that apply of " + ", ".join(CASES))
    parser.add_argument("--rounds", type=int, default=5, help="rounds of each case; default: %(default)s")
    parser.add_argument("--first-round", type=int, default=1, help="a round's number selects its shard and the variant of its fault")
    parser.add_argument("--rate", type=float, default=200, help="operations per second of all clients; default: %(default)s")
    parser.add_argument("--pause", type=float, default=60, metavar="SECONDS", help="length of a process pause; default: %(default)s")
    parser.add_argument("--down-after", type=int, metavar="MS",
                        help=f"failure detection time; default: {DOWN_AFTER_MS}, and for nodes their own")
    parser.add_argument("--seconds", type=float, default=0, help="the minimum length of a round; by default it ends with the recovery")
    parser.add_argument("--fsync-delay", type=int, default=0, choices=range(1000), metavar="MS",
                        help="use appendfsync always, and delay every fsync; needs cc")
    parser.add_argument("--keep", action="store_true", help="keep the logs and histories of a successful run")
    parser.add_argument("--output", type=Path, metavar="FILE", help="also write the counts of writes and anomalies as JSON")
    options = parser.parse_args()
    unknown = [name for name in options.kinds if name not in KINDS] + [name for name in options.cases if name not in CASES]
    if unknown:
        parser.error(f"unknown kind or case: {', '.join(unknown)}")
    if "mixed" in options.kinds and "RELEASED_HOME" not in os.environ:
        parser.error("the kind mixed needs RELEASED_HOME")
    if "redis" in options.kinds and not shutil.which(PEER):
        parser.error(f"the kind redis needs {PEER}")
    if min(options.rounds, options.rate, options.pause) <= 0 or (options.down_after is not None and options.down_after <= 0):
        parser.error("--rounds, --rate, --pause and --down-after must be positive")
    if not any(applies(case, kind) for case in options.cases for kind in options.kinds):
        parser.error("none of these cases applies to these kinds")
    return options


def main() -> None:
    options = parse_options()
    interrupt_on_signals()
    os.environ.setdefault("VEDETTE_JAVA_OPTS", LIGHT_JAVA_OPTIONS)
    with contextlib.ExitStack() as stack:
        if options.fsync_delay:
            stack.enter_context(slow_disk.preloaded(options.fsync_delay)).touch()
        results = {kind: run_kind(kind, options) for kind in options.kinds}
    print_table(results)
    if options.output:
        options.output.write_text(json.dumps({kind: {name: [totals.writes, *totals.counts] for name, totals in cases.items()}
                                              for kind, cases in results.items()}))
    found = [problem for name, cases in results.items() for problem in problems(name, cases)]
    if found:
        sys.exit("Failed:\n  " + "\n  ".join(found))


if __name__ == "__main__":
    main()
