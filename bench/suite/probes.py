"""Measures a running server from outside: its rate, latency, memory, snapshots and restarts."""
import contextlib
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import TypeVar

from fixture.node import SLOW_LIMIT_S, Node
from fixture.program import Program
from fixture.resp import Connection, info_fields
from fixture.waiting import require, until

from .usage import MIB, take_peak_mib

T = TypeVar("T")
PING_INTERVAL_SECONDS = 0.002


def timed(action: Callable[[], object]) -> float:
    """Returns the action's duration in seconds."""
    began = time.perf_counter()
    action()
    return time.perf_counter() - began


def successful_calls(connection: Connection, command: str) -> int:
    stats = info_fields(connection.call("INFO", "commandstats")).get(f"cmdstat_{command.lower()}", "calls=0")
    fields = dict(part.split("=") for part in stats.split(","))
    return int(fields["calls"]) - int(fields.get("failed_calls", 0))


def rate(server: Node, command: str, seconds: float) -> float:
    """Returns the command's successful calls per second, as the server counts them. The round starts with the next call."""
    with server.connect() as connection:
        earlier, deadline = successful_calls(connection, command), time.monotonic() + 20
        while (before := successful_calls(connection, command)) == earlier:
            require(time.monotonic() < deadline, f"no {command} succeeds")
            time.sleep(0.01)
        began = time.monotonic()
        time.sleep(seconds)
        return (successful_calls(connection, command) - before) / (time.monotonic() - began)


@contextlib.contextmanager
def repeating(action: Callable[[], T], pause_seconds: float = 0) -> Iterator[list[T]]:
    """Repeats the action in another thread during the block, at least once. Yields the list that collects its results."""
    samples: list[T] = []
    ended = threading.Event()

    def repeat() -> None:
        while not (samples and ended.wait(pause_seconds)):
            samples.append(action())

    with ThreadPoolExecutor(1) as thread:
        running = thread.submit(repeat)
        try:
            yield samples
        finally:
            ended.set()
        running.result()


@contextlib.contextmanager
def pinging(server: Node) -> Iterator[list[float]]:
    """Yields a list that holds the round-trip times of another client's PINGs, in ms, when the block has ended."""
    with server.connect() as connection, repeating(lambda: 1000 * timed(lambda: connection.call("PING")), PING_INTERVAL_SECONDS) as millis:
        yield millis


def p99(samples: Sequence[float]) -> float:
    return sorted(samples)[len(samples) * 99 // 100]


def used_mib(server: Node) -> float:
    return int(server.info("memory")["used_memory"]) / MIB


def statistic(server: Node, name: str) -> int:
    return int(server.info("stats")[name])


def persist(server: Node, *command: str) -> None:
    """Runs a command that starts a snapshot or an AOF rewrite, and waits until that has succeeded."""
    def has_finished() -> bool:
        server.require_running()
        state = info_fields(connection.call("INFO", "persistence"))
        require(state["rdb_last_bgsave_status"] == state["aof_last_bgrewrite_status"] == "ok", f"{command} failed on {server}")
        return state["rdb_bgsave_in_progress"] == state["aof_rewrite_in_progress"] == state["aof_rewrite_scheduled"] == "0"

    with server.connect() as connection:
        connection.call(*command)
        until(f"{command} on {server}", has_finished, SLOW_LIMIT_S, 0.05)


def enable_aof(server: Node, appendfsync: str = "everysec") -> None:
    persist(server, "CONFIG", "SET", "auto-aof-rewrite-percentage", "0", "appendfsync", appendfsync, "appendonly", "yes")


def snapshot(server: Node, program: Program) -> tuple[float, float]:
    """Runs BGSAVE. Returns its seconds and the peak resident MiB, including the copy-on-write memory of a forked child."""
    take_peak_mib(server)
    seconds = timed(lambda: persist(server, "BGSAVE"))
    return seconds, take_peak_mib(server) + (0 if program.is_vedette else int(server.info("persistence")["rdb_last_cow_size"]) / MIB)


def restart(server: Node) -> float:
    """Kills the server, and returns the seconds from starting it again until it serves its dump."""
    server.kill()
    return timed(lambda: server.start().ready("DBSIZE"))
