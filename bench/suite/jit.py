"""Separates a case's JIT compilation from its measured rounds.

A new kind of load makes the JVM recompile its request path, which can take several seconds of one core. A round is shorter than
that, so its result would depend on whether the compilation happened to fall into it.
"""
import contextlib
import time
from collections.abc import Callable, Iterable
from pathlib import Path

ROUNDS_MAX = 8
WAIT_SECONDS_MAX = 3
SAMPLE_SECONDS = 0.1
QUIET_SHARE = 0.1  # of one core
METHOD = "Unmeasured rounds run first, until Vedette's JIT compilers are nearly idle."


def compiler_seconds(pids: Iterable[int]) -> float:
    """Returns the CPU time of the processes' JIT compiler threads; 0 for a server that is not a JVM."""
    nanoseconds = 0
    for thread in (thread for pid in pids for thread in Path(f"/proc/{pid}/task").iterdir()):
        with contextlib.suppress(OSError):  # the thread has exited
            if "Compiler" in (thread / "comm").read_text():
                nanoseconds += int((thread / "schedstat").read_text().split()[0])
    return nanoseconds / 1e9


def await_compilers(pids: list[int]) -> None:
    """Lets the compilers finish their queues, which they do slowly while a load takes the cores."""
    deadline = time.monotonic() + WAIT_SECONDS_MAX
    while time.monotonic() < deadline:
        before = compiler_seconds(pids)
        time.sleep(SAMPLE_SECONDS)
        if compiler_seconds(pids) - before < QUIET_SHARE * SAMPLE_SECONDS:
            return


def repeat_until_compiled(pids: list[int], load: Callable[[], object], enabled: bool = True) -> int:
    """Runs the load until a run causes almost no compilation, or only once if not enabled. Returns the number of runs."""
    for runs in range(1, ROUNDS_MAX + 1):
        before, began = compiler_seconds(pids), time.monotonic()
        load()
        if not enabled or compiler_seconds(pids) - before < QUIET_SHARE * (time.monotonic() - began):
            break
        await_compilers(pids)
    return runs
