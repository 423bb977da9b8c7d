#!/usr/bin/env python3
"""Upgrades a running deployment from an older build to this one, and checks that data and failover are unaffected.

Usage: scripts/rolling_upgrade.py OLD_INSTALLATION [nodes|nodes-once|sentinel|quorum|cluster]...

The default is every mode. nodes-once omits the rollback and the second upgrade. The scenarios are in system-tests/upgrade.
They run on loopback, need redis-cli and take a few minutes.
"""
import os
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "system-tests"))
from fixture.network import interrupt_on_signals  # noqa: E402
from fixture.program import LIGHT_JAVA_OPTIONS  # noqa: E402
from fixture.waiting import Unmet  # noqa: E402
from upgrade import nodes, sentinels, voters  # noqa: E402

MODES = {"nodes": nodes.upgrade, "nodes-once": nodes.upgrade_once, "sentinel": sentinels.upgrade,
         "quorum": voters.upgrade_quorum, "cluster": voters.upgrade_cluster}


def main() -> None:
    if len(sys.argv) < 2 or not set(sys.argv[2:]) <= set(MODES):
        sys.exit(__doc__)
    interrupt_on_signals()
    os.environ.setdefault("VEDETTE_JAVA_OPTS", LIGHT_JAVA_OPTIONS)
    old = Path(sys.argv[1]).resolve()
    for mode in sys.argv[2:] or MODES:
        print(f"Mode: {mode}", flush=True)
        try:
            MODES[mode](old)
        except Unmet as problem:
            sys.exit(f"FAILED: {problem}")


if __name__ == "__main__":
    main()
