#!/usr/bin/env python3
"""Moves half of a master's slots to another master under steady load, in fresh clusters of three masters: Vedette's atomic
migration, the peer's (PEER=path to Valkey 9 or later), and `redis-cli --cluster reshard`. Afterwards it reads every key back.

Usage: bench/migration.py [--keys N] [--rate N] [--rounds N] [--reshard-vedette] [--no-warm-up]
"""
from __future__ import annotations

import argparse
import binascii
import contextlib
import gc
import multiprocessing
import multiprocessing.connection
import random
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

import servers
from consistency.resp import Command, Connection, ErrorReply, pairs

SLOTS = 16384
MOVED_SLOTS = SLOTS // 2
VALUE_BYTES = 100
TICK_SECONDS = 0.001
# The load runs this long before and after the move, so that it includes the deletion of the moved keys.
MARGIN_SECONDS = 3
WAIT_SECONDS_MAX = 1800
PAUSE_MILLIS_MAX = 50

Launch = Callable[[tuple[str, ...]], servers.Server]
Move = Callable[[Connection, Connection, int], None]


@dataclass
class Result:
    seconds: float = 0
    pause_millis: float = 0
    requests: int = 0
    errors: list[str] = field(default_factory=list)
    wrong_keys: int = 0


def key_of(number: int) -> str:
    return f"key:{number:012d}"


def value_of(number: int, version: int) -> str:
    return f"{number}:{version}:".ljust(VALUE_BYTES, "x")


def connect(port: int) -> Connection:
    return Connection("127.0.0.1", port, 120, 10)


class Client:
    """A cluster client that follows MOVED and ASK, and retries nothing else."""

    def __init__(self, port: int) -> None:
        self.owners = [port] * SLOTS
        self.connections: dict[int, Connection] = {}

    def to(self, port: int) -> Connection:
        if port not in self.connections:
            self.connections[port] = connect(port)
        return self.connections[port]

    def run(self, commands: list[Command]) -> list[Any]:
        """Pipelines commands on distinct keys, and returns their replies."""
        ports = [self.owners[binascii.crc_hqx(str(command[1]).encode(), 0) % SLOTS] for command in commands]
        for port in set(ports):
            self.to(port).send([command for command, owner in zip(commands, ports) if owner == port])
        replies = [self.to(port).read() for port in ports]
        return [self.follow(command, reply) for command, reply in zip(commands, replies)]

    def follow(self, command: Command, reply: Any) -> Any:
        for _ in range(16):
            if not isinstance(reply, ErrorReply) or not str(reply).startswith(("MOVED ", "ASK ")):
                break
            kind, slot, address = str(reply).split()
            port = int(address.rsplit(":", 1)[1])
            if kind == "MOVED":
                self.owners[int(slot)] = port
            reply = self.to(port).pipeline([command] if kind == "MOVED" else [["ASKING"], command])[-1]
        return reply


def load(port: int, keys: int, rate: int, pipe: multiprocessing.connection.Connection) -> None:
    """Sends GET and SET in equal parts until notified, and then verifies all keys. A pause is the time of one pipeline."""
    gc.disable()
    client, result, draw = Client(port), Result(), random.Random(1)
    versions: dict[int, int] = {}
    began = time.monotonic()
    while not pipe.poll():
        now = time.monotonic()
        numbers = draw.sample(range(keys), min(int((now - began) * rate) - result.requests, 100, keys))
        commands: list[Command] = []
        for index, number in enumerate(numbers):
            if (result.requests + index) % 2:
                versions[number] = versions.get(number, 0) + 1
                commands.append(["SET", key_of(number), value_of(number, versions[number])])
            else:
                commands.append(["GET", key_of(number)])
        for number, command, reply in zip(numbers, commands, client.run(commands)):
            if reply != ("OK" if command[0] == "SET" else value_of(number, versions.get(number, 0))):
                result.errors.append(f"{command[0]} {command[1]}: {reply}")
        result.requests += len(numbers)
        if now - began > MARGIN_SECONDS - 1:
            result.pause_millis = max(result.pause_millis, (time.monotonic() - now) * 1000)
        time.sleep(TICK_SECONDS)
    for first in range(0, keys, 1000):
        numbers = list(range(first, min(keys, first + 1000)))
        replies = client.run([["GET", key_of(number)] for number in numbers])
        result.wrong_keys += sum(reply != value_of(number, versions.get(number, 0)) for number, reply in zip(numbers, replies))
    pipe.send(result)


