"""Hosts in network namespaces: their processes, and packet filters between them."""
import contextlib
import os
import re
import shutil
import signal
import subprocess
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from network import Network, run

from .resp import Connection
from .waiting import eventually, require

Link = tuple[str, str]  # Sender and receiver.


class Hosts:
    """Each host runs one process. Its configuration and log are in `directory(host)`, and its disk is the `data` directory there."""

    def __init__(self, network: Network, root: Path) -> None:
        self.network = network
        self.root = root
        self.addresses: dict[str, str] = network.addresses
        self.commands: dict[str, list[str]] = {}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.filters: set[str] = set()

    def name_of(self, address: str) -> str:
        return next(host for host, its in self.addresses.items() if its == address)

    def directory(self, host: str) -> Path:
        (self.root / host / "data").mkdir(parents=True, exist_ok=True)
        return self.root / host

    def log(self, host: str) -> str:
        return (self.root / host / "out").read_text(errors="replace")

    def connect(self, source: str, target: str, port: int, timeout_s: float) -> Connection:
        with self.network.inside(source):
            return Connection(self.addresses[target], port, timeout_s)

    def start(self, host: str, command: list[str] | None = None) -> None:
        """Starts a command, by default the one that last ran on this host."""
        self.commands[host] = command or self.commands[host]
        self.processes[host] = self.network.popen(host, self.commands[host], self.directory(host))

    def kill(self, host: str) -> None:
        process = self.processes.pop(host)
        process.kill()
        require(process.wait() == -signal.SIGKILL, f"{host} had already exited with status {process.returncode}")

    def erase_disk(self, host: str) -> None:
        shutil.rmtree(self.directory(host) / "data")

    @contextlib.contextmanager
    def paused(self, host: str) -> Iterator[None]:
        pid = self.processes[host].pid
        os.kill(pid, signal.SIGSTOP)
        try:
            eventually(f"{host} to stop", lambda: require(") T " in Path(f"/proc/{pid}/stat").read_text(), "it is running"))
            yield
        finally:
            os.kill(pid, signal.SIGCONT)

    def require_running(self) -> None:
        for host, process in self.processes.items():
            require(process.poll() is None, f"{host} exited with status {process.returncode}")

    def links_around(self, side: Sequence[str]) -> list[Link]:
        """Returns both directions of all links between these hosts and the others."""
        return [link for inner in side for outer in self.addresses if outer not in side for link in ((inner, outer), (outer, inner))]

    def drop(self, name: str, links: Iterable[Link], ports: str = "") -> None:
        """Silently drops packets on the links, optionally only to and from some TCP ports. Replaces a filter of that name atomically."""
        match = "ip saddr . ip daddr { %s }" % ", ".join(f"{self.addresses[a]} . {self.addresses[b]}" for a, b in links)
        rules = [f"{match} tcp {end} {ports}" for end in ("sport", "dport")] if ports else [match]
        self.network.nft(f"table bridge {name}\ndelete table bridge {name}\ntable bridge {name} {{ chain passing {{\n"
                         "type filter hook forward priority 0;\n" + "".join(f"{rule} counter drop\n" for rule in rules) + "}\n}\n")
        self.filters.add(name)

    def heal(self, name: str) -> None:
        """Removes a filter, which must have dropped packets."""
        table = run("ip", "netns", "exec", self.network.namespace("hub"), "nft", "list", "table", "bridge", name)
        self.remove_filter(name)
        require(re.search(r"counter packets [1-9]", table), f"the filter '{name}' dropped no packet")

    def remove_filter(self, name: str) -> None:
        self.network.nft(f"delete table bridge {name}")
        self.filters.remove(name)

    def close(self) -> None:
        for process in self.processes.values():
            process.kill()
            process.wait()
        for name in list(self.filters):
            self.remove_filter(name)
