"""Measures a running server from outside: its rate, latency, memory, snapshots and restarts."""
import contextlib
import subprocess
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import servers
from consistency.resp import Connection, ErrorReply, info_fields
from consistency.waiting import require

from .programs import Program

MIB, GIB = 2**20, 2**30
LIMIT_SECONDS = 300
PING_INTERVAL_SECONDS = 0.002


def connect(port: int) -> Connection:
    return Connection("127.0.0.1", port, LIMIT_SECONDS, connect_timeout_s=10)


def call(port: int, *command: str | int) -> Any:
    with connect(port) as connection:
        return connection.call(*command)


def info(port: int, section: str) -> dict[str, str]:
    return info_fields(call(port, "INFO", section))


def wait_while(condition: Callable[[], object], activity: str, interval_seconds: float = 0.05) -> None:
    deadline = time.monotonic() + LIMIT_SECONDS
    while condition():
        require(time.monotonic() < deadline, f"{activity} took more than {LIMIT_SECONDS} s")
        time.sleep(interval_seconds)


@contextlib.contextmanager
def started(program: Program, options: Sequence[str], warm_up: bool) -> Iterator[servers.Server]:
    """Starts a server without waiting for its warm-up. Prints the end of its log if the block fails."""
    cold = ["--warm-up", "no"] if program.is_vedette and not warm_up else []
    with servers.Server(program.name, program.path, [*options, *cold]) as server:
        try:
            yield server
        except Exception:
            print(f"The end of the log of {program.name}:\n{Path(server.log.name).read_text(errors='replace')[-3000:]}", flush=True)
            raise


def successful_calls(connection: Connection, command: str) -> int:
    stats = info_fields(connection.call("INFO", "commandstats")).get(f"cmdstat_{command.lower()}", "calls=0")
    fields = dict(part.split("=") for part in stats.split(","))
    return int(fields["calls"]) - int(fields.get("failed_calls", 0))


def rate(port: int, command: str, seconds: float) -> float:
    """Returns the command's successful calls per second, as the server counts them. The round starts with the next call."""
    with connect(port) as connection:
        earlier, deadline = successful_calls(connection, command), time.monotonic() + 20
        while (before := successful_calls(connection, command)) == earlier:
            require(time.monotonic() < deadline, f"no {command} succeeds")
            time.sleep(0.01)
        began = time.monotonic()
        time.sleep(seconds)
        return (successful_calls(connection, command) - before) / (time.monotonic() - began)


@contextlib.contextmanager
def pinging(port: int) -> Iterator[list[float]]:
    """Yields a list that holds the round-trip times of another client's PINGs, in ms, when the block has ended."""
    millis: list[float] = []
    ended = threading.Event()

    def ping(connection: Connection) -> None:
        while not (millis and ended.wait(PING_INTERVAL_SECONDS)):
            began = time.perf_counter()
            connection.call("PING")
            millis.append((time.perf_counter() - began) * 1000)

    with connect(port) as connection, ThreadPoolExecutor(1) as thread:
        pings = thread.submit(ping, connection)
        try:
            yield millis
        finally:
            ended.set()
        pings.result()


def p99(samples: Sequence[float]) -> float:
    return sorted(samples)[len(samples) * 99 // 100]


def take_peak_mib(server: servers.Server) -> float:
    """Returns the kernel's high-water mark of the resident set, and resets it."""
    process = Path(f"/proc/{server.process.pid}")
    peak_kib = int(info_fields((process / "status").read_text())["VmHWM"].split()[0])
    (process / "clear_refs").write_text("5")
    return peak_kib / 1024


def used_mib(server: servers.Server) -> float:
    return int(info(server.port, "memory")["used_memory"]) / MIB


def snapshot(server: servers.Server, program: Program) -> tuple[float, float]:
    """Runs BGSAVE. Returns its seconds and the peak resident MiB, including the copy-on-write memory of a forked child."""
    take_peak_mib(server)
    began = time.monotonic()
    with connect(server.port) as connection:
        connection.call("BGSAVE")
        wait_while(lambda: "rdb_bgsave_in_progress:1" in connection.call("INFO", "persistence"), "the snapshot", 0.1)
    seconds, state = time.monotonic() - began, info(server.port, "persistence")
    require(state["rdb_last_bgsave_status"] == "ok", f"the snapshot of {server.name} failed")
    return seconds, take_peak_mib(server) + (0 if program.is_vedette else int(state["rdb_last_cow_size"]) / MIB)


def restart(server: servers.Server) -> float:
    """Kills the server, and returns the seconds from starting it again until it serves its dump."""
    def loading() -> bool:
        require(server.process.poll() is None, f"{server.name} exited while it loaded its dump")
        try:
            call(server.port, "DBSIZE")
            return False
        except (OSError, ErrorReply):
            return True

    server.process.kill()
    server.process.wait()
    began = time.monotonic()
    server.process = subprocess.Popen(server.process.args, stdout=server.log, stderr=subprocess.STDOUT)
    wait_while(loading, "the restart")
    return time.monotonic() - began
