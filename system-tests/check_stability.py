#!/usr/bin/env python3
"""Checks that three default nodes keep their master, and every acknowledged write, while they are slow or busy.

The conditions run in turn on one group, on two cores, while a client writes through a replica's master port:
  idle           no client, so that the group rests
  load           50 pipelining clients, beside a Maven build of this repository's last commit
  slow-disk      every fsync takes 600 ms longer
  lossy-network  each packet between nodes is delayed by 40 to 60 ms, and 1 % are lost
  scripts        one script of 3 s follows the other
  full-sync      a replica restarts with an empty disk and copies the data, repeatedly

Needs root, iproute2, nftables, util-linux, cc, redis-benchmark and TUN devices. All traffic stays in network namespaces.
Exits with status 1 if the master or its epoch changes, if a write is lost, or if a condition could not be completed.
"""
import argparse
import os
import sys
import time
from collections.abc import Sequence

from fixture import slow_disk
from fixture.network import CLIENT_HOST, Namespaces, interrupt_on_signals
from fixture.node_group import NodeGroup
from fixture.program import vedette
from fixture.replicated import Layout
from fixture.resp import ErrorReply
from fixture.waiting import Unmet, require
from fixture.writer import Writer
from stability.conditions import CONDITIONS, FSYNC_MS
from stability.trial import Trial

DEFAULT_NODES = Layout(vedette(), nodes=True, quorum=True, down_after_ms=None, directives=(), warm_up=True, password="stability")
CORES = 2


def run_condition(name: str, trial: Trial, writer: Writer) -> None:
    print(f"{time.strftime('%T')} {name}: ", end="", flush=True)
    began, before = time.monotonic(), len(writer.acknowledged)
    try:
        print(CONDITIONS[name](trial), end="; ", flush=True)
        trial.require_recovery()
        writer.await_progress()
    finally:
        ended = time.monotonic()
        print(f"{len(writer.acknowledged) - before:,} writes in {ended - began:.0f} s,"
              f" longest gap {1000 * writer.longest_gap_s(began, ended):,.0f} ms", flush=True)


def run(names: Sequence[str], trial: Trial) -> None:
    if "idle" in names:
        print(f"{time.strftime('%T')} idle: {CONDITIONS['idle'](trial)}", flush=True)
    with Writer(lambda: trial.entry, pause_s=0.01, timeout_s=30, source=CLIENT_HOST) as writer:
        writer.await_progress()
        trial.require_same_master()
        for name in names:
            if name != "idle":
                run_condition(name, trial, writer)
    lost = writer.lost(trial.master)
    require(not lost, f"{len(lost):,} acknowledged writes were lost, such as {lost[:3]}")
    print(f"{trial.master} stayed the master in epoch {trial.tenure.epoch}, and has all {len(writer.acknowledged):,} acknowledged writes.")


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--conditions", type=lambda text: text.split(","), default=list(CONDITIONS), help="with commas; default: all")
    parser.add_argument("--seconds", type=int, default=1800, help="the length of each condition; default: %(default)s")
    parser.add_argument("--megabytes", type=int, default=3072, help="the size of a full sync in MiB; default: %(default)s")
    parser.add_argument("--keep", action="store_true", help="keep the logs and data of a successful run")
    options = parser.parse_args()
    if unknown := [name for name in options.conditions if name not in CONDITIONS]:
        parser.error(f"unknown condition: {', '.join(unknown)}")
    if min(options.seconds, options.megabytes) <= 0:
        parser.error("--seconds and --megabytes must be positive")
    return options


def main() -> None:
    options = parse_options()
    interrupt_on_signals()
    os.sched_setaffinity(0, sorted(os.sched_getaffinity(0))[:CORES])
    try:
        with Namespaces() as network, slow_disk.preloaded(FSYNC_MS) as flag, NodeGroup(DEFAULT_NODES, network, options.keep) as group:
            run([name for name in CONDITIONS if name in options.conditions],
                Trial(group, network, flag, options.seconds, options.megabytes))
    except (Unmet, OSError, ErrorReply) as problem:
        sys.exit(f"Failed: {problem}")


if __name__ == "__main__":
    main()
