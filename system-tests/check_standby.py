#!/usr/bin/env python3
"""Checks the planned switch and the promotion of a standby group, over a link that delays each packet by 50 ms.

Needs root, iproute2 and util-linux. All traffic stays in network namespaces that are removed on exit.
Exits with status 1 at the first anomaly, or if a round cannot be completed.
"""
import argparse
import contextlib
import os
import sys
import time

from consistency.standby import SWITCHES, run_promotion, run_switch
from fixture.lossy_links import LossyLinks
from fixture.network import Namespaces, interrupt_on_signals
from fixture.program import LIGHT_JAVA_OPTIONS, vedette
from fixture.replicated import Layout
from fixture.resp import ErrorReply
from fixture.site_pair import Site, SitePair
from fixture.waiting import Unmet, require

DELAY_S = 0.05
CASES = [*SWITCHES, "promotion"]


def run(cases: list[str], rounds: int) -> None:
    layout = Layout(vedette(), nodes=True, quorum=True, down_after_ms=None, directives=(), password="standby")
    with contextlib.ExitStack() as stack:
        network = stack.enter_context(Namespaces())
        first = stack.enter_context(Site(layout, network))
        second = stack.enter_context(first.new_standby())
        pair = stack.enter_context(SitePair(first, second))
        stack.enter_context(LossyLinks(network, [node.host for node in pair.members("")], DELAY_S, 0, 0,
                                       [node.host for node in first.servers]))
        pair.await_healthy()
        for number in range(1, rounds + 1):
            for name in cases:
                began = time.monotonic()
                summary, anomalies = (run_switch if name in SWITCHES else run_promotion)(pair, name, number)
                print(f"standby {name} {number}: {summary} in {time.monotonic() - began:.0f} s, {len(anomalies)} anomalies", flush=True)
                require(not anomalies, f"{anomalies[:1]}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cases", nargs="+", choices=CASES, default=CASES, help="default: all")
    parser.add_argument("--rounds", type=int, default=1, help="rounds of each case; default: %(default)s")
    options = parser.parse_args()
    interrupt_on_signals()
    os.environ.setdefault("VEDETTE_JAVA_OPTS", LIGHT_JAVA_OPTIONS)
    try:
        run(options.cases, options.rounds)
    except (Unmet, OSError, ErrorReply) as problem:
        sys.exit(f"Failed: {problem}")


if __name__ == "__main__":
    main()
