"""Separates a case's JIT compilation from its measured rounds.

A new kind of load makes the JVM recompile its request path, which can take as long as a round. A result would then depend
on whether the compilation happened to fall into its round.
"""
import contextlib
import time
from collections.abc import Callable, Iterable
from pathlib import Path

from .usage import thread_seconds

ROUNDS_MAX = 12
QUIET_ROUNDS = 2  # code that runs once per batch becomes hot long after the rest, often after a quiet round
WAIT_SECONDS_MAX = 5
SAMPLE_SECONDS = 0.05
QUIET_SHARE = 0.1  # of one core
IDLE_SHARE = 0.2
METHOD = f"The JVM is warm: up to {ROUNDS_MAX} unmeasured rounds run first, until its JIT compilers are nearly idle."


def compiler_seconds(pids: Iterable[int]) -> float:
    """Returns the CPU time of the processes' JIT compiler threads; 0 for a server that is not a JVM."""
    seconds = 0.0
    for thread in (thread for pid in pids for thread in Path(f"/proc/{pid}/task").iterdir()):
        with contextlib.suppress(OSError):  # the thread has exited
            if "Compiler" in (thread / "comm").read_text():
                seconds += thread_seconds(thread)
    return seconds


def await_idle(cpu_seconds: Callable[[], float]) -> None:
    """Waits briefly until a CPU time has nearly stopped growing."""
    deadline = time.monotonic() + WAIT_SECONDS_MAX
    while time.monotonic() < deadline:
        before = cpu_seconds()
        time.sleep(SAMPLE_SECONDS)
        if cpu_seconds() - before < IDLE_SHARE * SAMPLE_SECONDS:
            return


def repeat_until_compiled(pids: list[int], load: Callable[[], object], enabled: bool = True) -> int:
    """Runs the load until consecutive runs cause almost no compilation, or only once if not enabled. Returns the number of runs."""
    quiet = 0
    for runs in range(1, ROUNDS_MAX + 1):
        before, began = compiler_seconds(pids), time.monotonic()
        load()
        if not enabled or not before:
            break
        elapsed = time.monotonic() - began
        # The compilers have a low priority, so most of what a load has queued runs after it.
        await_idle(lambda: compiler_seconds(pids))
        quiet = quiet + 1 if compiler_seconds(pids) - before < QUIET_SHARE * elapsed else 0
        if quiet == QUIET_ROUNDS:
            break
    return runs