def until(what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + WAIT_SECONDS_MAX
    while not condition():
        if time.monotonic() > deadline:
            raise SystemExit("gave up waiting for " + what)
        time.sleep(0.01)


def sets(keys: int) -> Iterator[bytes]:
    for number in range(keys):
        yield f"*3\r\n$3\r\nSET\r\n$16\r\n{key_of(number)}\r\n${VALUE_BYTES}\r\n{value_of(number, 0)}\r\n".encode()


def start(stack: contextlib.ExitStack, launch: Launch, keys: int) -> list[int]:
    """Starts three masters and returns their ports. The first has all slots and keys."""
    buses = [servers.free_port() for _ in range(3)]
    started = [stack.enter_context(launch(("--cluster-enabled", "yes", "--cluster-port", str(bus)))) for bus in buses]
    ports = [server.warmed_up().port for server in started]
    nodes = [stack.enter_context(connect(port)) for port in ports]
    nodes[0].call("CLUSTER", "ADDSLOTSRANGE", 0, SLOTS - 1)
    for port, bus in zip(ports[1:], buses[1:]):
        nodes[0].call("CLUSTER", "MEET", "127.0.0.1", port, bus)
    until("the cluster", lambda: all(
        "cluster_state:ok" in node.call("CLUSTER", "INFO") and node.call("CLUSTER", "NODES").count(" connected") == 3
        for node in nodes))
    servers.feed(ports[0], sets(keys))
    return ports


def atomically(source: Connection, target: Connection, port: int) -> None:
    source.call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", 0, MOVED_SLOTS - 1, "NODE", target.call("CLUSTER", "MYID"))

    def ended() -> bool:
        task = pairs(source.call("CLUSTER", "GETSLOTMIGRATIONS")[0])
        if task["state"] in ("failed", "cancelled"):
            raise SystemExit("the migration failed: " + task["message"])
        return bool(task["state"] == "success")
    until("the migration", ended)


def by_import(source: Connection, target: Connection, port: int) -> None:
    """The atomic migration of Redis 8.4 and later, which the target starts."""
    task_id = target.call("CLUSTER", "MIGRATION", "IMPORT", 0, MOVED_SLOTS - 1)

    def ended() -> bool:
        task = pairs(target.call("CLUSTER", "MIGRATION", "STATUS", "ID", task_id)[0])
        if task["state"] == "canceled":
            raise SystemExit("the migration failed: " + task["last_error"])
        return bool(task["state"] == "completed")
    until("the migration", ended)


def key_by_key(source: Connection, target: Connection, port: int) -> None:
    subprocess.run(["redis-cli", "--cluster", "reshard", f"127.0.0.1:{port}", "--cluster-from", source.call("CLUSTER", "MYID"),
                    "--cluster-to", target.call("CLUSTER", "MYID"), "--cluster-slots", str(MOVED_SLOTS), "--cluster-yes"],
                   stdout=subprocess.DEVNULL, check=True, timeout=WAIT_SECONDS_MAX)


def measure(launch: Launch, move: Move, keys: int, rate: int) -> Result:
    with contextlib.ExitStack() as stack:
        ports = start(stack, launch, keys)
        source, target = (stack.enter_context(connect(port)) for port in ports[:2])
        ours, theirs = multiprocessing.Pipe()
        process = multiprocessing.Process(target=load, args=(ports[0], keys, rate, theirs), daemon=True)
        process.start()
        theirs.close()
        stack.callback(process.kill)
        time.sleep(MARGIN_SECONDS)
        began = time.monotonic()
        move(source, target, ports[0])
        seconds = time.monotonic() - began
        time.sleep(MARGIN_SECONDS)
        ours.send("stop")
        result: Result = ours.recv()
        result.seconds = seconds
        # COUNTKEYSINSLOT also counts the keys that a node hides.
        stored = sum(sum(node.pipeline([["CLUSTER", "COUNTKEYSINSLOT", slot] for slot in range(SLOTS)]))
                     for node in (source, target))
        result.wrong_keys += abs(stored - keys)
    return result


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--keys", type=int, default=2_000_000)
    parser.add_argument("--rate", type=int, default=5000, help="requests per second")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--reshard-vedette", action="store_true", help="also run redis-cli against Vedette")
    parser.add_argument("--no-warm-up", action="store_true", help="for a quick trial; the figures mean little")
    options = parser.parse_args()

    def vedette(more: tuple[str, ...]) -> servers.Server:
        return servers.starting_vedette((*more, "--warm-up", "no") if options.no_warm_up else more)

    cases: dict[str, tuple[Launch, Move]] = {
        "Vedette, atomic": (vedette, atomically), "peer, atomic": (servers.redis, atomically),
        "peer, `redis-cli --cluster reshard`": (servers.redis, key_by_key)}
    if options.reshard_vedette:
        cases["Vedette, `redis-cli --cluster reshard`"] = (vedette, key_by_key)

    def run(name: str) -> Result:
        result = measure(*cases[name], options.keys, options.rate)
        print(f"{name}: {result.seconds:.2f} s, longest pause {result.pause_millis:.0f} ms", file=sys.stderr, flush=True)
        return result

    rounds = [[run(name) for name in cases] for _ in range(options.rounds)]
    results = list(zip(*rounds))

    print(f"Half of {options.keys:,} keys with values of {VALUE_BYTES} bytes, under {options.rate:,} requests/s; median time"
          f" and longest pause of {options.rounds} rounds. Peer: {servers.PEER}\n")
    print("| | seconds | longest pause, ms | client errors | keys lost or duplicated |\n|---|---:|---:|---:|---:|")
    seconds = [servers.median([result.seconds for result in case]) for case in results]
    for name, median, case in zip(cases, seconds, results):
        print(f"| {name} | {median:.2f} | {max(result.pause_millis for result in case):.0f} "
              f"| {sum(len(result.errors) for result in case)} | {sum(result.wrong_keys for result in case)} |")
    print(f"\nPause under {PAUSE_MILLIS_MAX} ms: {all(result.pause_millis < PAUSE_MILLIS_MAX for result in results[0])}. "
          f"Time against the peer's atomic migration: {seconds[0] / seconds[1]:.2f} (target 1); "
          f"against redis-cli: {seconds[0] / seconds[2]:.2f} (target 0.33).")
    if any(result.errors or result.wrong_keys for result in results[0]):
        raise SystemExit(f"Vedette lost keys or returned errors: {[result.errors[:3] for result in results[0]]}")


if __name__ == "__main__":
    main()
