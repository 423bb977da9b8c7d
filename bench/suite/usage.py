"""Reads the CPU time and memory of processes from the kernel."""
import contextlib
import os
import time
from pathlib import Path

from fixture.node import Node, process_tree
from fixture.resp import info_fields

MIB, GIB = 2**20, 2**30


def machine_ticks() -> dict[str, int]:
    """Returns the CPU time of all cores since boot, by state."""
    states = ("user", "nice", "system", "idle", "iowait", "irq", "softirq", "steal")
    return dict(zip(states, map(int, Path("/proc/stat").read_text().split()[1:9])))


def machine_percent(earlier: dict[str, int], *states: str) -> float:
    """Returns the share of these states since an earlier result of `machine_ticks`."""
    spent = {state: ticks - earlier[state] for state, ticks in machine_ticks().items()}
    return 100 * sum(spent[state] for state in states) / max(1, sum(spent.values()))


def cpu_seconds(node: Node) -> float:
    """Returns the process's user and system time. /proc/PID/stat counts in steps that are too coarse for short rounds."""
    node.require_running()
    return time.clock_gettime(~node.process.pid << 3 | 2)  # the clock ID that clock_getcpuclockid(3) returns


def tree_cpu_seconds(node: Node) -> float:
    """Includes all descendants, also those that have exited."""
    ticks = 0
    for pid in process_tree(node.process.pid):
        with contextlib.suppress(OSError):
            ticks += sum(map(int, Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:15]))
    return ticks / os.sysconf("SC_CLK_TCK")


def command_thread(node: Node) -> Path:
    """Returns the /proc directory of the thread that runs commands: Vedette's first event loop, or else the main thread."""
    threads = sorted(Path(f"/proc/{node.process.pid}/task").iterdir(), key=lambda thread: int(thread.name))
    return next((thread for thread in threads if (thread / "comm").read_text().startswith("vert.x-eventloo")), threads[0])


def thread_seconds(thread: Path) -> float:
    return int((thread / "schedstat").read_text().split()[0]) / 1e9


def memory_mib(pid: int, file: str, field: str) -> float:
    """Returns 0 if the process has exited."""
    try:
        return int(info_fields(Path(f"/proc/{pid}/{file}").read_text())[field].split()[0]) / 1024
    except (OSError, KeyError):
        return 0


def resident_mib(node: Node) -> float:
    node.require_running()
    return memory_mib(node.process.pid, "status", "VmRSS")


def anonymous_mib(node: Node) -> float:
    return memory_mib(node.process.pid, "status", "RssAnon")


def proportional_mib(node: Node) -> float:
    """Returns the Pss of the process and its children. The kernel stalls them while it scans their page tables."""
    return sum(memory_mib(pid, "smaps_rollup", "Pss") for pid in process_tree(node.process.pid))


def take_peak_mib(node: Node) -> float:
    """Returns the kernel's high-water mark of the resident set, and resets it."""
    node.require_running()
    peak = memory_mib(node.process.pid, "status", "VmHWM")
    Path(f"/proc/{node.process.pid}/clear_refs").write_text("5")
    return peak
