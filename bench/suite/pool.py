"""Server processes that the sections of a run share, because each Vedette process must first warm up."""
import contextlib
from collections.abc import Sequence

import servers

from . import jit
from .programs import Program

OPTIONS = ["--repl-diskless-sync-delay", "0", "--auto-aof-rewrite-percentage", "0"]


class Pool:
    """`size` servers of each program. A section must leave them empty, without replicas and with the AOF off."""

    def __init__(self, programs: Sequence[Program], size: int, warm_up: bool) -> None:
        self.programs, self.size, self.warm_up = programs, size, warm_up
        self.stack = contextlib.ExitStack()
        self.running: list[list[servers.Server]] = []

    def groups(self) -> list[list[servers.Server]]:
        """Returns the servers of each program. Starts them and waits for their warm-up if they are not running."""
        if not self.running:
            self.running = [[self.start(program) for _ in range(self.size)] for program in self.programs]
            for group in self.running:
                for server in group:
                    if "warm_up:failed" in server.warmed_up().command("INFO", "server"):
                        raise SystemExit(f"The warm-up of {server.name} failed.")
                print(f"{group[0].name}: " + ", ".join(f"pid {server.process.pid} on port {server.port}" for server in group), flush=True)
        return self.running

    def start(self, program: Program) -> servers.Server:
        cold = ["--warm-up", "no"] if program.is_vedette and not self.warm_up else []
        return self.stack.enter_context(servers.Server(program.name, program.path, OPTIONS + cold))

    def await_idle(self) -> None:
        """Waits briefly for background work, such as JIT compilation, that would take CPU time from the next server's round."""
        jit.await_idle(lambda: sum(server.cpu_seconds() for group in self.running for server in group))

    def close(self) -> None:
        self.running = []
        self.stack.close()


def call(server: servers.Server, *commands: str) -> str:
    """Sends inline commands and returns the last reply. An error reply ends the run."""
    with servers.Line(server) as line:
        return str([line.ask(command) for command in commands][-1])


def info(server: servers.Server, section: str, name: str) -> int:
    with servers.Line(server) as line:
        return int(line.info(section, name))
