#!/usr/bin/env python3
"""Times `redis-cli --cluster reshard` and `rebalance` on fresh clusters of three masters, with empty and with full slots.

Each time runs until `redis-cli --cluster check` passes and, for Vedette, until the voters have committed every move.
"""
import argparse
import contextlib
import json
import subprocess
import time

import migration
import servers


def redis_cli(*arguments: str | int) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(["redis-cli", "--cluster", *map(str, arguments)], capture_output=True, text=True,
                          timeout=migration.WAIT_SECONDS_MAX)


def is_committed(port: int) -> bool:
    """Returns whether the committed map gives this node the slots that it serves. A peer has no such map."""
    with migration.connect(port) as node:
        stored, nodes = node.pipeline([["CONTROL", "MAP"], ["CLUSTER", "NODES"]])
        if not isinstance(stored, str):
            return True
        served = next(line for line in nodes.splitlines() if "myself" in line).split()[8:]
        return bool(json.loads(stored)["shards"][node.call("CLUSTER", "MYSHARDID")]["slots"].split() == served)


def measure(launch: migration.Launch, keys: int, slots: int) -> dict[str, float]:
    with contextlib.ExitStack() as stack:
        ports = migration.start(stack, launch, keys)
        nodes = [stack.enter_context(migration.connect(port)) for port in ports]
        ids = [node.call("CLUSTER", "MYID") for node in nodes]
        seed = f"127.0.0.1:{ports[0]}"
        weights = [f"{node}={share}" for node, share in zip(ids, (migration.SLOTS - 2 * slots, slots, slots))]
        commands = {"reshard": ["--cluster-from", ids[0], "--cluster-to", ids[1], "--cluster-slots", slots, "--cluster-yes"],
                    "rebalance": ["--cluster-use-empty-masters", "--cluster-weight", *weights]}
        seconds = {}
        for name, arguments in commands.items():
            began = time.monotonic()
            done = redis_cli(name, seed, *arguments)
            if done.returncode != 0:
                raise SystemExit(f"{name} failed: {done.stdout[-500:]}{done.stderr}")
            migration.until("agreement", lambda: all(map(is_committed, ports)) and redis_cli("check", seed).returncode == 0)
            seconds[name] = time.monotonic() - began
        if sum(node.call("DBSIZE") for node in nodes) != keys or "cluster_size:3" not in nodes[0].call("CLUSTER", "INFO"):
            raise SystemExit("keys were lost, or a master got no slots")
    return seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--slots", type=int, default=500, help="slots that each command moves")
    parser.add_argument("--keys-per-slot", type=int, default=50, help="in the case with full slots")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--no-warm-up", action="store_true")
    options = parser.parse_args()

    def vedette(more: tuple[str, ...]) -> servers.Server:
        return servers.starting_vedette((*more, "--warm-up", "no") if options.no_warm_up else more)

    print(f"{options.slots:,} slots per command; medians of {options.rounds} rounds.\n")
    print(f"| Command | Keys per slot | Vedette | {servers.PEER_NAME} | Ratio |\n|---|---:|---:|---:|---:|")
    launches: list[migration.Launch] = [vedette, servers.redis]
    for keys in (0, options.keys_per_slot):
        rounds = [[measure(launch, keys * migration.SLOTS, options.slots) for launch in launches] for _ in range(options.rounds)]
        for name in rounds[0][0]:
            ours, theirs = (servers.median([result[name] for result in side]) for side in zip(*rounds))
            print(f"| `{name}` | {keys} | {ours:.1f} s | {theirs:.1f} s | {ours / theirs:.2f} |", flush=True)


if __name__ == "__main__":
    main()
